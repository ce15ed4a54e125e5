using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Api.Control;

/// <summary>Serializes the control API's records. Ledger records use their own codecs.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters =
    [
        typeof(DigestConverter), typeof(MoneyConverter), typeof(TimestampConverter),
        typeof(BodyConverter), typeof(BrokenLegConverter), typeof(CdrConverter),
        typeof(CdrPriceConverter), typeof(DisputeConverter), typeof(PaymentConverter),
        typeof(PaymentContestConverter), typeof(PeriodConverter), typeof(PositionConverter),
        typeof(PriceLineConverter), typeof(RulesConverter), typeof(SessionConverter),
        typeof(AgreementConverter), typeof(PriceRuleConverter),
    ])]
[JsonSerializable(typeof(AddCardRequest))]
[JsonSerializable(typeof(AdjustChargeRequest))]
[JsonSerializable(typeof(AdjustedChargeAnswer))]
[JsonSerializable(typeof(ChargeBalanceAnswer))]
[JsonSerializable(typeof(AgreementListAnswer))]
[JsonSerializable(typeof(AgreementRequest))]
[JsonSerializable(typeof(ProposeAgreementRequest))]
[JsonSerializable(typeof(RebateDifferenceAnswer[]))]
[JsonSerializable(typeof(RebateRequest))]
[JsonSerializable(typeof(AssignPlanRequest))]
[JsonSerializable(typeof(RemovePlanRequest))]
[JsonSerializable(typeof(RetailPlanListAnswer))]
[JsonSerializable(typeof(OutsideAnswer))]
[JsonSerializable(typeof(SetOutsidePartiesRequest))]
[JsonSerializable(typeof(SettleOutsideRequest))]
[JsonSerializable(typeof(CloseOutsideMonthRequest))]
[JsonSerializable(typeof(SavePlanRequest))]
[JsonSerializable(typeof(AddChargerRequest))]
[JsonSerializable(typeof(ReaderTokenAnswer))]
[JsonSerializable(typeof(ReaderTokenRequest))]
[JsonSerializable(typeof(AddOcpiRequest))]
[JsonSerializable(typeof(SetOcpiRequest))]
[JsonSerializable(typeof(RenewOcpiRequest))]
[JsonSerializable(typeof(RemoveOcpiRequest))]
[JsonSerializable(typeof(ResolveOcpiRequest))]
[JsonSerializable(typeof(OcpiListenRequest))]
[JsonSerializable(typeof(OcpiAnswer))]
[JsonSerializable(typeof(CheckOcpiRequest))]
[JsonSerializable(typeof(OcpiCheckAnswer))]
[JsonSerializable(typeof(OcpiHandshakeAnswer))]
[JsonSerializable(typeof(OcpiTraceAnswer[]))]
[JsonSerializable(typeof(OcpiProblemAnswer[]))]
[JsonSerializable(typeof(ApproveRequest))]
[JsonSerializable(typeof(BankDecisionRequest))]
[JsonSerializable(typeof(BankImportAnswer))]
[JsonSerializable(typeof(BankReviewAnswer))]
[JsonSerializable(typeof(BankSubmitAnswer))]
[JsonSerializable(typeof(BankSubmitRequest))]
[JsonSerializable(typeof(NewPaymentFileAnswer))]
[JsonSerializable(typeof(PaymentFileAnswer[]))]
[JsonSerializable(typeof(PaymentFileRequest))]
[JsonSerializable(typeof(PixCodeAnswer))]
[JsonSerializable(typeof(PixCodeRequest))]
[JsonSerializable(typeof(BillSessionRequest))]
[JsonSerializable(typeof(SetupAnswer))]
[JsonSerializable(typeof(OwnTariffsAnswer))]
[JsonSerializable(typeof(MapSetupAnswer))]
[JsonSerializable(typeof(MapBackgroundRequest))]
[JsonSerializable(typeof(GatewayAnswer))]
[JsonSerializable(typeof(GatewayRequest))]
[JsonSerializable(typeof(ChargerKeyRequest))]
[JsonSerializable(typeof(SaveDriverRequest))]
[JsonSerializable(typeof(ListDriversRequest))]
[JsonSerializable(typeof(DriverLinkRequest))]
[JsonSerializable(typeof(DriverListAnswer))]
[JsonSerializable(typeof(ImportPreviewAnswer))]
[JsonSerializable(typeof(StartImportRequest))]
[JsonSerializable(typeof(ImportRunAnswer))]
[JsonSerializable(typeof(LocationDetailsAnswer))]
[JsonSerializable(typeof(LocationDetailsRequest))]
[JsonSerializable(typeof(SheetPreviewAnswer))]
[JsonSerializable(typeof(SheetImportAnswer))]
[JsonSerializable(typeof(StaffSearchRequest))]
[JsonSerializable(typeof(StaffSearchAnswer))]
[JsonSerializable(typeof(CompanyDetailsAnswer))]
[JsonSerializable(typeof(DecideDetailsRequest))]
[JsonSerializable(typeof(RemoveCompanyRecordRequest))]
[JsonSerializable(typeof(SaveCompanyRecordRequest))]
[JsonSerializable(typeof(InvoiceDraftsAnswer))]
[JsonSerializable(typeof(InvoiceListAnswer))]
[JsonSerializable(typeof(IssueInvoicesRequest))]
[JsonSerializable(typeof(ConfirmRestoreRequest))]
[JsonSerializable(typeof(RestoreAnswer))]
[JsonSerializable(typeof(ShippingAnswer))]
[JsonSerializable(typeof(CpoSessionAnswer))]
[JsonSerializable(typeof(CpoSessionPageAnswer))]
[JsonSerializable(typeof(BillPreviewAnswer))]
[JsonSerializable(typeof(SessionRequestAnswer))]
[JsonSerializable(typeof(SessionRequestListAnswer))]
[JsonSerializable(typeof(SessionNoteRequest))]
[JsonSerializable(typeof(SessionHistoryAnswer))]
[JsonSerializable(typeof(SessionTotalsAnswer))]
[JsonSerializable(typeof(DriverBillsAnswer))]
[JsonSerializable(typeof(CloseDriverBillsRequest))]
[JsonSerializable(typeof(JournalAnswer))]
[JsonSerializable(typeof(CloseJournalRequest))]
[JsonSerializable(typeof(PriceSamplesRequest))]
[JsonSerializable(typeof(PriceSamplesAnswer))]
[JsonSerializable(typeof(SessionDetailAnswer))]
[JsonSerializable(typeof(DisputeStatementRequest))]
[JsonSerializable(typeof(DisputeStatementAnswer))]
[JsonSerializable(typeof(CardsRequest))]
[JsonSerializable(typeof(DeviceRequest))]
[JsonSerializable(typeof(EnrollDeviceRequest))]
[JsonSerializable(typeof(DriverAppSettings))]
[JsonSerializable(typeof(FaultReportPageAnswer))]
[JsonSerializable(typeof(ResolveFaultRequest))]
[JsonSerializable(typeof(SetPushRequest))]
[JsonSerializable(typeof(SetPushServicesRequest))]
[JsonSerializable(typeof(EmptyRequest))]
[JsonSerializable(typeof(EmailRequest))]
[JsonSerializable(typeof(Notification))]
[JsonSerializable(typeof(NotificationsAnswer))]
[JsonSerializable(typeof(WebhookRequest))]
[JsonSerializable(typeof(EvseDetailAnswer))]
[JsonSerializable(typeof(EvseListAnswer))]
[JsonSerializable(typeof(EvseLogEntryAnswer[]))]
[JsonSerializable(typeof(EvseModeRequest))]
[JsonSerializable(typeof(RemoveEvsesRequest))]
[JsonSerializable(typeof(RemovedEvsesAnswer))]
[JsonSerializable(typeof(EvseReservationAnswer[]))]
[JsonSerializable(typeof(OverviewAnswer))]
[JsonSerializable(typeof(RenewOffersAnswer))]
[JsonSerializable(typeof(RenewOffersRequest))]
[JsonSerializable(typeof(JoinRequest))]
[JsonSerializable(typeof(LinkRequest))]
[JsonSerializable(typeof(ListCardsRequest))]
[JsonSerializable(typeof(MemberRequest))]
[JsonSerializable(typeof(NoShowRequest))]
[JsonSerializable(typeof(RemoveChargerRequest))]
[JsonSerializable(typeof(ReplaceMemberRequest))]
[JsonSerializable(typeof(RotateKeyRequest))]
[JsonSerializable(typeof(ShareCardsRequest))]
[JsonSerializable(typeof(SignInRequest))]
[JsonSerializable(typeof(InviteStaffRequest))]
[JsonSerializable(typeof(StaffRolesRequest))]
[JsonSerializable(typeof(NameRequest))]
[JsonSerializable(typeof(CreateApiTokenRequest))]
[JsonSerializable(typeof(StartSignInRequest))]
[JsonSerializable(typeof(PasskeySignInRequest))]
[JsonSerializable(typeof(OidcSignInRequest))]
[JsonSerializable(typeof(SignInMethodsAnswer))]
[JsonSerializable(typeof(PasskeyChallengeAnswer))]
[JsonSerializable(typeof(StaffAccountAnswer[]))]
[JsonSerializable(typeof(StaffSignInAnswer[]))]
[JsonSerializable(typeof(ApiTokenAnswer[]))]
[JsonSerializable(typeof(NewApiTokenAnswer))]
[JsonSerializable(typeof(AuditPageAnswer))]
[JsonSerializable(typeof(UpgradeRequest))]
[JsonSerializable(typeof(ActiveSessionAnswer[]))]
[JsonSerializable(typeof(Body[]))]
[JsonSerializable(typeof(CardPageAnswer))]
[JsonSerializable(typeof(CardStatusAnswer))]
[JsonSerializable(typeof(CdrPageAnswer))]
[JsonSerializable(typeof(ChainAnswer))]
[JsonSerializable(typeof(ChainProgressAnswer))]
[JsonSerializable(typeof(ChangedCardsAnswer))]
[JsonSerializable(typeof(ChargerAccessAnswer))]
[JsonSerializable(typeof(ChargerAnswer[]))]
[JsonSerializable(typeof(ChargerAvailabilityRequest))]
[JsonSerializable(typeof(ChargerConfigurationAnswer))]
[JsonSerializable(typeof(ChargerDiagnosticsRequest))]
[JsonSerializable(typeof(ChargerFirmwareRequest))]
[JsonSerializable(typeof(ChargerFreeChargingRequest))]
[JsonSerializable(typeof(ChargerReadRequest))]
[JsonSerializable(typeof(ChargerResetRequest))]
[JsonSerializable(typeof(ChargerResponseAnswer[]))]
[JsonSerializable(typeof(ChargerResultAnswer))]
[JsonSerializable(typeof(ChargerSendRequest))]
[JsonSerializable(typeof(ChargerSettingRequest))]
[JsonSerializable(typeof(ChargerStartRequest))]
[JsonSerializable(typeof(ChargerStopRequest))]
[JsonSerializable(typeof(ChargerUnlockRequest))]
[JsonSerializable(typeof(PowerLimitAnswer[]))]
[JsonSerializable(typeof(PowerLimitRequest))]
[JsonSerializable(typeof(RemovePowerLimitRequest))]
[JsonSerializable(typeof(ControlProblemAnswer))]
[JsonSerializable(typeof(DeviceAnswer[]))]
[JsonSerializable(typeof(DriverSessionPageAnswer))]
[JsonSerializable(typeof(EnrolAnswer))]
[JsonSerializable(typeof(EstimateAnswer))]
[JsonSerializable(typeof(HealthAnswer))]
[JsonSerializable(typeof(ImportCardsAnswer))]
[JsonSerializable(typeof(JsonElement))]
[JsonSerializable(typeof(LinkAnswer))]
[JsonSerializable(typeof(MoneyOverviewAnswer))]
[JsonSerializable(typeof(NetworkAnswer))]
[JsonSerializable(typeof(NetworkInvitationAnswer))]
[JsonSerializable(typeof(RemovedChargerAnswer))]
[JsonSerializable(typeof(ImportBlocksRequest))]
[JsonSerializable(typeof(RecoveryAnswer))]
[JsonSerializable(typeof(RecoveryBlockRequest))]
[JsonSerializable(typeof(StartRecoveryRequest))]
[JsonSerializable(typeof(RulesAnswer))]
[JsonSerializable(typeof(SignInAnswer))]
[JsonSerializable(typeof(SignedValuesAnswer))]
[JsonSerializable(typeof(MeterKeyAnswer))]
[JsonSerializable(typeof(MeterKeyRequest))]
[JsonSerializable(typeof(StatementPageAnswer))]
[JsonSerializable(typeof(StatementSummaryAnswer))]
[JsonSerializable(typeof(ReconciliationAnswer))]
[JsonSerializable(typeof(StationAnswer[]))]
[JsonSerializable(typeof(StatusAnswer))]
[JsonSerializable(typeof(SubmitAnswer))]
[JsonSerializable(typeof(TextAnswer))]
[JsonSerializable(typeof(TimelineAnswer))]
[JsonSerializable(typeof(UpgradeAnswer))]
public sealed partial class ControlJson : JsonSerializerContext;

internal sealed class AgreementConverter() : CodecConverter<Agreement>(Agreement.Codec);

internal sealed class BodyConverter() : CodecConverter<Body>(Body.Codec);

internal sealed class BrokenLegConverter() : CodecConverter<BrokenLeg>(BrokenLeg.Codec);

internal sealed class CdrConverter() : CodecConverter<Cdr>(Cdr.Codec);

internal sealed class CdrPriceConverter() : CodecConverter<CdrPrice>(CdrPrice.Codec);

internal sealed class DisputeConverter() : CodecConverter<Dispute>(Dispute.Codec);

internal sealed class PaymentConverter() : CodecConverter<Payment>(Payment.Codec);

internal sealed class PaymentContestConverter()
    : CodecConverter<PaymentContest>(PaymentContest.Codec);

internal sealed class PeriodConverter() : CodecConverter<Period>(Period.Codec);

internal sealed class PositionConverter() : CodecConverter<Position>(Position.Codec);

internal sealed class PriceLineConverter() : CodecConverter<PriceLine>(PriceLine.Codec);

internal sealed class PriceRuleConverter() : CodecConverter<PriceRule>(PriceRule.Codec);

internal sealed class RulesConverter() : CodecConverter<Rules>(Rules.Codec);

internal sealed class SessionConverter() : CodecConverter<Session>(Session.Codec);

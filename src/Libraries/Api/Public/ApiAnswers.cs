using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Replication;

namespace Tomada.Api.Public;

/// <summary>How answers are written: camelCase, absent instead of null.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters =
    [
        typeof(TimestampConverter), typeof(TimeWindowConverter), typeof(MoneyConverter),
        typeof(CurrencyConverter), typeof(DigestConverter), typeof(PublicKeyConverter),
        typeof(CompanyIdConverter), typeof(EvseIdConverter), typeof(LocationIdConverter),
        typeof(TariffIdConverter), typeof(TransactionIdConverter), typeof(TripIdConverter),
        typeof(LegIdConverter), typeof(SessionIdConverter),
        typeof(OpenEnumConverter<CompanyStatus>), typeof(OpenEnumConverter<EvseStatusSource>),
        typeof(OpenEnumConverter<EntryType>), typeof(OpenEnumConverter<TariffDimension>),
        typeof(OpenEnumConverter<OutcomeCode>), typeof(OpenEnumConverter<ReasonCode>),
        typeof(OpenEnumConverter<TripState>), typeof(OpenEnumConverter<LegState>),
        typeof(OpenEnumConverter<ReservationGuarantee>),
        typeof(OpenEnumConverter<SessionState>), typeof(OpenEnumConverter<CdrState>),
        typeof(OpenEnumConverter<DisputeState>), typeof(OpenEnumConverter<ChargeWitness>),
        typeof(OpenEnumConverter<PeriodState>), typeof(OpenEnumConverter<PaymentState>),
        typeof(OpenEnumConverter<PriorityClass>), typeof(OpenEnumConverter<EvidenceKind>),
        typeof(OpenEnumConverter<RecoveryKind>), typeof(OpenEnumConverter<PaymentKind>),
    ])]
[JsonSerializable(typeof(NetworkAnswer))]
[JsonSerializable(typeof(ConsensusAnswer))]
[JsonSerializable(typeof(PageAnswer<CompanyAnswer>), TypeInfoPropertyName = "CompanyPage")]
[JsonSerializable(typeof(PageAnswer<ProposalAnswer>), TypeInfoPropertyName = "ProposalPage")]
[JsonSerializable(typeof(LocationPageAnswer))]
[JsonSerializable(typeof(PageAnswer<PlaceAnswer>), TypeInfoPropertyName = "PlacePage")]
[JsonSerializable(typeof(PageAnswer<EvseStatusAnswer>), TypeInfoPropertyName = "EvseStatusPage")]
[JsonSerializable(typeof(PageAnswer<MapPlaceAnswer>), TypeInfoPropertyName = "MapPlacePage")]
[JsonSerializable(typeof(MapAnswer))]
[JsonSerializable(typeof(MapTileAnswer))]
[JsonSerializable(typeof(PageAnswer<TariffAnswer>), TypeInfoPropertyName = "TariffPage")]
[JsonSerializable(typeof(PageAnswer<BlockSummaryAnswer>), TypeInfoPropertyName = "BlockPage")]
[JsonSerializable(typeof(PageAnswer<TransactionAnswer>), TypeInfoPropertyName = "TransactionPage")]
[JsonSerializable(typeof(PageAnswer<TripAnswer>), TypeInfoPropertyName = "TripPage")]
[JsonSerializable(typeof(PageAnswer<WaitingAnswer>), TypeInfoPropertyName = "WaitingPage")]
[JsonSerializable(typeof(PageAnswer<SettlementAnswer>), TypeInfoPropertyName = "SettlementPage")]
[JsonSerializable(
    typeof(PageAnswer<SettlementItemAnswer>), TypeInfoPropertyName = "SettlementItemPage")]
[JsonSerializable(typeof(PageAnswer<EvidenceAnswer>), TypeInfoPropertyName = "EvidencePage")]
[JsonSerializable(typeof(PageAnswer<CdrAnswer>), TypeInfoPropertyName = "CdrPage")]
[JsonSerializable(typeof(BlockAnswer))]
[JsonSerializable(typeof(SessionAnswer))]
[JsonSerializable(typeof(CdrAnswer))]
[JsonSerializable(typeof(StateRowAnswer))]
[JsonSerializable(typeof(ArchivedRecordAnswer))]
[JsonSerializable(typeof(ConsistencyAnswer))]
[JsonSerializable(typeof(ReadableLogAnswer))]
[JsonSerializable(typeof(ExportManifestAnswer))]
[JsonSerializable(typeof(StatisticsAnswer))]
[JsonSerializable(typeof(StatusAnswer))]
[JsonSerializable(typeof(PendingAnswer))]
[JsonSerializable(typeof(ProblemAnswer))]
[JsonSerializable(typeof(AliveAnswer))]
[JsonSerializable(typeof(BodyRecord))]
[JsonSerializable(typeof(IEnumerable<LedgerRecord<Effect>>))]
[JsonSerializable(typeof(LedgerRecord<Genesis>))]
[JsonSerializable(typeof(LedgerRecord<BlockProof>))]
[JsonSerializable(typeof(LedgerRecord<HeardVotes>))]
public sealed partial class ApiAnswers : JsonSerializerContext;

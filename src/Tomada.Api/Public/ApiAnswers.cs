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
        typeof(OcpiEnumConverter<CompanyStatus>), typeof(OcpiEnumConverter<EvseStatusSource>),
        typeof(OcpiEnumConverter<EntryType>), typeof(OcpiEnumConverter<TariffDimension>),
        typeof(OcpiEnumConverter<OutcomeCode>), typeof(OcpiEnumConverter<ReasonCode>),
        typeof(OcpiEnumConverter<TripState>), typeof(OcpiEnumConverter<LegState>),
        typeof(OcpiEnumConverter<SessionState>), typeof(OcpiEnumConverter<CdrState>),
        typeof(OcpiEnumConverter<PeriodState>), typeof(OcpiEnumConverter<PaymentState>),
        typeof(OcpiEnumConverter<PriorityClass>), typeof(OcpiEnumConverter<EvidenceKind>),
    ])]
[JsonSerializable(typeof(NetworkAnswer))]
[JsonSerializable(typeof(ConsensusAnswer))]
[JsonSerializable(typeof(PageAnswer<CompanyAnswer>), TypeInfoPropertyName = "CompanyPage")]
[JsonSerializable(typeof(PageAnswer<ProposalAnswer>), TypeInfoPropertyName = "ProposalPage")]
[JsonSerializable(typeof(PageAnswer<LocationAnswer>), TypeInfoPropertyName = "LocationPage")]
[JsonSerializable(typeof(PageAnswer<PlaceAnswer>), TypeInfoPropertyName = "PlacePage")]
[JsonSerializable(typeof(PageAnswer<TariffAnswer>), TypeInfoPropertyName = "TariffPage")]
[JsonSerializable(typeof(PageAnswer<BlockSummaryAnswer>), TypeInfoPropertyName = "BlockPage")]
[JsonSerializable(typeof(PageAnswer<TransactionAnswer>), TypeInfoPropertyName = "TransactionPage")]
[JsonSerializable(typeof(PageAnswer<TripAnswer>), TypeInfoPropertyName = "TripPage")]
[JsonSerializable(typeof(PageAnswer<WaitingAnswer>), TypeInfoPropertyName = "WaitingPage")]
[JsonSerializable(typeof(PageAnswer<SettlementAnswer>), TypeInfoPropertyName = "SettlementPage")]
[JsonSerializable(typeof(PageAnswer<EvidenceAnswer>), TypeInfoPropertyName = "EvidencePage")]
[JsonSerializable(typeof(BlockAnswer))]
[JsonSerializable(typeof(SessionAnswer))]
[JsonSerializable(typeof(CdrAnswer))]
[JsonSerializable(typeof(StateRowAnswer))]
[JsonSerializable(typeof(ConsistencyAnswer))]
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

using System.Text.Json.Serialization;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi.Json;

/// <summary>
/// How payloads are written: camelCase, absent instead of null, unknown fields ignored.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    AllowDuplicateProperties = false,
    MaxDepth = DeviceLimits.DepthMax,
    Converters =
    [
        typeof(TimestampConverter), typeof(TimeWindowConverter), typeof(MoneyConverter),
        typeof(DigestConverter), typeof(PublicKeyConverter), typeof(EvseIdConverter),
        typeof(LocationIdConverter), typeof(TripIdConverter), typeof(LegIdConverter),
        typeof(SessionIdConverter), typeof(MessageIdConverter),
    ])]
[JsonSerializable(typeof(Envelope))]
[JsonSerializable(typeof(Reply))]
[JsonSerializable(typeof(StateBody))]
[JsonSerializable(typeof(EvseStateBody))]
[JsonSerializable(typeof(MeterBody))]
[JsonSerializable(typeof(SessionBody))]
[JsonSerializable(typeof(HeartbeatBody))]
[JsonSerializable(typeof(PositionBody))]
[JsonSerializable(typeof(NodeBody))]
[JsonSerializable(typeof(BootRequest))]
[JsonSerializable(typeof(BootReply))]
[JsonSerializable(typeof(EnrollRequest))]
[JsonSerializable(typeof(EnrollReply))]
[JsonSerializable(typeof(PlanRequest))]
[JsonSerializable(typeof(PlanReply))]
[JsonSerializable(typeof(ReserveRequest))]
[JsonSerializable(typeof(ReserveReply))]
[JsonSerializable(typeof(HistoryRequest))]
[JsonSerializable(typeof(HistoryReply))]
[JsonSerializable(typeof(ReceiptRequest))]
[JsonSerializable(typeof(ReceiptBody))]
[JsonSerializable(typeof(HoldCommand))]
[JsonSerializable(typeof(ReserveCommand))]
[JsonSerializable(typeof(ReleaseCommand))]
[JsonSerializable(typeof(ResendCommand))]
[JsonSerializable(typeof(ReservationBody))]
[JsonSerializable(typeof(ChargeRequest))]
[JsonSerializable(typeof(QuoteRequest))]
[JsonSerializable(typeof(QuoteReply))]
[JsonSerializable(typeof(StartRequest))]
[JsonSerializable(typeof(StartReply))]
[JsonSerializable(typeof(LegBrokenBody))]
[JsonSerializable(typeof(CancelRequest))]
[JsonSerializable(typeof(ReplaceRequest))]
[JsonSerializable(typeof(SnoozeRequest))]
[JsonSerializable(typeof(ExtendRequest))]
[JsonSerializable(typeof(ExtendReply))]
[JsonSerializable(typeof(CostsRequest))]
[JsonSerializable(typeof(CostsReply))]
[JsonSerializable(typeof(PreviewRequest))]
[JsonSerializable(typeof(PreviewReply))]
[JsonSerializable(typeof(CheckRequest))]
[JsonSerializable(typeof(CheckReply))]
[JsonSerializable(typeof(LateRequest))]
[JsonSerializable(typeof(LateReply))]
[JsonSerializable(typeof(TripRequest))]
[JsonSerializable(typeof(TripReply))]
[JsonSerializable(typeof(StopRequest))]
[JsonSerializable(typeof(StartCommand))]
[JsonSerializable(typeof(StopCommand))]
[JsonSerializable(typeof(AvailabilityCommand))]
[JsonSerializable(typeof(PriceBody))]
[JsonSerializable(typeof(PlanAdviceBody))]
[JsonSerializable(typeof(AuthorizeRequest))]
[JsonSerializable(typeof(AuthorizeReply))]
[JsonSerializable(typeof(ReportRequest))]
[JsonSerializable(typeof(ReportReply))]
[JsonSerializable(typeof(ProgressBody))]
[JsonSerializable(typeof(SessionsRequest))]
[JsonSerializable(typeof(SessionsReply))]
internal sealed partial class DeviceJson : JsonSerializerContext;

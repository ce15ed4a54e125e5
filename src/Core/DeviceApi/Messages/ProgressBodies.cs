using System.Collections.Immutable;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>The live state of one of the driver's sessions, as its CPO reports it.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="StartedAt">The start, in ledger time.</param>
/// <param name="At">The time of the latest reading.</param>
/// <param name="EnergyWh">The energy so far.</param>
/// <param name="Cost">The price so far, taxes included.</param>
/// <param name="Ended">Whether the session is over.</param>
/// <param name="Authorization">Identifies an ad hoc session.</param>
/// <param name="Leg">Identifies a reserved session.</param>
/// <param name="PowerW">The present power, if it is known.</param>
/// <param name="SocPermille">The car's state of charge, if it is known.</param>
/// <param name="Quote">The terms with which a running ad hoc session was started, if any.</param>
/// <param name="Stopping">True if a running ad hoc session was asked to stop.</param>
public sealed record ProgressBody(
    EvseId Evse,
    Timestamp StartedAt,
    Timestamp At,
    long EnergyWh,
    Money Cost,
    bool Ended,
    Digest? Authorization = null,
    LegId? Leg = null,
    int? PowerW = null,
    int? SocPermille = null,
    Quote? Quote = null,
    bool? Stopping = null) : IDeviceBody<ProgressBody>
{
    public static JsonTypeInfo<ProgressBody> Json => DeviceJson.Default.ProgressBody;

    public static BodyRules<ProgressBody> Rules { get; } = new BodyRules<ProgressBody>()
        .Long("energyWh", x => x.EnergyWh, 0, DeviceLimits.EnergyWhMax)
        .Long("powerW", x => x.PowerW, 0, DeviceLimits.PowerWMax)
        .Long("socPermille", x => x.SocPermille, 0, 1_000)
        .Part("quote", x => x.Quote, Quote.Rules);
}

/// <summary>Asks for the driver's running and latest sessions.</summary>
/// <param name="Limit">The most sessions to list; default: 20.</param>
public sealed record SessionsRequest(int? Limit = null) : IDeviceBody<SessionsRequest>
{
    public static JsonTypeInfo<SessionsRequest> Json => DeviceJson.Default.SessionsRequest;

    public static BodyRules<SessionsRequest> Rules { get; } = new BodyRules<SessionsRequest>()
        .Long("limit", x => x.Limit, 1, DeviceLimits.SessionsListedMax);
}

/// <summary>An ad hoc remote start that no car has used yet.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="Authorization">Identifies it in event/progress and request/stop.</param>
/// <param name="RequestedAt">The ledger time of the request.</param>
public sealed record WaitingStart(EvseId Evse, Digest Authorization, Timestamp RequestedAt);

/// <summary>The driver's running and latest sessions.</summary>
/// <param name="Sessions">The newest first.</param>
/// <param name="Waiting">The remote starts that wait for the car to be plugged in, if any.</param>
/// <param name="Unconfirmed">The waiting starts whose result is unknown, if any. They can still
/// begin a session, unless they are canceled.</param>
public sealed record SessionsReply(
    ImmutableArray<ProgressBody> Sessions, ImmutableArray<WaitingStart>? Waiting = null,
    ImmutableArray<WaitingStart>? Unconfirmed = null)
    : IDeviceBody<SessionsReply>
{
    public static JsonTypeInfo<SessionsReply> Json => DeviceJson.Default.SessionsReply;

    public static BodyRules<SessionsReply> Rules { get; } = new BodyRules<SessionsReply>()
        .Count(
            "sessions", x => x.Sessions.IsDefault ? 0 : x.Sessions.Length, 0,
            DeviceLimits.SessionsListedMax)
        .Each("sessions", x => x.Sessions, ProgressBody.Rules);
}

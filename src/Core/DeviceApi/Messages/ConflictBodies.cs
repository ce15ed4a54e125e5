using System.Collections.Immutable;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>
/// From a car: starts a session at any member's EVSE, whose station then gets command/start. From a
/// station: asks whether one of its EVSEs is free for ad hoc charging. Reservations come first.
/// </summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="Connector">From a car: the connector's number, if the driver chose one.</param>
/// <param name="Leg">From a car: the reservation to use; default: the car's reservation that is due
/// at this EVSE, if it has one. Otherwise the session is ad hoc. From a station: the inPlaceOf of
/// the authorization.</param>
/// <param name="UntilFull">From a car: whether a reserved session may pass its planned energy.
/// </param>
/// <param name="Quote">From a car: the terms from request/quote, for an ad hoc session at the named
/// connector. The start is rejected if they have changed.</param>
public sealed record StartRequest(
    EvseId Evse, int? Connector = null, LegId? Leg = null, bool? UntilFull = null,
    Quote? Quote = null)
    : IDeviceBody<StartRequest>
{
    public static JsonTypeInfo<StartRequest> Json => DeviceJson.Default.StartRequest;

    public static BodyRules<StartRequest> Rules { get; } = new BodyRules<StartRequest>()
        .Long("connector", x => x.Connector, 1, DeviceLimits.ConnectorMax)
        .Part("quote", x => x.Quote, Quote.Rules)
        .Also(x => x is { Quote: not null, Connector: null }
            ? "connector: missing; expected the number of the connector that was quoted"
            : null);
}

/// <summary>The session may start.</summary>
/// <param name="LeaveBy">The ledger time at which the EVSE must be free for the next reservation.
/// Absent while nothing is reserved.</param>
/// <param name="Next">The leg of that reservation.</param>
/// <param name="Authorization">Identifies the ad hoc session in event/progress and request/stop.
/// </param>
/// <param name="Leg">The reservation that the session uses, if any.</param>
public sealed record StartReply(
    Timestamp? LeaveBy = null, LegId? Next = null, Digest? Authorization = null, LegId? Leg = null)
    : IDeviceBody<StartReply>
{
    public static JsonTypeInfo<StartReply> Json => DeviceJson.Default.StartReply;

    public static BodyRules<StartReply> Rules { get; } = new();
}

/// <summary>What could be reserved instead of a broken leg.</summary>
/// <param name="Evse">Where; it has every plug that the broken one had.</param>
/// <param name="Location">Its site.</param>
/// <param name="DistanceM">From the broken one, as the crow flies, in metres.</param>
/// <param name="Window">When it is free, long enough for the energy.</param>
/// <param name="EnergyWh">What the broken leg promised.</param>
/// <param name="Price">What that would cost by today's tariff, taxes included.</param>
public sealed record AlternativeBody(
    EvseId Evse,
    LocationId Location,
    long DistanceM,
    TimeWindow Window,
    long EnergyWh,
    Money Price);

/// <summary>An owner could not keep a leg; the trip's other legs stand.</summary>
/// <param name="Leg">The leg that has ended.</param>
/// <param name="Evse">Where it was.</param>
/// <param name="Reason">From the ledger's closed list, such as FAULTED. NOT_USED means that the CPO
/// freed the EVSE although the driver had reported a delay.</param>
/// <param name="Penalty">What the owner owes the driver's company for it.</param>
/// <param name="Alternatives">The soonest charged first; empty when nothing near is free. Nothing
/// is held: who wants one asks to replace the leg by it.</param>
public sealed record LegBrokenBody(
    LegId Leg,
    EvseId Evse,
    string Reason,
    Money Penalty,
    ImmutableArray<AlternativeBody> Alternatives) : IDeviceBody<LegBrokenBody>
{
    public static JsonTypeInfo<LegBrokenBody> Json => DeviceJson.Default.LegBrokenBody;

    public static BodyRules<LegBrokenBody> Rules { get; } = new BodyRules<LegBrokenBody>()
        .Text("reason", x => x.Reason)
        .Count(
            "alternatives",
            x => x.Alternatives.IsDefault ? 0 : x.Alternatives.Length,
            0,
            DeviceLimits.AlternativesMax);
}

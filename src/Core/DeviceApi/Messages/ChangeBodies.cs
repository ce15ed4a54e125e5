using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>
/// Takes back a trip of this car, or one leg of it, before its lead begins; at no fee.
/// </summary>
/// <param name="Trip">One that has not ended.</param>
/// <param name="Leg">The number of one confirmed leg; default: all that still can be.</param>
public sealed record CancelRequest(TripId Trip, int? Leg = null) : IDeviceBody<CancelRequest>
{
    public static JsonTypeInfo<CancelRequest> Json => DeviceJson.Default.CancelRequest;

    public static BodyRules<CancelRequest> Rules { get; } = new BodyRules<CancelRequest>()
        .Long("leg", x => x.Leg, 1, DeviceLimits.LegsMax);
}

/// <summary>
/// Asks for a trip in place of another one, which stands until the new one is confirmed.
/// </summary>
/// <param name="Trip">A trip of this car that is confirmed, or has a broken leg.</param>
/// <param name="Legs">As of a reservation.</param>
/// <param name="DecideWithinMs">As of a reservation.</param>
/// <param name="Journey">As of a reservation.</param>
/// <param name="Wait">As of a reservation.</param>
/// <param name="Priority">As of a reservation.</param>
/// <param name="Leg">The number of the one leg that is replaced; default: the whole trip.</param>
/// <param name="UntilFull">As in request/reserve.</param>
/// <param name="Itinerary">As in request/reserve.</param>
public sealed record ReplaceRequest(
    TripId Trip,
    ImmutableArray<LegBody> Legs,
    long? DecideWithinMs = null,
    JourneyBody? Journey = null,
    WaitBody? Wait = null,
    TripPriority? Priority = null,
    int? Leg = null,
    bool? UntilFull = null,
    JsonElement? Itinerary = null) : IDeviceBody<ReplaceRequest>
{
    public static JsonTypeInfo<ReplaceRequest> Json => DeviceJson.Default.ReplaceRequest;

    public static BodyRules<ReplaceRequest> Rules { get; } = new BodyRules<ReplaceRequest>()
        .Count("legs", x => x.Legs.IsDefault ? 0 : x.Legs.Length, 1, DeviceLimits.LegsMax)
        .Long("decideWithinMs", x => x.DecideWithinMs, 1_000, DeviceLimits.DecideWithinMaxMs)
        .Each("legs", x => x.Legs, LegBody.Rules)
        .Part("journey", x => x.Journey, JourneyBody.Rules)
        .Part("wait", x => x.Wait, WaitBody.Rules)
        .Known("priority", x => x.Priority)
        .Also(x => Itineraries.WhyNot(x.Itinerary))
        .Long("leg", x => x.Leg, 1, DeviceLimits.LegsMax);

    /// <summary>The same without what is replaced.</summary>
    public ReserveRequest ToReserve() =>
        new(Legs, DecideWithinMs, Journey, Wait, Priority, UntilFull, Itinerary);
}

/// <summary>
/// The driver is busy for a while: his trip on the waiting list takes nothing meanwhile, and keeps
/// its place.
/// </summary>
/// <param name="Trip">A trip of this car that waits.</param>
/// <param name="ForMs">How long, by the ledger clock; 0 ends the snooze.</param>
public sealed record SnoozeRequest(TripId Trip, long ForMs) : IDeviceBody<SnoozeRequest>
{
    public static JsonTypeInfo<SnoozeRequest> Json => DeviceJson.Default.SnoozeRequest;

    public static BodyRules<SnoozeRequest> Rules { get; } = new BodyRules<SnoozeRequest>()
        .Long("forMs", x => x.ForMs, 0, DeviceLimits.WaitMaxMs);
}

/// <summary>Stops one of the driver's sessions, at any member's EVSE.</summary>
/// <param name="Leg">For a reserved session: its leg.</param>
/// <param name="Authorization">For an ad hoc session: from reply/start or event/progress. The reply
/// then has no data.</param>
public sealed record StopRequest(LegId? Leg = null, Digest? Authorization = null)
    : IDeviceBody<StopRequest>
{
    public static JsonTypeInfo<StopRequest> Json => DeviceJson.Default.StopRequest;

    public static BodyRules<StopRequest> Rules { get; } = new BodyRules<StopRequest>()
        .Also(x => (x.Leg is null) == (x.Authorization is null)
            ? "leg: expected either leg or authorization"
            : null);
}

using System.Buffers;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>Asks for everything that a client needs to continue a trip.</summary>
/// <param name="Trip">A trip of this car, as listed by request/history.</param>
/// <param name="Itinerary">Replaces the object that is stored with the trip. The car's other
/// connections learn of that from event/reservation.</param>
public sealed record TripRequest(TripId Trip, JsonElement? Itinerary = null)
    : IDeviceBody<TripRequest>
{
    public static JsonTypeInfo<TripRequest> Json => DeviceJson.Default.TripRequest;

    public static BodyRules<TripRequest> Rules { get; } =
        new BodyRules<TripRequest>().Also(x => Itineraries.WhyNot(x.Itinerary));
}

/// <summary>A trip of this car.</summary>
/// <param name="Trip">The trip.</param>
/// <param name="State">Its current state.</param>
/// <param name="Request">The id of the request that reserved it.</param>
/// <param name="Legs">In driving order. Empty once the trip has left the ledger's state.</param>
/// <param name="Itinerary">The object that the car has stored with the trip, if any.</param>
/// <param name="SnoozedUntil">The end of the latest snooze of a waiting trip.</param>
public sealed record TripReply(
    TripId Trip,
    ReservationState State,
    MessageId Request,
    ImmutableArray<TripLegBody> Legs,
    JsonElement? Itinerary = null,
    Timestamp? SnoozedUntil = null) : IDeviceBody<TripReply>
{
    public static JsonTypeInfo<TripReply> Json => DeviceJson.Default.TripReply;

    public static BodyRules<TripReply> Rules { get; } = new BodyRules<TripReply>()
        .Count("legs", x => x.Legs.IsDefault ? 0 : x.Legs.Length, 0, DeviceLimits.LegsMax);
}

/// <summary>The current state of a leg.</summary>
/// <param name="Leg">Trip and number.</param>
/// <param name="Evse">The reserved EVSE.</param>
/// <param name="Window">The reservation window.</param>
/// <param name="EnergyWh">The energy at which charging stops.</param>
/// <param name="Tariff">The hash of the pinned tariff.</param>
/// <param name="PriceCap">The most that the leg can cost.</param>
/// <param name="State">Its ledger state, such as CONFIRMED or FULFILLED.</param>
/// <param name="Connector">The reserved connector, if it has its own price.</param>
/// <param name="PlugCode">The code that starts the session, while the leg can be used.</param>
/// <param name="CanceledAt">The time of a late cancellation. The leg stays CONFIRMED until the CPO
/// releases it, and then becomes UNUSED.</param>
/// <param name="Costs">As in reply/costs, until the leg ends.</param>
/// <param name="Alternatives">Present if the leg has a reason or its EVSE is not working, until the
/// leg is replaced or its window ends. Empty if nothing nearby is free.</param>
/// <param name="Fee">The fee for a no-show or a late cancellation, before any credit.</param>
/// <param name="MovedFrom">The EVSE that was reserved first, if the CPO moved the leg.</param>
/// <param name="Plan">The version of the retail plan under which it was reserved, if any.</param>
/// <param name="Arrival">The latest arrival that was reported, if it is a delay.</param>
/// <param name="Reason">Why the CPO ended the leg: as in event/leg-broken, or NO_SHOW if it freed
/// the EVSE of a driver who was overdue.</param>
public sealed record TripLegBody(
    LegId Leg,
    EvseId Evse,
    TimeWindow Window,
    long EnergyWh,
    Digest Tariff,
    Money PriceCap,
    string State,
    int? Connector = null,
    string? PlugCode = null,
    Timestamp? CanceledAt = null,
    LegCostsBody? Costs = null,
    ImmutableArray<AlternativeBody>? Alternatives = null,
    Money? Fee = null,
    EvseId? MovedFrom = null,
    Digest? Plan = null,
    Timestamp? Arrival = null,
    string? Reason = null);

/// <summary>The object that a client stores with a trip. The node does not interpret it.</summary>
public static class Itineraries
{
    /// <summary>Returns the JSON as replies contain it, with the same escapes.</summary>
    public static byte[] Encode(JsonElement itinerary)
    {
        ArrayBufferWriter<byte> bytes = new();
        using (Utf8JsonWriter writer = new(bytes))
        {
            itinerary.WriteTo(writer);
        }

        return bytes.WrittenSpan.ToArray();
    }

    internal static string? WhyNot(JsonElement? itinerary) => itinerary switch
    {
        null => null,
        { ValueKind: not JsonValueKind.Object } other =>
            $"itinerary: {other.ValueKind}; expected an object",
        { } found => WhyNotStorable(found),
    };

    private static string? WhyNotStorable(JsonElement itinerary)
    {
        try
        {
            byte[] bytes = Encode(itinerary);
            if (bytes.Length > DeviceLimits.ItineraryBytesMax)
            {
                return $"itinerary: {bytes.Length} bytes; expected at most "
                    + $"{DeviceLimits.ItineraryBytesMax}";
            }

            // A reply nests it one level deeper than the request does.
            JsonDocument.Parse(bytes, new() { MaxDepth = DeviceLimits.DepthMax / 2 }).Dispose();
            return null;
        }
        catch (Exception invalid) when (invalid is JsonException or InvalidOperationException)
        {
            return $"itinerary: expected valid text and at most {DeviceLimits.DepthMax / 2} levels";
        }
    }
}

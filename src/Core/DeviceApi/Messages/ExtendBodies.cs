using System.Collections.Immutable;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>
/// The driver wants to stay longer at a stop, or more energy, also while he charges. What is
/// refused leaves the stop as it was.
/// </summary>
/// <param name="Leg">A confirmed leg of this car, or one that charges.</param>
/// <param name="Until">Its new end; rounded up to the network's grid.</param>
/// <param name="EnergyWh">Its whole energy; default: as much more as the leg has in such a time.
/// </param>
public sealed record ExtendRequest(LegId Leg, Timestamp Until, long? EnergyWh = null)
    : IDeviceBody<ExtendRequest>
{
    public static JsonTypeInfo<ExtendRequest> Json => DeviceJson.Default.ExtendRequest;

    public static BodyRules<ExtendRequest> Rules { get; } = new BodyRules<ExtendRequest>()
        .Long("energyWh", x => x.EnergyWh, 1, DeviceLimits.EnergyWhMax);
}

/// <summary>The stop as it is now; its secret stays.</summary>
/// <param name="Leg">Which.</param>
/// <param name="Window">When.</param>
/// <param name="EnergyWh">The whole energy.</param>
/// <param name="PriceCap">The most that the whole stop can cost.</param>
public sealed record ExtendReply(LegId Leg, TimeWindow Window, long EnergyWh, Money PriceCap)
    : IDeviceBody<ExtendReply>
{
    public static JsonTypeInfo<ExtendReply> Json => DeviceJson.Default.ExtendReply;

    public static BodyRules<ExtendReply> Rules { get; } = new BodyRules<ExtendReply>()
        .Long("energyWh", x => x.EnergyWh, 1, DeviceLimits.EnergyWhMax);
}

/// <summary>What could be done with a trip now, and what it would cost; nothing is done.</summary>
/// <param name="Trip">A trip of this car that has not ended.</param>
public sealed record CostsRequest(TripId Trip) : IDeviceBody<CostsRequest>
{
    public static JsonTypeInfo<CostsRequest> Json => DeviceJson.Default.CostsRequest;

    public static BodyRules<CostsRequest> Rules { get; } = new();
}

/// <summary>The answer, of every leg that has not ended.</summary>
public sealed record CostsReply(TripId Trip, ImmutableArray<LegCostsBody> Legs)
    : IDeviceBody<CostsReply>
{
    public static JsonTypeInfo<CostsReply> Json => DeviceJson.Default.CostsReply;

    public static BodyRules<CostsReply> Rules { get; } = new BodyRules<CostsReply>()
        .Count("legs", x => x.Legs.IsDefault ? 0 : x.Legs.Length, 0, DeviceLimits.LegsMax);
}

/// <summary>What the driver may do with a stop.</summary>
/// <param name="Leg">Which.</param>
/// <param name="More">Longer stays that can be had now; none where somebody has the time.</param>
/// <param name="FreeUntil">Until when it is taken back at no cost; absent: too late.</param>
/// <param name="CancelNow">What taking it back costs now; absent once the car charges.</param>
/// <param name="NotCome">What it costs when nobody comes and nobody says so; absent likewise.
/// </param>
/// <param name="MoreEnergy">Higher energy limits within the same window, if any.</param>
public sealed record LegCostsBody(
    LegId Leg,
    ImmutableArray<MoreBody> More,
    Timestamp? FreeUntil = null,
    Money? CancelNow = null,
    Money? NotCome = null,
    ImmutableArray<MoreBody>? MoreEnergy = null);

/// <summary>A longer stay, as <c>extend</c> asks for it.</summary>
/// <param name="Until">The new end.</param>
/// <param name="EnergyWh">The whole energy.</param>
/// <param name="AtMost">By how much the most grows that the stop can cost.</param>
public sealed record MoreBody(Timestamp Until, long EnergyWh, Money AtMost);

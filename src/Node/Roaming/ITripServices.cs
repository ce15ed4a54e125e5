using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming;

/// <summary>
/// The code that plans and prices the trips of the company's cars, for use by a backend's
/// bookings. It is implemented in a higher layer, and is safe on any thread.
/// </summary>
internal interface ITripServices
{
    /// <summary>Pins the current tariffs and price caps of legs whose EVSEs exist.</summary>
    ProposeTrip Propose(
        LedgerState state, ImmutableArray<LegBody> legs, ImmutableArray<byte[]> secrets,
        LegId? replaced);

    /// <summary>Explains why no reservation can be decided now; null if one can.</summary>
    string? WhyNoQuorum();

    /// <summary>Prices an extension, or returns null if the leg already has that much.</summary>
    ExtendLeg? Extend(LedgerState state, LegId id, Leg leg, Timestamp until, long energyWh);

    /// <summary>Returns the end of the time that can be reserved from a given start.</summary>
    Timestamp FindFreeUntil(LedgerState state, Evse evse, Timestamp from);

    /// <summary>Plans a journey.</summary>
    Task<Reply> PlanAsync(PlanRequest request, CancellationToken ct);
}

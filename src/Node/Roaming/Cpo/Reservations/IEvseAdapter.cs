using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo.Reservations;

/// <summary>
/// What the <see cref="ReservationKeeper"/> needs from a protocol. No member waits. If the EVSE
/// must be asked first, the adapter returns false, and has the leg checked again with the response.
/// </summary>
internal interface IEvseAdapter
{
    Capabilities Can { get; }

    /// <summary>Returns the status of a leg's EVSE, and whether its driver has a session.</summary>
    EvseReport Observe(LegId id, Leg leg);

    /// <summary>Lists the other EVSEs of a location with their statuses.</summary>
    IEnumerable<SpareEvse> ListSpares(LedgerState state, EvseId evse);

    /// <summary>Returns whether a leg may be taken from its EVSE during its window, because the car
    /// there cannot be its driver's.</summary>
    bool RulesOutSession(LegId id, Leg leg);

    /// <summary>Releases a leg, and returns whether its EVSE confirms that it had no session.
    /// </summary>
    /// <param name="id">The leg's ID.</param>
    /// <param name="leg">The leg.</param>
    /// <param name="reason">The reason with which it will end.</param>
    /// <param name="mayFree">Whether the driver needs it no more. If not, its window has passed.
    /// </param>
    bool TryRelease(LegId id, Leg leg, BreakReason reason, bool mayFree);
}

/// <summary>What a protocol knows about the EVSE of a leg.</summary>
internal sealed record EvseReport(EvseObservation Seen)
{
    /// <summary>Whether the driver has presented a card or used the app.</summary>
    public bool HasTried { get; init; }

    /// <summary>The station's own status, which it may have signed.</summary>
    public EvseShown? Shown { get; init; }

    /// <summary>How long that status has lasted. Without it, the leg's watch measures that.
    /// </summary>
    public TimeSpan? Lasted { get; init; }

    /// <summary>The starts that wait for the ledger, at any EVSE. It is read only if needed.
    /// </summary>
    public IEnumerable<SessionStart> Starts { get; init; } = [];

    /// <summary>Finds the proof that the driver has used the leg without a reserved session.
    /// </summary>
    public Func<(byte[] Secret, Timestamp At)?>? FindUse { get; init; }
}

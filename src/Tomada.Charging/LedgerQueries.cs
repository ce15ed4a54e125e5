using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>What the policies read about legs and EVSEs.</summary>
public static class LedgerQueries
{
    public static Leg? FindLeg(this LedgerState state, LegId? id) => id is { } leg
        ? state.Trips.GetValueOrDefault(leg.Trip)?.Legs.ElementAtOrDefault(leg.Number - 1)
        : null;

    /// <summary>Finds the next reservation of an EVSE whose car has not come yet.</summary>
    public static Booking? FindAwaited(
        this LedgerState state, EvseId evse, Timestamp now, LegId? except = null) =>
        state.Calendar.GetValueOrDefault(evse, []).FirstOrDefault(each =>
            each.Window.Until > now && each.Leg != except
            && state.FindLeg(each.Leg) is { GivenUpAt: null, State: not LegState.Charging });

    public static bool IsInService(this LedgerState state, EvseId evse, Timestamp now) =>
        state.Evses.GetValueOrDefault(evse)?.IsInService(now) == true;
}

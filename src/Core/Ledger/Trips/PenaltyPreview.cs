using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Computes a penalty in advance, with the rules that would charge it.</summary>
public static class PenaltyPreview
{
    /// <summary>Returns what the CPO owes if a fault or a shutdown ends this leg.</summary>
    /// <param name="ledger">The current state, which stays unchanged.</param>
    /// <param name="id">A leg whose session has not started.</param>
    public static Money Of(LedgerState ledger, LegId id)
    {
        Working state = new(ledger, ledger.Time);
        Trip trip = state.Trips.Get(id.Trip);
        Leg leg = TripProposals.WithPrice(state, trip, trip.Legs[id.Number - 1]);
        return BrokenLeg.PenaltyOf(leg, trip.Home, BreakRules.PermilleOf(state));
    }
}

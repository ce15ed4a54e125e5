using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>
/// A state with a session of many trips, each accepted and naming no period; written past the
/// rules, which would take thousands of blocks.
/// </summary>
internal static class AcceptedCharges
{
    /// <summary>How many one block nets.</summary>
    public static int StepOf(LedgerState state) =>
        state.Edition.BoundsWork ? ClearingLimits.NettingStepMax : LedgerLimits.NettingStepMax;

    /// <summary>The trip of each.</summary>
    public static TripId TripAt(int number) => new(Digest.Of(BitConverter.GetBytes(number)));

    /// <summary>Adds so many; by default one more than two blocks net.</summary>
    public static LedgerState AddTo(LedgerState state, int? count = null)
    {
        Working working = new(state, state.Time);
        for (int i = 0; i < (count ?? (2 * StepOf(state)) + 1); i++)
        {
            CompanyId home = LedgerWorld.Companies[i % 3];
            EvseId evse = LedgerWorld.Evse(LedgerWorld.Companies[(i + 1 + (i % 2)) % 3]);
            LegRequest request = LedgerWorld.Leg(evse, 0);
            SessionId id = new(new LegId(TripAt(i), 1), 1);
            Session session = new(
                id, home, evse,
                new SessionStart(id, evse, LedgerWorld.Secret(0), request.Window.From, 0),
                1, request.Window.Until, 10_000 + i, SessionState.Completed);
            working.Trips.Put(id.Leg.Trip, new Trip(
                id.Leg.Trip, home, Digest.Zero, TripState.Completed, state.Time, state.Time,
                [new Leg(1, request, LegState.Fulfilled, 1)]));
            working.Sessions.Put(id, session);
            working.Cdrs.Put(
                id, CdrRules.Compute(session, request, LedgerWorld.Price, state.Time, null) with
                {
                    State = CdrState.Accepted,
                    AcknowledgedAt = state.Time,
                    AcceptedAt = state.Time,
                });
        }

        (StateRows rows, StateTree tree) = working.Finish();
        return state.With(Indexes.Complete(rows), tree);
    }
}

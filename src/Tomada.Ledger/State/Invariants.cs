using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// The ledger's invariants, by their ids. After every block those of the rows that it changed; all
/// rows in tests, in the simulation and by the offline verifier.
/// </summary>
public static class Invariants
{
    /// <summary>Checks every row; takes time in proportion to the state.</summary>
    /// <exception cref="InvariantBrokenException">One does not hold.</exception>
    public static void Check(LedgerState state)
    {
        TripInvariants.Check(state);
        ClearingInvariants.Check(state);
        CheckIndexes(state);
        MembershipInvariants.Check(state);
    }

    /// <summary>Checks the rows that the block changed.</summary>
    internal static void CheckChanged(Working state)
    {
        MembershipInvariants.CheckChanged(state);
        ClearingInvariants.CheckChanged(state);
        TripInvariants.CheckChanged(state);
    }

    private static void CheckIndexes(LedgerState state)
    {
        ImmutableSortedDictionary<DeadlineSubject, Timestamp> times =
            state.Of(Tables.DeadlineTimes);
        Invariant.Require(
            times.Count == state.Of(Tables.Deadlines).Count
                && times.All(each =>
                    state.Of(Tables.Deadlines).ContainsKey(new Deadline(each.Value, each.Key))),
            "every deadline is in the index by time once");
        foreach ((HeldBy key, long sum) in state.Of(Tables.Held))
        {
            Invariant.Require(
                sum == state.Holds.Values
                    .Where(hold => hold.Home == key.Company && hold.Amount.Currency == key.Currency)
                    .Sum(hold => hold.Amount.Amount),
                $"I3 the sum of {key.Company}'s holds is kept");
        }
    }
}

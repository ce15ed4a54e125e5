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
        string? stale = FindStaleIndex(state);
        Invariant.Require(stale is null, $"index {stale} equals its derivation");
        MembershipInvariants.Check(state);
    }

    /// <summary>
    /// Returns the name of an index that differs from what a snapshot's reader would derive, or
    /// null. Takes time in proportion to the state.
    /// </summary>
    /// <param name="state">Any state.</param>
    /// <param name="pause">Is called between two indexes, so that a caller can pace the work.
    /// </param>
    public static string? FindStaleIndex(LedgerState state, Action? pause = null)
    {
        foreach (Table index in Tables.All.Where(table => !table.IsProven))
        {
            if (!index.AreSame(state.Rows[index.Index], index.Derive(state.Rows)))
            {
                return index.Name;
            }

            pause?.Invoke();
        }

        return null;
    }

    /// <summary>Checks the rows that the block changed.</summary>
    internal static void CheckChanged(Working state)
    {
        MembershipInvariants.CheckChanged(state);
        ClearingInvariants.CheckChanged(state);
        TripInvariants.CheckChanged(state);
    }
}

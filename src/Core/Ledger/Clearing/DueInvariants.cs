using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What must hold between CDRs that name a period and the sums that it nets: I5.</summary>
internal static class DueInvariants
{
    /// <summary>Checks every row; takes time in proportion to the state.</summary>
    public static void Check(LedgerState state)
    {
        Invariant.Require(
            state.Of(Tables.OpenPeriod).SequenceEqual(Indexes.OpenPeriod(state.Rows)),
            "the open period is the newest");
        Invariant.Require(
            state.Of(Tables.DueDebts).SequenceEqual(
                Indexes.DueDebts(state.Rows).OrderBy(sum => sum.Key))
                && state.Of(Tables.DuePositions).SequenceEqual(
                    Indexes.DuePositions(state.Rows).OrderBy(sum => sum.Key)),
            "I5 the sums of the open period are those of the CDRs that name it");
    }

    /// <summary>
    /// The sums change as the rows do. Block after block that makes them the sums of all CDRs
    /// that name the period, and none has to be read at its end.
    /// </summary>
    /// <returns>For each period that the block cut off, what its CDRs come to.</returns>
    public static SortedDictionary<int, Claim[]> CheckChanged(Working state)
    {
        SortedDictionary<int, Claim[]> cutOff = [];
        WorkingTable<DebtId, CdrSum> kept = state.Of(Tables.DueDebts);
        int first = state.Parent.OpenPeriodNumber;
        int open = DueCdrs.OpenNumber(state);
        if (first == open && state.ArchiveMoves.Count == 0
            && state.Cdrs.Changes.Length + kept.Changes.Length == 0)
        {
            return cutOff;
        }

        ILookup<int, (Claim Claim, int More)> moves = Moves(state, first);
        Invariant.Require(
            moves.All(each => each.Key >= first && each.Key <= open),
            "I5 CDRs come to a period and leave it only while it is open");
        ImmutableSortedDictionary<DebtId, CdrSum> sums = state.Parent.Of(Tables.DueDebts);
        for (int number = first; number < open; number++, sums = sums.Clear())
        {
            cutOff[number] = [.. DueCdrs.Claims(After(sums, moves[number]))];
        }

        sums = After(sums, moves[open]);
        Invariant.Require(
            sums.Count == kept.Rows.Count
                && moves[open].Select(each => Debts.IdOf(each.Claim))
                    .Concat(kept.Changes.Select(row => row.Key))
                    .Distinct()
                    .All(id => SumOf(sums, id) == SumOf(kept.Rows, id)),
            "I5 the sums of the open period follow the CDRs that name it");
        return cutOff;
    }

    /// <summary>The CDRs that came to each period (1) and that left it (−1).</summary>
    private static ILookup<int, (Claim Claim, int More)> Moves(Working state, int firstOpen)
    {
        List<(int Period, Claim Claim, int More)> moves = [.. state.ArchiveMoves];
        foreach (RowChange<SessionId, Cdr> row in state.Cdrs.Changes)
        {
            // A settled one that leaves the state stays in its period.
            if (row.Before is { DueIn: { } due } before && (row.IsNow || due >= firstOpen))
            {
                moves.Add((due, PeriodRules.ClaimOf(before), -1));
            }

            if (row.Now is { DueIn: { } period } now)
            {
                moves.Add((period, PeriodRules.ClaimOf(now), 1));
            }
        }

        return moves.ToLookup(each => each.Period, each => (each.Claim, each.More));
    }

    private static ImmutableSortedDictionary<DebtId, CdrSum> After(
        ImmutableSortedDictionary<DebtId, CdrSum> before,
        IEnumerable<(Claim Claim, int More)> moves)
    {
        foreach (var debt in moves.GroupBy(each => Debts.IdOf(each.Claim)))
        {
            CdrSum now = debt.Aggregate(
                SumOf(before, debt.Key), (sum, each) => sum.Plus(each.More, each.Claim));
            before = now == default ? before.Remove(debt.Key) : before.SetItem(debt.Key, now);
        }

        return before;
    }

    private static CdrSum SumOf(ImmutableSortedDictionary<DebtId, CdrSum> sums, DebtId id) =>
        sums.TryGetValue(id, out CdrSum sum) ? sum : default;
}

using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>What one company owes another in one period and currency.</summary>
public readonly record struct PeriodDebtId(int Period, DebtId Debt) : IComparable<PeriodDebtId>
{
    public static Codec<PeriodDebtId> Codec { get; } = RecordCodec<PeriodDebtId>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "debt", x => x.Debt, DebtId.Codec);

    public int CompareTo(PeriodDebtId other) =>
        (Period, Debt).CompareTo((other.Period, other.Debt));

    public static bool operator <(PeriodDebtId one, PeriodDebtId two) => one.CompareTo(two) < 0;

    public static bool operator >(PeriodDebtId one, PeriodDebtId two) => one.CompareTo(two) > 0;

    public static bool operator <=(PeriodDebtId one, PeriodDebtId two) => one.CompareTo(two) <= 0;

    public static bool operator >=(PeriodDebtId one, PeriodDebtId two) => one.CompareTo(two) >= 0;
}

/// <summary>
/// The sums of the archived claims that the open period nets. The indexes of debts are derived
/// from them. Sums of earlier periods mean nothing, and leave in later blocks than the cut-off.
/// </summary>
internal static class ArchivedDue
{
    public static void Count(Working state, Claim claim, int more)
    {
        int open = DueCdrs.OpenNumber(state);
        DueCdrs.Change(state.Of(Tables.ArchivedDue), new(open, Debts.IdOf(claim)), claim, more);
        state.ArchiveMoves.Add((open, claim, more));
    }

    public static IEnumerable<KeyValuePair<DebtId, CdrSum>> Of(StateRows rows)
    {
        int open = rows.Of(Tables.Periods).Keys.LastOrDefault();
        return rows.Of(Tables.ArchivedDue).Where(row => row.Key.Period == open)
            .Select(row => KeyValuePair.Create(row.Key.Debt, row.Value));
    }

    public static void Release(Working state)
    {
        foreach (PeriodDebtId id in state.Of(Tables.ArchivedDue).Rows.Keys
            .Take(ArchiveLimits.ExpiringMax).TakeWhile(id => id.Period < DueCdrs.OpenNumber(state)))
        {
            state.Of(Tables.ArchivedDue).Remove(id);
        }
    }
}

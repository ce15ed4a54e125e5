using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Keeps the indexes that let an overview skip finished sessions. No rule reads them.
/// </summary>
internal static class OverviewIndexes
{
    public static void Update(Working state)
    {
        foreach (RowChange<SessionId, Cdr> row in state.Cdrs.Changes)
        {
            AddUnaccepted(state, row.Before, -1);
            AddUnaccepted(state, row.Now, 1);
        }

        Mark(state.Of(Tables.Disputes), state.Of(Tables.DisputedCharges), each => each.IsOpen);
        Mark(state.Sessions, state.Of(Tables.ActiveSessions), IsActive);
    }

    public static IEnumerable<KeyValuePair<DebtId, long>> UnacceptedDebts(StateRows rows) =>
        Sums.Of(rows.Of(Tables.Cdrs).Values.Where(IsUnaccepted)
            .Select(cdr => (Debts.IdOf(PeriodRules.ClaimOf(cdr)), cdr.Total.Amount)));

    public static IEnumerable<KeyValuePair<ChargeId, bool>> DisputedCharges(StateRows rows) =>
        rows.Of(Tables.Disputes).Where(row => row.Value.IsOpen)
            .Select(row => KeyValuePair.Create(row.Key, true));

    public static IEnumerable<KeyValuePair<SessionId, bool>> ActiveSessions(StateRows rows) =>
        rows.Of(Tables.Sessions).Where(row => IsActive(row.Value))
            .Select(row => KeyValuePair.Create(row.Key, true));

    private static bool IsActive(Session session) => session.State == SessionState.Active;

    private static bool IsUnaccepted(Cdr cdr) =>
        cdr.State is CdrState.Issued or CdrState.Acknowledged && Books.Moves(cdr);

    private static void AddUnaccepted(Working state, Cdr? cdr, int sign)
    {
        if (cdr is not null && IsUnaccepted(cdr))
        {
            DebtId debt = Debts.IdOf(PeriodRules.ClaimOf(cdr));
            Sums.Add(state.Of(Tables.UnacceptedDebts), debt, sign * cdr.Total.Amount);
        }
    }

    private static void Mark<TKey, TValue>(
        WorkingTable<TKey, TValue> table, WorkingTable<TKey, bool> index, Func<TValue, bool> isIn)
        where TKey : notnull
    {
        foreach (RowChange<TKey, TValue> row in table.Changes)
        {
            if (row.IsNow && isIn(row.Now!))
            {
                index.Put(row.Key, true);
            }
            else
            {
                index.Remove(row.Key);
            }
        }
    }
}

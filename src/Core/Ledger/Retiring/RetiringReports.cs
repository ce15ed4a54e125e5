using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Removes the sessions of a voucher from the state, all attempts together. They use the queues of
/// trips, under the hash that stands for the trip in their ids.
/// </summary>
internal static class RetiringReports
{
    /// <summary>
    /// Returns when the sessions may leave: once their money is settled as a trip's must be, and
    /// the voucher can no longer be reported. Returns null until then, and for any other id.
    /// </summary>
    public static (int Period, Retirement Leaves)? Leaves(TripId id, RetiringRows rows)
    {
        LastEvent last = default;
        long keepUntilMs = -1;
        foreach (SessionId session in Vouchers.Attempts(rows.Reports.ContainsKey, id))
        {
            Cdr cdr = rows.Cdrs[session];
            if (rows.LastOf(cdr) is not { } end)
            {
                return null;
            }

            last = last.Or(end).Or(new LastEvent(cdr.IssuedAt.UnixMs, 0));
            keepUntilMs = Math.Max(keepUntilMs, rows.Reports[session].KeepUntil.UnixMs);
        }

        Timestamp at = new(Math.Max(keepUntilMs + 1, last.UnixMs + LedgerLimits.EndedStaysMs));
        return keepUntilMs < 0 ? null : (last.Period, new Retirement(at, 0, id));
    }

    /// <summary>Lists the queue entries of all vouchers.</summary>
    public static IEnumerable<(int Period, Retirement Each)> All(RetiringRows rows) =>
        rows.Reports.Keys.Where(id => id.Attempt == 1)
            .Select(id => Leaves(id.Leg.Trip, rows))
            .OfType<(int, Retirement)>();

    /// <summary>Moves the queue entry of each voucher whose rows the block changed.</summary>
    public static void UpdateQueues(Working state)
    {
        RetiringRows before = RetiringRows.Of(state.Parent.Rows);
        RetiringRows now = RetiringRows.Of(state);
        if (before.Reports.IsEmpty && now.Reports.IsEmpty)
        {
            return;
        }

        IEnumerable<TripId> changed = state.Cdrs.Changes.Select(row => row.Key.Leg.Trip)
            .Union(state.Of(Tables.Disputes).Changes.Select(row => row.Key.Leg.Trip));
        foreach (TripId id in changed)
        {
            if (Leaves(id, before) is var (oldPeriod, old))
            {
                RetiringQueues.Remove(state, oldPeriod, old);
            }

            if (Leaves(id, now) is var (period, leaves))
            {
                RetiringQueues.Add(state, period, leaves);
            }
        }
    }

    public static ImmutableArray<RetiredReport> Retire(Working state, TripId id)
    {
        WorkingTable<SessionId, ReportedSession> reports = state.Of(Tables.Reports);
        SessionId[] sessions = [.. Vouchers.Attempts(reports.Contains, id)];
        StandingVouchers.Remove(state, id);
        return
        [
            .. sessions.Select(session => new RetiredReport(
                Take(reports, session)!,
                CdrRules.Standing(state, Take(state.Cdrs, session)!),
                Take(state.Of(Tables.CdrPrices), session),
                Take(state.Of(Tables.Disputes), (ChargeId)session))),
        ];
    }

    private static TValue? Take<TKey, TValue>(WorkingTable<TKey, TValue> table, TKey key)
        where TKey : notnull
        where TValue : class
    {
        if (table.TryGet(key, out TValue? row))
        {
            table.Remove(key);
        }

        return row;
    }
}

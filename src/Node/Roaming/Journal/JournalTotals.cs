using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// Reads the journal's sums for sessions that started in a range, and adds the sessions that are
/// not finished. Its cost does not grow with the number of finished ones.
/// </summary>
internal sealed class JournalTotals
{
    private readonly BillStore _store;
    private readonly List<(string Key, List<JournalSum> Counts)> _unfinished;

    private JournalTotals(BillStore store, List<(string, List<JournalSum>)> unfinished) =>
        (_store, _unfinished) = (store, unfinished);

    /// <summary>False while earlier sessions are still being booked, as after an upgrade.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>Books what has changed, for a range of Unix ms.</summary>
    public static async Task<JournalTotals> OpenAsync(
        Bookkeeper keeper, SessionSources records, long fromMs, long untilMs, CancellationToken ct)
    {
        // A session that finishes after this is still counted once, as it was here.
        JournalTotals totals = new(keeper.Store, [.. ListUnfinished(records, fromMs, untilMs)]);
        totals.IsComplete = await keeper.CatchUpAsync(ct, JournalLimits.PagesPerRequestMax);
        return totals;
    }

    /// <summary>Counts a CPO's record. That of a reservation counts on the ledger.</summary>
    public static List<JournalSum> Count(SessionSources records, CpoSession session)
    {
        try
        {
            return session is { State: not CpoState.Reserved, Reservation: null }
                ? Count(records, new ChargeFinder(records).Of(session))
                : [];
        }
        catch (StoreCorruptException)
        {
            return Count(records with { Emsp = null }, CompanyCharge.Of(session));
        }
    }

    /// <summary>Returns the leg under which an ad hoc sale to a member is on the ledger.</summary>
    public static LegId? FindSoldLeg(SessionSources records, CpoSession session) =>
        session.Reservation is null && session.Home != records.Self ? session.Voucher?.Leg : null;

    /// <summary>Adds up each range between two neighbors in a rising list of slots.</summary>
    public List<JournalSum>[] Sum(SumKind[] kinds, params long[] bounds) => _store.Read(rows =>
    {
        JournalSum[] changes =
        [
            .. _unfinished.SelectMany(each => each.Counts.Concat(
                rows.Journal.FindCounts(each.Key).Select(booked => booked.Negated()))),
        ];
        return bounds.Zip(bounds[1..], (from, until) => kinds
            .SelectMany(kind => rows.Journal.Sum(kind, from, until))
            .Concat(changes.Where(x => x.At >= from && x.At < until)).ToList()).ToArray();
    });

    private static List<JournalSum> Count(SessionSources records, CompanyCharge charge)
    {
        charge = charge.IsEstimate ? charge : new ChargePricer(records).Price(charge);
        return [.. JournalSum.Count(charge, ChargeAmounts.Of(charge, records.Self).Role)];
    }

    private static IEnumerable<(string, List<JournalSum>)> ListUnfinished(
        SessionSources records, long fromMs, long untilMs)
    {
        ChargeFinder finder = new(records);
        CompanyId self = records.Self;
        return
        [
            .. from session in records.History.State.Sessions.Values
               where session.State == SessionState.Active
               where session.Home == self || session.Evse.Company == self
               select ($"{session.Id}", Count(records, finder.Of(session))),
            .. (records.Cpo?.ListUnfinished(fromMs - LedgerLimits.SessionMsMax, untilMs) ?? [])
                .SelectMany(CountInsteadOfCdr),
            .. records.Emsp!.ListUnbilled(fromMs, untilMs)
                .Select(each => ($"{each.Leg}", Count(records, finder.Of(each)))),
        ];

        (string, List<JournalSum>)[] CountInsteadOfCdr(CpoSession session) =>
            FindSoldLeg(records, session) is { } leg
                ? [($"{session.Id}", Count(records, session)), ($"{leg}", [])]
                : [($"{session.Id}", Count(records, session))];
    }
}

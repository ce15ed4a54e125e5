using Tomada.Charging;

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
        JournalTotals totals = new(keeper.Store,
        [
            .. Listing.ListUnfinished(records, fromMs, untilMs)
                .Select(each => (each.Key, each.Charge is null ? [] : Count(records, each.Charge))),
        ]);
        totals.IsComplete = await keeper.CatchUpAsync(ct, JournalLimits.PagesPerRequestMax);
        return totals;
    }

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
        return [.. JournalSum.Count(ListedCharge.Of(charge, records.Self))];
    }
}

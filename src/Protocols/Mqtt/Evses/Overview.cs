using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage.History;
using Tomada.Node.Storage.Outages;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>Computes the figures of the dashboard.</summary>
internal sealed class Overview(
    UptimeReport report, HistoryReader history, Bookkeeper keeper, SessionRecords records,
    LedgerClient ledger)
{
    public async Task<OverviewAnswer> ReadAsync(
        EvseMonitor monitor, int days, CancellationToken stop)
    {
        UptimeAnswer? own = Array.Find(
            report.Read(history.Current, days).Companies, each => each.Company == ledger.Self);
        int? uptime = Permille(new(own?.OfferedMs ?? 0, own?.OutageMs ?? 0));
        (OverviewDayAnswer[] sums, Timestamp? lacksBefore) = await JournalDashboard.ReadAsync(
            keeper, records.In(history.Current), ledger.Now(), 2 * days, stop);
        Timestamp? since = new[] { lacksBefore, RevenueRows.CountedSince(history.Current) }.Max();
        return await monitor.ReadAsync(
            seen => Describe(seen, monitor.History, sums, uptime) with { CountedSince = since },
            stop);
    }

    public IReadOnlyDictionary<EvseId, EvseUptime> UptimeOf(int days) =>
        report.Read(history.Current, days).Evses;

    /// <summary>Rounds down, so that any outage shows.</summary>
    public static int? Permille(EvseUptime time) => time.OfferedMs == 0
        ? null
        : (int)((Int128)(time.OfferedMs - time.OutageMs) * 1_000 / time.OfferedMs);

    private static OverviewAnswer Describe(
        EvseSnapshot seen, StatusHistory statuses, OverviewDayAnswer[] days, int? uptime)
    {
        IEnumerable<Timestamp> offers = seen.Evses.Select(each => each.Record!)
            .Where(each => each.Availability != Availability.Inoperative)
            .Select(each => each.AvailableUntil);
        Dictionary<OwnEvse, int> reserved = seen.Evses.Where(each => each.Bookings is not null)
            .Select(each => (each, Count: seen.CountPending(each)))
            .Where(each => each.Count > 0).ToDictionary();
        Timestamp soon = seen.Now.Plus(EvseLimits.OfferWarning);
        IEnumerable<OwnEvse> problems = ListProblems(reserved.Keys).Concat(ListProblems(
            seen.Evses.Where(x => EvseSnapshot.HasStation(x) && !reserved.ContainsKey(x))));
        return new OverviewAnswer(
            days,
            uptime,
            seen.Locations.Count(),
            [
                .. seen.Evses.CountBy(EvseSnapshot.StatusOf)
                    .Select(each => new EvseCountAnswer(each.Key, each.Value)),
            ],
            reserved.Values.Sum(),
            offers.Count(until => seen.Now < until && until < soon),
            offers.Count(until => until <= seen.Now),
            [
                .. problems.Take(EvseLimits.ProblemsMax).Select(each => new EvseProblemAnswer(
                    seen.Describe(each, statuses, null),
                    seen.State.Locations[each.Record!.Published.Location].Name)),
            ],
            seen.Evses.Count(x => !EvseSnapshot.HasStation(x) && !reserved.ContainsKey(x)));
    }

    private static IEnumerable<OwnEvse> ListProblems(IEnumerable<OwnEvse> evses) => EvseSnapshot
        .Problems.SelectMany(status => evses.Where(each => EvseSnapshot.StatusOf(each) == status));
}

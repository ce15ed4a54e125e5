using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Storage.History;
using Tomada.Node.Storage.Outages;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>Computes the figures of the dashboard.</summary>
internal sealed class Overview(
    UptimeReport report, HistoryReader history, CpoService cpo, LedgerClient ledger)
{
    /// <summary>The statuses in which drivers cannot use an EVSE, most urgent first.</summary>
    private static readonly string[] s_problems =
    [
        EvseSnapshot.Faulted, EvseSnapshot.Offline, EvseSnapshot.SwitchedOff,
        EvseSnapshot.OutOfService,
    ];

    public OverviewAnswer Of(EvseSnapshot seen, StatusHistory statuses, int days)
    {
        IReadOnlyDictionary<EvseId, EvseUptime> uptime = UptimeOf(days);
        (Evse Evse, string Status, int Reservations)[] all =
        [
            .. seen.Evses.Select(each => (
                each, seen.StatusOf(each),
                Reservations.CountPending(seen.State, each.Published.Evse, seen.Now))),
        ];
        Timestamp[] offers =
        [
            .. all.Where(each => each.Evse.Availability != Availability.Inoperative)
                .Select(each => each.Evse.AvailableUntil),
        ];
        Timestamp soon = seen.Now.Plus(EvseLimits.OfferWarning);
        EvseUptime[] own =
            [.. uptime.Where(each => each.Key.Company == ledger.Self).Select(x => x.Value)];
        return new OverviewAnswer(
            ReadDays(DayRows.DayOf(seen.Now), 2 * days),
            Permille(new(own.Sum(each => each.OfferedMs), own.Sum(each => each.OutageMs))),
            seen.Locations.Count(),
            [.. all.CountBy(each => each.Status).Select(x => new EvseCountAnswer(x.Key, x.Value))],
            all.Sum(each => each.Reservations),
            offers.Count(until => seen.Now < until && until < soon),
            offers.Count(until => until <= seen.Now),
            [
                .. all.Where(each => s_problems.Contains(each.Status))
                    .Where(each => seen.HasStation(each.Evse) || each.Reservations > 0)
                    .OrderByDescending(each => each.Reservations > 0)
                    .ThenBy(each => Array.IndexOf(s_problems, each.Status))
                    .Take(EvseLimits.ProblemsMax)
                    .Select(each => new EvseProblemAnswer(
                        seen.Describe(each.Evse, statuses, null),
                        seen.State.Locations[each.Evse.Published.Location].Name)),
            ],
            all.Count(each => !seen.HasStation(each.Evse) && each.Reservations == 0));
    }

    public IReadOnlyDictionary<EvseId, EvseUptime> UptimeOf(int days) =>
        report.ByEvse(history.Current, days);

    /// <summary>Rounds down, so that any outage shows.</summary>
    public static int? Permille(EvseUptime time) => time.OfferedMs == 0
        ? null
        : (int)((Int128)(time.OfferedMs - time.OutageMs) * 1_000 / time.OfferedMs);

    /// <summary>Adds the sessions that stay off the ledger to the sums of the CDRs.</summary>
    internal static OverviewDayAnswer[] Days(
        int first, int count, IEnumerable<DaySum> cdrs, IEnumerable<RecordedDay> recorded)
    {
        ILookup<(int Day, DayMeasure Measure), DaySum> sums =
            cdrs.ToLookup(each => (each.Day, each.Measure));
        ILookup<int, RecordedDay> own = recorded.ToLookup(each => each.Day);
        return
        [
            .. Enumerable.Range(first, count).Select(day => new OverviewDayAnswer(
                new Timestamp(day * DayRows.DayMs),
                Sum(day, DayMeasure.Sessions) + own[day].Sum(each => each.Sessions),
                Sum(day, DayMeasure.EnergyWh) + own[day].Sum(each => each.EnergyWh),
                [
                    .. Amounts(day, DayMeasure.Revenue)
                        .Concat(own[day].Select(each => each.Revenue).OfType<Money>())
                        .GroupBy(each => each.Currency)
                        .Select(same => new Money(same.Sum(each => each.Amount), same.Key)),
                ],
                [.. Amounts(day, DayMeasure.RoamingRevenue)])),
        ];

        long Sum(int day, DayMeasure measure) => sums[(day, measure)].Sum(each => each.Value);

        IEnumerable<Money> Amounts(int day, DayMeasure measure) =>
            sums[(day, measure)].Select(each => new Money(each.Value, Currency.Parse(each.Unit)));
    }

    private OverviewDayAnswer[] ReadDays(int today, int count)
    {
        int first = today - count + 1;
        return Days(
            first, count,
            history.Current.Read(connection => DayRows.ReadSums(connection, first, today))
                .Where(each => each.Company == ledger.Self),
            cpo.Store.SumRecorded(first, today));
    }
}

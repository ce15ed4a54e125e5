using Tomada.Api.Public;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Node.Storage.Outages;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Network;

/// <summary>Numbers of the last days, out of sums that were made with each block.</summary>
internal sealed class StatisticsEndpoints(
    PublicHistory chronicle, LongReads reads, UptimeReport uptime)
{
    private readonly AddressShares _places =
        new(PublicApiLimits.ExportsMax, PublicApiLimits.ExportsPerAddressMax);

    // The explorer's front page reads the statistics, so many visitors may share an address.
    private readonly AddressShares _readers =
        new(PublicApiLimits.NarrowedMax, PublicApiLimits.NarrowedPerAddressMax);

    /// <summary>The last days, and a year's uptime.</summary>
    public async Task<Answer<StatisticsAnswer>> ReadAsync(HttpContext context)
    {
        int days = DaysOf(context);
        using IDisposable place = _readers.Take(context, "statistics requests");
        HistoryView history = await chronicle.CurrentAsync(context.RequestAborted);
        return await reads.RunAsync(() => Read(history, days), context.RequestAborted);
    }

    /// <summary>The same numbers one by one, for spreadsheets.</summary>
    public async Task CsvAsync(HttpContext context)
    {
        int days = DaysOf(context);
        using IDisposable place = _places.Take(context, "statistics requests");
        HistoryView history = await chronicle.CurrentAsync(context.RequestAborted);
        Timestamp? since = RevenueRows.CountedSince(history);
        List<DaySum> sums =
            await reads.RunAsync(() => Sums(history, days), context.RequestAborted);
        ReaderGuard.Confirm(context);
        context.Response.ContentType = "text/csv; charset=utf-8; header=present";
        context.Response.Headers.CacheControl = ApiJson.NoCache;
        bool isWhole = since is not { } time
            || DayRows.DayOf(time) <= DayRows.DayOf(history.State.Time) - days;
        context.Response.Headers.ContentDisposition =
            $"attachment; filename=\"statistics{(isWhole ? "" : "-incomplete")}.csv\"";
        if (!HttpMethods.IsHead(context.Request.Method))
        {
            await context.Response.WriteAsync(StatisticsCsv.Write(sums), context.RequestAborted);
        }
    }

    private static int DaysOf(HttpContext context) =>
        (int)(new ApiQuery(context).Number("days", 1, PublicApiLimits.DaysMax)
            ?? PublicApiLimits.DaysDefault);

    private static List<DaySum> Sums(HistoryView history, int days)
    {
        int today = DayRows.DayOf(history.State.Time);
        return history.Index.Read(
            connection => DayRows.ReadSums(connection, today - days + 1, today));
    }

    private StatisticsAnswer Read(HistoryView history, int days)
    {
        HistoryPart[] parts = [HistoryPart.Days, HistoryPart.Netting, HistoryPart.Revenue];
        long from = parts.Max(history.Index.From);
        Timestamp? since = RevenueRows.CountedSince(history);
        return new StatisticsAnswer(
            [
                .. Sums(history, days).GroupBy(each => each.Day)
                    .Select(day => Day(day.Key, [.. day])),
            ],
            uptime.Read(history, Uptime.YearDays).Companies,
            from > 1 ? from : null,
            history.State.Size,
            since);
    }

    private static DayAnswer Day(int day, DaySum[] sums)
    {
        Counted network = new(sums.Where(each => each.Company is null));
        return new DayAnswer(
            new Timestamp(day * DayRows.DayMs),
            network[DayMeasure.TripsConfirmed],
            network[DayMeasure.TripsExpired],
            network[DayMeasure.TripsServed],
            network[DayMeasure.LegsUnused],
            network.Money(DayMeasure.Paid),
            network.Nettings(),
            [
                .. sums.Where(each => each.Company is not null).GroupBy(each => each.Company!.Value)
                    .Select(company => Company(company.Key, new Counted(company))),
            ]);
    }

    private static CompanyDayAnswer Company(CompanyId company, Counted sums) => new(
        company,
        sums[DayMeasure.Sessions],
        sums[DayMeasure.EnergyWh],
        sums[DayMeasure.ChargingMs],
        sums[DayMeasure.RoamingSessions],
        sums[DayMeasure.RoamingEnergyWh],
        sums.Money(DayMeasure.Revenue),
        sums.Money(DayMeasure.RoamingRevenue),
        sums[DayMeasure.TripsAsked],
        sums.Causes(DayMeasure.TripsRefused),
        sums[DayMeasure.TripsWaited],
        sums.Causes(DayMeasure.LegsRefused),
        sums[DayMeasure.LegsBroken]);

    private sealed class Counted(IEnumerable<DaySum> all)
    {
        private readonly ILookup<DayMeasure, DaySum> _all = all.ToLookup(each => each.Measure);

        public long this[DayMeasure measure] => _all[measure].Sum(each => each.Value);

        public Money[] Money(DayMeasure measure) =>
            [.. _all[measure].Select(each => new Money(each.Value, Currency.Parse(each.Unit)))];

        /// <summary>Whoever pays something owed something.</summary>
        public NettingAnswer[] Nettings() =>
        [
            .. Money(DayMeasure.Owed).Select(owed => new NettingAnswer(
                owed,
                In(DayMeasure.Debts, owed.Currency),
                new Money(In(DayMeasure.Paid, owed.Currency), owed.Currency),
                In(DayMeasure.Payments, owed.Currency))),
        ];

        public CauseAnswer[] Causes(DayMeasure measure) =>
            [.. _all[measure].Select(each => new CauseAnswer(each.Unit, each.Value))];

        private long In(DayMeasure measure, Currency currency) =>
            _all[measure].Where(each => each.Unit == currency.Code).Sum(each => each.Value);
    }
}

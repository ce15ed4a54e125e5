using System.Text.Json;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Time.Testing;
using Tomada.Api.Public;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Network;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Node.Storage.Outages;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>The numbers of the last days.</summary>
[Collection(nameof(SharedCompany))]
public sealed class StatisticsTests(OneCompany company)
{
    private static readonly EvseId s_evse = OneCompany.Evse;

    [Fact]
    public async Task A_day_has_the_sums_of_its_blocks()
    {
        JsonElement answer = await company.Client.ReadAsync("/v1/statistics");
        JsonElement[] days = [.. answer.GetProperty("days").EnumerateArray()];
        JsonElement[] own =
            [.. days.SelectMany(day => day.GetProperty("companies").EnumerateArray())];
        Assert.All(own, each => Assert.Equal(
            OneCompany.Company.Value, each.GetProperty("company").GetString()));
        Assert.Equal(1, Sum(own, "sessions"));
        Assert.Equal(20_000, Sum(own, "energyWh"));
        Assert.Equal(8 * 60_000, Sum(own, "chargingMs"));
        Assert.Equal(0, Sum(own, "roamingSessions"));
        Assert.Equal(3_900, Money(own, "revenue"));
        Assert.Equal(0, Money(own, "roamingRevenue"));
        Assert.Equal(3, Sum(own, "tripsAsked"));
        Assert.Equal(["WINDOW_TAKEN 1"], Causes(own, "tripsRefused"));
        Assert.Equal(["OCCUPIED 1"], Causes(own, "legsRefused"));
        Assert.Equal(1, Sum(days, "tripsConfirmed"));
        Assert.False(answer.TryGetProperty("countedFrom", out _));
    }

    [Fact]
    public async Task A_spreadsheet_has_the_same_numbers()
    {
        string[] lines =
            (await company.Client.TextAsync("/v1/export/statistics.csv?days=400")).Split("\r\n");
        Assert.Equal("day,company,measure,unit,value,value_unit,amount,description", lines[0]);
        string revenue = Assert.Single(lines, each => each.Contains(",REVENUE,"));
        Assert.Contains(",br-abc,REVENUE,BRL,3900,0.01 BRL,39.00,", revenue);
        Assert.Equal(10, revenue.IndexOf(',', StringComparison.Ordinal));
    }

    [Fact]
    public void Other_companies_drivers_are_counted_apart()
    {
        CompanyId home = CompanyId.Parse("br-ddd");
        Timestamp start = new(1_000_000);
        Cdr cdr = new(
            company.Session, home, s_evse, Digest.Zero,
            new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(5))), 7_000, [],
            new Money(500, Currency.Brl), CdrState.Issued, start, null, null);
        Seal seal = company.Store.Chain.ReadBlock(1) is { } first
            ? BlockView.Of(first).Seal
            : throw new InvalidOperationException();
        BlockView block = new(Digest.Zero, seal,
            [new EntryView(0, new RuleEntry([new CdrIssued(cdr)]), null)]);
        using Unpacked directory = new();
        using HistoryIndex index = HistoryIndex.Open(directory.Path);
        index.Fill([block]);
        List<DaySum> sums = index.Read(db => DayRows.ReadSums(db, 0, int.MaxValue));
        Assert.All(sums, each => Assert.Equal(OneCompany.Company, each.Company));
        Assert.Equal(500, Assert.Single(
            sums, each => each.Measure == DayMeasure.RoamingRevenue).Value);
        Assert.Equal(7_000, Assert.Single(
            sums, each => each.Measure == DayMeasure.RoamingEnergyWh).Value);
    }

    [Fact]
    public void Uptime_counts_from_the_first_offer_and_excuses_no_outage()
    {
        // Days: built until 10, broken 20 to 21, switched off 30 to 33, gone at 110.
        OfferChange[] words =
        [
            Word(0, Availability.Inoperative), Word(10, Availability.Available),
            Word(20, Availability.OutOfOrder), Word(21, Availability.Available),
            Word(30, Availability.Inoperative), Word(33, Availability.Available), Word(110, null),
        ];
        UptimeAnswer year = Assert.Single(Year(words, At(200)));
        Assert.Equal(
            new UptimeAnswer(OneCompany.Company, 1, Days(100), Days(4), BelowTarget: 1), year);

        // A year after the first outage ended only the second one counts.
        UptimeAnswer later = Assert.Single(Year(words, At(21 + 365)));
        Assert.Equal((Days(89), Days(3), 1), (later.OfferedMs, later.OutageMs, later.BelowTarget));
        Assert.Empty(Year(words, At(110 + 365)));
        Assert.Empty(Year(words[..1], At(5)));

        // An offer that runs out counts until then.
        UptimeAnswer lapsed = Assert.Single(
            Year([Word(10, Availability.Available, until: 15)], At(200)));
        Assert.Equal((Days(5), 0), (lapsed.OfferedMs, lapsed.OutageMs));

        // An outage lasts until its owner says that it is over.
        UptimeAnswer broken = Assert.Single(Year(
            [Word(10, Availability.Available), Word(20, Availability.OutOfOrder, until: 30)],
            At(110)));
        Assert.Equal((Days(100), Days(90)), (broken.OfferedMs, broken.OutageMs));
    }

    [Fact]
    public void Every_exported_measure_states_its_unit()
    {
        string[] rows = StatisticsCsv.Write(
            Enum.GetValues<DayMeasure>().Select(each => new DaySum(0, null, each, "JPY", 8)))
            .Split("\r\n");
        Assert.Contains(rows, each => each.Contains(",DEBTS,JPY,8,count,,"));
        Assert.Contains(rows, each => each.Contains(",PAID,JPY,8,1 JPY,8,Amount due"));
    }

    [Fact]
    public void Time_offline_counts_once_and_only_while_the_EVSE_is_offered()
    {
        OfferChange[] offers =
        [
            Word(10, Availability.Available), Word(20, Availability.OutOfOrder),
            Word(22, Availability.Available),
        ];
        Assert.Equal(
            Days(1 + 4 + 10),
            Year(offers, At(110), Down(0, 11), Down(19, 23), Down(100, 999))[0].OutageMs);

        // The target is more than 97 %.
        Assert.Equal(0, Year(offers, At(110))[0].BelowTarget);
        Assert.Equal(1, Year(offers, At(110), Down(50, 51))[0].BelowTarget);

        static Outage Down(int from, int until) => new(s_evse, At(from).UnixMs, At(until).UnixMs);
    }

    [Fact]
    public async Task A_station_that_never_connected_is_down_until_it_does_even_after_a_restart()
    {
        DirectoryInfo directory = Directory.CreateTempSubdirectory("tomada-test-");
        HistoryView history = new(company.Desk.State, company.Store.History);
        Timestamp first;
        using (OutageLog log = new(directory.FullName))
        {
            first = await CheckAsync(log, new Timestamp(0), StatusSource.Nobody);
            EvseUptime uptime =
                new UptimeReport(log, company.Wall).Read(history, 365).Evses[s_evse];
            Assert.Equal(uptime.OfferedMs, uptime.OutageMs);
        }

        using (OutageLog log = new(directory.FullName))
        {
            await CheckAsync(log, first, StatusSource.Offline);
            Timestamp back = await CheckAsync(log, first, StatusSource.Station);
            Assert.Equal([new Outage(s_evse, 0, back.UnixMs)], log.Read(s_evse, new Timestamp(0)));
        }

        directory.Delete(recursive: true);
    }

    [Fact]
    public void A_flapping_EVSE_keeps_its_downtime_in_a_bounded_log_for_a_year()
    {
        using Unpacked directory = new();
        using OutageLog log = new(directory.Path);
        const int Count = OutageLimits.OutagesPerEvseMax + 20;
        for (int i = 0; i < Count; i++)
        {
            log.Record([s_evse], _ => false, new(i * 1_000), new(i * 1_000));
            log.Record([], _ => false, default, new((i * 1_000) + 300));
        }

        List<Outage> kept = log.Read(s_evse, default);
        Assert.Equal(OutageLimits.OutagesPerEvseMax, kept.Count);
        Assert.Equal(Count * 300, kept.Sum(each => each.UntilMs - each.FromMs));

        log.Record([s_evse], _ => false, new(Days(366)), new(Days(366)));
        Assert.Single(log.Read(s_evse, default));
    }

    [Fact]
    public void Uptime_of_many_outages_is_not_computed_again_after_each_new_one()
    {
        using Unpacked directory = new();
        HistoryView history = new(company.Desk.State, company.Store.History);
        new OutageLog(directory.Path).Dispose();
        using (SqliteConnection db = new(
            $"Pooling=false;Data Source={Path.Combine(directory.Path, OutageLog.FileName)}"))
        {
            db.Open();
            db.Execute(
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 6000) "
                    + "INSERT INTO outages SELECT i, ?1, ?2 - i, ?2 - i FROM n",
                s_evse.ToString(), history.State.Time.UnixMs);
        }

        using OutageLog log = new(directory.Path);
        FakeTimeProvider wall = new(company.Wall.GetUtcNow());
        UptimeReport report = new(log, wall);
        UptimeFigures first = report.Read(history, 30);

        log.Record([s_evse], _ => false, history.State.Time, history.State.Time);
        Assert.Same(first, report.Read(history, 30));
        wall.Advance(OutageLimits.UptimeCachedPerRow * 3 * 6_000);
        Assert.NotSame(first, report.Read(history, 30));
    }

    [Fact]
    public void Reading_only_a_range_gives_the_same_uptime_as_the_whole_history()
    {
        Availability?[] states = [null, .. Enum.GetValues<Availability>()];
        using SqliteConnection db = new("Data Source=:memory:");
        db.Open();
        db.Execute(DayRows.Tables);
        for (int seed = 0; seed < 100; seed++)
        {
            Random random = new(seed);
            OfferChange[] all = [.. Enumerable.Range(0, 6).Select(
                at => Word(at * 10, states[random.Next(states.Length)]))];
            Array.ForEach(all, each => DayRows.Write(db, each.At.UnixMs, each));
            int day = random.Next(70);

            OfferChange[] read = [.. DayRows.ReadOffers(db, At(day), "", 1).Offers];

            Assert.Equal(Year(all, At(day + 365)), Year(read, At(day + 365)));
        }
    }

    private Task<Timestamp> CheckAsync(OutageLog log, Timestamp previous, StatusSource source)
    {
        EvseShown shown = new(EvseStatus.Available, null, previous, previous, source);
        StationShown[] stations = [new("one", true, [new(s_evse, shown, [])])];
        return new OutageWatch(
            company.Desk, log, _ => Task.FromResult<IReadOnlyList<StationShown>>(stations),
            () => null, company.Wall).CheckAsync(previous, TestContext.Current.CancellationToken);
    }

    private static UptimeAnswer[] Year(
        OfferChange[] offers, Timestamp now, params Outage[] outages) => Uptime.ByCompany(
        Uptime.ByEvse(
            offers, evse => [.. outages.Where(each => each.Evse == evse)],
            new Timestamp(now.UnixMs - Days(365)), now));

    private static OfferChange Word(int day, Availability? said, int until = 10_000) =>
        new(s_evse, At(day), said, At(until));

    private static Timestamp At(int day) => new(Days(1_000 + day));

    private static long Days(int count) => count * DayRows.DayMs;

    private static long Sum(JsonElement[] all, string name) =>
        all.Sum(each => each.GetProperty(name).GetInt64());

    private static long Money(JsonElement[] all, string name) => all.Sum(
        each => each.GetProperty(name).EnumerateArray()
            .Sum(money => money.GetProperty("amount").GetInt64()));

    private static string[] Causes(JsonElement[] all, string name) =>
    [
        .. all.SelectMany(each => each.GetProperty(name).EnumerateArray()
            .Select(cause => $"{cause.GetProperty("cause")} {cause.GetProperty("count")}")),
    ];
}

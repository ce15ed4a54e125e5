using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Network;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>The numbers of the last days.</summary>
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
        Assert.Equal("day,company,measure,unit,value", lines[0]);
        string revenue = Assert.Single(lines, each => each.Contains(",REVENUE,"));
        Assert.EndsWith(",br-abc,REVENUE,BRL,3900", revenue);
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
        ImmutableArray<DaySum> sums = [.. DayCounts.Of(block)];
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
        UptimeAnswer year = Assert.Single(Uptime.Of(words, At(200)));
        Assert.Equal(
            new UptimeAnswer(OneCompany.Company, 1, Days(100), Days(4), BelowTarget: 1), year);

        // A year after the first outage ended only the second one counts.
        UptimeAnswer later = Assert.Single(Uptime.Of(words, At(21 + 365)));
        Assert.Equal((Days(89), Days(3), 1), (later.OfferedMs, later.OutageMs, later.BelowTarget));
        Assert.Empty(Uptime.Of(words, At(110 + 365)));
        Assert.Empty(Uptime.Of(words[..1], At(5)));

        // An offer that runs out counts until then.
        UptimeAnswer lapsed = Assert.Single(
            Uptime.Of([Word(10, Availability.Available, until: 15)], At(200)));
        Assert.Equal((Days(5), 0), (lapsed.OfferedMs, lapsed.OutageMs));

        // An outage lasts until its owner says that it is over.
        UptimeAnswer broken = Assert.Single(Uptime.Of(
            [Word(10, Availability.Available), Word(20, Availability.OutOfOrder, until: 30)],
            At(110)));
        Assert.Equal((Days(100), Days(90)), (broken.OfferedMs, broken.OutageMs));
    }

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

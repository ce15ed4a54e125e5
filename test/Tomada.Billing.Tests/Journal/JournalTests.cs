using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Journal;

/// <summary>Compares every view of a company's money with the test's own books.</summary>
public sealed class JournalTests : IAsyncDisposable
{
    private const int KwhCents = 250;
    private const int FeeCents = 500;

    private static readonly BillMonth s_november = BillMonth.Parse("2026-11");
    private static readonly TimeSpan s_offset = TimeSpan.FromHours(-3);

    private readonly JournalWorld _world = new();
    private readonly List<Sold> _sold = [];
    private readonly List<(DateOnly Day, Payer Payer, long ListCents)> _changes = [];
    private readonly Dictionary<(CompanyId, BillMonth), string> _exported = [];
    private readonly List<JournalLineAnswer> _followed = [];
    private string _cursor = "";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private SessionReview Review => _world.Network.Cpo.Review;

    private DateOnly Today => DayOf(_world.Now);

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Over_four_months_every_view_has_the_sums_of_independent_books(int seed)
    {
        Random random = new(seed);
        await _world.OpenAsync();
        for (int step = 0; step < 54; step++)
        {
            // An evening in São Paulo is the next day in UTC.
            DateOnly day = Today.AddDays(random.Next(1, 4));
            TimeOnly time = new(random.Next(2) == 0 ? 9 : 21, 0);
            DateTimeOffset at = new(day, time, s_offset);
            await _world.PassAsync(ToLedger(at).Since(_world.Now));
            await ActAsync(random);
            await _world.PassAsync(TimeSpan.FromMinutes(2));
            if (step % 6 == 5)
            {
                await AssertViewsAsync();
            }
        }

        Assert.InRange(_exported.Count, 2 * 4, 2 * 5);
        Assert.Equal(4, _changes.Where(x => x.ListCents > 0).DistinctBy(x => x.Payer).Count());
        Assert.Contains(_changes, each => each.ListCents < 0);
    }

    [Fact]
    public async Task Running_and_held_sessions_count_once_and_have_no_amount()
    {
        await _world.OpenAsync();
        CpoSession held = await _world.ChargeAsync(null, 2);
        await _world.ChargeAsync(Payer.Member, 3, ends: false);

        Assert.All(await _world.SumAsync(CpoId, new()), each => Assert.Equal(
            (2, 5_000, 2, 0),
            (each.Sessions, each.EnergyWh, each.Estimates, Cents(each.Receivable))));
        Assert.All(await _world.SumAsync(EmspId, new()), each => Assert.Equal(
            (1, 3_000, 1, 0), (each.Sessions, each.EnergyWh, each.Estimates, Cents(each.Billed))));

        Assert.Null((await Review.WriteOffAsync(held.Id, null)).Why);
        await _world.PassAsync(TimeSpan.FromMinutes(1));
        Assert.All(await _world.SumAsync(CpoId, new()), each => Assert.Equal(
            (2, 5_000, 1), (each.Sessions, each.EnergyWh, each.Estimates)));
    }

    [Fact]
    public async Task An_exported_month_gets_no_lines_even_if_the_clock_goes_back()
    {
        await _world.OpenAsync();
        CpoSession sold = await _world.ChargeAsync(Payer.Member, 4);
        await _world.PassAsync(TimeSpan.FromDays(9));
        Assert.Single(await _world.ExportAsync(CpoId, s_november));

        _world.Network.Ledger.Pass(TimeSpan.FromDays(-3));
        await _world.KeeperOf(CpoId).Store.WriteAsync(
            rows => rows.AddCredit("a", sold.Cdr!.Value, new(250, Currency.Brl)), Stop);
        _world.KeeperOf(CpoId).Take(_world.Network.Ledger.State);

        Assert.Single(await _world.ExportAsync(CpoId, s_november));
        Dictionary<string, string> credit =
            Assert.Single(await _world.ExportAsync(CpoId, s_november.Plus(1)));
        Assert.Equal(
            ("2026-12-01", "CREDIT", "20", "-2.00", "-0.50"),
            (credit["day"], credit["kind"], credit["taxRate"], credit["net"], credit["tax"]));
    }

    [Fact]
    public async Task A_replaced_CDR_counts_once_with_its_amount_and_its_energy()
    {
        await _world.OpenAsync();
        CpoSession sold = await _world.ChargeAsync(Payer.Member, 4);
        await _world.PassAsync(TimeSpan.FromMinutes(2));
        Assert.Null((await Review.BillAsync(sold.Id, 3_000, null, null)).Why);
        await _world.PassAsync(TimeSpan.FromMinutes(2));

        List<Dictionary<string, string>> rows = await _world.ExportAsync(CpoId, s_november);

        Assert.Equal(
            ["CREDIT -4000 -10.00", "SALE 3000 7.50", "SALE 4000 10.00"],
            rows.Select(x => $"{x["kind"]} {x["energyWh"]} {x["total"]}").Order());
        Assert.All(await _world.SumAsync(EmspId, new()), each => Assert.Equal(
            (1, 3_000, 900), (each.Sessions, each.EnergyWh, Cents(each.Billed))));
    }

    [Fact]
    public async Task A_payment_is_booked_even_if_its_period_leaves_the_state_at_once()
    {
        await _world.OpenAsync();
        await _world.ChargeAsync(Payer.Member, 4);
        for (int round = 0; round < 12; round++)
        {
            await _world.PassAsync(TimeSpan.FromDays(6));
        }

        Period period =
            _world.Network.Ledger.State.Periods.Values.First(x => x.Payments.Length > 0);
        Assert.True(_world.Submit(CpoId, new ConfirmPayment(period.Number, 1, Digest.Of([1]))));
        await _world.PassAsync(TimeSpan.Zero);
        Assert.DoesNotContain(period.Number, _world.Network.Ledger.State.Periods.Keys);

        JournalMonths months = _world.MonthsOf(CpoId);
        Assert.Equal(1_000, Cents((await months.SumAsync(months.Current, Stop)).Payments));
    }

    /// <summary>The rule: a month has the same lines, however late the node books them.</summary>
    [Theory]
    [InlineData(400)]
    [InlineData(0)]
    public async Task A_credit_that_is_found_with_its_charge_keeps_its_month(int left)
    {
        await _world.OpenAsync();
        CpoSession sold = await _world.ChargeAsync(Payer.Member, 4);
        await _world.PassAsync(TimeSpan.FromDays(6));
        await _world.PassAsync(TimeSpan.FromDays(3));
        await _world.PassAsync(TimeSpan.FromHours(1));
        Assert.True(_world.Submit(CpoId, new CreditCdr(sold.Cdr!.Value, new(left, Currency.Brl))));
        await _world.PassAsync(TimeSpan.FromMinutes(2));
        await _world.PassAsync(TimeSpan.FromDays(2));
        foreach (CompanyId company in (CompanyId[])[CpoId, EmspId])
        {
            string[] booked = await ListAsync(company);
            using (SqliteConnection db = SqliteFiles.Connect(
                Path.Combine(_world.Network.NodeOf(company).Folder, "drivers.db"),
                SqliteOpenMode.ReadWrite))
            {
                db.RunScript("DELETE FROM journal WHERE account > 2; DELETE FROM journal_places");
            }

            Assert.Equal(2, booked.Length);
            Assert.Equal(booked, await ListAsync(company));
        }

        async Task<string[]> ListAsync(CompanyId company) =>
        [
            .. (await _world.ExportAsync(company, s_november))
                .Concat(await _world.ExportAsync(company, s_november.Plus(1)))
                .Where(each => each["account"] is "MEMBERS" or "PURCHASES")
                .Select(each => string.Join(' ', each.Values)),
        ];
    }

    private static DateOnly DayOf(Timestamp time) =>
        DateOnly.FromDateTime(time.ToDateTimeOffset().ToOffset(s_offset).DateTime);

    private static Timestamp StartOf(DateOnly day) => ToLedger(new(day, default, s_offset));

    private static long Cents(IEnumerable<Money> amounts) => amounts.Sum(each => each.Amount);

    private static long Cents(string text) =>
        (long)(100 * decimal.Parse(text, CultureInfo.InvariantCulture));

    /// <summary>What the CPO earns. A member pays the list price.</summary>
    private static long Earned(Payer payer, long listCents) =>
        payer == Payer.Member ? listCents : Retail(payer, listCents);

    private static long Retail(Payer payer, long listCents) => listCents * (int)payer / 100;

    private async Task ActAsync(Random random)
    {
        Sold? old = _sold.TakeLast(random.Next(1, 8)).FirstOrDefault(each => each.ListCents > 0);
        switch (random.Next(12))
        {
            case 0:
                await _world.RestartAsync(random.Next(2) == 0 ? CpoId : EmspId);
                break;
            case 1:
                Timestamp from = _world.Now.Plus(TimeSpan.FromHours(1));
                Add(new(Payer.Member, from, null, await _world.MissAsync()), 0);
                Change(_sold[^1], FeeCents, DayOf(from).Month == Today.Month ? DayOf(from) : Today);
                break;
            case 2 or 3 when old is { Payer: Payer.Member }:
                Money left = new(random.NextInt64(old.ListCents / 50) * 50, Currency.Brl);
                if (_world.Submit(CpoId, new CreditCdr(old.Charge!.Value, left)))
                {
                    Change(old, left.Amount);
                }

                break;
            case 2 when old is { Session: { } id }:
                Assert.Null((await Review.WriteOffAsync(id, null)).Why);
                Change(old, 0);
                break;
            case 3 or 4 when old is { Payer: not Payer.Member, Session: { } id, Kwh: > 1 }:
                old.Kwh--;
                Assert.Null((await Review.BillAsync(id, old.Kwh * 1_000, null, null)).Why);
                Change(old, old.Kwh * KwhCents);
                break;
            default:
                Payer payer = random.GetItems(Enum.GetValues<Payer>(), 1)[0];
                int kwh = random.Next(2, 9);
                CpoSession session = await _world.ChargeAsync(payer, kwh);
                Add(new(payer, session.Start, session.Id, session.Cdr), kwh);
                Change(_sold[^1], kwh * KwhCents);
                break;
        }

        void Add(Sold sold, int kwh)
        {
            sold.Kwh = kwh;
            _sold.Add(sold);
        }
    }

    private void Change(Sold sold, long listCents, DateOnly? day = null)
    {
        _changes.Add((day ?? Today, sold.Payer, listCents - sold.ListCents));
        sold.ListCents = listCents;
    }

    private async Task AssertViewsAsync()
    {
        await AssertTotalsAsync(new(), _sold);
        await AssertDashboardAsync();
        for (BillMonth month = s_november; month.First <= Today; month = month.Plus(1))
        {
            (DateOnly first, DateOnly next) = (month.First, month.Plus(1).First);
            await AssertTotalsAsync(
                new(StartOf(first), StartOf(next)),
                _sold.FindAll(each => DayOf(each.Start) >= first && DayOf(each.Start) < next));
            await AssertMonthAsync(month);
        }

        await AssertFeedAsync();
    }

    /// <summary>A program that keeps only its cursor gets each line exactly once.</summary>
    private async Task AssertFeedAsync()
    {
        Bookkeeper keeper = _world.KeeperOf(CpoId);
        SessionSources sources = keeper.Sources;
        JournalLinesAnswer page;
        do
        {
            page = (await new JournalFeed(keeper, sources).ReadAsync(_cursor, Stop))!;
            _followed.AddRange(page.Lines);
            _cursor = page.After;
        }
        while (page.More);

        Assert.Distinct(_followed.Select(each => each.Id));
        Assert.Equal(
            _changes.Sum(each => Earned(each.Payer, each.ListCents)),
            Cents(_followed.Where(each => each.Account != "PAYMENTS").Select(each => each.Total)));
        Assert.NotEmpty(_cursor);
        Assert.Null(await new JournalFeed(keeper, sources with { Loss = new(1) })
            .ReadAsync(_cursor, Stop));
        Assert.Null(await new JournalFeed(keeper, sources).ReadAsync($"1{_cursor}", Stop));
    }

    private async Task AssertTotalsAsync(SessionQuery query, List<Sold> sold)
    {
        List<Sold> own = sold.FindAll(each => each.Payer is Payer.OwnDriver or Payer.Guest);
        List<Sold> members = sold.FindAll(each => each.Payer == Payer.Member);
        long ownCents = own.Sum(each => Retail(each.Payer, each.ListCents));
        long otherCents = sold.Except(own).Sum(each => Earned(each.Payer, each.ListCents));
        await AssertAsync(CpoId, query, sold, (ownCents, otherCents, 0));
        await AssertAsync(CpoId, query with { IsOwnDrivers = true }, own, (ownCents, 0, 0));
        await AssertAsync(
            CpoId, query with { Direction = "in" }, [.. sold.Except(own)], (0, otherCents, 0));
        await AssertAsync(
            EmspId, query, members,
            (members.Sum(x => Retail(x.Payer, x.ListCents)), 0, members.Sum(x => x.ListCents)));

        async Task AssertAsync(
            CompanyId company, SessionQuery filter, List<Sold> rows, (long, long, long) cents)
        {
            SessionTotalsAnswer[] both = await _world.SumAsync(company, filter);
            Assert.All(both, each => Assert.Equal(
                (rows.Count(x => x.Session is not null), rows.Sum(x => x.Kwh * 1_000), cents),
                (each.Sessions, each.EnergyWh,
                    (Cents(each.Billed), Cents(each.Receivable), Cents(each.Payable)))));
            Assert.Equal(Cents(both[1].Margin), Cents(both[0].Margin));
        }
    }

    private async Task AssertDashboardAsync()
    {
        (OverviewDayAnswer[] days, Timestamp? lacksBefore) = await JournalDashboard.ReadAsync(
            _world.KeeperOf(CpoId), _world.SourcesOf(CpoId), _world.Now, 180, Stop);
        Assert.Null(lacksBefore);
        Assert.All(days, each =>
        {
            DateOnly day = DateOnly.FromDateTime(each.Day.ToDateTimeOffset().UtcDateTime);
            List<Sold> started = _sold.FindAll(x => x.Session is not null && DayOf(x.Start) == day);
            var changes = _changes.FindAll(x => x.Day == day);
            Assert.Equal(
                (day, started.Count, started.Sum(x => x.Kwh * 1_000),
                    changes.Sum(x => Earned(x.Payer, x.ListCents)),
                    changes.Where(x => x.Payer is Payer.Member or Payer.Partner)
                        .Sum(x => Earned(x.Payer, x.ListCents))),
                (day, each.Sessions, each.EnergyWh, Cents(each.Revenue),
                    Cents(each.RoamingRevenue)));
        });
    }

    private async Task AssertMonthAsync(BillMonth month)
    {
        var changes = _changes.Where(x => x.Day >= month.First && x.Day < month.Plus(1).First)
            .ToLookup(each => each.Payer, each => each.ListCents);
        long members = changes[Payer.Member].Sum();
        long partners = Retail(Payer.Partner, changes[Payer.Partner].Sum());
        long drivers = Retail(Payer.OwnDriver, changes[Payer.OwnDriver].Sum())
            + Retail(Payer.Guest, changes[Payer.Guest].Sum());
        await AssertBooksAsync(CpoId, month, [drivers, partners, members, 0]);
        await AssertBooksAsync(EmspId, month, [Retail(Payer.Member, members), 0, 0, members]);

        BillStore store = _world.KeeperOf(CpoId).Store;
        Assert.Equal(partners, store.Read(rows => rows.Outside.ListDebts())
            .Where(each => each.Period == month.Number).Sum(each => each.Total.Amount));
        Assert.Equal(partners, store.Read(rows => rows.Outside.List(month.Number, 0, int.MaxValue))
            .Sum(each => each.Sale.Sum.Total.Amount * (each.Corrects is null ? 1 : -1)));
    }

    private async Task AssertBooksAsync(CompanyId company, BillMonth month, long[] cents)
    {
        JournalAnswer sums = await _world.MonthsOf(company).SumAsync(month, Stop);
        Money[][] accounts = [sums.Drivers, sums.Partners, sums.Members, sums.Purchases];
        Assert.Equal(cents, accounts.Select(Cents));
        DriverBillsAnswer bills =
            await _world.Network.NodeOf(company).Services.Bills.SumAsync(month, Stop);
        Assert.Equal(cents[0], Cents(bills.Totals.Select(each => each.Total)));

        List<Dictionary<string, string>> rows = await _world.ExportAsync(company, month);
        Assert.Equal(cents, ((string[])["DRIVERS", "PARTNERS", "MEMBERS", "PURCHASES"]).Select(
            account => rows.Where(x => x["account"] == account).Sum(x => Cents(x["total"]))));
        Assert.Distinct(rows.Select(each => each["id"]));
        Assert.All(rows.Where(each => each["account"] != "PAYMENTS"), each => Assert.Equal(
            ("20", Cents(each["net"])), (each["taxRate"], 4 * Cents(each["tax"]))));
        if (sums.Ended)
        {
            // A line gets its period when that is netted.
            string file = string.Join('\n', rows.SelectMany(x => x.Where(y => y.Key != "period")));
            _exported.TryAdd((company, month), file);
            Assert.Equal(_exported[(company, month)], file);
        }
    }

    /// <summary>The test's own record of a session, or of a fee, which has no session.</summary>
    private sealed record Sold(Payer Payer, Timestamp Start, Digest? Session, ChargeId? Charge)
    {
        public long Kwh { get; set; }

        public long ListCents { get; set; }
    }
}

using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Spreadsheets;
using static Tomada.Billing.Tests.Emsp.EmspWorld;

namespace Tomada.Billing.Tests.Emsp;

/// <summary>Bills over several months, at 2.00 per kWh and 4.00 per no-show, plus 25% tax.
/// The clock starts on 23 November.</summary>
public sealed class DriverBillTests : IAsyncDisposable
{
    private static readonly BillMonth s_november = BillMonth.Parse("2026-11");
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);

    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl, TaxIncluded.No,
        [
            new([new(PriceDimension.Flat, 4_000_000, 250_000, 1)],
                new() { Reservation = ReservationKind.ReservationExpires }),
            new([new(PriceDimension.Energy, 2_000_000, 250_000, 1)]),
        ],
        null, null, ZoneData.Newest);

    private readonly EmspWorld _world = new(rules: Rules.Default with
    {
        PeriodTimeZone = "America/Sao_Paulo",
        HeartbeatMs = 366L * 24 * 60 * 60 * 1_000,
    });

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-");
    private readonly List<Sold> _sold = [];
    private readonly List<Money> _announced = [];
    private HistoryIndex _index;
    private int _indexed;
    private int _followed;
    private int _percent = 100;
    private string _name = "Lima";

    public DriverBillTests()
    {
        _index = HistoryIndex.Open(_folder.FullName);
        _world.Cards.Add("bia", "bia");
        Assert.True(Submit(Owner, new PutOcpiTariff(new(Owner, "day"), s_tariff)));
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private Bookkeeper Keeper =>
        new(_world.Ledger.Desk, _world.Service.Bills, () => Sources, () => []);

    private DriverBills Bills => new(_world.Ledger.Desk, Keeper);

    private DriverBills EmptyAt(long ms) => new(_world.Ledger.Desk, new Bookkeeper(
        _world.Ledger.Desk, _world.Service.Bills, () => Sources with { Loss = new(ms) },
        () => []));

    private SessionSources Sources => new(new(_world.Ledger.State, _index), Home)
    {
        Emsp = _world.Service,
        NameOf = _ => _name,
    };

    public ValueTask DisposeAsync()
    {
        _index.Dispose();
        _folder.Delete(recursive: true);
        return _world.DisposeAsync();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_past_month_never_changes_and_all_months_add_up_to_what_is_owed(int seed)
    {
        Random random = new(seed);
        Dictionary<BillMonth, string> exported = [];
        for (int step = 0; step < 80; step++)
        {
            await ActAsync(random);
            Pass(TimeSpan.FromHours(random.Next(60)));
            await FollowAsync();
            for (BillMonth month = s_november; month != Bills.Current; month = month.Plus(1))
            {
                string file = await ExportAsync(month);
                exported.TryAdd(month, file);
                Assert.Equal(exported[month], file);
            }
        }

        Pass(2 * s_day);
        await FollowAsync();
        JournalLine[] lines =
            [.. Enumerable.Range(0, 12).Select(s_november.Plus).SelectMany(Bills.List)];
        Assert.Contains(lines, each => each.Corrects is not null);
        Assert.Equal(
            Enumerable.Range(0, 12).Select(s_november.Plus)
                .Where(month => Bills.List(month).Any() && !exported.ContainsKey(month))
                .Select(month => $"{month}"),
            (await Bills.SumAsync(s_november, Stop)).OpenMonths);
        Assert.Distinct(lines.Select(each => each.Id));
        Assert.All(lines, each => Assert.Equal(each.Net.Amount, 4 * each.Tax.Amount));
        foreach (Sold sold in _sold)
        {
            JournalLine[] own = Array.FindAll(lines, each => each.Item.Charge.Leg == sold.Id.Leg);
            Assert.Equal(sold.Owed * sold.Percent / 100, own.Sum(x => (x.Net + x.Tax).Amount));
            Assert.All(own, each => Assert.Equal(sold.Driver, each.Item.Driver));
            Assert.All(own.Skip(1), each => Assert.Equal(own[0].Id, each.Corrects));
        }

        Assert.Equal(
            [Brl(lines.Sum(x => (x.Net + x.Tax).Amount))], (await SumAsync(new())).Billed);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_adjustment_is_booked_once_in_the_month_of_its_arrival(bool isPruned)
    {
        await SellAsync(120);
        Sold sold = await ChargeAsync("ana", 8);
        await FollowAsync();
        Array.ForEach([5, 5, 35, 10], days => Pass(days * s_day));
        await FollowAsync();
        Assert.Empty(_world.Ledger.State.Cdrs);
        if (isPruned)
        {
            LoseHistory();
        }

        Assert.False(await _world.Service.Bills.CreditAsync("a", Home, sold.Id, Brl(1), Stop));
        Assert.True(await _world.Service.Bills.CreditAsync("a", Owner, sold.Id, Brl(1_500), Stop));
        await _world.RestartAsync();
        Assert.False(await _world.Service.Bills.CreditAsync("a", Owner, sold.Id, Brl(1_500), Stop));

        Assert.EndsWith(",8000,19.20,4.80,24.00,BRL\r\n", await ExportAsync(s_november));
        string january = await ExportAsync(s_november.Plus(2));
        Assert.StartsWith($"{sold.Id.Leg}:2,{sold.Id.Leg}:1,2027-01-", january);
        Assert.EndsWith(",0,-14.40,-3.60,-18.00,BRL\r\n", january);

        await _world.Service.Bills.CreditAsync("b", Owner, sold.Id, Brl(9_000), Stop);
        Assert.EndsWith(",-6.00,BRL\r\n", await ExportAsync(s_november.Plus(2)));
    }

    [Fact]
    public async Task An_adjustment_that_arrives_before_its_charge_still_reaches_the_driver()
    {
        Sold sold = await ChargeAsync("ana", 8);
        MissReservation("ana");
        await PassOnAsync(_sold[^1], to: 0);

        await FollowAsync();
        await PassOnAsync(_sold[^1], to: 0);

        Assert.Equal(Brl(sold.Owed), (await Bills.SumAsync(s_november, Stop)).Totals[0].Total);
    }

    [Fact]
    public async Task An_adjustment_is_announced_once_even_across_a_restart()
    {
        Sold sold = await ChargeAsync("ana", 8);
        await FollowAsync();

        await PassOnAsync(sold, to: 500);
        await _world.RestartAsync();
        await PassOnAsync(sold, to: 500);
        await PassOnAsync(sold, to: 100, seller: CompanyId.Parse("br-zzz"));
        await PassOnAsync(sold, to: 0);

        Assert.Equal([Brl(500), Brl(0)], _announced);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task An_adjustment_during_the_upgrade_refunds_what_was_billed_before(int tries)
    {
        Sold sold = await ChargeAsync("ana", 8);
        await FollowAsync();
        Pass(10 * s_day);
        await _world.RestartAsync(meanwhile: () =>
        {
            using var db = SqliteFiles.Connect(_world.DriversFile, SqliteOpenMode.ReadWrite);
            db.RunScript("DELETE FROM journal; DELETE FROM bill_marks;");
            db.Execute("INSERT INTO bill_marks SELECT NULL, leg, NULL, ?1, 0 FROM sessions", tries);
        });

        await PassOnAsync(sold, to: 500);
        await Keeper.CatchUpAsync(Stop);
        await PassOnAsync(sold, to: 500);

        Assert.EndsWith(",-15.00,BRL\r\n", await ExportAsync(Bills.Current));
        Assert.EndsWith(",20.00,BRL\r\n", await ExportAsync(s_november));
    }

    [Fact]
    public async Task After_a_restore_its_month_may_repeat_lines_also_once_it_is_closed()
    {
        Pass(s_day);
        DriverBills joined = EmptyAt(_world.Now.UnixMs);
        Pass(s_day);
        await ChargeAsync("ana", 8);
        await FollowAsync();
        Pass(s_day);
        DriverBills restored = EmptyAt(_world.Now.UnixMs);
        Pass(35 * s_day);
        Assert.False(Bills.MayRepeat(s_november));
        Assert.False(joined.MayRepeat(s_november));
        Assert.True(restored.MayRepeat(s_november));
        Assert.False(restored.MayRepeat(s_november.Plus(1)));

        Assert.True(await restored.CloseAsync(s_november, Stop));
        Assert.True((await restored.SumAsync(s_november, Stop)).MayRepeat);
        Assert.True(Bills.MayRepeat(s_november));
    }

    [Fact]
    public async Task A_month_that_was_closed_before_a_restore_repeats_no_lines()
    {
        await ChargeAsync("ana", 8);
        await FollowAsync();
        Pass(35 * s_day);
        DriverBills restored = EmptyAt(_world.Now.UnixMs);
        Assert.True(restored.MayRepeat(s_november));

        await ExportAsync(s_november);
        Assert.True(await restored.CloseAsync(s_november, Stop));
        Assert.False(restored.MayRepeat(s_november));
    }

    [Fact]
    public async Task A_credit_that_came_and_left_during_an_outage_is_booked_afterwards()
    {
        Sold sold = await ChargeAsync("ana", 8);
        await FollowAsync();
        Pass(9 * s_day);
        await FollowAsync();
        Assert.True(Submit(Owner, new CreditCdr(sold.Id, Brl(500))));
        Array.ForEach([31, 31, 10], days => Pass(days * s_day));
        _followed = _world.Ledger.Blocks.Count;

        await FollowAsync();

        Assert.EndsWith(",20.00,BRL\r\n", await ExportAsync(s_november));
        Assert.EndsWith(",-15.00,BRL\r\n", await ExportAsync(Bills.Current));
    }

    [Fact]
    public async Task A_month_ends_in_the_zone_of_the_periods_and_no_clock_reopens_it()
    {
        Pass(Timestamp.Parse("2026-12-01T02:00:00.000Z").Since(_world.Now));
        Sold sold = await ChargeAsync("ana", 8);
        await FollowAsync();
        Assert.False(await Bills.CloseAsync(s_november, Stop));
        _world.Ledger.Pass(TimeSpan.FromHours(1));
        Assert.True(await Bills.CloseAsync(s_november, Stop));

        _world.Ledger.Pass(TimeSpan.FromHours(-1));
        await _world.Service.Bills.CreditAsync("a", Owner, sold.Id, Brl(500), Stop);

        Assert.Equal(
            [new(1, Brl(1_600), Brl(400), Brl(2_000))],
            (await Bills.SumAsync(s_november, Stop)).Totals);
        Assert.Single(Bills.List(s_november.Plus(1)));
    }

    [Fact]
    public async Task Erasing_a_driver_removes_the_name_and_keeps_the_amounts()
    {
        await ChargeAsync("ana", 8);
        await FollowAsync();
        string named = await ExportAsync(s_november);

        await _world.Service.ForgetAsync("ana", Stop);

        Assert.Equal(
            named.Replace(",ana,Lima,", ",,,", StringComparison.Ordinal),
            await ExportAsync(s_november));
        Assert.Null(Assert.Single(Bills.List(s_november)).Item.Driver);
    }

    [Fact]
    public async Task A_charge_moves_to_a_payer_who_becomes_known_later()
    {
        await ChargeAsync("ana", 8);
        await FollowAsync();
        JournalLine line = Assert.Single(Bills.List(s_november));
        JournalLine unknown = line with { Item = line.Item with { Driver = null, Card = null } };

        Assert.Equal(
            [(null, -1_600), ("ana", 1_600)],
            JournalLine.After(unknown, line.Item, _world.Now)
                .Select(each => (each.Item.Driver, each.Net.Amount)));
    }

    [Fact]
    public async Task Totals_follow_the_filters_and_leave_out_estimates()
    {
        await SellAsync(120);
        await ChargeAsync("ana", 8);
        Assert.True(Submit(Owner, new CreditCdr((await ChargeAsync("bia", 4)).Id, Brl(500))));
        await _world.ProgressAsync(await _world.VoucherAsync(), 100);
        await FollowAsync();

        SessionTotalsAnswer all = await SumAsync(new() { Direction = "out", IsOwnDrivers = true });
        Assert.Equal((3, 1), (all.Sessions, all.Estimates));
        Assert.Equal(
            (Brl(3_000), Brl(2_500), Brl(400)), (all.Billed[0], all.Payable[0], all.Margin[0]));
        Assert.Equal([Brl(600)], (await SumAsync(new() { Text = "BÍA two" })).Billed);
        Assert.Equal([Brl(600)], (await SumAsync(new() { State = ChargeState.Credited })).Billed);
        Assert.Equal(0, (await SumAsync(new() { Direction = "in" })).Sessions);
    }

    [Fact]
    public async Task A_session_that_can_never_be_priced_stays_in_the_warning_of_its_month()
    {
        List<LegId> unknown = [new(new TripId(Digest.Of([1])), 1)];
        await _world.Service.Bills.WriteEachAsync(
            unknown, (rows, leg) => rows.Mark(leg, _world.Now), Stop);

        for (int tries = 0; tries < JournalLimits.BookingTriesMax + 2; tries++)
        {
            Assert.Equal(1, (await Bills.SumAsync(s_november, Stop)).Unpriced);
            await _world.Service.Bills.WriteEachAsync(
                unknown, (rows, leg) => rows.Wake(leg), Stop);
        }
    }

    private async Task ActAsync(Random random)
    {
        string driver = random.Next(2) == 0 ? "ana" : "bia";
        Sold? sold = _sold.TakeLast(random.Next(1, 6)).FirstOrDefault(each => each.Owed > 0);
        Money less = Brl(random.NextInt64((sold?.Owed ?? 0) / 50) * 50);
        switch (random.Next(11))
        {
            case 0:
                await SellAsync(100 + (10 * random.Next(4)));
                _name += "a";
                break;
            case 1:
                MissReservation(driver);
                break;
            case 2:
                await _world.RestartAsync(meanwhile: () => Pass(random.Next(6) * s_day));
                LoseHistory();
                await _world.Service.Bills.WriteEachAsync(
                    _sold, (rows, each) => rows.Mark(each.Id.Leg, _world.Now), Stop);
                await Bills.SumAsync(s_november, Stop);
                _indexed = 0;
                break;
            case 3 when sold is { IsAdjusted: false }:
                sold.Owed = Submit(Owner, new CreditCdr(sold.Id, less)) ? less.Amount : sold.Owed;
                break;
            case 4 when sold is { IsAdjusted: false }:
                await DisputeAsync(sold, less, isCredited: random.Next(2) == 0);
                break;
            case 5 when sold is { IsAdjusted: false, Report: { } old }:
                ReportCharge report = old with
                {
                    Attempt = sold.Id.Attempt + 1,
                    Replaces = true,
                    Most = Brl(250 * random.Next(1, 5)),
                };
                if (Submit(Owner, report))
                {
                    (sold.Id, sold.Owed) = (report.Session, report.Most!.Value.Amount);
                }

                break;
            case 6 when sold is not null:
                await _world.Service.Bills.CreditAsync(
                    $"{_world.Now}", Owner, sold.Id, Brl(sold.Owed) - less, Stop);
                (sold.Owed, sold.IsAdjusted) = (less.Amount, true);
                break;
            default:
                await ChargeAsync(driver, random.Next(4, 11), lateDays: random.Next(3));
                break;
        }
    }

    private Task PassOnAsync(Sold sold, long to, CompanyId? seller = null)
    {
        ChargeCredit terms = new(sold.Id, 1, 2, Brl(sold.Owed), Brl(to), []);
        return _world.Service.Bills.PassOnAsync(
            [new(seller ?? Owner, Home, _world.Now, terms)], AnnounceAsync, Stop);

        Task AnnounceAsync(IssuedCredit credit)
        {
            _announced.Add(credit.Terms.To);
            return Task.CompletedTask;
        }
    }

    private async Task DisputeAsync(Sold sold, Money admitted, bool isCredited)
    {
        if (Submit(Home, new DisputeCdr(sold.Id, DisputeReason.OtherSide, Digest.Zero, admitted)))
        {
            await FollowAsync();
            SessionQuery disputed = new() { Text = $"{sold.Id}", State = ChargeState.Disputed };
            Assert.Equal([Brl(sold.Owed)], (await SumAsync(disputed)).Payable);
            Assert.True(isCredited
                ? Submit(Owner, new CreditCdr(sold.Id))
                : Submit(Home, new WithdrawDispute(sold.Id)));
            sold.Owed = isCredited ? admitted.Amount : sold.Owed;
        }
    }

    private async Task<Sold> ChargeAsync(string driver, int kwh, int lateDays = 0)
    {
        SignedVoucher voucher = await _world.VoucherAsync(driver);
        Timestamp start = _world.Now;
        Pass(TimeSpan.FromMinutes(kwh));
        ReportCharge report = new(
            voucher, 1, EmspWorld.Evse, voucher.Voucher.Tariffs[0],
            [new(start, Activity.Charging, kwh * 1_000)], _world.Now, ChargeWitness.Gateway);
        Pass(lateDays * s_day);
        Assert.True(Submit(Owner, report));
        Assert.True(Submit(Home, new AcknowledgeCdr(report.Session)));
        Assert.True(Submit(Home, new AcceptCdr(report.Session)));
        _sold.Add(new(driver, _percent, report) { Id = report.Session, Owed = kwh * 250 });
        return _sold[^1];
    }

    private void MissReservation(string driver)
    {
        byte[] secret = Digest.Of([(byte)_sold.Count]).ToArray();
        LegId leg = _world.Ledger.Reserve(Home, EmspWorld.Evse, secret, cap: 2_000).Leg;
        _world.Legs[leg] = new(driver, secret, false)
        {
            Plan = _world.Service.Plans.Of(driver)
                ?.Pin(_world.Ledger.State, [(EmspWorld.Evse, Currency.Brl)]),
        };
        Pass(TimeSpan.FromHours(2));
        Pass(2 * s_day);
        _sold.Add(new(driver, _percent, null) { Id = leg, Owed = 500 });
    }

    /// <summary>Sets the default plan, or deletes it for 100%.</summary>
    private Task<int> SellAsync(int percent) => _world.Service.Plans.WriteAsync(
        (rows, now) =>
        {
            int share = percent * 100;
            rows.Save(new("Basic", [new(Currency.Brl, null, share, null, share)]), now);
            rows.Assign(PlanRows.Default, "Basic", now);
            if (percent == 100)
            {
                rows.Delete("Basic", now);
            }

            return _percent = percent;
        },
        Stop);

    private bool Submit(CompanyId sender, Body body) =>
        _world.Ledger.Submit(sender, body).Outcome!.IsApplied;

    private void Pass(TimeSpan time)
    {
        _world.Ledger.Pass(time);
        Timestamp until = _world.Now.Plus(10 * s_day);
        Submit(Owner, new SetEvseAvailability(EmspWorld.Evse, Availability.Available, until));
    }

    private void LoseHistory()
    {
        _index.Dispose();
        _index = HistoryIndex.Open(_folder.CreateSubdirectory(Path.GetRandomFileName()).FullName);
    }

    /// <summary>Does what a running node does with new blocks.</summary>
    private async Task FollowAsync()
    {
        IReadOnlyList<AppliedBlock> blocks = _world.Ledger.Blocks;
        while (_indexed < blocks.Count)
        {
            _index.Offer(blocks[_indexed++], isPatient: true);
        }

        ChargeId[] changed = [.. blocks.Skip(_followed).SelectMany(each => each.Charges)];
        _followed = blocks.Count;
        await _world.Service.NoteCdrsAsync(
            [.. changed.Select(each => each.Session).OfType<SessionId>()], Stop);
        await _world.Service.NoteFeesAsync(
            _world.Ledger.State.Of(Tables.BrokenLegs).Values.Where(x => changed.Contains(x.Leg)),
            Stop);
        await Keeper.CatchUpAsync(Stop);
    }

    private async Task<string> ExportAsync(BillMonth month)
    {
        await Bills.CloseAsync(month, Stop);
        return string.Concat(Bills.List(month).Select(BillCsv.Row).Select(CsvSheet.Row));
    }

    private async Task<SessionTotalsAnswer> SumAsync(SessionQuery query) =>
        (await SessionHistory.OpenAsync(Keeper, Sources, query, Stop)).Sum();

    /// <summary>The test's own record of a charge, with what remains of its list price.</summary>
    private sealed record Sold(string Driver, int Percent, ReportCharge? Report)
    {
        public ChargeId Id { get; set; }

        public long Owed { get; set; }

        public bool IsAdjusted { get; set; }
    }
}

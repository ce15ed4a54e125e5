using System.Globalization;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Primitives;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Journal;

/// <summary>Loses a CPO's data at a random moment, and restores it from each kind of copy.
/// </summary>
public sealed class DataLossTests : IAsyncDisposable
{
    private const int StepsBeforeLoss = 10;
    private const int StepsAfterLoss = 3;

    private readonly JournalWorld _world = new();

    // Each sale has another energy, by which the test finds it.
    private readonly List<Sale> _sales = [];

    public enum Copy
    {
        /// <summary>The set-up's backup, from before the first sale.</summary>
        First,
        Nightly,

        /// <summary>Shipped events or a standby.</summary>
        Current,
    }

    public static IEnumerable<TheoryDataRow<Copy, int>> Losses =>
        from copy in Enum.GetValues<Copy>()
        from seed in Enumerable.Range(1, 8)
        select new TheoryDataRow<Copy, int>(copy, seed) { Explicit = seed > 1 };

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private SimulatedNode Node => _world.Network.CpoNode;

    private BillStore Bills => Node.Emsp.Bills;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Theory]
    [MemberData(nameof(Losses))]
    public async Task Every_sale_is_booked_once_or_lies_in_a_reported_gap(Copy copy, int seed)
    {
        Random random = new(seed);
        await _world.OpenAsync();
        DiskCopy backup = _world.Network.BackUp(CpoId);
        int backupStep = random.Next(1, StepsBeforeLoss - 2);
        for (int step = 0, steps = random.Next(backupStep + 2, StepsBeforeLoss + 1); step < steps;)
        {
            await ActAsync(random, ++step == steps ? Payer.Member : null);
            if (copy == Copy.Current || (copy == Copy.Nightly && step == backupStep))
            {
                backup = _world.Network.BackUp(CpoId);
            }
        }

        (Timestamp backupAt, Timestamp lostAt) = (ToLedger(backup.At), _world.Now);
        int invoiced = Bills.Read(rows => rows.Outside.FindClosed());
        await _world.RestoreAsync(backup, isComplete: copy == Copy.Current);
        for (int step = 0; step < StepsAfterLoss; step++)
        {
            await ActAsync(random, step == 0 ? Payer.Partner : null);
        }

        Sale[] kept =
            [.. _sales.Where(x => x.Payer == Payer.Member || x.At < backupAt || x.At > lostAt)];
        await AssertBookedOnceAsync(kept);
        Assert.True(await IsCompleteAroundAsync(_sales[^1]));
        foreach (Sale lost in _sales.Except(kept))
        {
            Assert.False(await IsCompleteAroundAsync(lost));
            await AssertEveryReaderWarnsAsync(lost);
        }

        // An invoice that the lost node may have sent must not get further lines.
        Assert.All(
            _sales.Where(each => each.Payer == Payer.Partner && each.At > lostAt),
            each => Assert.True(Bills.Read(x => x.Outside.FindLast(each.Leg))!.Period > invoiced));

        Node.Store.Gaps.NoteCompared();
        Assert.All(
            await _world.SumAsync(CpoId, new()),
            each => Assert.Equal(copy == Copy.Current, each.Complete));
    }

    [Fact]
    public async Task A_sale_from_the_ledger_is_listed_once_when_its_station_reports_it_again()
    {
        await _world.OpenAsync();
        CpoSession running = await _world.ChargeAsync(Payer.Member, 2, ends: false);
        DiskCopy backup = _world.Network.BackUp(CpoId);
        await Node.Cpo.Reports.ReportAsync(
            running.Report with { Reason = SessionEndReason.Driver });
        await _world.PassAsync(TimeSpan.FromMinutes(2));

        await _world.RestoreAsync(backup, isComplete: false);
        await _world.PassAsync(TimeSpan.FromMinutes(2));

        await AssertBookedOnceAsync([new(Payer.Member, 2, running.Start, running.Voucher!.Leg)]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_lost_sale_that_is_reported_again_and_written_off_counts_once(bool hasCdr)
    {
        await _world.OpenAsync();
        DiskCopy backup = _world.Network.BackUp(CpoId);
        CpoSession lost = await _world.ChargeAsync(Payer.Member, 2, ends: hasCdr);
        await _world.PassAsync(TimeSpan.FromMinutes(2));
        await _world.RestoreAsync(backup, isComplete: false);

        // Without a CDR, this report replaces the session that the eMSP has listed.
        await Node.Cpo.Reports.ReportAsync(lost.Report with { Reason = SessionEndReason.Driver });
        await _world.PassAsync(TimeSpan.FromMinutes(2));
        Assert.Null((await Node.Cpo.Review.WriteOffAsync(lost.Id, null)).Why);
        await _world.PassAsync(TimeSpan.FromMinutes(2));

        Assert.All(
            await _world.SumAsync(CpoId, new()),
            each => Assert.Equal((1, 2_000), (each.Sessions, each.EnergyWh)));
    }

    [Theory]
    [InlineData((int)Payer.OwnDriver, 2)]
    [InlineData((int)Payer.OwnDriver, 0)]
    [InlineData((int)Payer.Guest, 2)]
    [InlineData((int)Payer.Partner, 2)]
    [InlineData((int)Payer.Member, 2)]
    public async Task A_session_whose_stop_was_lost_is_listed_for_review(int payer, int kwh)
    {
        await _world.OpenAsync();
        CpoSession running = await _world.ChargeAsync((Payer)payer, kwh, ends: false);
        await _world.RestoreAsync(_world.Network.BackUp(CpoId), isComplete: false);

        // The restored gateway finds the connector free, and ends at the last reading that it has.
        await Node.Cpo.Reports.ReportAsync(
            running.Report with { Reason = SessionEndReason.Fault, Gateway = true });
        await _world.PassAsync(TimeSpan.FromMinutes(2));

        Assert.Contains("lost data", Node.Cpo.Store.Find(running.Id)!.Review);
        ReviewResult whole = await Node.Cpo.Review.BillAsync(running.Id, 5_000, _world.Now, null);
        Assert.Equal((null, false), (whole.Why, whole.Session.NeedsReview));
    }

    [Fact]
    public async Task A_lost_stop_is_not_recognized_by_the_text_of_a_doubt()
    {
        await _world.OpenAsync();
        CpoSession running = await _world.ChargeAsync(Payer.OwnDriver, 2, ends: false);

        await Node.Cpo.Reports.ReportAsync(running.Report with
        {
            Reason = SessionEndReason.Fault,
            Gateway = true,
            Doubt = new(
                "it was running when this node lost data, so the station's records may show more "
                + "energy"),
        });
        await _world.PassAsync(TimeSpan.FromMinutes(2));

        Assert.Null(Node.Cpo.Store.Find(running.Id)!.Review);
    }

    [Fact]
    public async Task A_fault_after_a_restore_needs_no_review()
    {
        await _world.OpenAsync();
        CpoSession running = await _world.ChargeAsync(Payer.OwnDriver, 2, ends: false);
        await _world.RestoreAsync(_world.Network.BackUp(CpoId), isComplete: false);

        await Node.Cpo.Reports.ReportAsync(running.Report with
        {
            Readings = [new(_world.Now, 3_000)],
            Reason = SessionEndReason.Fault,
            Gateway = true,
        });
        await _world.PassAsync(TimeSpan.FromMinutes(2));

        CpoSession ended = Node.Cpo.Store.Find(running.Id)!;
        Assert.Equal((CpoState.Recorded, null), (ended.State, ended.Review));
    }

    [Fact]
    public async Task A_failover_does_not_end_the_protection_of_an_earlier_gap()
    {
        await _world.OpenAsync();
        CpoSession running = await _world.ChargeAsync(Payer.Partner, 2, ends: false);
        await _world.RestoreAsync(_world.Network.BackUp(CpoId), isComplete: false);
        await _world.RestoreAsync(_world.Network.BackUp(CpoId), isComplete: true);

        await Node.Cpo.Reports.ReportAsync(
            running.Report with { Reason = SessionEndReason.Driver });
        await _world.PassAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(HoldCode.MayBeInvoiced, Node.Cpo.Store.Find(running.Id)!.MainCause);
    }

    private async Task ActAsync(Random random, Payer? chosen)
    {
        await _world.PassAsync(TimeSpan.FromHours(random.Next(1, 72)));
        Payer payer = chosen ?? random.GetItems(Enum.GetValues<Payer>(), 1)[0];
        CpoSession sold = await _world.ChargeAsync(payer, _sales.Count + 1);
        _sales.Add(new(payer, _sales.Count + 1, sold.Start, sold.Voucher!.Leg));
        await _world.PassAsync(TimeSpan.FromMinutes(2));
        if (random.Next(6) == 0)
        {
            await Node.Services.Bills.CloseOutsideAsync(Node.Services.Bills.Current, Stop);
        }
    }

    private async Task AssertBookedOnceAsync(Sale[] sales)
    {
        List<long> booked = [];
        for (int month = 0; month < 3; month++)
        {
            booked.AddRange(
                from row in await _world.ExportAsync(CpoId, BillMonth.Parse("2026-11").Plus(month))
                where row["kind"] == "SALE"
                select long.Parse(row["energyWh"], CultureInfo.InvariantCulture));
        }

        Assert.Equal(sales.Select(each => each.Kwh * 1_000L), booked.Order());
        SessionHistory list = await _world.SearchAsync(CpoId, new());
        Assert.Equal(booked.Order(), list.ReadAll().Select(each => each.EnergyWh).Order());

        // A kWh costs 2.50 with tax. A member owes that, whatever its own driver pays.
        long cents = sales.Sum(x => x.Kwh * 250 * (x.Payer == Payer.Member ? 100 : (int)x.Payer));
        Assert.All(await _world.SumAsync(CpoId, new()), each => Assert.Equal(
            (sales.Length, booked.Sum(), cents / 100),
            (each.Sessions, each.EnergyWh,
                each.Billed.Concat(each.Receivable).Sum(x => x.Amount))));
    }

    private async Task AssertEveryReaderWarnsAsync(Sale lost)
    {
        Bookkeeper keeper = _world.KeeperOf(CpoId);
        BillMonth month = BillMonth.Of(Node.Ledger.State(), lost.At);
        Assert.False((await _world.MonthsOf(CpoId).SumAsync(month, Stop)).Complete);
        Assert.False((await Node.Services.Bills.SumAsync(month, Stop)).Complete);
        Assert.False((await new JournalFeed(keeper, keeper.Sources).ReadAsync("", Stop))!.Complete);
        (_, Timestamp? lacksBefore) =
            await JournalDashboard.ReadAsync(keeper, keeper.Sources, _world.Now, 90, Stop);
        Assert.True(lacksBefore > lost.At);
    }

    private async Task<bool> IsCompleteAroundAsync(Sale sale) => (await _world.SearchAsync(
        CpoId, new(sale.At, sale.At.Plus(TimeSpan.FromMinutes(1))))).IsComplete;

    private sealed record Sale(Payer Payer, int Kwh, Timestamp At, LegId Leg);
}

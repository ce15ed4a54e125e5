using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>A no-show fee does not depend on when the node learns that it is not due.</summary>
public class LateHolderTests
{
    private static readonly EvseId s_reserved = EvseId.Parse("br-aaa/dc-2");

    private static readonly OcpiTariff s_withFee = new(
        Currency.Brl,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 3_000_000, null, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement([new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1)]),
        ],
        null,
        null,
        LocalClock.Version);

    [Theory]
    [InlineData(CpoWorld.Card, 5, 2_000, true)]
    [InlineData(CpoWorld.Card, -12, 2_000, true)]
    [InlineData(CpoWorld.Card, -40, 2_000, false)]
    [InlineData(CpoWorld.Card, 31, 2_000, false)]
    [InlineData(CpoWorld.Card, 5, 0, false)]
    [InlineData(CpoWorld.OwnCard, 5, 2_000, false)]
    public async Task A_session_at_an_offline_neighbor_waives_the_fee(
        string card, int minute, long energyWh, bool isCredited)
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = MissReservation(world);

        // The first credit reaches no block.
        int credits = 0;
        world.Fail = body =>
            body is CreditCdr && ++credits == 1 ? new Submission(default, null, "no quorum") : null;
        CpoSession session =
            await ChargeAsync(world, card, from.Plus(TimeSpan.FromMinutes(minute)), energyWh);
        await world.WaitForCreditsAsync();

        Assert.Equal(isCredited, FeeOf(world, leg).State == PenaltyState.Credited);
        Assert.False(session.NeedsReview);
    }

    [Fact]
    public async Task An_archived_fee_is_credited_too()
    {
        await using CpoWorld world = new(rules: Rules.Default with { ArchiveThreshold = 0 });
        (LegId leg, Timestamp from) = MissReservation(world);
        world.Receive(await ArchiveAsync(world, leg));

        await ChargeAsync(world, CpoWorld.Card, from, 2_000);
        await world.WaitForCreditsAsync();

        Assert.Equal(PenaltyState.Credited, FeeOf(world, leg).State);
    }

    [Fact]
    public async Task A_session_is_billed_at_once_and_its_fee_is_credited_when_the_batch_arrives()
    {
        await using CpoWorld world = new(rules: Rules.Default with { ArchiveThreshold = 0 });
        (LegId leg, Timestamp from) = MissReservation(world);
        BatchContent batch = await ArchiveAsync(world, leg);

        CpoSession session = await ChargeAsync(world, CpoWorld.Card, from, 2_000);
        await world.RestartAsync();

        Assert.Equal(CpoState.Billed, session.State);
        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeCheckInterval));
        Assert.Equal(
            [
                "The node cannot check the no-show fees for the session of br-bbb at br-aaa/dc-1 "
                + $"that began at {from}, because its history has a gap. If the gap stays, ask "
                + $"your partners which fees they paid since {from}.",
            ],
            await ListNoticesAsync(world, CpoLimits.FeeCheckDelayMax));
        world.Receive(batch);
        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeCheckInterval));
        await world.WaitForCreditsAsync();
        Assert.Equal(0, OwedOf(world, leg));
        Assert.Empty(world.Cpo.Store.ListFeeChecks());
    }

    [Fact]
    public async Task A_gap_that_stays_is_reported_for_a_week_and_checked_for_longer()
    {
        await using CpoWorld world = new(rules: Rules.Default with { ArchiveThreshold = 0 });
        (LegId leg, Timestamp from) = MissReservation(world);
        await ArchiveAsync(world, leg);

        await world.Cpo.LateHolders.CreditAsync(new FeeCheck(CpoWorld.Home, s_reserved, from));
        await world.Cpo.LateHolders.CreditAsync(new FeeCheck(CpoWorld.Home, s_reserved, from));

        Assert.Single(await ListNoticesAsync(world, CpoLimits.FeeCheckDelayMax));
        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeGapReportedFor));
        Assert.Single(world.Cpo.Store.ListFeeChecks());
        Assert.Empty(await ListNoticesAsync(world, CpoLimits.FeeChecksRepeatedFor));
        Assert.Empty(world.Cpo.Store.ListFeeChecks());
    }

    [Fact]
    public async Task A_missing_batch_delays_later_sessions_only_if_its_block_is_damaged()
    {
        await using CpoWorld world = new(rules: Rules.Default with { ArchiveThreshold = 0 });
        (LegId leg, Timestamp from) = MissReservation(world);
        await ArchiveAsync(world, leg);
        (long archived, Timestamp later) = (world.Ledger.State.Height, world.Ledger.Now());
        world.Pass(TimeSpan.FromDays(1));
        world.Ledger.Submit(new CancelTrip(leg.Trip));
        world.IndexHistory(without: archived);
        FeeCheck after = new(CpoWorld.Home, s_reserved, later.Plus(TimeSpan.FromHours(1)));

        await world.Cpo.LateHolders.CreditAsync(after with { Start = from });
        await world.Cpo.LateHolders.CreditAsync(after);

        Assert.Equal(from, Assert.Single(world.Cpo.Store.ListFeeChecks()).Start);
        world.DamageBlocks();
        await world.Cpo.LateHolders.CreditAsync(after);
        Assert.Equal(2, world.Cpo.Store.ListFeeChecks().Count);
    }

    [Fact]
    public async Task A_node_without_any_data_waits_for_a_batch_from_before_its_last_offer()
    {
        await using CpoWorld world = new(rules: Rules.Default with { ArchiveThreshold = 0 });
        (LegId leg, _) = MissReservation(world);
        BatchContent batch = await ArchiveAsync(world, leg);
        long archived = world.Ledger.State.Height;
        world.Pass(TimeSpan.FromDays(2));
        RenewOffer(world);
        long backMs = world.Ledger.State.Time.UnixMs + 1;
        world.Pass(TimeSpan.FromMinutes(1));
        world.Ledger.Submit(new CancelTrip(leg.Trip));
        world.IndexHistory(without: archived);

        await world.CreditLostFeesAsync(new LostTime(backMs, UntilMs: backMs));

        Assert.Single(world.LostTimes.List());
        world.Receive(batch);
        await ListNoticesAsync(world, CpoLimits.FeeCheckInterval);
        await world.WaitForCreditsAsync();
        Assert.Equal(0, OwedOf(world, leg));
    }

    [Fact]
    public async Task A_check_waits_for_a_ledger_that_is_behind_it()
    {
        await using CpoWorld world = new();
        Timestamp ahead = world.Ledger.Now().Plus(TimeSpan.FromHours(2));
        await world.Cpo.Store.SaveAsync(
            new FeeCheck(CpoWorld.Home, s_reserved, ahead, StoredAt: ahead));

        await world.Cpo.LateHolders.RepeatAsync(TestContext.Current.CancellationToken);

        Assert.Single(world.Cpo.Store.ListFeeChecks());
    }

    [Fact]
    public async Task A_watch_whose_fee_is_in_a_gap_is_reported_until_the_gap_closes()
    {
        await using CpoWorld world = new();
        (LegId leg, _) = MissReservation(world);
        await RetireAsync(world, leg);
        LegWatch came = new LegWatch(UsableAt: default, null).With(LegExcuse.Came);

        Assert.False(world.Cpo.Fees.TrySettle(leg, came));
        Assert.Contains(
            $"for reservation {leg}, because",
            Assert.Single(await ListNoticesAsync(world, CpoLimits.FeeCheckDelayMax)));
        world.IndexHistory();
        await world.UntilAsync(() => world.Cpo.Fees.TrySettle(leg, came));

        Assert.Equal(leg, Assert.Single(world.Cpo.Store.ListFees()).Leg);
        Assert.Empty(world.Cpo.Fees.Gaps.CheckHealth());
    }

    /// <summary>
    /// The rule: whichever block the history lacks, a disproved fee that has left the ledger is
    /// found, or its check is repeated. A gap long before the fee delays nothing.
    /// </summary>
    [Fact]
    public async Task No_gap_hides_a_fee_that_has_left_the_ledger()
    {
        await using CpoWorld world = new();
        long old = world.Ledger.State.Height;
        world.Pass(TimeSpan.FromDays(1, milliseconds: world.Ledger.State.Rules.HorizonMs));
        (LegId leg, Timestamp from) = MissReservation(world);
        await RetireAsync(world, leg);
        FeeCheck check = new(CpoWorld.Home, s_reserved, from);
        int hidden = 0;

        for (long height = 1; height < world.Ledger.State.Height; height++)
        {
            await world.Cpo.Store.RemoveFeeAsync(leg);
            await world.Cpo.Store.RemoveAsync(check);
            await world.RestartAsync();
            world.IndexHistory(without: height);

            await world.Cpo.LateHolders.CreditAsync(check);

            bool isFound = world.Cpo.Store.ListFees().Count == 1;
            bool isRepeated = world.Cpo.Store.ListFeeChecks().Count == 1;
            Assert.True(isFound || isRepeated, $"Block {height} hides the fee.");
            Assert.False(isRepeated && height <= old, $"Block {height} is too old to matter.");
            hidden += isFound ? 0 : 1;
        }

        Assert.NotEqual(0, hidden);
    }

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(false, true, true)]
    [InlineData(true, false, false)]
    [InlineData(true, true, false)]
    public async Task A_node_without_any_data_checks_the_old_fees_since_its_last_offer(
        bool hasRunLater, bool isRebuilding, bool isReported)
    {
        await using CpoWorld world = new();
        (LegId leg, _) = MissReservation(world);
        world.Pass(TimeSpan.FromDays(1));
        long lastOffer = world.Ledger.State.Height + 1;
        if (hasRunLater)
        {
            RenewOffer(world);
        }

        await RetireAsync(world, leg);
        long backMs = world.Ledger.State.Time.UnixMs;
        world.IndexHistory(isRebuilding ? lastOffer : null);

        await world.CreditLostFeesAsync(new LostTime(backMs, UntilMs: backMs));

        Assert.Equal(isRebuilding, world.LostTimes.List().Count == 1);
        world.IndexHistory();
        await ListNoticesAsync(world, CpoLimits.FeeCheckInterval);
        Assert.Empty(world.LostTimes.List());
        Assert.Equal(isReported ? [leg] : [], world.Cpo.Store.ListFees().Select(fee => fee.Leg));
    }

    [Fact]
    public async Task The_rest_of_a_lowered_fee_is_credited()
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = MissReservation(world);
        world.Ledger.Submit(new CreditCdr(leg, new Money(100, Currency.Brl)));
        Assert.Equal(100, OwedOf(world, leg));

        await ChargeAsync(world, CpoWorld.Card, from, 2_000);
        await world.WaitForCreditsAsync();

        Assert.Equal(0, OwedOf(world, leg));
    }

    /// <summary>The rule: a fee that is not due is credited, or staff see it until it is.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_fee_stays_reported_through_all_failures_until_it_is_credited(int seed)
    {
        Submission[] failures =
        [
            new(default, Outcome.Refused(ReasonCode.ChangedTooOften, 1), "rejected"),
            new(default, Outcome.Refused(ReasonCode.PeriodStillNetted, 1), "netting"),
            new(default, null, "no quorum"),
            new(default, null, "adjusted") { HasFailed = true },
        ];
        Random random = new(seed);
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = MissReservation(world);
        world.Fail = body => body is CreditCdr ? failures[0] : null;

        CpoSession session = await ChargeAsync(world, CpoWorld.Card, from, 2_000);

        Assert.Equal((CpoState.Billed, false), (session.State, session.NeedsReview));
        Assert.Empty(world.Cpo.Fees.CheckHealth());
        for (int step = 0; step < 6; step++)
        {
            Submission failure = failures[random.Next(failures.Length)];
            world.Fail = body => body is CreditCdr ? failure : null;
            await (random.Next(2) == 0 ? world.RestartAsync() : Task.CompletedTask);
            await world.SettleAsync();
            world.Pass(SubmitLimits.RejectedMax);
            await world.SettleAsync();

            HealthFinding notice = Assert.Single(world.Cpo.Fees.CheckHealth());
            Assert.EndsWith(
                $"{failure.Why}. Run 'tomada company credit-cdr {leg} --to 0'.", notice.Message);
            Assert.Equal((CpoWorld.Home, 300), (notice.Duty!.Partner, notice.Duty.Amount?.Amount));
        }

        world.Fail = _ => null;
        world.Pass(SubmitLimits.RejectedMax);
        await world.WaitForCreditsAsync();
        await world.SettleAsync();
        Assert.Equal(0, OwedOf(world, leg));
        Assert.Empty(world.Cpo.Fees.CheckHealth());
    }

    [Fact]
    public async Task A_fee_that_has_left_the_ledger_is_reported_until_staff_lower_it_to_zero()
    {
        await using CpoWorld world = new();
        (LegId leg, _) = MissReservation(world);
        BrokenLeg gone = FeeOf(world, leg) with { Leg = new LegId(leg.Trip, 2) };
        await world.Cpo.Store.SaveAsync(gone);
        world.Pass(TimeSpan.FromMinutes(1));
        world.Ledger.Submit(new CancelTrip(leg.Trip));
        await world.RestartAsync();
        await world.SettleAsync();

        foreach (long? left in (long?[])[null, 300, 1, 0])
        {
            world.FeeBalance = left is { } amount ? new(amount, Currency.Brl) : null;
            world.Pass(CpoLimits.FeeCreditDelayMax);
            await world.SettleAsync();

            Assert.Equal(
                left != 0,
                world.Cpo.Fees.CheckHealth().Any(each => each.Message.Contains("left the ledger")));
        }

        Assert.Empty(world.Cpo.Store.ListFees());
    }

    [Fact]
    public async Task A_session_that_is_too_late_to_bill_still_waives_the_fee()
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = MissReservation(world);
        ReportRequest report =
            world.Begin((await world.TapAsync(startedAt: from)).Reply!.Authorization);
        report = report with
        {
            StartedAt = from,
            Readings = [new(from.Plus(TimeSpan.FromMinutes(10)), 2_000)],
        };
        await world.SendAsync(report);
        await world.UntilAsync(report, each => each.Voucher is not null);
        world.Pass(TimeSpan.FromDays(1, milliseconds: world.Ledger.State.Rules.ReportTimeMs));
        world.Ledger.Submit(new CancelTrip(leg.Trip));

        CpoSession session = await world.FinishAsync(report);
        await world.WaitForCreditsAsync();

        Assert.Equal(CpoState.Held, session.State);
        Assert.Equal(PenaltyState.Credited, FeeOf(world, leg).State);
    }

    [Theory]
    [InlineData(-90, 600, false, true)]
    [InlineData(-90, 600, true, true)]
    [InlineData(null, 600, false, true)]
    [InlineData(20, 600, false, true)]
    [InlineData(null, 600, true, true)]
    [InlineData(10, 15, false, true)]
    [InlineData(10, 14, false, false)]
    [InlineData(10, 10, false, false)]
    [InlineData(27, 600, false, false)]
    [InlineData(31, 600, true, false)]
    [InlineData(-90, -10, false, false)]
    [InlineData(null, -10, false, false)]
    public async Task A_fee_is_credited_if_the_node_has_lost_the_time_of_its_window(
        int? backupMinute, int restoreMinute, bool isArchived, bool isCredited)
    {
        await using CpoWorld world =
            new(isArchived ? Rules.Default with { ArchiveThreshold = 0 } : null);
        world.Pass(TimeSpan.FromHours(1));
        (LegId leg, Timestamp from) = MissReservation(world);
        if (isArchived)
        {
            world.Receive(await ArchiveAsync(world, leg));
        }

        long untilMs = from.Plus(TimeSpan.FromMinutes(restoreMinute)).UnixMs;
        long? dataAtMs =
            backupMinute is { } minute ? from.Plus(TimeSpan.FromMinutes(minute)).UnixMs : null;

        await world.CreditLostFeesAsync(new LostTime(untilMs, dataAtMs, UntilMs: untilMs));

        Assert.Empty(world.LostTimes.List());
        Assert.Equal(
            isCredited ? [new CreditCdr(leg, Money.Zero(Currency.Brl))] : [],
            world.Ledger.Applied.OfType<CreditCdr>());
    }

    [Theory]
    [InlineData(20, false, true)]
    [InlineData(27, false, false)]
    [InlineData(20, true, false)]
    public async Task A_lost_time_lasts_from_the_newest_block_until_a_start_has_caught_up(
        int tipMinute, bool isOcpiOnly, bool isCredited)
    {
        await using CpoWorld world = new();
        world.Pass(TimeSpan.FromHours(1));
        long restoredMs = world.Ledger.Now().UnixMs;
        (LegId leg, Timestamp from) = MissReservation(world);
        world.Pass(TimeSpan.FromMinutes(1));

        await world.CreditLostFeesAsync(new LostTime(
            restoredMs, TipAt: from.Plus(TimeSpan.FromMinutes(tipMinute)), IsOcpiOnly: isOcpiOnly));

        Assert.Null(Assert.Single(world.LostTimes.List()).UntilMs);
        await world.RestartAsync();
        world.Ledger.Submit(new CancelTrip(leg.Trip));
        await world.CreditLostFeesAsync();
        Assert.Equal(isCredited ? 0 : 300, OwedOf(world, leg));
        Assert.Empty(world.LostTimes.List());
    }

    [Theory]
    [InlineData(12, true)]
    [InlineData(25, false)]
    public async Task A_loss_of_the_OCPI_database_covers_a_backend_for_one_grace_period_more(
        int lostHour, bool isCredited)
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = MissReservation(world, isAtBackend: true);
        Timestamp lostAt = from.Plus(TimeSpan.FromHours(lostHour));

        await world.CreditLostFeesAsync(
            new LostTime(lostAt.UnixMs, TipAt: lostAt, IsOcpiOnly: true, UntilMs: lostAt.UnixMs));

        Assert.Equal(isCredited ? 0 : 300, OwedOf(world, leg));
    }

    private static long OwedOf(CpoWorld world, LegId leg) =>
        (world.Ledger.State.Of(Tables.Disputes).GetValueOrDefault(leg)?.Remaining
            ?? FeeOf(world, leg).Penalty).Amount;

    private static async Task<string[]> ListNoticesAsync(CpoWorld world, TimeSpan after)
    {
        await world.SettleAsync();
        world.Pass(after);
        await world.SettleAsync();
        return [.. world.Cpo.Fees.Gaps.CheckHealth().Select(each => each.Message)];
    }

    private static void RenewOffer(CpoWorld world)
    {
        SetEvseAvailability offer =
            new(s_reserved, Availability.Available, world.Ledger.Now().Plus(TimeSpan.FromDays(5)));
        Assert.Equal(Outcome.Applied, world.Ledger.Submit(offer).Outcome);
    }

    private static Task RemoveFromStateAsync(CpoWorld world, LegId leg, TimeSpan step) =>
        world.UntilAsync(() =>
        {
            world.Pass(step);
            world.Ledger.Submit(new CancelTrip(leg.Trip));
            return !world.Ledger.State.Trips.ContainsKey(leg.Trip);
        });

    private static async Task<BatchContent> ArchiveAsync(CpoWorld world, LegId leg)
    {
        await RemoveFromStateAsync(world, leg, TimeSpan.FromHours(2));
        return world.Ledger.Blocks.Select(x => x.Retired.Batch).OfType<BatchContent>().Single();
    }

    private static async Task RetireAsync(CpoWorld world, LegId leg)
    {
        world.Ledger.Submit(new ClosePeriod(world.Ledger.State.OpenPeriodNumber));
        await RemoveFromStateAsync(world, leg, TimeSpan.FromDays(3));
        world.Ledger.Submit(new CancelTrip(leg.Trip));
    }

    private static (LegId Leg, Timestamp From) MissReservation(
        CpoWorld world, bool isAtBackend = false)
    {
        PublicKey? key = isAtBackend ? null : new(Digest.Of([8]));
        world.Ledger.Offer(s_reserved, key, world.Ledger.Now().Plus(TimeSpan.FromDays(5)));
        world.Ledger.Submit(new PutOcpiTariff(new(CpoWorld.Owner, "day"), s_withFee));
        (LegId leg, Timestamp from) =
            world.Ledger.Reserve(CpoWorld.Home, s_reserved, new byte[32], cap: 2_000);
        world.Pass(TimeSpan.FromHours(27));
        world.Ledger.Submit(new CancelTrip(leg.Trip));
        Assert.Equal(300, FeeOf(world, leg).Penalty.Amount);
        return (leg, from);
    }

    private static async Task<CpoSession> ChargeAsync(
        CpoWorld world, string card, Timestamp start, long energyWh)
    {
        ReportRequest report =
            world.Begin((await world.TapAsync(card, start)).Reply!.Authorization);
        return await world.FinishAsync(report with
        {
            StartedAt = start,
            Readings = [new(start.Plus(TimeSpan.FromMinutes(10)), energyWh)],
        });
    }

    private static BrokenLeg FeeOf(CpoWorld world, LegId leg) =>
        world.Ledger.State.Of(Tables.BrokenLegs)[leg];
}

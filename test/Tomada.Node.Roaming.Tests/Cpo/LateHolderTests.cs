using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Tests.Cpo;

/// <summary>A no-show fee does not depend on when the node learns that it is not due.</summary>
public class LateHolderTests
{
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
        await ArchiveAsync(world, leg);

        await ChargeAsync(world, CpoWorld.Card, from, 2_000);
        await world.WaitForCreditsAsync();

        Assert.Equal(PenaltyState.Credited, FeeOf(world, leg).State);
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
            world.Cpo.Fees.FindBalance = _ => left is { } amount ? new(amount, Currency.Brl) : null;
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
            await ArchiveAsync(world, leg);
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

    private static long OwedOf(CpoWorld world, LegId leg) =>
        (world.Ledger.State.Of(Tables.Disputes).GetValueOrDefault(leg)?.Remaining
            ?? FeeOf(world, leg).Penalty).Amount;

    private static async Task ArchiveAsync(CpoWorld world, LegId leg)
    {
        await Eventually.UntilAsync(() =>
        {
            world.Pass(TimeSpan.FromHours(2));
            world.Ledger.Submit(new CancelTrip(leg.Trip));
            return !world.Ledger.State.Trips.ContainsKey(leg.Trip);
        });
        world.Receive(
            world.Ledger.Blocks.Select(each => each.Retired.Batch).OfType<BatchContent>().Single());
    }

    private static (LegId Leg, Timestamp From) MissReservation(CpoWorld world)
    {
        EvseId reserved = EvseId.Parse("br-aaa/dc-2");
        world.Ledger.Offer(
            reserved, new(Digest.Of([8])), world.Ledger.Now().Plus(TimeSpan.FromDays(5)));
        world.Ledger.Submit(new PutOcpiTariff(new(CpoWorld.Owner, "day"), s_withFee));
        (LegId leg, Timestamp from) =
            world.Ledger.Reserve(CpoWorld.Home, reserved, new byte[32], cap: 2_000);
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

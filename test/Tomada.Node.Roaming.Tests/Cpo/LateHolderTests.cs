using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cpo;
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

        Assert.Equal(PenaltyState.Credited, FeeOf(world, leg).State);
    }

    [Fact]
    public async Task Staff_get_a_fee_whose_credit_is_rejected_and_the_session_is_billed()
    {
        await using CpoWorld world = new();
        (LegId leg, Timestamp from) = MissReservation(world);
        Submission rejected = new(default, Outcome.Refused(ReasonCode.ChangedTooOften, 1), null);
        world.Fail = body => body is CreditCdr ? rejected : null;

        CpoSession session = await ChargeAsync(world, CpoWorld.Card, from, 2_000);

        Assert.Equal((CpoState.Billed, true), (session.State, session.NeedsReview));
        Assert.Equal(
            new HoldCause(HoldCode.FeeNotCredited, CpoWorld.Home, Id: $"{leg}"),
            Assert.Single(session.Causes));
    }

    [Fact]
    public async Task Dismissing_another_cause_in_bulk_leaves_the_fee()
    {
        await using CpoWorld world = new();
        (_, Timestamp from) = MissReservation(world);
        Submission rejected = new(default, Outcome.Refused(ReasonCode.ChangedTooOften, 1), null);
        world.Fail = body => body is CreditCdr ? rejected : null;
        CpoSession billed = await ChargeAsync(world, CpoWorld.Card, from, 2_000);
        await world.Cpo.Store.SaveAsync(
            billed.Apply(new CpoEvent.LateNews([new(HoldCode.LateReport, EnergyWh: 5)])));
        await world.RestartAsync();

        ReviewResult bulk =
            await world.Cpo.Review.DismissAsync(billed.Id, null, HoldCode.LateReport);
        ReviewResult single = await world.Cpo.Review.DismissAsync(billed.Id, null);

        Assert.Contains("no-show fee", bulk.Why, StringComparison.Ordinal);
        Assert.False(single.Session.NeedsReview);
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

        await world.CreditLostFeesAsync(
            backupMinute is { } minute ? from.Plus(TimeSpan.FromMinutes(minute)) : null,
            from.Plus(TimeSpan.FromMinutes(restoreMinute)));

        Assert.Equal(
            isCredited ? [new CreditCdr(leg, Money.Zero(Currency.Brl))] : [],
            world.Ledger.Applied.OfType<CreditCdr>());
    }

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

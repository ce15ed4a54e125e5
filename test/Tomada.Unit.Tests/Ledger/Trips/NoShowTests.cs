using System.Collections.Immutable;
using Tomada.Ledger.Tests.Blocks;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>Reservations that nobody used.</summary>
public class NoShowTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    // 12.00 per hour kept, and 2.00 more when nobody comes; 2.00 per kWh, 5.00 at least.
    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Time, 12_000_000, null, 60)],
                new PriceRestrictions { Reservation = ReservationKind.Reservation }),
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 2_000_000, null, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement([new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1)]),
        ],
        new PriceLimit(5_000_000, null),
        null,
        ZoneData.First);

    private static readonly OcpiTariff s_unbounded = s_tariff with { MinPrice = null };

    [Theory]
    [InlineData(10 * 24 * 60, false)]
    [InlineData(100, false)] // The window is still open, so its deadline is not postponed.
    [InlineData(1, true)]
    public void Cost_nothing_if_the_window_began_during_an_outage(int outageMinutes, bool isCharged)
    {
        (LedgerWorld world, LegId leg) = Reserved(LedgerWorld.A, s_tariff);

        world.Recover(
            TimeSpan.FromMinutes(outageMinutes), RecoveryKind.Resume, LedgerWorld.A, LedgerWorld.B);
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(2)));

        Assert.Equal(LegState.Unused, world.State.Trips[leg.Trip].Legs[0].State);
        Assert.Equal(isCharged, world.State.Of(Tables.BrokenLegs).ContainsKey(leg));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Cost_nothing_after_an_outage_however_long_their_deadline_was_parked(bool recovers)
    {
        (LedgerWorld world, LegId leg) = Reserved(
            LedgerWorld.A, s_tariff, rules: Rules.Default with { HeartbeatMs = 86_400_000 });
        TimerWork work = TimerWork.Of(new DeadlineSubject(DeadlineKind.LegUnused, leg.ToString()));
        LedgerState state = world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(2))).After;

        // Without parked work, the ledger forgets an outage after 100 days.
        for (int day = 0; day < 102; day++)
        {
            state = BlockExecution.Build(
                state, [], state.Time.Plus(TimeSpan.FromDays(1)), LedgerWorld.A, [1],
                LedgerWorld.Verify, [work]).After;
        }

        Assert.Equal([work], state.Of(Tables.Parked).Keys);
        Assert.Single(state.Of(Tables.Outages));

        // One block releases the deadline. The next one runs it, when nothing is parked any more.
        ParkingChain chain = new(world, state);
        chain.VoteForNextRules();
        if (recovers)
        {
            chain.Recover();
        }

        chain.RunDeadlines(until: new(chain.State.Time.UnixMs + LedgerLimits.RecoveryGraceMs));
        Assert.Equal(LegState.Unused, chain.State.Trips[leg.Trip].Legs[0].State);
        Assert.Empty(chain.State.Of(Tables.BrokenLegs));

        chain.Submit(LedgerWorld.A, LedgerWorld.Site(LedgerWorld.A));
        Assert.Empty(chain.State.Of(Tables.Outages));
    }

    [Fact]
    public void Cost_what_the_price_list_asks_and_are_netted_with_all_else()
    {
        (LedgerWorld world, LegId leg) = Missed(LedgerWorld.A, s_tariff);

        BrokenLeg missed = Assert.Single(world.State.Of(Tables.BrokenLegs).Values);
        Assert.Equal(LegState.Unused, world.State.Trips[leg.Trip].Legs[0].State);
        Assert.Equal((leg, BreakReason.NotUsed), (missed.Leg, missed.Reason));
        // Half an hour, and the fee.
        Assert.Equal(new Money(600 + 200, Currency.Brl), missed.Penalty);

        TransactionEntry closed = world.Submit(LedgerWorld.C, new ClosePeriod(1));
        Payment payment = Assert.Single(
            Assert.Single(closed.Effects.OfType<PeriodClosed>()).Period.Payments);
        Assert.Equal(
            (LedgerWorld.A, LedgerWorld.B, missed.Penalty),
            (payment.From, payment.To, payment.Amount));
    }

    [Fact]
    public void Never_cost_more_than_the_driver_agreed_to()
    {
        // Only edition 2 accepts a cap below the fee.
        (LedgerWorld world, _) = Missed(
            LedgerWorld.A, s_tariff, capAmount: 500, Rules.Default with { Edition = 2 });
        Assert.Equal(500, Assert.Single(world.State.Of(Tables.BrokenLegs).Values).Penalty.Amount);
    }

    [Fact]
    public void Cost_nothing_at_home_or_where_nothing_is_asked_or_in_the_first_edition()
    {
        OcpiTariff silent = s_tariff with { Elements = [s_tariff.Elements[2]] };
        Assert.Empty(Owed(Missed(LedgerWorld.B, s_tariff)));
        Assert.Empty(Owed(Missed(LedgerWorld.A, silent)));
        Assert.Empty(Owed(Missed(
            LedgerWorld.A, s_tariff, rules: Rules.Default with { Edition = null })));
    }

    [Fact]
    public void Cost_less_when_they_are_given_up_while_they_are_kept()
    {
        (LedgerWorld world, LegId leg) = Reserved(LedgerWorld.A, s_unbounded);
        LegBreak freed = new(leg, s_evse, BreakReason.NotUsed, world.State.Time);
        world.AppendAt(LedgerWorld.Slot(1).From.Plus(TimeSpan.FromMinutes(10)));
        TransactionEntry late = world.Submit(LedgerWorld.A, new CancelTrip(leg.Trip));
        Assert.Equal([new LegGivenUp(leg)], late.Effects);

        // The owner's delay costs the driver nothing: ten minutes and a second, and the fee.
        world.AppendAt(LedgerWorld.Slot(1).From.Plus(TimeSpan.FromMinutes(20)));
        world.Submit(LedgerWorld.B, new BreakLeg(freed, null));
        Assert.Equal(220 + 200, Assert.Single(world.State.Of(Tables.BrokenLegs).Values)
            .Penalty.Amount);
    }

    [Fact]
    public void Cost_the_least_when_they_are_given_up_before_their_time()
    {
        (LedgerWorld world, LegId leg) = Reserved(LedgerWorld.A, s_unbounded);
        world.AppendAt(LedgerWorld.Slot(1).From.Plus(TimeSpan.FromMinutes(-5)));
        world.Submit(LedgerWorld.A, new CancelTrip(leg.Trip));
        world.AppendAt(new Timestamp(
            LedgerWorld.Slot(1).Until.UnixMs + Rules.Default.SessionGraceMs));
        Assert.Equal(20 + 200, Assert.Single(world.State.Of(Tables.BrokenLegs).Values)
            .Penalty.Amount);
    }

    [Fact]
    public void In_edition_2_no_CPO_reports_a_no_show()
    {
        LedgerWorld world = LedgerWorld.WithStations(Rules.Default with { Edition = 2 });
        LegId leg = new(world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1)), 1);
        LegBreak said = new(leg, s_evse, BreakReason.NotUsed, world.State.Time);
        Assert.Equal(
            ReasonCode.NotUsedByRules,
            world.Submit(LedgerWorld.B, new BreakLeg(said, null)).Outcome.Reason!.Code);
    }

    private static ImmutableSortedDictionary<LegId, BrokenLeg> Owed(
        (LedgerWorld World, LegId Leg) missed) => missed.World.State.Of(Tables.BrokenLegs);

    private static (LedgerWorld World, LegId Leg) Missed(
        CompanyId home, OcpiTariff tariff, long capAmount = 5_000, Rules? rules = null)
    {
        (LedgerWorld world, LegId leg) = Reserved(home, tariff, capAmount, rules);
        world.AppendAt(new Timestamp(
            LedgerWorld.Slot(1).Until.UnixMs + Rules.Default.SessionGraceMs));
        return (world, leg);
    }

    private static (LedgerWorld World, LegId Leg) Reserved(
        CompanyId home, OcpiTariff tariff, long capAmount = 5_000, Rules? rules = null)
    {
        LedgerWorld world = LedgerWorld.WithStations(rules);
        Assert.True(world.Submit(
            LedgerWorld.B,
            new PutOcpiTariff(LedgerWorld.TariffOf(LedgerWorld.B), tariff)).Outcome.IsApplied);
        TripId trip = world.Confirm(
            home, LedgerWorld.Leg(s_evse, 1, capAmount) with { Tariff = tariff.Hash() });
        return (world, new LegId(trip, 1));
    }
}

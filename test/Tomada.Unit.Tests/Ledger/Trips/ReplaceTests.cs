using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>Stops that are replaced when it is too late to take them back.</summary>
public class ReplaceTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly EvseId s_other = LedgerWorld.Evse(LedgerWorld.C);

    [Theory]
    [InlineData(1)]
    [InlineData(null)]
    public void A_broken_leg_is_replaced_once_and_its_penalty_stays(int? number)
    {
        LedgerWorld world = LedgerWorld.WithStations();
        LegId old = Broken(world);
        BrokenLeg owed = world.State.Of(Tables.BrokenLegs)[old];

        // One that comes to nothing uses nothing up.
        LegId refused = Held(world, Instead(old.Trip, number, 4));
        world.Submit(LedgerWorld.C, new AnswerLeg(refused, RefusalReason.Occupied));
        Assert.Null(LegOf(world, old).ReplacedBy);

        LegId made = Held(world, Instead(old.Trip, number, 4));
        LegId rival = Held(world, Instead(old.Trip, number, 6));
        world.Submit(LedgerWorld.C, new AnswerLeg(made, null));
        world.Submit(LedgerWorld.C, new AnswerLeg(rival, null));

        Assert.Equal(
            (LegState.Broken, made.Trip), (LegOf(world, old).State, LegOf(world, old).ReplacedBy));
        Assert.Equal(TripState.Partial, world.State.Trips[old.Trip].State);
        Assert.True(owed.IsOpen);
        Assert.Equal(owed, world.State.Of(Tables.BrokenLegs)[old]);
        Assert.Equal(
            OutcomeCode.WrongState,
            world.Submit(LedgerWorld.A, Instead(old.Trip, number, 8)).Outcome.Code);
    }

    [Fact]
    public void A_leg_that_breaks_while_another_is_asked_for_is_replaced_by_that_one()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        LegId old = Confirmed(world);
        LegId made = Held(world, Instead(old.Trip, 1, 4));
        Break(world, old);
        world.Submit(LedgerWorld.C, new AnswerLeg(made, null));
        Assert.Equal(made.Trip, LegOf(world, old).ReplacedBy);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(null)]
    public void From_its_lead_on_a_replaced_leg_is_given_up_as_by_a_cancel(int? number)
    {
        LedgerWorld world = LedgerWorld.WithStations();
        (LegId old, LegId made, TransactionEntry last) = ReplacedLate(world, number);

        Assert.Equal([new TripConfirmed(made.Trip), new LegGivenUp(old)], last.Effects);
        Assert.Equal(
            (world.State.Time, made.Trip),
            (LegOf(world, old).GivenUpAt, LegOf(world, old).ReplacedBy));
        world.Submit(LedgerWorld.B, new BreakLeg(
            new LegBreak(old, s_evse, BreakReason.NotUsed, world.State.Time), null));
        Assert.Equal(LegState.Unused, LegOf(world, old).State);
        Assert.False(world.State.Calendar.ContainsKey(s_evse));
    }

    [Fact]
    public void In_edition_1_a_late_leg_stands_and_a_broken_one_is_not_replaced()
    {
        LedgerWorld world = LedgerWorld.WithStations(Rules.Default with { Edition = null });
        (LegId old, LegId made, TransactionEntry last) = ReplacedLate(world, null);
        Assert.Equal([new TripConfirmed(made.Trip)], last.Effects);
        Assert.Equal(
            new Leg(1, LegOf(world, old).Request, LegState.Confirmed, 0), LegOf(world, old));

        Break(world, old);
        Assert.Equal(
            "replaces: the trip is Partial",
            world.Submit(LedgerWorld.A, Instead(old.Trip, null, 6)).Outcome.Detail);
    }

    private static (LegId Old, LegId Made, TransactionEntry Last) ReplacedLate(
        LedgerWorld world, int? number)
    {
        LegId old = Confirmed(world);
        world.AppendAt(new Timestamp(LedgerWorld.Slot(2).From.UnixMs - Rules.Default.LeadMs));
        LegId made = Held(world, Instead(old.Trip, number, 4));
        return (old, made, world.Submit(LedgerWorld.C, new AnswerLeg(made, null)));
    }

    private static LegId Confirmed(LedgerWorld world) =>
        new(world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2)), 1);

    private static LegId Broken(LedgerWorld world)
    {
        LegId leg = Confirmed(world);
        Break(world, leg);
        return leg;
    }

    private static void Break(LedgerWorld world, LegId leg) => Assert.Equal(
        Outcome.Applied,
        world.Submit(LedgerWorld.B, new BreakLeg(
            new LegBreak(leg, s_evse, BreakReason.Faulted, world.State.Time), null)).Outcome);

    private static ProposeTrip Instead(TripId old, int? number, int slot) =>
        LedgerWorld.Trip(LedgerWorld.Leg(s_other, slot)) with
        {
            Replaces = old,
            ReplacedLeg = number,
        };

    private static LegId Held(LedgerWorld world, ProposeTrip trip) => new(
        Assert.IsType<TripHeld>(Assert.Single(world.Submit(LedgerWorld.A, trip).Effects)).Trip, 1);

    private static Leg LegOf(LedgerWorld world, LegId leg) =>
        world.State.Trips[leg.Trip].Legs[leg.Number - 1];
}

using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

public class ChargeNowTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    [Fact]
    public void A_trip_of_one_leg_may_begin_with_the_step_of_the_grid_that_has_begun()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        world.AppendAt(LedgerWorld.Slot(0).From.Plus(TimeSpan.FromMinutes(4)));

        Assert.Null(Ask(world, LedgerWorld.Leg(s_evse, 0)));
        world.AppendAt(LedgerWorld.Slot(1).From.Plus(TimeSpan.FromMinutes(5)));
        Assert.Equal(ReasonCode.WindowBegan, Ask(world, LedgerWorld.Leg(s_evse, 1)));
    }

    [Fact]
    public void Of_several_legs_none_has_begun_and_edition_1_knows_no_charging_at_once()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        world.AppendAt(LedgerWorld.Slot(0).From.Plus(TimeSpan.FromMinutes(1)));
        Assert.Equal(
            ReasonCode.WindowBegan,
            Ask(world, LedgerWorld.Leg(s_evse, 0), LedgerWorld.Leg(s_evse, 2)));

        LedgerWorld first = LedgerWorld.WithStations(Rules.Default with { Edition = null });
        first.AppendAt(LedgerWorld.Slot(0).From.Plus(TimeSpan.FromMinutes(1)));
        TransactionEntry refused =
            first.Submit(LedgerWorld.A, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 0)));
        Assert.Equal(OutcomeCode.OutOfRules, refused.Outcome.Code);
    }

    private static ReasonCode? Ask(LedgerWorld world, params LegRequest[] legs) =>
        world.Submit(LedgerWorld.A, LedgerWorld.Trip(legs)).Outcome.Reason?.Code;
}

using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Backends;

/// <summary>Reservations that their CPO moves to another EVSE.</summary>
public class MoveLegTests
{
    private static readonly PutEvse s_spare = BackendLeg.Published with { Evse = Evse(B, 2) };
    private static readonly Connector s_connector = s_spare.Connectors[0];

    private readonly LedgerWorld _world = WithStations();
    private readonly BackendLeg _leg;

    public MoveLegTests()
    {
        _leg = new BackendLeg(_world, tariff: BackendLeg.Detailed);
        _world.Apply(B, s_spare);
    }

    private MoveLeg Move => new(_leg.Id, s_spare.Evse);

    [Fact]
    public void A_move_changes_the_EVSE_and_nothing_that_costs_money()
    {
        Leg before = _leg.Now;
        _world.Apply(B, new PutTariff(TariffOf(B), Price));

        TransactionEntry entry = _world.Apply(B, Move);

        Assert.Equal(new LegMoved(_leg.Id, Evse(B), s_spare.Evse), Assert.Single(entry.Effects));
        Assert.Equal(
            before with
            {
                Request = before.Request with { Evse = s_spare.Evse },
                MovedFrom = Evse(B),
                Moves = 1,
            },
            _leg.Now);
        Assert.Equal(s_spare.Evse, Assert.Single(_world.State.Calendar.Keys));
        _world.Apply(B, _leg.UseAt(25).Report());
        Assert.Equal((s_spare.Evse, before.Request.Tariff), (_leg.Cdr!.Evse, _leg.Cdr.Tariff));
    }

    [Fact]
    public void The_new_EVSE_must_be_at_least_as_good()
    {
        Connector[] worse =
        [
            s_connector with { MaxPowerW = s_connector.MaxPowerW - 1 },
            s_connector with { Standard = ConnectorStandard.Chademo },
            s_connector with { PowerType = (PowerType)1 },
        ];
        foreach (Connector connector in worse)
        {
            _world.Apply(B, s_spare with { Connectors = [connector] });
            Assert.Equal(ReasonCode.EvseNotEquivalent, _world.ReasonOf(B, Move));
        }

        _world.Apply(B, s_spare);
        _world.Apply(B, Plug(Evse(B)));
        Assert.Equal(ReasonCode.EvseNotEquivalent, _world.ReasonOf(B, Move));
        Assert.Equal(
            ReasonCode.EvseNotEquivalent, _world.ReasonOf(B, Move with { Evse = Evse(C) }));
    }

    [Fact]
    public void A_leg_without_a_connector_needs_a_match_for_every_connector()
    {
        Connector chademo = s_connector with { Number = 2, Standard = ConnectorStandard.Chademo };
        _world.Apply(B, BackendLeg.Published with { Connectors = [s_connector, chademo] });
        Assert.Equal(ReasonCode.EvseNotEquivalent, _world.ReasonOf(B, Move));

        _world.Apply(B, s_spare with { Connectors = [s_connector, chademo] });

        Assert.Equal(
            ReasonCode.EvseNotEquivalent, _world.ReasonOf(B, Move with { Connector = 1 }));
        _world.Apply(B, Move);
    }

    [Fact]
    public void A_leg_with_a_connector_gets_the_number_of_its_match()
    {
        Connector chademo = s_connector with { Standard = ConnectorStandard.Chademo };
        _world.Apply(B, s_spare with { Connectors = [chademo, s_connector with { Number = 2 }] });
        TripId trip = _world.Confirm(A, _leg.Now.Request with { Window = Slot(2), Connector = 1 });

        _world.Apply(B, new MoveLeg(new LegId(trip, 1), s_spare.Evse));

        Assert.Equal(2, _world.State.Trips[trip].Legs[0].Request.Connector);
    }

    [Fact]
    public void The_new_EVSE_must_be_offered_and_free()
    {
        Assert.Equal(ReasonCode.EvseUnknown, _world.ReasonOf(B, Move with { Evse = Evse(B, 99) }));
        Assert.Equal(ReasonCode.WindowTaken, _world.ReasonOf(B, Move with { Evse = Evse(B) }));
        EvseId[] candidates = [Evse(B), Evse(C), s_spare.Evse];
        Assert.Equal(Move, LegMoves.Find(_world.State, _leg.Id, candidates, _world.State.Time));

        _world.Confirm(C, _leg.Now.Request with { Evse = s_spare.Evse });
        Assert.Equal(ReasonCode.WindowTaken, _world.ReasonOf(B, Move));
        Assert.Null(LegMoves.Find(_world.State, _leg.Id, candidates, _world.State.Time));

        _world.Apply(B, new SetEvseAvailability(s_spare.Evse, Availability.OutOfOrder, _leg.At(0)));
        Assert.Equal(ReasonCode.EvseNotOffered, _world.ReasonOf(B, Move));
    }

    [Fact]
    public void Only_the_CPO_moves_a_leg_before_its_session_and_the_end_of_its_window()
    {
        Assert.Equal(ReasonCode.LegOfOther, _world.ReasonOf(A, Move));
        Assert.Equal(
            ReasonCode.LegUnknown, _world.ReasonOf(B, Move with { Leg = new(_leg.Id.Trip, 2) }));
        Assert.Equal(
            ReasonCode.MovedTooLate, LegMoves.Check(_world.State, Move, _leg.At(30))?.Reason?.Code);

        _leg.UseAt(2);

        Assert.Equal(ReasonCode.LegNotMovable, _world.ReasonOf(B, Move));
    }

    [Fact]
    public void A_leg_is_moved_at_most_five_times()
    {
        for (int move = 1; move <= 5; move++)
        {
            _world.Apply(B, Move with { Evse = Evse(B, 1 + (move % 2)) });
        }

        Assert.Equal(ReasonCode.MovedTooOften, _world.ReasonOf(B, Move with { Evse = Evse(B) }));
        Assert.Equal(Evse(B), _leg.Now.MovedFrom);
    }

    [Theory]
    [InlineData(-1, true)]
    [InlineData(0, false)]
    public void A_move_during_the_window_waives_the_no_show_fee(int minute, bool isCharged)
    {
        _world.AppendAt(_leg.At(minute));
        _world.Apply(B, Move);

        _world.PassDays(2);

        Assert.Equal((LegState.Unused, s_spare.Evse), (_leg.Now.State, _leg.Now.Request.Evse));
        Assert.Equal(isCharged, _world.State.Of(Tables.BrokenLegs).ContainsKey(_leg.Id));
    }

    [Fact]
    public void The_old_EVSE_goes_to_its_waiting_list()
    {
        _world.Apply(C, Trip(_leg.Now.Request) with { Wait = new WaitRequest(_leg.At(0), []) });

        _world.Append(_world.Transaction(B, Move));

        Assert.Equal(
            TripState.Held, _world.State.Trips.Values.Single(each => each.Home == C).State);
    }
}

using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>Several EVSEs become free by one deed.</summary>
public class WaitingOrderTests
{
    private static readonly EvseId s_low = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly EvseId s_high = LedgerWorld.Evse(LedgerWorld.C);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void Who_waited_longest_is_first_at_every_evse_that_one_deed_frees()
    {
        TripId both = _world.Hold(
            LedgerWorld.A, LedgerWorld.Leg(s_low, 2), LedgerWorld.Leg(s_high, 4));
        TripId first = Wait([LedgerWorld.Leg(s_high, 4)]);
        TripId second = Wait([LedgerWorld.Leg(s_low, 2), LedgerWorld.Leg(s_high, 4)]);

        _world.Submit(LedgerWorld.A, new CancelTrip(both));

        Assert.Equal(TripState.Held, _world.State.Trips[first].State);
        Assert.Equal(TripState.Waiting, _world.State.Trips[second].State);
    }

    [Fact]
    public void The_better_choice_is_taken_at_whichever_evse_it_is()
    {
        TripId both = _world.Hold(
            LedgerWorld.A, LedgerWorld.Leg(s_low, 2), LedgerWorld.Leg(s_high, 4));
        TripId waiting = Wait([LedgerWorld.Leg(s_high, 4)], [LedgerWorld.Leg(s_low, 2)]);

        _world.Submit(LedgerWorld.A, new CancelTrip(both));

        Assert.Equal(s_high, _world.State.Trips[waiting].Legs[0].Request.Evse);
    }

    [Fact]
    public void A_leg_that_waits_is_not_broken()
    {
        _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_low, 2));
        LegId leg = new(Wait([LedgerWorld.Leg(s_low, 2)]), 1);

        TransactionEntry entry =
            _world.Submit(LedgerWorld.B, BreakLegTests.Break(_world, leg, signed: false));

        Assert.Equal(OutcomeCode.WrongState, entry.Outcome.Code);
    }

    private TripId Wait(params ImmutableArray<LegRequest>[] choices)
    {
        TransactionEntry entry = _world.Submit(
            LedgerWorld.C,
            LedgerWorld.Trip([.. choices[0]]) with
            {
                Wait = new WaitRequest(LedgerWorld.Slot(9).From, [.. choices.Skip(1)]),
            });
        return Assert.IsType<TripWaits>(Assert.Single(entry.Effects)).Trip;
    }
}

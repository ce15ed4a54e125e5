using Tomada.Ledger.Tests.Charging;
using Tomada.Ledger.Tests.Trips;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Stations;

public class PausedReservationsTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void A_pause_rejects_new_reservations_and_keeps_existing_ones()
    {
        Plug plug = Plug.Confirmed(_world, LedgerWorld.A, s_evse, 2);
        ProposeTrip next = LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 8));

        Assert.Equal(Outcome.Applied, _world.Submit(LedgerWorld.B, Offer(false)).Outcome);

        Assert.Equal(
            ReasonCode.EvseNotOffered, _world.Submit(LedgerWorld.C, next).Outcome.Reason?.Code);
        Assert.True(_world.State.Evses[s_evse].IsInService(_world.State.Time));
        Assert.Equal(TripState.Confirmed, _world.State.Trips[plug.Id.Leg.Trip].State);
        Snapshots.AssertComesBack(_world);
        Assert.Equal(Outcome.Applied, plug.Begin().Outcome);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(true)]
    public void An_ordinary_offer_ends_the_pause(bool? reservable)
    {
        Evse before = _world.State.Evses[s_evse];
        _world.Submit(LedgerWorld.B, Offer(false));
        _world.Submit(LedgerWorld.B, Offer(reservable));

        Assert.Equal(before, _world.State.Evses[s_evse]);
        _world.Confirm(LedgerWorld.C, LedgerWorld.Leg(s_evse, 8));
    }

    [Fact]
    public void Earlier_editions_cannot_read_a_pause()
    {
        Assert.False(new Edition(2).Reads(Offer(false)));
        Assert.False(new Edition(2).Reads(Offer(true)));
        Assert.True(new Edition(2).Reads(Offer(null)));
        Assert.True(new Edition(3).Reads(Offer(false)));
    }

    [Theory]
    [InlineData(2, false, 1_000)]
    [InlineData(3, false, 800)]
    [InlineData(3, true, 0)]
    public void The_preview_is_the_penalty_that_the_rules_charge(
        int edition, bool isOwnDriver, long expected)
    {
        LedgerWorld world = LedgerWorld.WithStations(Rules.Default with { Edition = edition });
        LegId leg = new(
            world.Confirm(
                isOwnDriver ? LedgerWorld.B : LedgerWorld.A,
                LedgerWorld.Leg(s_evse, 2, capAmount: 5_001)),
            1);

        Money preview = PenaltyPreview.Of(world.State, leg);
        world.Submit(LedgerWorld.B, BreakLegTests.Break(world, leg));

        Assert.Equal(new Money(expected, Currency.Brl), preview);
        Assert.Equal(preview, world.State.Of(Tables.BrokenLegs)[leg].Penalty);
    }

    private SetEvseAvailability Offer(bool? reservable) => new(
        s_evse, Availability.Available, _world.State.Evses[s_evse].AvailableUntil, reservable);
}

using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>A reservation that its CPO moves to another EVSE.</summary>
public class MovedLegTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_car_gets_the_new_EVSE_and_the_station_follows_each_move()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        LegId leg = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0].Leg;
        await world.StationEventAsync<StationEvent.Reserved>();
        EvseId spare = world.AddSpare();

        Assert.Equal(Outcome.Applied, world.Ledger.Submit(new MoveLeg(leg, spare)).Outcome);

        ReservationBody changed;
        do
        {
            changed = (await world.CarEventAsync<CarEvent.ReservationChanged>()).Reservation;
        }
        while (changed.Moved is null);

        Assert.Equal(new MovedLegBody(leg, spare), Assert.Single(changed.Moved.Value));
        Assert.Equal(spare, world.Car.Trip!.Legs[0].Evse);
        Reply reply = await world.Car.QueryAsync(RequestOp.Trip, new TripRequest(leg.Trip), Stop);
        Assert.True(reply.TryRead(out TripReply? trip, out _), reply.Why);
        Assert.Equal((spare, TripWorld.Evse), (trip.Legs[0].Evse, trip.Legs[0].MovedFrom));
        await world.StationEventAsync<StationEvent.Released>(each => each.Leg == leg);

        world.Ledger.Submit(new MoveLeg(leg, TripWorld.Evse));
        await world.StationEventAsync<StationEvent.Reserved>(each => each.Leg == leg);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_car_that_waits_for_its_window_or_was_rejected_plugs_in_at_the_new_EVSE(
        bool isRejected)
    {
        await using TripWorld world = await TripWorld.StartAsync();
        LegId leg = (await world.ConfirmedAsync(slot: 40, TripWorld.Ample)).Legs!.Value[0].Leg;
        await world.StationEventAsync<StationEvent.Reserved>();
        EvseId spare = world.AddSpare();
        await MoveAsync(spare);
        Task charging = world.Car.StepAsync(world.Car.Trip!, Stop);

        // Otherwise the first reservation could be taken for the one after the move back.
        await world.StationEventAsync<StationEvent.Released>();
        if (isRejected)
        {
            // The spare's cable leads to the first EVSE, which has released the leg.
            world.Miswired = spare;
            await world.PassUntilAsync(world.Slot(40).From);
            await world.StationEventAsync<StationEvent.PlugRefused>();
            world.Miswired = null;
        }

        world.HurryOnceCharging();
        await MoveAsync(TripWorld.Evse);
        if (!isRejected)
        {
            await world.Time.RunUntilAsync(() => world.Station.WhyNot(
                TripWorld.Evse, world.Car.Trip!.Legs[0].Secret, world.Slot(40).From) is null);
            await world.PassUntilAsync(world.Slot(40).From);
        }

        await charging.WaitAsync(Stop);

        async Task MoveAsync(EvseId evse)
        {
            Assert.Equal(Outcome.Applied, world.Ledger.Submit(new MoveLeg(leg, evse)).Outcome);
            await world.Time.RunUntilAsync(
                () => world.Car.FindTrip(leg.Trip)!.Legs[0].Evse == evse);
        }
    }
}

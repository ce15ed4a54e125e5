using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>Drivers who wait for a plug that somebody else has, over real MQTT.</summary>
public class WaitingTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_driver_waits_is_told_for_what_and_gets_it_when_it_is_given_up()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply first = await world.ConfirmedAsync(slot: 40);
        TimeWindow window = first.Legs!.Value[0].Window;

        Task<Reply> waiting = world.WaitAsync(window, new WaitBody());

        string why = (await world.CarEventAsync<CarEvent.Awaited>()).Why;
        Assert.StartsWith($"{TripWorld.Evse} is taken", why, StringComparison.Ordinal);
        Assert.False(waiting.IsCompleted);
        Assert.True((await world.Car.CancelAsync(first.Trip!.Value, null, Stop)).Ok);
        Reply reply = await waiting;
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out ReserveReply? reserved, out _));
        Assert.Equal(window, reserved.Legs!.Value[0].Window);
        await world.StationEventAsync<StationEvent.Reserved>(
            each => each.Leg.Trip == reserved.Trip);
    }

    [Fact]
    public async Task An_hour_later_will_do_and_its_secret_opens_the_plug()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        TimeWindow taken = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0].Window;

        Reply reply = await world.WaitAsync(taken, new WaitBody(LaterMs: 30 * 60_000));

        Assert.True(reply.TryRead(out ReserveReply? later, out _), reply.Why);
        Assert.Equal(taken.Until, later.Legs!.Value[0].Window.From);
        Assert.Equal(
            LegRequest.HashSecret(later.Legs.Value[0].Secret),
            world.Ledger.State.Trips[later.Trip!.Value].Legs[0].Request.SecretHash);
    }

    [Fact]
    public async Task Later_than_the_end_of_time_is_refused_and_harms_nobody()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        Timestamp never = Timestamp.Parse("9999-12-31T23:00:00Z");
        Reply reply = await world.WaitAsync(
            new TimeWindow(never, never.Plus(TimeSpan.FromMinutes(30))),
            new WaitBody(LaterMs: DeviceLimits.WaitMaxMs));
        Assert.Equal(ReplyCode.Invalid, reply.Code);
        await world.ConfirmedAsync(slot: 40);
    }

    [Fact]
    public async Task Who_waits_may_snooze_or_leave_and_is_told_when_nothing_came()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        TimeWindow taken = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0].Window;
        Task<Reply> waiting = world.WaitAsync(taken, new WaitBody());
        ReservationBody told;
        do
        {
            told = (await world.CarEventAsync<CarEvent.ReservationChanged>()).Reservation;
        }
        while (told.State != ReservationState.Waiting);

        Reply snoozed = await world.Car.SnoozeAsync(told.Trip, 60_000, Stop);
        Assert.True(snoozed.Ok, snoozed.Why);
        Assert.True((await world.Car.CancelAsync(told.Trip, null, Stop)).Ok);
        Assert.Equal(ReplyCode.Conflict, (await waiting).Code);
        Assert.Equal(
            ReplyCode.Conflict, (await world.Car.SnoozeAsync(told.Trip, 60_000, Stop)).Code);

        Task<Reply> inVain = world.WaitAsync(taken, new WaitBody(WithinMs: 600_000));
        Trip trip = await world.Ledger.WaitForAsync(state =>
            state.Trips.Values.FirstOrDefault(each => each.State == TripState.Waiting));
        world.Ledger.Pass(TimeSpan.FromMinutes(10));
        world.Ledger.Submit(new SnoozeTrip(trip.Id, trip.DecideBy));
        Reply expired = await inVain;
        Assert.Equal(ReplyCode.Expired, expired.Code);
        Assert.Contains("did not become free", expired.Why, StringComparison.Ordinal);
    }
}

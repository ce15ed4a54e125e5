using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>Drivers who want more of a stop, or none of it, over real MQTT.</summary>
public class ExtendTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_driver_is_told_what_each_step_costs_and_gets_what_he_was_told()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply made = await world.ConfirmedAsync(slot: 40);
        ReservedLegBody leg = made.Legs!.Value[0];

        LegCostsBody costs = await CostsAsync(world, made.Trip!.Value);
        Assert.Equal(0, costs.CancelNow!.Value.Amount);
        Assert.True(costs.FreeUntil < leg.Window.From);
        MoreBody more = costs.More[1];
        Assert.Equal(leg.Window.Until.Plus(TimeSpan.FromMinutes(30)), more.Until);
        Assert.Equal(2 * leg.EnergyWh, more.EnergyWh);

        Reply reply = await world.Car.ExtendAsync(leg.Leg, more.Until, null, Stop);
        Assert.True(reply.TryRead(out ExtendReply? longer, out _), reply.Why);
        Assert.Equal((more.Until, more.EnergyWh), (longer.Window.Until, longer.EnergyWh));
        Assert.Equal(leg.PriceCap + more.AtMost, longer.PriceCap);
        Assert.Equal(longer.PriceCap, world.Car.Trip!.Legs[0].PriceCap);
        await world.StationEventAsync<StationEvent.Reserved>(
            each => each.Window == longer.Window);

        // Asked for once more it has as much already, and no second half hour.
        Reply again = await world.Car.ExtendAsync(leg.Leg, more.Until, null, Stop);
        Assert.True(again.TryRead(out ExtendReply? same, out _), again.Why);
        Assert.Equal(longer, same);
    }

    [Fact]
    public async Task Nobody_is_offered_or_given_time_that_somebody_else_has()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply first = await world.ConfirmedAsync(slot: 40);
        ReservedLegBody leg = first.Legs!.Value[0];
        Timestamp next = leg.Window.Until.Plus(TimeSpan.FromMinutes(10));
        Reply behind = await world.Car.ReserveAsync(
            new ReserveRequest([new LegBody(
                TripWorld.Evse, new TimeWindow(next, next.Plus(TimeSpan.FromMinutes(30))), 1_000)]),
            Stop);
        Assert.True(behind.Ok, behind.Why);

        Assert.Empty((await CostsAsync(world, first.Trip!.Value)).More);
        Reply reply = await world.Car.ExtendAsync(
            leg.Leg, leg.Window.Until.Plus(TimeSpan.FromMinutes(15)), null, Stop);
        Assert.Equal(ReplyCode.Occupied, reply.Code);
        Assert.Equal(
            ReplyCode.Invalid,
            (await world.Car.ExtendAsync(
                leg.Leg, Timestamp.Parse("9999-12-31T23:59:59Z"), null, Stop)).Code);
        Assert.Equal(
            ReplyCode.Invalid,
            (await world.Car.ExtendAsync(
                leg.Leg with { Number = 2 }, leg.Window.Until, null, Stop)).Code);
    }

    [Fact]
    public async Task Who_does_not_come_says_so_and_the_plug_is_free_at_once()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply made = await world.ConfirmedAsync(slot: 40, longer: TimeSpan.FromHours(23));
        ReservedLegBody leg = made.Legs!.Value[0];
        world.Ledger.Pass(leg.Window.From.Since(world.Ledger.Now()));
        Assert.Null((await CostsAsync(world, made.Trip!.Value)).FreeUntil);

        Reply reply = await world.Car.CancelAsync(made.Trip!.Value, null, Stop);

        Assert.True(reply.Ok, reply.Why);
        await world.StationEventAsync<StationEvent.Released>(each => each.Leg == leg.Leg);
        Trip trip = await world.Ledger.WaitForAsync(state =>
            state.Trips[leg.Leg.Trip] is { State: not TripState.Confirmed } over ? over : null);
        Assert.Equal(LegState.Unused, trip.Legs[0].State);
        Assert.False(world.Ledger.State.Calendar.ContainsKey(TripWorld.Evse));
    }

    private static async Task<LegCostsBody> CostsAsync(TripWorld world, TripId trip)
    {
        Reply reply = await world.Car.CostsAsync(trip, Stop);
        Assert.True(reply.TryRead(out CostsReply? costs, out string? why), reply.Why ?? why);
        return Assert.Single(costs.Legs);
    }
}

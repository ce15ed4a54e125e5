using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>The ledger's state is ahead of the blocks that the device handlers have read.</summary>
public sealed class LateBlockTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_canceled_window_is_released_before_it_is_held_for_a_waiting_trip()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply first = await world.ConfirmedAsync(slot: 40);
        await world.Time.SettleAsync();
        world.Time.Traffic.Hold("block");
        Task<Reply> waiting = world.WaitAsync(world.Slot(40), new WaitBody());
        await world.Time.SettleAsync();
        Assert.True((await world.Car.CancelAsync(first.Trip!.Value, null, Stop)).Ok);

        await world.Time.Traffic.ReleaseAsync("block");

        Reply reply = await waiting;
        Assert.True(reply.Ok, reply.Why);
    }

    [Fact]
    public async Task A_moved_window_is_released_before_it_is_held_for_another_trip()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        LegId leg = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0].Leg;
        EvseId spare = world.AddSpare();
        await world.Time.SettleAsync();
        world.Time.Traffic.Hold("block");
        Task<Reply> waiting = world.WaitAsync(world.Slot(40), new WaitBody());
        await world.Time.SettleAsync();
        Assert.Equal(Outcome.Applied, world.Ledger.Submit(new MoveLeg(leg, spare)).Outcome);

        await world.Time.Traffic.ReleaseAsync("block");

        Reply reply = await waiting;
        Assert.True(reply.Ok, reply.Why);
    }

    [Fact]
    public async Task A_rejection_has_its_reason_although_its_block_is_late()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        Traffic traffic = world.Time.Traffic;
        world.Station.SetFault(TripWorld.Evse, "overheated");
        traffic.Hold("result");
        traffic.Hold("MQTT to");
        Task<Reply> asked = world.ReserveAsync(slot: 2);
        await traffic.SettleAsync();

        // The station rejects the hold, and only then the proposal's result arrives.
        traffic.Hold("block");
        await traffic.ReleaseAsync("MQTT to");
        await traffic.ReleaseAsync("result");
        await traffic.ReleaseAsync("block");

        Assert.True((await asked).TryRead(out ReserveReply? refused, out _));
        Assert.Equal("FAULTED", refused.Reason);
    }
}

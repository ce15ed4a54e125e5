using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Billing.Tests.Trips;

public class ReservedProgressTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_driver_of_a_reserved_session_gets_its_live_power()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReservedLegBody leg = (await world.ConfirmedAsync(slot: 1)).Legs!.Value[0];
        await world.StationEventAsync<StationEvent.Reserved>();
        await world.PassUntilAsync(leg.Window.From);
        Assert.True((await world.Car.Sessions.StartAsync(new(TripWorld.Evse), Stop)).Ok);
        Task plugged = world.Car.Sessions.PlugIfSimulatedAsync(TripWorld.Evse, leg.Leg, Stop);
        await world.Ledger.WaitForAsync(state => state.Sessions.Values.FirstOrDefault());

        await world.PassUntilAsync(world.Ledger.Now().Plus(TimeSpan.FromMinutes(2)));

        // Progress has no power until the node has received the station's first sample.
        ProgressBody live;
        do
        {
            live = (await world.CarEventAsync<CarEvent.SessionProgress>()).Session;
            Assert.Equal((leg.Leg, false), (live.Leg, live.Ended));
        }
        while (live.PowerW is null);

        Assert.True((await world.Car.StopAsync(leg.Leg, Stop)).Ok);
        await plugged;
    }
}

using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

public class SimulatedChargerTests
{
    [Fact]
    public async Task A_car_that_plugs_in_while_the_gateway_is_down_gets_a_reply()
    {
        ChargerEvse evse = new(EvseId.Parse("br-aaa/dc-1"), 50_000, [1]);
        using SimulatedCharger charger = new(new SimulatedChargerOptions
        {
            Gateway = new Uri($"ws://{Ports.ReserveAddress()}/"),
            Charger = new ChargerConfig("CP-1", "cp-1", "unused", [evse]),
            CableFolder = "unused",
        });

        PlugReply reply =
            await charger.ShowAsync(evse, "secret", TestContext.Current.CancellationToken);

        Assert.Equal("UNREACHABLE", reply.State);
    }
}

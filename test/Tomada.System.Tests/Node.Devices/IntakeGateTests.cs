using MQTTnet.Exceptions;

namespace Tomada.Node.Devices.Tests;

[Collection(BrokerCounters.Name)]
public class IntakeGateTests
{
    [Fact]
    public async Task A_node_that_hands_over_acknowledges_no_further_message()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await world.ConnectAsync(BrokerWorld.Car);
        world.Broker.Gate.Close();
        Task published = car.PublishAsync(
            BrokerWorld.Car.UpPrefix + "state",
            BrokerWorld.Payload("""{"online":true,"firmware":"1"}"""));
        world.Broker.Gate.End();

        await Assert.ThrowsAnyAsync<MqttCommunicationException>(() => published);
        Assert.Empty(world.Devices.ReadLog("state"));
        Assert.False(world.Broker.Inbox.TryRead(out _));
    }
}

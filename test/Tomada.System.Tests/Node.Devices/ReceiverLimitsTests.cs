using MQTTnet;
using MQTTnet.Adapter;
using MQTTnet.Diagnostics.Logger;
using MQTTnet.Formatter;
using MQTTnet.Implementations;
using MQTTnet.Packets;
using MQTTnet.Protocol;
using Tomada.DeviceApi;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Devices.Tests;

/// <summary>What the broker and a client of MQTT 5 tell each other that they take.</summary>
public class ReceiverLimitsTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_broker_says_what_it_takes()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await world.ConnectAsync(BrokerWorld.Car);
        Assert.Equal(BrokerLimits.ReceiveMax, car.Answer.ReceiveMaximum);
        Assert.Equal((uint)BrokerLimits.PacketMax, car.Answer.MaximumPacketSize);
        Assert.Equal(MqttQualityOfServiceLevel.ExactlyOnce, car.Answer.MaximumQoS);
        Assert.False(car.Answer.SubscriptionIdentifiersAvailable);
    }

    [Fact]
    public async Task No_more_is_sent_than_a_device_takes_before_it_acknowledges()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using IMqttChannelAdapter car = await ListenAsync(
            world, "one", new MqttConnectPacket { ReceiveMaximum = 2 });
        Assert.All(Enumerable.Range(0, 3), _ => Assert.True(TrySend(world, "one")));
        MqttPublishPacket first = await NextAsync(car);
        await NextAsync(car);

        // Whatever else were on its way would come between two answers.
        for (int i = 0; i < 2; i++)
        {
            await car.SendPacketAsync(MqttPingReqPacket.Instance, Stop);
            Assert.IsType<MqttPingRespPacket>(await car.ReceivePacketAsync(Stop));
        }

        await car.SendPacketAsync(
            new MqttPubAckPacket { PacketIdentifier = first.PacketIdentifier }, Stop);
        await NextAsync(car);
    }

    [Fact]
    public async Task Nothing_is_sent_that_is_larger_than_a_device_takes()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using IMqttChannelAdapter any = await ListenAsync(world, "any", new MqttConnectPacket());
        Assert.True(TrySend(world, "any"));
        uint size = (uint)any.PacketFormatterAdapter.Encode(await NextAsync(any)).Length;

        using IMqttChannelAdapter enough = await ListenAsync(
            world, "two", new MqttConnectPacket { MaximumPacketSize = size });
        Assert.True(TrySend(world, "two"));
        await NextAsync(enough);
        using IMqttChannelAdapter less = await ListenAsync(
            world, "six", new MqttConnectPacket { MaximumPacketSize = size - 1 });
        Assert.False(TrySend(world, "six"));
    }

    [Fact]
    public async Task A_reason_is_told_only_to_who_takes_it()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        foreach ((string id, uint packetMax, bool isTold) in
            ((string, uint, bool)[])[("one", 0, true), ("two", 64, false)])
        {
            using IMqttChannelAdapter car = await ListenAsync(
                world, id, new MqttConnectPacket { MaximumPacketSize = packetMax });
            await car.SendPacketAsync(
                new MqttPublishPacket
                {
                    PacketIdentifier = 2,
                    Topic = "elsewhere",
                    QualityOfServiceLevel = MqttQualityOfServiceLevel.AtLeastOnce,
                },
                Stop);
            MqttPubAckPacket refused =
                Assert.IsType<MqttPubAckPacket>(await car.ReceivePacketAsync(Stop));
            Assert.Equal(MqttPubAckReasonCode.NotAuthorized, refused.ReasonCode);
            Assert.Equal(isTold, refused.ReasonString is not null);
        }
    }

    private static bool TrySend(BrokerWorld world, string id) => world.Broker.TrySend(
        BrokerWorld.Car with { Id = id }, new DownTopic.Reply(RequestOp.Boot),
        world.Broker.NewId(), Reply.Done(world.Broker.NewId()));

    private static async Task<MqttPublishPacket> NextAsync(IMqttChannelAdapter car) =>
        Assert.IsType<MqttPublishPacket>(await car.ReceivePacketAsync(Stop));

    /// <summary>
    /// Packet by packet, so that nothing is acknowledged by itself; it hears replies alone.
    /// </summary>
    private static async Task<IMqttChannelAdapter> ListenAsync(
        BrokerWorld world, string id, MqttConnectPacket login)
    {
        DeviceAddress device = BrokerWorld.Car with { Id = id };
        string secret = world.Registry.Enroll(DeviceKind.Car, id);
        IMqttChannelAdapter car = new MqttClientAdapterFactory().CreateClientAdapter(
            new MqttClientOptionsBuilder().WithProtocolVersion(MqttProtocolVersion.V500)
                .WithEndPoint(world.Broker.EndPoint).Build(),
            null, new MqttNetNullLogger());
        await car.ConnectAsync(Stop);
        login.ClientId = device.User;
        login.Username = device.User;
        login.Password = System.Text.Encoding.ASCII.GetBytes(secret);
        login.RequestProblemInformation = true;
        login.SessionExpiryInterval = 3_600;
        await car.SendPacketAsync(login, Stop);
        MqttConnAckPacket ack =
            Assert.IsType<MqttConnAckPacket>(await car.ReceivePacketAsync(Stop));
        Assert.Equal(
            (MqttConnectReasonCode.Success, 1u), (ack.ReasonCode, ack.SessionExpiryInterval));
        await car.SendPacketAsync(
            new MqttSubscribePacket
            {
                PacketIdentifier = 1,
                TopicFilters =
                [
                    new MqttTopicFilterBuilder().WithTopic(device.DownPrefix + "reply/#")
                        .WithAtLeastOnceQoS().Build(),
                ],
            },
            Stop);
        Assert.IsType<MqttSubAckPacket>(await car.ReceivePacketAsync(Stop));
        return car;
    }
}

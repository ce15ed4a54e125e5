using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

public class NodeAnnouncementTests
{
    [Fact]
    public async Task A_slow_announcement_does_not_set_the_clocks_of_devices_back()
    {
        FakeTimeProvider wall = new();
        await using SlowBroker broker = new(wall);

        broker.AnnounceNode();

        Assert.True(Envelope.TryDecode(broker.Sent!.Payload, out Envelope? envelope, out _));
        Assert.True(envelope.TryRead(out NodeBody? node, out _));
        Assert.Equal(envelope.Ts, node.Now);
    }

    /// <summary>It reaches a device a second after it began to announce the node.</summary>
    private sealed class SlowBroker : DeviceBroker
    {
        private readonly FakeTimeProvider _wall;

        public SlowBroker(FakeTimeProvider wall)
            : base(() => BrokerWorld.Node with { Now = NowOf(wall) }, wall) => _wall = wall;

        public Outgoing? Sent { get; private set; }

        public override string Address => "";

        public override bool KeepsOrder => true;

        public override void AnnounceNode()
        {
            NodeBody node = DescribeNode();
            _wall.Advance(TimeSpan.FromSeconds(1));
            Sent = Encode(BrokerWorld.Station, node);
        }

        public override ValueTask DisposeAsync() => default;

        protected override bool TrySend(DeviceAddress to, Outgoing message) => true;

        private static Timestamp NowOf(TimeProvider wall) =>
            new(wall.GetUtcNow().ToUnixTimeMilliseconds());
    }
}

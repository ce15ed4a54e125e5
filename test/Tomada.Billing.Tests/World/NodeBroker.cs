using MQTTnet;
using Tomada.Billing.Tests.Tellers;
using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;

namespace Tomada.Billing.Tests.World;

/// <summary>The node's end of its stations' MQTT connections, in memory.</summary>
internal sealed class NodeBroker(DeviceLog log, Func<NodeBody> describe, TimeProvider wall)
    : DeviceBroker(describe, wall)
{
    private readonly Dictionary<DeviceAddress, MemoryBroker> _clients = [];
    private bool _isClosed;

    public override string Address => "memory";

    public override bool KeepsOrder => true;

    /// <summary>The messages for cars that were not connected.</summary>
    public List<Outgoing> Offline { get; } = [];

    public void Subscribe(DeviceAddress station, MemoryBroker client)
    {
        _clients[station] = client;
        TrySend(station, Encode(station, DescribeNode()));
    }

    public async Task TakeAsync(
        DeviceAddress from, MqttApplicationMessage message, CancellationToken ct)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        await new Intake(Read, log, Arrivals.Writer, Gate).Keep(message, out Received? kept, ct);
        await Arrivals.Writer.WriteAsync(kept!, ct);

        Received? Read(MqttApplicationMessage sent, out byte[] payload)
        {
            DeviceLogin login = new(from, CredentialKind.Secret);
            Assert.Null(
                MessageReader.Read(Publication.Of(sent), login, out Received? read, out payload));
            return read;
        }
    }

    public override void AnnounceNode()
    {
        foreach (DeviceAddress each in _clients.Keys)
        {
            TrySend(each, Encode(each, DescribeNode()));
        }
    }

    public override async ValueTask DisposeAsync()
    {
        _isClosed = true;
        foreach (MemoryBroker each in _clients.Values.Where(each => each.IsConnected))
        {
            await each.DisconnectAsync(new MqttClientDisconnectOptions(), CancellationToken.None);
        }
    }

    protected override bool TrySend(DeviceAddress to, Outgoing message)
    {
        if (_clients.GetValueOrDefault(to) is not { IsConnected: true } client)
        {
            Offline.AddRange(to.Kind == DeviceKind.Car ? [message] : []);
            return false;
        }

        _ = client.DeliverAsync(message.Topic, message.Payload);
        return true;
    }
}

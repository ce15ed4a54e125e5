using System.Buffers;
using MQTTnet;
using MQTTnet.Diagnostics.PacketInspection;
using MQTTnet.Packets;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.World;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>
/// A device's MQTT connection without a socket. If the node runs no device handlers, requests go
/// straight to the CPO's service.
/// </summary>
internal sealed class MemoryBroker(
    Traffic traffic, DeviceAddress station, Func<NodeBroker?> findBroker) : IMqttClient
{
    private readonly SimulatedNetwork? _direct;
    private long _sequence;
    private NodeBroker? _broker;

    public MemoryBroker(SimulatedNetwork network, DeviceAddress station)
        : this(network.Time.Traffic, station, () => network.CpoNode.Broker) =>
        _direct = network.HasDeviceHandlers ? null : network;

    public event Func<MqttApplicationMessageReceivedEventArgs, Task>?
        ApplicationMessageReceivedAsync;

    public event Func<MqttClientDisconnectedEventArgs, Task>? DisconnectedAsync;

    public event Func<MqttClientConnectedEventArgs, Task> ConnectedAsync { add { } remove { } }

    public event Func<MqttClientConnectingEventArgs, Task> ConnectingAsync { add { } remove { } }

    public event Func<InspectMqttPacketEventArgs, Task> InspectPacketAsync { add { } remove { } }

    public bool IsConnected { get; private set; }

    public MqttClientOptions Options { get; private set; } = null!;

    private NodeBody Node =>
        new(true, 1, _direct!.Ledger.Now(), 1, [1], _direct.Ledger.State.Network);

    public Task<MqttClientConnectResult> ConnectAsync(
        MqttClientOptions options, CancellationToken cancellationToken = default)
    {
        _broker = findBroker();
        if (_direct is null && _broker is null)
        {
            throw new IOException("The node is down.");
        }

        (IsConnected, Options) = (true, options);
        return Task.FromResult(new MqttClientConnectResult());
    }

    public async Task<MqttClientSubscribeResult> SubscribeAsync(
        MqttClientSubscribeOptions options, CancellationToken cancellationToken = default)
    {
        _broker?.Subscribe(station, this);
        await (_broker is null ? SendAsync(new DownTopic.Node(), Node) : Task.CompletedTask);
        return new MqttClientSubscribeResult(1, [], "", []);
    }

    public Task DisconnectAsync(
        MqttClientDisconnectOptions options, CancellationToken cancellationToken = default)
    {
        IsConnected = false;
        return DisconnectedAsync!(null!);
    }

    public async Task<MqttClientPublishResult> PublishAsync(
        MqttApplicationMessage applicationMessage, CancellationToken cancellationToken = default)
    {
        await traffic.CarryAsync($"MQTT from {station.User}").WaitAsync(cancellationToken);
        if (!IsConnected)
        {
            throw new IOException("The connection is closed.");
        }

        byte[] payload = applicationMessage.Payload.ToArray();
        string path = applicationMessage.Topic[station.UpPrefix.Length..];
        if (_broker is not null)
        {
            await _broker.TakeAsync(station, applicationMessage, cancellationToken);
        }
        else if (UpTopic.TryParse(path, out var topic)
            && topic is UpTopic.Request { Op: var op }
            && Envelope.TryDecode(payload, out Envelope? request, out _))
        {
            await SendAsync(new DownTopic.Reply(op), await RespondAsync(op, request));
        }

        return new MqttClientPublishResult(1, MqttClientPublishReasonCode.Success, "", []);
    }

    public Task PingAsync(CancellationToken cancellationToken = default) => Task.CompletedTask;

    public Task SendEnhancedAuthenticationExchangeDataAsync(
        MqttEnhancedAuthenticationExchangeData data,
        CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public Task<MqttClientUnsubscribeResult> UnsubscribeAsync(
        MqttClientUnsubscribeOptions options, CancellationToken cancellationToken = default) =>
        throw new NotSupportedException();

    public void Dispose() => IsConnected = false;

    public async Task DeliverAsync(string topic, byte[] payload)
    {
        await traffic.CarryAsync($"MQTT to {station.User}");
        if (!IsConnected)
        {
            return;
        }

        MqttApplicationMessage message = new() { Topic = topic, PayloadSegment = payload };
        await ApplicationMessageReceivedAsync!(
            new(station.User, message, new MqttPublishPacket(), (_, _) => Task.CompletedTask));
    }

    private async Task<Reply> RespondAsync(RequestOp op, Envelope request)
    {
        if (op == RequestOp.Report)
        {
            if (!request.TryRead(out ReportRequest? report, out string? why))
            {
                return Reply.Refused(request.Id, ReplyCode.Invalid, why);
            }

            return Reply.Done(request.Id, (await _direct!.Cpo.Reports.ReportAsync(report))!);
        }

        if (op != RequestOp.Authorize || !request.TryRead(out AuthorizeRequest? card, out _))
        {
            return op == RequestOp.Boot
                ? Reply.Done(request.Id, new BootReply(30_000, Node))
                : Reply.Done(request.Id, new StartReply());
        }

        EvseId[] evses = card.Evse is { } named
            ? [named]
            : [.. Enumerable.Range(1, Story.Evses).Select(SimulatedNetwork.EvseOf)];
        CardVerdict verdict = await _direct!.Cpo.Cards.AuthorizeAsync(
            station.Id, evses, card, CancellationToken.None);
        return verdict.Reply is { } accepted
            ? Reply.Done(request.Id, accepted)
            : Reply.Refused(request.Id, verdict.Code, verdict.Why!);
    }

    private Task SendAsync<T>(DownTopic topic, T body)
        where T : class, IDeviceBody<T>
    {
        MessageId id = new(Guid.CreateVersion7());
        return DeliverAsync(
            station.DownPrefix + topic.Path,
            Envelope.Encode(id, _direct!.Ledger.Now(), 1, ++_sequence, body));
    }
}

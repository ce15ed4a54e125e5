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

/// <summary>Passes the gateway's MQTT requests to the CPO's service, without a socket.</summary>
internal sealed class MemoryBroker(SimulatedNetwork network, DeviceAddress station) : IMqttClient
{
    private long _sequence;

    public event Func<MqttApplicationMessageReceivedEventArgs, Task>?
        ApplicationMessageReceivedAsync;

    public event Func<MqttClientDisconnectedEventArgs, Task>? DisconnectedAsync;

    public event Func<MqttClientConnectedEventArgs, Task> ConnectedAsync { add { } remove { } }

    public event Func<MqttClientConnectingEventArgs, Task> ConnectingAsync { add { } remove { } }

    public event Func<InspectMqttPacketEventArgs, Task> InspectPacketAsync { add { } remove { } }

    public bool IsConnected { get; private set; }

    public MqttClientOptions Options { get; private set; } = null!;

    private NodeBody Node =>
        new(true, 1, network.Ledger.Now(), 1, [1], network.Ledger.State.Network);

    public Task<MqttClientConnectResult> ConnectAsync(
        MqttClientOptions options, CancellationToken cancellationToken = default)
    {
        (IsConnected, Options) = (true, options);
        return Task.FromResult(new MqttClientConnectResult());
    }

    public async Task<MqttClientSubscribeResult> SubscribeAsync(
        MqttClientSubscribeOptions options, CancellationToken cancellationToken = default)
    {
        await SendAsync(new DownTopic.Node(), Node);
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
        if (!IsConnected)
        {
            throw new IOException("The connection is closed.");
        }

        byte[] payload = applicationMessage.Payload.ToArray();
        if (UpTopic.TryParse(applicationMessage.Topic[station.UpPrefix.Length..], out var topic)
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

    private async Task<Reply> RespondAsync(RequestOp op, Envelope request)
    {
        if (op == RequestOp.Report)
        {
            if (!request.TryRead(out ReportRequest? report, out string? why))
            {
                return Reply.Refused(request.Id, ReplyCode.Invalid, why);
            }

            return Reply.Done(request.Id, (await network.Cpo.Reports.ReportAsync(report))!);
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
        CardVerdict verdict =
            await network.Cpo.Cards.AuthorizeAsync(station.Id, evses, card, CancellationToken.None);
        return verdict.Reply is { } accepted
            ? Reply.Done(request.Id, accepted)
            : Reply.Refused(request.Id, verdict.Code, verdict.Why!);
    }

    private Task SendAsync<T>(DownTopic topic, T body)
        where T : class, IDeviceBody<T>
    {
        MqttApplicationMessage message = new()
        {
            Topic = station.DownPrefix + topic.Path,
            PayloadSegment = Envelope.Encode(
                new MessageId(Guid.CreateVersion7()), network.Ledger.Now(), 1, ++_sequence, body),
        };
        return ApplicationMessageReceivedAsync!(
            new(station.User, message, new MqttPublishPacket(), (_, _) => Task.CompletedTask));
    }
}

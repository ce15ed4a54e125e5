using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using MQTTnet.AspNetCore;
using MQTTnet.Packets;
using MQTTnet.Protocol;
using MQTTnet.Server;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Common;
using LinkOptions = Tomada.Devices.LinkOptions;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// The company's own MQTT broker. Nothing is routed inside: what devices say goes to the node, what
/// the node says goes into the sessions of one device.
/// </summary>
public sealed class EmbeddedBroker : DeviceBroker
{
    private const string SessionItem = "session";

    private readonly ConcurrentDictionary<string, DeviceSession> _sessions = new(
        StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, ImmutableArray<DeviceSession>> _byDevice = new(
        StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, TokenBucket> _rates = new(StringComparer.Ordinal);
    private readonly DeviceRegistry _registry;
    private readonly DeviceLog _log;
    private readonly RejectedLogins _rejected;
    private readonly TimeProvider _wall;
    private readonly WebApplication _app;
    private readonly MqttServer _server;
    private int _ratePerSecond = DeviceLimits.RatePerSecond;

    private EmbeddedBroker(
        BrokerListeners listen, DeviceRegistry registry, DeviceLog log,
        Func<NodeBody> describeNode, TimeProvider wall)
        : base(describeNode, wall)
    {
        _registry = registry;
        _log = log;
        _rejected = new RejectedLogins(registry.Company, wall);
        _wall = wall;
        _app = BrokerHost.Build(listen, registry, wall);
        _server = _app.Services.GetRequiredService<MqttServer>();
        _server.ValidatingConnectionAsync += ValidateAsync;
        _server.InterceptingOutboundPacketAsync += AnnounceAsync;
        _server.ClientConnectedAsync += ConnectedAsync;
        _server.ClientDisconnectedAsync += DisconnectedAsync;
        _server.InterceptingPublishAsync += PublishAsync;
        _server.InterceptingSubscriptionAsync += SubscribeAsync;
        _server.ClientSubscribedTopicAsync += SubscribedAsync;
        _server.ClientUnsubscribedTopicAsync += UnsubscribedAsync;
        _server.ClientAcknowledgedPublishPacketAsync += AcknowledgedAsync;
        registry.OnChanged = change =>
        {
            if (change is CredentialChange.Revoked revoked)
            {
                _ = DisconnectAsync(revoked.Device);
            }
        };
    }

    /// <summary>Where it listens for TLS; null when it does not.</summary>
    public IPEndPoint? TlsEndPoint { get; private set; }

    /// <summary>Where it listens for WebSockets, at /mqtt; null when it does not.</summary>
    public IPEndPoint? WebSocketEndPoint { get; private set; }

    /// <summary>Where it listens.</summary>
    public IPEndPoint EndPoint { get; private set; } = new(IPAddress.Loopback, 0);

    public override string Address => EndPoint.ToString();

    public override bool KeepsOrder => true;

    /// <summary>Binds and listens; ports may be 0 for free ones.</summary>
    /// <param name="listen">Addresses and ports.</param>
    /// <param name="registry">Who may connect.</param>
    /// <param name="log">Where QoS 1 messages are kept before their PUBACK.</param>
    /// <param name="describeNode">What dn/node says at this moment.</param>
    /// <param name="wall">The wall clock.</param>
    /// <param name="ct">Gives up starting.</param>
    /// <param name="ratePerSecond">Messages of one device; only a measurement needs more.</param>
    /// <exception cref="DataDirectoryException">The address is in use.</exception>
    public static async Task<EmbeddedBroker> StartAsync(
        BrokerListeners listen,
        DeviceRegistry registry,
        DeviceLog log,
        Func<NodeBody> describeNode,
        TimeProvider wall,
        CancellationToken ct,
        int ratePerSecond = DeviceLimits.RatePerSecond)
    {
        EmbeddedBroker broker = new(listen, registry, log, describeNode, wall)
        {
            _ratePerSecond = ratePerSecond,
        };
        await broker._app.ListenAsync("mqtt", ct).ConfigureAwait(false);
        IPEndPoint[] bound = BrokerHost.BoundOf(broker._app, listen);
        broker.EndPoint = bound[0];
        broker.TlsEndPoint = listen.Tls is null ? null : bound[1];
        broker.WebSocketEndPoint = listen.WebSocket is null ? null : bound[^1];
        return broker;
    }

    /// <summary>
    /// Takes devices over WebSockets on another listener as well, with the same guards and logins.
    /// </summary>
    public void ServeOn(IEndpointRouteBuilder routes) =>
        routes.MapMqtt(_app.Services.GetRequiredService<MqttConnectionHandler>(), _wall, files: 1);

    /// <summary>Whether a device has a session that listens.</summary>
    public bool IsConnected(DeviceAddress device) => !SessionsOf(device).IsEmpty;

    public override void AnnounceNode()
    {
        foreach (DeviceSession session in _sessions.Values)
        {
            SendNode(session);
        }
    }

    public override async ValueTask DisposeAsync()
    {
        foreach (DeviceSession session in _sessions.Values)
        {
            Send(session, DescribeNode() with { Online = false });
        }

        Gate.End();
        await _app.StopAsync().ConfigureAwait(false);
        await _app.DisposeAsync().ConfigureAwait(false);
        Arrivals.Writer.TryComplete();
    }

    internal override IEnumerable<HealthFinding> CheckHealth() => _rejected.Check();

    internal override bool IsOffline(DeviceAddress device) => !_byDevice.ContainsKey(device.User);

    internal override bool IsInProcess(DeviceAddress device) =>
        SessionsOf(device).Any(each => each.IsInProcess);

    protected override bool TrySend(DeviceAddress to, Outgoing message)
    {
        // The secret that a token gets must not reach the device that it replaces.
        ImmutableArray<DeviceSession> sessions = SessionsOf(to);
        bool isEnrolling = sessions.Any(each => each.Login.By == CredentialKind.Token);
        bool taken = false;
        foreach (DeviceSession session in sessions)
        {
            taken |= !(isEnrolling && IsSignedOut(session)) && session.TrySend(message);
        }

        return taken;
    }

    /// <summary>How many MQTT sessions the library keeps; those without a connection too.</summary>
    public async Task<int> CountSessionsAsync() =>
        (await _server.GetSessionsAsync().ConfigureAwait(false)).Count;

    private ImmutableArray<DeviceSession> SessionsOf(DeviceAddress device) =>
        _byDevice.GetValueOrDefault(device.User, []);

    private async Task ValidateAsync(ValidatingConnectionEventArgs args)
    {
        DeviceLogin? login =
            _registry.Authenticate(args.UserName, args.Password, args.ClientCertificate);
        (MqttConnectReasonCode code, string? why) = WhyNot(login, args.ClientId);
        args.ReasonCode = code;
        args.ReasonString = why;
        if (why is not null)
        {
            BrokerMetrics.Refused("connect");
            _rejected.Add(args.UserName, args.ClientCertificate, why);
            return;
        }

        MqttGuard.Pace(_rates.GetOrAdd(
            login!.Device.User, _ => BrokerLimits.DeviceRate(_wall, _ratePerSecond)));

        // The secret can be replaced during the wait below.
        string? secret = login is { Device.Kind: DeviceKind.Car, By: CredentialKind.Secret }
            ? _registry.VersionOfSecret(login.Device)
            : null;

        // A device that lost its network replaces its own connection too, but not again and again.
        int takeovers = _sessions.TryGetValue(args.ClientId, out DeviceSession? older)
            && !await older.WaitForEndAsync().ConfigureAwait(false)
            && _wall.GetElapsedTime(older.Began) < HealthLimits.TakeoverWithin
            ? older.Takeovers + 1
            : 0;
        if (takeovers >= HealthLimits.TakeoversMin)
        {
            _rejected.Add(login.Device.User, null, "two devices use the same client ID");
        }

        args.SessionItems[SessionItem] =
            new DeviceSession(login, args.ClientId, ReceiverLimits.Of(args))
            {
                Began = _wall.GetTimestamp(),
                Takeovers = takeovers,
                WantsExpiry = args.SessionExpiryInterval > 0,
                IsInProcess =
                    args.UserProperties?.Exists(x => x.Name == LinkOptions.InProcessMark) == true,
                Secret = secret,
            };
    }

    /// <summary>Returns whether a car's session uses a secret that has been replaced.</summary>
    private bool IsSignedOut(DeviceSession session) =>
        session.Secret is { } used && used != _registry.VersionOfSecret(session.Device);

    private (MqttConnectReasonCode Code, string? Why) WhyNot(DeviceLogin? login, string clientId) =>
        login is null
            ? (MqttConnectReasonCode.BadUserNameOrPassword, "wrong user name or password")
        : _registry.IsHeld(login.Device)
            ? (MqttConnectReasonCode.ServerUnavailable,
                "the node was restored from a backup, and its operator must confirm this device")
        : !login.Device.OwnsClientId(clientId)
            ? (MqttConnectReasonCode.ClientIdentifierNotValid,
                $"client id: expected {login.Device.User} or {login.Device.User}/NAME")
        : _sessions.Count >= BrokerLimits.SessionsMax
            ? (MqttConnectReasonCode.ServerBusy, "too many devices are connected; retry later")
        : SessionsOf(login.Device).Count(each => each.ClientId != clientId && !IsSignedOut(each))
            >= DeviceLimits.SessionsPerDeviceMax
            ? (MqttConnectReasonCode.QuotaExceeded, "this device has too many sessions; close one")
        : (MqttConnectReasonCode.Success, null);

    /// <summary>
    /// Tells a client of MQTT 5 what it may send. The library has no settings for it. All of QoS 0
    /// to 2 is taken, which MQTT 5 says by saying nothing.
    /// </summary>
    private static Task AnnounceAsync(InterceptingPacketEventArgs args)
    {
        if (args.Packet is MqttConnAckPacket accepted)
        {
            accepted.ReceiveMaximum = BrokerLimits.ReceiveMax;
            accepted.MaximumPacketSize = BrokerLimits.PacketMax;
            accepted.SubscriptionIdentifiersAvailable = false;
            accepted.SharedSubscriptionAvailable = false;

            // No session is kept. The library cannot write 0, and silence would grant the request.
            accepted.SessionExpiryInterval =
                args.SessionItems?[SessionItem] is DeviceSession { WantsExpiry: true }
                    ? 1u
                    : 0;
        }

        return Task.CompletedTask;
    }

    private Task ConnectedAsync(ClientConnectedEventArgs args)
    {
        if (args.SessionItems[SessionItem] is DeviceSession session)
        {
            _sessions[args.ClientId] = session;
            _byDevice.AddOrUpdate(
                session.Device.User,
                _ => [session],
                (_, all) => [.. all.Where(each => each.ClientId != args.ClientId), session]);
            // Who was revoked since its login was checked was not yet here to be cut off.
            if (_registry.LoginOf(session.Device) is null)
            {
                _ = DisconnectAsync(session.Device);
            }
            else if (session.Login.By != CredentialKind.Token)
            {
                // A new secret signs the driver's other devices out as soon as it is in use.
                _ = DisconnectAsync(session.Device, IsSignedOut);
            }
        }

        return Task.CompletedTask;
    }

    private Task DisconnectedAsync(ClientDisconnectedEventArgs args)
    {
        if (args.SessionItems[SessionItem] is not DeviceSession session)
        {
            return Task.CompletedTask;
        }

        // After a takeover the entry belongs to the newer connection of the same client id.
        _sessions.TryRemove(new KeyValuePair<string, DeviceSession>(args.ClientId, session));
        string user = session.Device.User;
        while (_byDevice.TryGetValue(user, out ImmutableArray<DeviceSession> all)
            && all.Contains(session)
            && !(all.Length == 1
                ? _byDevice.TryRemove(KeyValuePair.Create(user, all))
                : _byDevice.TryUpdate(user, all.Remove(session), all)))
        {
            // Another connection of the device came or went meanwhile: look again.
        }

        session.Ended.TrySetResult();
        return Task.CompletedTask;
    }

    private async Task PublishAsync(InterceptingPublishEventArgs args)
    {
        args.ProcessPublish = false;
        if (args.SessionItems?[SessionItem] is not DeviceSession session)
        {
            return;
        }

        if (!Gate.TryEnter())
        {
            // The device gets no PUBACK, so it sends the message again to the next node.
            await Gate.Ended.ConfigureAwait(false);
            args.CloseConnection = true;
            return;
        }

        try
        {
            await AcceptAsync(session, args).ConfigureAwait(false);
        }
        finally
        {
            Gate.Leave();
        }
    }

    private async Task AcceptAsync(DeviceSession session, InterceptingPublishEventArgs args)
    {
        Publication publication = Publication.Of(args.ApplicationMessage);
        if (MessageReader.Read(
            publication, session.Login, out Received? received, out byte[] payload) is { } refusal)
        {
            BrokerMetrics.Refused(refusal.Reason);
            args.Response.ReasonCode = refusal.Code;
            args.Response.ReasonString = session.Receiver.Told(refusal.Why);
            return;
        }

        if (received!.IsLogged && publication.Qos != MqttQualityOfServiceLevel.AtMostOnce)
        {
            LoggedMessage logged = new(session.Device.User, received.Topic.Path, payload);
            await _log.AppendAsync(logged, args.CancellationToken).ConfigureAwait(false);
        }

        // While the desks are behind, nothing more is read of whoever sends: MQTT 3.1.1 knows no
        // way to say "later".
        NoteRoute(received);
        await Arrivals.Writer.WriteAsync(received, args.CancellationToken).ConfigureAwait(false);
        BrokerMetrics.Received(received.Topic.GetType().Name);
    }

    private Task SubscribeAsync(InterceptingSubscriptionEventArgs args)
    {
        DeviceSession? session = args.SessionItems[SessionItem] as DeviceSession;
        bool own = session is not null
            && args.TopicFilter.Topic.StartsWith(
                session.Device.DownPrefix, StringComparison.Ordinal);
        if (own && session!.TryAddFilter(args.TopicFilter, args.Session))
        {
            return Task.CompletedTask;
        }

        BrokerMetrics.Refused(own ? "subscriptions" : "acl");
        args.ProcessSubscription = false;
        args.Response.ReasonCode = own
            ? MqttSubscribeReasonCode.QuotaExceeded
            : MqttSubscribeReasonCode.NotAuthorized;
        args.ReasonString = session?.Receiver.Told(own
            ? $"the limit is {BrokerLimits.SubscriptionsMax} subscriptions"
            : $"topic: subscribe only under {session.Device.DownPrefix}");
        return Task.CompletedTask;
    }

    private Task SubscribedAsync(ClientSubscribedTopicEventArgs args)
    {
        if (args.SessionItems[SessionItem] is DeviceSession session)
        {
            SendNode(session);
        }

        return Task.CompletedTask;
    }

    private Task UnsubscribedAsync(ClientUnsubscribedTopicEventArgs args)
    {
        (args.SessionItems[SessionItem] as DeviceSession)?.RemoveFilter(args.TopicFilter);
        return Task.CompletedTask;
    }

    private Task AcknowledgedAsync(ClientAcknowledgedPublishPacketEventArgs args)
    {
        (args.SessionItems[SessionItem] as DeviceSession)?.Acknowledged();
        return Task.CompletedTask;
    }

    private void SendNode(DeviceSession session) => Send(session, DescribeNode());

    private void Send(DeviceSession session, NodeBody node) =>
        session.TrySend(Encode(session.Device, node));

    /// <summary>A session that is slow or already gone must not keep the others open.</summary>
    private Task DisconnectAsync(DeviceAddress device, Func<DeviceSession, bool>? only = null) =>
        Task.WhenAll(SessionsOf(device).Where(only ?? (_ => true)).Select(DisconnectAsync));

    private Task DisconnectAsync(DeviceSession session)
    {
        MqttServerClientDisconnectOptions revoked =
            new() { ReasonCode = MqttDisconnectReasonCode.NotAuthorized };
        return session.CloseAsync(() => _server.DisconnectClientAsync(session.ClientId, revoked));
    }
}

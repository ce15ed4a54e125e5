using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;
using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Formatter;
using MQTTnet.Protocol;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Configuration;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// One of the node's connections to an external broker. Its MQTT session is persistent: the broker
/// queues messages while it is disconnected, and redelivers unacknowledged ones.
/// </summary>
internal sealed class BrokerWorker : IAsyncDisposable
{
    private const string TlsAdvice =
        " The node uses TLS. Set mqtt.external.authority for a private certificate authority, or "
        + "mqtt.external.allowUnencrypted for a broker without TLS on a private network.";

    private readonly ExternalBrokerOptions _options;
    private readonly string _clientId;
    private readonly string _filter;
    private readonly Intake _intake;
    private readonly Action? _onConnected;
    private readonly TimeProvider _wall;
    private readonly ILogger _logger;
    private readonly IMqttClient _client = new MqttClientFactory().CreateMqttClient();
    private readonly Channel<Given> _given = Channel.CreateBounded<Given>(
        BrokerLimits.WorkerUnackedMax);
    private readonly Channel<MqttApplicationMessage> _leaving =
        Channel.CreateBounded<MqttApplicationMessage>(BrokerLimits.InboxMax);
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _backlogGate = new();
    private IEnumerator<Outgoing>? _backlog;
    private TaskCompletionSource _lost = NewSignal();
    private TaskCompletionSource _connected = NewSignal();
    private int _connection;
    private Task _working = Task.CompletedTask;
    private Task _sending = Task.CompletedTask;
    private Task _ping = Task.CompletedTask;
    private long _respondedAt;

    public BrokerWorker(
        ExternalBrokerOptions options, string clientId, string filter, Intake intake,
        TimeProvider wall, ILogger logger, Action? onConnected = null)
    {
        _options = options;
        _clientId = clientId;
        _filter = filter;
        _intake = intake;
        _onConnected = onConnected;
        _wall = wall;
        _logger = logger;
        _respondedAt = wall.GetTimestamp();
        _client.ApplicationMessageReceivedAsync += OnReceivedAsync;
        _client.DisconnectedAsync += _ =>
        {
            _lost.TrySetResult();
            return Task.CompletedTask;
        };
    }

    /// <summary>Completes when the worker is connected.</summary>
    public Task Connected => _connected.Task;

    /// <summary>Whether it is disconnected, or has no queued message.</summary>
    public bool IsIdle =>
        !Connected.IsCompleted || _given.Reader.Count + _leaving.Reader.Count == 0;

    /// <summary>The name for logs. An ID from version 1.1 contains the secret group name.</summary>
    private string Name => $"Worker {_clientId[(_clientId.LastIndexOf('-') + 1)..]}";

    public void Start()
    {
        _working = Task.WhenAll(StayAsync(_stop.Token), TakeAsync(_stop.Token));
        _sending = SendAsync(_stop.Token);
    }

    /// <summary>
    /// Sends a ping without waiting, and returns the time since the last response. The MQTT
    /// keep-alive alone would take 20 s to find a broker that hangs.
    /// </summary>
    public TimeSpan Probe()
    {
        if (_ping.IsCompleted && _connected.Task.IsCompleted)
        {
            _ping = PingAsync(_lost);
        }

        return _wall.GetElapsedTime(Interlocked.Read(ref _respondedAt));
    }

    /// <summary>Queues a message; returns false if the queue is full.</summary>
    public bool TryPublish(Outgoing message) =>
        _leaving.Writer.TryWrite(new MqttApplicationMessage
        {
            Topic = message.Topic,
            PayloadSegment = message.Payload,
            QualityOfServiceLevel = MqttQualityOfServiceLevel.AtLeastOnce,
            Retain = message.Retained,
            CorrelationData = message.CorrelationData,
        });

    /// <summary>
    /// Sends any number of messages, in place of what is left of an earlier call. They are read as
    /// the queue drains, so that they leave room for replies and commands.
    /// </summary>
    public void PublishAll(IEnumerable<Outgoing> messages)
    {
        lock (_backlogGate)
        {
            _backlog = messages.GetEnumerator();
        }

        Refill();
    }

    public async ValueTask DisposeAsync()
    {
        _leaving.Writer.TryComplete();
        if (_connected.Task.IsCompleted)
        {
            // Send the final messages first, unless the broker is gone too.
            await _sending.WaitAsync(BrokerLimits.ShutdownTimeout, _wall)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await _stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_working, _sending)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await LetGoAsync().ConfigureAwait(false);
        _client.Dispose();
        _stop.Dispose();
    }

    internal static MqttClientOptionsBuilder OptionsFor(
        ExternalBrokerOptions options, string clientId)
    {
        MqttClientOptionsBuilder builder = new MqttClientOptionsBuilder()
            .WithProtocolVersion(MqttProtocolVersion.V500)
            .WithEndPoint(new DnsEndPoint(options.Address.Host, options.Address.Port))
            .WithClientId(clientId)
            .WithCredentials(options.User, options.Password)
            .WithKeepAlivePeriod(DeviceLimits.HeartbeatInterval)
            .WithTimeout(BrokerLimits.CommunicationTimeout);
        return !options.UsesTls
            ? builder
            : builder.WithTlsOptions(tls => tls
                .UseTls()
                .WithTargetHost(options.Address.Host)
                .WithRevocationMode(X509RevocationMode.NoCheck)
                .WithCertificateValidationHandler(shown => IsTrusted(shown, options.AuthorityPem)));
    }

    /// <summary>Returns whether an exception is a transient connection failure.</summary>
    internal static bool IsTransport(Exception failed) => failed
        is MqttCommunicationException or MqttClientNotConnectedException
            or MqttProtocolViolationException
        or OperationCanceledException or TimeoutException or IOException
            or System.Net.Sockets.SocketException
        or System.Security.Authentication.AuthenticationException
        or InvalidOperationException or ObjectDisposedException;

    private static bool IsTrusted(
        MqttClientCertificateValidationEventArgs shown, string? authorityPem)
    {
        if (authorityPem is null)
        {
            return shown.SslPolicyErrors == SslPolicyErrors.None;
        }

        if ((shown.SslPolicyErrors & ~SslPolicyErrors.RemoteCertificateChainErrors) != 0)
        {
            return false;
        }

        using X509Chain chain = new();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.ImportFromPem(authorityPem);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        using X509Certificate2 certificate = new(shown.Certificate);
        return chain.Build(certificate);
    }

    private static TaskCompletionSource NewSignal() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// Returns immediately. The acknowledgement waits for the disk, but this handler must not.
    /// </summary>
    private async Task OnReceivedAsync(MqttApplicationMessageReceivedEventArgs args)
    {
        args.AutoAcknowledge = false;
        await _given.Writer.WriteAsync(new Given(args, _connection), _stop.Token)
            .ConfigureAwait(false);
    }

    private async Task StayAsync(CancellationToken ct)
    {
        Backoff backoff = new(BrokerLimits.WorkerRetryMin, BrokerLimits.WorkerRetryMax);
        TimeSpan pause = backoff.Min;
        while (!ct.IsCancellationRequested)
        {
            try
            {
                await ConnectAsync(ct).ConfigureAwait(false);
                pause = BrokerLimits.WorkerRetryMin;
                await _lost.Task.WaitAsync(ct).ConfigureAwait(false);
                BrokerLog.Lost(_logger, Name, "the connection ended");
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                return;
            }
            catch (Exception failed) when (IsTransport(failed))
            {
                bool isTlsByDefault = _options is { UsesTls: true, AuthorityPem: null };
                BrokerLog.Lost(_logger, Name, failed.Message + (isTlsByDefault ? TlsAdvice : ""));
            }

            BrokerMetrics.Lost();
            if (_connected.Task.IsCompleted)
            {
                _connected = NewSignal();
            }

            // A half-failed attempt still counts as a connection and would block the next one.
            await LetGoAsync().ConfigureAwait(false);
            await Task.Delay(pause, _wall, ct).ConfigureAwait(false);
            pause = backoff.Next(pause);
        }
    }

    private async Task PingAsync(TaskCompletionSource lost)
    {
        try
        {
            await _client.PingAsync().ConfigureAwait(false);
            Interlocked.Exchange(ref _respondedAt, _wall.GetTimestamp());
        }
        catch (Exception failed) when (IsTransport(failed))
        {
            // These pings replace the library's keep-alive, so they must also end the connection.
            lost.TrySetResult();
        }
    }

    private async Task LetGoAsync()
    {
        try
        {
            await _client.DisconnectAsync().ConfigureAwait(false);
        }
        catch (Exception gone) when (IsTransport(gone))
        {
            // It is already disconnected.
        }
    }

    private async Task ConnectAsync(CancellationToken stop)
    {
        // The library enforces its own timeout only for calls without a cancellation token.
        using CancellationTokenSource late = new(BrokerLimits.CommunicationTimeout, _wall);
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(stop, late.Token);
        CancellationToken ct = either.Token;
        _lost = NewSignal();
        Interlocked.Increment(ref _connection);
        MqttClientOptions options = OptionsFor(_options, _clientId)
            .WithCleanStart(false)
            .WithSessionExpiryInterval((uint)BrokerLimits.WorkerSession.TotalSeconds)
            .WithReceiveMaximum(BrokerLimits.WorkerUnackedMax)
            .Build();
        MqttClientConnectResult result =
            await _client.ConnectAsync(options, ct).ConfigureAwait(false);
        if (result.ResultCode != MqttClientConnectResultCode.Success)
        {
            throw new MqttCommunicationException(
                $"the broker rejected the login: {result.ResultCode} {result.ReasonString}");
        }

        MqttClientSubscribeResult subscribed = await _client.SubscribeAsync(
            new MqttTopicFilterBuilder().WithTopic(_filter)
                .WithQualityOfServiceLevel(MqttQualityOfServiceLevel.AtLeastOnce).Build(),
            ct).ConfigureAwait(false);
        if (subscribed.Items.Any(
            each => each.ResultCode > MqttClientSubscribeResultCode.GrantedQoS2))
        {
            throw new MqttCommunicationException(
                "the broker rejected the shared subscription to the devices' topics");
        }

        _connected.TrySetResult();
        _onConnected?.Invoke();
    }

    /// <summary>
    /// Stores the queued messages as one batch with one sync, then acknowledges them in order.
    /// </summary>
    private async Task TakeAsync(CancellationToken ct)
    {
        List<(Given Given, Received? Received, Task Kept)> batch = [];

        // Behind a closed gate, messages stay unacknowledged, so the next node receives them.
        while (await _given.Reader.WaitToReadAsync(ct).ConfigureAwait(false)
            && _intake.Gate.TryEnter())
        {
            batch.Clear();
            while (batch.Count < BrokerLimits.LogBatchMax && _given.Reader.TryRead(out Given? next))
            {
                Task kept = _intake.Keep(
                    next.Args.ApplicationMessage, out Received? received, ct);
                batch.Add((next, received, kept));
            }

            foreach ((Given given, Received? received, Task kept) in batch)
            {
                await kept.ConfigureAwait(false);
                if (received is not null)
                {
                    await _intake.Arrived.WriteAsync(received, ct).ConfigureAwait(false);
                }

                // Messages from an earlier connection are redelivered on this one.
                if (given.Connection == Volatile.Read(ref _connection))
                {
                    await AcknowledgeAsync(given.Args, ct).ConfigureAwait(false);
                }
            }

            _intake.Gate.Leave();
        }
    }

    private static async Task AcknowledgeAsync(
        MqttApplicationMessageReceivedEventArgs args, CancellationToken ct)
    {
        try
        {
            await args.AcknowledgeAsync(ct).ConfigureAwait(false);
        }
        catch (Exception failed) when (IsTransport(failed))
        {
            // The acknowledgement was lost. The message is redelivered, and the handlers
            // deduplicate it.
            ct.ThrowIfCancellationRequested();
        }
    }

    private async Task SendAsync(CancellationToken ct)
    {
        await foreach (MqttApplicationMessage message in
            _leaving.Reader.ReadAllAsync(ct).ConfigureAwait(false))
        {
            await SendAsync(message, ct).ConfigureAwait(false);
            Refill();
        }
    }

    private void Refill()
    {
        lock (_backlogGate)
        {
            while (_backlog is not null && _leaving.Reader.Count < BrokerLimits.BacklogQueuedMax)
            {
                if (!_backlog.MoveNext() || !TryPublish(_backlog.Current))
                {
                    _backlog = null;
                }
            }
        }
    }

    private async Task SendAsync(MqttApplicationMessage message, CancellationToken ct)
    {
        while (true)
        {
            await _connected.Task.WaitAsync(ct).ConfigureAwait(false);
            Task lost = _lost.Task;
            try
            {
                await _client.PublishAsync(message, ct).ConfigureAwait(false);
                return;
            }
            catch (Exception failed) when (IsTransport(failed))
            {
                ct.ThrowIfCancellationRequested();
                await Task.WhenAny(lost, Task.Delay(BrokerLimits.WorkerRetryMin, _wall, ct))
                    .ConfigureAwait(false);
            }
        }
    }

    private sealed record Given(MqttApplicationMessageReceivedEventArgs Args, int Connection);
}

/// <summary>The log messages about an external broker.</summary>
internal static partial class BrokerLog
{
    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Worker} is not connected to the external MQTT broker and will retry: {Why}")]
    public static partial void Lost(ILogger logger, string worker, string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The broker's certificate expires soon and could not be renewed: {Why}")]
    public static partial void NotRenewed(ILogger logger, string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Device} is revoked but may still be connected to the broker. Reload the broker "
            + "to disconnect it. Cause: {Why}")]
    public static partial void NotDisconnected(ILogger logger, string device, string why);
}

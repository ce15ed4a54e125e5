using MQTTnet;
using MQTTnet.Protocol;
using Tomada.DeviceApi;
using Tomada.Node.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// A broker that is run elsewhere. It keeps devices apart by its own rules; what it cannot enforce
/// is looked at here, message by message. A few workers share the devices' messages between them
/// and acknowledge each when it is on disk.
/// </summary>
public sealed class ExternalBroker : DeviceBroker
{
    private readonly ExternalBrokerOptions _options;
    private readonly DeviceRegistry _registry;
    private readonly MosquittoFiles _files;
    private readonly ILogger _logger;
    private readonly string _root;
    private readonly BrokerWorker[] _workers;
    private readonly PeriodicTimer _renewal;
    private readonly Task _renewing;

    private ExternalBroker(
        ExternalBrokerOptions options, DeviceRegistry registry, MosquittoFiles files,
        string idPrefix, DeviceLog log,
        Func<NodeBody> describeNode, TimeProvider wall, ILogger logger)
        : base(describeNode, wall)
    {
        _options = options;
        _files = files;
        _registry = registry;
        _logger = logger;
        _root = $"{DeviceAddress.Root}{registry.Company}/";
        string filter = $"$share/{options.Group}/{_root}+/+/up/#";
        Intake intake = new(Read, log, new PacedArrivals(Arrivals.Writer, wall), Gate);
        _workers =
        [
            .. Enumerable.Range(1, options.Workers).Select(number => new BrokerWorker(
                options, $"{idPrefix}-{number}", filter, intake, wall, logger,
                number == 1 ? AnnounceNode : null)),
        ];
        registry.TokensReplace = true;
        registry.OnChanged = OnChanged;
        _renewal = new PeriodicTimer(BrokerLimits.RenewalLook, wall);
        _renewing = RenewAsync();
    }

    public override string Address => _options.Address.ToString();

    public override bool KeepsOrder => _workers.Length == 1;

    internal override bool KnowsWhoIsConnected => false;

    internal override bool IsIdle => _workers.All(each => each.IsIdle);

    /// <summary>
    /// Connects in the background and again for ever: a node whose broker is down still takes part
    /// in the ledger. What Mosquitto reads of the devices is kept in the data directory.
    /// </summary>
    public static ExternalBroker Start(
        ExternalBrokerOptions options, string dataDirectory, DeviceRegistry registry,
        DeviceLog log,
        Func<NodeBody> describeNode, TimeProvider wall, ILogger logger)
    {
        string folder = Path.Combine(dataDirectory, MosquittoFiles.FolderName);
        string idPrefix = WorkerIds.PrefixOf(registry.Company, options.Group, folder);
        MosquittoFiles files = new(folder, registry.Authority, wall);
        files.Begin(registry.Credentials);
        ExternalBroker broker =
            new(options, registry, files, idPrefix, log, describeNode, wall, logger);
        foreach (BrokerWorker worker in broker._workers)
        {
            worker.Start();
        }

        return broker;
    }

    /// <summary>Ends when every worker is connected.</summary>
    public Task WaitUntilConnectedAsync(CancellationToken ct) =>
        Task.WhenAll(_workers.Select(each => each.Connected)).WaitAsync(ct);

    public override void AnnounceNode()
    {
        ILookup<BrokerWorker, DeviceAddress> devices = Devices().ToLookup(WorkerOf);
        foreach (BrokerWorker worker in _workers)
        {
            // The list is read later, when a device may have been revoked.
            worker.PublishAll(devices[worker].Where(_registry.IsEnrolled)
                .Select(device => Encode(device, DescribeNode())));
        }
    }

    public override async ValueTask DisposeAsync()
    {
        Array.ForEach(_workers, each => each.PublishAll([]));
        NodeBody goodbye = DescribeNode() with { Online = false };
        foreach (DeviceAddress device in Devices())
        {
            TrySend(device, Encode(device, goodbye));
        }

        _renewal.Dispose();
        await _renewing.ConfigureAwait(false);
        await Task.WhenAll(_workers.Select(each => each.DisposeAsync().AsTask()))
            .ConfigureAwait(false);
        Arrivals.Writer.TryComplete();
    }

    internal override IEnumerable<HealthFinding> CheckHealth()
    {
        int lost = _workers.Count(each => each.Probe() > HealthLimits.Grace);
        if (lost > 0)
        {
            yield return new(
                HealthCodes.BrokerLost,
                "",
                $"The MQTT broker at {Address} does not respond on {lost} of {_workers.Length} "
                + "connections, so devices may not reach this node. Check the broker and "
                + "mqtt.external in tomada.json.");
        }
    }

    /// <summary>
    /// Whether the device hears it is not known: who sends a command sends it again.
    /// </summary>
    protected override bool TrySend(DeviceAddress to, Outgoing message) =>
        WorkerOf(to).TryPublish(message);

    /// <summary>A Mosquitto of this machine shows a certificate that this node makes.</summary>
    private async Task RenewAsync()
    {
        do
        {
            try
            {
                _files.RenewCertificate();
            }
            catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
            {
                BrokerLog.NotRenewed(_logger, failed.Message);
            }
        }
        while (await _renewal.WaitForNextTickAsync().ConfigureAwait(false));
    }

    private IEnumerable<DeviceAddress> Devices() =>
        _registry.Credentials.Select(each => each.Device).Distinct();

    /// <summary>One worker speaks to a device, so that it hears things in their order.</summary>
    private BrokerWorker WorkerOf(DeviceAddress device)
    {
        uint hash = 0;
        foreach (char each in device.User)
        {
            hash = unchecked((hash * 31) + each);
        }

        return _workers[hash % (uint)_workers.Length];
    }

    private void OnChanged(CredentialChange change)
    {
        _files.Apply(change);
        if (change is CredentialChange.Revoked)
        {
            // Nothing is left there for whoever has the name next.
            WorkerOf(change.Device).TryPublish(new Outgoing(
                change.Device.DownPrefix + new DownTopic.Node().Path, [], Retained: true));
            _ = DisconnectAsync(change.Device);
        }
        else
        {
            TrySend(change.Device, Encode(change.Device, DescribeNode()));
        }
    }

    /// <summary>
    /// A connection with the device's own client id ends the one that it has; by then the broker
    /// lets it in no more.
    /// </summary>
    private async Task DisconnectAsync(DeviceAddress device)
    {
        using IMqttClient client = new MqttClientFactory().CreateMqttClient();
        try
        {
            await client.ConnectAsync(
                BrokerWorker.OptionsFor(_options, device.User).WithCleanStart(true).Build())
                .ConfigureAwait(false);
            await client.DisconnectAsync().ConfigureAwait(false);
        }
        catch (Exception failed) when (BrokerWorker.IsTransport(failed))
        {
            // The node hears and tells the device nothing any more, connected or not.
            BrokerLog.NotDisconnected(_logger, device.User, failed.Message);
        }
    }

    /// <summary>
    /// What is refused is counted: the broker has acknowledged it, and nobody can be told.
    /// </summary>
    private Received? Read(MqttApplicationMessage message, out byte[] payload)
    {
        Refusal? refusal = Read(message, out Received? received, out payload);
        if (refusal is null)
        {
            NoteRoute(received!);
            BrokerMetrics.Received(received!.Topic.GetType().Name);
        }
        else
        {
            BrokerMetrics.Refused(refusal.Reason);
        }

        return message.Retain && received is not null
            ? received with { IsRetained = true }
            : received;
    }

    private Refusal? Read(
        MqttApplicationMessage message, out Received? received, out byte[] payload)
    {
        received = null;
        payload = [];
        string[] parts = message.Topic.StartsWith(_root, StringComparison.Ordinal)
            ? message.Topic[_root.Length..].Split('/', 3)
            : [];
        if (parts.Length != 3
            || !DeviceAddress.TryParseUser(
                _registry.Company, $"{parts[0]}/{parts[1]}", out DeviceAddress? device))
        {
            return new(
                MqttPubAckReasonCode.TopicNameInvalid, "topic",
                $"topic: expected a topic under {_root}kind/id/up/");
        }

        return _registry.LoginOf(device!) is { } login
            ? MessageReader.Read(Publication.Of(message), login, out received, out payload)
            : new(
                MqttPubAckReasonCode.NotAuthorized, "revoked", "the device has no credential");
    }
}

using System.Net;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>One company of the demo: its data directory and its processes.</summary>
public sealed class DemoCompany : IAsyncDisposable
{
    private readonly string _logFolder;
    private readonly Lock _gate = new();
    private readonly List<ChildProcess> _devices = [];
    private ChildProcess? _node;
    private NodeEndpoints? _bound;
    private volatile bool _isStopped;

    public DemoCompany(CompanyId id, string name, string folder)
    {
        Id = id;
        Name = name;
        Folder = Path.Combine(folder, id.Value);
        _logFolder = folder;
    }

    public CompanyId Id { get; }

    public string Name { get; }

    public string Folder { get; }

    public string DataDirectory { get => field ?? Path.Combine(Folder, "node"); init; }

    public NodeEndpoints Endpoints => _bound = NodeEndpoints.TryLoad(DataDirectory)
        ?? throw UserException.Failed(
            $"The node of {Name} is not running: {NodeEndpoints.FileName} is missing.");

    public ControlClient Control => field ??= ControlClient.Open(DataDirectory);

    public PublicClient Public => field ??= PublicClient.ForSimulation(Endpoints);

    /// <summary>Whether the node's process runs.</summary>
    public bool IsRunning
    {
        get
        {
            lock (_gate)
            {
                return _node?.HasExited == false;
            }
        }
    }

    /// <summary>Whether the node runs, and has caught up if it was restarted.</summary>
    public bool IsUp => IsRunning && !_isStopped;

    public void MarkCaughtUp() => _isStopped = false;

    /// <summary>Writes the configuration, which contains no peer address, and the keys.</summary>
    public void Init(
        NetworkConfig network, MulticastConfig multicast, bool hasMetrics = false,
        Func<NodeConfig, NodeConfig>? change = null)
    {
        IPEndPoint any = new(IPAddress.Loopback, 0);
        NodeConfig config = new(
            Id,
            Name,
            network,
            multicast,
            new ListenConfig(any),
            new MqttConfig(MqttMode.Embedded, any),
            new ListenConfig(any),
            new ListenConfig(any),
            Metrics: hasMetrics ? new ListenConfig(any) : null);
        (change?.Invoke(config) ?? config).Save(DataDirectory);
        NodeKeys.Create(DataDirectory, Id, TimeProvider.System).Dispose();
    }

    private void KeepPorts()
    {
        // A node that someone else has stopped has removed its file.
        NodeEndpoints bound = NodeEndpoints.TryLoad(DataDirectory) ?? _bound ?? Endpoints;
        NodeConfig config = NodeConfig.LoadFile(DataDirectory);

        NodeConfig kept = config with
        {
            Peer = new ListenConfig(IPEndPoint.Parse(bound.Peer!)),
            Mqtt = config.Mqtt with { Listen = IPEndPoint.Parse(bound.Mqtt!) },
            Http = new ListenConfig(IPEndPoint.Parse(bound.Http!)),
            Control = new ListenConfig(IPEndPoint.Parse(bound.Control!)),
        };
        kept.Save(DataDirectory);
    }

    /// <param name="isBehind">Whether it is not up until <see cref="MarkCaughtUp"/>.</param>
    public void StartNode(bool isBehind = false)
    {
        _isStopped |= isBehind;
        StartNode(null, []);
    }

    /// <summary>Starts the node with another build's program, or with more variables.</summary>
    public void StartNode(string? program, IEnumerable<KeyValuePair<string, string>> variables) =>
        _node = ChildProcess.StartBuild(
            program, variables, Path.Combine(_logFolder, $"{Id}-node.log"),
            "node", "--data", DataDirectory);

    /// <exception cref="UserException">One of the company's processes has exited.</exception>
    public void RequireRunning()
    {
        lock (_gate)
        {
            if (_devices.Prepend(_node).FirstOrDefault(each => each?.HasExited == true) is { } dead)
            {
                throw DemoWorld.Failure(
                    $"A process of {Name} exited unexpectedly. Its log is "
                    + $"{Path.GetRelativePath(_logFolder, dead.LogFile)}.");
            }
        }
    }

    public ChildProcess NodeProcess => _node!;

    /// <summary>The process id of the node.</summary>
    public int NodeProcessId => _node!.Id;

    /// <summary>Resident memory of the node, in bytes.</summary>
    public long NodeMemory()
    {
        using System.Diagnostics.Process process =
            System.Diagnostics.Process.GetProcessById(_node!.Id);
        return process.WorkingSet64;
    }

    /// <summary>SIGKILL to the node; its devices live on.</summary>
    public async Task KillNodeAsync()
    {
        ChildProcess? node;
        lock (_gate)
        {
            (node, _node, _isStopped) = (_node, null, true);
        }

        if (node is null)
        {
            return;
        }

        await node.KillAsync();
        await node.DisposeAsync();
        // The devices know these ports, so the restarted node must use them again.
        KeepPorts();
        // A killed node leaves a stale file behind.
        File.Delete(Path.Combine(DataDirectory, NodeEndpoints.FileName));
    }

    /// <summary>Creates a sign-in link for the driver app.</summary>
    public async Task<Uri> LinkAsync(string car, CancellationToken stop) => DriverLink.Of(
        Public.Address, Id, car,
        (await Control.TokenAsync(new("car", car, SameDriver: true), stop)).Secret);

    /// <summary>Submits and requires that the rules accept it.</summary>
    public Task<SubmitAnswer> SubmitAsync(Body body, Latencies latencies, CancellationToken stop) =>
        latencies.MeasureAsync(() => SubmitAsync(body, stop));

    /// <summary>Does the same without recording the time.</summary>
    public async Task<SubmitAnswer> SubmitAsync(Body body, CancellationToken stop)
    {
        SubmitAnswer answer = await Control.SubmitAsync(body, stop);
        return answer.Outcome == nameof(OutcomeCode.Applied)
            ? answer
            : throw UserException.Failed(
                $"The ledger rejected {body.Kind} from {Name}: {answer.Message()}");
    }

    /// <summary>Starts a process of the company's devices.</summary>
    public ChildProcess StartDevices(
        string command, string configFile, params ReadOnlySpan<string> more) => Adopt(
        ChildProcess.Start(
            Path.ChangeExtension(configFile, ".log"), [command, "--config", configFile, .. more]));

    /// <summary>Watches a device process, and ends it together with the company.</summary>
    public ChildProcess Adopt(ChildProcess devices)
    {
        lock (_gate)
        {
            _devices.Add(devices);
        }

        return devices;
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_devices.Select(each => each.DisposeAsync().AsTask()));
        if (_node is not null)
        {
            await _node.DisposeAsync();
        }
    }
}

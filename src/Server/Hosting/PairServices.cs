using System.Diagnostics.Metrics;
using System.Net;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.DriverApp;
using Tomada.Node.Following;
using Tomada.Node.Handlers;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Hosting.Follower;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Node.Telemetry;
using Tomada.Primitives;

namespace Tomada.Node.Hosting;

/// <summary>Runs a node that has a standby: as the voter, or as a follower of the voter.</summary>
internal sealed class PairServices(
    NodeSettings settings, ILoggerFactory logs, Action<IServiceProvider>? started) : IDisposable
{
    private const long HourMs = 3_600_000;

    private static readonly TimeSpan s_drainPoll = TimeSpan.FromMilliseconds(10);

    private readonly HttpClient _public = new(HttpHandlers.Direct());

    private NodeSettings _next = settings with
    {
        TakesOver = false,
        IsFirstOfPair = !File.Exists(Path.Combine(settings.DataDirectory, RoleFile.FileName))
            && !File.Exists(Path.Combine(settings.DataDirectory, InstanceFile.FileName)),
    };

    private Func<PairStatus> _status = null!;
    private volatile Func<HealthAnswer>? _standbyHealth;

    public async Task RunAsync(StandbyConfig config, CancellationToken stop)
    {
        string directory = settings.DataDirectory;
        PairHost host = new(
            VoteAsync,
            FollowAsync,
            () => NodeStore.OpenFile(
                directory, NodeHost.Extensions, logs.CreateLogger<NodeStore>()),
            record => LocalRestore.Finish(directory, record))
        {
            DescribeHealth = () => _standbyHealth?.Invoke()
                ?? new(settings.Config.Company.Value, Started: false, Ready: false, [], [], []),
        };
        using PairNode node =
            new(directory, config, host, settings.Clock, logs.CreateLogger<PairNode>());
        _status = node.Describe;
        using Meter meter = new(NodeMetrics.MeterName);
        NodeGauges.PublishSeconds(
            meter, "tomada.standby.lag", () => settings.Clock.GetUtcNow() - _status().DataUntil,
            "Age of the standby's copy of the local data.");
        await node.RunAsync(settings.TakesOver, stop);
    }

    public void Dispose() => _public.Dispose();

    private async Task DrainAsync(
        NodePhase phase, DeviceHandlers devices, LedgerClient ledger, CancellationToken stop)
    {
        phase.IsHandingOver = true;
        devices.Broker.Gate.Close();

        // One look can fall between a handler's input and its submission.
        for (int idle = 0; idle < 3; idle = devices.IsIdle && !ledger.IsAwaited ? idle + 1 : 0)
        {
            await Task.Delay(s_drainPoll, settings.Clock, stop);
        }
    }

    private Task VoteAsync(Action<Voter> serves, CancellationToken stop)
    {
        NodeSettings own = _next;
        _next = _next with { Warm = null, IsFirstOfPair = false };
        return NodeHost.RunVoterAsync(
            own,
            logs,
            services =>
            {
                started?.Invoke(services);
                serves(VoterOf(services));
            },
            stop);
    }

    private async Task FollowAsync(
        PairClient active, Action<NodeStore> opened, CancellationToken stop)
    {
        NodeConfig config = settings.Config;
        using DriverCheck drivers = new(active);
        FollowerOptions options = new(settings.DataDirectory, [active.Address])
        {
            Listen = config.Http.Listen,
            Metrics = config.Metrics?.Listen,
            KeepBlocksFor = config.KeepBlocksFor,
            TrustedProxies = config.TrustedProxies ?? [],
            Postgres = config.Postgres,
            Connect = _ => active.CreateHandler(),
            IsDriverAsync = drivers.AskAsync,
            IsCompanyDirectory = true,
        };
        _next = _next with
        {
            Warm = await FollowerHost.RunAsync(options, settings.Clock, logs, Started, stop),
        };
        _standbyHealth = null;

        void Started(IServiceProvider all)
        {
            opened(all.GetRequiredService<NodeStore>());
            all.GetRequiredService<HealthSources>().Add(CheckStandby);
            HealthMonitor monitor = all.GetRequiredService<HealthMonitor>();
            FollowerTelemetryFeature follower = all.GetRequiredService<FollowerTelemetryFeature>();
            _standbyHealth = () => HealthReport.DescribeStandby(
                config.Company, monitor, follower.ListNotReady() is []);
        }
    }

    private IEnumerable<HealthFinding> CheckStandby() => _status().Problem is { } problem
        ? [new(HealthCodes.StandbyNotReady, "", $"The standby is not ready. {problem}")]
        : [];

    private Voter VoterOf(IServiceProvider all)
    {
        LedgerClient ledger = all.GetRequiredService<LedgerClient>();
        DeviceHandlers devices = all.GetRequiredService<DeviceHandlers>();
        NodePhase phase = all.GetRequiredService<NodePhase>();
        NodeKeys keys = all.GetRequiredService<NodeKeys>();
        DriverAppService drivers = all.GetRequiredService<DriverAppService>();
        IPEndPoint http = HttpServer.LocalOf(
            IPEndPoint.Parse(all.GetRequiredService<DataDirectoryFeature>().Endpoints.Http!));
        return new Voter(
            all.GetRequiredService<NodeStore>(),
            all.GetRequiredService<HealthSources>(),
            stop => DrainAsync(phase, devices, ledger, stop),
            async (path, stop) => DriverCheck.Respond(path, drivers.IsDriverOf)
                ?? await GetAsync(new Uri($"http://{http}{path}"), ledger, keys, stop),
            all.GetRequiredService<Supervisor>().Stopping);
    }

    /// <summary>The active node signs the reader token, so that a standby signs nothing.</summary>
    private async Task<HttpResponseMessage> GetAsync(
        Uri address, LedgerClient ledger, NodeKeys keys, CancellationToken stop)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, address);
        LedgerState state = ledger.State;
        Timestamp expires = new(((ledger.WallNow().UnixMs / HourMs) + 2) * HourMs);
        request.Headers.Authorization = new(
            "Bearer",
            new ReaderToken(state.Network, keys.IdentityKey, expires).Sign(keys.SignIdentity));
        return await _public.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop);
    }
}

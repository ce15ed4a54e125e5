using System.Net;
using Tomada.Api;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Control.Chargers;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Stations;
using Tomada.Node.Storage;
using Tomada.Replication;

namespace Tomada.Node.Hosting;

/// <summary>
/// One company's process: everything is made here, in this order, and ends in the reverse.
/// </summary>
public static partial class NodeHost
{
    /// <summary>The public log, and the desks.</summary>
    private const int BlockFollowers = 2;

    /// <summary>Runs the node of a data directory until stopped.</summary>
    /// <param name="dataDirectory">Written by <c>tomada init</c>.</param>
    /// <param name="stop">Stops it.</param>
    /// <exception cref="DataDirectoryException">The directory is wrong, or another process uses
    /// it.</exception>
    /// <exception cref="StoreFailedException">A write failed: the node must not go on.</exception>
    public static async Task RunAsync(string dataDirectory, CancellationToken stop)
    {
        if (!NodeConfig.TryLoad(dataDirectory, out NodeConfig? config, out string? why))
        {
            throw new DataDirectoryException(why);
        }

        using ILoggerFactory logs = LoggerFactory.Create(logging => logging
            .AddSimpleConsole(console => console.SingleLine = true)
            .SetMinimumLevel(LogLevel.Information));
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        // The gateway outlives restarts of the other services, so charging stations stay connected.
        Task gateway = config.Ocpp is { } ocpp
            ? new EmbeddedGateway(dataDirectory, ocpp.Listen, logs.CreateLogger("Tomada.Node.Ocpp"))
                .RunAsync(ending.Token)
            : Task.CompletedTask;
        try
        {
            await RunServicesAsync(dataDirectory, config, logs, stop);
        }
        finally
        {
            await ending.CancelAsync();
            await gateway.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task RunServicesAsync(
        string dataDirectory, NodeConfig config, ILoggerFactory logs, CancellationToken stop)
    {
        // Connections and desks hold the identity and the TLS key: with another one all open anew,
        // where they were, for devices know those addresses. So they do far behind the others: a
        // start takes up a snapshot, and nobody in the node has to be told of a jump.
        SnapshotLook look = SnapshotLook.Default;
        while (await RunOnceAsync(dataDirectory, config, look, logs, stop) is { } bound)
        {
            config = config.ListeningAt(bound);
            look = SnapshotLook.After(TimeProvider.System);
        }
    }

    /// <summary>
    /// Runs until stopped; where it listened, when the node must open anew.
    /// </summary>
    private static async Task<NodeEndpoints?> RunOnceAsync(
        string dataDirectory, NodeConfig config, SnapshotLook look,
        ILoggerFactory logs, CancellationToken stop)
    {
        using NodeKeys keys = NodeKeys.Load(dataDirectory);
        using NodeStore store = NodeStore.Open(dataDirectory, DeviceService.StoreExtension);
        // A killed process leaves its addresses behind; nobody listens there any more.
        NodeEndpoints.Remove(dataDirectory);
        using CounterTotals totals = new();
        using NodeMetrics metrics = new();
        TellSalvaged(store, logs);
        await using PeerNetwork peers = await PeerNetwork.StartAsync(
            config, keys, store, TimeProvider.System, logs.CreateLogger<PeerNetwork>(), stop);
        NodeStatus status = new(config.Company, metrics, totals);
        status.Reachable = () => status.Desk is null
            ? peers.Connected.Select(each => each.Member.Company)
            : peers.Reachable;
        NetworkActions network = new(config, keys, store, peers, TimeProvider.System);
        status.Network = network;
        await using WebApplication control = await ControlServer.StartAsync(
            config.Control.Listen, dataDirectory, status,
            logs.CreateLogger("Tomada.Node.Staff"), stop);
        NodeEndpoints endpoints = new(
            peers.EndPoint.ToString(), HttpServer.EndPointOf(
                control, config.Control.Listen).ToString(), null, null);
        endpoints.Save(dataDirectory);
        try
        {
            await using FoundingService founding = FoundingService.Start(
                PlanOf(config.Network),
                peers,
                keys,
                store,
                TimeProvider.System,
                logs.CreateLogger<FoundingService>());
            network.Opens(founding);
            Genesis genesis = await founding.Founded.WaitAsync(stop);
            return await RunMemberAsync(
                new Member(dataDirectory, config, keys, store, metrics, peers, logs, look),
                founding,
                genesis,
                status,
                endpoints,
                stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Being stopped is how a node ends.
            return null;
        }
        finally
        {
            NodeEndpoints.Remove(dataDirectory);
        }
    }

    private static async Task<NodeEndpoints?> RunMemberAsync(
        Member member,
        FoundingService founding,
        Genesis genesis,
        NodeStatus status,
        NodeEndpoints endpoints,
        CancellationToken stop)
    {
        ReplicationLoop loop = OpenLoop(member, genesis);
        LedgerClient desk = loop.Desk;
        desk.ExpectFollowers(BlockFollowers);
        member.Peers.EnterNetwork(genesis.NetworkId, () => desk.State);
        status.Runs(loop, member.Store);
        await loop.SyncAsync(stop);
        status.Network?.Runs(desk);
        MembershipService membership = new(
            desk,
            member.Config,
            member.Keys,
            loop.LostKey,
            member.Peers,
            TimeProvider.System,
            member.Logs.CreateLogger<MembershipService>());
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        await using DeviceService devices = await DeviceService.StartAsync(
            member.Config, member.DataDirectory, loop, member.Store,
            member.Logs.CreateLogger<DeviceService>(), ending.Token);
        await using PublicApiHost api = await PublicApiHost.StartAsync(
            member.Config.Http.Listen, desk, member.Store, loop.Log,
            member.Metrics, TimeProvider.System,
            live: new LiveSources(
                devices.ShownAsync, () => loop.Outlooks.View, TimeProvider.System),
            drivers: new DriverSide(devices.Roads, devices.ServeOn),
            heardOf: member.Peers.ProgramOf,
            isDeciding: () => loop.PendingCount > 0,
            stop: ending.Token);
        status.DevicesRun(devices.ForOperator);
        NodeEndpoints bound = endpoints with
        { Http = api.Endpoint.ToString(), Mqtt = devices.Address };
        bound.Save(member.DataDirectory);
        status.Explorer = PageAddress.Of(api.Endpoint);
        TellPage(member.Logs, status.Explorer);
        Task newKeys = membership.RunAsync(ending.Token);
        Task ended = await EndOfFirstAsync(
            [
                loop.RunAsync(ending.Token),
                devices.RunAsync(ending.Token),
                loop.Outlooks.RunAsync(devices.ShownAsync, ending.Token),
                .. WatchOverVotes(loop, member.Logs, ending.Token),
                PublishPage(member, loop, api.Endpoint, ending.Token),
                .. KeepLess(member, loop, ending.Token),
                newKeys,
            ],
            [founding.Completion, member.Store.Failed, loop.FarAhead],
            ending);
        return ended == newKeys || ended == loop.FarAhead ? bound : null;
    }

    private static ReplicationLoop OpenLoop(Member member, Genesis genesis) =>
        ReplicationLoop.Open(
            genesis,
            member.Config.Company,
            member.Keys,
            member.Store,
            member.Peers,
            TimeProvider.System,
            member.Logs.CreateLogger<ReplicationLoop>(),
            member.Metrics,
            look: member.Look.InNetworkOf(
                TimeProvider.System.GetUtcNow() - genesis.Draft.Time.ToDateTimeOffset(),
                TimeProvider.System));

    private static Task PublishPage(
        Member member, ReplicationLoop loop, IPEndPoint bound, CancellationToken stop) =>
        new PagePublisher(
            loop.Desk,
            PageAddress.Published(member.Config, bound, member.Peers.EndPoint),
            () => loop.NetworkHeight,
            TimeProvider.System,
            member.Logs.CreateLogger<PagePublisher>()).RunAsync(stop);

    private static Task[] KeepLess(Member member, ReplicationLoop loop, CancellationToken stop) =>
        member.Config.KeepBlocksFor is { } time
            ?
            [
                new OldBlocks(
                    loop.Desk,
                    member.Store,
                    loop.Log,
                    time,
                    TimeProvider.System,
                    member.Logs.CreateLogger<OldBlocks>()).RunAsync(stop),
            ]
            : [];

    private static Task[] WatchOverVotes(
        ReplicationLoop loop, ILoggerFactory logs, CancellationToken stop) =>
    [
        loop.LostKey.RunAsync(
            loop.Desk, () => loop.NetworkHeight, TimeProvider.System, stop),
        new EvidenceReporter(
            loop.Desk,
            loop.Evidence,
            loop.Log.Store,
            TimeProvider.System,
            logs.CreateLogger<EvidenceReporter>()).RunAsync(stop),
    ];

    /// <summary>
    /// Each runs until stopped: the first that ends has failed, and the node with it, but for those
    /// that end when the node must open anew.
    /// </summary>
    private static async Task<Task> EndOfFirstAsync(
        Task[] work, Task[] others, CancellationTokenSource ending)
    {
        try
        {
            Task ended = await Task.WhenAny([.. work, .. others]);
            await ended;
            return ended;
        }
        finally
        {
            // The others end when they are disposed, not by this token: who waited for them here
            // would wait for ever, and a node that failed would never exit.
            await ending.CancelAsync();
            await Task.WhenAll(work).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static FoundingPlan PlanOf(NetworkConfig network) =>
        new(
            network.Name,
            network.Founders,
            Rules.Default,
            network.Simulated,
            network.FounderKeys);

    private static void TellSalvaged(NodeStore store, ILoggerFactory logs)
    {
        if (store.Salvaged is { } salvaged)
        {
            ILogger logger = logs.CreateLogger<NodeStore>();
            LogSalvaged(logger, salvaged.Why, salvaged.Folder, salvaged.Rows);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "node.db was malformed ({Why}). It lies in {Folder}; {Rows} rows were taken "
            + "over, blocks that are missing come from the peers, and the voting key counts as "
            + "lost.")]
    private static partial void LogSalvaged(
        ILogger logger, string why, string folder, long rows);

    private static void TellPage(ILoggerFactory logs, Uri address)
    {
        ILogger logger = logs.CreateLogger<PublicApiHost>();
        LogPage(logger, address);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The network's page: {Address}")]
    private static partial void LogPage(ILogger logger, Uri address);

    private sealed record Member(
        string DataDirectory,
        NodeConfig Config,
        NodeKeys Keys,
        NodeStore Store,
        NodeMetrics Metrics,
        PeerNetwork Peers,
        ILoggerFactory Logs,
        SnapshotLook Look);
}

using System.Collections.Immutable;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>The one way to start a network. It owns its nodes and their data directories.</summary>
/// <param name="founders">The number of companies that create the network.</param>
/// <param name="clock">The clock of the nodes in the test process; null for the machine's.</param>
internal sealed class TestNetwork(int founders, TestClock? clock = null) : IAsyncDisposable
{
    private const string Name = "test";

    // Busy nodes that begin no step for this many polls are waiting for the clock.
    private const int StalledPolls = 7;

    // The hash is slow by design, so all networks share it. Without multicast they never meet.
    private static readonly Lazy<InvitationHash> s_code =
        new(() => InvitationHash.Of(Name, "abra-te-sesamo"));

    // A node makes the block once every clock has passed the heartbeat.
    private static readonly TimeSpan s_heartbeatDelay = TimeSpan.FromSeconds(10);

    private readonly List<TestNode> _nodes = [];
    private ImmutableArray<HostPort> _seeds = [];

    /// <summary>A temporary folder that holds the data directories.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("tomada-network-").FullName;

    /// <summary>Returns br-aaa for 0, br-bbb for 1, and so on.</summary>
    public static CompanyId CompanyAt(int index) =>
        CompanyId.Parse($"br-{new string((char)('a' + index), 3)}");

    /// <summary>Starts nodes together, and waits until all are ready.</summary>
    public static async Task StartAsync(IReadOnlyList<TestNode> nodes, CancellationToken stop)
    {
        foreach (TestNode node in nodes)
        {
            node.Launch();
            if (node is InProcessNode && node != nodes[^1])
            {
                // The next node has this one as a seed, and would back off if it came too early.
                await node.WatchAsync(
                    () => Task.FromResult(node.Addresses?.Peer is not null), "to listen", stop);
            }
        }

        await ReadyAsync(nodes, stop);
    }

    /// <summary>Waits until all nodes are ready, and fails at once if one of them exits.</summary>
    public static Task ReadyAsync(IReadOnlyList<TestNode> nodes, CancellationToken stop) =>
        Eventually.WithinAsync(
            Eventually.Timeout, () => WhyNotReadyAsync(nodes, stop), why => why is null,
            "the nodes to be ready", stop);

    /// <summary>Starts all added nodes, and waits until they are ready.</summary>
    public Task StartAsync(CancellationToken stop) => TickDuringAsync(StartAsync(_nodes, stop));

    /// <summary>
    /// Waits until the running nodes have the same blocks and nothing to do: no busy worker, queued
    /// input, queued write or pending transaction. The test clock moves only if work waits for it.
    /// </summary>
    public Task SettleAsync()
    {
        (long steps, int unchanged, bool wasIdle) = (-1, 0, false);
        return Eventually.UntilAsync(Poll, busy => busy is null, "the nodes to become idle");

        // Two idle polls are needed, because a message between nodes is in no queue.
        string? Poll()
        {
            InProcessNode[] nodes = [.. _nodes.OfType<InProcessNode>().Where(x => x.IsStarted)];
            Assert.All(nodes, each => Assert.Null(each.Failure));
            string[] busy = [.. nodes.SelectMany(each => each.Tasks.ListBusy())];
            bool isIdle = busy is [] && nodes.DistinctBy(x => x.Ledger.State.Height).Count() <= 1;
            long now = nodes.Sum(each => each.Tasks.Steps + each.Ledger.State.Height);
            (unchanged, steps) = (now == steps ? unchanged + 1 : 0, now);
            if (isIdle && wasIdle && unchanged > 0)
            {
                return null;
            }

            wasIdle = isIdle;
            if (!isIdle && unchanged >= StalledPolls)
            {
                clock?.Advance(ReplicationLoop.TickPeriod);
            }

            return $"busy: {string.Join(", ", busy)}";
        }
    }

    /// <summary>
    /// Moves the test clock, and settles before and after. It stops at every heartbeat, because the
    /// ledger would take a longer jump for an outage.
    /// </summary>
    public async Task AdvanceAsync(TimeSpan by)
    {
        await SettleAsync();
        do
        {
            TimeSpan step = UntilHeartbeat() is { } next && next < by ? next : by;
            clock!.Advance(step);
            await SettleAsync();
            by -= step;
        }
        while (by > TimeSpan.Zero);
    }

    private TimeSpan? UntilHeartbeat() =>
        _nodes.OfType<InProcessNode>().FirstOrDefault(each => each.IsStarted)?.Ledger is { } ledger
        && ledger.State.NextHeartbeat is { } due && due.Plus(s_heartbeatDelay) > ledger.Now()
            ? due.Plus(s_heartbeatDelay).Since(ledger.Now())
            : null;

    /// <summary>
    /// Lets the test clock run at about real speed until a task ends. A start needs that, and so
    /// does any request that waits for a timer.
    /// </summary>
    public async Task TickDuringAsync(Task task)
    {
        if (clock is not null)
        {
            await Eventually.UntilAsync(() =>
            {
                clock.Advance(task.IsCompleted ? TimeSpan.Zero : ReplicationLoop.TickPeriod);
                return task.IsCompleted;
            });
        }

        await task;
    }

    /// <summary>Adds the next company with a node in the test process.</summary>
    public InProcessNode Add(Func<NodeConfig, NodeConfig>? configure = null) =>
        Own(new InProcessNode(CreateData(configure), clock));

    /// <summary>Adds any kind of node, to be started and disposed with the others.</summary>
    public T Own<T>(T node)
        where T : TestNode
    {
        _nodes.Add(node);
        return node;
    }

    /// <summary>Writes the next company's data directory, with keys and reserved ports.</summary>
    /// <param name="configure">Changes the configuration.</param>
    /// <param name="hasKeys">False for a standby, which gets its keys from a backup.</param>
    public string CreateData(Func<NodeConfig, NodeConfig>? configure = null, bool hasKeys = true)
    {
        CompanyId company = CompanyAt(_seeds.Length);
        string data = Path.Combine(Folder, $"node-{_seeds.Length}");
        NodeConfig config = new(
            company, $"Company {company.PartyId}", new(Name, null, s_code.Value, founders, true),
            null, new(Ports.ReserveAddress()), new(MqttMode.Embedded, Ports.ReserveAddress()),
            new(Ports.ReserveAddress()), new(Ports.ReserveAddress()),
            _seeds.IsEmpty ? null : _seeds);
        config = configure?.Invoke(config) ?? config;
        config.Save(data);
        if (hasKeys)
        {
            NodeKeys.Create(data, config.Company, TimeProvider.System).Dispose();
        }

        _seeds = _seeds.Add(HostPort.Parse(config.Peer.Listen.ToString()));
        return data;
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await Task.WhenAll(_nodes.Select(each => each.DisposeAsync().AsTask()));
        }
        finally
        {
            if (Environment.GetEnvironmentVariable("TOMADA_KEEP") is null)
            {
                Directory.Delete(Folder, recursive: true);
            }
        }
    }

    private static async Task<string?> WhyNotReadyAsync(
        IReadOnlyList<TestNode> nodes, CancellationToken stop)
    {
        await Task.WhenAll(nodes.Select(each => each.AssertAliveAsync()));
        foreach (TestNode node in nodes)
        {
            if (await node.WhyNotReadyAsync(stop) is { } why)
            {
                return $"{node.Data}: {why}";
            }
        }

        return null;
    }
}

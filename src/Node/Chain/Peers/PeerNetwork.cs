using System.Collections.Immutable;
using System.Net;
using System.Threading.Channels;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Peers.Discovery;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Transport;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers;

/// <summary>
/// The other companies' nodes: found by multicast, seeds and each other, connected by mutual TLS,
/// proven by a handshake.
/// To the rest of the node a peer is "send bytes to company X" and "bytes came from company X".
/// A frame may be lost whenever a stream breaks or a queue overflows; who needs it sends again.
/// </summary>
public sealed class PeerNetwork : IPeerChannel, IAsyncDisposable
{
    /// <summary>The delays after a loop fails unexpectedly.</summary>
    private static readonly Backoff s_retry = new(PeerLimits.BackoffMax, PeerLimits.ResolvePeriod);

    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _gate = new();
    private readonly List<Task> _tasks = [];
    private readonly IncomingQueues _incoming = new();
    private readonly Channel<FoundingFrame> _founding = Channel.CreateBounded<FoundingFrame>(
        new BoundedChannelOptions(PeerLimits.FoundingIncomingMax)
        { FullMode = BoundedChannelFullMode.DropWrite },
        _ => PeerMetrics.FramesDropped(1));

    private readonly MulticastSocket? _multicast;
    private readonly PeerLinks _links;
    private readonly PeerDiscovery _discovery;
    private readonly PeerConnector _connector;
    private readonly LinkRunner _runner;
    private readonly RejectionLog _refusals;
    private readonly Admissions _admissions;
    private readonly PeerWatch _watch;
    private readonly Supervisor? _supervisor;
    private WebApplication? _server;

    private PeerNetwork(
        NodeConfig config, NodeKeys keys, NodeStore store, bool takesOver,
        TimeProvider wall, ILogger<PeerNetwork> log, Supervisor? supervisor)
    {
        _supervisor = supervisor;
        Self = keys.SignedMember(config.Company, config.Name);
        Invitation invitation = new(config.Network);
        _refusals = new RejectionLog(log, wall);
        _links = new PeerLinks(config.Company, _incoming, wall);
        Fence = new Fence(
            store.DataDirectory, takesOver, config.Company, keys, invitation.Tag, _links, wall);
        _multicast = config.Multicast is null ? null : new MulticastSocket(config.Multicast);
        DialFailures failures = new(wall, log);
        _watch = new PeerWatch(config, _links, failures, wall);
        _discovery = new PeerDiscovery(
            config.Advertised, Self, keys, invitation, store, _links, _multicast, _watch, Connect,
            wall, log, _stopping.Token);
        PeerCalls calls = new(config.Company, _links, wall, log, _stopping.Token);
        Calls = calls;
        _runner = new LinkRunner(
            _links,
            new HandshakeExchange(
                Self, keys, invitation, _links, _refusals, Fence,
                () => config.KeepBlocksFor is null && store.Chain.HasAllBlocks()),
            _discovery, _incoming, _founding.Writer, calls, Fence, wall, log, _stopping.Token);
        _admissions = new(wall, _refusals.Connection, _discovery.IsMembers);
        Tunnel = new(keys, _admissions, _runner.RunAsync);
        _connector = new PeerConnector(
            config.Company, keys, _links, _runner.RunAsync, failures, wall, _stopping.Token);
    }

    /// <summary>Where the peer endpoint really listens.</summary>
    public IPEndPoint EndPoint => _discovery.EndPoint;

    /// <summary>
    /// What members send, each in turn, and changes of who is reachable; one reader.
    /// </summary>
    public ChannelReader<PeerEvent> Incoming => _incoming;

    /// <summary>
    /// Members with a live stream now, without this company; none before the network is entered.
    /// </summary>
    public ImmutableSortedSet<CompanyId> Reachable => _links.Reachable;

    /// <summary>Milliseconds to reachable members and back, where they are known.</summary>
    public ImmutableSortedDictionary<CompanyId, int> RoundTripsMs => _links.RoundTripsMs;

    /// <summary>Members that do not answer.</summary>
    public ImmutableSortedSet<CompanyId> Silent => [.. _links.Silent.Select(each => each.Company)];

    /// <inheritdoc/>
    public PeerHeights Heights => _links.Heights;

    /// <summary>Serves the peers that connect at the public URL.</summary>
    internal PeerTunnel Tunnel { get; }

    /// <summary>The health checks of the peers.</summary>
    internal PeerWatch Watch => _watch;

    /// <summary>This company's signed record.</summary>
    public SignedMember Self { get; }

    /// <summary>Keeps stale copies of this node and of its peers off the network.</summary>
    internal Fence Fence { get; }

    /// <summary>Requests and replies between members, outside the ledger.</summary>
    internal IPeerCalls Calls { get; }

    /// <summary>Founding messages that arrived; one reader.</summary>
    internal ChannelReader<FoundingFrame> Founding => _founding.Reader;

    /// <summary>Everybody with a live stream: invited candidates and members.</summary>
    internal IReadOnlyList<SignedMember> Connected => _links.Connected;

    /// <summary>Everybody with a live stream, and the newest edition that each follows.</summary>
    internal IReadOnlyList<FoundingInput.CandidateUp> Candidates => _links.Candidates;

    /// <summary>Listens, announces, and starts to connect.</summary>
    /// <exception cref="DataDirectoryException">The configured interface does not exist, or the
    /// peer endpoint cannot be bound.</exception>
    internal static async Task<PeerNetwork> StartAsync(
        NodeConfig config,
        NodeKeys keys,
        NodeStore store,
        TimeProvider wall,
        ILogger<PeerNetwork> log,
        CancellationToken stop,
        bool takesOver = false,
        Supervisor? supervisor = null)
    {
        PeerNetwork network = new(config, keys, store, takesOver, wall, log, supervisor);
        try
        {
            await network.ListenAsync(PeerAddress.Of(config, log), keys, stop)
                .ConfigureAwait(false);
            network.Begin(config.Seeds ?? []);
            return network;
        }
        catch
        {
            await network.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// From now on replication frames pass between this node and the network's members.
    /// </summary>
    /// <param name="network">The hash of the genesis.</param>
    /// <param name="state">The newest state, from any thread.</param>
    /// <param name="restrictedAt">The audit counts as restricted below this height.</param>
    /// <param name="isRestored">Whether that state is from a restore, and may be out of date.
    /// </param>
    public void EnterNetwork(
        Digest network, Func<LedgerState> state, long restrictedAt = 0,
        Func<bool>? isRestored = null) =>
        _links.Enter(new Joined(new NetworkId(network), state, restrictedAt, isRestored));

    /// <summary>Dials an endpoint that nobody announced, as an invitation names them.</summary>
    public void AddSeed(HostPort seed) =>
        Run($"connection to {seed}", () => _connector.KeepSeedAsync(seed));

    /// <summary>
    /// Whom the ledger knows has changed: frames pass between this node and who is known by now.
    /// </summary>
    public void KnownChanged() => _links.TellReachable();

    /// <summary>
    /// The program of a company that is connected, or was since this node started; null when it was
    /// not heard.
    /// </summary>
    public HeardProgram? ProgramOf(CompanyId company) => _links.ProgramOf(company);

    /// <inheritdoc/>
    public bool KeepsAllBlocks(CompanyId member) =>
        ProgramOf(member) is { IsConnected: true, Program.KeepsAllBlocks: true };

    /// <summary>Queues bytes for a company; false when it has no live stream.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The bytes are more than a frame may
    /// have.</exception>
    public bool TrySend(CompanyId to, ReadOnlyMemory<byte> bytes) =>
        _links.TrySend(to, [PeerFrame.Of(FrameKind.Replication, bytes)]);

    /// <summary>Queues bytes for a company, or for every reachable one when null.</summary>
    public void Send(CompanyId? to, ReadOnlyMemory<byte> message) => Send(to, [message]);

    /// <summary>The same for messages that leave together if their size allows it.</summary>
    public void Send(CompanyId? to, IReadOnlyList<ReadOnlyMemory<byte>> messages)
    {
        byte[][] frames = [.. messages.Select(each => PeerFrame.Of(FrameKind.Replication, each))];
        if (to is { } one)
        {
            _links.TrySend(one, frames);
        }
        else
        {
            _links.SendToAll(frames);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        _multicast?.Dispose();
        if (_server is not null)
        {
            await _server.StopAsync().ConfigureAwait(false);
            await _server.DisposeAsync().ConfigureAwait(false);
        }

        Task[] tasks;
        lock (_gate)
        {
            tasks = [.. _tasks];
        }

        await Task.WhenAll(tasks).ConfigureAwait(false);
        _incoming.End();
        _founding.Writer.TryComplete();
    }

    /// <summary>Queues a founding message for anybody connected.</summary>
    internal bool TrySendFounding(CompanyId to, ReadOnlyMemory<byte> bytes) =>
        _links.TrySend(to, [PeerFrame.Of(FrameKind.Founding, bytes)]);

    private async Task ListenAsync(IPEndPoint listen, NodeKeys keys, CancellationToken stop) =>
        (_server, _discovery.EndPoint) = await PeerServer.StartAsync(
            listen,
            keys,
            _admissions,
            _runner.RunAsync,
            stop).ConfigureAwait(false);

    private void Begin(IEnumerable<HostPort> seeds)
    {
        _discovery.RecallEndPoints();
        Run("peer announcements", _discovery.AnnounceAsync);
        Run("fencing", () => Fence.RunAsync(_stopping.Token), () => Fence.IsIdle);
        if (_multicast is not null)
        {
            Run("multicast discovery", () => _discovery.ListenAsync(_multicast));
        }

        foreach (HostPort seed in seeds)
        {
            AddSeed(seed);
        }
    }

    private void Connect(KnownPeer peer) =>
        Run($"connection to {peer.Company}", () => _connector.KeepConnectedAsync(peer));

    /// <summary>What runs until the node stops, or ends by itself.</summary>
    private void Run(string name, Func<Task> loop, Func<bool>? isIdle = null)
    {
        Task task = _supervisor is null
            ? loop()
            : SuperviseAsync(_supervisor, Worker.Loop(name, _ => loop(), isIdle, s_retry));
        lock (_gate)
        {
            _tasks.RemoveAll(each => each.IsCompletedSuccessfully);
            _tasks.Add(task);
        }
    }

    // Bootstrap needs these loops before the supervisor starts its own workers.
    private async Task SuperviseAsync(Supervisor supervisor, Worker worker)
    {
        try
        {
            await supervisor.RunAsync(worker, _stopping.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The node stopped before a retry.
        }
    }
}

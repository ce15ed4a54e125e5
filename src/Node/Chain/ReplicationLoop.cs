using System.Threading.Channels;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Log;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// The only writer of consensus and ledger state. It feeds the replicator and carries out its
/// output, always in this order: write and sync, send, serve, publish. Queued inputs are processed
/// together and share one sync.
/// </summary>
public sealed partial class ReplicationLoop
{
    /// <summary>The most queued local inputs. Further submitters wait.</summary>
    public const int InputsMax = 4_096;

    /// <summary>Inputs that share one sync; more wait for the next.</summary>
    public const int StepsPerSyncMax = 256;

    /// <summary>The interval of the replicator's ticks.</summary>
    public static readonly TimeSpan TickPeriod = TimeSpan.FromMilliseconds(50);

    /// <summary>How often consensus receives the measured round-trip times.</summary>
    private static readonly TimeSpan RoundTripsPeriod = TimeSpan.FromSeconds(2);

    private readonly Replicator _replicator;
    private readonly NodeStore _store;
    private readonly SnapshotKeeper _snapshots;
    private readonly ChainStart _start;
    private readonly ChainServer _server;
    private readonly ChainRepair _repair;
    private readonly IPeerChannel _peers;
    private readonly TimeProvider _wall;
    private readonly ILogger _logger;
    private readonly Channel<OwnInput> _inputs;
    private readonly OutputWriter _writer;
    private readonly OutputReport _report;

    private readonly TaskCompletionSource _farAhead = Signal.New();

    private volatile bool _isWaiting;
    private long _tickedAtMs;

    private ReplicationLoop(
        Replicator replicator,
        NodeStore store,
        IPeerChannel peers,
        TimeProvider wall,
        ILogger logger,
        NodeMetrics metrics,
        LedgerClient desk,
        Channel<OwnInput> inputs,
        SnapshotKeeper snapshots,
        ChainStart start,
        LostKey lostKey,
        NetworkRecovery recovery,
        PublicLog log,
        OutlookExchange outlooks)
    {
        _snapshots = snapshots;
        _start = start;
        _server = new ChainServer(store, log, peers);
        _repair = new ChainRepair(store, peers, wall, logger, desk.State.Genesis);
        _replicator = replicator;
        _store = store;
        _peers = peers;
        _wall = wall;
        _logger = logger;
        _inputs = inputs;
        Desk = desk;
        desk.Archive = new ArchiveReader(store.History);
        Evidence = new EvidenceStore(store, wall);
        (LostKey, Recovery, Log, Outlooks) = (lostKey, recovery, log, outlooks);
        _writer = new OutputWriter(store, desk, lostKey, recovery.Store, Evidence, logger);
        _report = new OutputReport(metrics, logger);
    }

    /// <summary>The public log, which follows the loop.</summary>
    public PublicLog Log { get; }

    /// <summary>The exchange of availability forecasts, which the node runs separately.</summary>
    internal OutlookExchange Outlooks { get; }

    /// <summary>Tracks the retired voting key, if there is one.</summary>
    internal LostKey LostKey { get; }

    /// <summary>Recovers from a lost quorum at the operator's request.</summary>
    internal NetworkRecovery Recovery { get; }

    /// <summary>The received votes and the detected equivocations.</summary>
    internal EvidenceStore Evidence { get; }

    /// <inheritdoc cref="ReplicationLimits.PrunedJoinWaitMs"/>
    internal long PrunedWaitMs { get; set; } = ReplicationLimits.PrunedJoinWaitMs;

    /// <inheritdoc cref="SnapshotFetch.HasReplayFailed"/>
    internal bool HasReplayFailed { get; set; }

    /// <inheritdoc cref="Replicator.LacksFirstBlock"/>
    internal bool LacksFirstBlock => _replicator.LacksFirstBlock;

    /// <summary>Completes when no snapshot is being written.</summary>
    internal Task SnapshotWriting => _snapshots.Writing;

    /// <summary>The node's interface to the ledger.</summary>
    public LedgerClient Desk { get; }

    /// <summary>
    /// The number of pending transactions. Thread-safe, and may be slightly stale.
    /// </summary>
    public int PendingCount => _replicator.PendingCount;

    /// <inheritdoc cref="Replicator.HasWork"/>
    internal bool HasWork => _replicator.HasWork;

    /// <summary>Recent failures of the ledger rules; from any thread.</summary>
    internal IEnumerable<string> Problems => _replicator.Halt is { } halt
        ? _replicator.Problems.Prepend(halt.Text)
        : _replicator.Problems;

    /// <summary>
    /// The newest block that an honest member has. Thread-safe, and may be slightly stale.
    /// </summary>
    public long NetworkHeight => _replicator.NetworkHeight;

    /// <summary>
    /// Completes when a peer has a snapshot far ahead of this loop. Restarting the services loads
    /// it.
    /// </summary>
    public Task FarAhead => _farAhead.Task;

    // The queues are read first, so that an input cannot pass unseen from one into a step.
    private bool IsIdle => _inputs.Reader.Count + _peers.Incoming.Count == 0
        && _wall.MonotonicMs() - Volatile.Read(ref _tickedAtMs) < TickPeriod.TotalMilliseconds
        && _isWaiting && !HasWork && !Desk.IsAwaited;

    /// <summary>Replays the stored chain and returns a loop that is ready to run.</summary>
    /// <exception cref="StoreCorruptException">A stored block does not follow from its
    /// parent.</exception>
    public static ReplicationLoop Open(
        Genesis genesis,
        CompanyId self,
        NodeKeys keys,
        NodeStore store,
        IPeerChannel peers,
        TimeProvider wall,
        ILogger logger,
        NodeMetrics metrics,
        long snapshotEntriesMin = NodeLimits.SnapshotEntriesMin,
        SnapshotLook? look = null,
        StartPoint? warm = null)
    {
        LostKey lostKey = new(store, keys, logger);
        RecoveryStore recovery = new(store, self, wall, logger);
        Replicator replicator = ReplicatorFactory.Create(
            genesis, self, keys, store, lostKey, recovery, look ?? SnapshotLook.Default);
        Channel<OwnInput> inputs = Channel.CreateBounded<OwnInput>(
            new BoundedChannelOptions(InputsMax) { SingleReader = true });
        SnapshotKeeper snapshots = new(store, logger, snapshotEntriesMin);
        ChainStart start = new(replicator, store, peers, logger);
        snapshots.Restore(replicator, start, warm);
        if (EditionRecord.Missing(store, replicator.State.Edition) is { } edition)
        {
            store.Write(new StoreBatch { Meta = [edition] });
        }

        LedgerClient desk = new(
            self, keys.SignIdentity, inputs.Writer, wall, replicator.State,
            WaitingRows.LastNumber(replicator, store, self), () => replicator.Halt is not null,
            state => NetworkRecovery.WhyPaused(recovery, peers, state));
        return new ReplicationLoop(
            replicator, store, peers, wall, logger, metrics, desk, inputs, snapshots, start,
            lostKey,
            new NetworkRecovery(replicator, recovery, desk, keys, peers, inputs.Writer, wall),
            new PublicLog(desk, keys, store, peers, wall, logger),
            new OutlookExchange(desk, keys.SignIdentity, peers, wall, logger));
    }

    /// <summary>
    /// Loads a peer's snapshot if it is far ahead, unless the network is too young to have one.
    /// Call it before the loop runs and before any follower starts.
    /// </summary>
    public async Task SyncAsync(CancellationToken stop)
    {
        long ageMs = WallNow().UnixMs - _replicator.State.Genesis.Draft.Time.UnixMs;
        if (ageMs >= NodeLimits.SyncNetworkAgeMin.TotalMilliseconds)
        {
            await SyncAsync(ReplicationLimits.SnapshotGapMin, stop);
        }
    }

    /// <param name="gapMin">How many blocks ahead the snapshot must be.</param>
    /// <param name="stop">Stops it.</param>
    internal async Task SyncAsync(long gapMin, CancellationToken stop)
    {
        if (!_start.IsWhole)
        {
            return;
        }

        TrustAnchor? anchor = JoinInvitation.ReadFrom(_store)?.Anchor;
        StateSync sync = new(
            _replicator, _store, _peers, _server, _snapshots, anchor, _wall, _logger, gapMin,
            PrunedWaitMs, HasReplayFailed);
        await Together.RunAsync(stop, _server.RunAsync, sync.RunAsync);
        Note(_start.Keep(new ReplicatorInput.PeersReachable(sync.Reachable)));
        foreach (PeerEvent.Arrived each in sync.Kept)
        {
            _start.Keep(new ReplicatorInput.Received(each.From, each.Bytes));
        }

        Desk.StandAt(_replicator.State);
        if (EditionRecord.Missing(_store, _replicator.State.Edition) is { } edition)
        {
            _store.Write(new StoreBatch { Meta = [edition] });
        }
    }

    /// <summary>Adds the loop and the workers that serve it. A failed write stops them all.
    /// </summary>
    internal void AddWorkers(Supervisor tasks)
    {
        tasks.Add(Worker.Loop("consensus", RunAsync, () => IsIdle));
        tasks.Add(Worker.Loop("consensus ticks", TickAsync));
        tasks.Add(Worker.Loop("block server", _server.RunAsync, () => _server.IsIdle));
        tasks.Add(_repair.Prepare());
        tasks.Add(Worker.Loop("public log", Log.RunAsync, () => Log.IsIdle));
        tasks.Add(new HistoryFill(Desk, _store, _wall, _logger).CreateWorker());
    }

    /// <inheritdoc cref="SnapshotKeeper.WriteAtStop"/>
    internal void WriteSnapshotAtStop(long replayMin = NodeLimits.StopSnapshotEntriesMin) =>
        _snapshots.WriteAtStop(_replicator.StartPoint, _wall, replayMin);

    private async Task RunAsync(CancellationToken stop)
    {
        try
        {
            await StepAsync(stop);
        }
        finally
        {
            // The database is closed next, so nothing may write to it any more.
            await SnapshotWriting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task StepAsync(CancellationToken stop)
    {
        LoopInputs inputs = new(_inputs.Reader, _peers.Incoming, Desk.Sign);
        while (!_start.IsWhole && await inputs.WaitAsync(stop))
        {
            while (!_start.IsWhole && inputs.TryTake(out ReplicatorInput? input))
            {
                Note(input);
                _report.TellHalt(_replicator.Halt);
                foreach (AppliedBlock block in _start.Step(input, _server))
                {
                    Desk.Publish(block);
                }

                if (input is ReplicatorInput.Submitted submitted)
                {
                    foreach (SignedTransaction each in submitted.Transactions)
                    {
                        Desk.Publish(_start.Busy(each));
                    }
                }
            }
        }

        foreach (HeardVotes heard in Evidence.ReadHeard(
            _replicator.State.Height - ReplicationLimits.WatchedHeightsMax))
        {
            _replicator.Remember(heard);
        }

        CarryOut([_replicator.Start(
            LostKey.ReadVotes(_replicator.State, Desk.Self)
                .Select(row => new DurableRecord(
                    row.Height, (DurableKind)row.Kind, (int)row.Ballot, row.Bytes)),
            WaitingRows.Read(_store),
            _wall.MonotonicMs(),
            WallNow())]);
        CarryOut([.. _start.Kept.Select(_replicator.Step)]);
        List<ReplicatorOutput> outputs = [];
        for (_isWaiting = true; await inputs.WaitAsync(stop); _isWaiting = true)
        {
            _isWaiting = false;

            // Tick first, so that the following inputs are checked against a current clock.
            Volatile.Write(ref _tickedAtMs, _wall.MonotonicMs());
            outputs.Add(_replicator.Step(new ReplicatorInput.Tick(_tickedAtMs, WallNow())));
            for (int i = 0; i < StepsPerSyncMax
                && inputs.TryTake(out ReplicatorInput? input); i++)
            {
                Note(input);
                outputs.Add(_replicator.Step(input));
            }

            CarryOut(outputs);
            outputs.Clear();
            _snapshots.Consider(() => _replicator.StartPoint, _replicator.State, stop);
        }
    }

    private void Note(ReplicatorInput input)
    {
        if (input is ReplicatorInput.PeersReachable reachable)
        {
            _repair.Reachable = reachable.Peers;
        }
        else if (input is ReplicatorInput.RoundTrips)
        {
            Desk.Votes.Look(_replicator.State.Height, _replicator.RollAt);
        }
    }

    private async Task TickAsync(CancellationToken stop)
    {
        using PeriodicTimer timer = new(TickPeriod, _wall);
        long trips = 0;
        while (await timer.WaitForNextTickAsync(stop))
        {
            if (_wall.GetElapsedTime(trips) >= RoundTripsPeriod)
            {
                trips = _wall.GetTimestamp();
                Tell(new ReplicatorInput.RoundTrips(_peers.RoundTripsMs));
            }

            // A full channel needs no tick: every batch begins with one.
            Tell(new ReplicatorInput.Tick(_wall.MonotonicMs(), WallNow()));
        }
    }

    /// <summary>Queues an input that is safe to lose, because a full channel drops it.</summary>
    private void Tell(ReplicatorInput input) => _inputs.Writer.TryWrite(new OwnInput.Ready(input));

    private void CarryOut(List<ReplicatorOutput> outputs)
    {
        outputs.RemoveAll(output => output.IsEmpty);
        if (outputs.Count > 0)
        {
            _writer.Write(outputs);
            GossipBundle.Send(outputs, _peers);
            _report.Tell(outputs);
            Publish(outputs);
        }

        Recovery.Publish();
    }

    private void Publish(List<ReplicatorOutput> outputs)
    {
        foreach (ReplicatorOutput output in outputs)
        {
            foreach (OlderBlocks older in output.Older)
            {
                _repair.Offer(older);
            }

            Log.Hear(output.Heads);
            Outlooks.Hear(output.Outlooks);
            foreach (ChainRequest request in ChainRequest.Of(output))
            {
                _server.Ask(request);
            }

            foreach (Replication.AppendedBlock block in output.Append)
            {
                _start.Remember(block.Applied);
                Desk.Publish(block.Applied);
            }

            foreach (EndedTransaction ended in output.Ended)
            {
                Desk.Publish(ended);
            }

            foreach (LateVote late in output.Recall)
            {
                Recall(late);
            }

            SayFarAhead(output.FarAhead);
        }
    }

    private void Recall(LateVote late)
    {
        // A full channel drops it. A late vote is useful only as evidence.
        if (Evidence.ReadHeight(late.Vote.Height) is { } kept)
        {
            Tell(new ReplicatorInput.Recalled(late, kept));
        }
    }

    private void SayFarAhead(SnapshotHead? head)
    {
        if (head is not null && !_farAhead.Task.IsCompleted)
        {
            LogFarAhead(_logger, head.Height, _replicator.State.Height);
            _farAhead.SetResult();
        }
    }

    private Timestamp WallNow() => new(_wall.GetUtcNow().ToUnixTimeMilliseconds());

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This node is at block {Own}, far behind its peers. Restarting services to load "
            + "their snapshot of block {Height}.")]
    private static partial void LogFarAhead(ILogger logger, long height, long own);
}

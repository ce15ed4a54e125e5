using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Before the node joins consensus, asks the peers for a snapshot (<see cref="SnapshotFetch"/>) and
/// loads it if it is valid and far ahead. Otherwise the chain is replayed.
/// </summary>
internal sealed partial class StateSync(
    Replicator replicator,
    NodeStore store,
    IPeerChannel peers,
    ChainServer server,
    SnapshotKeeper keeper,
    TrustAnchor? anchor,
    TimeProvider wall,
    ILogger logger,
    long gapMin,
    long prunedWaitMs,
    bool hasReplayFailed)
{
    private readonly SnapshotFetch _fetch = new(
        replicator.State,
        replicator.StartPoint?.Term
            ?? LeaderTerm.AtGenesis(MemberSets.Of(replicator.State), replicator.State.Time),
        Ed25519.Verify,
        anchor,
        gapMin,
        (long)NodeLimits.SyncAnswerTimeout.TotalMilliseconds,
        ReplicationLimits.SnapshotTransferMs,
        RecoveryStore.Read(store))
    {
        PrunedFromMs = wall.MonotonicMs() + prunedWaitMs,
        KeepsAllBlocks = peers.KeepsAllBlocks,
        HasReplayFailed = hasReplayFailed,
    };

    private SnapshotHead? _said;
    private long _saidAt;

    /// <summary>The reachable peers, as of the newest event.</summary>
    public ImmutableSortedSet<CompanyId> Reachable { get; private set; } = [];

    /// <summary>The newest unrelated peer messages that arrived in the meantime.</summary>
    public Queue<PeerEvent.Arrived> Kept { get; } = [];

    /// <summary>Loads a peer's snapshot if one is far ahead; otherwise does nothing.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        // No peer may ever connect, so wait only briefly. Connected peers are asked immediately.
        long patienceMs = NowMs() + (long)NodeLimits.SyncPeersWait.TotalMilliseconds;
        long endMs = NowMs() + (long)NodeLimits.SyncTimeMax.TotalMilliseconds;
        while (!_fetch.IsOver && (Reachable.Count > 0 || NowMs() < patienceMs)
            && (NowMs() < endMs || _fetch.Head is not null))
        {
            long wakeMs = Reachable.Count > 0 ? _fetch.WakeAtMs : patienceMs;
            Ask(await NextAsync(TimeSpan.FromMilliseconds(Math.Max(0, wakeMs - NowMs())), stop)
                is { } happened ? Take(happened) : _fetch.Tick(NowMs()));
        }

        if (_fetch.Taken is { } standing)
        {
            Adopt(replicator, store, keeper, _fetch, logger);
            LogTaken(logger, standing.State.Height);
        }
    }

    private SnapshotQuestion? Take(PeerEvent happened)
    {
        if (happened is PeerEvent.ReachableChanged changed)
        {
            Reachable = changed.Reachable;
            return _fetch.Reach(Reachable, NowMs());
        }

        if (happened is not PeerEvent.Arrived arrived)
        {
            return null;
        }

        PeerMessage.Codec.TryDecode(arrived.Bytes, out PeerMessage? message, out _);
        if (message is not null && server.TryAsk(arrived.From, message))
        {
            return null;
        }

        if (message is not PeerMessage.Syncing syncing)
        {
            Keep(arrived);
            return null;
        }

        return _fetch.Hear(arrived.From, syncing.Message, NowMs());
    }

    private void Ask(SnapshotQuestion? question)
    {
        foreach (RefusedSnapshot refused in _fetch.TakeRefused())
        {
            LogRefused(logger, refused.Peer, refused.Height, refused.Why);
        }

        if (question is { } next)
        {
            Say(next.To);
            peers.Send(next.To, PeerMessage.Codec.Encode(new PeerMessage.Syncing(next.Message)));
        }
    }

    /// <summary>Stores a verified snapshot, and moves the replicator to it.</summary>
    public static void Adopt(
        Replicator replicator, NodeStore store, SnapshotKeeper keeper, SnapshotFetch fetch,
        ILogger logger)
    {
        StartPoint standing = fetch.Taken!;
        KeptFrom? kept = fetch.Start is { } start ? KeptFrom.Of(start) : null;

        // Store the snapshot first, because a block without its state would need a replay.
        keeper.Write(standing);
        if (kept is not null)
        {
            // No replay could replace this snapshot.
            store.Snapshots.Sync();
            if (!store.Snapshots.ReadHeads().Any(each => each.Tip == standing.State.Tip))
            {
                throw new DataDirectoryException(
                    $"The snapshot could not be stored in {store.DataDirectory}. Check the log and "
                    + "the free disk space, then start the node again.");
            }

            LogPruned(logger, kept.Height);
        }

        Invariant.Require(
            SealedBlock.TryRead(standing.Tip.Value, out SealedBlock? tip),
            "the block of a loaded snapshot was read before");
        store.VoteLog.Close();
        store.Chain.Adopt(ChainRows.Of(tip, standing.Tip), fetch.Governances, kept);
        replicator.Resume(standing);
        store.States.Stand(standing.State);
        store.History.Stand(standing.State.Height);
    }

    private void Keep(PeerEvent.Arrived arrived)
    {
        if (Kept.Count >= NodeLimits.KeptMessagesMax)
        {
            Kept.Dequeue();
        }

        Kept.Enqueue(arrived);
    }

    /// <summary>Waits for the next event; null on timeout.</summary>
    private async Task<PeerEvent?> NextAsync(TimeSpan patience, CancellationToken stop)
    {
        using CancellationTokenSource limit = new(patience, wall);
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(stop, limit.Token);
        try
        {
            return await peers.Incoming.ReadAsync(either.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return null;
        }
    }

    private void Say(CompanyId peer)
    {
        if (_fetch.Head is not { } head)
        {
            return;
        }

        if (_said != head)
        {
            _said = head;
            LogTaking(logger, head.Height, peer, head.Rows, replicator.State.Height);
        }

        if (wall.GetElapsedTime(_saidAt) >= NodeLimits.SyncSayPeriod)
        {
            _saidAt = wall.GetTimestamp();
            (string what, long done, long all) = _fetch.SealHeight is { } seal
                ? ("block headers", seal, head.Height)
                : ("records", _fetch.Rows ?? 0, head.Rows);
            LogProgress(logger, what, done, all);
        }
    }

    private long NowMs() => wall.MonotonicMs();

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Downloading the snapshot of block {Height} from {Peer} ({Rows} records). This "
            + "node is at block {Own}.")]
    private static partial void LogTaking(
        ILogger logger, long height, CompanyId peer, long rows, long own);

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Snapshot download: {Done} of {All} {What}.")]
    private static partial void LogProgress(ILogger logger, string what, long done, long all);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Discarded the snapshot of block {Height} from {Peer}: {Why}.")]
    private static partial void LogRefused(
        ILogger logger, CompanyId peer, long height, string why);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Loaded the snapshot of block {Height}. Older blocks, and the public API's "
            + "history of older trips, are downloaded in the background.")]
    private static partial void LogTaken(ILogger logger, long height);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "No reachable node has all blocks, so this node's history begins at block "
            + "{Height}. It cannot serve an audit, or export statements of earlier periods.")]
    private static partial void LogPruned(ILogger logger, long height);
}

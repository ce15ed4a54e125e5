using System.Diagnostics;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Brings a replicator to the stored tip before it joins consensus. Damaged or missing blocks are
/// fetched from peers and verified before they are executed. The node does not vote until it
/// reaches the tip, because it may already have voted at each of these heights.
/// </summary>
internal sealed partial class ChainStart(
    Replicator replicator, NodeStore store, IPeerChannel peers, ILogger logger)
{
    private const string RepairingText = "this node is fetching missing blocks; try again when it "
        + "has caught up";

    private readonly Queue<ReplicatorInput> _kept = [];
    private ReplicatorInput.PeersReachable? _keptPeers;
    private SortedSet<CompanyId> _reachable = [];
    private CompanyId? _asked;
    private bool _isAwaited;
    private Digest _governance;
    private long _askedAtMs;
    private bool _keepsStates = true;

    /// <summary>Whether the replicator has reached the stored tip.</summary>
    public bool IsWhole => replicator.State.Height >= store.Chain.TipHeight;

    /// <summary>
    /// The reachable peers and their newest messages, to be processed after the start.
    /// </summary>
    public IEnumerable<ReplicatorInput> Kept =>
        _keptPeers is null ? _kept : _kept.Prepend(_keptPeers);

    /// <summary>Returns the response to a transaction that is submitted before the start.</summary>
    public EndedTransaction Busy(SignedTransaction transaction) => new(
        transaction.Id,
        TransactionEnd.Busy,
        replicator.Halt is null ? RepairingText : RuleFault.HaltedText);

    /// <summary>
    /// Stores the current members, for checking the certificates of old blocks, and the state, for
    /// serving proofs.
    /// </summary>
    /// <param name="block">The newest block.</param>
    /// <param name="isPatient">Whether it may wait for the disk, as at a start.</param>
    public void Remember(AppliedBlock block, bool isPatient = false)
    {
        bool isKept = isPatient
            ? store.States.OfferPatiently(block)
            : store.States.Offer(block);
        if (!isKept && _keepsStates)
        {
            LogStatesStop(logger, block.Seal.Height, store.States.Failure
                ?? "blocks arrive faster than the disk can write them");
        }

        _keepsStates = isKept;
        store.History.Offer(block, isPatient);
        if (block.After.GovernanceRoot != _governance)
        {
            _governance = block.After.GovernanceRoot;
            store.Chain.WriteGovernance(Governance.Of(block.After.Members));
        }
    }

    /// <summary>
    /// Replays the stored blocks above the snapshot, up to the first gap. If a rule throws, the
    /// node stays at the previous block, because the software is at fault, not the database.
    /// </summary>
    /// <exception cref="StoreCorruptException">A stored block does not follow from its
    /// parent.</exception>
    /// <exception cref="LaterEditionException">The chain follows rules that this program does not
    /// know.</exception>
    public IEnumerable<AppliedBlock> Execute()
    {
        Stopwatch elapsed = Stopwatch.StartNew();
        long from = replicator.State.Height;
        LaterEditionException.ThrowIfLater(replicator.State);
        while (!IsWhole && ChainRows.Read(store, replicator.State.Height + 1) is { } block)
        {
            AppliedBlock? applied = replicator.Replay(block);
            if (replicator.Halt is not null)
            {
                break;
            }

            if (applied is null)
            {
                throw new StoreCorruptException(
                    $"Block {block.Height} in node.db does not follow from the previous block. The "
                    + "database may be corrupt. Keep a copy of the data directory, then run "
                    + "'tomada rebuild --what state'.");
            }

            Remember(applied, isPatient: true);
            yield return applied;
            LaterEditionException.ThrowIfLater(replicator.State);
        }

        store.States.Stand(replicator.State);
        store.History.Stand(replicator.State.Height);
        if (replicator.State.Height > from)
        {
            LogExecuted(logger, replicator.State.Height, from, elapsed.ElapsedMilliseconds);
        }

        foreach (long damaged in store.Chain.SetDamagedAside())
        {
            LogDamaged(logger, damaged);
        }

        if (!IsWhole && replicator.Halt is null)
        {
            LogRepairing(logger, replicator.State.Height + 1, store.Chain.TipHeight);
            if (replicator.State.Height + 1 < store.Chain.KeptHeight)
            {
                LogNoSnapshot(logger, store.Chain.KeptHeight);
            }
        }
    }

    /// <summary>Takes one input while blocks are missing.</summary>
    /// <param name="input">The input.</param>
    /// <param name="server">Serves the stored blocks, because two nodes may each lack a block that
    /// the other has.</param>
    /// <returns>The blocks that were executed as a result.</returns>
    public IEnumerable<AppliedBlock> Step(ReplicatorInput input, ChainServer server)
    {
        switch (input)
        {
            case ReplicatorInput.Tick tick when replicator.Halt is null:
                AskIfDue(tick.MonotonicMs);
                break;
            case ReplicatorInput.PeersReachable reachable:
                _reachable = [.. reachable.Peers];
                Keep(reachable);
                break;
            case ReplicatorInput.Received received:
                PeerMessage.Codec.TryDecode(received.Bytes, out PeerMessage? message, out _);
                if (message is PeerMessage.BlockAnswer answer)
                {
                    _isAwaited &= received.From != _asked;
                    return Take(received.From, answer);
                }

                if (message is null || !server.TryAsk(received.From, message))
                {
                    Keep(received);
                }

                break;
            default:
                // The loop responds to submissions.
                break;
        }

        return [];
    }

    /// <summary>Keeps an input for the time after the start.</summary>
    public ReplicatorInput Keep(ReplicatorInput input)
    {
        // Nothing repeats the list of peers, and without it the node would never request a block.
        if (input is ReplicatorInput.PeersReachable peers)
        {
            return _keptPeers = peers;
        }

        if (_kept.Count >= NodeLimits.KeptMessagesMax)
        {
            // Drop the oldest. Its sender resends it, like every consensus message.
            _kept.Dequeue();
        }

        _kept.Enqueue(input);
        return input;
    }

    private IEnumerable<AppliedBlock> Take(CompanyId from, PeerMessage.BlockAnswer answer)
    {
        foreach (ConsensusMessage.Decided proof in answer.Blocks)
        {
            long height = replicator.State.Height + 1;
            if (IsWhole || replicator.Halt is not null || proof.Height != height)
            {
                continue;
            }

            MemberSet members = MemberSets.Of(Governance.Of(replicator.State.Members));
            VoteVerifier verifier = new(replicator.State.Network, Keys.Ed25519.Verify);
            if (!SealedBlock.TryRead(proof.Value, out SealedBlock? block)
                || !RecoveryProof.Fits(proof.Certificate, block.Block)
                || !BlockProof.Of(proof).Proves(
                    block.Digest, height, members, verifier, RecoveryStore.Read(store).Accepted))
            {
                LogRefused(logger, from, height);
                yield break;
            }

            if (replicator.Restore(proof, isProven: true) is not { } applied)
            {
                yield break;
            }

            store.Chain.WriteMissing([ChainRows.Of(block, proof)]);
            Remember(applied);
            LogMended(logger, height, from);
            yield return applied;
            foreach (AppliedBlock next in Execute())
            {
                yield return next;
            }
        }
    }

    private void AskIfDue(long nowMs)
    {
        if (_reachable.Count == 0
            || (_isAwaited && nowMs < _askedAtMs + ReplicationLimits.BlockRequestTimeoutMs))
        {
            return;
        }

        // Move to the next peer even after a response, which may have been empty.
        CompanyId peer =
            _reachable.FirstOrDefault(each => _asked is null || each > _asked, _reachable.Min);
        (_asked, _isAwaited, _askedAtMs) = (peer, true, nowMs);
        peers.Send(peer, PeerMessage.Codec.Encode(
            new PeerMessage.BlockRequest(replicator.State.Height + 1)));
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Loaded the ledger at block {Height}: replayed the blocks after {From} in "
            + "{ElapsedMs} ms.")]
    private static partial void LogExecuted(
        ILogger logger, long height, long from, long elapsedMs);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Block {Height} does not match its checksum. It was moved to the table 'damaged' "
            + "and will be fetched from a peer.")]
    internal static partial void LogDamaged(ILogger logger, long height);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "State proofs will not be available for block {Height}: {Why}.")]
    private static partial void LogStatesStop(ILogger logger, long height, string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Blocks are missing between block {From} and the newest stored block, {Tip}. "
            + "This node will not vote until it has fetched them from its peers.")]
    private static partial void LogRepairing(ILogger logger, long from, long tip);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This node has pruned the blocks before {Height} and has no intact snapshot, so "
            + "it is fetching the whole chain from its peers. To recover faster, stop the node, "
            + "restore snapshots.db from a backup and start it again.")]
    private static partial void LogNoSnapshot(ILogger logger, long height);

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Restored block {Height} from {From}.")]
    private static partial void LogMended(ILogger logger, long height, CompanyId from);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{From} sent block {Height} without a valid certificate. Trying another peer.")]
    private static partial void LogRefused(ILogger logger, CompanyId from, long height);
}

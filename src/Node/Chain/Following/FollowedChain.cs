using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Following;

/// <summary>
/// A follower's copy of the ledger. It verifies blocks, executes them and stores them exactly as a
/// member does. Its replicator is never started and has no keys, so it cannot vote. One thread.
/// </summary>
internal sealed class FollowedChain
{
    private readonly NodeStore _store;
    private readonly NodeMetrics _metrics;
    private readonly Replicator _replicator;
    private readonly ChainStart _start;
    private readonly SnapshotKeeper _snapshots;
    private readonly VoteVerifier _verifier;
    private readonly RecoveryRecord _recovery;
    private MemberSet? _members;
    private Digest _membersRoot;

    /// <summary>Loads the newest snapshot and replays the stored blocks after it.</summary>
    public FollowedChain(
        Genesis genesis, NodeStore store, NodeMetrics metrics, TimeProvider wall, ILogger logger,
        long snapshotEntriesMin)
    {
        (_store, _metrics, _recovery) = (store, metrics, RecoveryStore.Read(store));
        _verifier = new VoteVerifier(genesis.NetworkId, Ed25519.Verify);
        SignMessage noKey = _ => throw new InvalidOperationException("A follower has no keys.");
        NoPeers peers = new();
        _replicator = new Replicator(
            new ReplicatorOptions(default, noKey, Ed25519.Verify) { SignerOf = _ => null },
            genesis);
        store.Chain.WriteGovernance(Governance.Of(_replicator.State.Members));
        _snapshots = new SnapshotKeeper(store, logger, snapshotEntriesMin);
        _start = new ChainStart(_replicator, store, peers, logger);
        _snapshots.Restore(_replicator, _start);
        Client = new LedgerClient(
            default, noKey, Channel.CreateBounded<OwnInput>(1).Writer, wall, _replicator.State, 0,
            () => Halt is not null, _ => "this node is a follower and cannot submit transactions")
        {
            Archive = new ArchiveReader(store.History),
            RestrictedAt = RestrictionRecord.Read(store),
        };
        Log = new PublicLog(Client, null, store, peers, wall, logger);
        Outlooks = new OutlookExchange(Client, noKey, peers, wall, logger);
        Repair = new ChainRepair(store, peers, wall, logger, genesis);
    }

    /// <summary>The ledger for readers. Its <c>Self</c> is the default ID, which is nobody's.
    /// </summary>
    public LedgerClient Client { get; }

    public PublicLog Log { get; }

    public OutlookExchange Outlooks { get; }

    public ChainRepair Repair { get; }

    /// <summary>Why a certified block cannot be executed here, or null. Thread-safe.</summary>
    public RuleFault? Halt => _replicator.Halt;

    /// <summary>All that a voter needs to continue from the newest block.</summary>
    public StartPoint? StartPoint => _replicator.StartPoint;

    /// <summary>Completes when no snapshot is being written.</summary>
    public Task SnapshotWriting => _snapshots.Writing;

    /// <inheritdoc cref="SnapshotKeeper.WriteAtStop"/>
    public void WriteSnapshotAtStop(TimeProvider clock) =>
        _snapshots.WriteAtStop(_replicator.StartPoint, clock);

    /// <summary>Applies blocks up to the first invalid one, with one disk write.</summary>
    /// <exception cref="SourceException">A block is invalid. Those before it were applied.
    /// </exception>
    /// <exception cref="LaterEditionException">The network now needs a newer program.</exception>
    public void Apply(ImmutableArray<ConsensusMessage.Decided> blocks, CancellationToken stop)
    {
        List<Replication.AppendedBlock> executed = [];
        SourceException? invalid = null;
        foreach (ConsensusMessage.Decided block in blocks)
        {
            if (_replicator.StandsStill || (invalid = Check(block)) is not null
                || _replicator.Restore(block, isProven: true) is not { } applied)
            {
                break;
            }

            executed.Add(new(applied, block));
            if (block.Height <= _store.Chain.TipHeight)
            {
                // It replaces a damaged block. The stored ones after it need no download.
                _store.Chain.WriteMissing([ChainRows.Of(executed[0])]);
                _start.Remember(applied, isPatient: true);
                Client.Publish(applied);
                foreach (AppliedBlock stored in _start.Execute())
                {
                    Client.Publish(stored);
                }

                return;
            }
        }

        Append(executed);
        LaterEditionException.ThrowIfLater(_replicator.State);
        _snapshots.Consider(() => _replicator.StartPoint, _replicator.State, stop);
        if (invalid is not null)
        {
            throw invalid;
        }
    }

    /// <summary>
    /// Checks that a quorum of the members after a stored block signed one checkpoint. The log
    /// then compares it with its own tree.
    /// </summary>
    /// <returns>False if the block is not stored, so that the check must wait.</returns>
    /// <exception cref="SourceException">The checkpoint is forged.</exception>
    public bool Verify(CheckpointSignatures checkpoint)
    {
        if (checkpoint.Height > Client.State.Height
            || ChainRows.Read(_store, checkpoint.Height) is not { } stored
            || !SealedBlock.TryRead(stored.Value, out SealedBlock? block)
            || _store.Chain.ReadGovernance(block.Seal.GovernanceRoot) is not { } members)
        {
            return false;
        }

        ImmutableArray<HeadCosignature> all = checkpoint.Signatures;
        bool isValid = all.DistinctBy(each => each.Company).Count() == all.Length
            && all.Length >= members.Quorum
            && all.All(each => each.Head.Root == all[0].Head.Root
                && each.Head.Size == block.Seal.FirstIndex + block.Block.Entries.Length
                && members.Members.Any(member => member.Company == each.Company
                    && each.IsSigned(Client.State.Network, member.IdentityKey, Ed25519.Verify)));
        return isValid ? true : throw new SourceException(
            $"sent a checkpoint of block {checkpoint.Height} that a quorum did not sign",
            isInvalid: true);
    }

    /// <summary>Returns whether the members of a state certified a later block. Thread-safe.
    /// </summary>
    public bool IsCertified(ConsensusMessage.Decided block, long height, LedgerState state) =>
        BlockProof.Of(block).Proves(
            block.Certificate.Digest, height, MemberSets.Of(state),
            new VoteVerifier(state.Network, Ed25519.Verify), _recovery.Accepted);

    /// <summary>Begins to download a snapshot; null while stored blocks are missing.</summary>
    public SnapshotFetch? BeginFetch(long gapMin, bool mayBePruned) => !_start.IsWhole ? null : new(
        _replicator.State,
        _replicator.StartPoint?.Term
            ?? LeaderTerm.AtGenesis(MemberSets.Of(_replicator.State), _replicator.State.Time),
        Ed25519.Verify,
        anchor: null,
        gapMin,
        (long)FollowLimits.TransferMax.TotalMilliseconds,
        recovery: _recovery)
    {
        PrunedFromMs = mayBePruned ? long.MinValue : null,
        IsFollower = true,
    };

    /// <summary>Continues from a verified snapshot. Call it before anything reads the ledger.
    /// </summary>
    public void Adopt(SnapshotFetch fetch, ILogger logger)
    {
        StateSync.Adopt(_replicator, _store, _snapshots, fetch, logger);
        Client.StandAt(_replicator.State);
        if (EditionRecord.Missing(_store, _replicator.State.Edition) is { } edition)
        {
            _store.Write(new StoreBatch { Meta = [edition] });
        }
    }

    private SourceException? Check(ConsensusMessage.Decided proof)
    {
        LedgerState state = _replicator.State;
        long height = state.Height + 1;
        if (_members is null || _membersRoot != state.GovernanceRoot)
        {
            (_members, _membersRoot) = (MemberSets.Of(state), state.GovernanceRoot);
        }

        if (!SealedBlock.TryRead(proof.Value, out SealedBlock? block)
            || !RecoveryProof.Fits(proof.Certificate, block.Block)
            || !BlockProof.Of(proof).Proves(
                block.Digest, height, _members, _verifier, [block.Digest]))
        {
            return new($"sent block {height} without a valid certificate", isInvalid: true);
        }

        if (block.Seal.Previous != state.Tip)
        {
            return Forked(state.Height);
        }

        return proof.Certificate.Recovery == RecoveryKind.Break
            && !_recovery.Accepted.Contains(block.Digest)
                ? new($"sent block {height}, a recovery that fewer than a quorum signed; if the "
                    + $"members confirm it, restart with --accept-break {block.Digest}")
                : null;
    }

    /// <summary>Describes a source whose chain differs from the stored one.</summary>
    public static SourceException Forked(long height) => new(
        $"has a different block {height} than this follower; keep this data directory as evidence, "
        + "and ask the members whether the network was recovered",
        isInvalid: true);

    private void Append(List<Replication.AppendedBlock> executed)
    {
        if (executed is not [.., { Applied.After.Edition: var edition }])
        {
            return;
        }

        ImmutableArray<MetaRecord> meta = RestrictionRecord.Raise(Client, executed);
        _store.Write(new StoreBatch
        {
            Blocks = [.. executed.Select(ChainRows.Of)],
            Meta = edition != Client.State.Edition
                && EditionRecord.Missing(_store, edition) is { } raised ? meta.Add(raised) : meta,
        });
        foreach (Replication.AppendedBlock block in executed)
        {
            _start.Remember(block.Applied, isPatient: true);
            _metrics.Decided(block.Applied);
            Client.Publish(block.Applied);
        }
    }

    /// <summary>The parts that a follower shares with a member send their messages here.</summary>
    private sealed class NoPeers : IPeerChannel
    {
        public ChannelReader<PeerEvent> Incoming { get; } =
            Channel.CreateBounded<PeerEvent>(1).Reader;

        public void Send(CompanyId? to, ReadOnlyMemory<byte> message)
        {
        }
    }
}

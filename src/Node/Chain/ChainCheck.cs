using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Api.Control;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Log;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Transparency;

namespace Tomada.Node.Chain;

/// <summary>
/// Validates the stored chain: checksums, parent links, roots, each height's certificate, and the
/// state by replaying from genesis. Invalid blocks are set aside and fetched from peers, after
/// which the check should be run again.
/// </summary>
internal sealed class ChainCheck(LedgerClient desk, NodeStore store, PublicLog log)
{
    /// <summary>The most faults that one run reports. The next run finds the rest.</summary>
    public const int FaultsMax = 100;

    private readonly List<ChainFault> _faults = [];
    private readonly IReadOnlyCollection<Digest> _breaks = RecoveryStore.Read(store).Accepted;
    private readonly StartPoint? _standing = store.Chain.KeptHeight > 1
        ? new SnapshotKeeper(store, NullLogger.Instance).Newest(desk.State.Genesis)
        : null;

    private LedgerState? _state;
    private Digest _previous;
    private long _size;

    /// <summary>Checks every block up to the newest one, outside the replication loop.</summary>
    /// <param name="progress">Receives the number of blocks checked, on this thread.</param>
    /// <param name="stop">Cancels the check.</param>
    /// <returns>The faults, lowest block first; empty if the chain is valid.</returns>
    public IReadOnlyList<ChainFault> Run(Action<long> progress, CancellationToken stop)
    {
        long tip = desk.State.Height;
        (_state, _previous) = store.Chain.Kept is { } kept
            ? (null, new Digest(kept.Before.Tip))
            : (LedgerState.FromGenesis(desk.State.Genesis), desk.State.Network);
        for (long height = store.Chain.KeptHeight;
            height <= tip && _faults.Count < FaultsMax;
            height++)
        {
            stop.ThrowIfCancellationRequested();
            progress(height - 1);
            if (WhyNot(height) is { } fault)
            {
                // Later blocks still get the checks that need no state.
                _faults.Add(fault);
                _state = null;
                store.Chain.Suspect(height);
            }
        }

        return _faults;
    }

    private ChainFault? WhyNot(long height)
    {
        Digest? expected = _previous == default ? null : _previous;
        _previous = default;
        ConsensusMessage.Decided? stored = ChainRows.Read(store, height);
        if (stored is null)
        {
            return new ChainFault(height, null, "the block is missing or does not match its "
                + "checksum");
        }

        if (!SealedBlock.TryRead(stored.Value, out SealedBlock? block))
        {
            return new ChainFault(
                height, Differing(stored.Value), "its entries do not match its header");
        }

        if (block.Seal.Height != height || (expected is { } tip && block.Seal.Previous != tip))
        {
            return new ChainFault(height, null, "it does not follow from the previous block");
        }

        if (_state is null)
        {
            _previous = block.Digest;
            // A snapshot provides the state again, so full checks resume.
            _state = _standing?.State is { } state && state.Tip == block.Digest ? state : null;
            return null;
        }

        MemberSet members = MemberSets.Of(_state);
        if (!BlockProof.Of(stored).Proves(
            block.Digest, height, members, new VoteVerifier(_state.Network, Ed25519.Verify),
            _breaks))
        {
            return new ChainFault(height, null, "its certificate is not signed by a quorum of the "
                + "members");
        }

        if (!BlockExecution.TryApply(
            _state, block.Block, Ed25519.Verify, out AppliedBlock? applied, out string? why))
        {
            return new ChainFault(height, Differing(stored.Value), why!);
        }

        (_state, _previous, _size) = (applied!.After, block.Digest, applied.After.Size);
        return null;
    }

    /// <summary>
    /// Finds the first entry that differs from the log's tree; null if none can be identified.
    /// </summary>
    private long? Differing(byte[] value)
    {
        LogView view = log.View;
        if (_state is null || !Block.Codec.TryDecode(value, out Block? block, out _))
        {
            return null;
        }

        for (int i = 0; i < block.Entries.Length && _size + i < view.Size; i++)
        {
            if (view.Read(0, _size + i) != MerkleTree.LeafHash(block.Entries[i]))
            {
                return _size + i;
            }
        }

        return null;
    }
}

using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;
using StoredAppend = Tomada.Node.Storage.AppendedBlock;

namespace Tomada.Node.Chain;

/// <summary>
/// Fetches missing blocks from peers, outside the replication loop: damaged blocks, and those below
/// a downloaded snapshot. It fills the lowest gap first and works upwards, so that each block links
/// to its parent. Each block's certificate is checked against the members at its height.
/// </summary>
internal sealed partial class ChainRepair(
    NodeStore store, IPeerChannel peers, TimeProvider wall, ILogger logger, Genesis genesis)
{
    private readonly Channel<OlderBlocks> _answers = Channel.CreateBounded<OlderBlocks>(
        new BoundedChannelOptions(NodeLimits.ChainAnswersMax) { SingleReader = true });

    private readonly VoteVerifier _verifier = new(genesis.NetworkId, Ed25519.Verify);
    private ImmutableSortedSet<CompanyId> _reachable = [];
    private CompanyId? _asked;

    /// <summary>The peers that can be asked. Thread-safe.</summary>
    public ImmutableSortedSet<CompanyId> Reachable
    {
        get => Volatile.Read(ref _reachable);
        set => Volatile.Write(ref _reachable, value);
    }

    /// <summary>Accepts blocks below the tip from a peer, if they were requested.</summary>
    public void Offer(OlderBlocks blocks) => _answers.Writer.TryWrite(blocks);

    /// <summary>Creates the worker that finds gaps, and fills them while that makes progress.
    /// </summary>
    public static Worker CreateWorker(
        NodeStore store, ILogger logger, Func<MissingBlocks, CancellationToken, Task<bool>> fill,
        TimeSpan startAfter = default)
    {
        bool mayHaveGaps = true;
        MissingBlocks? gap = null;
        return new("block repair", async stop =>
        {
            foreach (long damaged in store.Chain.SetDamagedAside())
            {
                ChainStart.LogDamaged(logger, damaged);
                (mayHaveGaps, gap) = (true, null);
            }

            // The search reads every height, so it is not repeated while a gap shrinks.
            gap ??= mayHaveGaps && store.Chain.FindGaps() is [var first, ..] ? first : null;
            mayHaveGaps = gap is not null;
            if (gap is { } missing && await fill(missing, stop))
            {
                gap = store.Chain.Narrow(missing);
                return Due.Now;
            }

            gap = null;
            return Due.In(NodeLimits.RepairPeriod);
        })
        { StartAfter = startAfter };
    }

    /// <summary>Stores the founders' governance, and creates the worker that asks peers.</summary>
    public Worker Prepare()
    {
        store.Chain.WriteGovernance(Governance.Of(
            genesis.Draft.Founders.ToImmutableSortedDictionary(
                each => each.Member.Company, each => each.Member)));
        return CreateWorker(store, logger, FillAsync);
    }

    /// <summary>Requests the start of a gap from one peer; returns whether that helped.</summary>
    private async Task<bool> FillAsync(MissingBlocks hole, CancellationToken stop)
    {
        // Rotate peers even after a response, or one that sends single blocks would slow the
        // repair.
        ImmutableSortedSet<CompanyId> all = Reachable;
        if (all.IsEmpty)
        {
            return false;
        }

        CompanyId peer = all.FirstOrDefault(each => _asked is null || each > _asked, all[0]);
        _asked = peer;
        while (_answers.Reader.TryRead(out _))
        {
            // Late responses are requested again.
        }

        peers.Send(peer, PeerMessage.Codec.Encode(new PeerMessage.BlockRequest(hole.From)));
        using TimeLimit limit = new(NodeLimits.ChainAnswerTimeout, wall, stop);
        try
        {
            while (true)
            {
                OlderBlocks answer = await _answers.Reader.ReadAsync(limit.Token);
                if (answer.From == peer && answer.Blocks[0].Height == hole.From)
                {
                    return Fill(hole, answer.Blocks, peer.Value) > 0;
                }
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Verifies and stores blocks from the start of a gap, and returns how many.</summary>
    public int Fill(
        MissingBlocks hole, ImmutableArray<ConsensusMessage.Decided> blocks, string sender)
    {
        if (Before(hole.From) is not var (previous, root)
            || store.Chain.ReadGovernance(root) is not { } governance)
        {
            LogUnknown(logger, hole.From);
            return 0;
        }

        List<StoredAppend> found = [];
        IReadOnlyCollection<Digest> breaks = RecoveryStore.Read(store).Accepted;
        foreach (ConsensusMessage.Decided proof in blocks)
        {
            long height = hole.From + found.Count;
            if (height > hole.To)
            {
                break;
            }

            if (!SealedBlock.TryRead(proof.Value, out SealedBlock? block)
                || block.Seal.Height != height
                || block.Seal.Previous != previous
                || !RecoveryProof.Fits(proof.Certificate, block.Block)
                || !BlockProof.Of(proof).Proves(
                    block.Digest, height, MemberSets.Of(governance), _verifier, breaks))
            {
                LogRefused(logger, sender, height);
                break;
            }

            if (height == hole.To && !Meets(block))
            {
                LogFork(logger, height);
                return 0;
            }

            found.Add(ChainRows.Of(block, proof));
            previous = block.Digest;
            if (block.Seal.GovernanceRoot != root)
            {
                root = block.Seal.GovernanceRoot;
                if (store.Chain.ReadGovernance(root) is not { } next)
                {
                    // The members become known when the chain is replayed or a snapshot is loaded.
                    break;
                }

                governance = next;
            }
        }

        store.Chain.WriteMissing(found);
        if (found.Count > 0)
        {
            LogFilled(logger, found.Count, hole.From, hole.To, sender);
        }

        return found.Count;
    }

    /// <summary>Returns the digest and governance root of a block's parent.</summary>
    private (Digest Tip, Digest Root)? Before(long height)
    {
        if (height == 1)
        {
            return (genesis.NetworkId, LedgerState.FromGenesis(genesis).GovernanceRoot);
        }

        if (store.Chain.Kept is { } kept && height == kept.Height)
        {
            return (new Digest(kept.Before.Tip), kept.Governance);
        }

        return ChainRows.Read(store, height - 1) is { } proof
            && SealedBlock.TryRead(proof.Value, out SealedBlock? block)
                ? (block.Digest, block.Seal.GovernanceRoot)
                : null;
    }

    /// <summary>Returns whether the next stored block has this one as its parent.</summary>
    private bool Meets(SealedBlock block) =>
        ChainRows.Read(store, block.Seal.Height + 1) is not { } proof
        || (SealedBlock.TryRead(proof.Value, out SealedBlock? above)
            && above.Seal.Previous == block.Digest);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Fetched {Count} missing blocks from {Peer}, starting at block {From}. The gap "
            + "ends at block {To}.")]
    private static partial void LogFilled(
        ILogger logger, int count, long from, long to, string peer);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{From} sent block {Height} without a valid certificate. Trying another peer.")]
    private static partial void LogRefused(ILogger logger, string from, long height);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot restore block {Height} yet, because this node does not know which "
            + "members decided it.")]
    private static partial void LogUnknown(ILogger logger, long height);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Fork detected: a peer has a certified block {Height}, but the next local block "
            + "has a different parent. Keep both databases. They prove which members signed "
            + "twice.")]
    private static partial void LogFork(ILogger logger, long height);
}

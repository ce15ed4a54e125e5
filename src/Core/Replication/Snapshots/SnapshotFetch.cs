using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>A question of who fetches a snapshot.</summary>
public sealed record SnapshotQuestion(CompanyId To, SyncMessage Message);

/// <summary>A snapshot that was begun and not used.</summary>
/// <param name="Peer">Who offered it.</param>
/// <param name="Height">Its block.</param>
/// <param name="Why">What was wrong.</param>
public sealed record RefusedSnapshot(CompanyId Peer, long Height, string Why);

/// <summary>
/// Fetches a snapshot before a node takes part. One that is far ahead of the own tip is taken: the
/// seals up to its block are followed from the own state, then its rows come part by part, and
/// nothing is used before their root is the one that the proven seal names. Whoever gives a bad
/// answer, or none, or is too slow in all, is asked no more: the node takes no part meanwhile. It
/// does no IO: questions come out, answers go in.
/// </summary>
/// <param name="state">Where the node stands itself.</param>
/// <param name="term">Whose term it is after it.</param>
/// <param name="verify">Checks signatures.</param>
/// <param name="anchor">The block that a person named, if one did.</param>
/// <param name="gapMin">Blocks that a snapshot must be ahead; 1 or more.</param>
/// <param name="patienceMs">How long an answer may take.</param>
/// <param name="transferMs">Additional time for headers and parts, which are large.</param>
/// <param name="recovery">What this node's operator has signed and accepted.</param>
public sealed class SnapshotFetch(
    LedgerState state,
    LeaderTerm term,
    VerifySignature verify,
    TrustAnchor? anchor,
    long gapMin,
    long patienceMs,
    long transferMs = 0,
    RecoveryRecord? recovery = null)
{
    private readonly SortedSet<CompanyId> _tried = [];
    private readonly SortedSet<CompanyId> _pruned = [];
    private readonly List<RefusedSnapshot> _refused = [];
    private ImmutableSortedSet<CompanyId> _reachable = [];
    private SealChain? _seals;
    private SnapshotLoader? _loader;
    private CompanyId? _peer;
    private SyncMessage? _asked;
    private long _askedAtMs;
    private long _untilMs;
    private bool _isSkipping;
    private bool _canReplay;
    private long _retryAtMs = long.MinValue;

    // The last block that a verified proof would skip; 0 before there is such a proof.
    private long _skippedTo;

    /// <summary>
    /// From when a node without blocks may start from a peer that has pruned; null for never. The
    /// node then never gets the older blocks, so it tries all other peers first. Monotonic.
    /// </summary>
    public long? PrunedFromMs { get; init; }

    /// <summary>Returns whether a peer reports that it keeps all blocks.</summary>
    public Func<CompanyId, bool> KeepsAllBlocks { get; init; } = _ => false;

    /// <summary>
    /// Whether the node restarted because it did not get block 1. A peer that serves the old
    /// headers then no longer keeps it from skipping, because that peer may withhold the blocks.
    /// </summary>
    public bool HasReplayFailed { get; init; }

    /// <summary>Whether the node does not vote, and fetches from sources that are not members.
    /// </summary>
    public bool IsFollower { get; init; }

    /// <summary>Where the chain below the snapshot begins; null if its peer has all of it.
    /// </summary>
    public PrunedStart? Start { get; private set; }

    /// <summary>The snapshot that is under way: its peer's head; null before an offer.</summary>
    public SnapshotHead? Head { get; private set; }

    /// <summary>Whether nobody is left to ask, or all is there.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Where the node can stand from now on; null while there is nothing.</summary>
    public StartPoint? Taken { get; private set; }

    /// <summary>All who decided between the own state and the snapshot.</summary>
    public ImmutableList<Governance> Governances => _seals?.Governances ?? [];

    /// <summary>The newest seal that is proven, while seals are followed; else null.</summary>
    public long? SealHeight => _asked is SyncMessage.SealsAsked ? _seals?.Height : null;

    /// <summary>Rows that came, while rows come; else null.</summary>
    public long? Rows => _loader?.Rows;

    /// <summary>When <see cref="Tick"/> is wanted; monotonic.</summary>
    public long WakeAtMs => IsOver ? long.MaxValue
        : _peer is null ? (PrunedPeers.IsEmpty ? long.MaxValue : SkipFromMs)
        : Math.Min(_askedAtMs + patienceMs + (Head is null ? 0 : transferMs), _untilMs);

    private bool MaySkip =>
        PrunedFromMs is not null && state.Height == 0 && (HasReplayFailed || !_canReplay);

    private long SkipFromMs => Math.Max(PrunedFromMs ?? long.MaxValue, _retryAtMs);

    private ImmutableSortedSet<CompanyId> PrunedPeers =>
        MaySkip ? _reachable.Intersect(_pruned) : [];

    /// <summary>Snapshots that were begun and not used, since the last call.</summary>
    public IReadOnlyList<RefusedSnapshot> TakeRefused()
    {
        List<RefusedSnapshot> taken = [.. _refused];
        _refused.Clear();
        return taken;
    }

    /// <summary>Who can be reached; who is asked and is not, is asked no more.</summary>
    public SnapshotQuestion? Reach(ImmutableSortedSet<CompanyId> reachable, long nowMs)
    {
        _reachable = reachable;
        return _peer is null ? Begin(nowMs)
            : _reachable.Contains(_peer.Value) ? null
            : GiveUp(Silence(), nowMs);
    }

    /// <summary>Time passed; who was silent for too long is asked no more.</summary>
    public SnapshotQuestion? Tick(long nowMs) =>
        IsOver || nowMs < WakeAtMs ? null
        : GiveUp(nowMs >= _untilMs ? "the download timed out" : Silence(), nowMs);

    /// <summary>A peer's answer, or what nobody asked for.</summary>
    public SnapshotQuestion? Hear(CompanyId from, SyncMessage message, long nowMs)
    {
        if (IsOver || from != _peer)
        {
            return null;
        }

        return (_asked, message) switch
        {
            (SyncMessage.SnapshotAsked, SyncMessage.SnapshotOffered offer) =>
                OnOffer(offer, nowMs),
            (SyncMessage.SealsAsked, SyncMessage.Seals answer) =>
                OnSeals(answer.Links, nowMs),
            (SyncMessage.PrunedChainAsked, SyncMessage.PrunedChain answer) =>
                Skip(answer.Proof) is { } why ? GiveUp(why, nowMs) : OnSkipped(nowMs),
            (SyncMessage.PartAsked, SyncMessage.Part part) => OnPart(part, nowMs),
            _ => null,
        };
    }

    private SnapshotQuestion? Begin(long nowMs)
    {
        (_peer, Head, _loader, _asked) = (null, null, null, null);
        (_seals, Start) = (_isSkipping ? null : _seals, null);
        _isSkipping = _tried.IsSupersetOf(_reachable) && nowMs >= SkipFromMs
            && !PrunedPeers.IsEmpty && !RetryFullPeers(nowMs);
        ImmutableSortedSet<CompanyId> untried = _reachable.Except(_tried);
        foreach (CompanyId peer in _isSkipping ? PrunedPeers : untried)
        {
            _peer = peer;
            _tried.Add(peer);
            _pruned.Remove(peer);
            _untilMs = nowMs + ReplicationLimits.SnapshotPeerMs;
            return Ask(new SyncMessage.SnapshotAsked(), nowMs);
        }

        IsOver = _tried.Count > 0 && PrunedPeers.IsEmpty;
        return null;
    }

    /// <summary>Asks the peers with all blocks again, but not forever, because they may lie.
    /// </summary>
    private bool RetryFullPeers(long nowMs)
    {
        if (_skippedTo == 0)
        {
            return false;
        }

        CompanyId[] full = [.. _reachable.Except(_pruned).Where(KeepsAllBlocks)];
        if (full.Length == 0 || nowMs >= PrunedFromMs + ReplicationLimits.FullPeerWaitMs)
        {
            return false;
        }

        _tried.ExceptWith(full);
        _retryAtMs = nowMs + ReplicationLimits.SnapshotAskMs;
        return true;
    }

    private SnapshotQuestion Ask(SyncMessage question, long nowMs)
    {
        (_asked, _askedAtMs) = (question, nowMs);
        return new SnapshotQuestion(_peer!.Value, question);
    }

    private SnapshotQuestion? OnOffer(SyncMessage.SnapshotOffered offer, long nowMs)
    {
        if (offer is not { Head: { } head, Block: { } block })
        {
            return _skippedTo > 0 ? AskOldSeals(nowMs) : Begin(nowMs);
        }

        if (head.Height - state.Height < gapMin && !_isSkipping)
        {
            return AskOldSeals(nowMs);
        }

        Head = head;
        if (block.Certificate.Recovery == RecoveryKind.Break
            && recovery?.Accepted.Contains(head.Tip) != true)
        {
            return GiveUp("its block is a break that this node has not accepted", nowMs);
        }

        _loader = new SnapshotLoader(state.Genesis, head, block, verify);
        if (_isSkipping)
        {
            return Ask(new SyncMessage.PrunedChainAsked(head.Height), nowMs);
        }

        // What another peer has proven holds; only a snapshot below it begins anew.
        if (_seals is null || _seals.Height > head.Height)
        {
            _seals = new SealChain(state, term, verify, anchor, recovery);
        }

        return NextSeals(nowMs);
    }

    /// <summary>Checks whether a peer without a usable snapshot has the first blocks.</summary>
    private SnapshotQuestion? AskOldSeals(long nowMs)
    {
        if (!MaySkip || _isSkipping)
        {
            return Begin(nowMs);
        }

        _seals = new SealChain(state, term, verify, anchor, recovery);
        return Ask(new SyncMessage.SealsAsked(1, Math.Max(1, _skippedTo)), nowMs);
    }

    /// <summary>The chain is replayed only if a peer has every header that would be skipped.
    /// </summary>
    private SnapshotQuestion? OnOldSeals(ImmutableArray<SealLink> links, long nowMs)
    {
        if (_skippedTo == 0 || !_seals!.TryAdd(links, out _))
        {
            return Begin(nowMs);
        }

        _untilMs += links.Length * ReplicationLimits.SnapshotSealMs;
        _canReplay = _seals.Height >= _skippedTo;
        return _canReplay || !IsFull(links)
            ? Begin(nowMs)
            : Ask(new SyncMessage.SealsAsked(_seals.Height + 1, _skippedTo), nowMs);
    }

    /// <summary>Gives the other peers a last turn, now that the missing blocks are known.</summary>
    private SnapshotQuestion? OnSkipped(long nowMs)
    {
        ImmutableSortedSet<CompanyId> others = _reachable.Except(_pruned).Remove(_peer!.Value);
        if (_skippedTo > 0 || others.IsEmpty)
        {
            return NextSeals(nowMs);
        }

        _skippedTo = Math.Max(1, Start!.First.Height - 1);
        _pruned.Add(_peer.Value);
        _tried.ExceptWith(others);
        return Begin(nowMs);
    }

    /// <summary>Follows the members from the genesis to the peer's first block.</summary>
    /// <returns>The fault in the proof; null if it is valid.</returns>
    private string? Skip(PrunedChainProof? proof)
    {
        if (proof is null)
        {
            return "it has neither the first blocks nor a proof that replaces them";
        }

        if (PrunedChainProof.ChangesCodec.Encode(proof.Changes).Length
            > ReplicationLimits.PrunedChangesBytesMax)
        {
            return "its list of member changes is too large";
        }

        _seals = new SealChain(state, term, verify, anchor, recovery);
        SealChain later = new(state, term, verify, anchor, recovery);
        if ((_seals.SkipChanges(proof.Changes)
            ?? _seals.Skip([proof.First])
            ?? later.Skip([.. proof.Changes, proof.First, .. proof.Later])) is { } why)
        {
            return why;
        }

        Seal first = _seals.Newest!;
        if (anchor is { Height: > 0 } && anchor.Height < first.Height)
        {
            return $"it has pruned block {anchor.Height}, which the invitation names; ask a member "
                + "for a new invitation";
        }

        if (recovery?.Signed?.Proposal.Height < first.Height)
        {
            return "it has pruned the block of the recovery that this node signed";
        }

        if (!later.Governances.Exists(each => each.Root() == Head!.Deciders.Root()))
        {
            return "its checkpoint is older than the snapshot's members";
        }

        Start = new PrunedStart(proof, first, _seals.Deciders.Root());
        return proof.CheckLog(first.FirstIndex, later.Next, state.Network, verify);
    }

    /// <summary>
    /// Who has a snapshot has all seals below it, and fills its answers. A liar that gives them out
    /// one by one, below a block that does not exist, would never end: the chain grows meanwhile.
    /// </summary>
    private SnapshotQuestion? OnSeals(ImmutableArray<SealLink> links, long nowMs)
    {
        if (links.IsEmpty && MaySkip && !_isSkipping)
        {
            _pruned.Add(_peer!.Value);
            return Begin(nowMs);
        }

        if (Head is null)
        {
            return OnOldSeals(links, nowMs);
        }

        if (!_seals!.TryAdd(links, out string? why))
        {
            return GiveUp(why, nowMs);
        }

        _untilMs += links.Length * ReplicationLimits.SnapshotSealMs;
        return _seals.Height < Head!.Height && !IsFull(links)
            ? GiveUp($"its block headers end at {_seals.Height}", nowMs)
            : NextSeals(nowMs);
    }

    private static bool IsFull(ImmutableArray<SealLink> links) =>
        SealReader.IsFull(links.Length, links.Sum(each => (long)each.Seal.Length));

    private SnapshotQuestion? NextSeals(long nowMs)
    {
        if (_seals!.Height < Head!.Height)
        {
            return Ask(new SyncMessage.SealsAsked(_seals.Height + 1, Head.Height), nowMs);
        }

        string? why = _seals.Tip != Head.Tip ? "its block does not match the headers"
            : _seals.Deciders.Root() != Head.Deciders.Root() ? "its members differ from the headers"
            : _seals.Allows(Head.Term, IsFollower ? null : _peer) ? null
            : _seals.Term is null ? "its term cannot be derived from the headers that it keeps"
            : "its term does not match the headers";
        return why is null ? NextPart(nowMs) : GiveUp(why, nowMs);
    }

    private SnapshotQuestion? NextPart(long nowMs)
    {
        if (!_loader!.IsComplete)
        {
            return Ask(new SyncMessage.PartAsked(Head!.Height, _loader.NextPart), nowMs);
        }

        if (!_loader.TryFinish(out StartPoint? standing, out string? why))
        {
            return GiveUp(why, nowMs);
        }

        if (!standing.State.Edition.IsKnown)
        {
            // The blocks up to the one that raised it can still be followed.
            return GiveUp(LaterEditionException.Explain(standing.State.Edition), nowMs);
        }

        (Taken, IsOver) = (standing, true);
        return null;
    }

    private SnapshotQuestion? OnPart(SyncMessage.Part part, long nowMs)
    {
        if (part.Number != _loader!.NextPart || part.Height != Head!.Height)
        {
            return GiveUp(Silence(), nowMs);
        }

        return _loader.TryAdd(part.Bytes, out string? why)
            ? NextPart(nowMs) : GiveUp(why, nowMs);
    }

    private SnapshotQuestion? GiveUp(string why, long nowMs)
    {
        if (Head is { } head)
        {
            _refused.Add(new RefusedSnapshot(_peer!.Value, head.Height, why));
        }

        return Begin(nowMs);
    }

    private string Silence() => _asked switch
    {
        SyncMessage.SealsAsked asked => $"the headers from {asked.From} did not arrive",
        SyncMessage.PartAsked asked => $"part {asked.Number} did not arrive",
        SyncMessage.PrunedChainAsked => "it lacks the first blocks and sent no proof",
        _ => "the peer did not respond",
    };
}

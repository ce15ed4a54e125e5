using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Replication;

/// <summary>A seal on its way to a newcomer.</summary>
/// <param name="Seal">The bytes of the block's last entry; their hash is the block's
/// digest.</param>
/// <param name="Proof">That the block was decided; with the last seal of an answer, and where the
/// members change.</param>
/// <param name="Next">Who decides from the next height on, where that changes.</param>
public sealed record SealLink(byte[] Seal, BlockProof? Proof, Governance? Next)
{
    public static Codec<SealLink> Codec { get; } = RecordCodec<SealLink>.Part()
        .Field(1, "seal", x => x.Seal, Codecs.Bytes(1, LedgerLimits.EntryBytesMax))
        .Optional(2, "proof", x => x.Proof, BlockProof.Codec)
        .Optional(3, "next", x => x.Next, Governance.Codec);
}

/// <summary>
/// Follows the chain by its seals alone, from a state that is trusted. Seals hang together by their
/// hashes, so one proven seal proves all before it; each answer ends with a proven one, and the
/// members are followed from change to change, each decided by those before it.
/// </summary>
public sealed class SealChain
{
    private readonly VoteVerifier _verifier;
    private readonly TrustAnchor? _anchor;
    private readonly RecoveryRecord _recovery;
    private Timestamp _time;

    // The term after the newest seal, provided that its block was decided in ballot 0.
    private LeaderTerm? _handover;

    /// <summary>Begins at a state that this node has executed, or at genesis.</summary>
    /// <param name="state">The state.</param>
    /// <param name="term">Whose term it is after it.</param>
    /// <param name="verify">Checks signatures.</param>
    /// <param name="anchor">The block that a person named, if one did.</param>
    /// <param name="recovery">What this node's operator has signed and accepted.</param>
    public SealChain(
        LedgerState state, LeaderTerm term, VerifySignature verify, TrustAnchor? anchor,
        RecoveryRecord? recovery = null)
    {
        _recovery = recovery ?? RecoveryRecord.Empty;
        _verifier = new VoteVerifier(state.Network, verify);
        _anchor = anchor;
        _time = state.Time;
        Height = state.Height;
        Tip = state.Tip;
        Term = term;
        Deciders = Next = Governance.Of(state.Members);
        Governances = [Next];
    }

    /// <summary>The newest seal that is proven.</summary>
    public long Height { get; private set; }

    /// <summary>Its block's digest.</summary>
    public Digest Tip { get; private set; }

    /// <summary>That seal; null at the beginning.</summary>
    public Seal? Newest { get; private set; }

    /// <summary>Whose term it is after it. Null after a gap, until the seals show it.</summary>
    public LeaderTerm? Term { get; private set; }

    /// <summary>Who decided it; of the state at the beginning, who decides next.</summary>
    public Governance Deciders { get; private set; }

    /// <summary>Who decides after it.</summary>
    public Governance Next { get; private set; }

    /// <summary>All who decided since the beginning.</summary>
    public ImmutableList<Governance> Governances { get; private set; }

    /// <summary>Takes an answer wholly or not at all.</summary>
    public bool TryAdd(ImmutableArray<SealLink> links, [NotNullWhen(false)] out string? why)
    {
        (long, Digest, LeaderTerm?, Governance, Governance, ImmutableList<Governance>, Timestamp,
            Seal?, LeaderTerm?) before =
            (Height, Tip, Term, Deciders, Next, Governances, _time, Newest, _handover);
        why = links is [.., { Proof: not null }] ? null : "the last block header is not certified";
        for (int i = 0; why is null && i < links.Length; i++)
        {
            why = Add(links[i], skips: false);
        }

        if (why is not null)
        {
            (Height, Tip, Term, Deciders, Next, Governances, _time, Newest, _handover) = before;
        }

        return why is null;
    }

    /// <summary>
    /// Follows headers that have gaps between them, so each needs a certificate. Votes sign the
    /// root of their members, so a header after an omitted change of members is rejected.
    /// </summary>
    /// <returns>The fault, after which this chain must be discarded; null if all are valid.
    /// </returns>
    public string? Skip(IEnumerable<SealLink> links) =>
        links.Select(each => Add(each, skips: true)).FirstOrDefault(why => why is not null);

    /// <summary>Skips like <see cref="Skip"/>, and requires each header to change the members.
    /// </summary>
    public string? SkipChanges(ImmutableArray<SealLink> changes)
    {
        int expected = Governances.Count + changes.Length;
        return Skip(changes)
            ?? (Governances.Count == expected ? null : "a listed header changes no member");
    }

    /// <summary>
    /// Returns whether a term is the one after the newest seal. A member with a wrong term would
    /// disagree about the leader in every ballot, so a quorum that needs it would never form.
    /// </summary>
    /// <param name="term">The term in a snapshot.</param>
    /// <param name="sender">The peer that offers it; null if this node does not vote.</param>
    public bool Allows(LeaderTerm term, CompanyId? sender)
    {
        if (Term is not null)
        {
            return term == Term;
        }

        // A sole member never hands over, and it decides everything else too. Any other peer could
        // choose when the term began.
        return Next.Members is [var sole] && term.Leader == sole.Company
            && (sender is null || sender == sole.Company)
            && term.Since <= _time && _time.Since(term.Since) < LeaderTerm.Length;
    }

    private static bool FollowsBallotZero(Seal seal) => seal.Certificate is { } bytes
        && Certificate.Codec.TryDecode(bytes, out Certificate? parent, out _)
        && parent is { Ballot: 0, Recovery: null };

    /// <summary>
    /// Only the term's leader can propose in ballot 0. If it did not propose the block before, that
    /// block began its term. A block's ballot is in the next seal.
    /// </summary>
    private void FollowTerm(Seal seal)
    {
        if (seal.Height != Height + 1)
        {
            (Term, _handover) = (null, null);
            return;
        }

        MemberSet next = MemberSets.Of(Next);
        LeaderTerm? before = Term ?? (FollowsBallotZero(seal) ? _handover : null);
        Term = before?.After(seal.Proposer, seal.Time, next);
        _handover = Term is null && Newest?.Proposer != seal.Proposer
            ? new LeaderTerm(seal.Proposer, _time).After(seal.Proposer, seal.Time, next)
            : null;
    }

    private string? Add(SealLink link, bool skips)
    {
        if (!Entry.Codec.TryDecode(link.Seal, out Entry? entry, out string? why)
            || entry is not Seal seal)
        {
            return $"not a block header: {why}";
        }

        Digest digest = Digest.Of(link.Seal);
        bool changes = seal.GovernanceRoot != Next.Root();
        MemberSet members = MemberSets.Of(Next);
        bool follows = (skips && seal.Height > Height + 1)
            || (seal.Height == Height + 1 && seal.Previous == Tip);
        if (!follows || seal.Time <= _time)
        {
            return $"header {seal.Height} does not follow header {Height}";
        }

        if (link.Proof is { } proof
            ? !proof.Proves(digest, seal.Height, members, _verifier, _recovery.Accepted)
            : changes || skips)
        {
            return link.Proof?.Certificate.Recovery == RecoveryKind.Break
                ? $"header {seal.Height} is a break that this node has not accepted"
                : $"header {seal.Height} is not certified";
        }

        if (changes && link.Next?.Root() != seal.GovernanceRoot)
        {
            return $"header {seal.Height} lists different members";
        }

        if (_anchor is { } anchor && anchor.Height == seal.Height && anchor.Tip != digest)
        {
            return $"block {seal.Height} is not the one that the invitation names";
        }

        // Other participants may follow the signed block, so only the operator can leave it.
        if (_recovery.Signed is { } signed && signed.Proposal.Height == seal.Height
            && signed.Digest != digest && !_recovery.Accepted.Contains(digest))
        {
            return $"block {seal.Height} is {digest}, not the recovery that this node signed";
        }

        Deciders = Next;
        if (changes)
        {
            Next = link.Next!;
            Governances = Governances.Add(Next);
        }

        FollowTerm(seal);
        (Height, Tip, _time, Newest) = (seal.Height, digest, seal.Time, seal);
        return null;
    }
}

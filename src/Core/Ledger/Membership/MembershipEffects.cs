using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>How a proposal ends without taking effect.</summary>
public enum ProposalEnd
{
    /// <summary>Seven days passed.</summary>
    Expired = 1,

    /// <summary>Every vote was taken back.</summary>
    Withdrawn = 2,

    /// <summary>Another change made it impossible.</summary>
    Void = 3,
}

/// <summary>A membership change was proposed and is now open.</summary>
public sealed record MemberProposed(Digest Proposal) : Effect
{
    public static new Codec<MemberProposed> Codec { get; } = RecordCodec<MemberProposed>.Part()
        .Field(1, "proposal", x => x.Proposal, Digest.Codec);
}

/// <summary>A quorum approved a membership change. It now waits for Ready reports.</summary>
public sealed record MemberApproved(Digest Proposal) : Effect
{
    public static new Codec<MemberApproved> Codec { get; } = RecordCodec<MemberApproved>.Part()
        .Field(1, "proposal", x => x.Proposal, Digest.Codec);
}

/// <summary>The membership changed. The new members decide the next block.</summary>
public sealed record MembersChanged(ConcludedChange Concluded) : Effect
{
    public static new Codec<MembersChanged> Codec { get; } = RecordCodec<MembersChanged>.Part()
        .Field(1, "concluded", x => x.Concluded, ConcludedChange.Codec);
}

/// <summary>
/// A membership change was due to take effect, but no longer met the conditions. It remains open.
/// </summary>
public sealed record MemberChangeWaits(Digest Proposal) : Effect
{
    public static new Codec<MemberChangeWaits> Codec { get; } =
        RecordCodec<MemberChangeWaits>.Part()
        .Field(1, "proposal", x => x.Proposal, Digest.Codec);
}

/// <summary>A proposal ended without taking effect.</summary>
public sealed record MemberProposalEnded(Digest Proposal, ProposalEnd End) : Effect
{
    public static new Codec<MemberProposalEnded> Codec { get; } =
        RecordCodec<MemberProposalEnded>.Part()
        .Field(1, "proposal", x => x.Proposal, Digest.Codec)
        .Field(2, "end", x => x.End, Codecs.Enum<ProposalEnd>());
}

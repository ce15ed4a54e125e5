using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A member proposes a membership change and votes for it. If the same change is already open, this
/// counts as a vote for it.
/// </summary>
/// <param name="Change">Admit, Suspend, Remove, Replace or ReplaceKeys.</param>
public sealed record ProposeMember(MemberChange Change) : Body
{
    public static new Codec<ProposeMember> Codec { get; } = RecordCodec<ProposeMember>.Versioned(1)
        .Field(1, "change", x => x.Change, MemberChange.Codec);
}

/// <summary>A member votes for an open membership change, or withdraws its vote.</summary>
/// <param name="Proposal">The proposal id.</param>
/// <param name="Approves">True to vote for the change, false to withdraw an earlier vote. A member
/// cannot vote against a change. False also cancels the sender's own delayed key change.</param>
public sealed record VoteMember(Digest Proposal, bool Approves) : Body
{
    public static new Codec<VoteMember> Codec { get; } = RecordCodec<VoteMember>.Versioned(1)
        .Field(1, "proposal", x => x.Proposal, Digest.Codec)
        .Field(2, "approves", x => x.Approves, Codecs.Bool);
}

/// <summary>
/// A member replaces one of its keys, from the next block on. No vote is needed. A member that lost
/// its disk can safely vote again with a new key, which has no earlier votes to contradict. From
/// edition 3 on, an identity key or a first recovery key takes effect only after the key delay.
/// </summary>
public sealed record RotateKey(KeyChange Key) : Body
{
    public static new Codec<RotateKey> Codec { get; } = RecordCodec<RotateKey>.Versioned(1)
        .Field(1, "key", x => x.Key, KeyChange.Codec);
}

/// <summary>
/// A member asks to leave the network. It can still finish its open legs, sessions and payments.
/// </summary>
public sealed record Leave : Body
{
    public static new Codec<Leave> Codec { get; } = RecordCodec<Leave>.Versioned(1);
}

/// <summary>
/// A company reports that its node is online and up to date for an approved membership change.
/// Every company in the new membership sends it, including one that is about to join. The report is
/// valid for 60 seconds.
/// </summary>
/// <param name="Proposal">The proposal id.</param>
/// <param name="Height">The height of the sender's latest block. 0 at the genesis.</param>
/// <param name="Tip">The digest of that block, or the network id at height 0.</param>
/// <param name="TipTime">The time of that block. It must be at most 30 seconds before the time of
/// the network's latest block.</param>
public sealed record Ready(Digest Proposal, long Height, Digest Tip, Timestamp TipTime) : Body
{
    public static new Codec<Ready> Codec { get; } = RecordCodec<Ready>.Versioned(1)
        .Field(1, "proposal", x => x.Proposal, Digest.Codec)
        .Field(2, "height", x => x.Height, Codecs.Long(0, long.MaxValue))
        .Field(3, "tip", x => x.Tip, Digest.Codec)
        .Field(4, "tipTime", x => x.TipTime, Timestamp.Codec);
}

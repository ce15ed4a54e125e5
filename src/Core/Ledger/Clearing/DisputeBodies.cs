using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The debtor disputes all or part of a CDR, a penalty or a no-show fee. Until the creditor
/// responds, the debtor can submit this again with a higher admitted amount.
/// </summary>
/// <param name="Session">The session of the CDR, or the leg of the penalty or fee. An accepted CDR
/// can still be disputed, and so can a settled charge for 7 days after the end of its
/// period.</param>
/// <param name="Reason">The reason for the dispute.</param>
/// <param name="Evidence">The SHA-256 hash of the evidence, which the companies exchange outside
/// the ledger.</param>
/// <param name="Admitted">The amount that the debtor admits it owes. It must be zero or more, and
/// less than the total.</param>
public sealed record DisputeCdr(
    ChargeId Session, DisputeReason Reason, Digest Evidence, Money Admitted) : Body
{
    public static new Codec<DisputeCdr> Codec { get; } = RecordCodec<DisputeCdr>.Versioned(1)
        .Field(1, "session", x => x.Session, ChargeId.Codec)
        .Field(2, "reason", x => x.Reason, Codecs.Enum<DisputeReason>())
        .Field(3, "evidence", x => x.Evidence, Digest.Codec)
        .Field(4, "admitted", x => x.Admitted, Money.Codec);
}

/// <summary>The debtor withdraws its dispute and owes the whole charge.</summary>
public sealed record WithdrawDispute(ChargeId Session) : Body
{
    public static new Codec<WithdrawDispute> Codec { get; } =
        RecordCodec<WithdrawDispute>.Versioned(1)
        .Field(1, "session", x => x.Session, ChargeId.Codec);
}

/// <summary>
/// The creditor lowers a CDR, a penalty or a no-show fee. Before edition 4, it must be disputed.
/// </summary>
/// <param name="Session">The charge.</param>
/// <param name="Owed">The amount that remains owed. If absent, it is the admitted amount of the
/// open dispute, or zero for a charge that was never disputed or credited. It needs edition
/// 4.</param>
public sealed record CreditCdr(ChargeId Session, Money? Owed = null) : Body
{
    public static new Codec<CreditCdr> Codec { get; } = RecordCodec<CreditCdr>.Versioned(1)
        .Field(1, "session", x => x.Session, ChargeId.Codec)
        .OptionalValue(2, "owed", x => x.Owed, Money.Codec);
}

/// <summary>
/// The creditor upholds a disputed charge. The members that are not a party to the dispute then
/// vote on it.
/// </summary>
/// <param name="Session">The disputed charge.</param>
/// <param name="Answer">The SHA-256 hash of the creditor's evidence.</param>
public sealed record UpholdCdr(ChargeId Session, Digest Answer) : Body
{
    public static new Codec<UpholdCdr> Codec { get; } = RecordCodec<UpholdCdr>.Versioned(1)
        .Field(1, "session", x => x.Session, ChargeId.Codec)
        .Field(2, "answer", x => x.Answer, Digest.Codec);
}

/// <summary>
/// A member that is not a party to a dispute votes on it. Each member's latest vote counts.
/// </summary>
/// <param name="Session">The disputed charge.</param>
/// <param name="Upholds">True to uphold the charge, false to credit it.</param>
public sealed record VoteDispute(ChargeId Session, bool Upholds) : Body
{
    public static new Codec<VoteDispute> Codec { get; } = RecordCodec<VoteDispute>.Versioned(1)
        .Field(1, "session", x => x.Session, ChargeId.Codec)
        .Field(2, "upholds", x => x.Upholds, Codecs.Bool);
}

/// <summary>
/// A dispute is waiting for the creditor's response or for votes. Its state determines what happens
/// at the deadline.
/// </summary>
/// <param name="Session">The disputed charge.</param>
/// <param name="State">The state of the dispute.</param>
/// <param name="Until">The deadline, in block time.</param>
public sealed record DisputeWaits(ChargeId Session, DisputeState State, Timestamp Until) : Effect
{
    public static new Codec<DisputeWaits> Codec { get; } = RecordCodec<DisputeWaits>.Part()
        .Field(1, "session", x => x.Session, ChargeId.Codec)
        .Field(2, "state", x => x.State, Codecs.Enum<DisputeState>())
        .Field(3, "until", x => x.Until, Timestamp.Codec);
}

/// <summary>A dispute ended.</summary>
/// <param name="Session">The disputed charge.</param>
/// <param name="End">The final state of the dispute.</param>
/// <param name="Owed">The amount that is now owed for the charge.</param>
public sealed record DisputeEnded(ChargeId Session, DisputeState End, Money Owed) : Effect
{
    public static new Codec<DisputeEnded> Codec { get; } = RecordCodec<DisputeEnded>.Part()
        .Field(1, "session", x => x.Session, ChargeId.Codec)
        .Field(2, "end", x => x.End, Codecs.Enum<DisputeState>())
        .Field(3, "owed", x => x.Owed, Money.Codec);
}

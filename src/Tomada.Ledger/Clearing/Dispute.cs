using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Why a company does not owe a charge: a closed list, so that companies can be compared.
/// </summary>
public enum DisputeReason
{
    /// <summary>The car did not get that energy.</summary>
    LessEnergy = 1,

    /// <summary>The car was not there for that long.</summary>
    LessTime = 2,

    /// <summary>The station did not let the car go, and charges for the time.</summary>
    CableLocked = 3,

    /// <summary>Somebody else charged on the driver's reservation.</summary>
    OtherDriver = 4,

    /// <summary>The driver paid for it at the station.</summary>
    PaidThere = 5,

    /// <summary>The other company, its station or its driver was the cause.</summary>
    OtherSide = 6,
}

/// <summary>
/// What can be disputed: the CDR of a session, written trip/number/attempt, or what is owed for a
/// leg that was not kept, written trip/number.
/// </summary>
/// <param name="Leg">The leg.</param>
/// <param name="Attempt">Of the session; 0 for a leg without one.</param>
public readonly record struct ChargeId(LegId Leg, int Attempt) : IComparable<ChargeId>
{
    public static Codec<ChargeId> Codec { get; } = Codecs.Text(66, 69).Convert(
        Parse, id => id.ToString(), "trip/number/attempt of a session, or trip/number of a leg");

    /// <summary>Null for a leg that was not kept.</summary>
    public SessionId? Session => Attempt == 0 ? null : new SessionId(Leg, Attempt);

    public static implicit operator ChargeId(SessionId session) =>
        new(session.Leg, session.Attempt);

    public static implicit operator ChargeId(LegId leg) => new(leg, 0);

    /// <exception cref="FormatException">The text is neither.</exception>
    public static ChargeId Parse(string text) =>
        text.Count(each => each == '/') == 1 ? LegId.Parse(text) : SessionId.Parse(text);

    public int CompareTo(ChargeId other)
    {
        int order = Leg.CompareTo(other.Leg);
        return order != 0 ? order : Attempt.CompareTo(other.Attempt);
    }

    public override string ToString() => Session?.ToString() ?? Leg.ToString();

    public static bool operator <(ChargeId left, ChargeId right) => left.CompareTo(right) < 0;

    public static bool operator >(ChargeId left, ChargeId right) => left.CompareTo(right) > 0;

    public static bool operator <=(ChargeId left, ChargeId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(ChargeId left, ChargeId right) => left.CompareTo(right) >= 0;
}

/// <summary>The life of a dispute. All but the first two are ends.</summary>
public enum DisputeState
{
    /// <summary>The owner credits, or stands by its CDR; its silence credits.</summary>
    AwaitsOwner = 1,

    /// <summary>The owner stands by its CDR: members that are no party decide.</summary>
    AwaitsVotes = 2,

    /// <summary>The home company took it back; the CDR stands.</summary>
    Withdrawn = 3,

    /// <summary>Decided for the owner, or by nobody; the CDR stands.</summary>
    Upheld = 4,

    /// <summary>The CDR is taken back whole, and the admitted part is owed instead.</summary>
    Credited = 5,
}

/// <summary>A vote on a dispute by a member that is not a party to it.</summary>
/// <param name="Company">The member that voted.</param>
/// <param name="Upholds">True to uphold the charge, false to credit it.</param>
public sealed record DisputeVote(CompanyId Company, bool Upholds) : IVote
{
    public static Codec<DisputeVote> Codec { get; } = RecordCodec<DisputeVote>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "upholds", x => x.Upholds, Codecs.Bool);
}

/// <summary>A debtor's claim that it owes only part of a charge, or none of it.</summary>
/// <param name="Session">The disputed charge. Each charge can be disputed once.</param>
/// <param name="Debtor">The company that disputes the charge: the eMSP for a CDR or a no-show fee,
/// or the CPO for a penalty.</param>
/// <param name="Creditor">The company that must respond.</param>
/// <param name="Reason">The reason for the dispute.</param>
/// <param name="Evidence">The SHA-256 hash of the evidence, which the companies exchange outside
/// the ledger.</param>
/// <param name="Total">The amount of the charge. A credit cancels exactly this amount.</param>
/// <param name="Admitted">The amount that the debtor admits it owes. It is less than the
/// total.</param>
/// <param name="State">The state of the dispute.</param>
/// <param name="At">The block time at which the dispute was opened.</param>
/// <param name="Corrects">The period that had already netted the charge, if any. A later period
/// nets the credit.</param>
/// <param name="Answer">The SHA-256 hash of the creditor's evidence.</param>
/// <param name="Votes">The votes, ordered by company.</param>
/// <param name="EndedAt">The block time at which the dispute ended.</param>
/// <param name="SettledIn">The period that netted the credit.</param>
/// <param name="Revoked">True if the CPO revoked the CDR, which credits all of it. If the eMSP had
/// no open dispute, the reason is OTHER_SIDE and the evidence is all zeros.</param>
public sealed record Dispute(
    ChargeId Session,
    CompanyId Debtor,
    CompanyId Creditor,
    DisputeReason Reason,
    Digest Evidence,
    Money Total,
    Money Admitted,
    DisputeState State,
    Timestamp At,
    int? Corrects,
    Digest? Answer,
    ImmutableArray<DisputeVote> Votes,
    Timestamp? EndedAt,
    int? SettledIn,
    bool? Revoked = null)
{
    public static Codec<Dispute> Codec { get; } = RecordCodec<Dispute>.Versioned(1)
        .Field(1, "session", x => x.Session, ChargeId.Codec)
        .Field(2, "debtor", x => x.Debtor, CompanyId.Codec)
        .Field(3, "creditor", x => x.Creditor, CompanyId.Codec)
        .Field(4, "reason", x => x.Reason, Codecs.Enum<DisputeReason>())
        .Field(5, "evidence", x => x.Evidence, Digest.Codec)
        .Field(6, "total", x => x.Total, Money.Codec)
        .Field(7, "admitted", x => x.Admitted, Money.Codec)
        .Field(8, "state", x => x.State, Codecs.Enum<DisputeState>())
        .Field(9, "at", x => x.At, Timestamp.Codec)
        .OptionalValue(10, "corrects", x => x.Corrects, Codecs.Int(1, LedgerLimits.PeriodMax))
        .OptionalValue(11, "answer", x => x.Answer, Digest.Codec)
        .Field(
            12, "votes", x => x.Votes, Codecs.List(DisputeVote.Codec, 0, LedgerLimits.MembersMax))
        .OptionalValue(13, "endedAt", x => x.EndedAt, Timestamp.Codec)
        .OptionalValue(14, "settledIn", x => x.SettledIn, Codecs.Int(1, LedgerLimits.PeriodMax))
        .OptionalValue(15, "revoked", x => x.Revoked, Codecs.Bool);

    /// <summary>Whether it has not ended.</summary>
    public bool IsOpen => State is DisputeState.AwaitsOwner or DisputeState.AwaitsVotes;

    /// <summary>
    /// What a credit brings to netting: the admitted part of a charge that no period had netted, or
    /// back what one had netted too much.
    /// </summary>
    public Claim Claim => Corrects is null
        ? new Claim(Debtor, Creditor, Admitted)
        : new Claim(Creditor, Debtor, Total - Admitted);

    /// <summary>Whether its credit still waits for netting.</summary>
    public bool AwaitsNetting =>
        State == DisputeState.Credited && Claim.Amount.Amount > 0 && SettledIn is null;
}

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

    /// <summary>The tariff was not the one that applied, or its price is unacceptable.</summary>
    WrongPrice = 7,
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

/// <summary>A change in how much of a disputed or credited charge has been netted.</summary>
/// <param name="Period">The period that netted the change.</param>
/// <param name="From">The netted amount before it, in minor units.</param>
/// <param name="To">The netted amount after it, in minor units.</param>
/// <param name="At">The block time of the change.</param>
public sealed record NettedChange(int Period, long From, long To, Timestamp At)
{
    public static Codec<NettedChange> Codec { get; } = RecordCodec<NettedChange>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "from", x => x.From, Codecs.Long(0, Money.AmountMax))
        .Field(3, "to", x => x.To, Codecs.Long(0, Money.AmountMax))
        .Field(4, "at", x => x.At, Timestamp.Codec);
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
/// <param name="Undisputed">The part that is netted while the dispute is open: the admitted amount,
/// or all that the debtor had accepted.</param>
/// <param name="Plausible">The price with the most energy that the EVSE can deliver. Present if the
/// CDR has more. Unless the judges uphold the CDR, at most this amount is owed.</param>
/// <param name="Lowered">The amount to which the creditor lowered the charge without a dispute.
/// Present until a dispute about that amount has ended.</param>
/// <param name="Replaced">Present if a new CDR replaced this one in the same transaction: the
/// amount that the debtor had accepted.</param>
/// <param name="Earlier">The changes that earlier periods netted, oldest first.</param>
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
    bool? Revoked = null,
    Money? Undisputed = null,
    Money? Plausible = null,
    Money? Lowered = null,
    Money? Replaced = null,
    ImmutableArray<NettedChange>? Earlier = null)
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
        .OptionalValue(15, "revoked", x => x.Revoked, Codecs.Bool)
        .OptionalValue(16, "undisputed", x => x.Undisputed, Money.Codec)
        .OptionalValue(17, "plausible", x => x.Plausible, Money.Codec)
        .OptionalValue(18, "lowered", x => x.Lowered, Money.Codec)
        .OptionalValue(19, "replaced", x => x.Replaced, Money.Codec)
        .OptionalValue(
            20, "earlier", x => x.Earlier,
            Codecs.List(NettedChange.Codec, 1, 2 * ClearingLimits.NettedChangesMax));

    /// <summary>Whether it has not ended.</summary>
    public bool IsOpen => State is DisputeState.AwaitsOwner or DisputeState.AwaitsVotes;

    /// <summary>Whether the ledger shows that the charge is too high by the disputed amount.
    /// </summary>
    public bool IsProven => Plausible is { } most && Admitted.Amount >= most.Amount;

    /// <summary>
    /// What its newest change brings to netting: the difference between what is owed now and what
    /// earlier periods netted.
    /// </summary>
    public Claim Claim => Level >= NettedBefore
        ? new Claim(Debtor, Creditor, Total with { Amount = Level - NettedBefore })
        : new Claim(Creditor, Debtor, Total with { Amount = NettedBefore - Level });

    /// <summary>Whether its newest change still waits for netting.</summary>
    public bool AwaitsNetting => Level != NettedBefore && SettledIn is null;

    /// <summary>What is owed after credits; null without one. An open dispute lowers nothing.
    /// </summary>
    public Money? Remaining => State == DisputeState.Credited ? Admitted : Lowered;

    /// <summary>The first period that netted a part of the charge in place of the whole.</summary>
    public int? ChargedIn => Parts().FirstOrDefault(each => each.Corrects is null)?.SettledIn;

    /// <summary>
    /// Whether it failed after a period netted its undisputed part. The next period nets the whole
    /// charge, and takes that part back.
    /// </summary>
    internal bool AwaitsReversal =>
        State is DisputeState.Withdrawn or DisputeState.Upheld && AwaitsNetting;

    /// <summary>Whether it keeps its charge in suspense.</summary>
    internal bool Suspends => IsOpen && Corrects is null && Lowered is null;

    /// <summary>
    /// How much of the charge should stand netted. A charge that was in suspense and then stood
    /// is netted by itself, so it counts as zero here.
    /// </summary>
    internal long Level => this switch
    {
        { State: DisputeState.Credited } => Admitted.Amount,
        { Lowered: { } lowered } => lowered.Amount,
        { Corrects: not null } => Total.Amount,
        { IsOpen: true, Undisputed: { } undisputed } => undisputed.Amount,
        _ => 0,
    };

    /// <summary>What its claims add up to: below zero for a refund.</summary>
    internal long Contribution => Level - (Corrects is null ? 0 : Total.Amount);

    /// <summary>The level that was netted before its newest change.</summary>
    internal long NettedBefore => (Corrects is null ? 0 : Total.Amount)
        + (Earlier?.Sum(each => each.To - each.From) ?? 0);

    /// <summary>Returns whether a period netted a part of the charge in place of the whole.
    /// </summary>
    public bool IsChargedIn(int period) =>
        Parts().Any(each => each.Corrects is null && each.SettledIn == period);

    /// <summary>
    /// Lists its claims, oldest first, each as a credit that is netted once: a reduced charge, or a
    /// refund for the period that it corrects. Statements and audits read these.
    /// </summary>
    public IEnumerable<Dispute> Parts()
    {
        int? charged = null;
        bool followsCharge = false;
        foreach (NettedChange each in Earlier ?? [])
        {
            yield return Part(each.From, each.To, each.Period, each.At);
            followsCharge = each.To > each.From;
            charged = followsCharge ? each.Period : charged;
        }

        if (Level != NettedBefore)
        {
            yield return Part(NettedBefore, Level, SettledIn, EndedAt ?? At);
        }

        Dispute Part(long from, long to, int? period, Timestamp at) => new(
            Session, Debtor, Creditor, Reason, Evidence,
            Total: to > from ? Total : Total with { Amount = from },
            Admitted: Total with { Amount = to > from ? to - from : to },
            DisputeState.Credited, At,
            Corrects: to > from ? null : followsCharge ? charged : Corrects ?? charged,
            Answer, Votes, at, period, Revoked);
    }
}

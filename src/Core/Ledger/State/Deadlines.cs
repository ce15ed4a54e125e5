using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>What the rules do by themselves when a time comes.</summary>
public enum DeadlineKind
{
    /// <summary>A held trip expires; the subject is the trip.</summary>
    TripDecision = 1,

    /// <summary>A confirmed leg without a session ends as UNUSED; the subject is the leg.</summary>
    LegUnused = 2,

    /// <summary>Silence accepts a CDR; the subject is the session.</summary>
    CdrSilence = 3,

    /// <summary>A session that nobody ends completes; the subject is the session.</summary>
    SessionSilence = 4,

    /// <summary>A proposed change of the members ends; the subject is its id.</summary>
    MemberProposal = 5,

    /// <summary>A change of the members has its turn; the subject is its id.</summary>
    MemberChange = 6,

    /// <summary>A trip on the waiting list takes offers again; the subject is the trip.</summary>
    Snooze = 7,

    /// <summary>An offer to a waiting list continues; the subject is the EVSE.</summary>
    WaitingOffer = 8,

    /// <summary>A former member's trips end; the subject is company or company/trip.</summary>
    FormerMemberTrips = 9,

    /// <summary>A former member's EVSEs are withdrawn; the subject is the company.</summary>
    FormerMemberEvses = 10,

    /// <summary>Work that was parked under earlier rules is released; the subject is "all".
    /// </summary>
    ParkedWork = 11,

    /// <summary>A vote for new rules expires; the subject is the member.</summary>
    RulesVote = 12,

    /// <summary>A restricted audit ends; the subject is "all".</summary>
    PublicAudit = 13,

    /// <summary>Silence decides a dispute; the subject is the session.</summary>
    Dispute = 20,

    /// <summary>The open period ends; the subject is "open".</summary>
    PeriodEnd = 21,

    /// <summary>The time for a period's payments is over; the subject is its number.</summary>
    PeriodPayments = 22,

    /// <summary>A period that was cut off is netted further; the subject is its number.</summary>
    PeriodNetting = 23,

    /// <summary>Silence decides a payment that was denied; the subject is period/number.</summary>
    PaymentContest = 24,

    /// <summary>
    /// CDRs that an earlier edition left without a deadline are accepted; the subject is "all".
    /// </summary>
    UndatedCdrs = 25,
}

/// <summary>
/// Identifies a deadline by its kind and the id of its subject, such as a trip, leg or session.
/// </summary>
public readonly record struct DeadlineSubject(DeadlineKind Kind, string Id)
    : IComparable<DeadlineSubject>
{
    private const int HeadChars = TextHead.CharsMax - 1;
    private const int HeadBits = HeadChars * TextHead.BitsOfChar;

    // The kind above the beginning of the id: it nearly always decides the order.
    private readonly ulong _head = ((ulong)Kind << HeadBits) | TextHead.Of(Id, HeadChars);

    public static Codec<DeadlineSubject> Codec { get; } = RecordCodec<DeadlineSubject>.Part()
        .Field(1, "kind", x => x.Kind, Codecs.Enum<DeadlineKind>())
        .Field(2, "id", x => x.Id, Codecs.Text(1, LedgerLimits.TextMax));

    public DeadlineKind Kind => (DeadlineKind)(_head >> HeadBits);

    public string Id { get; } = Id;

    public int CompareTo(DeadlineSubject other) =>
        _head != other._head ? _head.CompareTo(other._head) : string.CompareOrdinal(Id, other.Id);

    public static bool operator <(DeadlineSubject left, DeadlineSubject right) =>
        left.CompareTo(right) < 0;

    public static bool operator >(DeadlineSubject left, DeadlineSubject right) =>
        left.CompareTo(right) > 0;

    public static bool operator <=(DeadlineSubject left, DeadlineSubject right) =>
        left.CompareTo(right) <= 0;

    public static bool operator >=(DeadlineSubject left, DeadlineSubject right) =>
        left.CompareTo(right) >= 0;
}

/// <summary>A deadline: due in every block whose time is at or after it.</summary>
public readonly record struct Deadline(Timestamp At, DeadlineSubject Subject)
    : IComparable<Deadline>
{
    public static Codec<Deadline> Codec { get; } = RecordCodec<Deadline>.Part()
        .Field(1, "at", x => x.At, Timestamp.Codec)
        .Field(2, "subject", x => x.Subject, DeadlineSubject.Codec);

    public int CompareTo(Deadline other)
    {
        int order = At.CompareTo(other.At);
        return order != 0 ? order : Subject.CompareTo(other.Subject);
    }

    public static bool operator <(Deadline left, Deadline right) => left.CompareTo(right) < 0;

    public static bool operator >(Deadline left, Deadline right) => left.CompareTo(right) > 0;

    public static bool operator <=(Deadline left, Deadline right) => left.CompareTo(right) <= 0;

    public static bool operator >=(Deadline left, Deadline right) => left.CompareTo(right) >= 0;
}

/// <summary>
/// The index of what falls due. A rule that makes something pending sets its deadline, and clears
/// it when the matter ends in another way; <see cref="Sweeping"/> does the rest.
/// </summary>
public static class Deadlines
{
    /// <summary>The subject of a kind that has only one deadline.</summary>
    public const string All = "all";

    /// <summary>Sets or moves a subject's deadline.</summary>
    public static void Set(Working state, DeadlineKind kind, string id, Timestamp at)
    {
        Clear(state, kind, id);
        DeadlineSubject subject = new(kind, id);
        state.Of(Tables.Deadlines).Put(new Deadline(at, subject), true);
        state.Of(Tables.DeadlineTimes).Put(subject, at);
    }

    /// <summary>Removes a subject's deadline, if it has one.</summary>
    public static void Clear(Working state, DeadlineKind kind, string id)
    {
        DeadlineSubject subject = new(kind, id);
        if (state.Of(Tables.DeadlineTimes).TryGet(subject, out Timestamp at))
        {
            state.Of(Tables.Deadlines).Remove(new Deadline(at, subject));
            state.Of(Tables.DeadlineTimes).Remove(subject);
            state.Of(Tables.ExtendedAt).Remove(subject);
            ParkedWork.Forget(state, subject);
        }
    }

    /// <summary>Returns the subject's deadline, extended by outages. Null if it has none.
    /// </summary>
    public static Timestamp? Find(LedgerState state, DeadlineKind kind, string id) =>
        Find(new Working(state, state.Time), kind, id);

    /// <summary>The same while a block runs.</summary>
    public static Timestamp? Find(Working state, DeadlineKind kind, string id)
    {
        DeadlineSubject subject = new(kind, id);
        if (!state.Of(Tables.DeadlineTimes).TryGet(subject, out Timestamp at))
        {
            return null;
        }

        if (!state.Edition.SurvivesOutages || ResponseMs(state.Rules, kind) is not { } lengthMs)
        {
            return at;
        }

        // The row has no start, so the rules' length gives it, unless the deadline has moved.
        Timestamp start = state.Of(Tables.ExtendedAt).TryGet(subject, out Timestamp moved)
            ? moved
            : new Timestamp(Math.Max(0, at.UnixMs - lengthMs));
        return Outages.Extend(state, start, at);
    }

    /// <summary>Moves a due deadline that outages have extended. Returns whether it did.</summary>
    internal static bool TryExtend(Working state, DeadlineSubject subject)
    {
        Timestamp until = Find(state, subject.Kind, subject.Id)!.Value;
        if (until <= state.Time || until == state.Of(Tables.DeadlineTimes).Get(subject))
        {
            return false;
        }

        Set(state, subject.Kind, subject.Id, until);
        state.Of(Tables.ExtendedAt).Put(subject, state.Time);
        state.Emit(new DeadlineExtended(subject, until));
        return true;
    }

    /// <summary>What is due at the block's time and not yet swept, soonest first.</summary>
    public static IEnumerable<Deadline> Due(Working state) =>
        state.Of(Tables.Deadlines).Rows.Keys.TakeWhile(each => each.At <= state.Time);

    /// <summary>Returns the time that a member has to respond. Null for other deadlines.</summary>
    private static long? ResponseMs(Rules rules, DeadlineKind kind) => kind switch
    {
        DeadlineKind.LegUnused or DeadlineKind.SessionSilence => rules.SessionGraceMs,
        DeadlineKind.CdrSilence or DeadlineKind.UndatedCdrs => rules.AcceptanceMs,
        DeadlineKind.Dispute or DeadlineKind.PaymentContest => rules.AcceptanceMs,
        DeadlineKind.PeriodPayments => rules.PaymentMs,
        _ => null,
    };
}

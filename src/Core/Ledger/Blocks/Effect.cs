using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A change that a log entry caused, beyond what its transaction states. Nodes and auditors follow
/// the log through these effects. The numbers of the kinds are never reused.
/// </summary>
public abstract record Effect
{
    private static readonly UnionCodec<Effect> s_codec = new UnionCodec<Effect>()
        .Case(1, RulesChanged.Codec)
        .Case(2, MemberProposed.Codec)
        .Case(3, MemberApproved.Codec)
        .Case(4, MembersChanged.Codec)
        .Case(5, MemberChangeWaits.Codec)
        .Case(6, MemberProposalEnded.Codec)
        .Case(7, EquivocationProven.Codec)
        .Case(20, DeadlineRan.Codec)
        .Case(21, WorkParked.Codec)
        .Case(22, WorkReleased.Codec)
        .Case(23, Heartbeat.Codec)
        .Case(24, OutageRecorded.Codec)
        .Case(25, DeadlineExtended.Codec)
        .Case(40, TripHeld.Codec)
        .Case(41, TripConfirmed.Codec)
        .Case(42, TripRefused.Codec)
        .Case(43, TripExpired.Codec)
        .Case(44, LegEnded.Codec)
        .Case(45, TripEnded.Codec)
        .Case(46, LegBroken.Codec)
        .Case(47, TripWaits.Codec)
        .Case(48, TripServed.Codec)
        .Case(49, LegExtended.Codec)
        .Case(50, LegGivenUp.Codec)
        .Case(51, LegPassedOver.Codec)
        .Case(52, AttemptFailed.Codec)
        .Case(53, LegMoved.Codec)
        .Case(60, SessionStarted.Codec)
        .Case(61, CdrIssued.Codec)
        .Case(62, CdrPriced.Codec)
        .Case(63, ChargeRevoked.Codec)
        .Case(80, CdrAccepted.Codec)
        .Case(81, Posted.Codec)
        .Case(82, PeriodClosed.Codec)
        .Case(83, PaymentConfirmed.Codec)
        .Case(84, PeriodFinal.Codec)
        .Case(85, CreditNearLimit.Codec)
        .Case(86, DisputeWaits.Codec)
        .Case(87, DisputeEnded.Codec)
        .Case(88, PaymentLate.Codec)
        .Case(89, PeriodCutOff.Codec)
        .Case(90, LossesReturned.Codec)
        .Case(91, PaymentDenied.Codec)
        .Case(92, PaymentWrittenOff.Codec)
        .Case(93, PaymentSetOff.Codec);

    private protected Effect()
    {
    }

    public static Codec<Effect> Codec => s_codec;

    /// <summary>Every kind there is, for tests that each is handled.</summary>
    public static IEnumerable<Type> Kinds => s_codec.Types;
}

/// <summary>A quorum voted for these network rules. They apply from this block on.</summary>
public sealed record RulesChanged(Rules Rules, ClockAnchor Clock) : Effect
{
    public static new Codec<RulesChanged> Codec { get; } = RecordCodec<RulesChanged>.Part()
        .Field(1, "rules", x => x.Rules, Rules.Codec)
        .Field(2, "clock", x => x.Clock, ClockAnchor.Codec);
}

/// <summary>
/// A deadline was processed and had no other effect. It is recorded because a block without entries
/// is never decided, so the deadline would otherwise stay due.
/// </summary>
public sealed record DeadlineRan(DeadlineSubject Subject) : Effect
{
    public static new Codec<DeadlineRan> Codec { get; } = RecordCodec<DeadlineRan>.Part()
        .Field(1, "subject", x => x.Subject, DeadlineSubject.Codec);
}

/// <summary>A deadline moved, because the network had an outage while it ran.</summary>
/// <param name="Subject">The deadline.</param>
/// <param name="Until">Its new time.</param>
public sealed record DeadlineExtended(DeadlineSubject Subject, Timestamp Until) : Effect
{
    public static new Codec<DeadlineExtended> Codec { get; } = RecordCodec<DeadlineExtended>.Part()
        .Field(1, "subject", x => x.Subject, DeadlineSubject.Codec)
        .Field(2, "until", x => x.Until, Timestamp.Codec);
}

/// <summary>Every leg of the trip is held until the decision deadline.</summary>
public sealed record TripHeld(TripId Trip, Timestamp DecideBy) : Effect
{
    public static new Codec<TripHeld> Codec { get; } = RecordCodec<TripHeld>.Part()
        .Field(1, "trip", x => x.Trip, TripId.Codec)
        .Field(2, "decideBy", x => x.DecideBy, Timestamp.Codec);
}

/// <summary>
/// A window of the trip is taken, so the trip is on the waiting list until the given time.
/// </summary>
public sealed record TripWaits(TripId Trip, Timestamp Until) : Effect
{
    public static new Codec<TripWaits> Codec { get; } = RecordCodec<TripWaits>.Part()
        .Field(1, "trip", x => x.Trip, TripId.Codec)
        .Field(2, "until", x => x.Until, Timestamp.Codec);
}

/// <summary>
/// The windows that a waiting trip requested are free. A TripHeld effect accompanies this one.
/// </summary>
/// <param name="Trip">The trip, which has left the waiting list.</param>
/// <param name="Choice">The choice that was served. 0 is the trip's original legs.</param>
public sealed record TripServed(TripId Trip, int Choice) : Effect
{
    public static new Codec<TripServed> Codec { get; } = RecordCodec<TripServed>.Part()
        .Field(1, "trip", x => x.Trip, TripId.Codec)
        .Field(2, "choice", x => x.Choice, Codecs.Int(0, LedgerLimits.ChoicesMax));
}

/// <summary>The last CPO accepted its leg, so all legs of the trip are confirmed.</summary>
public sealed record TripConfirmed(TripId Trip) : Effect
{
    public static new Codec<TripConfirmed> Codec { get; } = RecordCodec<TripConfirmed>.Part()
        .Field(1, "trip", x => x.Trip, TripId.Codec);
}

/// <summary>A CPO rejected a leg, so all legs of the trip are released.</summary>
public sealed record TripRefused(LegId Leg, RefusalReason Reason) : Effect
{
    public static new Codec<TripRefused> Codec { get; } = RecordCodec<TripRefused>.Part()
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "reason", x => x.Reason, Codecs.Enum<RefusalReason>());
}

/// <summary>
/// The trip's deadline passed before it was confirmed, so all its legs are released.
/// </summary>
public sealed record TripExpired(TripId Trip) : Effect
{
    public static new Codec<TripExpired> Codec { get; } = RecordCodec<TripExpired>.Part()
        .Field(1, "trip", x => x.Trip, TripId.Codec);
}

/// <summary>A confirmed leg ended.</summary>
public sealed record LegEnded(LegId Leg, LegState End) : Effect
{
    public static new Codec<LegEnded> Codec { get; } = RecordCodec<LegEnded>.Part()
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "end", x => x.End, Codecs.Enum<LegState>());
}

/// <summary>The last leg of a confirmed trip ended.</summary>
public sealed record TripEnded(TripId Trip, TripState End) : Effect
{
    public static new Codec<TripEnded> Codec { get; } = RecordCodec<TripEnded>.Part()
        .Field(1, "trip", x => x.Trip, TripId.Codec)
        .Field(2, "end", x => x.End, Codecs.Enum<TripState>());
}

/// <summary>
/// A confirmed leg was not honored or not used. A separate Posted effect records any amount that is
/// owed.
/// </summary>
public sealed record LegBroken(BrokenLeg Broken) : Effect
{
    public static new Codec<LegBroken> Codec { get; } = RecordCodec<LegBroken>.Part()
        .Field(1, "broken", x => x.Broken, BrokenLeg.Codec);
}

/// <summary>A leg was extended with more time or energy.</summary>
/// <param name="Leg">The leg, which remains confirmed or charging.</param>
/// <param name="Window">The reservation window after the extension.</param>
public sealed record LegExtended(LegId Leg, TimeWindow Window) : Effect
{
    public static new Codec<LegExtended> Codec { get; } = RecordCodec<LegExtended>.Part()
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "window", x => x.Window, TimeWindow.Codec);
}

/// <summary>The eMSP canceled a leg late, after its lead time had started.</summary>
public sealed record LegGivenUp(LegId Leg) : Effect
{
    public static new Codec<LegGivenUp> Codec { get; } = RecordCodec<LegGivenUp>.Part()
        .Field(1, "leg", x => x.Leg, LegId.Codec);
}

/// <summary>A session started, and its leg is now charging.</summary>
public sealed record SessionStarted(SessionId Session, EvseId Evse) : Effect
{
    public static new Codec<SessionStarted> Codec { get; } = RecordCodec<SessionStarted>.Part()
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "evse", x => x.Evse, EvseId.Codec);
}

/// <summary>
/// A session failed right after its start. It has no CDR, and its leg is confirmed again.
/// </summary>
public sealed record AttemptFailed(SessionId Session) : Effect
{
    public static new Codec<AttemptFailed> Codec { get; } = RecordCodec<AttemptFailed>.Part()
        .Field(1, "session", x => x.Session, SessionId.Codec);
}

/// <summary>A session ended, and the ledger issued its charge detail record (CDR).</summary>
public sealed record CdrIssued(Cdr Cdr) : Effect
{
    public static new Codec<CdrIssued> Codec { get; } = RecordCodec<CdrIssued>.Part()
        .Field(1, "cdr", x => x.Cdr, Cdr.Codec);
}

/// <summary>The price breakdown of a CDR that was just issued under an OCPI tariff.</summary>
public sealed record CdrPriced(CdrPrice Price) : Effect
{
    public static new Codec<CdrPriced> Codec { get; } = RecordCodec<CdrPriced>.Part()
        .Field(1, "price", x => x.Price, CdrPrice.Codec);
}

/// <summary>A CDR was accepted, either by the eMSP or automatically at its deadline.</summary>
/// <param name="Session">The session of the CDR.</param>
/// <param name="DueIn">The settlement period that nets the CDR. Absent in edition 1, if the
/// open period is full, and if the CDR may have to wait with a refund.</param>
public sealed record CdrAccepted(SessionId Session, int? DueIn = null) : Effect
{
    public static new Codec<CdrAccepted> Codec { get; } = RecordCodec<CdrAccepted>.Part()
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .OptionalValue(2, "dueIn", x => x.DueIn, Codecs.Int(1, LedgerLimits.PeriodMax));
}

/// <summary>Amounts were posted between ledger accounts.</summary>
public sealed record Posted(ImmutableArray<Posting> Postings) : Effect
{
    public static new Codec<Posted> Codec { get; } = RecordCodec<Posted>.Part()
        .Field(
            1, "postings", x => x.Postings, Codecs.List(Posting.Codec, 1, LedgerLimits.EffectsMax));
}

/// <summary>A settlement period was cut off and netted.</summary>
public sealed record PeriodClosed(Period Period) : Effect
{
    public static new Codec<PeriodClosed> Codec { get; } = RecordCodec<PeriodClosed>.Part()
        .Field(1, "period", x => x.Period, Period.Codec);
}

/// <summary>The creditor confirmed a payment.</summary>
public sealed record PaymentConfirmed(int Period, int Number) : Effect
{
    public static new Codec<PaymentConfirmed> Codec { get; } = RecordCodec<PaymentConfirmed>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10));
}

/// <summary>A settlement period is final, because none of its payments is open.</summary>
public sealed record PeriodFinal(int Period) : Effect
{
    public static new Codec<PeriodFinal> Codec { get; } = RecordCodec<PeriodFinal>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax));
}

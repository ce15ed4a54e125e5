using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>How a leg ends that was canceled late, or whose window has passed.</summary>
/// <param name="Reason">The reason with which to break or free it. If null, it stays open for a
/// late session, until the ledger ends it as a no-show.</param>
/// <param name="CountsOtherEvse">Whether a session at another EVSE would use the leg instead, and
/// so save the driver a no-show fee.</param>
/// <param name="MayVerify">Whether the EVSE can confirm by now that it had no session.</param>
/// <param name="IsLastChance">Whether the leg must end even without that confirmation.</param>
public sealed record LegEnding(
    BreakReason? Reason, bool CountsOtherEvse, bool MayVerify, bool IsLastChance);

/// <summary>Why a leg without a session is no no-show. A higher value replaces a lower one.
/// </summary>
public enum LegExcuse
{
    None = 0,

    /// <summary>It moved from its lead time on, and the driver may not have learned that.</summary>
    Moved = 1,

    /// <summary>Its holder came early, or got less than was reserved. The leg stands.</summary>
    Came = 100,

    /// <summary>Its holder charged ad hoc at a suitable connector of the location.</summary>
    Used = 101,
}

/// <summary>
/// What the node has seen of a confirmed leg's EVSE. All times are ledger times. Time in which the
/// node saw nothing counts as an outage, because the driver's app cannot start without the node.
/// </summary>
/// <param name="UsableAt">When the driver last could have used the EVSE. It is stored.</param>
/// <param name="Denied">Why the driver could not use the reservation at some point. It is stored.
/// </param>
/// <param name="Excuse">Why the driver owes no fee although the EVSE worked. It is stored.</param>
public sealed record LegWatch(
    Timestamp UsableAt, BreakReason? Denied, LegExcuse Excuse = LegExcuse.None)
{
    public static Codec<LegWatch> Codec { get; } = RecordCodec<LegWatch>.Part()
        .Field(1, "usableAt", x => x.UsableAt, Timestamp.Codec)
        .OptionalValue(2, "denied", x => x.Denied, Codecs.Enum<BreakReason>())
        .Field(3, "excuse", x => x.Excuse, Codecs.Enum<LegExcuse>());

    /// <summary>Why the EVSE cannot be used now; null if it can.</summary>
    public BreakReason? Trouble { get; private init; }

    /// <summary>When <see cref="Trouble"/> last changed.</summary>
    public Timestamp Since { get; private init; }

    private EvseId? Evse { get; init; }

    /// <summary>When the EVSE came back after it was last offline.</summary>
    private Timestamp BackAt { get; init; }

    /// <summary>Adds an observation.</summary>
    /// <param name="trip">The trip.</param>
    /// <param name="leg">Its confirmed leg.</param>
    /// <param name="trouble">Why the EVSE cannot be used now; null if it can.</param>
    /// <param name="hasTried">Whether the driver has presented a card or used the app.</param>
    /// <param name="now">The ledger time.</param>
    /// <param name="clockFactor">How much faster the ledger's clock runs than the wall clock.
    /// </param>
    public LegWatch See(
        Trip trip, Leg leg, BreakReason? trouble, bool hasTried, Timestamp now,
        long clockFactor = 1) =>
        new(
            trouble is null ? now : UsableAt,
            Denied ?? Deny(trip, leg, trouble, hasTried, now, clockFactor), Excuse)
        {
            Trouble = trouble,
            Since = trouble == Trouble && Evse == leg.Request.Evse ? Since : now,
            Evse = leg.Request.Evse,
            BackAt = Trouble == BreakReason.StationUnreachable ? now : BackAt,
        };

    /// <summary>Reads a stored excuse. Earlier releases stored the reason of a move.</summary>
    public static LegExcuse ReadExcuse(long? stored) =>
        stored is > 0 and < (long)LegExcuse.Came ? LegExcuse.Moved : (LegExcuse)(stored ?? 0);

    public LegWatch With(LegExcuse excuse) =>
        excuse > Excuse ? this with { Excuse = excuse } : this;

    /// <summary>Adds the ad hoc sessions of the leg's holder.</summary>
    public LegWatch WithSessions(LedgerState state, Leg leg, IEnumerable<CpoSession> sessions)
    {
        LegExcuse found =
            sessions.Select(each => HolderPolicy.ExcuseOf(state, leg, each)).DefaultIfEmpty().Max();

        // A session that used the leg gives it back if it is cut short.
        return found == LegExcuse.None ? this : this with { Excuse = found };
    }

    /// <summary>Returns whether the holder needs the leg no more, and the ledger lets it be freed.
    /// </summary>
    public bool MayFree(Trip trip, Leg leg, Timestamp now, Timestamp? arrival = null) =>
        leg.GivenUpAt is not null
        || (Excuse == LegExcuse.Used && now >= DelayPolicy.FreeFrom(trip, leg, arrival));

    /// <summary>Decides who pays for a leg that no session has used.</summary>
    /// <remarks>A node that started at <paramref name="startedAt"/> gives stations time to
    /// reconnect before the last chance, but at most half of the remaining grace period.</remarks>
    public LegEnding FindEnding(
        LedgerState state, Trip trip, Leg leg, bool hasTried, Timestamp now,
        Timestamp startedAt = default)
    {
        bool hasFee = NoShowPolicy.HasFee(state, trip, leg);
        bool canceledAtFault = leg.GivenUpAt is not null && ReservationPolicy.IsFault(Denied);

        // A failed attempt or a move has already waived the fee. A move also remedies the fault.
        bool isOwed = leg.Faulted == true
            ? canceledAtFault && leg.MovedFrom is null
            : hasFee || hasTried || canceledAtFault;
        BreakReason? owed = isOwed && Excuse != LegExcuse.Used ? Denied : null;
        BreakReason? unused = now < leg.Request.Window.Until ? BreakReason.NotUsed : null;
        long lateTicks = Math.Max(
            ChargingLimits.LateSessionWait.Ticks,
            ChargingLimits.OutageMin.Ticks * state.Clock.Factor);
        bool awaitsSessions = Denied == BreakReason.StationUnreachable
            ? now.Since(Since).Ticks < lateTicks
            : owed is not null && now.Since(BackAt).Ticks < lateTicks;
        TimeSpan grace = TimeSpan.FromMilliseconds(state.Rules.SessionGraceMs);
        TimeSpan wait =
            new[] { grace - ChargingLimits.GraceMargin, TimeSpan.FromTicks(grace.Ticks / 2) }.Max();
        long leftTicks = leg.Request.Window.Until.Plus(grace).Since(startedAt).Ticks;
        bool isStarting = now.Since(startedAt).Ticks < Math.Min(lateTicks, leftTicks / 2);
        return new LegEnding(
            owed ?? unused, CountsOtherEvse: owed is null && hasFee,
            MayVerify: Trouble != BreakReason.StationUnreachable && !awaitsSessions,
            IsLastChance: !isStarting && now.Since(leg.Request.Window.Until) >= wait);
    }

    /// <summary>Returns whether a restart would lose something that decides about a fee.</summary>
    public bool DiffersFrom(LegWatch stored, Leg leg) => Denied != stored.Denied
        || Excuse != stored.Excuse
        || (stored.UsableAt < EndOf(leg) && UsableAt >= EndOf(leg))
        || (UsableAt > leg.Request.Window.From && stored.UsableAt < EndOf(leg)
            && UsableAt.Since(stored.UsableAt) >= ChargingLimits.SaveEvery);

    /// <summary>Returns when the leg was canceled, or else the end of its window.</summary>
    public static Timestamp EndOf(Leg leg) =>
        leg.GivenUpAt < leg.Request.Window.Until ? leg.GivenUpAt.Value : leg.Request.Window.Until;

    private BreakReason? Deny(
        Trip trip, Leg leg, BreakReason? trouble, bool hasTried, Timestamp now, long clockFactor)
    {
        Timestamp end = now < EndOf(leg) ? now : EndOf(leg);
        if (UsableAt >= end)
        {
            return null;
        }

        TimeWindow window = leg.Request.Window;
        Timestamp from = new[] { UsableAt, window.From, trip.ProposedAt }.Max();

        // On a fast clock, the usual pause between two checks can exceed the driver's wait.
        bool isOutage = Trouble is not null
            || now.Since(from).Ticks >= ChargingLimits.OutageMin.Ticks * clockFactor;
        if (isOutage && end.Since(from) >= ReservationPolicy.WaitOf(leg))
        {
            return Trouble ?? BreakReason.StationUnreachable;
        }

        // A driver who tries to start or cancels at this moment has probably seen the trouble.
        bool hasSeen = leg.GivenUpAt is null
            ? hasTried && window.Contains(now)
            : end >= window.From || ReservationPolicy.IsFault(trouble);
        return hasSeen ? trouble : null;
    }
}

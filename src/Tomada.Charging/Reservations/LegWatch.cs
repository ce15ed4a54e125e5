using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>How a leg ends that was canceled late, or whose window has passed.</summary>
/// <param name="Reason">The reason with which to break or free it. If null, it stays open for a
/// late session, until the ledger ends it as a no-show.</param>
/// <param name="CountsOtherEvse">Whether a session at another EVSE would use the leg instead, and
/// so save the driver a no-show fee, or the CPO the penalty for a move.</param>
/// <param name="MayVerify">Whether the EVSE can confirm by now that it had no session.</param>
/// <param name="IsLastChance">Whether the leg must end even without that confirmation.</param>
public sealed record LegEnding(
    BreakReason? Reason, bool CountsOtherEvse, bool MayVerify, bool IsLastChance);

/// <summary>
/// What the node has seen of a confirmed leg's EVSE. All times are ledger times. Time in which the
/// node saw nothing counts as an outage, because the driver's app cannot start without the node.
/// </summary>
/// <param name="UsableAt">When the driver last could have used the EVSE. It is stored.</param>
/// <param name="Denied">Why the driver could not use the reservation at some point. It is stored.
/// </param>
/// <param name="MovedFor">The reason with which the leg is broken if it was moved and stays unused.
/// It is stored.</param>
public sealed record LegWatch(Timestamp UsableAt, BreakReason? Denied, BreakReason? MovedFor = null)
{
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
            Denied ?? Deny(trip, leg, trouble, hasTried, now, clockFactor), MovedFor)
        {
            Trouble = trouble,
            Since = trouble == Trouble && Evse == leg.Request.Evse ? Since : now,
            Evse = leg.Request.Evse,
            BackAt = Trouble == BreakReason.StationUnreachable ? now : BackAt,
        };

    /// <summary>
    /// Records that the leg is about to move. The CPO cannot know whether the car follows the move,
    /// so only a session at the new EVSE saves the penalty.
    /// </summary>
    public LegWatch BeforeMove(LedgerState state, Trip trip, Leg leg) =>
        Trouble == BreakReason.Occupied && IsBlockedByEmsp(state, trip, leg)
            ? this
            : this with { MovedFor = MovedFor ?? Trouble };

    /// <summary>Decides who pays for a leg that no session has used.</summary>
    /// <remarks>A node that started at <paramref name="startedAt"/> gives stations time to
    /// reconnect before the last chance, but at most half of the remaining grace period.</remarks>
    public LegEnding FindEnding(
        LedgerState state, Trip trip, Leg leg, bool hasTried, Timestamp now,
        Timestamp startedAt = default)
    {
        bool hasFee = NoShowRules.CostOf(state, trip, leg, null).Amount > 0;
        bool canceledAtFault = leg.GivenUpAt is not null && ReservationPolicy.IsFault(Denied);

        // A failed attempt or a move has already waived the fee. A move also remedies the fault.
        bool isOwed = leg.Faulted == true
            ? canceledAtFault && leg.MovedFrom is null
            : hasFee || hasTried || canceledAtFault;
        BreakReason? denied = isOwed ? Denied : null;
        BreakReason? owed = (leg.MovedFrom is null ? null : MovedFor) ?? denied;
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
            owed ?? unused, CountsOtherEvse: denied is null && (hasFee || owed is not null),
            MayVerify: Trouble != BreakReason.StationUnreachable && !awaitsSessions,
            IsLastChance: !isStarting && now.Since(leg.Request.Window.Until) >= wait);
    }

    /// <summary>Returns whether a restart would lose something that decides about a fee.</summary>
    public bool DiffersFrom(LegWatch stored, Leg leg) => Denied != stored.Denied
        || MovedFor != stored.MovedFor
        || (stored.UsableAt < EndOf(leg) && UsableAt >= EndOf(leg))
        || (UsableAt > leg.Request.Window.From && stored.UsableAt < EndOf(leg)
            && UsableAt.Since(stored.UsableAt) >= ChargingLimits.SaveEvery);

    /// <summary>Returns when the leg was canceled, or else the end of its window.</summary>
    public static Timestamp EndOf(Leg leg) =>
        leg.GivenUpAt < leg.Request.Window.Until ? leg.GivenUpAt.Value : leg.Request.Window.Until;

    /// <summary>The ledger gives an eMSP no penalty for an EVSE that its own driver blocks.
    /// </summary>
    private static bool IsBlockedByEmsp(LedgerState state, Trip trip, Leg leg)
    {
        // A backend's sessions have no order, but a running one still has its booking.
        if (state.Calendar.GetValueOrDefault(leg.Request.Evse, [])
                .LastOrDefault(each => each.Window.Until <= leg.Request.Window.From) is { } before
            && state.FindLeg(before.Leg) is { State: LegState.Charging, ReportBy: not null })
        {
            return state.Trips[before.Leg.Trip].Home == trip.Home;
        }

        return state.Of(Tables.NewestSessions).TryGetValue(leg.Request.Evse, out SessionId newest)
            && state.Sessions.GetValueOrDefault(newest) is { } session && session.Home == trip.Home
            && (session.State == SessionState.Active || session.LastAt > leg.Request.Window.From);
    }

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

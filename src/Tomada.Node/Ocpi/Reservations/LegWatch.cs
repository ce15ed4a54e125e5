using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>
/// What the node has seen of a confirmed leg's EVSE. All times are ledger times. Time in which the
/// node saw nothing counts as an outage, because the driver's app cannot start without the node.
/// </summary>
/// <param name="UsableAt">When the driver last could have used the EVSE. It is stored.</param>
/// <param name="Denied">Why the driver could not use the reservation at some point. It is stored.
/// </param>
internal sealed record LegWatch(Timestamp UsableAt, BreakReason? Denied)
{
    /// <summary>Why the EVSE cannot be used now; null if it can.</summary>
    public BreakReason? Trouble { get; private init; }

    /// <summary>When <see cref="Trouble"/> last changed.</summary>
    public Timestamp Since { get; private init; }

    private EvseId? Evse { get; init; }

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
            Denied ?? Deny(trip, leg, trouble, hasTried, now, clockFactor))
        {
            Trouble = trouble,
            Since = trouble == Trouble && Evse == leg.Request.Evse ? Since : now,
            Evse = leg.Request.Evse,
        };

    /// <summary>Returns whether the trouble has lasted long enough to move the leg.</summary>
    public bool ShouldMove(Timestamp now) => Trouble is not null && now.Since(Since)
        >= (IsFault(Trouble)
            ? BackendReservationLimits.FaultedFor
            : BackendReservationLimits.TakenFor);

    /// <summary>
    /// Returns whether a leg that cannot be moved is broken now. An offline EVSE breaks no leg
    /// during its window, because a card may still work there.
    /// </summary>
    /// <param name="leg">The leg.</param>
    /// <param name="hasBusyEvse">Whether it could move to an EVSE that another car may leave.
    /// </param>
    /// <param name="now">The ledger time.</param>
    public bool ShouldBreak(Leg leg, bool hasBusyEvse, Timestamp now) =>
        ShouldMove(now) && Trouble != BreakReason.StationUnreachable
        && ((IsFault(Trouble) && !hasBusyEvse)
            || now.Since(leg.Request.Window.From) >= WaitOf(leg));

    /// <summary>Returns whether a restart would lose something that decides about a fee.</summary>
    public bool DiffersFrom(LegWatch stored, Leg leg) => Denied != stored.Denied
        || (stored.UsableAt < EndOf(leg) && UsableAt >= EndOf(leg))
        || (UsableAt > leg.Request.Window.From && stored.UsableAt < EndOf(leg)
            && UsableAt.Since(stored.UsableAt) >= BackendReservationLimits.SaveEvery);

    private static bool IsFault(BreakReason? trouble) =>
        trouble is BreakReason.Faulted or BreakReason.Inoperative;

    private static Timestamp EndOf(Leg leg) =>
        leg.GivenUpAt < leg.Request.Window.Until ? leg.GivenUpAt.Value : leg.Request.Window.Until;

    private static TimeSpan WaitOf(Leg leg) => new[]
    {
        BackendReservationLimits.DriverWait,
        leg.Request.Window.Until.Since(leg.Request.Window.From) / 2,
    }.Min();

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
            || now.Since(from) >= BackendReservationLimits.OutageMin * clockFactor;
        if (isOutage && end.Since(from) >= WaitOf(leg))
        {
            return Trouble ?? BreakReason.StationUnreachable;
        }

        // A driver who tries to start or cancels at this moment has probably seen the trouble.
        bool hasSeen = leg.GivenUpAt is null
            ? hasTried && window.Contains(now)
            : end >= window.From || IsFault(trouble);
        return hasSeen ? trouble : null;
    }
}

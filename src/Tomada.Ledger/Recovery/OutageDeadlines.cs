using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Keeps an outage from costing a company money. No company could report, dispute or cancel while
/// the network had no quorum, so a recovery block postpones the deadlines that decide about money.
/// </summary>
internal static class OutageDeadlines
{
    /// <summary>
    /// Postpones all of them in this block, because the rules treat a passed deadline as passed.
    /// The work is bounded by the size of the state, and no single member can cause it.
    /// </summary>
    public static void Postpone(Working state)
    {
        Timestamp until = new(
            state.Time.UnixMs + (LedgerLimits.RecoveryGraceMs * state.Clock.Factor));
        Deadline[] due =
        [
            .. state.Of(Tables.Deadlines).Rows.Keys
                .TakeWhile(each => each.At < until)
                .Where(each => DecidesMoney(each.Subject.Kind)),
        ];
        foreach ((_, DeadlineSubject subject) in due)
        {
            Deadlines.Set(state, subject.Kind, subject.Id, until);
            if (subject.Kind == DeadlineKind.LegUnused)
            {
                WaiveNoShow(state, LegId.Parse(subject.Id));
            }
        }
    }

    private static bool DecidesMoney(DeadlineKind kind) => kind
        is DeadlineKind.LegUnused or DeadlineKind.SessionSilence
        or DeadlineKind.CdrSilence or DeadlineKind.UndatedCdrs or DeadlineKind.Dispute
        or DeadlineKind.PeriodPayments or DeadlineKind.PaymentContest;

    /// <summary>Waives the fee for a window that began while the driver could not cancel.</summary>
    private static void WaiveNoShow(Working state, LegId id)
    {
        Trip trip = state.Trips.Get(id.Trip);
        Leg leg = trip.Legs[id.Number - 1];
        if (leg.Request.Window.From > state.ParentTime && leg.Request.Window.From <= state.Time)
        {
            state.Trips.Put(trip.Id, trip with
            {
                Legs = trip.Legs.SetItem(id.Number - 1, leg with { Faulted = true }),
            });
        }
    }
}

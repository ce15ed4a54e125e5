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
        Timestamp until = GraceEnd(state, state.Time);
        Deadline[] deadlines =
            [.. state.Of(Tables.Deadlines).Rows.Keys.Where(x => DecidesMoney(x.Subject.Kind))];
        foreach ((Timestamp at, DeadlineSubject subject) in deadlines)
        {
            if (at < until)
            {
                Deadlines.Set(state, subject.Kind, subject.Id, until);
            }

            if (subject.Kind == DeadlineKind.LegUnused)
            {
                WaiveNoShow(state, LegId.Parse(subject.Id));
            }
        }
    }

    /// <summary>Returns whether a recovery block postponed deadlines to this time.</summary>
    public static bool IsPostponed(Working state, Timestamp deadline) =>
        state.MemberHistory.Rows.Values.Any(each =>
            each.Change is MemberChange.Recover && GraceEnd(state, each.At) == deadline);

    private static Timestamp GraceEnd(Working state, Timestamp recoveredAt) =>
        new(recoveredAt.UnixMs + (LedgerLimits.RecoveryGraceMs * state.Clock.Factor));

    private static bool DecidesMoney(DeadlineKind kind) => kind
        is DeadlineKind.LegUnused or DeadlineKind.SessionSilence
        or DeadlineKind.CdrSilence or DeadlineKind.UndatedCdrs or DeadlineKind.Dispute
        or DeadlineKind.PeriodPayments or DeadlineKind.PaymentContest;

    /// <summary>Waives the fee for a window that began while the driver could not cancel.</summary>
    private static void WaiveNoShow(Working state, LegId id)
    {
        Trip trip = state.Trips.Get(id.Trip);
        Leg leg = trip.Legs[id.Number - 1];
        Timestamp from = leg.Request.Window.From;

        // The ledger may forget an earlier outage before the postponed deadline runs.
        if ((from > state.ParentTime && from <= state.Time) || Outages.Contains(state, from))
        {
            state.Trips.Put(trip.Id, trip with
            {
                Legs = trip.Legs.SetItem(id.Number - 1, leg with { Faulted = true }),
            });
        }
    }
}

using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Helps nodes to report reserved sessions at EVSEs without a station key. Each check returns the
/// rejection that the next block would record, or null.
/// </summary>
public static class LegReports
{
    /// <summary>
    /// Returns the time in which a session may start. It includes the lead time, because a backend
    /// lets a driver who arrives early charge at once.
    /// </summary>
    public static TimeWindow StartWindow(Rules rules, Leg leg) => leg.Request.Window with
    {
        From = new Timestamp(Math.Max(0, leg.Request.Window.From.UnixMs - rules.LeadMs)),
    };

    /// <summary>Checks the transaction as if the leg's CPO sent it.</summary>
    public static Outcome? Check(LedgerState state, UseLeg use, Timestamp now)
    {
        Working working = new(state, now);
        return TripRules.FindLeg(working, use.Leg) is { } leg
            ? BackendSessionRules.Refuse(working, leg.Owner, use)
            : RestoreRules.RefuseArchived(working, use)
                ?? Outcome.Refused(ReasonCode.SessionWithoutLeg);
    }

    /// <summary>Checks the transaction as if the leg's CPO sent it.</summary>
    public static Outcome? Check(LedgerState state, ReportLeg report, Timestamp now)
    {
        Working working = new(state, now);
        if (TripRules.FindLeg(working, report.Session.Leg) is not { } leg)
        {
            return RestoreRules.RefuseArchived(working, report)
                ?? Outcome.Refused(ReasonCode.LegNotUsed);
        }

        TransactionContext context = new(default, leg.Owner, (_, _, _) => false);
        return Replacements.RevokePrevious(working, context, report.Session, report.Replaces)
            ?? BackendSessionRules.Refuse(working, leg.Owner, report);
    }

    /// <summary>Returns the last block time for a leg's report. Null until it was used.</summary>
    public static Timestamp? DeadlineOf(LedgerState state, LegId id)
    {
        Working working = new(state, state.Time);
        return TripRules.FindLeg(working, id) is { } leg ? DeadlineOf(working, leg) : null;
    }

    internal static Timestamp? DeadlineOf(Working state, Leg leg) => leg.ReportBy is { } deadline
        ? Outages.Extend(state, leg.Request.Window.Until, deadline)
        : null;

    /// <summary>Builds a report with the attempt number that the leg needs next.</summary>
    public static ReportLeg Report(
        LedgerState state,
        LegId leg,
        ReportedPeriods session,
        ChargeWitness witness,
        Digest? signedData = null)
    {
        Session? newest = NewestSession(state, leg);
        int attempt = (newest?.Id.Attempt ?? 1) + (newest?.Backend?.RevokedAt is null ? 0 : 1);
        return new ReportLeg(
            new SessionId(leg, Math.Min(attempt, SessionId.AttemptMax)),
            session.Periods,
            session.End,
            witness,
            signedData);
    }

    /// <summary>Returns the CDR that a report would get. The report must pass its check.</summary>
    public static Cdr Price(LedgerState state, ReportLeg report) => CdrRules.Price(
        new Working(state, state.Time),
        BackendSessionRules.Reported(NewestSession(state, report.Session.Leg)!, report)).Cdr;

    /// <summary>Returns the leg's newest CDR, revoked or not, or null if it has none.</summary>
    public static Cdr? CdrOf(LedgerState state, LegId leg) =>
        NewestSession(state, leg) is { } session && state.Cdrs.TryGetValue(session.Id, out Cdr? cdr)
            ? state.Standing(cdr)
            : null;

    /// <summary>Returns whether the CPO revoked the CDR of a reserved or ad hoc session.</summary>
    public static bool IsRevoked(LedgerState state, SessionId id) =>
        (state.Sessions.GetValueOrDefault(id)?.Backend?.RevokedAt
            ?? state.Of(Tables.Reports).GetValueOrDefault(id)?.RevokedAt) is not null;

    private static Session? NewestSession(LedgerState state, LegId id) =>
        state.Trips.GetValueOrDefault(id.Trip)?.Legs.ElementAtOrDefault(id.Number - 1)
            is { Attempt: > 0 } leg
            ? state.Sessions.GetValueOrDefault(new SessionId(id, leg.Attempt))
            : null;
}

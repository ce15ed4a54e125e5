using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// UseLeg, ReportLeg and the revocation of its CDR: reserved sessions at EVSEs without a station
/// key. A backend reports late and in any order, so these sessions are never checked for overlap,
/// and a report is accepted even after its leg has ended without one.
/// </summary>
internal static class BackendSessionRules
{
    public static Outcome Apply(Working state, TransactionContext context, UseLeg body)
    {
        if (Refuse(state, context.Sender, body) is { } refusal)
        {
            return refusal;
        }

        Trip trip = state.Trips.Get(body.Leg.Trip);
        Leg leg = trip.Legs[body.Leg.Number - 1];
        EvseId evse = leg.Request.Evse;
        SessionId id = new(body.Leg, leg.Attempt + 1);
        string zone = state.Locations.Get(state.Evses.Get(evse).Published.Location).TimeZone;
        state.Sessions.Put(id, new Session(
            id,
            trip.Home,
            evse,
            new SessionStart(id, evse, body.Secret, body.At, MeterWh: 0),
            LastSequence: 0,
            LastAt: body.At,
            LastMeterWh: 0,
            SessionState.Active,
            Backend: new BackendSession(zone, [])));
        Timestamp graceEnd = SessionRules.GraceEnd(state, body.Leg, leg);
        long reportByMs = leg.Request.Window.Until.UnixMs + state.Rules.ReportTimeMs;
        TripRules.Replace(state, body.Leg, leg with
        {
            ReportBy = new Timestamp(Math.Max(reportByMs, graceEnd.UnixMs)),
        });
        TripRules.StartCharging(state, body.Leg);
        Deadlines.Set(state, DeadlineKind.SessionSilence, id.ToString(), graceEnd);
        state.Emit(new SessionStarted(id, evse));
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, ReportLeg body)
    {
        Money? owed = Replacements.FindOwed(state, body.Session, body.Replaces);
        if ((Replacements.RevokePrevious(state, context, body.Session, body.Replaces)
            ?? Refuse(state, context.Sender, body)) is { } refusal)
        {
            return refusal;
        }

        LegId id = body.Session.Leg;
        Leg leg = TripRules.FindLeg(state, id)!;
        Session session = Reported(state.Sessions.Get(new SessionId(id, leg.Attempt)), body);
        if (leg.State == LegState.Charging)
        {
            SessionRules.Complete(state, session);
            return Outcome.Applied;
        }

        // The leg's hold is gone, so this is a new debt, like that of a voucher.
        SessionRules.CountPricing(state, session);
        (Cdr cdr, CdrPrice? price) = CdrRules.Price(state, session);
        if (Replacements.RefuseIncrease(state, cdr, owed) is { } unpaid)
        {
            return unpaid;
        }

        DebtId debt = Debts.IdOf(PeriodRules.ClaimOf(cdr));
        if (Books.Moves(cdr)
            && DebtBounds.Refuse(state, [(debt, cdr.Total.Amount)]) is { } overflow)
        {
            return overflow;
        }

        state.Sessions.Put(session.Id, session);
        TripRules.Replace(state, id, leg with { Attempt = session.Id.Attempt });
        CdrRules.Issue(state, cdr, price);
        if (Books.Moves(cdr))
        {
            CreditRules.TellIfNear(state, debt, cdr.Total.Amount);
            Corrections.ContinueDispute(state, context, cdr);
        }

        Replacements.AcceptIfCovered(state, cdr.Session);
        return Outcome.Applied;
    }

    /// <summary>Revokes the CDR of a session that ReportLeg reported.</summary>
    public static Outcome Revoke(
        Working state, TransactionContext context, SessionId id, bool isReplaced)
    {
        if (!state.Sessions.TryGet(id, out Session? session)
            || session.Backend is not { IsReported: true } backend)
        {
            return Outcome.Refused(ReasonCode.NoReport);
        }

        if (session.Evse.Company != context.Sender)
        {
            return Outcome.Refused(ReasonCode.SessionOfOther, session.Evse.Company);
        }

        if (backend.RevokedAt is { } at)
        {
            return Outcome.Refused(ReasonCode.RevokedBefore, at);
        }

        if (RefuseLate(state, TripRules.FindLeg(state, id.Leg)!) is { } late)
        {
            return late;
        }

        state.Sessions.Put(id, session with
        {
            Backend = backend with
            {
                RevokedAt = state.Time,
                Dispute = Corrections.UnansweredDispute(state, id),
            },
        });
        return Corrections.Credit(state, id, isReplaced);
    }

    public static Outcome? Refuse(Working state, CompanyId sender, UseLeg body)
    {
        if (TripRules.FindLeg(state, body.Leg) is not { } leg)
        {
            return Outcome.Refused(ReasonCode.SessionWithoutLeg);
        }

        if (leg.Owner != sender)
        {
            return Outcome.Refused(ReasonCode.SessionAtOther, leg.Owner);
        }

        if (leg.State == LegState.Unused || TripRules.HasLapsed(state, body.Leg))
        {
            return Outcome.Refused(ReasonCode.UsedTooLate, leg.Number);
        }

        if (leg.State != LegState.Confirmed)
        {
            return Outcome.Refused(ReasonCode.SessionOfLegNotConfirmed, leg.State.ToString());
        }

        if (!state.Evses.Get(leg.Request.Evse).Published.IsAtBackend)
        {
            return Outcome.Refused(ReasonCode.SessionOfStation, leg.Request.Evse);
        }

        if (LegRequest.HashSecret(body.Secret) != leg.Request.SecretHash)
        {
            return Outcome.Refused(ReasonCode.SecretWrong);
        }

        return RefuseStart(state, leg, body.At) ?? SessionRules.RefuseFuture(state, body.At);
    }

    public static Outcome? Refuse(Working state, CompanyId sender, ReportLeg body)
    {
        LegId id = body.Session.Leg;
        if (TripRules.FindLeg(state, id) is not { Attempt: > 0 } leg
            || !state.Sessions.TryGet(new SessionId(id, leg.Attempt), out Session? newest))
        {
            return Outcome.Refused(ReasonCode.LegNotUsed);
        }

        if (leg.Owner != sender)
        {
            return Outcome.Refused(ReasonCode.SessionOfOther, leg.Owner);
        }

        if (newest.Backend is not { } backend)
        {
            return Outcome.Refused(ReasonCode.SessionOfStation, newest.Evse);
        }

        // A vote may have shortened the lead time since the session began.
        Timestamp start = body.Periods[0].From;
        return RefuseLate(state, leg)
            ?? RefuseAttempt(leg, backend, body.Session.Attempt)
            ?? Corrections.RefuseUnpaidRefund(state, body.Session, body.Replaces)
            ?? ReportRules.RefuseMost(body.Most, leg.Request.PriceCap)
            ?? (start == newest.Start.At ? null : RefuseStart(state, leg, start))
            ?? ReportRules.RefusePeriods(body.Periods, body.End)
            ?? SessionRules.RefuseFuture(state, body.End);
    }

    /// <summary>Returns the completed session that a valid report describes.</summary>
    public static Session Reported(Session newest, ReportLeg report) => newest with
    {
        Id = report.Session,
        Start = newest.Start with { Session = report.Session, At = report.Periods[0].From },
        LastAt = report.End,
        LastMeterWh = report.EnergyWh,
        State = SessionState.Completed,
        SignedData = report.SignedData,
        Backend = new BackendSession(
            newest.Backend!.TimeZone, report.Periods, report.Witness, Most: report.Most),
        UnbilledMs = new ReportedPeriods(report.Periods, report.End).UnbilledMs is > 0 and var ms
            ? ms
            : null,
    };

    private static Outcome? RefuseStart(Working state, Leg leg, Timestamp at)
    {
        TimeWindow allowed = LegReports.StartWindow(state.Rules, leg);
        return allowed.Contains(at)
            ? null
            : Outcome.Refused(ReasonCode.StartOutsideWindow, at, allowed);
    }

    private static Outcome? RefuseAttempt(Leg leg, BackendSession backend, int attempt)
    {
        if (backend.IsReported
            && (backend.RevokedAt is null || leg.Attempt == SessionId.AttemptMax))
        {
            return Outcome.Refused(ReasonCode.LegReportedBefore, leg.Attempt);
        }

        int next = backend.IsReported ? leg.Attempt + 1 : leg.Attempt;
        return attempt == next ? null : Outcome.Refused(ReasonCode.AttemptWrong, attempt, next);
    }

    // An extension or a recovery can keep a leg charging beyond its time to report.
    private static Outcome? RefuseLate(Working state, Leg leg) =>
        leg.State != LegState.Charging
        && LegReports.DeadlineOf(state, leg) is { } deadline && state.Time > deadline
            ? Outcome.Refused(ReasonCode.LegReportTooLate, deadline)
            : null;
}

using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>What a session needs next.</summary>
public enum SessionTask
{
    None = 0,

    /// <summary>Apply the backend's report that is waiting.</summary>
    Advance,

    /// <summary>Record on the ledger that the reserved car has come.</summary>
    UseLeg,

    /// <summary>Ask whether the eMSP's staff have accepted it.</summary>
    Ask,

    /// <summary>Send the progress of a running session, and stop it at its limits.</summary>
    Follow,

    /// <summary>Pass the final report to <see cref="EndPolicy"/>.</summary>
    End,

    /// <summary>Send the final cost to the eMSP, then report or revoke the CDR.</summary>
    Settle,
}

/// <summary>
/// Decides when and how a session reaches the ledger. It reads from the ledger what was already
/// done, and the ledger accepts each attempt only once, so any step may be repeated.
/// </summary>
public static class BillingPolicy
{
    public static SessionTask NextTask(CpoSession session) => session switch
    {
        { IsOpen: false } => SessionTask.None,
        { Next: not null, IsSubmitting: false } => SessionTask.Advance,
        { Request: not null } => SessionTask.Ask,
        { IsHeldWithUnusedLeg: true } => SessionTask.UseLeg,
        { State: not CpoState.Charging } => SessionTask.Settle,
        { Leg: not null, Reservation: null, HasCharged: true } => SessionTask.UseLeg,
        { Report.Reason: null } => SessionTask.Follow,
        _ => SessionTask.End,
    };

    /// <summary>Returns the session's newest CDR, and whether it still stands.</summary>
    public static (Cdr? Cdr, bool IsLive) FindCdr(LedgerState state, CpoSession session) =>
        session switch
        {
            { Voucher: { } voucher } => Vouchers.CdrOf(state, voucher.Leg),
            { Leg: { } leg, Reservation: not null } => LegReports.CdrOf(state, leg),
            _ => null,
        } is { } cdr
            ? (cdr, !LegReports.IsRevoked(state, cdr.Session))
            : (null, false);

    /// <summary>
    /// Finds a CDR of a station's session that the stored session does not know, as after a
    /// restore from a backup that was made while it ran. Returns null if there is no such CDR.
    /// </summary>
    public static CpoEvent? FindUnknownCdr(LedgerState state, CpoSession session)
    {
        if (session is not { Backend: null, Decided: null, Cdr: null })
        {
            return null;
        }

        if (FindCdr(state, session) is not ({ } cdr, var isLive))
        {
            return null;
        }

        bool isOutdated = session.State == CpoState.Charging
            || (session.State is CpoState.Held or CpoState.Reporting
                && cdr.EnergyWh != session.Last.EnergyWh);
        return isOutdated ? new CpoEvent.CdrRecovered(cdr, isLive) : null;
    }

    /// <summary>Returns the last ledger time at which the session can be reported.</summary>
    public static Timestamp? DeadlineOf(LedgerState state, CpoSession session) => session switch
    {
        { Voucher: { } voucher } => Vouchers.DeadlineOf(state, voucher),
        { Leg: { } leg } => LegReports.DeadlineOf(state, leg)
            ?? new Timestamp(session.Start.UnixMs + state.Rules.ReportTimeMs),
        _ => null,
    };

    public static bool IsTemporary(Outcome outcome) => outcome.Reason?.Code
        is ReasonCode.TimeAhead or ReasonCode.TariffContentMissing or ReasonCode.QuotaExceeded
        or ReasonCode.RecordArchived or ReasonCode.PeriodStillNetted;

    /// <summary>Returns how much longer a backend's session must wait, in wall time.</summary>
    public static TimeSpan WaitOf(LedgerState state, CpoSession session, Timestamp now)
    {
        long untilMs = 0;
        if (session is { State: CpoState.Reporting, IsBillable: false, Reservation: null })
        {
            // Until the window ends, the driver can try again with the same reservation.
            untilMs = state.FindLeg(session.Leg)?.Request.Window.Until.UnixMs ?? 0;
        }
        else if (session.AwaitsCdr && DeadlineOf(state, session) is { } deadline)
        {
            Timestamp heardAt = state.Clock.ToLedger(session.HeardAt);
            untilMs = Math.Min(
                heardAt.Plus(ChargingLimits.BackendCdrWait).UnixMs,
                (heardAt.UnixMs + deadline.UnixMs) / 2);
        }

        long leftMs = untilMs - now.UnixMs;
        return TimeSpan.FromMilliseconds(leftMs > 0 ? (leftMs / state.Clock.Factor) + 1 : 0);
    }

    /// <summary>Returns whether it is time to submit, or to wait for the eMSP.</summary>
    public static bool MaySubmit(
        LedgerState state, CpoSession session, Timestamp wallNow, Timestamp now)
    {
        if (session.State != CpoState.Reporting)
        {
            return session.State == CpoState.Revoking;
        }

        if (session.IsEndSent || session.Leg is not null)
        {
            return true;
        }

        Voucher voucher = session.Voucher!;
        Timestamp deadline = Vouchers.DeadlineOf(state, voucher);
        return session.Cost!.Value.Amount <= voucher.Cap.Amount
            ? wallNow.Since(session.HeardAt) >= ChargingLimits.FinalProgressWait
            : now.UnixMs >= (session.Start.UnixMs + deadline.UnixMs) / 2;
    }

    /// <summary>Returns the result if the session needs no further transaction, or null.</summary>
    public static CpoEvent? FindResult(LedgerState state, CpoSession session, Timestamp now)
    {
        (Cdr? cdr, bool isLive) = FindCdr(state, session);
        Timestamp? deadline = DeadlineOf(state, session);
        return session.State switch
        {
            CpoState.Reporting when cdr?.Session.Attempt >= session.Attempt =>
                new CpoEvent.CdrCreated(cdr),
            CpoState.Revoking when cdr is not null && !isLive => new CpoEvent.CdrRevoked(),
            CpoState.Reporting when !session.IsBillable => new CpoEvent.NothingToBill(),
            _ when state.DecidedTime(now) > deadline => new CpoEvent.Blocked(new HoldCause(
                session.Leg is null ? HoldCode.VoucherExpired : HoldCode.ReservationExpired,
                At: deadline)),
            _ => null,
        };
    }

    /// <summary>Returns why the price of a session may not go to the ledger, or null.</summary>
    public static HoldCause? WhyHeld(
        CpoSession session, SessionCosts costs, FindOfferAt? others = null)
    {
        if (session.State == CpoState.Reporting
            && TotalPolicy.WhyHeld(session, costs, others) is { } why)
        {
            return why;
        }

        if (session is not { State: CpoState.Reporting, Decided: null, Cost: { } cost }
            || session.Grant is not { Voucher.Voucher.Cap: var cap } grant)
        {
            return null;
        }

        // The eMSP promised the offline limit when it listed the card, and may still sign for it.
        if (session is { IsEndSent: false, Grant.IsLate: true, HasAgreedCap: false }
            && cap.Amount < cost.Amount && cap.Amount < costs.OfflineLimit(session).Amount)
        {
            return new(HoldCode.CapTooLow, grant.Home, cost, cap);
        }

        return WhyLaterTariff(session, costs);
    }

    /// <summary>Returns a cause if the voucher's tariff costs more than the start's.</summary>
    internal static HoldCause? WhyLaterTariff(CpoSession session, SessionCosts costs) =>
        session is { Grant: { StartOffer: { } first } grant, Cost: { } cost }
        && TotalPolicy.PriceUnder(first, session, costs) is { } due
        && (due.Currency != cost.Currency || due.Amount < cost.Amount)
            ? new(HoldCode.VoucherForLaterTariff, grant.Home, cost, due)
            : null;

    /// <summary>
    /// Returns the period that netted a session's CDR, if revoking it would refund money that the
    /// eMSP has not paid. A refund waits for an open payment by itself.
    /// </summary>
    public static int? FindUnpaidPeriod(LedgerState state, CpoSession session)
    {
        if (FindCdr(state, session) is not ({ SettledIn: { } number } cdr, true)
            || !state.Periods.TryGetValue(number, out Period? period))
        {
            return null;
        }

        bool isUnpaid = period.Payments.Any(each => each.State == PaymentState.WrittenOff
            && each.From == cdr.Home && each.Amount.Currency == cdr.Total.Currency);
        return isUnpaid ? number : null;
    }

    /// <summary>Creates the next transaction. A report replaces a CDR that stands.</summary>
    public static Body CreateTransaction(LedgerState state, CpoSession session, SessionCosts costs)
    {
        SessionId? live = FindCdr(state, session) is ({ } cdr, true) ? cdr.Session : null;
        if (live is { } old && session.State != CpoState.Reporting)
        {
            return new RevokeCharge(old);
        }

        ReportedPeriods periods = SessionCosts.PeriodsOf(session);
        ChargeWitness witness = session switch
        {
            { Backend: not null } => ChargeWitness.Backend,
            { Report.Gateway: true } => ChargeWitness.Gateway,
            _ => ChargeWitness.Station,
        };
        if (session.Leg is { } leg)
        {
            ReportLeg first = LegReports.Report(state, leg, periods, witness, null) with
            {
                Most = session.Most,
            };
            return live is { } id
                ? first with { Session = id with { Attempt = id.Attempt + 1 }, Replaces = true }
                : first;
        }

        ReportCharge report = Vouchers.Report(
            state, session.Grant!.Voucher!, session.Report.Evse, costs.TariffOf(session.Offer!),
            periods, witness);
        return report with
        {
            Attempt = session.Attempt,
            Replaces = live is null ? null : true,
            Most = session.Most,
        };
    }

    /// <summary>Returns the result after an outcome that is not temporary, or null to go on. A
    /// rejection counts only if no earlier submission has got into a block first.</summary>
    public static CpoEvent? FindResult(
        LedgerState before, LedgerState after, CpoSession session, Outcome outcome)
    {
        (Cdr? old, bool wasLive) = FindCdr(before, session);
        (Cdr? cdr, bool isLive) = FindCdr(after, session);
        return outcome.IsApplied || cdr?.Session != old?.Session || isLive != wasLive
            ? null
            : new CpoEvent.Blocked(
                new HoldCause(HoldCode.LedgerRejected, Detail: ReasonMessages.Of(outcome)));
    }
}

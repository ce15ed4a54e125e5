using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Decides whether an ended session is billed, and brings the ledger in line with that. It reads
/// from the ledger what was already done, and the ledger accepts each attempt only once.
/// </summary>
internal sealed class SessionBilling(
    CpoParts parts, SessionBook book, SessionPricing pricing, LegUse legs, SemaphoreSlim slots)
{
    private readonly EarlierReports _earlier = new(parts.Ledger);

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

    /// <summary>Returns the last ledger time at which the session can be reported.</summary>
    public static Timestamp? DeadlineOf(LedgerState state, CpoSession session) => session switch
    {
        { Voucher: { } voucher } => Vouchers.DeadlineOf(state.Rules, voucher),
        { Leg: { } leg } => LegUse.Find(state, leg)?.ReportBy
            ?? new Timestamp(session.Start.UnixMs + state.Rules.ReportTimeMs),
        _ => null,
    };

    public static bool IsTemporary(Outcome outcome) => outcome.Reason?.Code
        is ReasonCode.TimeAhead or ReasonCode.TariffContentMissing or ReasonCode.QuotaExceeded;

    /// <summary>Returns the most energy that the EVSE can deliver until an end, in Wh.</summary>
    public static long MostWh(LedgerState state, CpoSession session, Timestamp end) =>
        EnergyCheck.MostWh(
            session.Offer!.PowerW,
            new TimeWindow(session.Start, end > session.Start ? end : session.Start),
            state.Clock.Factor);

    /// <summary>Returns the state that a session enters with its final report.</summary>
    public CpoSession End(CpoSession session)
    {
        CpoSession ended = Decide(session);
        if (ended.State != CpoState.Reporting && ended.Report.SignedValues is { } values)
        {
            // It has no CDR, so 'tomada meter show' finds the values by the session's own id.
            SessionId id = new(new LegId(new TripId(ended.Id), 1), 1);
            CompanyId home = ended.Grant?.Home ?? ended.Home ?? parts.Ledger.Self;
            parts.KeepSigned(id, home, ended.Report.Evse, ended.Last.EnergyWh, values);
        }

        return ended;
    }

    private CpoSession Decide(CpoSession session)
    {
        bool isFree = session is { Grant: null, Report.Free: true };
        bool isEmpty = session is { Last.EnergyWh: 0, Report.Doubt: null };
        if (isFree || isEmpty)
        {
            // A reservation is marked as used even then, so that the driver pays no no-show fee.
            CpoState state = session switch
            {
                { Leg: not null, Reservation: null } => CpoState.Reporting,
                _ when FindCdr(parts.Ledger.State(), session).IsLive => CpoState.Revoking,
                _ => CpoState.Recorded,
            };
            return session with { State = state, Review = null };
        }

        if (WhyHeld(session) is { } why)
        {
            return session with { State = CpoState.Held, Review = why };
        }

        bool isOwn = session.Home == parts.Ledger.Self && session.Leg is null;
        return session with
        {
            State = isOwn ? CpoState.Recorded : CpoState.Reporting,
            Review = null,
        };
    }

    /// <summary>Returns how much longer a backend's session must wait, in wall time.</summary>
    public TimeSpan WaitOf(CpoSession session)
    {
        LedgerState state = parts.Ledger.State();
        long untilMs = 0;
        if (session is { State: CpoState.Reporting, Total.EnergyWh: 0, Reservation: null })
        {
            // Until the window ends, the driver can try again with the same reservation.
            untilMs = LegUse.Find(state, session.Leg)?.Request.Window.Until.UnixMs ?? 0;
        }
        else if (session.AwaitsCdr && DeadlineOf(state, session) is { } deadline)
        {
            Timestamp heardAt = state.Clock.ToLedger(session.HeardAt);
            untilMs = Math.Min(
                heardAt.Plus(ChargingLimits.BackendCdrWait).UnixMs,
                (heardAt.UnixMs + deadline.UnixMs) / 2);
        }

        long leftMs = untilMs - parts.Ledger.Now().UnixMs;
        return TimeSpan.FromMilliseconds(leftMs > 0 ? (leftMs / state.Clock.Factor) + 1 : 0);
    }

    /// <summary>Returns whether it is time to submit, or to wait for the eMSP.</summary>
    public bool MaySubmit(CpoSession session)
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
        Timestamp deadline = Vouchers.DeadlineOf(parts.Ledger.State().Rules, voucher);
        return session.Cost!.Value.Amount <= voucher.Cap.Amount
            ? parts.WallNow.Since(session.HeardAt) >= ChargingLimits.FinalProgressWait
            : parts.Ledger.Now().UnixMs >= (session.Start.UnixMs + deadline.UnixMs) / 2;
    }

    /// <summary>Takes the next step on the ledger. Returns false if it must be retried.</summary>
    public async Task<bool> SubmitAsync(CpoSession session, CancellationToken ct)
    {
        await slots.WaitAsync(ct);
        try
        {
            return await (session is { Leg: not null, Reservation: null }
                ? legs.UseAsync(session, ct)
                : StepAsync(session, ct));
        }
        finally
        {
            slots.Release();
        }
    }

    private static CpoSession Billed(CpoSession session, Cdr cdr) => session with
    {
        State = CpoState.Billed,
        Cdr = cdr.Session,
        Cost = session.Leg is null ? session.Cost : cdr.DriverTotal,
        Review = session.Leg is null && cdr.DriverTotal.Amount < session.Cost?.Amount
            ? $"it cost {session.Cost}, but {cdr.Home} capped its voucher at {cdr.DriverTotal}"
            : session.Review,
    };

    /// <summary>
    /// Returns whether a backend's session is at a connector that its authorization or the ledger
    /// lacks. A connector whose tariff cannot be priced is not published, but it still works.
    /// </summary>
    private static bool HasTariffOfOtherConnector(LedgerState state, CpoSession session) =>
        session is { Backend: not null, Report.Connector: { } used, Offer: { } offer }
        && offer.Connector != used
        && (session.Grant?.Offers ?? Offer.At(state, offer.Evse))
            .All(each => each.Evse != offer.Evse || each.Connector != used);

    private string? WhyHeld(CpoSession session)
    {
        long energyWh = session.Last.EnergyWh;
        if (!session.HasPayer)
        {
            string? cause = session is { Last.EnergyWh: 0, Report.Doubt: { } only }
                ? only.Why
                : session.Stop;
            return $"nobody pays: {cause ?? "it has no authorization"}";
        }

        if (session.Report.Doubt is { } doubt)
        {
            return $"the energy is in doubt: {doubt.Why}";
        }

        if (session.Report.Readings.Any(each => each.EnergyWh > energyWh))
        {
            return $"the energy is in doubt: the readings fall to {energyWh} Wh";
        }

        LedgerState state = parts.Ledger.State();
        if (HasTariffOfOtherConnector(state, session))
        {
            return $"connector {session.Report.Connector} had no tariff for this session, so its "
                + "price comes from another connector";
        }

        if (session.Last.At > parts.Ledger.Now().Plus(ChargingLimits.ClockAheadMax * state.Clock.Factor))
        {
            return $"its end {session.Last.At} is in the future";
        }

        if (_earlier.Find(state, session) is { } earlier)
        {
            return $"CDR {earlier} has the same EVSE and end, so it may be billed already";
        }

        if (MostWh(state, session, session.Last.At) is var mostWh && energyWh > mostWh)
        {
            return $"the EVSE delivers at most {mostWh} Wh in that time, not {energyWh} Wh";
        }

        return session.Report.SignedValues is { IsEmpty: false } values
            && parts.CheckSigned(session.Report.Evse, energyWh, values) is { } why
                ? $"the signed meter values fail: {why}"
                : null;
    }

    private async Task<bool> StepAsync(CpoSession session, CancellationToken ct)
    {
        LedgerState state = parts.Ledger.State();
        (Cdr? cdr, bool isLive) = FindCdr(state, session);
        if (session.State == CpoState.Reporting && cdr?.Session.Attempt >= session.Attempt)
        {
            return await ChangeAsync(session, now => Billed(now, cdr));
        }

        if (session.State == CpoState.Revoking && cdr is not null && !isLive)
        {
            return await ChangeAsync(session, now => now with { State = CpoState.WrittenOff });
        }

        if (session is { State: CpoState.Reporting, Total.EnergyWh: 0 })
        {
            return await ChangeAsync(session, now => now with { State = CpoState.Recorded });
        }

        if (DeadlineOf(state, session) is var deadline && parts.Ledger.Now() > deadline)
        {
            string payer = session.Leg is null ? "voucher" : "reservation";
            return await HoldAsync(
                session, $"its {payer} expired at {deadline}; check with 'tomada company cdrs' "
                    + "whether it has a CDR");
        }

        Body body = isLive ? new RevokeCharge(cdr!.Session) : CreateReport(state, session);

        // Rejections in a block are public, so the report is checked here first.
        Outcome? outcome = body switch
        {
            ReportCharge report =>
                Vouchers.Check(state, report, parts.Ledger.Now(), Ed25519.Verify),
            ReportLeg report => LegReports.Check(state, report, parts.Ledger.Now()),
            _ => null,
        };
        outcome ??= (await parts.Ledger.Submit(body, ct)).Outcome;
        if (outcome is null || IsTemporary(outcome))
        {
            return false;
        }

        // An earlier submission may have got into a block first.
        (Cdr? after, bool isLiveAfter) = FindCdr(parts.Ledger.State(), session);
        return outcome.IsApplied || after?.Session != cdr?.Session || isLiveAfter != isLive
            || await HoldAsync(session, $"the ledger rejects it: {ReasonMessages.Of(outcome)}");
    }

    private Body CreateReport(LedgerState state, CpoSession session)
    {
        ReportedPeriods periods = SessionPricing.PeriodsOf(session);
        ChargeWitness witness = session switch
        {
            { Backend: not null } => ChargeWitness.Backend,
            { Report.Gateway: true } => ChargeWitness.Gateway,
            _ => ChargeWitness.Station,
        };
        if (session.Leg is { } leg)
        {
            ReportLeg reserved = LegReports.Report(state, leg, periods, witness, null);
            return reserved with { SignedData = KeepSigned(session, reserved.Session) };
        }

        ReportCharge report = Vouchers.Report(
            state, session.Grant!.Voucher!, session.Report.Evse, pricing.TariffOf(session.Offer!),
            periods, witness);
        report = report with { Attempt = session.Attempt };
        return report with { SignedData = KeepSigned(session, report.Session) };
    }

    // Values that fail the check are attached too, so that the eMSP can dispute the CDR.
    private Digest? KeepSigned(CpoSession session, SessionId cdr) =>
        session.Report.SignedValues is { IsEmpty: false } values
            ? parts.KeepSigned(
                cdr, session.Home!.Value, session.Report.Evse, session.Total.EnergyWh, values)
            : null;

    private Task<bool> HoldAsync(CpoSession session, string why) =>
        ChangeAsync(session, now => now with { State = CpoState.Held, Review = why });

    // Nothing else changes the state of a session that is being reported or revoked.
    private async Task<bool> ChangeAsync(CpoSession session, Func<CpoSession, CpoSession> change)
    {
        await book.UpdateAsync(session.Id, now => change(now!));
        return true;
    }
}

using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Returns why signed meter values do not prove an energy, or null.</summary>
internal delegate string? CheckSignedValues(
    EvseId evse, long energyWh, ImmutableArray<SignedValue> values);

/// <summary>Stores signed meter values for the eMSP, and returns their salted hash.</summary>
internal delegate Digest? KeepSignedValues(
    SessionId session, CompanyId home, EvseId evse, long energyWh,
    ImmutableArray<SignedValue> values);

/// <summary>Carries out what <see cref="EndPolicy"/> and <see cref="BillingPolicy"/> decide.
/// </summary>
internal sealed class SessionBilling(
    HandlerLedger ledger, CheckSignedValues checkSigned, KeepSignedValues keepSigned,
    SessionBook book, SessionPricing pricing, LegUse legs, LedgerSubmitter submitter,
    SemaphoreSlim slots, DataLoss loss, Predicate<CpoSession>? mayBeInvoiced)
{
    private readonly EarlierReports _earlier = new(ledger);

    /// <summary>Returns the session with that doubt, or null if this changes nothing.</summary>
    public CpoSession? DoubtInvoice(CpoSession session, bool isDecisionOld = false) =>
        mayBeInvoiced is not null
        && session.Apply(new CpoEvent.InvoiceInDoubt(isDecisionOld)) is var next
        && !ReferenceEquals(next, session) && mayBeInvoiced(session)
            ? next
            : null;

    /// <summary>Returns whether the session's next step needs a batch that is being fetched.
    /// </summary>
    public bool AwaitsArchive(CpoSession session) => ledger.Lacks(session.LedgerId)
        || (BillingPolicy.NextTask(session) == SessionTask.End
            && _earlier.MayWait && _earlier.MayMiss(session));

    /// <summary>Completes a session that the ledger has billed. Returns whether it did.</summary>
    public async Task<bool> TryTakeFromLedgerAsync(CpoSession session)
    {
        if (_earlier.UptimeSince(session) is null
            || BillingPolicy.FindUnknownCdr(ledger.StateWith(session.LedgerId), session)
                is not { } found)
        {
            return false;
        }

        await book.ApplyAsync(session.Id, now => ReferenceEquals(now, session) ? found : null);
        return true;
    }

    /// <summary>
    /// Shortens a wait for a session from before the start, whose CDR can arrive while the node
    /// catches up. The intervals double.
    /// </summary>
    public TimeSpan LimitWait(CpoSession session, TimeSpan wait) =>
        _earlier.UptimeSince(session) + CpoLimits.RetryMin is { } limit && limit < wait
            ? limit
            : wait;

    /// <summary>Gathers the facts for the checks of a final report.</summary>
    public CpoEvent.Ended ReadEnd(CpoSession session)
    {
        LedgerState state = ledger.StateWith(session.LedgerId);
        Timestamp heardAt = new[] { state.Clock.ToLedger(session.HeardAt), ledger.Now() }.Min();
        Timestamp oldest = new(heardAt.UnixMs - state.Rules.ReportTimeMs);
        EndChecks checks =
            new(() => _earlier.Find(state, session), checkSigned.Invoke, pricing.TariffOf)
            {
                ListPastOffers = () => pricing.PinSince(state, session.Offer!, oldest),
                LacksArchive = () => _earlier.MayMiss(session),
                CheckTotal = limited =>
                    TotalPolicy.WhyHeld(limited, pricing, pricing.OffersOf(state, limited)),
            };
        return new CpoEvent.Ended(state, ledger.Self, checks, ledger.Now());
    }

    /// <summary>Returns the state that a session enters with its final report.</summary>
    public CpoSession End(CpoSession session)
    {
        CpoEvent.Ended end = ReadEnd(session);
        CpoSession ended = pricing.Limit(end.Ledger, session).Apply(end);
        if (ended.State != CpoState.Reporting && ended.Report.SignedValues is { } values)
        {
            // It has no CDR, so 'tomada meter show' finds the values by the session's own id.
            SessionId id = new(new LegId(new TripId(ended.Id), 1), 1);
            CompanyId home = ended.Grant?.Home ?? ended.Home ?? ledger.Self;
            keepSigned(id, home, ended.Report.Evse, ended.Last.EnergyWh, values);
        }

        return ended;
    }

    /// <summary>
    /// Checks a final report at once, so that one write stores the report and the result. Any other
    /// session is left to its worker. Call it within the book's update.
    /// </summary>
    public CpoSession EndIfReady(CpoSession session) =>
        session is { Voucher: not null, Report.SignedValues: null }
        && BillingPolicy.NextTask(session) == SessionTask.End
        && DoubtInvoice(session) is null
        && !AwaitsArchive(session)
            ? HoldIfOverlapping(End(session))
            : session;

    /// <summary>
    /// Holds a session that overlaps another. Call it within the book's update, so that of two
    /// sessions that end together, the second sees the first.
    /// </summary>
    public CpoSession HoldIfOverlapping(CpoSession session) => session.Apply(
        new CpoEvent.TimesKnown(book.NeighborsOf(session, ledger.State().Clock.Factor)));

    /// <summary>Returns whether another session or CDR bills a session's time at its EVSE.
    /// Only final times can show that.</summary>
    public bool IsDuplicate(CpoSession session) =>
        session is { Report.Reason: not null, Backend: null or { Stage: >= BackendStage.Final } }
        && (EndPolicy.WhyOverlaps(session, ReadFacts(session).Neighbors) is not null
            || _earlier.Find(ledger.StateWith(session.LedgerId), session) is not null);

    /// <summary>Gathers the present facts, with which a hold is evaluated again.</summary>
    public CpoEvent.FactsChanged ReadFacts(CpoSession session)
    {
        LedgerState state = ledger.State();
        bool lacksArchive =
            session.HasCause(HoldCode.ArchiveIncomplete) && ledger.Archive.HasGaps(state);
        return new CpoEvent.FactsChanged(
            state, pricing, pricing.OffersOf(state, session), lacksArchive,
            new(() => book.ListWithWrittenOff(session), state.Clock.Factor), loss);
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

    /// <summary>A late voucher may have changed the tariff since the session ended.</summary>
    private async Task<bool> TryLimitAsync(LedgerState state, CpoSession session)
    {
        if (session is not { State: CpoState.Reporting, Decided: null, Backend.Terms: not null })
        {
            return false;
        }

        CpoSession limited = pricing.Limit(state, session);
        if (limited.Most == session.Most)
        {
            return false;
        }

        await book.UpdateAsync(
            session.Id,
            now => ReferenceEquals(now, session) ? limited with { IsEndSent = false } : null);
        return true;
    }

    private async Task<bool> StepAsync(CpoSession session, CancellationToken ct)
    {
        LedgerState state = ledger.StateWith(session.LedgerId);
        if (BillingPolicy.FindResult(state, session, ledger.Now()) is { } result)
        {
            return await FinishAsync(session, result);
        }

        if (await TryLimitAsync(state, session))
        {
            return true;
        }

        FindOfferAt others = pricing.OffersOf(state, session);
        if (BillingPolicy.WhyHeld(session, pricing, others) is { } why)
        {
            return await FinishAsync(session, new CpoEvent.Blocked(why));
        }

        // The network may be in an outage, and its next block then extends the deadline.
        if (ledger.Now() > BillingPolicy.DeadlineOf(state, session))
        {
            return false;
        }

        Body body = BillingPolicy.CreateTransaction(state, session, pricing) switch
        {
            ReportCharge report => report with { SignedData = KeepSigned(session, report.Session) },
            ReportLeg report => report with { SignedData = KeepSigned(session, report.Session) },
            var other => other,
        };

        // Rejections in a block are public, so the report is checked here first.
        Outcome? outcome = body switch
        {
            ReportCharge report =>
                Vouchers.Check(state, report, ledger.Now(), Ed25519.Verify),
            ReportLeg report => LegReports.Check(state, report, ledger.Now()),
            _ => null,
        };
        if (outcome is null && !await ClaimAsync(session))
        {
            return true;
        }

        outcome ??= (await submitter.SubmitAsync($"{session.Id}", body, ct)).Outcome;
        return await TakeOutcomeAsync(state, session, outcome);
    }

    private async Task<bool> TakeOutcomeAsync(
        LedgerState state, CpoSession session, Outcome? outcome)
    {
        if (outcome is null || BillingPolicy.IsTemporary(outcome))
        {
            return false;
        }

        // The eMSP has not responded yet, and its own voucher can replace the standing one.
        if (outcome.Reason?.Code == ReasonCode.StandingVoucherUsedUp && !session.IsEndSent)
        {
            await book.ApplyAsync(session.Id, now =>
                new CpoEvent.EmspDeferred(now.EmspWait ?? "its offline budget is used up"));
            return false;
        }

        return BillingPolicy.FindResult(state, ledger.StateWith(session.LedgerId), session, outcome)
            is not { } rejected || await FinishAsync(session, rejected);
    }

    /// <summary>Ends a wait in which staff may decide. Returns false if they just did.</summary>
    private async Task<bool> ClaimAsync(CpoSession session)
    {
        CpoSession? stored = await book.ApplyAsync(session.Id, _ => new CpoEvent.WaitEnded());
        return (stored!.State, stored.Decided) == (session.State, session.Decided);
    }

    // Values that fail the check are attached too, so that the eMSP can dispute the CDR.
    private Digest? KeepSigned(CpoSession session, SessionId cdr) =>
        session.Report.SignedValues is { IsEmpty: false } values
            ? keepSigned(
                cdr, session.Home!.Value, session.Report.Evse, session.Total.EnergyWh, values)
            : null;

    // Nothing else changes the state of a session that is being submitted.
    private async Task<bool> FinishAsync(CpoSession session, CpoEvent result)
    {
        submitter.Forget($"{session.Id}");
        await book.ApplyAsync(session.Id, _ => result);
        return true;
    }
}

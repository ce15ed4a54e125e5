using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Who pays for a backend's session, apart from the authorization in its report.</summary>
/// <param name="Leg">The reservation, if one pays.</param>
/// <param name="Fallback">Pays if the ledger no longer accepts that reservation.</param>
/// <param name="WhyNobody">The reason, if the session has no authorization either.</param>
/// <param name="Home">The token's eMSP, if it is known.</param>
internal sealed record BackendPayer(
    LegSecret? Leg = null, Grant? Fallback = null, string? WhyNobody = null,
    CompanyId? Home = null);

/// <summary>
/// Stores what a backend reports. Unlike a station, a backend ends a session first and sends the
/// values to bill later, and it can replace those values with a credit and a new CDR.
/// </summary>
internal sealed class BackendIntake(
    HandlerLedger ledger, TimeProvider wall, SessionBook book, SessionPricing pricing,
    ReportIntake reports, LegUse legs, SessionBilling billing)
{
    /// <summary>A new CDR must not undo a write-off or a correction by staff.</summary>
    public static HoldCause Reissued { get; } = new(HoldCode.CdrReissued);

    /// <summary>Stores a report. The same report again changes nothing.</summary>
    /// <returns>The session before the checks of its end. Null if too many are open.</returns>
    public async Task<CpoSession?> ReportAsync(BackendReport given, BackendPayer payer)
    {
        given = given with { Report = reports.Bounded(given.Report) };
        Digest id = CpoSession.IdOf(given.Report.Evse, given.Report.Session.ToString());
        CpoSession? reported = null;
        CpoSession? stored = await book.UpdateAsync(
            id, known => (reported = Take(known)) is null ? null : billing.EndIfReady(reported));
        return reported ?? stored;

        CpoSession? Take(CpoSession? known) => known switch
        {
            null => Create(id, given, payer),
            _ when CompletesEnd(known, given) => Replace(known, Accumulate(known, given), payer),
            _ when Resumes(known, given) => Replace(known, given, payer),
            _ when given.Stage <= BackendStage.Ended =>
                Follow(known, Accumulate(known, given), payer),
            _ => Replace(known, given, payer),
        };
    }

    /// <summary>Lists the backends' sessions that have not ended.</summary>
    public List<CpoSession> ListRunning() => book.ListOpen()
        .FindAll(each => each is { Backend.Stage: BackendStage.Running, Next: null });

    /// <summary>Gives a running session readings that it once had, unless it has newer ones.
    /// </summary>
    public Task RestoreAsync(Digest id, ImmutableArray<EnergyReading> readings) =>
        book.UpdateAsync(id, known =>
            known is { Backend.Stage: BackendStage.Running, Next: null } && !readings.IsEmpty
                ? reports.Merge(known, known.Report with { Readings = readings })
                : null);

    /// <summary>Writes those of these sessions whose progress was postponed.</summary>
    public async Task SaveAsync(IEnumerable<Digest> ids)
    {
        foreach (Digest[] some in
            ids.Where(book.IsUnsaved).Chunk(UnsavedProgress<Digest, CpoSession>.RowsPerWrite))
        {
            await book.SaveAsync(some);
        }
    }

    /// <summary>Takes back a session and its CDR. Returns whether that is complete.</summary>
    public async Task<bool> WithdrawAsync(Digest id) =>
        await book.UpdateAsync(id, known =>
            known is null || NewestOf(known).Stage == BackendStage.Void
                ? null
                : Advance(known with { Next = new(known.Report, BackendStage.Void) }))
            is null or { State: CpoState.WrittenOff, Next: null };

    /// <summary>
    /// Applies the report that waits in a session. It keeps waiting while a transaction for the
    /// session may be under way, so that the ledger sees one change after the other.
    /// </summary>
    public CpoSession Advance(CpoSession known)
    {
        if (known.Next is not { } next || known.IsSubmitting || ledger.Lacks(known.LedgerId))
        {
            return known;
        }

        CpoSession session = known with
        {
            Report = next.Report,
            HeardAt = wall.Now(),
            Backend =
                known.Backend! with { Stage = next.Stage, Cdr = next.Cdr, Terms = next.Terms },
            Next = null,
        };
        (Cdr? cdr, bool isLive) = BillingPolicy.FindCdr(ledger.StateWith(known.LedgerId), known);
        if (next.Stage == BackendStage.Void && known.State == CpoState.Billed && cdr is null)
        {
            return Revisit(
                session with { Report = known.Report },
                new HoldCause(HoldCode.CreditTooLate, known.Home, Id: $"{known.Cdr}"));
        }

        if (next.Stage == BackendStage.Void)
        {
            return session.Apply(new CpoEvent.BackendVoided(isLive)) with
            {
                Report = known.Report with { Reason = SessionEndReason.Driver },
                Note = "The backend credited its CDR, declared it invalid, or reported the same "
                    + "charge in another session.",
            };
        }

        if (known.Decided is not null && next.Cdr is not null && next.Cdr == known.Backend!.Cdr)
        {
            return Revisit(session, new HoldCause(HoldCode.CdrLowered, Total: next.Terms?.Total));
        }

        if (known is { Decided: not null, Backend.Stage: >= BackendStage.Final })
        {
            CdrTerms terms = (next.Terms ?? new(null)) with { Doubt = Reissued };
            session = session with { Backend = session.Backend with { Terms = terms } };
        }

        return known.Decided is not null && known.Backend!.Stage < BackendStage.Final
            ? AfterDecision(session, wasInDoubt: known.Report.Doubt is not null)
            : Reopen(known, session, (cdr?.Session.Attempt ?? 0) + 1);
    }

    /// <summary>Releases the sessions that were held for an overlap with a credited or corrected
    /// one.</summary>
    public async Task ReleaseAsync(CpoSession closed)
    {
        if (closed is not ({ Backend.Stage: BackendStage.Void } or { Attempt: > 1 }))
        {
            return;
        }

        int factor = ledger.State().Clock.Factor;
        foreach (Digest id in book.ListOpenOrHeldAt(closed.Report.Evse))
        {
            await book.ApplyAsync(
                id, now => new CpoEvent.NeighborChanged(closed, book.NeighborsOf(now, factor)));
        }
    }

    /// <summary>
    /// Lists a session again that staff may have written off as the duplicate of a credited one.
    /// </summary>
    public Task NotifyOfCreditAsync(Digest id) => book.UpdateAsync(id, known =>
        known is { State: CpoState.WrittenOff, Decided: not null, NeedsReview: false }
            ? Revisit(known, new HoldCause(HoldCode.OverlapCredited))
            : null);

    private static CpoSession Revisit(CpoSession session, params HoldCause?[] causes) =>
        session.Apply(new CpoEvent.LateNews([.. causes.OfType<HoldCause>()]));

    /// <summary>Some backends end a session first, and send its last energy afterwards.</summary>
    private static bool CompletesEnd(CpoSession known, BackendReport given) =>
        known is { Backend.Stage: BackendStage.Ended, Next: null, Decided: null }
        && given.Stage == BackendStage.Ended
        && CpoSession.LastOf(given.Report).EnergyWh is > 0 and var energyWh
        && energyWh != known.Last.EnergyWh;

    /// <summary>
    /// Returns whether a session object counts again after a withdrawal, or its conflict with a
    /// CDR has begun or ended.
    /// </summary>
    private static bool Resumes(CpoSession known, BackendReport given)
    {
        if (known.Decided is not null || given.Stage > BackendStage.Ended)
        {
            return false;
        }

        BackendReport newest = NewestOf(known);
        return newest.Stage == BackendStage.Void
            || (newest.Stage == given.Stage && IsInConflict(newest) != IsInConflict(given));
    }

    private static BackendReport NewestOf(CpoSession known) => known.Next
        ?? new(known.Report, known.Backend!.Stage, known.Backend.Cdr, known.Backend.Terms);

    // Every other doubt about a backend's energy names the claimed amount.
    private static bool IsInConflict(BackendReport given) =>
        given.Report.Doubt is { ClaimedWh: null };

    private static bool IsRepeated(CpoSession known, BackendReport given)
    {
        BackendReport newest = NewestOf(known);
        if (given.Cdr is null || given.Cdr != newest.Cdr)
        {
            return false;
        }

        // Only a credit is news to staff who have decided about this CDR.
        if (known.Decided is not null)
        {
            return BindingTotal(given.Terms) is not { } total || total == newest.Terms?.Total;
        }

        return BindingTotal(newest.Terms) == BindingTotal(given.Terms)
            && IsInConflict(newest) == IsInConflict(given)
            && (newest.Terms?.Doubt == Reissued || HasOtherCard(newest) || !HasOtherCard(given));
    }

    private static bool HasOtherCard(BackendReport given) =>
        given.Terms?.Doubt?.Code == HoldCode.OtherCard;

    private static Money? BindingTotal(CdrTerms? terms) =>
        terms is { IsBinding: true } ? terms.Total : null;

    /// <summary>The decision of staff stands against the backend's first CDR.</summary>
    private CpoSession AfterDecision(CpoSession session, bool wasInDoubt)
    {
        if (session.Last.EnergyWh != session.Total.EnergyWh)
        {
            return Revisit(
                session, new HoldCause(HoldCode.LateCdrEnergy, EnergyWh: session.Last.EnergyWh));
        }

        bool isOwed = session.State is not (CpoState.Revoking or CpoState.WrittenOff);
        HoldCause? why = TotalPolicy.WhyHeld(session with { Decided = null }, pricing);
        if (!isOwed && wasInDoubt && session.Backend!.Stage == BackendStage.Final)
        {
            // Staff may have written it off as a duplicate of a CDR that this one replaces.
            HoldCause? doubt =
                session.Report.Doubt?.Why is { } text ? new(HoldCode.Other, Detail: text) : null;
            return Revisit(session, new(HoldCode.CdrAfterWriteOff), doubt, why);
        }

        return isOwed && why is not null
            ? Revisit(session, why, new(HoldCode.CdrAfterBilling))
            : session;
    }

    /// <summary>Keeps the earlier readings of a backend that sends only the total.</summary>
    private static BackendReport Accumulate(CpoSession known, BackendReport given)
    {
        ReportRequest report = given.Report;
        if (report.Readings is not [var total])
        {
            return given;
        }

        // A repeated total does not prove that the car has stopped charging.
        int count = known.Report.Readings.Length;
        bool isNews = total.EnergyWh > known.Last.EnergyWh || report.Reason is not null;
        EnergyDoubt? doubt =
            isNews ? EndPolicy.FindDoubtOfTotal(known.Last.EnergyWh, total.EnergyWh) : null;
        report = report with
        {
            Doubt = doubt ?? report.Doubt,
            Readings = !isNews && count > 0
                ? known.Report.Readings
                :
                [
                    .. known.Report.Readings
                        .Where((_, at) => count < DeviceLimits.ReadingsMax || at % 2 == 1)
                        .Where(each => each.At < total.At && each.EnergyWh is > 0
                            && each.EnergyWh <= total.EnergyWh),
                    total,
                ],
        };
        CdrTerms? terms = known.Backend?.Terms?.Unordered is { } unordered
            ? (given.Terms ?? new(null)) with { Unordered = unordered }
            : given.Terms;
        return given with { Report = report, Terms = terms };
    }

    private CpoSession? Create(Digest id, BackendReport given, BackendPayer payer) =>
        reports.Create(id, given.Report) is { } session
            ? Pay(session with { Backend = new(given.Stage, given.Cdr, Terms: given.Terms) }, payer)
            : null;

    private CpoSession? Follow(CpoSession known, BackendReport given, BackendPayer payer) =>
        known is { Backend.Stage: BackendStage.Running, Next: null }
        && reports.Merge(known, given.Report) is { } session
            ? Pay(
                session with
                {
                    Backend = known.Backend with { Stage = given.Stage, Terms = given.Terms },
                },
                payer)
            : null;

    private CpoSession? Replace(CpoSession known, BackendReport given, BackendPayer payer)
    {
        if (IsRepeated(known, given))
        {
            return null;
        }

        if (known.Decided is null && NewestOf(known).Terms?.Doubt == Reissued)
        {
            given = given with { Terms = (given.Terms ?? new(null)) with { Doubt = Reissued } };
        }

        CpoSession session = Advance(known with { Next = given });
        return session is { State: CpoState.Charging, Grant: null, Leg: null }
            ? Pay(pricing.Priced(reports.Authorize(session, given.Report.Authorization)), payer)
            : session;
    }

    /// <summary>Lets the session's worker decide again how the session is billed.</summary>
    private CpoSession Reopen(CpoSession known, CpoSession session, int attempt)
    {
        ReportRequest report = session.Report;
        Offer? offer = known.Grant is { } grant
            ? Offer.Pick(grant.Offers, report.Evse, report.Connector)
            : known.Offer;
        session = pricing.Limit(ledger.State(), session with { Decided = null, Offer = offer });
        bool hasNewEvidence =
            report.SignedValues is not null && session.Backend!.Cdr != known.Backend!.Cdr;
        if (known.State == CpoState.Billed && !hasNewEvidence
            && (session.Start, session.Total, session.Cost)
                == (known.Start, known.Total, known.Cost)
            && TotalPolicy.WhyHeld(session, pricing) is null)
        {
            return session;
        }

        return session.Apply(new CpoEvent.BackendCorrected(attempt)) with
        {
            Note = known.Backend!.Stage == BackendStage.Void ? null : known.Note,
        };
    }

    private CpoSession Pay(CpoSession session, BackendPayer payer)
    {
        if (session is { State: CpoState.Charging, Grant: null, Leg: null })
        {
            session = payer.Leg is { } key
                ? legs.Claim(session, key, payer.Fallback)
                : session with
                {
                    Stop = session.Stop ?? payer.WhyNobody,
                    Home = session.Home ?? payer.Home,
                };
        }

        return session;
    }
}

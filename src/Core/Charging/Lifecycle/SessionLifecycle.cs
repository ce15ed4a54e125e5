using System.Collections.Immutable;
using System.Diagnostics;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Charging.CpoEvent;

namespace Tomada.Charging;

/// <summary>The only code that sets a session's state, its hold and its wait for the eMSP.
/// </summary>
public static class SessionLifecycle
{
    /// <summary>The reason to stop a running session that staff have stopped or closed.</summary>
    public const string StoppedByStaff = "the operator ended the session";

    /// <summary>Creates a session from its first report.</summary>
    public static CpoSession Open(Digest id, ReportRequest report, Timestamp heardAt) =>
        new(id, report, CpoState.Charging, heardAt);

    /// <summary>
    /// Returns the session after an event. If the event does not apply, as when staff decided while
    /// a call was under way, or changes nothing, it returns the same instance.
    /// </summary>
    public static CpoSession Apply(this CpoSession session, CpoEvent happened)
    {
        CpoSession next = Accepts(session, happened) ? Next(session, happened) : session;
        return next == session ? session : next;
    }

    /// <summary>Returns whether <see cref="FactsChanged"/> can end a cause.</summary>
    public static bool DependsOnFacts(HoldCode code) => code
        is HoldCode.ArchiveIncomplete or HoldCode.CapTooLow or HoldCode.EditionBillsMore
        or HoldCode.AboveBackendTotal or HoldCode.AboveBackendNetTotal
        or HoldCode.FitsLaterTariff or HoldCode.ClockChangesPrice or HoldCode.OrderChangesPrice;

    private static bool Accepts(CpoSession session, CpoEvent happened) => happened switch
    {
        Loaded => session.LegacyReview is not null,
        Reported or Ended or EndedReserved or ListedByEmsp => session.State == CpoState.Charging,
        FellSilent => session is { State: CpoState.Charging, Hold: null },
        Authorized => session is { State: CpoState.Charging or CpoState.Held, Decided: null },
        TimesKnown => session is { State: not CpoState.Billed, Decided: null }
            && (session.State == CpoState.Held || EndPolicy.IsPaid(session)),
        FactsChanged facts => session.State == CpoState.Held && !MayBeDecided(session, facts),
        DeadlineNears(_, var facts) =>
            CertainPart.MayExist(session) && !MayBeDecided(session, facts),
        Delayed => session.State is CpoState.Reporting or CpoState.Revoking
            && (!session.NeedsReview || IsDelayed(session)),
        Superseded => session is { State: CpoState.Held, Decided: null },
        NeighborChanged =>
            session is { State: CpoState.Held, Decided: null, Backend.Stage: BackendStage.Final },
        EmspDeferred or WaitEnded or LegLost or CdrCreated or NothingToBill =>
            session.State == CpoState.Reporting,
        Blocked => session.State is CpoState.Reporting or CpoState.Revoking,
        CdrRevoked => session.State == CpoState.Revoking,
        CdrRecovered => session is
        { State: CpoState.Charging or CpoState.Held or CpoState.Reporting, Decided: null },
        InvoiceInDoubt { IsDecisionOld: true } =>
            session is { State: CpoState.Recorded, Decided: not null } or { Request: not null }
                or { NextRequest: not null },
        InvoiceInDoubt => IsUndecidedSale(session) && !session.HasCause(HoldCode.MayBeInvoiced),
        BackendVoided or BackendCorrected => session.State != CpoState.Reserved,
        LateNews => session.State != CpoState.Charging,
        StaffBilled or StaffWroteOff => session.AllowsDecision,
        StaffDismissed { LiveCdr: null } when session.State == CpoState.Held => false,
        StaffDismissed => session.State != CpoState.Charging && !IsDelayed(session),
        PaymentRequested =>
            session is { State: CpoState.Reporting or CpoState.Recorded, Decided: not null },
        RequestAccepted or RequestRejected => session.Request is not null,
        _ => throw new UnreachableException(happened.GetType().Name),
    };

    private static CpoSession Next(CpoSession session, CpoEvent happened) => happened switch
    {
        Loaded => Convert(session),
        Reported or Authorized => Enter(session, CpoState.Charging),
        FellSilent => Notify(session, [new(HoldCode.StationSilent, At: session.HeardAt)]),
        Ended ended => End(session, ended),
        EndedReserved(var doubt, var tariff) => EndReserved(session, doubt, tariff),
        TimesKnown(var neighbors) => HoldIfOverlapping(session, neighbors),
        NeighborChanged(var other, var neighbors) => RecheckOverlap(session, other, neighbors),
        FactsChanged facts => Reevaluate(session, cause => Recheck(session, cause, facts)),
        DeadlineNears due => BillCertainPart(session, due),
        Delayed when session.AwaitsCdr =>
            Delay(session, new(HoldCode.AwaitsCdr, At: session.HeardAt)),
        Delayed => Delay(session, new(HoldCode.ReportDelayed, session.Home)),
        EmspDeferred(var why) => session with { EmspWait = why },
        WaitEnded => session with { EmspWait = null },

        // If a CDR cannot be revoked, no other payer may be asked.
        Blocked(var cause) when session.NextRequest is not null =>
            Hold(WithoutRequest(session), [cause]),
        Blocked(var cause) => Hold(session, [cause]),
        LegLost when !session.HasCharged => Finish(session, CpoState.Recorded),
        LegLost(var cause) => Hold(session, [cause]),
        CdrCreated(var cdr) => Bill(session, cdr),
        CdrRevoked => Finish(session, CpoState.WrittenOff),
        NothingToBill => Finish(session, CpoState.Recorded),
        CdrRecovered(var cdr, var isLive) => Recover(session, cdr, isLive),
        ListedByEmsp(var home) =>
            Hold(session with { Home = home }, [new(HoldCode.LostInRestore, home)]),
        InvoiceInDoubt { IsDecisionOld: true } =>
            Hold(WithoutRequest(session), [new(HoldCode.MayBeInvoiced)]),
        InvoiceInDoubt when session.State == CpoState.Recorded =>
            Hold(session, [new(HoldCode.MayBeInvoiced), .. session.Causes]),
        InvoiceInDoubt => Notify(session, session.Causes.Add(new(HoldCode.MayBeInvoiced))),
        Superseded => Enter(AsDuplicate(session), CpoState.WrittenOff),
        BackendVoided(var isLive) =>
            Enter(WithoutRequest(session) with { IsEndSent = false }, Voided(isLive)),
        BackendCorrected(var attempt) =>
            Correct(session with { Decided = null, CertainCost = null }, attempt),
        LateNews(var causes) => Notify(WithoutRequest(session), causes),
        StaffBilled(var isOffLedger) => Decide(session, Payable(isOffLedger)),
        StaffWroteOff(var isLive, var isDuplicate) =>
            Decide(isDuplicate ? AsDuplicate(session) : session, Voided(isLive)),
        StaffDismissed({ } cdr) when session.State == CpoState.Held => KeepCdr(session, cdr),
        StaffDismissed => Enter(session, session.State),
        PaymentRequested(var request, var overlap) => Request(session, request, overlap),
        RequestAccepted(var ledger, var self, var grant) => Accept(session, ledger, self, grant),

        // The first payer's corrected values outlast a change of payer that fails.
        RequestRejected(var why) => Hold(
            session.Voucher is not null && session.Request!.Authorization != session.Grant?.Id
                ? WithoutRequest(session)
                : session with { Decided = null, Correction = null },
            [new(HoldCode.NotAccepted, session.Request!.Home, Detail: why)]),
        _ => throw new UnreachableException(happened.GetType().Name),
    };

    /// <summary>Returns whether staff may have billed or waived the session's charge.</summary>
    private static bool MayBeDecided(CpoSession session, FactsChanged facts)
    {
        if (session.Decided is not null)
        {
            return true;
        }

        // A restore may have lost their decision.
        if (facts.Loss.MayIncludeWall(session.HeardAt))
        {
            return true;
        }

        // They may have decided about another report of the same charge.
        return EndPolicy.ListOverlapping(session, facts.Neighbors)
            .Any(each => each.Decided is not null);
    }

    /// <summary>Returns whether staff can bill it, or the node is about to bill it off the ledger.
    /// </summary>
    private static bool IsUndecidedSale(CpoSession session) => session switch
    {
        { Decided: not null } => false,
        { State: CpoState.Recorded, IsEndSent: false } => EndPolicy.IsPaid(session),
        _ => session is { State: CpoState.Charging or CpoState.Held, Hold: not null },
    };

    /// <summary>Enters a state with nothing to review.</summary>
    private static CpoSession Enter(CpoSession session, CpoState state) =>
        session with { State = state, Hold = null, EmspWait = null };

    private static bool IsDelayed(CpoSession session) => session.Causes.Any(IsDelay);

    private static bool IsDelay(HoldCause cause) =>
        cause.Code is HoldCode.AwaitsCdr or HoldCode.ReportDelayed;

    private static ImmutableArray<HoldCause> ListNews(CpoSession session) =>
        session.Hold?.Causes.RemoveAll(IsDelay) ?? [];

    private static CpoSession Delay(CpoSession session, HoldCause cause) =>
        Notify(session, [cause, .. ListNews(session)]);

    /// <summary>Ends a submission. News that arrived during it stays.</summary>
    private static CpoSession Finish(CpoSession session, CpoState state) =>
        ListNews(session) is { IsEmpty: false } news
            ? Notify(Enter(session, state), news)
            : Enter(session, state);

    private static CpoSession Notify(CpoSession session, ImmutableArray<HoldCause> causes) =>
        session with { Hold = new(causes) };

    private static CpoSession Hold(CpoSession session, ImmutableArray<HoldCause> causes) =>
        Notify(Enter(session, CpoState.Held), causes);

    /// <summary>Returns a session to all checks of its final report.</summary>
    private static CpoSession Reopen(CpoSession session) =>
        Enter(session with { IsEndSent = false }, CpoState.Charging);

    private static CpoState Payable(bool isOffLedger) =>
        isOffLedger ? CpoState.Recorded : CpoState.Reporting;

    private static CpoState Voided(bool hasLiveCdr) =>
        hasLiveCdr ? CpoState.Revoking : CpoState.WrittenOff;

    /// <summary>Another record has its energy, which must count only once.</summary>
    private static CpoSession AsDuplicate(CpoSession session) =>
        session with { Decided = session.Total with { EnergyWh = 0 } };

    private static CpoSession Convert(CpoSession session)
    {
        ImmutableArray<HoldCause> causes = LegacyReviews.Read(session.LegacyReview!);
        session = session with { LegacyReview = null };
        return session.State == CpoState.Reporting && causes is [{ Code: HoldCode.AwaitsEmsp }]
            ? session with { EmspWait = causes[0].Detail }
            : Notify(session, causes);
    }

    /// <summary>An own driver's session is not submitted, so no later check would see a doubt.
    /// </summary>
    private static HoldCause? FindCause(CpoSession session, Ended end) =>
        EndPolicy.ListCauses(end.Ledger, session, end.Checks, end.Now).FirstOrDefault()
        ?? (session.IsOffLedger(end.Self) ? end.Checks.CheckTotal(session) : null);

    private static CpoSession NoteParking(CpoSession session, Func<TariffContent?> findTariff) =>
        session with { Note = session.Note ?? DoubtPolicy.NoteParking(session.Report, findTariff) };

    private static CpoSession EndReserved(CpoSession session, string? doubt, TariffContent? tariff)
    {
        session = NoteParking(Enter(session, CpoState.Reserved), () => tariff);
        return doubt is null
            ? session
            : Notify(session, [new(HoldCode.CertainEnergyBilled, Detail: doubt)]);
    }

    private static CpoSession End(CpoSession session, Ended end)
    {
        bool isFree = EndPolicy.IsFree(session);
        if (!isFree && session.Offer is { } offer)
        {
            session = NoteParking(session, () => end.Checks.FindTariff?.Invoke(offer));
        }

        if (!isFree && FindCause(session, end) is { } cause)
        {
            return Hold(session, [cause]);
        }

        CpoState state = session switch
        {
            _ when !isFree => Payable(session.IsOffLedger(end.Self)),

            // A reservation is marked as used even then, so that the driver pays no no-show fee.
            { Leg: not null, Reservation: null } => CpoState.Reporting,
            _ when BillingPolicy.FindCdr(end.Ledger, session).IsLive => CpoState.Revoking,
            _ => CpoState.Recorded,
        };
        if (state == CpoState.Reporting && session.Cdr is null && end.Checks.LacksArchive())
        {
            return Hold(session, [new(HoldCode.ArchiveIncomplete)]);
        }

        session = Enter(session, state);
        if (isFree)
        {
            return session;
        }

        if (session.Report.TimeDoubt is not null
            && DoubtPolicy.FindCertainCost(session, end.Checks) is { } certain
            && certain.Amount < session.Cost?.Amount)
        {
            session = session with { Cost = certain, CertainCost = certain };
        }

        return session.Report.Doubt is { } doubt && DoubtPolicy.IsWorthReview(session)
            ? Notify(session, [new(HoldCode.CertainEnergyBilled, Detail: doubt.Why)])
            : session;
    }

    private static CpoSession HoldIfOverlapping(CpoSession session, Neighbors neighbors)
    {
        ImmutableArray<HoldCause> causes = session.State == CpoState.Held ? session.Causes : [];
        return causes.All(each => each.Code != HoldCode.OverlapsSession)
            && EndPolicy.WhyOverlaps(session, neighbors) is { } overlap
                ? Hold(session, causes.Add(overlap))
                : session;
    }

    /// <summary>
    /// Updates each cause of a hold. Without any, the session is checked again instead of billed,
    /// because a duplicate may have been billed while it was held.
    /// </summary>
    private static CpoSession Reevaluate(CpoSession session, Func<HoldCause, HoldCause?> recheck)
    {
        ImmutableArray<HoldCause> left = [.. session.Causes.Select(recheck).OfType<HoldCause>()];
        return left.IsEmpty ? Reopen(session) : Hold(session, left);
    }

    private static CpoSession RecheckOverlap(
        CpoSession session, CpoSession other, Neighbors neighbors)
    {
        CpoSession next = Reevaluate(session, cause =>
            EndPolicy.EndsOverlap(session, cause, other, neighbors.ClockFactor) ? null : cause);

        // A hold names only one overlapping session, and there may be more.
        return next != session && next.State == CpoState.Held
            ? HoldIfOverlapping(next, neighbors)
            : next;
    }

    private static HoldCause? Recheck(CpoSession session, HoldCause cause, FactsChanged facts) =>
        cause.Code switch
        {
            HoldCode.ArchiveIncomplete => facts.LacksArchive ? cause : null,
            HoldCode.OrderChangesPrice => RecheckPrice(session, facts),

            // No sum of differences would show that such a session became free.
            _ when cause.Limit?.Amount == 0 && cause.Code != HoldCode.CapTooLow => cause,
            _ when DependsOnFacts(cause.Code) => RecheckPrice(session, facts),

            // The other causes depend on a report, another session or a decision of staff.
            _ => cause,
        };

    private static HoldCause? RecheckPrice(CpoSession session, FactsChanged facts)
    {
        CpoSession trial = Enter(Reopen(session), CpoState.Reporting);
        if (trial.Backend is not null)
        {
            trial = TotalPolicy.Apply(trial, facts.Costs, facts.Others);
        }

        return BillingPolicy.WhyHeld(trial, facts.Costs, facts.Others);
    }

    /// <summary>A hold names only its first cause, so the part must pass all checks.</summary>
    private static CpoSession BillCertainPart(CpoSession session, DeadlineNears due)
    {
        CpoSession part = HoldIfOverlapping(
            End(Reopen(CertainPart.Cut(session, due.Facts)), due.End), due.Facts.Neighbors);
        if (part.State != CpoState.Reporting)
        {
            return session;
        }

        if (CertainPart.FindAmount(part, due.Facts) is not { } amount)
        {
            return session;
        }

        CpoSession billed = due.Facts.Costs.Priced(Decide(session, CpoState.Reporting) with
        {
            Correction = new(),
            Note = session.Note ?? CertainPart.Note,
        });
        return amount.Amount < billed.Cost?.Amount
            ? billed with { Cost = amount, CertainCost = amount }
            : billed;
    }

    private static CpoSession Bill(CpoSession session, Cdr cdr)
    {
        CpoSession billed = Finish(session with { Cdr = cdr.Session }, CpoState.Billed);
        if (session.Leg is not null)
        {
            return billed with { Cost = cdr.DriverTotal };
        }

        HoldCause capped = new(HoldCode.BilledAtCap, cdr.Home, session.Cost, cdr.DriverTotal);
        return cdr.DriverTotal.Amount < session.Cost?.Amount
            ? Notify(billed, billed.Causes.Add(capped))
            : billed;
    }

    private static CpoSession Recover(CpoSession session, Cdr cdr, bool isLive)
    {
        EnergyReading end = new(cdr.Period.Until, cdr.EnergyWh);
        return Enter(session, isLive ? CpoState.Billed : CpoState.WrittenOff) with
        {
            Report = session.Report with
            {
                Readings =
                [
                    .. session.Report.Readings
                        .Where(each => each.At < end.At && each.EnergyWh <= end.EnergyWh)
                        .Take(DeviceLimits.ReadingsMax - 1),
                    end,
                ],
                Reason = session.Report.Reason ?? SessionEndReason.Unknown,
                PowerW = null,
                Doubt = null,
                TimeDoubt = null,
                SignedValues = null,
            },
            Cdr = cdr.Session,
            Attempt = cdr.Session.Attempt,
            Cost = cdr.DriverTotal,
            IsEndSent = true,
            Stop = null,
        };
    }

    private static CpoSession Correct(CpoSession session, int attempt) =>
        attempt > SessionId.AttemptMax
            ? Hold(session, [new(HoldCode.TooManyReports, Number: SessionId.AttemptMax)])
            : Reopen(session with { Attempt = attempt });

    /// <summary>Withdraws a request that waits for the eMSP, because its values may be wrong.
    /// </summary>
    private static CpoSession WithoutRequest(CpoSession session) => session with
    {
        Correction = session.Corrected is { } known ? known with { Request = null } : null,
    };

    private static CpoSession Decide(CpoSession session, CpoState state) =>
        Enter(WithoutRequest(session), state) with
        {
            Decided = session.Total,
            CertainCost = null,
            Stop = session.Report.Reason is null ? session.Stop ?? StoppedByStaff : session.Stop,
            IsEndSent = false,
        };

    /// <summary>A correction failed, so the earlier CDR stands.</summary>
    private static CpoSession KeepCdr(CpoSession session, Cdr cdr) =>
        Enter(session, CpoState.Billed) with
        {
            Cdr = cdr.Session,
            Decided = new(cdr.Period.Until, cdr.EnergyWh),
            Correction = new(cdr.Period.From == session.Report.StartedAt ? null : cdr.Period.From),
            Cost = cdr.DriverTotal,
            IsEndSent = false,
        };

    private static CpoSession Request(
        CpoSession session, PaymentRequest request, HoldCause? overlap)
    {
        HoldCause waits = new(HoldCode.AwaitsAcceptance, request.Home, request.Amount);
        Correction values = session.Correction ?? new();
        return Hold(session, overlap is null ? [waits] : [waits, overlap]) with
        {
            Cost = request.Amount,
            Correction = values with { Start = session.Start, Request = request },
        };
    }

    private static CpoSession Accept(
        CpoSession session, LedgerState state, CompanyId self, Grant grant) =>
        Enter(WithoutRequest(session), Payable(grant.Home == self)) with
        {
            // The eMSP keeps the card of an authorization if a later request names none.
            Grant = grant with
            {
                RequestedFor = session.Request!.Alias is null && grant.Id == session.Grant?.Id
                    ? session.Grant.RequestedFor ?? grant.KeyOf(null)
                    : grant.KeyOf(session.Request.Alias),
            },
            Home = grant.Home,
            Offer = grant.Offers[0],
            TimeZone = grant.TimeZone,
            Attempt = (Vouchers.CdrOf(state, grant.Voucher!.Voucher.Leg)?.Session.Attempt ?? 0) + 1,
            Cdr = grant.Id == session.Grant?.Id ? session.Cdr : null,
            IsEndSent = false,
        };
}

using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>The result of a decision by staff.</summary>
/// <param name="Session">The session as it is now.</param>
/// <param name="Why">If present, nothing was changed. This is the reason and what to do.</param>
/// <param name="Portuguese">The same as a full message in Portuguese.</param>
internal sealed record ReviewResult(CpoSession Session, string? Why, string? Portuguese = null);

/// <summary>What staff change in a session, apart from its end and energy.</summary>
/// <param name="Start">The start.</param>
/// <param name="Amount">The list amount. It cannot exceed what the tariff gives.</param>
/// <param name="Payer">The eMSP whose staff are asked to accept the session.</param>
/// <param name="Card">The card that was used. Its eMSP is asked.</param>
/// <param name="Owed">What the payer shall owe, in place of the list amount.</param>
internal sealed record BillChanges(
    Timestamp? Start = null, Money? Amount = null, CompanyId? Payer = null, string? Card = null,
    Money? Owed = null)
{
    /// <summary>Whether the amount of an earlier correction ends, even without a new one.</summary>
    public bool ResetsAmount { get; init; }

    /// <inheritdoc cref="Correction.PayerMaximum"/>
    public Money? PayerMaximum { get; init; }

    /// <inheritdoc cref="Correction.PayerNetMaximum"/>
    public Money? PayerNetMaximum { get; init; }

    /// <summary>Replaces the owed amount by the list amount and the maximum that give it.</summary>
    public BillChanges Resolve(Money list, Money? most) => this with
    {
        Amount = list,
        PayerMaximum = most,
        PayerNetMaximum = most is null ? null : Owed,
        Owed = null,
    };
}

/// <summary>Carries out what staff decide about a session.</summary>
internal sealed class SessionReview(
    HandlerLedger ledger, TimeProvider wall, SessionBook book, SessionPricing pricing,
    RequestWriter requests, SessionBilling billing, Func<CpoSession, OwedAnswer?> findOwnOwed)
{
    /// <summary>Returns the last ledger time at which a roaming session can be billed.</summary>
    public Timestamp? DeadlineOf(CpoSession session) => session.IsOffLedger(ledger.Self)
        ? null
        : BillingPolicy.DeadlineOf(ledger.StateWith(session.Leg), session);

    /// <inheritdoc cref="SessionHold.DeadlineOf"/>
    public Timestamp? HoldDeadlineOf(CpoSession session) =>
        SessionHold.DeadlineOf(ledger.StateWith(session.Leg), ledger.Self, session);

    /// <summary>Returns the tariff's price if the session costs less, or else null.</summary>
    public Money? FindTariffCost(CpoSession session)
    {
        if (session is not { Most: not null, IsBillable: true, Offer: { } offer })
        {
            return null;
        }

        Money price = ReportPricing.Price(
            pricing.TariffOf(offer), session.TimeZone, SessionCosts.PeriodsOf(session));
        return price.Amount > session.Cost?.Amount ? price : null;
    }

    /// <summary>Returns what the real payer owes for a session with these values. Returns null
    /// without a payer, and if a plan may still be applied to it.</summary>
    public OwedAnswer? FindOwed(CpoSession session)
    {
        if ((session.Request?.Home ?? session.Home) is not { } home
            || (session.Request?.Amount ?? session.CappedCost) is not { } capped)
        {
            return null;
        }

        if (home == ledger.Self)
        {
            return session is { Request: null, Leg: null } ? findOwnOwed(session) : null;
        }

        return new(home.Value, Owe(capped), Owe(session.Request?.Amount ?? session.Cost!.Value));

        Money Owe(Money list) =>
            CorrectionPolicy.OwedByMember(ledger.State(), session, pricing, list);
    }

    /// <summary>Returns the values with which billing its cause would bill a session, or null.
    /// They come from that decision itself, so it accepts them.</summary>
    public BillProposalAnswer? Propose(CpoSession session)
    {
        if (session.MainCause is not { } cause || SessionHold.ProposeAmount(session) is null)
        {
            return null;
        }

        return Preview(session, null, null, null, cause) is { Why: null, Session: var billed }
            ? new(
                billed.Total.EnergyWh, billed.Corrected!.Amount, billed.CappedCost!.Value,
                FindOwed(billed))
            : null;
    }

    /// <summary>Bills a session. If it has a CDR, that is replaced.</summary>
    /// <param name="id">The session.</param>
    /// <param name="energyWh">The energy; default: the reported energy.</param>
    /// <param name="end">The end; default: the time of the last reading.</param>
    /// <param name="note">The reason, for the company's own records.</param>
    /// <param name="changes">Further corrections.</param>
    /// <param name="cause">For a decision about many sessions: the cause that this one must have.
    /// </param>
    public async Task<ReviewResult> BillAsync(
        Digest id, long? energyWh, Timestamp? end, string? note, BillChanges? changes = null,
        HoldCode? cause = null)
    {
        ReviewResult decided = await DecideAsync(id, note, cause, now =>
        {
            ReviewResult result = Preview(now, energyWh, end, changes, cause, note);
            return result with { Session = requests.WriteOffFirst(now, result.Session) };
        });
        return decided.Why is null && AsksOwnEmsp(decided.Session)
            ? new(await AwaitOwnEmspAsync(id), null)
            : decided;
    }

    /// <summary>Returns the result of <see cref="BillAsync"/>, and stores nothing.</summary>
    public ReviewResult Preview(
        CpoSession session, long? energyWh, Timestamp? end, BillChanges? changes, HoldCode? cause,
        string? note = null)
    {
        changes ??= new();
        if ((WhyNotNow(session, cause) ?? WhyUnchangeable(session)) is { } rejected)
        {
            return rejected;
        }

        if (cause is null)
        {
            return Bill(session, energyWh, end, changes, hasNote: note is not null);
        }

        if (session.Decided is not null || session.State == CpoState.WrittenOff)
        {
            return new(
                session, "it was decided before, so decide it separately",
                "Já houve uma decisão sobre a sessão. Decida-a separadamente.");
        }

        if (OtherCauses.Find(session, billing.ReadEnd(session), billing.ReadFacts(session))
            is { } other)
        {
            return new(
                session, $"a doubt remains, so decide it separately: {other}",
                "Ainda há uma dúvida sobre a sessão. Decida-a separadamente.");
        }

        // An eMSP that is asked can accept all the reported energy.
        if (changes is { Payer: null, Card: null })
        {
            energyWh ??= CorrectionPolicy.ProposeEnergy(ledger.State(), session, end);
        }

        Money? proposed = SessionHold.ProposeAmount(session);
        proposed = proposed == session.CappedCost ? session.Cost : proposed;
        ReviewResult result = Bill(session, energyWh, end, changes);
        return result.Why is null && result.Session.Cost?.Amount > proposed?.Amount
            ? Bill(session, energyWh, end, changes with { Amount = proposed, Owed = null })
            : result;
    }

    /// <summary>Gives up the money of a session. If it has a CDR, that is revoked.</summary>
    public Task<ReviewResult> WriteOffAsync(Digest id, string? note, HoldCode? cause = null) =>
        DecideAsync(id, note, cause, WriteOff);

    /// <summary>Takes a session off the review list, and leaves its CDR as it is.</summary>
    public Task<ReviewResult> DismissAsync(Digest id, string? note, HoldCode? cause = null) =>
        DecideAsync(id, note, cause, Dismiss);

    /// <summary>Stops a running session. The order is repeated until its station takes it.
    /// </summary>
    public Task<ReviewResult> StopAsync(Digest id, string? note, HoldCode? cause = null) =>
        DecideAsync(id, note, cause, Stop);

    /// <summary>Lists the decisions that a session allows now, by the names of their routes.
    /// </summary>
    public string[] ListActions(CpoSession session)
    {
        bool isVoid = session is { State: CpoState.WrittenOff, NextRequest: null };
        string?[] all =
        [
            Stop(session).Why is null ? "stop" : null,
            session.AllowsDecision ? "bill" : null,
            !isVoid && WriteOff(session).Why is null ? "write-off" : null,
            Dismiss(session).Why is null ? "dismiss" : null,
        ];
        return [.. all.OfType<string>()];
    }

    private static ReviewResult Stop(CpoSession session) =>
        session is { State: CpoState.Charging, Report.Reason: null }
            ? new(session with { Stop = SessionLifecycle.StoppedByStaff }, null)
            : new(session, "it has already ended", "A sessão já terminou.");

    private ReviewResult WriteOff(CpoSession session)
    {
        LedgerState state = ledger.StateWith(session.LedgerId);
        bool isLive = BillingPolicy.FindCdr(state, session).IsLive;
        ReviewResult? rejected = WhyUnchangeable(session);
        if (rejected is null && (isLive || session.State == CpoState.Billed))
        {
            rejected = WhyExpired(session) ?? WhyUnpaid(state, session);
        }

        return rejected ?? new(
            session.Apply(new CpoEvent.StaffWroteOff(isLive, billing.IsDuplicate(session))), null);
    }

    private ReviewResult Dismiss(CpoSession session)
    {
        if (!session.NeedsReview)
        {
            return new(session, "it does not need review", "A sessão não precisa de revisão.");
        }

        (Cdr? cdr, bool isLive) =
            BillingPolicy.FindCdr(ledger.StateWith(session.LedgerId), session);
        CpoSession dismissed = session.Apply(new CpoEvent.StaffDismissed(isLive ? cdr : null));
        return dismissed.NeedsReview
            ? new(
                session, "it is not billed yet. Bill it or write it off",
                "A sessão ainda não foi faturada. Fature-a ou cancele a cobrança.")
            : new(dismissed, null);
    }

    private static ReviewResult? WhyUnchangeable(CpoSession session) => session switch
    {
        { AllowsDecision: true } => null,
        { State: CpoState.Reserved } => new(
            session,
            "the ledger bills a reserved session. Dismiss it, or lower its CDR with "
            + "'tomada company credit-cdr'",
            "Uma sessão com reserva é faturada pela rede. Marque-a como revisada."),
        { State: CpoState.Charging } => new(
            session, "it is still running. Stop it first",
            "A sessão ainda está em andamento. Encerre-a primeiro."),
        _ => new(
            session, "it is on its way to the ledger. Try again when it has arrived",
            "A sessão está sendo enviada à rede. Tente novamente em instantes."),
    };

    private static ReviewResult? WhyUnpaid(LedgerState state, CpoSession session) =>
        BillingPolicy.FindUnpaidPeriod(state, session) is { } period
            ? new(
                session,
                $"{session.Home} has not paid period {period}, which includes its CDR, so you "
                + "would refund money that you never received. Leave the CDR until it is paid",
                $"{session.Home} não pagou o período {period}, que inclui este CDR. A baixa "
                + "devolveria um valor que você não recebeu.")
            : null;

    private ReviewResult? WhyNotNow(CpoSession session, HoldCode? cause)
    {
        if (ledger.Lacks(session.LedgerId))
        {
            return new(
                session, "the node is still fetching its archived CDR. Try again later",
                "O nó ainda está buscando o CDR arquivado. Tente novamente mais tarde.");
        }

        return cause is { } code && session.MainCause != code
            ? new(
                session, $"it is no longer in review for {HoldCause.NameOf(code)}",
                "A sessão não está mais em revisão por esse motivo.")
            : null;
    }

    private ReviewResult? WhyExpired(CpoSession session) =>
        DeadlineOf(session) is { } deadline && ledger.State().DecidedTime(ledger.Now()) > deadline
            ? new(
                session,
                $"its voucher expired at {deadline}. Settle it with {session.Home} directly",
                $"A autorização expirou em {deadline}. Acerte diretamente com {session.Home}.")
            : null;

    private ReviewResult Bill(
        CpoSession session, long? energyWh, Timestamp? end, BillChanges changes,
        bool hasNote = false)
    {
        LedgerState state = ledger.StateWith(session.LedgerId);
        Cdr? cdr = BillingPolicy.FindCdr(state, session).Cdr;
        bool isOwn = session.IsOffLedger(ledger.Self);
        bool hasValue = (energyWh, end, changes) != (null, null, new BillChanges());
        Correction? kept = CorrectionPolicy.FindKept(session, hasValue, hasNote);
        var (usualEnd, usualWh, _) = kept is null ? session.Last : session.Total;
        kept = changes.ResetsAmount ? new(kept?.Start) : kept;
        CpoSession billed = session.Apply(new CpoEvent.StaffBilled(isOwn)) with
        {
            Decided = new(end ?? usualEnd, energyWh ?? usualWh),
            Correction = new(
                changes.Start ?? kept?.Start, changes.Amount ?? kept?.Amount,
                BillsAllTime: changes.Amount is null ? kept?.BillsAllTime : null,
                PayerMaximum: changes.Amount is null ? kept?.PayerMaximum : changes.PayerMaximum,
                PayerNetMaximum:
                    changes.Amount is null ? kept?.PayerNetMaximum : changes.PayerNetMaximum),
            Attempt = (cdr?.Session.Attempt ?? 0) + 1,
        };
        if ((CorrectionPolicy.CheckRange(billed, ledger.Now())
            ?? CorrectionPolicy.CheckDuplicate(session, billed)) is { } range)
        {
            return Rejected(session, range);
        }

        if (billed.Attempt > SessionId.AttemptMax)
        {
            return new(
                session,
                $"it was already reported {SessionId.AttemptMax} times, which is the limit. Lower "
                + "its CDR with 'tomada company credit-cdr'",
                $"A sessão já foi enviada {SessionId.AttemptMax} vezes, que é o limite.");
        }

        billed = pricing.Limit(state, billed);
        if (changes.Owed is { } owed)
        {
            (Money list, Money? most, Objection? why) = FindListAmount(state, billed, owed);
            changes = changes.Resolve(list, most);
            return why is null ? Bill(session, energyWh, end, changes) : Rejected(session, why);
        }

        if (changes is not { Payer: null, Card: null })
        {
            (CpoSession? asking, Objection? why) = requests.Write(
                billed, CauseOf(session), changes, energyWh is not null, session);
            return why is null ? Ask(session, asking!) : Rejected(session, why);
        }

        billed = CorrectionPolicy.Price(billed, changes.Amount, pricing);
        Objection? objection = CorrectionPolicy.CheckCovered(state, billed)
            ?? CorrectionPolicy.CheckPrice(billed, energyWh is not null, changes.Amount);
        return objection is null ? Report(state, session, billed) : Rejected(session, objection);
    }

    /// <summary>Another payer can be asked only if the earlier one's CDR can be revoked.</summary>
    private ReviewResult Ask(CpoSession session, CpoSession asking) =>
        requests.WriteOffFirst(session, asking).State == CpoState.Revoking
        && WriteOff(session) is { Why: not null } stays
            ? stays
            : new(asking, null);

    private (Money List, Money? Maximum, Objection? Why) FindListAmount(
        LedgerState state, CpoSession billed, Money owed)
    {
        if (CorrectionPolicy.CheckCovered(state, billed) is { } uncovered)
        {
            return (owed, null, uncovered);
        }

        CpoSession full = PriceAt(owed with { Amount = Money.AmountMax }, null);
        if (FindOwed(full) is null)
        {
            return (owed, null, new(
                "its payer's price is not known yet. Give the list amount instead",
                "O preço do pagador ainda não é conhecido. Informe o valor de tabela."));
        }

        // The cap can still rise, and the payer must not owe more than the typed amount then.
        return CorrectionPolicy.FindListAmount(
            owed, full.Cost!.Value, (list, most) => FindOwed(PriceAt(list, most))!.Uncapped);

        CpoSession PriceAt(Money list, Money? most) => CorrectionPolicy.Price(
            billed with { Correction = new(billed.Correction!.Start, list, PayerMaximum: most) },
            list, pricing);
    }

    private ReviewResult Report(LedgerState state, CpoSession session, CpoSession billed)
    {
        (Cdr? cdr, bool isLive) = BillingPolicy.FindCdr(state, session);
        if (isLive && session.State == CpoState.Billed && cdr!.DriverTotal == billed.Cost
            && (billed.Period, billed.Total.EnergyWh) == (session.Period, session.Total.EnergyWh))
        {
            return new(
                session,
                $"it is already billed with {billed.Total.EnergyWh} Wh. Give other values",
                $"A sessão já foi faturada com {billed.Total.EnergyWh} Wh. Altere algum valor.");
        }

        return WhyExpired(session) ?? new(billed, null);
    }

    /// <summary>Returns what the eMSP's staff read about a request.</summary>
    private static string CauseOf(CpoSession session) => session switch
    {
        { Request.Why: { } earlier } => earlier,
        { State: CpoState.Billed } => "it replaces the CDR that this session has",
        { Review: { } why } when !session.HasCause(HoldCode.NotAccepted) => why,
        _ => "the operator's staff have reviewed the session again",
    };

    private static ReviewResult Rejected(CpoSession session, Objection objection) =>
        new(session, objection.Why, objection.Portuguese);

    private bool AsksOwnEmsp(CpoSession session) =>
        (session.Request ?? session.NextRequest)?.Home == ledger.Self;

    /// <summary>The own eMSP accepts by itself, so staff get the result and not the hold that
    /// precedes it.</summary>
    private async Task<CpoSession> AwaitOwnEmspAsync(Digest id)
    {
        Task late = Task.Delay(CpoLimits.CallTimeout, wall);
        while (true)
        {
            (CpoSession session, Task changed) = await book.WatchAsync(id);
            if (!AsksOwnEmsp(session) || await Task.WhenAny(late, changed) == late)
            {
                return session;
            }
        }
    }

    private async Task<ReviewResult> DecideAsync(
        Digest id, string? note, HoldCode? cause, Func<CpoSession, ReviewResult> decide)
    {
        ReviewResult? result = null;
        CpoSession? stored = await book.UpdateAsync(id, session =>
        {
            result = WhyNotNow(session!, cause) ?? decide(session!);
            return result.Why is null
                ? result.Session with { Note = note ?? result.Session.Note }
                : null;
        });
        return new ReviewResult(stored!, result?.Why, result?.Portuguese);
    }
}

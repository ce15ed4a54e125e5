using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// A CDR's life: issued by the rules, then accepted by its eMSP or at its deadline, or disputed.
/// Accepted amounts stand in the clearing accounts, all others in suspense, where nothing nets them
/// (I9).
/// </summary>
internal static class CdrRules
{
    /// <summary>Steps of work for an accepted CDR's postings and sums, besides its rows.</summary>
    private const int AcceptSteps = 20;

    /// <summary>What a completed session costs; pure, so that anybody recomputes it (I7).</summary>
    /// <param name="session">Completed, and longer than an instant.</param>
    /// <param name="request">Its leg, whose price cap binds the owner.</param>
    /// <param name="tariff">The content that the leg pinned.</param>
    /// <param name="issuedAt">Block time.</param>
    /// <param name="idlePermille">The rules' share of the cap for a car that stayed after its
    /// window; null when it did not, or when there is none.</param>
    public static Cdr Compute(
        Session session, LegRequest request, Tariff tariff, Timestamp issuedAt, int? idlePermille)
    {
        TimeWindow period = new(session.Start.At, session.LastAt);
        (ImmutableArray<CdrLine> lines, Money total) =
            TariffEngine.Price(tariff, period, session.EnergyWh, session.UnbilledMs ?? 0);

        // The session does not record whether its unbilled time was within the window.
        Money owed = OwedWith(unbilledMs: 0);
        if (session.UnbilledMs is { } ms && OwedWith(ms) is var less && less.Amount < owed.Amount)
        {
            owed = less;
        }

        return Make(session, request, lines, owed, issuedAt, idlePermille);

        Money OwedWith(long unbilledMs)
        {
            TimeWindow window = period with { Until = request.Window.Until };
            unbilledMs = Math.Min(unbilledMs, window.Until.UnixMs - window.From.UnixMs);
            Money inWindow = idlePermille is null
                ? total
                : TariffEngine.Price(tariff, window, session.EnergyWh, unbilledMs).Total;
            return Bounded(request, inWindow, total, idlePermille);
        }
    }

    /// <summary>The same by an OCPI tariff; its lines stand in the second record.</summary>
    /// <param name="session">Completed, and longer than an instant.</param>
    /// <param name="request">Its leg: window and cap.</param>
    /// <param name="tariff">The content that the leg pinned.</param>
    /// <param name="readings">What its station signed. Null for a session of a backend.</param>
    /// <param name="issuedAt">Block time.</param>
    /// <param name="idlePermille">As above.</param>
    public static (Cdr Cdr, CdrPrice Price) Compute(
        Session session,
        LegRequest request,
        OcpiTariff tariff,
        SessionReadings? readings,
        Timestamp issuedAt,
        int? idlePermille)
    {
        SessionPrice price = OcpiPricing.Price(tariff, EndingBy(session.LastAt));
        Money total = price.AfterTaxes;
        Money inWindow = idlePermille is null
            ? total
            : OcpiPricing.Price(tariff, EndingBy(request.Window.Until)).AfterTaxes;
        Money owed = Bounded(request, inWindow, total, idlePermille);
        return (
            Make(session, request, [], owed, issuedAt, idlePermille),
            CdrPrice.Of(session.Id, price));

        PricedSession EndingBy(Timestamp end) =>
            session.Backend?.Priced(session, request.Window, end)
            ?? readings!.EndingBy(end).Priced(request.Window);
    }

    /// <summary>The most that a session may cost whose car stayed, or not.</summary>
    public static Money MostOf(LegRequest request, int? idlePermille) => new(
        request.PriceCap.Amount + (long)TariffEngine.HalfEven(
            (Int128)request.PriceCap.Amount * (idlePermille ?? 0), 1_000),
        request.PriceCap.Currency);

    /// <summary>
    /// The price cap bounds what the window cost. What the time after it cost has a bound of its
    /// own: within the cap it would be free for whoever had charged much, and without a bound an
    /// owner could let a session run on at the home company's expense. A tariff's steps may make a
    /// session that ends with the window dearer than the whole one: no more than this is owed.
    /// </summary>
    private static Money Bounded(
        LegRequest request, Money inWindow, Money total, int? idlePermille)
    {
        Money cap = request.PriceCap;
        long within = Math.Min(inWindow.Amount, total.Amount);
        long idle = Math.Min(
            total.Amount - within, MostOf(request, idlePermille).Amount - cap.Amount);
        return total with { Amount = Math.Min(within, cap.Amount) + idle };
    }

    private static Cdr Make(
        Session session,
        LegRequest request,
        ImmutableArray<CdrLine> lines,
        Money total,
        Timestamp issuedAt,
        int? idlePermille)
    {
        Invariant.Require(
            total.Currency == request.PriceCap.Currency, "a leg's cap has its tariff's currency");
        return new Cdr(
            session.Id,
            session.Home,
            session.Evse,
            request.Tariff,
            new TimeWindow(session.Start.At, session.LastAt),
            session.EnergyWh,
            lines,
            total with { Amount = Math.Min(total.Amount, (session.Backend?.Most ?? total).Amount) },
            CdrState.Issued,
            issuedAt,
            AcknowledgedAt: null,
            SettledIn: null,
            idlePermille,
            SignedData: session.SignedData);
    }

    /// <summary>Prices a completed session: the owner is owed in suspense.</summary>
    public static void Issue(Working state, Session session)
    {
        Invariant.Require(!state.Cdrs.Contains(session.Id), $"I6 session {session.Id} has one CDR");
        (Cdr cdr, CdrPrice? price) = Price(state, session);
        Issue(state, cdr, price);
    }

    /// <summary>Returns the CDR that a completed session gets under the current rules.</summary>
    public static (Cdr Cdr, CdrPrice? Price) Price(Working state, Session session)
    {
        LegRequest request = TripRules.FindLeg(state, session.Id.Leg)!.Request;
        int? idlePermille =
            session.LastAt > request.Window.Until ? state.Rules.IdleCapPermille : null;
        Cdr cdr;
        CdrPrice? price = null;
        if (state.OcpiTariffs.TryGet(request.Tariff, out OcpiTariff? tariff))
        {
            state.Of(Tables.Readings).TryGet(session.Id, out SessionReadings? readings);
            (cdr, price) =
                Compute(session, request, tariff, readings, state.Time, idlePermille);
        }
        else
        {
            cdr = Compute(
                session, request, state.Tariffs.Get(request.Tariff), state.Time, idlePermille);
        }

        bool isReversed = ReverseCharging.Applies(state.Rules, cdr.Home, cdr.Owner);
        return (ReverseCharging.Apply(cdr, price, isReversed), price);
    }

    /// <summary>Stores a new CDR, starts its acceptance time and posts its amount.</summary>
    public static void Issue(Working state, Cdr cdr, CdrPrice? price)
    {
        cdr = cdr with { ExceededPowerW = EnergyCheck.ExceededPowerW(state, cdr) };
        state.Cdrs.Put(cdr.Session, cdr);
        state.Emit(new CdrIssued(cdr));
        if (price is not null)
        {
            state.Of(Tables.CdrPrices).Put(cdr.Session, price);
            state.Emit(new CdrPriced(price));
        }

        if (state.Edition.StartsAcceptanceAtIssue)
        {
            AcceptAt(state, cdr.Session, AcceptanceEnd(state));
        }
        else
        {
            state.Of(Tables.UndatedCdrs).Put(cdr.Session, true);
        }

        Debts.Add(state, PeriodRules.ClaimOf(cdr));
        Post(state, cdr, new Posting(
            Books.Of(cdr.Owner, AccountKind.Suspense, cdr.Total),
            Books.Of(cdr.Home, AccountKind.Suspense, cdr.Total),
            cdr.Total));
    }

    public static Outcome Apply(Working state, TransactionContext context, AcknowledgeCdr body)
    {
        if (Refuse(state, context, body.Session, CdrState.Issued) is { } refusal)
        {
            return refusal;
        }

        state.Cdrs.Put(body.Session, state.Cdrs.Get(body.Session) with
        {
            State = CdrState.Acknowledged,
            AcknowledgedAt = state.Time,
        });
        if (state.Of(Tables.UndatedCdrs).Contains(body.Session))
        {
            state.Of(Tables.UndatedCdrs).Remove(body.Session);
            AcceptAt(state, body.Session, state.Edition.StartsAcceptanceAtIssue
                ? UndatedCdrs.DeadlineOf(state)
                : AcceptanceEnd(state));
        }

        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, AcceptCdr body)
    {
        if (Refuse(state, context, body.Session, CdrState.Acknowledged) is { } refusal)
        {
            return refusal;
        }

        Accept(state, body.Session);
        return Outcome.Applied;
    }

    /// <summary>
    /// By the home company's word, by its silence, or because its dispute came to nothing: the
    /// amount can be netted.
    /// </summary>
    public static void Accept(Working state, SessionId id)
    {
        Cdr cdr = state.Cdrs.Get(id);
        Invariant.Require(
            cdr.State is CdrState.Issued or CdrState.Acknowledged or CdrState.Disputed,
            $"CDR {id} is accepted once");
        state.Work.Add(AcceptSteps);
        ClearDeadline(state, cdr);
        int? dueIn = state.Edition.NamesPeriodAtAcceptance && !Replacements.MayBeHeld(state, id)
            ? DueCdrs.Add(state, PeriodRules.ClaimOf(cdr))
            : null;
        state.Cdrs.Put(id, cdr with
        {
            State = CdrState.Accepted,
            AcceptedAt = state.Edition.NetsInSteps ? state.Time : null,
            DueIn = dueIn,
        });
        if (dueIn is null)
        {
            state.Of(Tables.AcceptedCdrs).Put(id, true);
        }

        state.Emit(new CdrAccepted(id, dueIn));
        Move(state, cdr, AccountKind.Suspense, AccountKind.Clearing);
    }

    /// <summary>Nothing nets the CDR while it is disputed; what was netted stays so.</summary>
    public static void Suspend(Working state, SessionId id)
    {
        Cdr cdr = Standing(state, state.Cdrs.Get(id));
        if (cdr.State == CdrState.Settled)
        {
            return;
        }

        if (cdr.DueIn is not null)
        {
            DueCdrs.Remove(state, PeriodRules.ClaimOf(cdr));
        }

        if (cdr.State == CdrState.Accepted)
        {
            state.Of(Tables.AcceptedCdrs).Remove(cdr.Session);
            Move(state, cdr, AccountKind.Clearing, AccountKind.Suspense);
        }

        ClearDeadline(state, cdr);
        state.Cdrs.Put(cdr.Session, cdr with
        {
            State = CdrState.Disputed,
            AcknowledgedAt = cdr.AcknowledgedAt ?? state.Time,
            AcceptedAt = null,
            DueIn = null,
        });
    }

    /// <summary>The row as it stands now: settled when the period that it names is over.</summary>
    public static Cdr Standing(Working state, Cdr row) => row.StandingIn(DueCdrs.OpenNumber(state));

    /// <summary>Why the sender has no say about a CDR; null for its home company.</summary>
    public static Outcome? Refuse(
        Working state, TransactionContext context, SessionId id, out Cdr? cdr)
    {
        cdr = state.Cdrs.TryGet(id, out Cdr? row) ? Standing(state, row) : null;
        return cdr is null
            ? Outcome.Refused(ReasonCode.NoCdr)
            : cdr.Home != context.Sender
            ? Outcome.Refused(ReasonCode.CdrOfOther, cdr.Home)
            : null;
    }

    private static Outcome? Refuse(
        Working state, TransactionContext context, SessionId id, CdrState needed)
    {
        if (Refuse(state, context, id, out Cdr? cdr) is { } refusal)
        {
            return refusal;
        }

        return cdr!.State == needed
            ? null
            : Outcome.Refused(ReasonCode.CdrInOtherState, cdr.State.ToString(), needed.ToString());
    }

    private static Timestamp AcceptanceEnd(Working state) =>
        new(state.Time.UnixMs + state.Rules.AcceptanceMs);

    private static void AcceptAt(Working state, SessionId id, Timestamp at) =>
        Deadlines.Set(state, DeadlineKind.CdrSilence, id.ToString(), at);

    private static void ClearDeadline(Working state, Cdr cdr)
    {
        Deadlines.Clear(state, DeadlineKind.CdrSilence, cdr.Session.ToString());
        if (cdr.State == CdrState.Issued)
        {
            state.Of(Tables.UndatedCdrs).Remove(cdr.Session);
        }
    }

    private static void Move(Working state, Cdr cdr, AccountKind from, AccountKind to) => Post(
        state,
        cdr,
        new Posting(
            Books.Of(cdr.Owner, to, cdr.Total), Books.Of(cdr.Owner, from, cdr.Total), cdr.Total),
        new Posting(
            Books.Of(cdr.Home, from, cdr.Total), Books.Of(cdr.Home, to, cdr.Total), cdr.Total));

    // Nothing moves for a free session, nor when a company charges at its own EVSE.
    private static void Post(Working state, Cdr cdr, params ImmutableArray<Posting> postings)
    {
        if (Books.Moves(cdr))
        {
            state.Post(postings);
        }
    }
}

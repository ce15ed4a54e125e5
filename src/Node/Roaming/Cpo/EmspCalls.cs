using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Calls the eMSP of a session, and stores what it responds.</summary>
internal sealed class EmspCalls(
    HandlerLedger ledger, IPeerCalls calls, TimeProvider wall, SessionBook book,
    SessionPricing pricing, VoucherChecks checks)
{
    // One eMSP that does not respond must not delay the calls to another.
    private readonly ConcurrentDictionary<CompanyId, SemaphoreSlim> _slots = [];
    private readonly HolderFinder _holders = new(ledger, calls);

    /// <summary>Requests the voucher of a session that was authorized offline.</summary>
    /// <returns>The updated session, or null if the request must be repeated.</returns>
    public async Task<CpoSession?> RequestVoucherAsync(CpoSession session, CancellationToken ct)
    {
        Grant grant = session.Grant!;
        ReportRequest report = session.Report;
        if (ledger.State().TimeLessOutages(ledger.Now()) > grant.ReportBy)
        {
            string last = session.EmspWait ?? "no response";
            return await RejectAsync(session, $"{grant.Home} never signed for it: {last}");
        }

        AuthorizeResult? result = await AuthorizeAsync(session, ct);
        if (result is null or { IsTemporary: true })
        {
            if (result?.Why is { } cause)
            {
                await book.ApplyAsync(session.Id, _ => new CpoEvent.EmspDeferred(cause));
            }

            return null;
        }

        if (result.Voucher is not { } voucher)
        {
            string why = result.Why ?? "it sent no voucher";
            return await RejectAsync(session, $"{grant.Home} rejected the card: {why}");
        }

        // An eMSP that does not know the tariff of the start signs for today's.
        LedgerState state = ledger.State();
        if (!grant.Offers.All(each => voucher.Voucher.Tariffs.Contains(each.Tariff))
            && pricing.Pin(state, report.Evse) is { IsEmpty: false } current)
        {
            grant = grant with { Offers = current, StartOffer = session.Offer };
        }

        if (checks.WhyNot(state, grant, voucher, report.StartedAt) is { } wrong)
        {
            // One of the two nodes may be behind on the ledger, so the next voucher can be valid.
            checks.LogInvalid(grant.Home, wrong);
            return null;
        }

        grant = grant with { Voucher = voucher, Alias = null, IsLate = true };
        string? noCredit = WhyNoCredit(session, grant);
        return await book.UpdateAsync(session.Id, now => pricing.Priced(EndWait(now!) with
        {
            Grant = grant,
            Offer = Offer.Pick(grant.Offers, report.Evse, now!.Report.Connector),
            Stop = now.Stop ?? noCredit,
        }));
    }

    /// <summary>Asks whether the eMSP's staff have accepted a session, and bills it if so.
    /// </summary>
    /// <returns>False if the call must be repeated.</returns>
    public async Task<bool> AskStaffAsync(CpoSession session, CancellationToken ct)
    {
        PaymentRequest request = session.Request!;
        AuthorizeResult? result = await CallAsync(request.Home, RoamingCalls.Request, request, ct);
        LedgerState state = ledger.StateWith(session.LedgerId);
        Grant grant = new(
            request.Authorization, request.Home, [request.Offer], request.TimeZone,
            request.Period.Until, result?.Voucher);
        string? why = result switch
        {
            { Voucher: { } given } => checks.WhyNot(state, grant, given, request.Period.From),
            { IsTemporary: not true } => result.Why ?? "it sent no voucher",
            _ when state.TimeLessOutages(ledger.Now())
                > CorrectionPolicy.DeadlineOf(state, request.Period.From) => "it is too late",
            _ => null,
        };
        if (why is null && grant.Voucher is null)
        {
            return false;
        }

        await book.UpdateAsync(session.Id, now => now!.Request?.Hash() == request.Hash()
            ? pricing.Priced(now.Apply(why is null
                ? new CpoEvent.RequestAccepted(state, ledger.Self, grant)
                : new CpoEvent.RequestRejected(why)))
            : null);
        return true;
    }

    /// <summary>Puts an ended session under its standing voucher if that is due.</summary>
    public async Task<bool> TryAdoptStandingAsync(CpoSession session)
    {
        if (StandingPolicy.AdoptIfDue(
            ledger.StateWith(session.LedgerId), session, pricing, ledger.Now()) is not { } next)
        {
            return false;
        }

        await book.UpdateAsync(
            session.Id, now => ReferenceEquals(now, session) ? EndWait(next) : null);
        return true;
    }

    /// <summary>Names the card of a session that a standing voucher pays for.</summary>
    /// <returns>False if the call must be repeated.</returns>
    public async Task<bool> SendCardAsync(CpoSession session, CancellationToken ct)
    {
        if (await AuthorizeAsync(session, ct) is null or { IsTemporary: true })
        {
            return false;
        }

        await book.UpdateAsync(
            session.Id, now => now! with { Grant = now.Grant! with { Alias = null } });
        return true;
    }

    /// <summary>Sends a session's progress, and takes a higher cap or an order to stop.</summary>
    /// <param name="session">A session with a voucher or a reservation.</param>
    /// <param name="needed">The cost that the cap should cover soon.</param>
    /// <param name="ct">Canceled when the node stops.</param>
    /// <returns>The updated session, or null if the eMSP did not respond.</returns>
    public async Task<CpoSession?> SendProgressAsync(
        CpoSession session, Money? needed, CancellationToken ct)
    {
        ReportRequest report = session.Report;
        bool isEnded = session.State != CpoState.Charging;
        bool isVoid = session.State is CpoState.Revoking or CpoState.WrittenOff;
        Money cost = isVoid ? Money.Zero(session.Cost!.Value.Currency) : session.Cost!.Value;
        CdrDetails details = session.Backend?.Terms?.Details ?? new(report.Connector);
        ProgressCall call = new(
            session.Grant?.Id, session.Leg, report.Evse, session.Start, session.Readings()[^1].At,
            session.Total.EnergyWh, cost, isEnded, isEnded ? null : report.PowerW,
            report.SocPermille, needed, details);
        if (await CallAsync(session.Home!.Value, RoamingCalls.Progress, call, ct) is not { } result)
        {
            return null;
        }

        await NoteHolderAsync(session, ct);
        SignedVoucher? higher = session.Leg is null ? Higher(session, result.Voucher) : null;
        string? noCredit =
            higher is null ? null : WhyNoCredit(session, session.Grant! with { Voucher = higher });
        return await book.UpdateAsync(session.Id, now =>
        {
            CpoSession next = now! with
            {
                Grant = higher is null ? now.Grant : now.Grant!.Raise(higher, now.Cost),
                Stop = isEnded ? now.Stop : now.Stop ?? result.Stop ?? noCredit,
            };
            bool isShort = isEnded && result.Voucher is not null && next.CappedCost != next.Cost
                && next is { Decided: null, HasAgreedCap: false };
            next = isShort && result.Stop is { } why
                ? next.Apply(new CpoEvent.EmspDeferred(why))
                : EndWait(next);
            return next == now ? null : next;
        });
    }

    public async Task<TReply?> CallAsync<TRequest, TReply>(
        CompanyId home, PeerCall<TRequest, TReply> call, TRequest request, CancellationToken ct)
        where TRequest : class
        where TReply : class
    {
        SemaphoreSlim slots = _slots.GetOrAdd(home, _ => new SemaphoreSlim(CpoLimits.CallsMax));
        using CancellationTokenSource late = new(CpoLimits.CallTimeout, wall);
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(ct, late.Token);
        try
        {
            await slots.WaitAsync(either.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }

        try
        {
            return await calls.CallAsync(home, call, request, CpoLimits.CallTimeout, ct);
        }
        finally
        {
            slots.Release();
        }
    }

    /// <summary>The eMSP may have been unreachable at the start, or the driver reserved later.
    /// </summary>
    private async Task NoteHolderAsync(CpoSession session, CancellationToken ct)
    {
        if (session.Grant is not { } grant)
        {
            return;
        }

        Grant asked = await _holders.AskAsync(grant, session.Start, CpoLimits.CallTimeout, ct);
        if (asked == grant)
        {
            return;
        }

        await book.UpdateAsync(session.Id, now => now?.Grant?.Id == grant.Id
            ? now with
            {
                Grant = now.Grant with { InPlaceOf = asked.InPlaceOf, NotHeld = asked.NotHeld },
            }
            : null);
    }

    private static CpoSession EndWait(CpoSession session) =>
        session.Apply(new CpoEvent.WaitEnded());

    /// <summary>
    /// Checks the credit for a running session's new cap. The voucher is kept even without credit,
    /// because it pays for the energy until the stop.
    /// </summary>
    private string? WhyNoCredit(CpoSession session, Grant grant) =>
        session is { State: CpoState.Charging, Report.Reason: null }
            ? checks.WhyNoCredit(ledger.State(), grant, session.Cost?.Amount ?? 0)
            : null;

    private Task<AuthorizeResult?> AuthorizeAsync(CpoSession session, CancellationToken ct)
    {
        (Grant grant, ReportRequest report) = (session.Grant!, session.Report);
        return CallAsync(
            grant.Home, RoamingCalls.Authorize,
            new(grant.Id, grant.Alias!, [report.Evse], report.StartedAt, IsAdHoc: true), ct);
    }

    private SignedVoucher? Higher(CpoSession session, SignedVoucher? offered)
    {
        Voucher held = session.Voucher!;
        if (offered is null
            || !StandingPolicy.IsBetter(ledger.StateWith(held.Leg), session, offered.Voucher))
        {
            return null;
        }

        string? why = held.Standing is null && offered.Voucher.ReportBy < held.ReportBy
            ? "the voucher with the higher cap expires earlier"
            : checks.WhyNot(ledger.State(), session.Grant!, offered, session.Start);
        if (why is not null)
        {
            checks.LogInvalid(held.Home, why);
        }

        return why is null ? offered : null;
    }

    private Task<CpoSession?> RejectAsync(CpoSession session, string why) => book.UpdateAsync(
        session.Id,
        now =>
        {
            CpoSession rejected = now! with
            {
                Grant = now.Grant! with { Alias = null, RejectedAlias = now.Grant.Alias },
                Stop = OrderResult.Brief(why),
            };
            if (StandingPolicy.Adopt(ledger.State(), rejected, pricing) is { } covered)
            {
                return EndWait(covered);
            }

            HoldCause cause = new(HoldCode.NoPayer, Detail: why);
            return rejected.Apply(new CpoEvent.Blocked(cause));
        });
}

using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>A CPO's request as the eMSP's staff see it.</summary>
/// <param name="Id">The request's hash.</param>
/// <param name="Request">Its terms.</param>
/// <param name="Card">The card, if the CPO named one of this company's.</param>
/// <param name="Driver">The driver, if known.</param>
/// <param name="Backend">The token, if the card is a backend's.</param>
internal sealed record WaitingRequest(
    Digest Id, PaymentRequest Request, CardUse? Card, string? Driver, BackendUse? Backend);

/// <summary>
/// The sessions that CPOs ask this company's staff to accept. A CPO repeats its request until it
/// has the decision, so only an acceptance is stored. It is safe on any thread.
/// </summary>
internal sealed class PaymentRequests(
    HandlerLedger ledger, ICards cards, EmspStore store, VoucherIssuer issuer, SpendingGuard guard,
    BackendSessions backends, RetailPlans plans, OutsideParties outside, TimeProvider wall)
{
    private static readonly AuthorizeResult s_waiting =
        new(null, null, "its staff have not decided", IsTemporary: true);

    private readonly Lock _gate = new();
    private readonly Dictionary<Digest, Entry> _entries = [];

    /// <summary>Lists the undecided requests, the oldest first.</summary>
    public List<WaitingRequest> List()
    {
        lock (_gate)
        {
            return
            [
                .. _entries.Values.Where(each => each.Decision is null && !IsWithdrawn(each))
                    .Select(each => each.Waiting)
                    .OrderBy(each => (each.Request.AskedAt, each.Id)),
            ];
        }
    }

    /// <summary>Handles a CPO's call.</summary>
    public async Task<AuthorizeResult> ReceiveAsync(
        CompanyId owner, PaymentRequest request, CancellationToken ct)
    {
        if (WhyInvalid(owner, request) is { } why)
        {
            return new(null, null, why);
        }

        Digest id = request.Hash();
        LegId leg = Voucher.LegOf(ledger.Self, owner, request.Authorization);
        DriverSession? known = store.Read(rows => rows.Find(leg));
        if (known?.AcceptedRequest == id)
        {
            return new(known.Voucher, null, null);
        }

        OwnCard? card = request.Alias is null ? null : cards.Resolve(owner, request.Alias);
        BackendVerdict? token = card is null ? null : await backends.DecideAsync(
            owner,
            new(request.Authorization, request.Alias!, [request.Offer.Evse], request.Period.From),
            ct).ConfigureAwait(false);
        if (token is { IsTemporary: true })
        {
            return s_waiting;
        }

        if (card is { IsOutside: true } && !IsEnabled(token?.Use, request.Period.From))
        {
            return new(null, null, OutsideParty.NotEnabled);
        }

        WaitingRequest waiting = known is { Card: not null } or { Driver: not null }
            ? new(id, request, known.Card, known.Driver, known.Backend)
            : new(
                id, request, card is null ? null : new CardUse(card.Number, request.Alias!),
                token?.Use?.Driver ?? card?.Driver, token?.Use);
        return owner == ledger.Self
            ? new(await SignAsync(waiting).ConfigureAwait(false), null, null)
            : Note(waiting);
    }

    /// <summary>Signs a voucher for exactly the request. Returns false if it does not wait.
    /// </summary>
    public async Task<bool> AcceptAsync(WaitingRequest waiting)
    {
        // The CPO gets the voucher from the database, once it is on disk.
        if (!TryDecide(waiting.Id, s_waiting))
        {
            return false;
        }

        await SignAsync(waiting).ConfigureAwait(false);
        return true;
    }

    /// <summary>Removes an erased driver, whom an acceptance would otherwise store again.</summary>
    public void Forget(string driver)
    {
        lock (_gate)
        {
            foreach (Entry each in _entries.Values.Where(x => x.Waiting.Driver == driver).ToList())
            {
                WaitingRequest unnamed = each.Waiting with { Driver = null };
                _entries[unnamed.Id] = each with { Waiting = unnamed };
            }
        }
    }

    /// <summary>Rejects a request with a reason for the CPO. Returns false if it does not wait.
    /// </summary>
    public bool Reject(WaitingRequest waiting, string? why) => TryDecide(
        waiting.Id,
        new(null, null, string.IsNullOrEmpty(why) ? "it gave no reason" : OrderResult.Brief(why)));

    public IEnumerable<HealthFinding> CheckHealth() =>
        from each in List()
        group each by each.Request.Location.Company into some
        select new HealthFinding(
            HealthCodes.SessionRequested, some.Key.ToString(),
            $"{some.Key} asks you to accept sessions that no voucher covers ({some.Count()} "
            + "waiting). Run 'tomada session requests'.");

    private string? WhyInvalid(CompanyId owner, PaymentRequest request)
    {
        if (request.Home != ledger.Self || request.Location.Company != owner
            || request.Offer.Evse.Company != owner)
        {
            return "the request is for other companies";
        }

        if (request.Period.Until
            > ledger.Now().Plus(ChargingLimits.ClockAheadMax * ledger.State().Clock.Factor))
        {
            return $"its end {request.Period.Until} is in the future";
        }

        return request.Amount.Amount is < 0 or > VoucherLimits.CapMax
            || !request.Tariff.Matches(request.Offer.Tariff)
            || request.Amount.Currency != request.Tariff.Currency
            ? $"its amount {request.Amount} or its tariff is invalid"
            : null;
    }

    private bool IsEnabled(BackendUse? use, Timestamp start) => use is { Payer: { } payer }
        && store.Read(rows => rows.Parties.Find(use.Connection, payer))?.PaysFor(start) == true;

    private bool IsWithdrawn(Entry entry) =>
        wall.GetElapsedTime(entry.HeardAt) > EmspLimits.RequestKept;

    private AuthorizeResult Note(WaitingRequest waiting)
    {
        CompanyId owner = waiting.Request.Location.Company;
        lock (_gate)
        {
            if (_entries.TryGetValue(waiting.Id, out Entry? known))
            {
                _entries[waiting.Id] = known with { HeardAt = wall.GetTimestamp() };
                return known.Decision ?? s_waiting;
            }

            // A new request for a session replaces the earlier one.
            Entry[] own = [.. _entries.Values.Where(x => x.Owner == owner)];
            int removed = own
                .Where(x => IsWithdrawn(x)
                    || x.Waiting.Request.Authorization == waiting.Request.Authorization)
                .Count(x => _entries.Remove(x.Waiting.Id));
            if (own.Length - removed < EmspLimits.RequestsPerCpoMax)
            {
                _entries[waiting.Id] = new Entry(owner, waiting, wall.GetTimestamp());
            }

            return s_waiting;
        }
    }

    private bool TryDecide(Digest id, AuthorizeResult decision)
    {
        lock (_gate)
        {
            if (_entries.GetValueOrDefault(id) is not { Decision: null } entry)
            {
                return false;
            }

            _entries[id] = entry with { Decision = decision };
            return true;
        }
    }

    // It cannot be canceled, because the request already counts as decided.
    private Task<SignedVoucher> SignAsync(WaitingRequest waiting) =>
        store.WriteAsync(rows => Sign(rows, Refresh(waiting)), CancellationToken.None);

    // The driver may have been erased since the caller read the request.
    private WaitingRequest Refresh(WaitingRequest waiting)
    {
        lock (_gate)
        {
            return _entries.GetValueOrDefault(waiting.Id)?.Waiting ?? waiting;
        }
    }

    private SignedVoucher Sign(SessionRows rows, WaitingRequest waiting)
    {
        (PaymentRequest request, Timestamp now) = (waiting.Request, ledger.Now());
        (Timestamp start, Timestamp end) = request.Period;
        Voucher voucher = new(
            request.Authorization, ledger.Self, request.Location, request.TimeZone,
            [request.Offer.Tariff], new TimeWindow(start, new Timestamp(start.UnixMs + 1)),
            request.Amount, now, Vouchers.ReportBy(ledger.State().Rules, now));
        DriverSession? known = rows.Find(voucher.Leg);
        Voucher? earlier = known?.Voucher?.Voucher;

        // All vouchers with one ID expire together, so that the ledger bills only one of them.
        voucher = voucher with { ReportBy = earlier?.ReportBy ?? voucher.ReportBy };
        SignedVoucher signed = issuer.SignVoucher(voucher);
        guard.Count(rows, voucher, earlier?.Standing is null ? earlier?.Cap : null);
        rows.KeepTariff(request.Offer.Tariff, request.Tariff);

        // Staff have accepted the energy, so the node must not dispute it.
        long powerW = Math.Max(
            request.EnergyWh * TimeSpan.MillisecondsPerHour / (end.UnixMs - start.UnixMs),
            Math.Max(known?.PowerW ?? 0, EnergyCheck.PowerOf(ledger.State(), request.Offer.Evse)));
        ProgressCall final = new(
            voucher.Id, null, request.Offer.Evse, start, end, request.EnergyWh, request.Amount,
            IsEnded: true, null, null);
        DriverSession session = new(
            voucher.Leg, [request.Offer.Evse], (int)Math.Clamp(powerW, 1, LedgerLimits.PowerWMax),
            now, signed, waiting.Card, final, Cdr: known?.Cdr,
            Backend: outside.AddTreatment(rows, waiting.Backend, known?.Backend),
            AcceptedRequest: waiting.Id)
        {
            Driver = waiting.Driver,
            Plan = known is { IsAuthorizedHere: true } || waiting.Backend is { Payer: null }
                ? known?.Plan
                : FindPlan(rows.Plans, waiting, start)
                    ?.Pin(ledger.State(), [(request.Offer.Evse, request.Amount.Currency)]),
        };
        rows.Put(plans.Reprice(rows, session), now);
        return signed;
    }

    private static RetailPlan? FindPlan(PlanRows rows, WaitingRequest waiting, Timestamp start) =>
        waiting.Backend is { Payer: { } payer } use
            ? rows.FindOutside(use.Connection, payer, start)
            : rows.Find(waiting.Driver, waiting.Card?.Number, start);

    private sealed record Entry(
        CompanyId Owner, WaitingRequest Waiting, long HeardAt, AuthorizeResult? Decision = null);
}

using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>The session that a voucher is requested for.</summary>
/// <param name="Id">The voucher's id.</param>
/// <param name="Evses">The EVSEs at which it may start, all on the ledger at one location.</param>
/// <param name="Driver">The driver, if known.</param>
/// <param name="Card">The card, if one was presented.</param>
/// <param name="StartedAt">Present if the session has already started.</param>
/// <param name="Request">The driver's request, for a remote start.</param>
/// <param name="Quote">The terms that the driver accepted, if any.</param>
/// <param name="Backend">The token, if the driver is a backend's customer.</param>
/// <param name="Stop">Present if the session is paid for, but must stop now.</param>
/// <param name="HasHappened">True if it is too late to keep the session from charging.</param>
/// <param name="Plan">The retail plan of the quote, if any.</param>
internal sealed record VoucherRequest(
    Digest Id, ImmutableArray<EvseId> Evses, string? Driver, CardUse? Card = null,
    Timestamp? StartedAt = null, string? Request = null, Quote? Quote = null,
    BackendUse? Backend = null, string? Stop = null, bool HasHappened = false,
    PinnedPlan? Plan = null);

/// <summary>Decides who may charge, and signs vouchers. It runs inside the store's writes.
/// </summary>
internal sealed class VoucherIssuer(
    HandlerLedger ledger, ICards cards, SignMessage sign, DueLegs dueLegs,
    SpendingGuard guard, RetailPlans plans, OutsideParties outside, Func<bool> areCardsHeld,
    int unbilledPerCpoMax)
{
    public const string CardInvalid = "the card is blocked or has expired";

    // The CPO reads this, so it does not mention the plan.
    public const string TooExpensive = "the driver's provider does not accept this price per kWh";

    private const string CardsHeld =
        "the card's provider was restored from a backup and has not confirmed its cards yet";

    private readonly RecordQuota _unbilled = new(unbilledPerCpoMax);

    private CompanyId Self => ledger.Self;

    public SignedVoucher SignVoucher(Voucher voucher) =>
        new(voucher, sign(voucher.SignedMessage(ledger.State().Network)));

    /// <summary>Returns whether a wall time, if there is one, is over at a ledger time.</summary>
    public bool HasPassed(DateTimeOffset? wall, Timestamp at) =>
        wall?.ToUnixTimeMilliseconds() <= ledger.State().Clock.ToWall(at).UnixMs;

    /// <summary>Handles a CPO's request to pay for a card.</summary>
    public AuthorizeResult Authorize(
        SessionRows rows, CompanyId owner, AuthorizeCall call, BackendVerdict? backend)
    {
        LedgerState state = ledger.State();
        Timestamp now = ledger.Now();
        if (RejectPlace(state, rows, owner, call) is { } misplaced)
        {
            return misplaced;
        }

        DriverSession? known = rows.Find(Voucher.LegOf(Self, owner, call.Authorization));
        if (known is { IsOnlyStanding: false } && known.Card?.Alias != call.Alias)
        {
            return Rejected("the authorization id belongs to another session");
        }

        if (known is { Voucher: { } signed, IsOnlyStanding: false }
            && IsRepeated(state, rows, known, call))
        {
            return new AuthorizeResult(signed, null, null);
        }

        if (areCardsHeld())
        {
            // Temporary, so that a session that began offline is billed after the confirmation.
            return Rejected(CardsHeld) with { IsTemporary = true };
        }

        if (cards.Resolve(owner, call.Alias) is not { } card
            || (card.IsOutside && backend is null or { Use: null, Why: null }))
        {
            return Rejected("the card is unknown to its provider");
        }

        if (WhyNot(state, owner, card, call.StartedAt, now) is { } why)
        {
            return Rejected(why);
        }

        // The CPO may start a whitelisted card by itself, so the energy until the stop is owed.
        bool isOwed = call.StartedAt is { } start && IsWhitelisted(card, start);
        if (backend is { Why: { } denied } && (backend.IsTemporary || !isOwed))
        {
            return Rejected(denied) with { IsTemporary = backend.IsTemporary ? true : null };
        }

        VoucherRequest request = new(
            call.Authorization, call.Evses, backend?.Use?.Driver ?? card.Driver,
            new CardUse(card.Number, call.Alias), call.StartedAt, Backend: backend?.Use,
            Stop: backend?.Why,
            HasHappened: call.IsAdHoc == true || IsOffline(state, call.StartedAt ?? now, now));
        return (known is null && call.IsAdHoc != true ? dueLegs.Open(rows, request) : null)
            ?? Issue(rows, request, known);
    }

    /// <summary>Signs and stores a voucher, unless too many are open.</summary>
    /// <param name="rows">The store.</param>
    /// <param name="request">The session.</param>
    /// <param name="unused">An earlier authorization with this id, which no longer fits.</param>
    public AuthorizeResult Issue(
        SessionRows rows, VoucherRequest request, DriverSession? unused = null)
    {
        (request, string? denied) = OutsideParties.Admit(rows, request);
        return denied is null ? IssueAdmitted(rows, request, unused) : Rejected(denied);
    }

    private AuthorizeResult IssueAdmitted(
        SessionRows rows, VoucherRequest request, DriverSession? unused)
    {
        LedgerState state = ledger.State();
        Timestamp now = ledger.Now();
        if (unused is null && WhyTooMany(rows, request, now) is { } why)
        {
            return Rejected(why) with { IsTemporary = true };
        }

        EvseTerms[] terms = FindEvses(state, rows, request.Evses, request.StartedAt);
        PutEvse[] evses = [.. terms.Select(each => each.Published)];
        Voucher? earlier = unused?.Voucher!.Voucher;
        TariffContent[] tariffs =
            VoucherTariffs.List(state, rows, evses, request.StartedAt, earlier);

        // With only the quoted tariff in the voucher, the ledger accepts no CDR at another price.
        tariffs = [.. tariffs.Where(each => request.Quote?.Tariff.Equals(each.Hash()) != false)];
        if (tariffs.Length == 0)
        {
            return Rejected("the quoted tariff does not apply here; request a new quote");
        }

        (request, tariffs) = ApplyPlan(rows, request, evses, tariffs, unused);
        if (tariffs.Length == 0)
        {
            return Rejected(TooExpensive);
        }

        LocationId location = evses[0].Location;
        Timestamp start = request.StartedAt ?? now;
        Currency currency = tariffs[0].Currency;
        CapPolicy policy = new(
            tariffs, evses.Max(EnergyCheck.PowerOf), guard.LimitsAt(start, currency),
            state.Clock.Factor, request.Quote)
        {
            SignedToday = guard.SignedToday(rows, location.Company, currency),
            NoCredit = guard.CheckCredit(location.Company, currency),
        };
        (Money cap, LimitBreach? breach) = policy.First(start, terms[0].TimeZone);
        if (breach is null)
        {
            return Sign(rows, request, policy, terms[0], cap, earlier);
        }

        if (unused is { IsOnlyStanding: true, Card: null })
        {
            // The card is valid, so the CDR under the standing voucher is not disputed.
            rows.Put(unused with { Card = request.Card }, now);
        }

        // The CPO repeats the request for energy that has flowed, until staff raise the limit.
        guard.Report(
            location.Company, breach,
            request.HasHappened ? "a session waits" : "a session was rejected");
        return Rejected(breach.Why) with { IsTemporary = request.HasHappened ? true : null };
    }

    /// <summary>Checks that this company can pay a CPO for a session at the EVSEs.</summary>
    public static AuthorizeResult? RejectPlace(
        LedgerState state, SessionRows rows, CompanyId owner, AuthorizeCall call) =>
        RejectPlace(
            state, owner, call.Evses, id => TariffHistory.Find(state, rows, id, call.StartedAt));

    /// <summary>Does the same for a session that has not started.</summary>
    public static AuthorizeResult? RejectPlace(LedgerState state, EvseId evse) =>
        RejectPlace(state, evse.Company, [evse], id => EvseTerms.Find(state, id));

    private static AuthorizeResult? RejectPlace(
        LedgerState state, CompanyId owner, ImmutableArray<EvseId> evses,
        Func<EvseId, EvseTerms?> find)
    {
        foreach (EvseId id in evses)
        {
            if (id.Company != owner)
            {
                return Rejected($"EVSE {id} does not belong to {owner}");
            }

            if (find(id) is not { } evse)
            {
                // This node may be behind the ledger.
                return Rejected($"EVSE {id} is not on the ledger") with { IsTemporary = true };
            }

            if (evse.Published.Location != find(evses[0])!.Published.Location)
            {
                return Rejected("the EVSEs of one authorization must be at one location");
            }
        }

        return null;
    }

    private static AuthorizeResult Rejected(string why) => new(null, null, why);

    /// <summary>A station may ask a moment after it began, which is not an offline start.</summary>
    private static bool IsOffline(LedgerState state, Timestamp start, Timestamp now) =>
        now.Since(start) > ChargingLimits.ClockSlack * state.Clock.Factor;

    private static bool IsRepeated(
        LedgerState state, SessionRows rows, DriverSession known, AuthorizeCall call) =>
        known.HasStarted
        || (known.Stop is null && Covers(state, rows, known.Voucher!.Voucher, call));

    // This node may have been behind the ledger when it signed, so the tariffs are compared too.
    private static bool Covers(
        LedgerState state, SessionRows rows, Voucher voucher, AuthorizeCall call) =>
        call.StartedAt is not { } at || (voucher.Start.Contains(at) && VoucherTariffs
            .List(
                state, rows, [.. FindEvses(state, rows, call.Evses, at).Select(x => x.Published)],
                at, null)
            .All(each => voucher.Tariffs.Contains(each.Hash())));

    private static EvseTerms[] FindEvses(
        LedgerState state, SessionRows rows, ImmutableArray<EvseId> evses, Timestamp? startedAt) =>
        [.. evses.Select(each => TariffHistory.Find(state, rows, each, startedAt)!)];

    /// <summary>Pins the driver's plan, and removes the tariffs that it does not accept.</summary>
    private (VoucherRequest, TariffContent[]) ApplyPlan(
        SessionRows rows, VoucherRequest request, PutEvse[] evses, TariffContent[] tariffs,
        DriverSession? unused)
    {
        LedgerState state = ledger.State();
        RetailPlan? contract = request.Backend is { Payer: { } payer } use
            ? rows.Plans.FindOutside(use.Connection, payer, request.StartedAt)
            : null;
        PinnedPlan? plan = (request, unused) switch
        {
            ({ Backend.Payer: not null }, _) => Pin(contract),
            ({ Quote: not null } or { Backend: not null }, _) => request.Plan,
            (_, { IsAuthorizedHere: true }) => unused.Plan,
            _ => Pin(rows.Plans.Find(request.Driver, request.Card?.Number, request.StartedAt)),
        };
        if (plan is null)
        {
            return (request, tariffs);
        }

        // Partners and guests charge only at own stations, where a list price costs nothing.
        HashSet<Digest> above = request.Backend is null
            ? VoucherTariffs.AboveCeiling(state, rows, evses, request.StartedAt, plan, plans.Agreed)
            : VoucherTariffs.Withheld(state, rows, evses, request.StartedAt, contract);
        TariffContent[] allowed = [.. tariffs.Where(each => !above.Contains(each.Hash()))];
        if (request.StartedAt is null)
        {
            return (request with { Plan = plan }, allowed);
        }

        // Energy that has already flowed is paid for, and the session is stopped. The CPO can
        // bill any of the tariffs, so one above the limit is enough.
        string? stop = request.Stop ?? (allowed.Length < tariffs.Length ? TooExpensive : null);
        return (request with { Plan = plan, Stop = stop }, tariffs);

        PinnedPlan? Pin(RetailPlan? found) =>
            found?.Pin(state, request.Evses.Select(each => (each, tariffs[0].Currency)));
    }

    private AuthorizeResult Sign(
        SessionRows rows, VoucherRequest request, CapPolicy policy, EvseTerms evse, Money cap,
        Voucher? earlier)
    {
        Timestamp now = ledger.Now();
        Timestamp start = request.StartedAt ?? now;
        int factor = policy.ClockFactor;
        ImmutableArray<Digest> hashes = [.. policy.Tariffs.Select(each => each.Hash())];
        Voucher voucher = new(
            request.Id,
            Self,
            evse.Published.Location,
            evse.TimeZone,
            hashes,
            new TimeWindow(
                new Timestamp(Math.Max(
                    0,
                    start.UnixMs - ((long)ChargingLimits.ClockSlack.TotalMilliseconds * factor))),
                start.Plus(ChargingLimits.Scaled(EmspLimits.StartWithin, factor))),
            cap,
            now,
            // All vouchers with one id expire together, so that the ledger bills only one of them.
            earlier?.ReportBy ?? Vouchers.ReportBy(ledger.State().Rules, now));
        guard.Count(rows, voucher, earlier?.Standing is null ? earlier?.Cap : null);
        SignedVoucher signed = SignVoucher(voucher);
        foreach ((Digest hash, TariffContent tariff) in hashes.Zip(policy.Tariffs))
        {
            rows.KeepTariff(hash, tariff);
        }

        DriverSession session = new(voucher.Leg, request.Evses, policy.PowerW, now, signed)
        {
            Card = request.Card,
            Driver = request.Driver,
            Request = request.Request,
            Quote = request.Quote,
            Plan = request.Plan,
            Backend = outside.AddTreatment(rows, request.Backend),
            Stop = request.Stop,
            Cdr = earlier?.Standing is null ? null : rows.Find(voucher.Leg)!.Cdr,
        };
        rows.Put(plans.Reprice(rows, session), now);
        return new AuthorizeResult(signed, null, null);
    }

    private bool IsWhitelisted(OwnCard card, Timestamp start) =>
        card.Whitelist != Whitelist.Never
        || (card.OfflineUntil is { } until && !HasPassed(until, start));

    /// <summary>Judges a card now, or for a session that its CPO has already started.</summary>
    private string? WhyNot(
        LedgerState state, CompanyId owner, OwnCard card, Timestamp? startedAt, Timestamp now)
    {
        bool isInvalid = HasPassed(card.InvalidFrom, now);
        if (startedAt is not { } start)
        {
            return isInvalid ? CardInvalid : null;
        }

        TimeSpan slack = ChargingLimits.ClockSlack * state.Clock.Factor;
        if (start.Since(now) > slack
            || Vouchers.ReportBy(state.Rules, start) < state.TimeLessOutages(now))
        {
            return $"the session's start, {start}, is in the future or too long ago";
        }

        bool isOffline = IsOffline(state, start, now);
        bool isOwn = owner == Self && !card.IsOutside;
        if (!IsWhitelisted(card, start) && !isOwn && (isOffline || isInvalid))
        {
            return isInvalid ? CardInvalid : "the card may not start a session offline";
        }

        // The eMSP pays for a blocked card until the CPO could know of the block.
        return isInvalid && HasPassed(card.LiableUntil ?? card.InvalidFrom, start)
            ? CardInvalid
            : null;
    }

    private string? WhyTooMany(SessionRows rows, VoucherRequest request, Timestamp now)
    {
        CompanyId owner = request.Evses[0].Company;
        int most = request.StartedAt is null
            ? EmspLimits.OpenPerCardMax
            : EmspLimits.OpenLatePerCardMax;

        // The card may be presented again to stop its session.
        if (request is { StartedAt: null, Card: { } card } && guard.Present.AtOnceMax is { } atOnce
            && rows.OpenOfCard(card.Number, now).Count(
                each => each.Progress is { } live && !request.Evses.Contains(live.Evse)) >= atOnce)
        {
            return "the card is already charging elsewhere";
        }

        // Each CPO counts alone, so that one cannot lock the card out of the others.
        // A backend limits the starts from its own app.
        if (request is not { Backend: not null, Card: null }
            && rows.CountOpen(owner, request.Card?.Number, request.Driver, now) >= most)
        {
            return $"{most} authorizations are already open at {owner}; try again in "
                + $"{(int)EmspLimits.StartWithin.TotalMinutes} minutes";
        }

        return owner == Self || _unbilled.TryTake(owner, now, () => rows.CountUnbilledAt(owner))
            ? null
            : $"{owner} has {unbilledPerCpoMax} vouchers of {Self} without a CDR, which is "
                + "the limit";
    }
}

using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Whether a card may charge.</summary>
/// <param name="Result">A stable name of the outcome, for metrics.</param>
/// <param name="Reply">Present if it may.</param>
/// <param name="Code">The code of a rejection.</param>
/// <param name="Why">The reason for a rejection. It never contains the card.</param>
/// <param name="Leg">The reservation that the card opens.</param>
internal sealed record CardVerdict(
    string Result, AuthorizeReply? Reply, ReplyCode Code = ReplyCode.Ok, string? Why = null,
    LegSecret? Leg = null);

/// <summary>Decides whether a card may charge, by asking its eMSP.</summary>
internal sealed class CardAuthorizer(
    HandlerLedger ledger, IPeerCalls calls, ICards cards, TimeProvider wall, CpoStore store,
    SessionPricing pricing, VoucherChecks checks, StandingCovers covers)
{
    private readonly TokenBuckets<string> _unknown =
        new(CpoLimits.UnknownCardsPerSecond, CpoLimits.UnknownCardsBurst, wall);

    private readonly ConcurrentDictionary<string, long> _pausedAt = new(StringComparer.Ordinal);

    /// <summary>Each station's last new card, while its repeats wait for a decision.</summary>
    private readonly ConcurrentDictionary<string, string> _undecided = new(StringComparer.Ordinal);

    private readonly HolderFinder _holders = new(ledger, calls);

    /// <summary>Returns within 3 s, with the code UNAVAILABLE if the card's eMSP has not decided.
    /// An authorization is on disk when this returns.</summary>
    /// <param name="station">The charging station's name, for the limit on unknown cards.</param>
    /// <param name="evses">The station's EVSEs at which the session may start.</param>
    /// <param name="request">The card, and the start if the session is already running.</param>
    /// <param name="ct">Canceled when the node stops.</param>
    public Task<CardVerdict> AuthorizeAsync(
        string station, IReadOnlyList<EvseId> evses, AuthorizeRequest request,
        CancellationToken ct) => CountAsync(DecideAsync(station, evses, request, ct));

    /// <summary>Creates the authorization of a session that has started, without asking or storing.
    /// </summary>
    public Grant? CreateOffline(string cardId, EvseId evse, Timestamp startedAt) =>
        cards.Find(cardId, WallTimeOf(startedAt)) is { } card
        && (!card.IsOutside || TakesOutside(evse))
            ? CreateGrant(ledger.State(), card, [evse], startedAt)
            : null;

    /// <summary>Returns whether an EVSE is on the ledger, or still was at a session's start.
    /// </summary>
    public bool WasPublished(EvseId evse, Timestamp startedAt) =>
        pricing.FindEvse(ledger.State(), evse, startedAt) is not null;

    /// <summary>Returns whether an authorization has the tariffs of a session's start.</summary>
    public bool HasTariffsOf(Grant grant, EvseId evse, Timestamp startedAt) => pricing
        .Pin(ledger.State(), evse, startedAt)
        .All(then => grant.Offers.All(each =>
            (each.Evse, each.Connector) != (evse, then.Connector) || each.Tariff == then.Tariff));

    private static async Task<CardVerdict> CountAsync(Task<CardVerdict> deciding)
    {
        CardVerdict decision = await deciding;
        CpoMetrics.Authorized(decision.Result);
        return decision;
    }

    private static CardVerdict Rejected(string result, ReplyCode code, string why) =>
        new(result, null, code, OrderResult.Brief(why));

    private static CardVerdict Undecided(string why) => Rejected(
        why == CardReaders.StillDeciding ? "undecided" : "unreachable", ReplyCode.Unavailable, why);

    private async Task<CardVerdict> DecideAsync(
        string station, IReadOnlyList<EvseId> evses, AuthorizeRequest request, CancellationToken ct)
    {
        if (IsPaused(station))
        {
            return Rejected(
                "rate-limited", ReplyCode.Busy, "too many unknown cards; try again in a moment");
        }

        if (CardReaders.Parse(request.Reader) is not { } reader)
        {
            return Rejected(
                "unknown", ReplyCode.Invalid, $"body.reader: use {CardReaders.Allowed}");
        }

        (ListedCard[] found, string? reason) = await MatchAsync(request, reader, evses, ct);
        if (found is not [var card])
        {
            return RejectUnknown(
                station, request,
                reason ?? (found.Length == 0 ? CardReaders.UnknownCard : CardReaders.SeveralCards));
        }

        _undecided.TryRemove(KeyValuePair.Create(station, request.Card));

        // The eMSP may still be liable for a session that started before the card was blocked.
        if (!card.IsValid && request.StartedAt is null)
        {
            return Rejected("blocked", ReplyCode.Unauthorized, CardReaders.BlockedCard);
        }

        LedgerState state = ledger.State();
        if (checks.WhyNoRoaming(state, card.Home) is { } why)
        {
            return Rejected("no-roaming", ReplyCode.Unauthorized, why);
        }

        if (CreateGrant(state, card, evses, request.StartedAt) is not { } grant)
        {
            return Rejected(
                "not-published", ReplyCode.NotFound,
                "the EVSE has no tariff; publish it with 'tomada company put-evse'");
        }

        CardVerdict verdict = await AskAsync(card, grant, request.StartedAt, request.AdHoc, ct);
        return verdict.Reply is { } reply && card.Whitelist == Whitelist.Never
            ? verdict with { Reply = reply with { OnlineOnly = true } }
            : verdict;
    }

    private DateTimeOffset? WallTimeOf(Timestamp? time) =>
        time is { } known ? ledger.State().Clock.ToWall(known).ToDateTimeOffset() : null;

    /// <summary>
    /// Outside eMSPs are asked about a card that no accepted eMSP has listed. They are also asked
    /// about one that members have blocked, because its driver may have changed provider.
    /// </summary>
    private async Task<(ListedCard[] Found, string? Why)> MatchAsync(
        AuthorizeRequest request, CardReader reader, IReadOnlyList<EvseId> evses,
        CancellationToken ct)
    {
        ListedCard[] found = cards.Match(request.Card, reader, WallTimeOf(request.StartedAt));
        if (!evses.All(TakesOutside))
        {
            return (Array.FindAll(found, each => !each.IsOutside), null);
        }

        bool isBlocked =
            found is [{ IsValid: false, IsOutside: false }] && request.StartedAt is null;
        if (!(isBlocked || found.All(each => each.IsPartyOff)) || evses.Count == 0)
        {
            return (found, null);
        }

        return await cards.DiscoverAsync(CardId.Restore(request.Card, reader), evses, ct) switch
        {
            null => (cards.Match(request.Card, reader), null),
            not CardReaders.StillDeciding when isBlocked => (found, null),
            var why => ([], why),
        };
    }

    private CardVerdict RejectUnknown(string station, AuthorizeRequest request, string why)
    {
        // A partner that is down must not lift the limit on guessing, but a repeat is no guess.
        if (!_undecided.TryRemove(station, out string? last) || last != request.Card)
        {
            CountUnknown(station);
        }

        // A station reports a session only after a decision, so an older one gets a rejection.
        bool isOld = ledger.Now() > request.StartedAt?.Plus(
            ChargingLimits.ClockSlack * ledger.State().Clock.Factor);
        if (why == CardReaders.StillDeciding || (why == CardReaders.NoDecision && !isOld))
        {
            _undecided[station] = request.Card;
            return Undecided(why);
        }

        bool isUnknown = why is CardReaders.UnknownCard or CardReaders.SeveralCards;
        return Rejected(isUnknown ? "unknown" : "rejected", ReplyCode.Unauthorized, why);
    }

    /// <summary>A backend has its own roaming partners, and bills them itself.</summary>
    private bool TakesOutside(EvseId evse) =>
        ledger.State().Evses.GetValueOrDefault(evse) is not { Published.IsAtBackend: true };

    private async Task<CardVerdict> AskAsync(
        ListedCard card, Grant grant, Timestamp? startedAt, bool? isAdHoc, CancellationToken ct)
    {
        ImmutableArray<EvseId> evses = [.. grant.Offers.Select(each => each.Evse).Distinct()];
        long askedAt = wall.GetTimestamp();
        AuthorizeResult? result = await calls.CallAsync(
            card.Home, RoamingCalls.Authorize, new(grant.Id, card.Alias, evses, startedAt, isAdHoc),
            CpoLimits.CallTimeout, ct);
        LedgerState state = ledger.State();
        string? wrong = result switch
        {
            { Leg: { } given } => VoucherChecks.WhyNot(state, card.Home, given, evses),
            { Voucher: { } given } => checks.WhyNot(state, grant, given, startedAt),
            _ => null,
        };
        if (wrong is not null)
        {
            checks.LogInvalid(card.Home, wrong);
            if (startedAt is null)
            {
                return Rejected(
                    "invalid-voucher", ReplyCode.Unauthorized,
                    $"{card.Home} sent an invalid response: {wrong}");
            }

            // One of the nodes may be behind on the ledger, so a running session asks again.
            result = null;
        }

        if (result is { Leg: { } leg })
        {
            return await OpenReservationAsync(leg, startedAt is null ? null : grant);
        }

        if (result is { Voucher: null } && Reject(card, grant, startedAt, result) is { } rejected)
        {
            if (card.Home == ledger.Self && startedAt is { } start)
            {
                await store.SaveRejectedAsync(grant, start);
            }

            return rejected;
        }

        if (result?.Voucher is { } voucher)
        {
            Timestamp startBy = voucher.Voucher.Start.Until;
            grant = grant with { Voucher = voucher, Alias = null, StartBy = startBy };
            grant = startedAt is null
                ? grant with { Standing = grant.Standing?.KeepForOutage() }
                : grant;
        }

        TimeSpan left = CpoLimits.CallTimeout - wall.GetElapsedTime(askedAt);
        grant = await _holders.AskAsync(grant, startedAt, left, ct);
        return await GrantAsync(state, card, grant, evses, startedAt);
    }

    /// <summary>Returns null if a session that has started can go on without a voucher.</summary>
    private CardVerdict? Reject(
        ListedCard card, Grant grant, Timestamp? startedAt, AuthorizeResult result)
    {
        // A card without offline terms would be stopped, so its station repeats the request.
        bool needsDecision = card.IsOutside || card.Whitelist == Whitelist.Never;
        if (result.Why is CardReaders.StillDeciding or CardReaders.NoDecision
            && (startedAt is null || (needsDecision && result.Why == CardReaders.StillDeciding)))
        {
            return Undecided(result.Why);
        }

        // After a temporary rejection, the voucher of a running session is requested again.
        // So is that of a session which began offline under a standing voucher.
        bool isCovered = grant.Standing is not null && ledger.Now() > startedAt?.Plus(
            ChargingLimits.ClockSlack * ledger.State().Clock.Factor);
        return isCovered || (startedAt is not null && result.IsTemporary == true)
            ? null
            : Rejected(
                "rejected", ReplyCode.Unauthorized, result.Why ?? $"{card.Home} rejected the card");
    }

    private async Task<CardVerdict> GrantAsync(
        LedgerState state, ListedCard card, Grant grant, ImmutableArray<EvseId> evses,
        Timestamp? startedAt)
    {
        if (startedAt is null && checks.WhyCapTooLow(grant) is { } low)
        {
            return Rejected("invalid-voucher", ReplyCode.Unauthorized, low);
        }

        if (startedAt is null && AdHocPolicy.LacksPrice(state, grant.Offers, ledger.Now()))
        {
            return Rejected("not-published", ReplyCode.Unauthorized, AdHocPolicy.NoPrice);
        }

        // A reservation needs no further credit, so this is checked after the eMSP's response.
        string? noCredit = checks.WhyNoCredit(state, grant);
        string? barred = noCredit ?? WhyOutOfService(state, evses);
        string? stop = barred ?? (grant.Voucher is null
            ? WhyNotOffline(card) ?? covers.WhyNotStart(state, grant)
            : null);
        if (stop is not null && startedAt is null)
        {
            return Rejected(
                noCredit is null ? "unreachable" : "no-credit",
                barred is null ? ReplyCode.Unavailable : ReplyCode.Unauthorized, stop);
        }

        // A session that already runs is stopped, but the energy so far can still be billed.
        // Its voucher replaces the fallback of a reservation that it could not use.
        await store.SaveAsync(grant with { Stop = stop }, replaces: grant.Voucher is not null);
        return new CardVerdict(
            grant.Voucher is null ? "offline" : "accepted",
            new(grant.Id, grant.StartBy, InPlaceOf: grant.InPlaceOf));
    }

    /// <summary>
    /// A session that has started always gets the same id, so the ledger bills it only once even if
    /// a restored node authorizes it again. Only the CPO and the eMSP know the alias, so no one
    /// else can link two ids.
    /// </summary>
    private static Digest IdOf(ListedCard card, EvseId evse, Timestamp? startedAt) =>
        startedAt is { } start
            ? Digest.Tagged(
                "tomada/v1/started-session", Encoding.UTF8.GetBytes(card.Alias),
                EvseId.Codec.Encode(evse), Timestamp.Codec.Encode(start))
            : new Digest(RandomNumberGenerator.GetBytes(Digest.Size));

    /// <summary>
    /// A backend can start a session without asking, also at an EVSE that is out of service because
    /// its tariff can no longer be priced. The ledger then has only the previous tariff.
    /// </summary>
    private static string? WhyOutOfService(LedgerState state, ImmutableArray<EvseId> evses) =>
        evses.All(each => state.Evses.GetValueOrDefault(each)
            is { Published.IsAtBackend: true, Availability: not Availability.Available })
            ? "the EVSE is not in service for roaming"
            : null;

    private static string? WhyNotOffline(ListedCard card) =>
        card is { IsValid: true, Whitelist: Whitelist.AllowedOffline, IsListFresh: true }
            ? null
            : $"the card's provider {card.Home} is unreachable; try again later";

    /// <summary>
    /// Returns the secret of a reservation. A session that has already started also gets an
    /// authorization, which pays for its energy if the station can no longer use the secret.
    /// </summary>
    private async Task<CardVerdict> OpenReservationAsync(LegSecret leg, Grant? fallback)
    {
        if (fallback is not null)
        {
            await store.SaveAsync(
                fallback with { Stop = "the card has a reservation; present it again" });
        }

        return new CardVerdict(
            "reservation", new(fallback?.Id, fallback?.StartBy, leg.Evse, leg.Secret), Leg: leg);
    }

    /// <summary>Creates an authorization without a voucher, for the EVSEs of one location.
    /// </summary>
    private Grant? CreateGrant(
        LedgerState state, ListedCard card, IReadOnlyList<EvseId> evses, Timestamp? startedAt)
    {
        if (evses.Select(each => pricing.FindEvse(state, each, startedAt)).OfType<EvseTerms>()
            .GroupBy(each => each.Published.Location).FirstOrDefault() is not { } at)
        {
            return null;
        }

        EvseId[] ids = [.. at.Take(DeviceLimits.EvsesMax).Select(each => each.Published.Evse)];
        ImmutableArray<Offer> offers =
        [
            .. ids.SelectMany(each => startedAt is { } start
                ? pricing.Pin(state, each, start)
                : pricing.Pin(state, each)),
        ];
        if (offers.IsEmpty)
        {
            return null;
        }

        Grant grant = new(
            IdOf(card, ids[0], startedAt), card.Home, offers, at.First().TimeZone,
            ledger.Now().Plus(CpoLimits.OfflineStartWithin * state.Clock.Factor),
            Alias: card.Alias,
            IsLate: startedAt is null ? null : true);
        bool wasAllowed = startedAt is { } began
            && state.Clock.ToWall(began).UnixMs < card.OfflineUntil?.ToUnixTimeMilliseconds();
        return wasAllowed || WhyNotOffline(card) is null
            ? grant with { Standing = covers.Find(grant, at.Key, startedAt ?? ledger.Now()) }
            : grant;
    }

    // Known cards are rejected too during the pause. Otherwise it would not slow down guessing.
    private bool IsPaused(string station) =>
        _pausedAt.TryGetValue(station, out long since)
        && wall.GetElapsedTime(since) < CpoLimits.UnknownCardsPause;

    private void CountUnknown(string station)
    {
        if (!_unknown.TryTake(station))
        {
            _pausedAt[station] = wall.GetTimestamp();
        }
    }
}

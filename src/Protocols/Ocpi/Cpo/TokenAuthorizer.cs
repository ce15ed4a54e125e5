using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Responds to a CPO backend's real-time authorization requests.</summary>
internal sealed class TokenAuthorizer(
    OcpiContext context, BackendEvses evses, Tickets tickets, CpoService cpo, CardService cards,
    Func<CompanyId, bool> isConnected)
{
    private const string Allowed = "ALLOWED";
    private const string NotAllowed = "NOT_ALLOWED";

    public void Map() => context.Routes.Map(
        new OcpiRoute(
            HttpMethod.Post, ModuleIds.Tokens, OcpiSide.Sender, "{token_uid}/authorize",
            ObjectKind.LocationReferences, ObjectKind.AuthorizationInfo),
        AuthorizeAsync);

    /// <summary>Takes the EVSEs that one voucher can cover, in their order.</summary>
    public static List<EvseId> Coverable(LedgerState state, IEnumerable<EvseId> wanted)
    {
        List<EvseId> taken = [];
        List<Digest> tariffs = [];
        foreach (EvseId evse in wanted.TakeWhile(_ => taken.Count < DeviceLimits.EvsesMax))
        {
            List<Digest> all =
            [
                .. tariffs.Union(Offer.At(state, evse).Select(each => each.Tariff))
                    .Union([state.TariffHashes[state.Evses[evse].Published.Tariff]]),
            ];
            if (taken.Count == 0 || (all.Count <= VoucherLimits.TariffsMax
                && all.DistinctBy(each => TariffContent.Find(state, each)?.Currency).Count() == 1))
            {
                taken.Add(evse);
                tariffs = all;
            }
        }

        return taken;
    }

    private async Task<OcpiReply> AuthorizeAsync(OcpiRequest request, CancellationToken ct)
    {
        string uid = CardId.Normalize(request.Path["token_uid"]) ?? "";
        Timestamp now = context.Ledger.Now();
        if (tickets.Of(uid, now) is [{ IsCard: false } ticket, ..])
        {
            bool isOpen = now < ticket.StartBy
                && (ticket.LegKey is not null || (Digest.TryParse(ticket.Payer, out Digest id)
                    && cpo.Store.FindGrant(id) is not null));
            return isOpen
                ? Reply(request, ticket.AdHocCard, Allowed, ticket.Reference)
                : Reject(request, ticket.AdHocCard, NotAllowed, "start the session in your app");
        }

        AcceptedCard? card = cards.Accepted.Find(uid);
        if (card is null || request.Partner.Connection.LeavesOut(card.Home))
        {
            return OcpiReply.UnknownToken();
        }

        if (!card.IsValid(context.Clock.NowMs()))
        {
            return Reject(request, card, card.IsBlocked ? "BLOCKED" : "EXPIRED", null);
        }

        if (request.Body is not { Count: > 0 })
        {
            return DecideWithoutLocation(request, card);
        }

        string locationId = request.Fields.SiteId("location_id");
        return evses.FindLocation(request.Partner.Name, request.From, locationId) is { } location
            ? await AskAsync(request, card, location, ct)
            : OcpiReply.Error(
                OcpiStatus.UnknownLocation, $"location_id {locationId} is not a known location");
    }

    /// <summary>A voucher needs a location, so it is requested when the session appears.</summary>
    private OcpiReply DecideWithoutLocation(OcpiRequest request, AcceptedCard card) =>
        card.Whitelist != Whitelist.Never
        && cards.Cards.Find(card.Id) is { IsListFresh: true }
            ? Reply(request, card, Allowed, null)
            : OcpiReply.Error(
                OcpiStatus.NotEnoughInformation, "location_id is needed to authorize this token");

    private async Task<OcpiReply> AskAsync(
        OcpiRequest request, AcceptedCard card, LocationId location, CancellationToken ct)
    {
        (LedgerState state, Timestamp now) = (context.Ledger.State(), context.Ledger.Now());
        HashSet<string> named =
            new(request.Fields.Texts("evse_uids"), StringComparer.OrdinalIgnoreCase);

        // Some backends always name the first EVSE, so the voucher covers the whole location.
        List<BackendEvse> all =
        [
            .. evses.At(location).Where(each => state.IsInService(each.Id, now))
                .OrderByDescending(each => named.Contains(each.Uid)),
        ];
        List<BackendEvse> wanted = [.. all.Where(x => named.Count == 0 || named.Contains(x.Uid))];
        if (wanted.Count == 0)
        {
            return Reject(request, card, NotAllowed, "the EVSE is not in service for roaming");
        }

        List<EvseId> covered = Coverable(state, all.Select(each => each.Id));
        long askedAt = context.Clock.GetTimestamp();
        CardVerdict verdict = await DecideAsync(location, covered, new(card.Id), askedAt, ct);
        Leg? leg = state.FindLeg(verdict.Leg?.Leg);
        if (leg is { State: not LegState.Confirmed })
        {
            leg = null;
            verdict = await DecideAsync(location, covered, new(card.Id, AdHoc: true), askedAt, ct);
        }

        if (verdict.Reply is not { } reply)
        {
            return Reject(request, card, verdict);
        }

        List<BackendEvse> free =
        [
            .. all.Where(each => each.Id == verdict.Leg?.Evse || (wanted.Contains(each)
                && Admit(each).Code == ReplyCode.Ok)),
        ];
        if (free.Count == 0)
        {
            return Reject(request, card, NotAllowed, Admit(wanted[0]).Why);
        }

        Ticket ticket = new(
            Ticket.NewReference(), card.Id, true, card.Home, location,
            verdict.Leg?.Leg.ToString() ?? $"{reply.Authorization}", verdict.Leg, now,
            leg?.Request.Window.Until ?? reply.StartBy ?? now.Plus(ChargingLimits.AdHocMin));
        await tickets.SaveAsync(ticket);
        return Allow(request, card, ticket.Reference, verdict.Leg, free);

        OrderResult Admit(BackendEvse evse) =>
            BackendStations.Admit(state, evse.Id, now, reply.InPlaceOf);
    }

    /// <summary>Repeats an undecided request, which a station would do but a backend does not.
    /// </summary>
    private async Task<CardVerdict> DecideAsync(
        LocationId location, List<EvseId> covered, AuthorizeRequest card, long askedAt,
        CancellationToken ct)
    {
        for (int requests = 1; ; requests++)
        {
            CardVerdict verdict = await cpo.Cards.AuthorizeAsync($"{location}", covered, card, ct);
            if (verdict.Result != "undecided"
                || requests == BackendChargingLimits.UndecidedRequestsMax
                || context.Clock.GetElapsedTime(askedAt) >= BackendChargingLimits.UndecidedMax)
            {
                return verdict;
            }
        }
    }

    private OcpiReply Reject(OcpiRequest request, AcceptedCard card, CardVerdict verdict)
    {
        // After an error, a backend would accept any other card from its whitelist.
        if (verdict.Result is "unreachable" or "undecided" && card.Whitelist == Whitelist.Never
            && request.Partner.Connection.IsHub)
        {
            return OcpiReply.NotForwarded(
                OcpiParty.Of(card.Home), isConnected(card.Home));
        }

        return Reject(
            request, card, verdict.Result == "no-credit" ? "NO_CREDIT" : NotAllowed, verdict.Why);
    }

    private OcpiReply Allow(
        OcpiRequest request, AcceptedCard card, string reference, LegSecret? leg,
        List<BackendEvse> free)
    {
        OcpiReply allowed = Reply(request, card, Allowed, reference);
        if (leg is { } opened)
        {
            allowed.Data!["token"]!["group_id"] = Ticket.GroupOf(opened.Leg);
        }

        allowed.Data!["location"] = new JsonObject
        {
            ["location_id"] = free[0].LocationId,
            ["evse_uids"] = new JsonArray([.. free.Select(each => JsonValue.Create(each.Uid))]),
        };
        return allowed;
    }

    private OcpiReply Reply(
        OcpiRequest request, AcceptedCard card, string allowed, string? reference)
    {
        JsonObject info = new()
        {
            ["allowed"] = allowed,
            ["token"] = TokenJson.Write(
                card, request.Partner.Connection, context.Ledger.State(),
                context.Clock.GetUtcNow()),

            // It is optional, but some backends cannot parse a response without it.
            ["authorization_reference"] = reference ?? Ticket.NewReference(),
        };
        return OcpiReply.Ok(info);
    }

    private OcpiReply Reject(OcpiRequest request, AcceptedCard card, string allowed, string? why)
    {
        OcpiReply reply = Reply(request, card, allowed, null);
        if (why is not null)
        {
            reply.Data!["info"] = new JsonObject { ["language"] = "en", ["text"] = why };
        }

        return reply;
    }
}

using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Asks a backend in real time whether one of its cards may charge.</summary>
internal sealed class TokenAuthorizer(
    OcpiContext context, BackendTokens tokens, Func<string, string, bool> isAccepted)
{
    public const string FailingProblem = "authorize-failed";

    private const string NotHere = "the card's provider does not allow it at this charging point";

    /// <summary>The requests in a row without a decision, for each connection.</summary>
    private readonly ConcurrentDictionary<string, int> _failures = [];

    /// <summary>The responses about unknown cards, so that one tap needs only one request.
    /// </summary>
    private readonly ConcurrentDictionary<(long Token, EvseId Evse), (OcpiResponse Answer, long At)>
        _discovered = [];

    /// <inheritdoc cref="ICards.DiscoverAsync"/>
    public async Task DiscoverAsync(
        string cardId, IReadOnlyList<EvseId> evses, CancellationToken ct)
    {
        foreach (var old in _discovered.Where(each => !IsFresh(each.Value.At)))
        {
            _discovered.TryRemove(old);
        }

        if (CardId.Normalize(cardId) is not { } id)
        {
            return;
        }

        await foreach (Task<BackendToken?> asked in Task.WhenEach(context.Partners.All
            .Where(each => each.Connection.AuthorizesUnknown)
            .Select(each => DiscoverAsync(each, id, evses, ct))))
        {
            if (await asked is { } found && isAccepted(found.Connection, found.Party))
            {
                return;
            }
        }
    }

    /// <inheritdoc cref="AskBackend"/>
    public async Task<BackendVerdict> AskAsync(
        long token, IReadOnlyList<EvseId>? evses, Timestamp? startedAt, CancellationToken ct)
    {
        if (tokens.Cards.Find(token) is not { } stored
            || context.Partners.Find(stored.Connection) is not { } partner)
        {
            return new BackendVerdict(null);
        }

        // The card may have passed to another driver since the session.
        string? earlier = startedAt is { } start
            ? tokens.Cards.FindEarlierContract(token, context.Ledger.State().Clock.ToWall(start))
            : null;
        BackendUse listed =
            TokenJson.UseOf(stored with { ContractId = earlier ?? stored.ContractId });
        if (evses is null)
        {
            return new BackendVerdict(listed);
        }

        if (!stored.IsValid)
        {
            return new BackendVerdict(listed, VoucherIssuer.CardInvalid);
        }

        if (stored.IsOutside && !isAccepted(stored.Connection, stored.Party))
        {
            return new BackendVerdict(listed, OutsideParty.NotEnabled);
        }

        return stored.Whitelist == TokenWhitelist.Always
            ? new BackendVerdict(listed)
            : await AuthorizeAsync(partner, token, stored, listed, evses, ct);
    }

    private async Task<BackendVerdict> AuthorizeAsync(
        OcpiPartner partner, long token, BackendToken stored, BackendUse listed,
        IReadOnlyList<EvseId> evses, CancellationToken ct)
    {
        OcpiResponse response =
            _discovered.TryRemove((token, evses[0]), out var known) && IsFresh(known.At)
                ? known.Answer
                : await partner.SendAsync(CallOf(partner, listed, evses[0]), ct);

        // A card that was learned from a tap can have another contract or eMSP by now.
        BackendToken? present = stored.IsLearned ? ReadToken(partner, response, stored.Uid) : null;
        if (stored.IsLearned && (response.IsNotFound || (present ?? stored).Party != stored.Party))
        {
            await Database.RunLongAsync(() =>
            {
                tokens.Cards.Miss([token], CardLimits.TokenMissesMax);
                return true;
            });
            return new BackendVerdict(listed, "the card's provider has changed; present it again");
        }

        listed = present is null ? listed : TokenJson.UseOf(present);
        BackendVerdict? verdict = Read(response, listed, evses);
        await (verdict is null ? NoteFailureAsync(partner, response) : NoteDecisionAsync(partner));
        if (verdict is not null)
        {
            return verdict;
        }

        return stored.Whitelist == TokenWhitelist.Never
            ? new BackendVerdict(
                listed, "the card's provider did not respond; try again later", IsTemporary: true)
            : new BackendVerdict(listed);
    }

    /// <summary>Returns null if the response has no decision.</summary>
    private static BackendVerdict? Read(
        OcpiResponse response, BackendUse listed, IReadOnlyList<EvseId> evses)
    {
        // Some backends send a rejection with an HTTP error, so the body is read first.
        string? allowed = OcpiJson.TextOf(response.Object, "allowed")?.ToUpperInvariant();
        if (allowed is null || (allowed == "ALLOWED" && !response.IsSuccess))
        {
            // HTTP 404 without an OCPI status comes from a reverse proxy or a missing endpoint.
            return response.HttpStatus == 403 || response is { IsNotFound: true, StatusCode: not 0 }
                ? new BackendVerdict(listed, "the card's provider does not accept it")
                : null;
        }

        if (allowed != "ALLOWED")
        {
            return new BackendVerdict(listed, allowed switch
            {
                "BLOCKED" or "EXPIRED" => VoucherIssuer.CardInvalid,
                "NO_CREDIT" => "the card's account has no credit",
                _ => NotHere,
            });
        }

        try
        {
            OcpiFields info = new(response.Object!);
            List<string> uids = info.OptionalObject("location")?.Texts("evse_uids") ?? [];
            bool isHere = uids.Count == 0 || uids.Intersect(
                evses.Select(OutgoingIds.Of), StringComparer.OrdinalIgnoreCase).Any();
            BackendUse use = listed with
            {
                Method = BackendUse.AuthRequest,
                Reference = info.OptionalId("authorization_reference"),
            };
            return new BackendVerdict(use, isHere ? null : NotHere);
        }
        catch (OcpiFieldException)
        {
            return null;
        }
    }

    private bool IsFresh(long at) =>
        context.Clock.GetElapsedTime(at) < EmspModuleLimits.CommandTimeout;

    private async Task<BackendToken?> DiscoverAsync(
        OcpiPartner partner, string id, IReadOnlyList<EvseId> evses, CancellationToken ct)
    {
        string type = TokenJson.NameOf(CardId.Spell(id) == id ? CardType.Rfid : CardType.Other);
        OcpiCall call = CallOf(partner, CardId.Spell(id), type, evses[0]);
        OcpiResponse response = await partner.SendAsync(
            call with { IsOpenRouted = partner.Connection.HubParty is not null }, ct);
        if (ReadToken(partner, response, id) is not { } token
            || Read(response, TokenJson.UseOf(token), evses) is not { Why: null }
            || await tokens.StoreAsync([token]) is not [{ Number: { } number }])
        {
            return null;
        }

        _discovered[(number, evses[0])] = (response, context.Clock.GetTimestamp());
        return token;
    }

    /// <summary>Reads the token in a response. No block of it would reach the node, so each tap
    /// must ask again. Its time of 0 lets any listed version replace it.</summary>
    private BackendToken? ReadToken(OcpiPartner partner, OcpiResponse response, string uid)
    {
        if (response.Object?["token"] is not JsonObject json)
        {
            return null;
        }

        try
        {
            BackendToken token = tokens.Read(partner, new OcpiFields(json));
            return CardId.Normalize(token.Uid) == CardId.Normalize(uid)
                && partner.Connection.ActsFor(OcpiParty.Parse(token.Party), OcpiRole.Emsp)
                ? token with { Whitelist = TokenWhitelist.Never, IsValid = true, UpdatedAt = 0 }
                : null;
        }
        catch (OcpiFieldException)
        {
            return null;
        }
    }

    private Task NoteFailureAsync(OcpiPartner partner, OcpiResponse response)
    {
        const int Most = EmspModuleLimits.AuthorizeFailuresMax;
        if (_failures.AddOrUpdate(partner.Name, 1, (_, count) => count + 1) % Most != 0)
        {
            return Task.CompletedTask;
        }

        string why = response.IsSuccess ? "The response has no valid decision." : response.Why;
        return context.Problems.RaiseAsync(new OcpiProblem(
            partner.Name, FailingProblem, ModuleIds.Tokens,
            $"At least {Most} authorization requests in a row failed, so cards are accepted "
            + "unchecked, or rejected if their whitelist is NEVER. Repair the backend's "
            + $"authorize endpoint. {why}"));
    }

    private Task NoteDecisionAsync(OcpiPartner partner)
    {
        // The problem may be left from before a restart.
        bool mayBeListed = !_failures.TryGetValue(partner.Name, out int count)
            || count >= EmspModuleLimits.AuthorizeFailuresMax;
        _failures[partner.Name] = 0;
        return mayBeListed && context.Problems.List(partner.Name, FailingProblem).Count > 0
            ? context.Problems.ClearAsync(partner.Name, FailingProblem, ModuleIds.Tokens)
            : Task.CompletedTask;
    }

    private OcpiCall CallOf(OcpiPartner partner, BackendUse use, EvseId id) =>
        CallOf(partner, use.Uid, use.Type, id) with { To = OcpiParty.Parse(use.Party) };

    /// <summary>Some backends decide only for one EVSE. The CPO lists the card's own first.
    /// </summary>
    private OcpiCall CallOf(OcpiPartner partner, string uid, string type, EvseId id) =>
        new(HttpMethod.Post, ModuleIds.Tokens, OcpiSide.Sender, uid, "authorize")
        {
            Body = context.Ledger.State().Evses.GetValueOrDefault(id) is { } evse
                ? new JsonObject
                {
                    ["location_id"] = OutgoingIds.Of(evse.Published.Location),
                    ["evse_uids"] = new JsonArray((JsonNode)OutgoingIds.Of(id)),
                }
                : null,
            BodyKind = ObjectKind.LocationReferences,
            DataKind = ObjectKind.AuthorizationInfo,
            Query = [("type", type)],
            From = partner.Connection.PartyOf(id.Company),
            Timeout = EmspModuleLimits.AuthorizeTimeout,
        };
}

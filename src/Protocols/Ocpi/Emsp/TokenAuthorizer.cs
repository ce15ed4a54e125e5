using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Asks a backend or a roaming partner in real time whether a card may charge.</summary>
internal sealed class TokenAuthorizer(
    OcpiContext context, BackendTokens tokens, Func<string, string, bool> isAccepted) : IDisposable
{
    public const string FailingProblem = "authorize-failed";

    private const string NotHere = "the card's provider does not allow it at this charging point";
    private const string NotItsCard = "the card's provider does not accept it";

    private readonly AuthorizeRequests _requests = new(context);

    /// <inheritdoc cref="ICards.DiscoverAsync"/>
    public async Task<string?> DiscoverAsync(
        string[] cardIds, IReadOnlyList<EvseId> evses, CancellationToken ct)
    {
        using CancellationTokenSource late = new(EmspModuleLimits.AuthorizeTimeout, context.Clock);
        using CancellationTokenSource waiting =
            CancellationTokenSource.CreateLinkedTokenSource(ct, late.Token);
        CardQuestion[] questions =
        [
            .. from partner in context.Partners.All
               where partner.Connection.AuthorizesUnknown && partner.IsRegistered
                   && partner.Offers(ModuleIds.Tokens, OcpiSide.Sender)
               from id in cardIds.Select(CardId.Normalize).OfType<string>()
               select new CardQuestion(partner, id, evses[0], Party: null),
        ];
        List<string?> reasons = [];
        await foreach (Task<(bool IsAccepted, string? Why)> asked in Task.WhenEach(
            questions.Select(each => DiscoverAsync(each, evses, waiting.Token))))
        {
            (bool isFound, string? why) = await asked;
            reasons.Add(why);
            if (isFound)
            {
                // The other partners' responses are of no use now.
                await late.CancelAsync();
                Array.ForEach(questions, each => _requests.Finish(each));
                return null;
            }
        }

        // The repeat needs the responses that have arrived, or partners would take turns forever.
        if (reasons.Contains(CardReaders.StillDeciding))
        {
            return CardReaders.StillDeciding;
        }

        // A rejection comes from the card's own eMSP, so another partner's failure is irrelevant.
        string? rejection = reasons.Find(each => each is not (null or CardReaders.NoDecision));
        if (rejection is null && reasons.Contains(CardReaders.NoDecision))
        {
            Array.ForEach(questions, _requests.Pause);
            return CardReaders.NoDecision;
        }

        Array.ForEach(questions, each => _requests.Finish(each));
        return rejection == VoucherIssuer.CardInvalid ? CardReaders.BlockedCard : rejection;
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

    public void Dispose() => _requests.Dispose();

    /// <summary>Returns null if the response has no decision.</summary>
    private static Decision? Read(OcpiResponse response, IReadOnlyList<EvseId> evses)
    {
        // A failure of the server or of a hub's routing is no decision, whatever its HTTP status.
        string? allowed = OcpiJson.TextOf(response.Object, "allowed")?.ToUpperInvariant();
        if (response.StatusCode >= OcpiStatus.HubError
            || (allowed is null && response.StatusCode >= OcpiStatus.ServerError))
        {
            return null;
        }

        // Some backends send a rejection with an HTTP error, so the body is read first.
        if (allowed is null || (allowed == "ALLOWED" && !response.IsSuccess))
        {
            return response switch
            {
                { StatusCode: OcpiStatus.UnknownLocation } => new(NotHere),

                // HTTP 404 without an OCPI status comes from a reverse proxy or a missing endpoint.
                { HttpStatus: 403 } or { IsNotFound: true, StatusCode: not 0 } => new(NotItsCard),
                _ => null,
            };
        }

        if (allowed != "ALLOWED")
        {
            return new(allowed switch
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
            return new(isHere ? null : NotHere, info.OptionalId("authorization_reference"));
        }
        catch (OcpiFieldException)
        {
            return null;
        }
    }

    private async Task<BackendVerdict> AuthorizeAsync(
        OcpiPartner partner, long token, BackendToken stored, BackendUse listed,
        IReadOnlyList<EvseId> evses, CancellationToken ct)
    {
        // Another member accepts a whitelisted card by itself if this node takes longer.
        bool isBrief = !stored.IsOutside && stored.Whitelist != TokenWhitelist.Never;
        using CancellationTokenSource late = new(
            isBrief ? Timeout.InfiniteTimeSpan : EmspModuleLimits.AuthorizeTimeout, context.Clock);
        using CancellationTokenSource waiting =
            CancellationTokenSource.CreateLinkedTokenSource(ct, late.Token);
        CardQuestion question =
            new(partner, CardId.Normalize(stored.Uid) ?? stored.Uid, evses[0], stored.Party);
        OcpiCall call = CallOf(question, listed.Uid, listed.Type) with
        {
            Timeout =
                isBrief ? EmspModuleLimits.AuthorizeTimeout : EmspModuleLimits.AuthorizeDeadline,
        };
        OcpiResponse? response = await _requests.JoinAsync(
            question, call, given => Read(given, evses) is not null, waiting.Token);
        if (response is null)
        {
            return new BackendVerdict(listed, CardReaders.StillDeciding, IsTemporary: true);
        }

        if (Read(response, evses) is not { } decision)
        {
            _requests.Pause(question);
            return stored.Whitelist == TokenWhitelist.Never
                ? new BackendVerdict(listed, CardReaders.NoDecision, IsTemporary: true)
                : new BackendVerdict(listed);
        }

        _requests.Finish(question);

        // A card that was learned from a tap can have another contract or eMSP by now.
        BackendToken? present = stored.IsLearned ? ReadToken(partner, response, stored.Uid) : null;
        if ((present ?? stored).Party != stored.Party
            || (stored.IsLearned && response.IsNotFound && decision.Why == NotItsCard))
        {
            await Database.RunLongAsync(() =>
            {
                tokens.Cards.Miss([token], CardLimits.TokenMissesMax);
                return true;
            });
            return new BackendVerdict(listed, "the card's provider has changed; present it again");
        }

        BackendUse use = present is null ? listed : TokenJson.UseOf(present);
        return decision.Why is null
            ? new(use with { Method = BackendUse.AuthRequest, Reference = decision.Reference })
            : new(use, decision.Why);
    }

    /// <summary>Stores a new card that its eMSP allows. The response then authorizes it as a known
    /// card. The reason is null if the partner does not know the card.</summary>
    private async Task<(bool IsAccepted, string? Why)> DiscoverAsync(
        CardQuestion question, IReadOnlyList<EvseId> evses, CancellationToken waiting)
    {
        (OcpiPartner partner, string id) = (question.Partner, question.Card);
        string type = TokenJson.NameOf(CardId.Spell(id) == id ? CardType.Rfid : CardType.Other);
        OcpiResponse? response = await _requests.JoinAsync(
            question, CallOf(question, CardId.Spell(id), type), IsDecision, waiting);
        if (response is null || !IsDecision(response))
        {
            return (false, response is null ? CardReaders.StillDeciding : CardReaders.NoDecision);
        }

        if (ReadToken(partner, response, id) is not { } token)
        {
            return (false, null);
        }

        if (Read(response, evses) is not { Why: null })
        {
            return (false, Read(response, evses)?.Why);
        }

        if (await tokens.StoreAsync([token]) is not [{ Number: not null }]
            || !isAccepted(token.Connection, token.Party))
        {
            return (false, null);
        }

        _requests.Finish(question, question with { Party = token.Party });
        return (true, null);

        // Partners have many ways to say that a card is not theirs. Nobody can be billed for a
        // card that is allowed without its token.
        bool IsDecision(OcpiResponse given) => Read(given, evses) switch
        {
            null => given.Outcome == OcpiOutcome.Rejected
                && given.StatusCode is >= OcpiStatus.ClientError and < OcpiStatus.ServerError,
            { Why: null } => given.Object?["token"] is JsonObject,
            _ => true,
        };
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

    /// <summary>Some backends decide only for one EVSE. The CPO lists the card's own first.
    /// </summary>
    private OcpiCall CallOf(CardQuestion question, string uid, string type) =>
        new(HttpMethod.Post, ModuleIds.Tokens, OcpiSide.Sender, uid, "authorize")
        {
            Body = context.Ledger.State().Evses.GetValueOrDefault(question.Evse) is { } evse
                ? new JsonObject
                {
                    ["location_id"] = OutgoingIds.Of(evse.Published.Location),
                    ["evse_uids"] = new JsonArray((JsonNode)OutgoingIds.Of(question.Evse)),
                }
                : null,
            BodyKind = ObjectKind.LocationReferences,
            DataKind = ObjectKind.AuthorizationInfo,
            Query = [("type", type)],
            From = question.Partner.Connection.PartyOf(question.Evse.Company),
            To = OcpiParty.From(question.Party),
            IsOpenRouted = question is { Party: null, Partner.Connection.HubParty: not null },
            Timeout = EmspModuleLimits.AuthorizeDeadline,
        };

    /// <summary>A response's reason for a rejection, or its authorization_reference.</summary>
    private sealed record Decision(string? Why, string? Reference = null);
}

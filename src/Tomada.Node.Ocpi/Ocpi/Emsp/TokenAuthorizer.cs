using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Asks a backend in real time whether one of its cards may charge.</summary>
internal sealed class TokenAuthorizer(OcpiContext context, BackendCards cards)
{
    public const string FailingProblem = "authorize-failed";

    private const string NotHere = "the card's provider does not allow it at this charging point";

    /// <summary>The requests in a row without a decision, for each connection.</summary>
    private readonly ConcurrentDictionary<string, int> _failures = [];

    /// <inheritdoc cref="AskBackend"/>
    public async Task<BackendVerdict> AskAsync(
        long token, IReadOnlyList<EvseId>? evses, Timestamp? startedAt, CancellationToken ct)
    {
        if (cards.Find(token) is not { } stored
            || context.Partners.Find(stored.Connection) is not { } partner)
        {
            return new BackendVerdict(null);
        }

        // The card may have passed to another driver since the session.
        string? earlier = startedAt is { } start
            ? cards.FindEarlierContract(token, context.Ledger.State().Clock.ToWall(start))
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

        if (stored.Whitelist == TokenWhitelist.Always)
        {
            return new BackendVerdict(listed);
        }

        OcpiResponse response = await partner.SendAsync(CallOf(partner, listed, evses[0]), ct);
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

    /// <summary>Some backends decide only for one EVSE. The CPO lists the card's own first.
    /// </summary>
    private OcpiCall CallOf(OcpiPartner partner, BackendUse use, EvseId id) =>
        new(HttpMethod.Post, ModuleIds.Tokens, OcpiSide.Sender, use.Uid, "authorize")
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
            Query = [("type", use.Type)],
            From = partner.Connection.PartyOf(id.Company),
            To = OcpiParty.Parse(use.Party),
            Timeout = EmspModuleLimits.AuthorizeTimeout,
        };
}

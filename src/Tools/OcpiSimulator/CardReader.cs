using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>The permission to charge: a token in wire format, and how it was authorized.</summary>
internal sealed record Grant(JsonObject Token, string Method, string? Reference);

/// <summary>Authorizes a tapped card by its whitelist type, or by asking the eMSP.</summary>
internal sealed class CardReader(BackendContext context, SimulatedCpo cpo)
{
    public async Task<(string Allowed, Grant? Grant)> AuthorizeAsync(
        string uid, string locationId, string evseUid)
    {
        JsonObject? token = cpo.Tokens.Find(uid);
        string? whitelist = token.Text("whitelist");
        if (whitelist == "ALWAYS" || (whitelist == "ALLOWED" && token.IsTrue("valid")))
        {
            return FromWhitelist(token!);
        }

        if (context.Has(Quirks.AsksOnlyFirstPartner)
            || (token is null && context.Has(Quirks.AsksOnlyKnownCards)))
        {
            return ("UNKNOWN", null);
        }

        OcpiReply reply = await AskAsync(uid, token, locationId, evseUid);
        if (reply.HttpStatus is 0 or >= 500 || reply.StatusCode >= 3000)
        {
            return whitelist is null or "NEVER" ? ("NO_RESPONSE", null) : FromWhitelist(token!);
        }

        string allowed = ReadVerdict(reply);
        JsonObject? info = reply.Data as JsonObject;
        string? reference =
            info.Text(context.Is211 ? "authorization_id" : "authorization_reference");
        if (allowed != "ALLOWED")
        {
            return (allowed, null);
        }

        if (context.Is211 && context.Has(Quirks.RequiresAuthorizationId) && reference is null)
        {
            return ("NOT_ALLOWED", null);
        }

        token = info?["token"] as JsonObject ?? token ?? new JsonObject { ["uid"] = uid };
        return (allowed, new Grant(token, "AUTH_REQUEST", reference));
    }

    private static (string Allowed, Grant? Grant) FromWhitelist(JsonObject token) =>
        token.IsTrue("valid")
            ? ("ALLOWED", new Grant(token, "WHITELIST", null))
            : ("BLOCKED", null);

    private string ReadVerdict(OcpiReply reply)
    {
        if (context.Has(Quirks.HttpStatusIsVerdict))
        {
            return reply.HttpStatus < 300 ? "ALLOWED" : "NOT_ALLOWED";
        }

        if (!reply.IsSuccess)
        {
            return reply.HttpStatus == 404 || reply.StatusCode == 2004 ? "UNKNOWN" : "NOT_ALLOWED";
        }

        return context.Validate("The authorize response", "AuthorizationInfo", reply.Data) is null
            ? reply.Data.Text("allowed")!
            : "NOT_ALLOWED";
    }

    private Task<OcpiReply> AskAsync(string uid, JsonObject? token, string location, string evse)
    {
        if (context.Has(Quirks.AuthorizeNamesFirstEvse))
        {
            evse = cpo.Locations.Find(location).Items("evses").First().Text("uid")!;
        }

        return cpo.Partner.SendAsync(
            HttpMethod.Post, "tokens", "SENDER",
            $"{Partner.PathOf(uid, "authorize")}?type={token.Text("type") ?? "RFID"}",
            new JsonObject { ["location_id"] = location, ["evse_uids"] = new JsonArray(evse) },
            token.Party());
    }
}

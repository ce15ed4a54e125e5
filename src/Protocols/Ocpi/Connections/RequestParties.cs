using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>Checks that a request acts only for a party that its backend registered.</summary>
internal static class RequestParties
{
    public static OcpiParty? FromHeaders(IHeaderDictionary headers, string direction) =>
        OcpiParty.From(
            headers[$"OCPI-{direction}-country-code"], headers[$"OCPI-{direction}-party-id"]);

    /// <summary>Returns the <see cref="OcpiRequest.Sender"/>. Only the hub can vouch for it.
    /// </summary>
    /// <exception cref="OcpiFieldException">The headers name no party of the partner.</exception>
    public static OcpiParty? FindSender(OcpiConnection connection, IHeaderDictionary headers)
    {
        bool isNamed = headers.ContainsKey("OCPI-from-party-id")
            || headers.ContainsKey("OCPI-from-country-code");
        if (!connection.IsOutside || !isNamed)
        {
            return null;
        }

        // A single eMSP has nothing of another party, so its headers may be swapped.
        if (connection is { Outside: OutsideKind.Emsp, AllowedParties: [var only] })
        {
            return only;
        }

        if (FromHeaders(headers, "from") is not { } sender || !connection.ActsFor(sender, null))
        {
            throw new OcpiFieldException("OCPI-from-party-id", "must be a party of this partner");
        }

        return sender == connection.HubParty ? null : sender;
    }

    /// <summary>A token of OCPI 2.1.1 has no party. Gireve names it in the issuer, as FR*ABC.
    /// Otherwise an eMI3 contract ID starts with it.</summary>
    public static OcpiParty? OfToken(JsonObject token) =>
        (OcpiJson.TextOf(token, "issuer") is [_, _, '*', ..] issuer ? OcpiParty.From(issuer) : null)
        ?? OfContract(token);

    /// <summary>
    /// Returns the party that a request acts for. The path and the body decide, because many
    /// backends omit or swap the routing headers.
    /// </summary>
    /// <exception cref="OcpiFieldException">Its parties are invalid, or disagree.</exception>
    public static OcpiParty Find(
        OcpiConnection connection, OcpiRoute route, Dictionary<string, string> path,
        JsonObject? body, OcpiParty? header)
    {
        OcpiParty? inPath = path.TryGetValue("party_id", out string? partyId)
            ? new OcpiFields(new JsonObject
            {
                ["country_code"] = path.GetValueOrDefault("country_code"),
                ["party_id"] = partyId,
            }).Party()
            : null;
        OcpiFields? fields = body is null ? null : new OcpiFields(body);
        OcpiParty? inBody = fields?.OptionalParty() ?? (route.Module == ModuleIds.Commands
            ? fields?.OptionalObject("token")?.OptionalParty()
            : null);
        if (inPath is not null && inBody is not null && inPath != inBody)
        {
            throw new OcpiFieldException("party_id", $"is {inBody}, but the URL has {inPath}");
        }

        List<OcpiParty> own = [.. connection.PartiesAs(route.CallerRole)];
        bool isOwn = header is { } sender && own.Contains(sender);
        bool isSwapped = header is null || header == connection.Party
            || connection.AllowedParties.Contains(header.Value);
        return inPath ?? inBody ?? (isOwn || !isSwapped ? header!.Value : own[0]);
    }

    private static OcpiParty? OfContract(JsonObject token) =>
        string.Concat((OcpiJson.TextOf(token, "contract_id") ?? "").Where(char.IsLetterOrDigit))
            is { Length: >= 11 and <= 15 } contract
            ? OcpiParty.From(contract[..5])
            : null;
}

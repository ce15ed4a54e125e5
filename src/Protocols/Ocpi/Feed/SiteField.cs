using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>A field of a location's details that staff can enter.</summary>
/// <param name="Allowed">Describes its valid values, after "Use".</param>
/// <param name="AllowedInPortuguese">The same in Portuguese.</param>
/// <param name="Parse">Returns a value as it is stored; null if it is invalid.</param>
/// <param name="Read">Returns its value in the details; null if it has none.</param>
/// <param name="Write">Changes it in the details.</param>
internal sealed partial record SiteField(
    string Allowed, string AllowedInPortuguese, Func<string, string?> Parse,
    Func<JsonObject, EvseId?, string?> Read, Action<JsonObject, SiteEdit> Write)
{
    public static SiteField Postcode { get; } = new(
        "up to 10 letters, digits, spaces and hyphens, such as 40020-000",
        "até 10 letras, dígitos, espaços e hifens, como 40020-000",
        text => PostcodePattern().IsMatch(text) ? text : null,
        (details, _) => FeedJson.TextOf(details["postal_code"]),
        (details, edit) => details["postal_code"] = edit.Value);

    public static SiteField Owner { get; } = new(
        "one line of up to 100 characters",
        "uma linha de até 100 caracteres",
        text => text.Length <= 100 && !text.Any(char.IsControl) ? text : null,
        (details, _) => FeedJson.TextOf(details["owner"]?["name"]),
        (details, edit) => details["owner"] = new JsonObject { ["name"] = edit.Value });

    public static SiteField OfficialId { get; } = new(
        "an eMI3 ID such as BR*ABC*E123: country, operator, E, and up to 31 letters, digits or *",
        "um ID eMI3 como BR*ABC*E123: país, operadora, E e até 31 letras, dígitos ou *",
        text => Emi3Pattern().IsMatch(text) ? text.ToUpperInvariant() : null,
        (details, evse) => FeedJson.TextOf(details["evses"]?[evse!.Value.Name]?["evse_id"]),
        WriteId);

    // Every member's node takes the capabilities of an EVSE with details from those details.
    private static void WriteId(JsonObject details, SiteEdit edit)
    {
        JsonNode evses = details["evses"] ??= new JsonObject();
        evses[edit.Evse!.Value.Name] = edit.Value.Length == 0 ? null : new JsonObject
        {
            ["evse_id"] = edit.Value,
            ["capabilities"] = FeedJson.ListOf(
                LocationJson.DefaultCapabilities.Select(each => JsonValue.Create(each))),
        };
    }

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9 -]{0,9}\z")]
    private static partial Regex PostcodePattern();

    [GeneratedRegex(@"^[A-Za-z]{2}\*?[A-Za-z0-9]{3}\*?[Ee][A-Za-z0-9][A-Za-z0-9*]{0,30}\z")]
    private static partial Regex Emi3Pattern();
}

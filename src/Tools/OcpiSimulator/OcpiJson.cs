using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Reads OCPI JSON of any version. A missing or mistyped field reads as null.</summary>
public static class OcpiJson
{
    public static string? Text(this JsonNode? node, string field) =>
        node is JsonObject parent && parent[field] is JsonValue value
            && value.TryGetValue(out string? text) ? text : null;

    public static decimal? Number(this JsonNode? node, string field) =>
        node is JsonObject parent && parent[field] is JsonValue value
            && decimal.TryParse(
                value.ToJsonString(), NumberStyles.Float, CultureInfo.InvariantCulture,
                out decimal number) ? number : null;

    public static bool IsTrue(this JsonNode? node, string field) =>
        node is JsonObject parent && parent[field] is JsonValue value
        && value.TryGetValue(out bool flag) && flag;

    public static DateTimeOffset? Time(this JsonNode? node, string field) =>
        ParseTime(node.Text(field));

    /// <summary>Returns the objects in an array field.</summary>
    public static IEnumerable<JsonObject> Items(this JsonNode? node, string field) =>
        ((node as JsonObject)?[field] as JsonArray)?.OfType<JsonObject>() ?? [];

    /// <summary>Returns the total of a CDR or session, with tax where the version has it.</summary>
    public static decimal? TotalCost(this JsonObject cdr)
    {
        JsonNode? price = cdr["total_cost"];
        return cdr.Number("total_cost") ?? price.Number("incl_vat") ?? price.Number("excl_vat")
            ?? (price.Number("before_taxes")
                + price.Items("taxes").Sum(tax => tax.Number("amount")));
    }

    public static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFF'Z'", CultureInfo.InvariantCulture);

    internal static DateTimeOffset? ParseTime(string? text) =>
        DateTimeOffset.TryParse(
            text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal,
            out DateTimeOffset time) ? time : null;

    internal static JsonObject Copy(this JsonNode node) => node.DeepClone().AsObject();

    internal static JsonArray ToJsonArray(this IEnumerable<JsonNode?> items) => new([.. items]);

    internal static byte[] ToBytes(this JsonNode node) =>
        Encoding.UTF8.GetBytes(node.ToJsonString());

    /// <summary>Copies the named fields that are present.</summary>
    internal static JsonObject Pick(this JsonObject source, params string[] fields) =>
        new(from field in fields
            where source[field] is not null
            select KeyValuePair.Create(field, (JsonNode?)source[field]!.DeepClone()));

    /// <summary>Sets a field, unless the value is null.</summary>
    internal static JsonObject With(this JsonObject target, string field, JsonNode? value)
    {
        if (value is not null)
        {
            target[field] = value;
        }

        return target;
    }

    internal static JsonObject WithParty(this JsonObject target, string party) =>
        target.With("country_code", party[..2]).With("party_id", party[3..]);

    internal static string? Party(this JsonNode? node) =>
        node.Text("country_code") is { Length: 2 } country && node.Text("party_id") is { } id
            ? $"{country}-{id}".ToUpperInvariant()
            : null;

    internal static JsonObject? Child(this JsonNode? node, string list, string key, string? id) =>
        node.Items(list).FirstOrDefault(item => SameId(item.Text(key), id));

    internal static bool SameId(string? left, string? right) =>
        string.Equals(left, right, StringComparison.OrdinalIgnoreCase);
}

using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>Short forms for writing OCPI objects.</summary>
internal static class FeedJson
{
    /// <summary>Sets a field, unless the value is null.</summary>
    public static JsonObject With(this JsonObject json, string name, JsonNode? value)
    {
        if (value is not null)
        {
            json[name] = value;
        }

        return json;
    }

    /// <summary>Returns the items as an array; null if there are none.</summary>
    public static JsonArray? ListOf(IEnumerable<JsonNode?> items) =>
        new JsonArray([.. items.Where(each => each is not null)]) is { Count: > 0 } list
            ? list
            : null;

    /// <summary>Returns a string value; null for anything else.</summary>
    public static string? TextOf(JsonNode? node) =>
        node?.GetValueKind() == JsonValueKind.String ? node.GetValue<string>() : null;

    /// <summary>Cuts a text to a length, and replaces the control characters that OCPI forbids.
    /// </summary>
    public static string Cut(string text, int charsMax)
    {
        StringBuilder cut = new();
        foreach (Rune each in text.EnumerateRunes())
        {
            if (cut.Length + each.Utf16SequenceLength > charsMax)
            {
                break;
            }

            cut.Append(Rune.IsControl(each) ? " " : each.ToString());
        }

        return cut.ToString();
    }

    public static string Time(long unixSeconds) =>
        OcpiJson.Time(DateTimeOffset.FromUnixTimeSeconds(unixSeconds));

    /// <summary>Parses an object that this node wrote.</summary>
    public static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();
}

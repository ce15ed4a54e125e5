using System.Globalization;
using System.Text.Json.Nodes;

namespace Tomada.Node.Ocpi.Protocol.Versions;

/// <summary>Edits objects in place. A value of an unexpected type never causes an error.</summary>
internal static class JsonEdits
{
    // Sums of such numbers cannot overflow a decimal.
    private const decimal NumberMax = 1e15m;

    /// <summary>Removes a field, and returns its value for use in another object.</summary>
    public static JsonNode? Cut(this JsonObject json, string name) =>
        json.Remove(name, out JsonNode? value) ? value : null;

    /// <summary>Sets a field, unless the value is null.</summary>
    public static JsonObject Set(this JsonObject json, string name, JsonNode? value)
    {
        if (value is not null)
        {
            json[name] = value.Parent is null ? value : value.DeepClone();
        }

        return json;
    }

    public static JsonObject Rename(this JsonObject json, string from, string to) =>
        json.Set(to, json.Cut(from));

    /// <summary>Removes the fields whose names are separated by spaces.</summary>
    public static JsonObject Drop(this JsonObject json, string names)
    {
        foreach (string name in names.Split(' '))
        {
            json.Remove(name);
        }

        return json;
    }

    /// <summary>Returns the objects in a list.</summary>
    public static List<JsonObject> Each(this JsonNode? json, string list) =>
        [.. ((json as JsonObject)?[list] as JsonArray ?? []).OfType<JsonObject>()];

    /// <summary>Reads a number, also one that was sent as a string.</summary>
    public static decimal? Amount(this JsonNode? json, string name) =>
        (json as JsonObject)?[name] is JsonValue value && decimal.TryParse(
            value.ToString(), NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
        && Math.Abs(number) <= NumberMax
            ? number
            : null;

    /// <summary>Shortens a text without splitting a surrogate pair.</summary>
    public static string? Shorten(string? text, int charsMax) => text?.Length > charsMax
        ? text[..(char.IsHighSurrogate(text[charsMax - 1]) ? charsMax - 1 : charsMax)]
        : text;
}

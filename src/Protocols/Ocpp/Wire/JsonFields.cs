using System.Globalization;
using System.Text.Json;

namespace Tomada.Ocpp;

/// <summary>
/// Fields as chargers write them: numbers as texts, texts as numbers, and anything missing.
/// </summary>
internal static class JsonFields
{
    /// <summary>The field of an object; null when there is none.</summary>
    public static JsonElement? Field(this JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object
        && parent.TryGetProperty(name, out JsonElement field)
        && field.ValueKind != JsonValueKind.Null
            ? field
            : null;

    /// <summary>The parts of a list; none when there is no list.</summary>
    public static IEnumerable<JsonElement> Items(this JsonElement parent, string name) =>
        parent.Field(name) is { ValueKind: JsonValueKind.Array } list ? list.EnumerateArray() : [];

    public static string? Text(this JsonElement parent, string name) =>
        parent.Field(name) is { } field ? Text(field) : null;

    public static long? Long(this JsonElement parent, string name) =>
        parent.Field(name) is { } field ? Long(field) : null;

    public static int? Int(this JsonElement parent, string name) =>
        parent.Long(name) is { } value and >= int.MinValue and <= int.MaxValue ? (int)value : null;

    public static decimal? Number(this JsonElement parent, string name) =>
        parent.Field(name) is { } field ? Number(field) : null;

    public static DateTimeOffset? Time(this JsonElement parent, string name) =>
        OcppTime.TryRead(parent.Text(name), out DateTimeOffset time) ? time : null;

    public static string? Text(JsonElement field) => field.ValueKind switch
    {
        JsonValueKind.String => field.GetString(),
        JsonValueKind.Number => field.GetRawText(),
        _ => null,
    };

    /// <summary>A fraction is cut.</summary>
    public static long? Long(JsonElement field) =>
        Number(field) is { } value and >= long.MinValue and <= long.MaxValue ? (long)value : null;

    public static decimal? Number(JsonElement field) => decimal.TryParse(
        Text(field), NumberStyles.Float, CultureInfo.InvariantCulture, out decimal value)
            ? value
            : null;
}

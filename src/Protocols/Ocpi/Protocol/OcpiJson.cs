using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Tomada.Common;

namespace Tomada.Node.Ocpi.Protocol;

/// <summary>Parses and writes OCPI's JSON and its timestamps.</summary>
internal static class OcpiJson
{
    private static readonly JsonDocumentOptions s_reading =
        new() { MaxDepth = OcpiLimits.DepthMax };

    // The output is never embedded in HTML, and escapes would hide the '+' of a phone number.
    private static readonly JsonWriterOptions s_writing =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// Parses a body so that no later access throws. Null fields are dropped, the last of two equal
    /// names counts, and invalid text is replaced.
    /// </summary>
    /// <returns>Null if the bytes are not JSON.</returns>
    public static JsonNode? Parse(ReadOnlySpan<byte> bytes)
    {
        bytes = bytes.StartsWith(Encoding.UTF8.Preamble) ? bytes[3..] : bytes;
        bytes = Utf8.IsValid(bytes)
            ? bytes
            : Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(bytes));
        try
        {
            return Convert(JsonElement.Parse(bytes, s_reading));
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public static byte[] ToBytes(JsonNode node) =>
        JsonBytes.Of(json => node.WriteTo(json), s_writing);

    /// <summary>Writes a time in UTC with whole seconds, which every backend reads.</summary>
    public static string Time(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Reads a time with any offset or fraction. Without an offset it is UTC.</summary>
    public static DateTimeOffset? ParseTime(string? text) =>
        text is [_, _, _, _, '-', ..] && DateTimeOffset.TryParse(
            text, CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal,
            out DateTimeOffset time) && time.Year < 9_000
            ? time
            : null;

    /// <summary>Returns a string field; null if there is no such object or string.</summary>
    public static string? TextOf(JsonNode? node, string name) =>
        (node as JsonObject)?[name] is JsonValue value && value.TryGetValue(out string? text)
            ? text
            : null;

    /// <summary>Returns the <c>last_updated</c> of an object; null if it has none.</summary>
    public static DateTimeOffset? LastUpdatedOf(JsonNode? node) =>
        ParseTime(TextOf(node, "last_updated"));

    private static JsonNode? Convert(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object => ConvertObject(element),
        JsonValueKind.Array => new JsonArray([.. element.EnumerateArray().Select(Convert)]),
        JsonValueKind.String => JsonValue.Create(Decode(element, each => each.GetString()!)),
        JsonValueKind.Null => null,
        _ => JsonValue.Create(element),
    };

    private static JsonObject ConvertObject(JsonElement element)
    {
        JsonObject result = [];
        foreach (JsonProperty field in element.EnumerateObject())
        {
            if (Convert(field.Value) is { } value)
            {
                result[Decode(field, each => each.Name)] = value;
            }
        }

        return result;
    }

    /// <summary>An escaped surrogate without its pair is valid JSON, but not valid text.</summary>
    private static string Decode<T>(T source, Func<T, string> read)
    {
        try
        {
            return read(source);
        }
        catch (InvalidOperationException)
        {
            return "\uFFFD";
        }
    }
}

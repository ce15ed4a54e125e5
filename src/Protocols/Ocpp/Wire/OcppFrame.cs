using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace Tomada.Ocpp;

/// <summary>One message of OCPP-J: a call, or how a call ended.</summary>
/// <param name="Id">Who called gave it.</param>
internal abstract partial record OcppFrame(string Id)
{
    private static readonly JsonElement s_empty = Parse("{}"u8.ToArray());

    /// <summary>[2, id, action, payload]</summary>
    public sealed record Call(string Id, string Action, JsonElement Payload) : OcppFrame(Id);

    /// <summary>[3, id, payload]</summary>
    public sealed record Result(string Id, JsonElement Payload) : OcppFrame(Id);

    /// <summary>[4, id, code, text, details]</summary>
    public sealed record Failure(string Id, string Code, string Text) : OcppFrame(Id);

    /// <summary>
    /// Reads what chargers really send. A payload that is no JSON counts as empty: whoever sent it
    /// waits for an answer, and would ask again for ever.
    /// </summary>
    /// <returns>False when not even the id can be read.</returns>
    public static bool TryRead(byte[] bytes, [NotNullWhen(true)] out OcppFrame? frame)
    {
        try
        {
            JsonElement root = Parse(bytes);
            frame = root.ValueKind == JsonValueKind.Array ? Read([.. root.EnumerateArray()]) : null;
        }
        catch (JsonException)
        {
            frame = ReadBeginning(bytes);
        }

        return frame is not null;
    }

    private static JsonElement Parse(byte[] bytes) => JsonElement.Parse(WithValidText(bytes));

    /// <summary>
    /// Replaces invalid UTF-8 and unpaired surrogates. JSON with them parses, but reading such a
    /// name or value throws.
    /// </summary>
    private static byte[] WithValidText(byte[] bytes) =>
        Utf8.IsValid(bytes) && bytes.AsSpan().IndexOf(@"\u"u8) < 0
            ? bytes
            : Encoding.UTF8.GetBytes(Escape().Replace(
                Encoding.UTF8.GetString(bytes),
                escape => escape.Groups["unpaired"].Success ? "\uFFFD" : escape.Value));

    private static OcppFrame? Read(JsonElement[] parts)
    {
        string? id = parts.Length > 1 ? JsonFields.Text(parts[1]) : null;
        return id is null ? null : JsonFields.Long(parts[0]) switch
        {
            2 when parts.Length > 2 && JsonFields.Text(parts[2]) is { } action =>
                new Call(id, action, PayloadOf(parts, 3)),
            3 => new Result(id, PayloadOf(parts, 2)),
            4 => new Failure(id, TextOf(parts, 2), TextOf(parts, 3)),
            _ => null,
        };
    }

    private static JsonElement PayloadOf(JsonElement[] parts, int at) =>
        parts.Length > at && parts[at].ValueKind == JsonValueKind.Object ? parts[at] : s_empty;

    private static string TextOf(JsonElement[] parts, int at) =>
        parts.Length > at ? JsonFields.Text(parts[at]) ?? string.Empty : string.Empty;

    /// <summary>Of a message that is damaged further on, or too long.</summary>
    private static OcppFrame? ReadBeginning(byte[] bytes)
    {
        const int Enough = 400;
        string text = Encoding.UTF8.GetString(bytes, 0, Math.Min(bytes.Length, Enough));
        Match match = Beginning().Match(text);
        string id = match.Groups["id"].Value;
        return !match.Success ? null
            : match.Groups["type"].Value != "2" ? new Failure(id, "Unreadable", "invalid JSON")
            : match.Groups["action"] is { Success: true } action
                ? new Call(id, action.Value, s_empty)
                : null;
    }

    [GeneratedRegex("""
        ^\s*\[\s*(?<type>[234])\s*,\s*"(?<id>[^"\\]{1,100})"\s*(,\s*"(?<action>[^"\\]{1,100})")?
        """)]
    private static partial Regex Beginning();

    [GeneratedRegex("""
        \\\\
        | \\u[dD][89abAB][0-9a-fA-F]{2} \\u[dD][c-fC-F][0-9a-fA-F]{2}
        | (?<unpaired> \\u[dD][89a-fA-F][0-9a-fA-F]{2})
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Escape();
}

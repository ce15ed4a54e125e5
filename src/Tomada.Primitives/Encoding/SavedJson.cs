using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace Tomada.Primitives.Encoding;

/// <summary>
/// JSON as people and their editors save it: UTF-8 or UTF-16 with or without a byte order mark,
/// with comments and commas at the end of a list. A field that is null counts as absent.
/// </summary>
public static partial class SavedJson
{
    /// <summary>Most numbers of a file that may be written as texts.</summary>
    private const int OddNumbersMax = 1_000;

    /// <summary>The syntax that is accepted.</summary>
    public static JsonDocumentOptions Options { get; } = new()
    {
        AllowDuplicateProperties = false,
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
    };

    /// <summary>Reads one value; dispose it.</summary>
    /// <exception cref="JsonException">It is none, or a field is given twice.</exception>
    public static JsonDocument Parse(ReadOnlyMemory<byte> saved)
    {
        JsonDocument document = ParseWithNulls(saved);
        if (!HasNull(document.RootElement))
        {
            return document;
        }

        using (document)
        {
            ArrayBufferWriter<byte> text = new();
            using (Utf8JsonWriter writer = new(text))
            {
                WriteWithoutNulls(writer, document.RootElement);
            }

            return JsonDocument.Parse(text.WrittenMemory);
        }
    }

    /// <summary>
    /// Reads a value by its codec. Where that wants a whole number, "5" and 5.0 are 5 too: forms
    /// and spreadsheets write them so.
    /// </summary>
    /// <exception cref="JsonException">It is no JSON, or a field is given twice.</exception>
    public static bool TryRead<T>(
        ReadOnlyMemory<byte> saved,
        Codec<T> codec,
        [MaybeNullWhen(false)] out T value,
        [NotNullWhen(false)] out string? why)
    {
        using JsonDocument document = Parse(saved);
        if (codec.TryReadJson(document.RootElement, out value, out why))
        {
            return true;
        }

        JsonNode root = JsonNode.Parse(
            document.RootElement.GetRawText(), documentOptions: Options)!;
        for (int i = 0; i < OddNumbersMax && TryMakePlain(root, why); i++)
        {
            string before = why;
            using JsonDocument plainer = JsonDocument.Parse(root.ToJsonString());
            if (codec.TryReadJson(plainer.RootElement, out value, out why))
            {
                return true;
            }

            if (why.Split(": ")[0] == before.Split(": ")[0])
            {
                // It was to be a text, and the reason is what was wrong with that.
                why = before;
                return false;
            }
        }

        return false;
    }

    /// <summary>The text in UTF-8, without a byte order mark.</summary>
    /// <exception cref="JsonException">It is neither UTF-8 nor UTF-16.</exception>
    public static ReadOnlyMemory<byte> ToUtf8(ReadOnlyMemory<byte> saved)
    {
        // JSON has no zero bytes: one beside the first letter shows UTF-16 without a mark.
        ReadOnlyMemory<byte> text = saved.Span switch
        {
            [0xEF, 0xBB, 0xBF, ..] => saved[3..],
            [0xFF, 0xFE, ..] => FromUtf16(saved[2..], isBigEndian: false),
            [0xFE, 0xFF, ..] => FromUtf16(saved[2..], isBigEndian: true),
            [not 0, 0, ..] => FromUtf16(saved, isBigEndian: false),
            [0, not 0, ..] => FromUtf16(saved, isBigEndian: true),
            _ => saved,
        };
        return Utf8.IsValid(text.Span)
            ? text
            : throw new JsonException(
                "the text is neither UTF-8 nor UTF-16; save it again with the encoding UTF-8");
    }

    /// <summary>Describes a syntax error, with the line and column that an editor shows.</summary>
    public static string Describe(Exception error) =>
        error is JsonException { LineNumber: { } line, BytePositionInLine: { } column }
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"line {line + 1}, column {column + 1}: {error.Message.Split(" LineNumber: ")[0]}")
            : error.Message;

    private static JsonDocument ParseWithNulls(ReadOnlyMemory<byte> saved)
    {
        try
        {
            ReadOnlyMemory<byte> text = ToUtf8(saved);
            RequireWholeCharacters(text.Span);
            return JsonDocument.Parse(text, Options);
        }
        catch (JsonException invalid)
        {
            throw new JsonException(Describe(invalid), invalid);
        }
    }

    /// <summary>Rejects an escaped lone surrogate, which every later step would throw on.</summary>
    private static void RequireWholeCharacters(ReadOnlySpan<byte> text)
    {
        if (text.IndexOf("\\ud"u8) < 0 && text.IndexOf("\\uD"u8) < 0)
        {
            return;
        }

        Utf8JsonReader reader = new(
            text,
            new JsonReaderOptions
            {
                AllowTrailingCommas = true,
                CommentHandling = JsonCommentHandling.Skip,
            });
        try
        {
            while (reader.Read())
            {
                _ = reader.ValueIsEscaped ? reader.GetString() : null;
            }
        }
        catch (InvalidOperationException)
        {
            int line = text[..(int)reader.TokenStartIndex].Count((byte)'\n') + 1;
            throw new JsonException(string.Create(
                CultureInfo.InvariantCulture,
                $"line {line}: a \\u escape is only half of a character; remove it"));
        }
    }

    /// <summary>Makes a whole number of the value that a refusal names; false if it is none.
    /// </summary>
    private static bool TryMakePlain(JsonNode root, string refusal)
    {
        JsonNode? at = root;
        int end = refusal.IndexOf(": ", StringComparison.Ordinal);
        foreach (string step in refusal[..Math.Max(end, 0)].Split(
            ['.', '['], StringSplitOptions.RemoveEmptyEntries))
        {
            at = at switch
            {
                JsonObject record => record[step],
                JsonArray list when int.TryParse(
                    step.TrimEnd(']'), NumberStyles.None, CultureInfo.InvariantCulture,
                    out int index) && index < list.Count => list[index],
                _ => null,
            };
        }

        if (at is not JsonValue odd || !Whole().IsMatch(odd.ToString()))
        {
            return false;
        }

        string plain = odd.ToString().Trim().Split('.')[0];
        if (odd.ToJsonString() == plain)
        {
            return false;
        }

        odd.ReplaceBy(JsonNode.Parse(plain));
        return true;
    }

    [GeneratedRegex(@"^\s*(0|-?[1-9][0-9]{0,17})(\.0+)?\s*$")]
    private static partial Regex Whole();

    private static byte[] FromUtf16(ReadOnlyMemory<byte> text, bool isBigEndian) =>
        System.Text.Encoding.UTF8.GetBytes(
            (isBigEndian ? System.Text.Encoding.BigEndianUnicode : System.Text.Encoding.Unicode)
            .GetString(text.Span));

    private static bool HasNull(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Object => json.EnumerateObject().Any(
            each => each.Value.ValueKind == JsonValueKind.Null || HasNull(each.Value)),
        JsonValueKind.Array => json.EnumerateArray().Any(HasNull),
        _ => false,
    };

    private static void WriteWithoutNulls(Utf8JsonWriter writer, JsonElement json)
    {
        switch (json.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                foreach (JsonProperty each in json.EnumerateObject())
                {
                    if (each.Value.ValueKind != JsonValueKind.Null)
                    {
                        writer.WritePropertyName(each.Name);
                        WriteWithoutNulls(writer, each.Value);
                    }
                }

                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (JsonElement each in json.EnumerateArray())
                {
                    WriteWithoutNulls(writer, each);
                }

                writer.WriteEndArray();
                break;
            default:
                json.WriteTo(writer);
                break;
        }
    }
}

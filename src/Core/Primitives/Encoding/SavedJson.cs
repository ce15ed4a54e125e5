using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Unicode;

namespace Tomada.Primitives.Encoding;

/// <summary>
/// JSON as people and their editors save it: UTF-8, or UTF-16 with a byte order mark, with
/// comments and commas at the end of a list. A field that is null counts as absent.
/// </summary>
public static class SavedJson
{
    private static readonly JsonDocumentOptions s_options = new()
    {
        AllowDuplicateProperties = false,
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
    };

    /// <summary>Reads one value; dispose it.</summary>
    /// <exception cref="JsonException">It is none, or a field is given twice.</exception>
    public static JsonDocument Parse(ReadOnlyMemory<byte> saved) =>
        JsonDocument.Parse(ParseNode(saved)?.ToJsonString() ?? "null");

    /// <summary>Reads one value that can be changed.</summary>
    /// <exception cref="JsonException">It is none, or a field is given twice.</exception>
    public static JsonNode? ParseNode(ReadOnlyMemory<byte> saved)
    {
        try
        {
            JsonNode? root = JsonNode.Parse(ToUtf8(saved).Span, null, s_options);
            RemoveNulls(root);
            return root;
        }
        catch (Exception invalid) when (invalid is JsonException or InvalidOperationException)
        {
            throw new JsonException(Describe(invalid), invalid);
        }
    }

    /// <summary>Reads a value by its codec.</summary>
    /// <exception cref="JsonException">It is no JSON, or a field is given twice.</exception>
    public static bool TryRead<T>(
        ReadOnlyMemory<byte> saved,
        Codec<T> codec,
        [MaybeNullWhen(false)] out T value,
        [NotNullWhen(false)] out string? why)
    {
        using JsonDocument document = Parse(saved);
        return codec.TryReadJson(document.RootElement, out value, out why);
    }

    /// <summary>The text in UTF-8, without a byte order mark.</summary>
    /// <exception cref="JsonException">It is neither UTF-8 nor UTF-16.</exception>
    public static ReadOnlyMemory<byte> ToUtf8(ReadOnlyMemory<byte> saved)
    {
        ReadOnlyMemory<byte> text = saved.Span switch
        {
            [0xEF, 0xBB, 0xBF, ..] => saved[3..],
            [0xFF, 0xFE, ..] => FromUtf16(saved[2..], System.Text.Encoding.Unicode),
            [0xFE, 0xFF, ..] => FromUtf16(saved[2..], System.Text.Encoding.BigEndianUnicode),
            _ => saved,
        };
        return Utf8.IsValid(text.Span) && text.Span is not ([0, ..] or [_, 0, ..])
            ? text
            : throw new JsonException(
                "the text is neither UTF-8 nor UTF-16 with a byte order mark; save it as UTF-8");
    }

    /// <summary>Describes a syntax error, with the line and column that an editor shows.</summary>
    public static string Describe(Exception error) =>
        error is JsonException { LineNumber: { } line, BytePositionInLine: { } column }
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"line {line + 1}, column {column + 1}: {error.Message.Split(" LineNumber: ")[0]}")
            : error.Message;

    private static byte[] FromUtf16(ReadOnlyMemory<byte> text, System.Text.Encoding utf16) =>
        System.Text.Encoding.UTF8.GetBytes(utf16.GetString(text.Span));

    private static void RemoveNulls(JsonNode? node)
    {
        if (node is JsonObject record)
        {
            foreach ((string name, JsonNode? value) in record.ToArray())
            {
                RemoveNulls(value);
                if (value is null)
                {
                    record.Remove(name);
                }
            }
        }
        else if (node is JsonArray list)
        {
            list.ToList().ForEach(RemoveNulls);
        }
        else if (node?.GetValueKind() == JsonValueKind.String)
        {
            RequireWholeCharacters(node);
        }
    }

    /// <summary>Rejects an escaped lone surrogate, which every later step would throw on.</summary>
    private static void RequireWholeCharacters(JsonNode text)
    {
        try
        {
            _ = text.GetValue<string>();
        }
        catch (InvalidOperationException)
        {
            throw new JsonException(
                $"{text.GetPath().TrimStart('$', '.')}: a \\u escape is only half of a character; "
                + "remove it");
        }
    }
}

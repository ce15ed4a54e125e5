using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Control.Http;

/// <summary>Reads request bodies, with errors that name the field.</summary>
internal static class RequestBody
{
    /// <summary>The largest request body, in bytes.</summary>
    public const int BytesMax = 128 * 1024;

    private static readonly JsonDocumentOptions s_strict =
        new() { AllowDuplicateProperties = false };

    /// <summary>Reads JSON whatever the Content-Type header is.</summary>
    /// <exception cref="ControlProblemException">The body is invalid.</exception>
    public static async Task<T> ReadAsync<T>(HttpContext context, JsonTypeInfo<T> type)
        where T : class
    {
        using JsonDocument document = await ParseAsync(context);
        JsonElement json = document.RootElement;
        if (typeof(T) == typeof(Body))
        {
            return Body.Codec.TryReadJson(json, out Body? body, out string? why)
                ? (T)(object)body
                : throw ControlProblem.BadRequest(why);
        }

        // Routes whose fields are all optional accept an empty value, such as null or [].
        bool isIgnored = type.Properties.Count > 0 && HasContentWithoutFields(json);
        json = json.ValueKind == JsonValueKind.Object ? json : JsonElement.Parse("{}");
        CheckFields(json, type);
        if (isIgnored)
        {
            // A list of payments that is read as {} would mean all payments.
            throw ControlProblem.BadRequest(
                "The request body is not a JSON object. Send one with these fields: "
                + $"{string.Join(", ", type.Properties.Select(each => each.Name))}.");
        }

        try
        {
            return json.Deserialize(type)!;
        }
        catch (JsonException invalid) when (invalid.InnerException is DecodeException why)
        {
            throw ControlProblem.BadRequest(
                $"The request body has an invalid value at {invalid.Path}: {why.Message}");
        }
        catch (JsonException wrongType)
        {
            throw ControlProblem.BadRequest(
                $"The request body has a value of the wrong type at {wrongType.Path}. "
                + $"The types are in {ControlRoutes.Prefix}/openapi.json.");
        }
    }

    /// <summary>Reads one field. Returns null if it is missing or not a string.</summary>
    /// <exception cref="ControlProblemException">The body is not JSON.</exception>
    public static async Task<string?> ReadStringAsync(HttpContext context, string field)
    {
        using JsonDocument document = await ParseAsync(context);
        return document.RootElement is { ValueKind: JsonValueKind.Object } json
            && json.TryGetProperty(field, out JsonElement value)
            && value.ValueKind == JsonValueKind.String
                ? value.GetString()
                : null;
    }

    /// <exception cref="ControlProblemException">The body is not JSON.</exception>
    public static async Task<JsonDocument> ParseAsync(HttpContext context)
    {
        try
        {
            return await JsonDocument.ParseAsync(
                context.Request.Body, s_strict, context.RequestAborted);
        }
        catch (BadHttpRequestException unreadable)
        {
            throw new ControlProblemException(
                unreadable.StatusCode,
                $"Cannot read the request body. Send at most {BytesMax} bytes of JSON. "
                + unreadable.Message);
        }
        catch (JsonException malformed)
        {
            throw ControlProblem.BadRequest(
                $"The request body is not valid JSON: {malformed.Message}");
        }
    }

    private static bool HasContentWithoutFields(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Array => json.GetArrayLength() > 0,
        JsonValueKind.String => !json.ValueEquals(""),
        _ => false,
    };

    private static void CheckFields(JsonElement json, JsonTypeInfo type)
    {
        string[] names = [.. type.Properties.Select(each => each.Name)];
        string advice = $"Send a JSON object with these fields: {string.Join(", ", names)}.";
        foreach (JsonPropertyInfo field in type.Properties
            .Where(each => each.AssociatedParameter is { HasDefaultValue: false }))
        {
            if (!json.TryGetProperty(field.Name, out JsonElement value)
                || (value.ValueKind == JsonValueKind.Null && !field.IsSetNullable))
            {
                throw ControlProblem.BadRequest($"The field '{field.Name}' is missing. {advice}");
            }
        }

        if (type.UnmappedMemberHandling == JsonUnmappedMemberHandling.Disallow
            && json.EnumerateObject().Select(each => each.Name).Except(names).FirstOrDefault()
                is { } unknown)
        {
            throw ControlProblem.BadRequest(
                $"Unknown field '{ControlProblem.Shorten(unknown)}'. {advice}");
        }
    }
}

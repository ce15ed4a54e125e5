using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Import.Ocpi;

/// <summary>Reads fields of records that can contain any JSON.</summary>
public static class JsonFields
{
    /// <summary>
    /// Checks for duplicate fields and invalid strings, which would throw when read.
    /// </summary>
    public static bool IsWellFormed(JsonNode? node)
    {
        try
        {
            return node switch
            {
                JsonObject record => record.All(each => IsWellFormed(each.Value)),
                JsonArray list => list.All(IsWellFormed),
                JsonValue value when value.GetValueKind() == JsonValueKind.String =>
                    value.GetValue<string>() is not null,
                _ => true,
            };
        }
        catch (Exception malformed)
            when (malformed is ArgumentException or InvalidOperationException)
        {
            return false;
        }
    }

    /// <summary>Returns a string, or a number as a string; null for anything else.</summary>
    public static string? Text(this JsonObject record, string name) => record[name] switch
    {
        JsonValue value when value.GetValueKind() == JsonValueKind.String =>
            value.GetValue<string>(),
        JsonValue value when value.GetValueKind() == JsonValueKind.Number => value.ToJsonString(),
        _ => null,
    };

    /// <summary>
    /// Exceeds every real quantity, while a product of two still fits in a decimal.
    /// </summary>
    private const decimal NumberMax = 1_000_000_000_000;

    /// <summary>
    /// Reads a number, also from a string or with a decimal comma; null if invalid. Huge values are
    /// clamped to a bound that every rule rejects.
    /// </summary>
    public static decimal? Number(this JsonObject record, string name) =>
        decimal.TryParse(
            record.Text(name)?.Trim().Replace(',', '.'), NumberStyles.Float,
            CultureInfo.InvariantCulture, out decimal number)
            ? Math.Clamp(number, -NumberMax, NumberMax)
            : null;

    /// <summary>Reads a boolean, also from a string or from 1 and 0; null if invalid.</summary>
    public static bool? Flag(this JsonObject record, string name) => record[name] switch
    {
        JsonValue value when value.TryGetValue(out bool flag) => flag,
        JsonValue => record.Text(name)?.Trim().ToUpperInvariant() switch
        {
            "TRUE" or "YES" or "1" => true,
            "FALSE" or "NO" or "0" => false,
            _ => null,
        },
        _ => null,
    };

    /// <summary>Detaches the objects of an array so that they can be added to another.</summary>
    public static List<JsonObject> TakeObjects(
        this JsonObject record, string name, RecordLog log)
    {
        List<JsonObject> objects = record.Objects(name, log);
        (record[name] as JsonArray)?.Clear();
        return objects;
    }

    /// <summary>Returns the objects of an array and counts all other items as skipped.</summary>
    public static List<JsonObject> Objects(this JsonObject record, string name, RecordLog log)
    {
        List<JsonObject> objects = [];
        foreach (JsonNode? each in record[name] as JsonArray ?? [])
        {
            if (each is JsonObject item)
            {
                objects.Add(item);
            }
            else
            {
                log.Correct($"{name}: item that is not an object skipped");
            }
        }

        return objects;
    }
}

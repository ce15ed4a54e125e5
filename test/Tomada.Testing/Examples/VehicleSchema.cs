using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Primitives.Encoding;
using Tomada.Routing;

namespace Tomada.Testing.Examples;

/// <summary>
/// Describes a plan request's vehicle from the planner's own codec and models, which the project of
/// the device messages cannot see.
/// </summary>
internal static partial class VehicleSchema
{
    /// <summary>Completes every vehicle in a schema or document, and returns that.</summary>
    public static JsonObject AddTo(JsonObject document)
    {
        Visit(document);
        return document;
    }

    private static void Visit(JsonNode? node)
    {
        if (node is not JsonObject fields)
        {
            return;
        }

        foreach ((_, JsonNode? value) in fields)
        {
            Visit(value);
        }

        if (fields["properties"] is JsonObject properties && properties.ContainsKey("vehicle"))
        {
            properties["vehicle"] = new JsonObject
            {
                ["oneOf"] = new JsonArray(
                    new JsonObject
                    {
                        ["type"] = "string",
                        ["description"] = "The ID of a built-in model: "
                            + string.Join(", ", VehicleModels.All.Select(each => each.Id)),
                    },
                    Record(VehicleModel.Codec)),
            };
        }
    }

    private static JsonObject Record<T>(Codec<T> codec)
    {
        RecordField[] fields = [.. codec.Fields];
        return new JsonObject
        {
            ["type"] = "object",
            ["properties"] = new JsonObject(fields.Select(
                each => KeyValuePair.Create(each.Name, (JsonNode?)Field(each)))),
            ["required"] = new JsonArray(
                [.. fields.Where(each => each.IsRequired).Select(each => (JsonNode)each.Name)]),
        };
    }

    private static JsonObject Field(RecordField field)
    {
        if (field.Type == typeof(Consumption))
        {
            return Record(Consumption.Codec);
        }

        if (field.Type == typeof(int) || field.Type == typeof(int?))
        {
            int[] range = [.. Number().Matches(field.Allowed)
                .Select(each => int.Parse(each.Value, CultureInfo.InvariantCulture))];
            return new() { ["type"] = "integer", ["minimum"] = range[0], ["maximum"] = range[1] };
        }

        if (field.Type == typeof(string))
        {
            return new() { ["type"] = "string", ["description"] = field.Allowed };
        }

        return new JsonObject
        {
            ["type"] = "array",
            ["description"] = field.Allowed,
            ["items"] = field.Name == "dcCurve"
                ? Record(CurvePoint.Codec)
                : new JsonObject { ["type"] = "string", ["description"] = "an OCPI ConnectorType" },
        };
    }

    [GeneratedRegex(@"\d+")]
    private static partial Regex Number();
}

using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>Converts bodies between the internal model and what one backend expects.</summary>
internal static class OcpiBodies
{
    /// <summary>Converts one object. It may change and return its input.</summary>
    public static JsonObject Write(
        OcpiConnection connection, ObjectKind kind, JsonObject model, bool isPatch)
    {
        JsonObject wire =
            OcpiTranslator.For(connection.Version).Write(connection, kind, model, isPatch);
        DropNulls(wire);
        if (!isPatch && connection.IsOn(OcpiSettings.SendNulls))
        {
            OptionalFields.Fill(kind, wire);
        }

        return wire;
    }

    /// <summary>Converts the data of a response to a backend: one object or a list.</summary>
    public static JsonNode? WriteData(OcpiConnection connection, ObjectKind kind, JsonNode? data) =>
        Map(data?.Parent is null ? data : data.DeepClone(), x => Write(connection, kind, x, false));

    /// <summary>Converts the data of a backend's response.</summary>
    public static JsonNode? ReadData(OcpiConnection connection, ObjectKind kind, JsonNode? data) =>
        Map(data, x => OcpiTranslator.For(connection.Version).Read(connection, kind, x, false));

    private static JsonNode? Map(JsonNode? data, Func<JsonObject, JsonObject> convert)
    {
        if (data is not JsonArray list)
        {
            return data is JsonObject single ? convert(single) : data;
        }

        JsonNode?[] items = [.. list];
        list.Clear();
        return new JsonArray([.. items.Select(each => each is JsonObject x ? convert(x) : each)]);
    }

    private static void DropNulls(JsonNode? node)
    {
        if (node is JsonObject fields)
        {
            for (int at = fields.Count - 1; at >= 0; at--)
            {
                if (fields.GetAt(at).Value is { } value)
                {
                    DropNulls(value);
                }
                else
                {
                    fields.RemoveAt(at);
                }
            }
        }
        else if (node is JsonArray list)
        {
            foreach (JsonNode? item in list)
            {
                DropNulls(item);
            }
        }
    }
}

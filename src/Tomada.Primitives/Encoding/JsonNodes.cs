using System.Text.Json.Nodes;

namespace Tomada.Primitives.Encoding;

/// <summary>
/// Replaces the generic methods of JSON nodes, which accept any object and so need reflection.
/// </summary>
public static class JsonNodes
{
    /// <summary>Puts another node in this node's place. A root has no place and stays.</summary>
    public static void ReplaceBy(this JsonNode node, JsonNode? other)
    {
        if (node.Parent is JsonArray list)
        {
            list[node.GetElementIndex()] = other;
        }
        else if (node.Parent is JsonObject record)
        {
            record[node.GetPropertyName()] = other;
        }
    }
}

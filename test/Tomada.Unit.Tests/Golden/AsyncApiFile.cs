using System.Text.Json.Nodes;

namespace Tomada.Golden.Tests;

/// <summary>
/// Reads the subset of YAML in which <c>asyncapi.yaml</c> is generated: indented keys, list items
/// that start with a dash on its own line, and values in JSON.
/// </summary>
internal static class AsyncApiFile
{
    public static JsonNode Parse(IEnumerable<string> lines) =>
        ReadBlock(new Queue<string>(lines.Where(line => line.TrimStart() is [not '#', ..])));

    private static JsonNode ReadBlock(Queue<string> lines)
    {
        int indent = IndentOf(lines.Peek());
        JsonNode block = lines.Peek().Trim() == "-" ? new JsonArray() : new JsonObject();
        while (lines.TryPeek(out string? next) && IndentOf(next) == indent)
        {
            string line = lines.Dequeue().Trim();
            if (block is JsonArray list)
            {
                list.Add(ReadBlock(lines));
                continue;
            }

            string[] parts = line.Split(':', 2);
            block[parts[0].Trim('"')] =
                parts[1].Length == 0 ? ReadBlock(lines) : JsonNode.Parse(parts[1]);
        }

        return block;
    }

    private static int IndentOf(string line) => line.Length - line.TrimStart().Length;
}

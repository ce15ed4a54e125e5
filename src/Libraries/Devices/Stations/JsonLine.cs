using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Tomada.Devices;

/// <summary>Reads the lines of a station's files.</summary>
internal static class JsonLine
{
    /// <summary>Returns null for a damaged line, such as one that a power cut left unfinished.
    /// </summary>
    public static T? TryParse<T>(string line, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize(line, type);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

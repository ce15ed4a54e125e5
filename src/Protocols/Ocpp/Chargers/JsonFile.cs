using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Tomada.Ocpp;

/// <summary>Small files of the gateway's own.</summary>
internal static class JsonFile
{
    /// <summary>Returns null for a missing file, and for a damaged one after a warning.</summary>
    public static T? Read<T>(string path, JsonTypeInfo<T> type, Action<string>? warn = null)
        where T : class
    {
        try
        {
            return File.Exists(path)
                ? JsonSerializer.Deserialize(File.ReadAllBytes(path), type)
                : null;
        }
        catch (Exception failure) when (failure is IOException or JsonException)
        {
            warn?.Invoke($"cannot read {path}, so its defaults apply: {failure.Message}");
            return null;
        }
    }
}

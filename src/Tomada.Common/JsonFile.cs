using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Tomada.Common;

/// <summary>What a command also writes for programs.</summary>
public static class JsonFile
{
    /// <exception cref="UserException">The file cannot be written.</exception>
    public static async Task WriteAsync<T>(
        FileInfo file, T answer, JsonTypeInfo<T> type, CancellationToken stop)
    {
        try
        {
            await File.WriteAllTextAsync(
                file.FullName, JsonSerializer.Serialize(answer, type) + "\n", stop);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration(refused.Message);
        }
    }
}

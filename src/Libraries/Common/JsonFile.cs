using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Tomada.Common;

/// <summary>Writes the file that a command's <c>--json</c> option names.</summary>
public static class JsonFile
{
    /// <summary>Writes in place, because the file may be a pipe or /dev/stdout.</summary>
    /// <exception cref="UserException">The file cannot be written.</exception>
    public static async Task WriteAsync<T>(
        FileInfo file, T answer, JsonTypeInfo<T> type, CancellationToken stop)
    {
        try
        {
            await File.WriteAllTextAsync(
                file.FullName, JsonSerializer.Serialize(answer, type) + "\n", stop);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw Files.CannotWrite(file, failure);
        }
    }
}

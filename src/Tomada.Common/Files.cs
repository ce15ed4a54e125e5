namespace Tomada.Common;

/// <summary>Reads what a person names; a refusal says which file and what is wrong.</summary>
public static class Files
{
    public const string FarFromRoads = "location: more than 60 km from every place of the roads";

    public static byte[] ReadAll(FileInfo file, long bytesMax)
    {
        try
        {
            return file.Length <= bytesMax
                ? File.ReadAllBytes(file.FullName)
                : throw UserException.Configuration(
                    $"{file}: {file.Length} bytes; allowed are up to {bytesMax}");
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration($"{file}: {failed.Message}");
        }
    }

    public static void Count(SortedDictionary<string, int> counts, string reason) =>
        counts[reason] = counts.GetValueOrDefault(reason) + 1;
}

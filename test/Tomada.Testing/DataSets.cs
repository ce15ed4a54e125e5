using Xunit;

namespace Tomada.Testing;

/// <summary>
/// Finds real maps, feeds and lists. They are in the folder that <c>TOMADA_DATASETS</c> names, or
/// by default in <c>../shared/data</c> beside the checkout.
/// </summary>
public static class DataSets
{
    /// <summary>Returns the path of a file, or skips the running test if it is missing.</summary>
    public static string Require(params string[] parts)
    {
        string path = Path.GetFullPath(Path.Combine([FindFolder(), .. parts]));
        Assert.SkipUnless(File.Exists(path), "The real data sets are not part of the repository.");
        return path;
    }

    private static string FindFolder()
    {
        if (Environment.GetEnvironmentVariable("TOMADA_DATASETS") is { Length: > 0 } folder)
        {
            return folder;
        }

        DirectoryInfo root = new(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(root.FullName, "Tomada.slnx")))
        {
            root = root.Parent
                ?? throw new InvalidOperationException("No parent folder contains Tomada.slnx.");
        }

        return Path.Combine(root.FullName, "..", "shared", "data");
    }
}

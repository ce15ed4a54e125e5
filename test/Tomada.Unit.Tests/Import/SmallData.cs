namespace Tomada.Import.Tests;

/// <summary>
/// Files made for these tests, in folders named by the importer that reads them. They have the
/// fields and the faults that real ones have; sites and companies in them are made up.
/// </summary>
internal static class SmallData
{
    /// <summary>The solution's folder.</summary>
    public static string Root { get; } = FindRoot();

    public static string Folder { get; } =
        Path.Combine(Root, "test", "Tomada.Unit.Tests", "Import", "Files");

    public static bool Has(string name) => File.Exists(Path.Combine(Folder, name));

    public static byte[] Read(string name) => File.ReadAllBytes(Path.Combine(Folder, name));

    private static string FindRoot()
    {
        string? folder = AppContext.BaseDirectory;
        while (folder is not null && !File.Exists(Path.Combine(folder, "Tomada.slnx")))
        {
            folder = Path.GetDirectoryName(folder);
        }

        return folder ?? throw new InvalidOperationException("Tomada.slnx is in no folder above.");
    }
}

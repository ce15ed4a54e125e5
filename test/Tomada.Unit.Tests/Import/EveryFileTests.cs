using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Import.Ocm;
using Tomada.Import.Ocpi;
using Tomada.Import.Osm;
using Tomada.Import.Tests.Osm;
using Tomada.Primitives;

namespace Tomada.Import.Tests;

/// <summary>
/// Every file through every importer: a reader that is given a file of another kind refuses it or
/// counts its records, and throws nothing else.
/// </summary>
public class EveryFileTests
{
    private const string None = "none";

    private static readonly string[] s_mapNames = ["", ".osm", ".osm.gz", ".osm.pbf"];

    /// <summary>
    /// Whose the shared files are, by how they begin; or why no importer reads them.
    /// </summary>
    private static readonly (string Start, string Importer, string Why)[] s_files =
    [
        ("osm/", "osm", "maps; MapFileTests say what must come out"),
        ("stations/ocpi_", "ocpi", "OcpiFeedTests say what must come out"),
        ("stations/ocm_2020", "ocm", "OcmTests say what must come out"),
        ("tariffs/ocpi_", "ocpi", "OCPI tariffs"),
        ("tariffs/TOTALS.md", None, "the totals that the OCPI standard prints"),
        ("stations/irve_", None, "France's own form of charge points, neither OCPI nor OCM"),
        ("stations/osm_br_", None, "a table without plugs and power: nothing to plan with"),
        ("stations/ocm_br_", None, "a table of prices in free text, which no engine can compute"),
        ("vehicles/", None, "cars: compared with the project's own in CarLibraryTests"),
        ("places/", None, "the planner's benchmark and the demo region's tests read them"),
        ("README.md", None, "where the files come from"),
    ];

    [Fact]
    public void Every_small_file_is_read_by_its_importer_and_refused_or_counted_by_the_others()
    {
        foreach ((string name, byte[] bytes) in FilesOf(SmallData.Folder))
        {
            AssertReadBy(name[..name.IndexOf('/', StringComparison.Ordinal)], name, bytes);
        }

        AssertReadBy("osm", TownMap.Packed, TownMap.Write(TownMap.Packed));
        AssertReadBy("ocpi", "price lists", File.ReadAllBytes(Path.Combine(
            SmallData.Root, "test", "Tomada.Unit.Tests", "Ledger", "Tariffs", "price-lists.json")));
    }

    [Fact(Explicit = true)]
    public void Every_shared_file_is_read_by_its_importer_and_refused_or_counted_by_the_others()
    {
        foreach ((string name, byte[] bytes) in
            FilesOf(Path.GetDirectoryName(DataSets.Require("README.md"))!))
        {
            (string start, string importer, _) = s_files.FirstOrDefault(
                each => name.StartsWith(each.Start, StringComparison.Ordinal));
            Assert.True(start is not null, $"{name}: say here who reads it, or why nobody does");
            AssertReadBy(importer, name, bytes);
        }
    }

    private static IEnumerable<(string Name, byte[] Bytes)> FilesOf(string folder) =>
        from path in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal)
        select (
            Path.GetRelativePath(folder, path).Replace('\\', '/'), File.ReadAllBytes(path));

    private static void AssertReadBy(string importer, string name, byte[] bytes)
    {
        CompanyId party = CompanyId.Parse("br-aaa");
        Assert.Equal((name, importer == "ocpi"), (name, IsTaken(bytes, new OcpiImport(party))));
        Assert.Equal((name, importer == "ocm"), (name, IsTaken(
            bytes, new OcpiImport(party, new OcmTranslation(party).Translate))));
        Assert.All(
            s_mapNames.Where(_ => importer != "osm"),
            ending => Assert.False(IsMap(name + ending, bytes), name + ending));
    }

    /// <summary>Whether something came out of it; all that went in is counted.</summary>
    private static bool IsTaken(byte[] bytes, OcpiImport import)
    {
        try
        {
            import.Add(OcpiFeed.Parse(bytes, "feed"));
            (JsonArray locations, JsonArray tariffs) = import.Finish();
            Assert.Equal(import.Report.Read, import.Report.Written + import.Report.Refused);
            return locations.Count + tariffs.Count > 0;
        }
        catch (UserException refused)
        {
            Assert.NotEmpty(refused.Message);
            return false;
        }
    }

    private static bool IsMap(string name, byte[] bytes)
    {
        try
        {
            using MemoryStream stream = new(bytes);
            _ = OsmImport.Read(name, stream, isBrazil: true, new ImportReport("ways"), _ => { });
            return true;
        }
        catch (OsmUnreadableException refused)
        {
            Assert.NotEmpty(refused.Message);
            return false;
        }
    }
}

using Tomada.Common;
using Tomada.Import.Osm;
using Tomada.Routing;

namespace Tomada.Import.Tests.Osm;

/// <summary>Writing and opening graph files. Every file counts as large here.</summary>
public sealed class GraphFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;

    private string Graph => Path.Combine(_folder, RoadGraphFile.Name);

    private string[] Copies => Directory.GetFiles(Path.Combine(_folder, MappedRoads.CacheName));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_graph_in_use_survives_that_its_file_is_overwritten_and_replaced()
    {
        byte[] first = WriteRoad("Rua A");
        RoadGraph graph = Open();
        byte[] second = WriteRoad("Avenida Presidente Vargas");
        Assert.Equal(second, RoadGraphFile.Write(Open()).ToArray());
        Assert.Single(Copies);

        File.WriteAllBytes(Graph, []);
        GC.Collect();
        GC.WaitForPendingFinalizers();
        Assert.Equal(first, RoadGraphFile.Write(graph).ToArray());
    }

    [Fact]
    public void A_copy_is_kept_until_it_is_damaged_or_no_longer_needed()
    {
        byte[] file = WriteRoad("Rua A");
        Open();
        File.SetLastWriteTimeUtc(Copies[0], DateTime.UnixEpoch);
        Open();
        Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(Copies[0]));

        foreach (int length in (int[])[0, file.Length])
        {
            AtomicFile.Write(Copies[0], new byte[length]);
            Assert.Equal(file, RoadGraphFile.Write(Open()).ToArray());
        }

        MappedRoads.Open(Graph, _folder);
        Assert.Empty(Copies);
    }

    [Fact]
    public void A_missing_or_truncated_file_is_rejected_by_its_name()
    {
        AssertRejected();
        byte[] file = WriteRoad("Rua A");
        foreach (int length in (int[])[0, 16, file.Length - 1])
        {
            File.WriteAllBytes(Graph, file[..length]);
            AssertRejected();
        }

        void AssertRejected() => Assert.StartsWith(
            Graph, Assert.Throws<UserException>(Open).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Items_beyond_4_GiB_are_mapped()
    {
        const long Offset = 5L << 30;
        using FileStream sparse = File.Create(Graph);
        RandomAccess.Write(sparse.SafeFileHandle, BitConverter.GetBytes(42L), Offset);
        Assert.Equal(42, new MappedFile(sparse).Slice<long>(0, (int)(Offset / 8) + 1).Span[^1]);
    }

    [Fact]
    public void A_damaged_map_or_a_full_disk_leaves_the_previous_graph()
    {
        byte[] map = TownMap.Write(TownMap.Turns);
        List<string> lines = [];
        Import(map);
        Assert.Equal(
            Enum.GetValues<OsmStep>(),
            lines.Select(line => OsmProgress.Parse(line)!.Value.Step).Distinct());
        Assert.Equal((OsmStep.Ways, 42), OsmProgress.Parse(lines[0] + " (42%)"));
        byte[] before = File.ReadAllBytes(Graph);

        Assert.Throws<UserException>(() => Import(map[..^1]));
        UserException full = Assert.Throws<UserException>(() =>
            OutputFile.WriteLarge(Graph, long.MaxValue, write => write(new byte[9 << 20])));
        Assert.Equal(ExitCodes.Disk, full.ExitCode);
        Assert.Equal(before, RoadGraphFile.Write(Open()).ToArray());
        Assert.Equal(2, Directory.GetFiles(_folder).Length);

        void Import(byte[] bytes)
        {
            string path = Path.Combine(_folder, TownMap.Turns);
            File.WriteAllBytes(path, bytes);
            OsmImport.Run(new(path), new(Graph), isBrazil: true, null, lines.Add);
        }
    }

    private RoadGraph Open() => MappedRoads.Open(Graph, _folder, unmappedBytesMax: 0);

    private byte[] WriteRoad(string name)
    {
        byte[] file = RoadGraphFile.Write(new MapText().Node(1, 0, 0).Node(2, 1, 0)
            .Way(10, [1, 2], "highway=primary", "name=" + name).Import()).ToArray();
        File.WriteAllBytes(Graph, file);
        return file;
    }
}

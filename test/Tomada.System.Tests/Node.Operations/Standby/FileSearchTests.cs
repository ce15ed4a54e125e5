using Microsoft.Extensions.Time.Testing;
using Tomada.Common;
using Tomada.Node.Backup.Shipping;

namespace Tomada.Node.Operations.Tests.Standby;

public sealed class FileSearchTests : IDisposable
{
    private const int Stations = ShippingLimits.FolderChecksMin + 50;

    private readonly TempDirectory _data = new();
    private readonly FakeTimeProvider _wall = new();
    private readonly Dictionary<string, bool> _found = [];
    private readonly FileSearch _search;
    private readonly string[] _keys;

    public FileSearchTests()
    {
        _keys = [.. Enumerable.Range(0, Stations).Select(at => Add($"cp-{at}"))];
        foreach (FileSystemInfo each in
            new DirectoryInfo(_data.Path).GetFileSystemInfos("*", SearchOption.AllDirectories))
        {
            each.LastWriteTimeUtc = DateTime.UnixEpoch;
        }

        _search = new(_data.Path, _wall, (path, exists) => _found[path] = exists)
        {
            MayWatch = false,
        };
        Search();
        Assert.Equal(Stations, _found.Count);
        _found.Clear();
    }

    public void Dispose()
    {
        _search.Dispose();
        _data.Dispose();
    }

    [Fact]
    public async Task With_a_watch_few_folders_are_checked_and_no_change_waits_for_its_turn()
    {
        _search.MayWatch = true;
        AtomicFile.Write(_keys[1], "before the watch"u8);
        _search.Run(isThorough: false);
        Assert.True(_found["ocpp/chargers/cp-1/key"]);

        long checks = _search.Checks;
        Search();
        Assert.InRange(_search.Checks - checks, 1, Stations / 30);

        // No time passes, and the sweep of one search reaches only a few folders.
        int most = 0;
        await Eventually.UntilAsync(() =>
        {
            _found.Clear();
            _search.Run(isThorough: false);
            most = Math.Max(most, _found.Count);
            Array.ForEach(_keys[1..], key => AtomicFile.Write(key, "new"u8));
            return most > Stations / 2;
        });

        File.Delete(_keys[0]);
        Add("cp-2/inner");
        await Eventually.UntilAsync(() =>
        {
            _search.Run(isThorough: false);
            return _found.ContainsKey("ocpp/chargers/cp-2/inner/key")
                && !_found.GetValueOrDefault("ocpp/chargers/cp-0/key", true);
        });
    }

    [Fact]
    public void The_folders_of_a_gateway_on_another_machine_are_all_checked_each_second()
    {
        _search.MayWatch = true;
        Search();
        File.WriteAllText(
            Path.Combine(_data.Path, "ocpp", Sqlite.GatewayDatabase.HostFileName), "elsewhere");

        for (int second = 0; second < 3; second++)
        {
            long checks = _search.Checks;
            Search();
            Assert.InRange(_search.Checks - checks, Stations, 2 * Stations);
        }
    }

    [Fact]
    public void Replaced_and_deleted_files_are_found_within_a_second()
    {
        Search();
        Assert.Empty(_found);
        File.Delete(_keys[0]);
        Array.ForEach(_keys[1..], key => AtomicFile.Write(key, "new"u8));

        Search();

        Assert.Equal(Stations - 1, _found.Count(each => each.Value));
        Assert.False(_found["ocpp/chargers/cp-0/key"]);
    }

    [Fact]
    public void New_and_removed_stations_are_found_at_once()
    {
        Add("new");
        Directory.Delete(Path.GetDirectoryName(_keys[0])!, recursive: true);

        _search.Run(isThorough: false);

        Assert.True(_found["ocpp/chargers/new/key"]);
        Assert.False(_found["ocpp/chargers/cp-0/key"]);
    }

    [Fact]
    public void A_search_lists_few_unchanged_folders_and_the_sweep_reaches_all()
    {
        Array.ForEach(_keys, key => File.AppendAllText(key, "edited"));
        Search();
        Assert.InRange(_found.Count, 1, ShippingLimits.SweptFoldersMax);

        for (int i = 0; i < Stations / ShippingLimits.SweptFoldersMax; i++)
        {
            Search();
        }

        Assert.Equal(Stations, _found.Count);
    }

    [Fact]
    public void A_thorough_search_misses_nothing()
    {
        Array.ForEach(_keys, key => File.AppendAllText(key, "edited"));
        _search.Run(isThorough: true);
        Assert.Equal(Stations, _found.Count);
    }

    private string Add(string station)
    {
        string folder = Path.Combine(_data.Path, FileSearch.Chargers, station);
        string key = Path.Combine(Directory.CreateDirectory(folder).FullName, "key");
        File.WriteAllText(key, "old");
        return key;
    }

    private void Search()
    {
        _wall.Advance(TimeSpan.FromSeconds(1));
        _search.Run(isThorough: false);
    }
}

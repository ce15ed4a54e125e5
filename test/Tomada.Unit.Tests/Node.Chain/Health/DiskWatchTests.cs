using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Chain.Tests.Health;

public sealed class DiskWatchTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-disk-");
    private readonly FakeTimeProvider _wall = new();
    private readonly SyncTimer _database;
    private readonly DiskWatch _watch;

    public DiskWatchTests()
    {
        _database = new SyncTimer(_wall);
        _watch = new DiskWatch(_folder.FullName, _database, _wall);
    }

    private string[] Codes => [.. _watch.Check().Select(each => each.Code)];

    [Fact]
    public void Repeated_slow_syncs_are_reported_until_they_are_old()
    {
        for (int i = 0; i < 100; i++)
        {
            Sync(ms: 400);
        }

        Sync(ms: 700);
        Sync(ms: 700);
        Assert.Empty(Codes);

        Sync(ms: 700);
        Assert.Equal(["disk-slow"], Codes);
        _wall.Advance(HealthLimits.SyncWindow);
        Assert.Empty(Codes);
    }

    [Fact]
    public void A_sync_is_reported_while_it_hangs()
    {
        _database.Begin();
        _wall.Advance(HealthLimits.HungSync);
        Assert.Equal(["disk-hung"], Codes);

        _database.End();
        Assert.Equal(["disk-slow"], Codes);
    }

    [Fact]
    public void The_probe_measures_the_disk_and_leaves_no_file()
    {
        _watch.Probe();

        Assert.InRange(_watch.Space!.FreeBytes, 1, _watch.Space.TotalBytes);
        Assert.Empty(_folder.GetFileSystemInfos());
    }

    [Fact]
    public void A_probe_that_cannot_write_is_reported_until_it_can()
    {
        DirectoryInfo obstacle = _folder.CreateSubdirectory(DiskWatch.FileName);
        _watch.Probe();
        Assert.Equal(["disk-full"], Codes);

        obstacle.Delete();
        _watch.Probe();
        Assert.Equal(_watch.Space!.IsLow ? ["disk-full"] : [], Codes);
    }

    [Theory]
    [InlineData(255, 1_000, true)]
    [InlineData(256, 1_000, false)]
    [InlineData(999, 20_000, true)]
    [InlineData(1_001, 20_000, false)]
    [InlineData(5_121, 4_000_000, false)]
    public void The_reserve_grows_with_the_disk(long freeMiB, long totalMiB, bool isLow) =>
        Assert.Equal(isLow, new DiskSpace(freeMiB << 20, totalMiB << 20).IsLow);

    public void Dispose()
    {
        _watch.Dispose();
        _folder.Delete(recursive: true);
    }

    private void Sync(int ms)
    {
        _database.Begin();
        _wall.Advance(TimeSpan.FromMilliseconds(ms));
        _database.End();
    }
}

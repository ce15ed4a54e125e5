using System.Globalization;
using Microsoft.Win32.SafeHandles;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>The size of a disk and the part of it that the node's user can still use.</summary>
internal sealed record DiskSpace(long FreeBytes, long TotalBytes)
{
    public bool IsLow => FreeBytes < Math.Clamp(
        TotalBytes / 1_000 * HealthLimits.FreePermille,
        HealthLimits.FreeBytesMin,
        HealthLimits.FreeBytesMax);
}

/// <summary>
/// Finds a slow, hung or full disk. It times the database's commits, and also syncs a file of its
/// own, because an idle node commits nothing. Only <see cref="Probe"/> touches the disk.
/// </summary>
internal sealed class DiskWatch(string dataDirectory, SyncTimer database, TimeProvider wall)
    : IDisposable
{
    /// <summary>The probe's file. It is deleted as soon as it is open.</summary>
    public const string FileName = "disk-probe.tmp";

    private readonly SyncTimer _probes = new(wall);
    private SafeFileHandle? _file;
    private volatile DiskSpace? _space;
    private volatile string? _failure;

    /// <summary>The space at the latest probe; null before the first one.</summary>
    public DiskSpace? Space => _space;

    /// <summary>The duration of the latest probe. It grows while a probe hangs.</summary>
    public TimeSpan LatestSync => _probes.Latest;

    public bool IsHung => Blocked >= HealthLimits.HungSync;

    private TimeSpan Blocked => ((TimeSpan[])[database.Unfinished, _probes.Unfinished]).Max();

    /// <summary>Measures the free space and one sync. It blocks while the disk hangs.</summary>
    public void Probe()
    {
        _probes.Begin();
        try
        {
            DriveInfo drive = new(Path.GetFullPath(dataDirectory));
            _space = new DiskSpace(drive.AvailableFreeSpace, drive.TotalSize);
            _file ??= OpenUnnamed(Path.Combine(dataDirectory, FileName));
            RandomAccess.Write(_file, [1], 0);
            DiskSync.File(_file, FileName);
            _failure = null;
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            _failure = failed.Message.TrimEnd('.');
        }
        finally
        {
            _probes.End();
        }
    }

    public IEnumerable<HealthFinding> Check()
    {
        TimeSpan blocked = Blocked;
        TimeSpan[] slow = ((TimeSpan[][])[database.ListSlow(), _probes.ListSlow()]).MaxBy(Sum)!;
        if (blocked >= HealthLimits.HungSync)
        {
            yield return new(HealthCodes.DiskHung, "", string.Create(
                CultureInfo.InvariantCulture,
                $"A write to the disk of the data directory has not finished after "
                + $"{blocked.TotalSeconds:0} s, so this node cannot vote. Check the disk and the "
                + $"kernel log."));
        }
        else if (Sum(slow) >= HealthLimits.SlowSyncTotal.Ticks)
        {
            yield return new(HealthCodes.DiskSlow, "", string.Create(
                CultureInfo.InvariantCulture,
                $"A sync to the disk of the data directory takes up to "
                + $"{slow.Max().TotalSeconds:0.0} s, which delays every decision. Stop other "
                + $"work on this disk, or move the node to a faster one."));
        }

        if (_space is { IsLow: true } space)
        {
            yield return new(HealthCodes.DiskFull, "", string.Create(
                CultureInfo.InvariantCulture,
                $"Only {space.FreeBytes >> 20:N0} MiB of {space.TotalBytes >> 20:N0} MiB are free "
                + $"on the disk of the data directory. Free some space, because the node stops "
                + $"when a write fails."));
        }
        else if (_failure is { } failure)
        {
            yield return new(
                HealthCodes.DiskFull,
                "",
                $"A test write to the data directory failed: {failure}. Check the free space, the "
                + "quota and the permissions.");
        }
    }

    public void Dispose() => _file?.Dispose();

    private static long Sum(TimeSpan[] durations) => durations.Sum(each => each.Ticks);

    private static SafeFileHandle OpenUnnamed(string path)
    {
        SafeFileHandle file = File.OpenHandle(
            path, FileMode.Create, FileAccess.Write, FileShare.Delete);
        File.Delete(path);
        return file;
    }
}

using Microsoft.Data.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Brings the target up to date, one segment at a time. One thread uses it.</summary>
internal sealed class Shipment(
    string dataDirectory, string directory, Func<bool> isSoleMember, TimeProvider wall)
    : IDisposable
{
    private static readonly TimeSpan s_deletePeriod = TimeSpan.FromMinutes(10);

    private readonly ShippedFiles _files = new(dataDirectory);
    private readonly ShippedBlocks _blocks = new(isSoleMember);
    private readonly List<ChangeLog> _logs = [];
    private readonly HashSet<string> _replaced = [];
    private EventKey? _key;
    private string? _generation;
    private DataHistory _history = DataHistory.Empty;

    // The newest segment of the generation; -1 until its full copy is at the target.
    private long _number = -1;
    private long _begunAt;
    private long _bytesLeft;
    private long? _deletedAt;

    /// <inheritdoc cref="ShippingLimits.ChangesMax"/>
    public int ChangesMax { get; init; } = ShippingLimits.ChangesMax;

    /// <summary>The other generations that have changes that this node lacks.</summary>
    public IReadOnlyList<string> Diverged { get; private set; } = [];

    private EventKey Key => _key ??= EventKey.Load(dataDirectory);

    private EventTarget Target => new(directory, Key);

    private SqliteConnection Main => _logs.Single(each => each.Name == StoreFile.Name).Connection;

    private IEnumerable<string> Databases => ShippedTables.In(dataDirectory);

    private bool IsGenerationFull => _number > 0
        && (_number >= ShippingLimits.SegmentsMax
            || _bytesLeft < 0
            || wall.GetElapsedTime(_begunAt) >= ShippingLimits.GenerationAge);

    /// <summary>Ships everything that has changed. After a failure, call it again.</summary>
    /// <returns>The time before which every change is at the target.</returns>
    public DateTimeOffset Run()
    {
        RequireOutside();
        if (LostFiles.WhyNotCopy(dataDirectory) is { } why)
        {
            throw new IOException(why);
        }

        if (!Key.IsCurrent)
        {
            _key = null;
            Dispose();
        }

        Target.Require();
        DateTimeOffset at = wall.GetUtcNow();
        _logs.ForEach(each => each.ForgetOld(at));
        if (_number < 0
            || IsGenerationFull
            || _logs.Count != Databases.Count()
            || _logs.Exists(each => each.MissesTables)
            || !Target.Has(_generation!, _number)
            || !TryShipChanges(at))
        {
            ShipAll(at);
        }

        Target.WriteHead(HeaderOf(_number, at) with { History = _history });
        if (_deletedAt is not { } last || wall.GetElapsedTime(last) >= s_deletePeriod)
        {
            Diverged = Target.DeleteOld(_generation!, _history, _replaced, at);
            _replaced.Clear();
            _deletedAt = wall.GetTimestamp();
        }

        Diverged = [.. Diverged.Where(Directory.Exists)];
        return at;
    }

    /// <summary>Closes the databases. A later <see cref="Run"/> starts a new generation.</summary>
    public void Dispose()
    {
        _logs.ForEach(each => each.Dispose());
        _logs.Clear();
    }

    private void RequireOutside()
    {
        char separator = Path.DirectorySeparatorChar;
        string data = Path.TrimEndingDirectorySeparator(Path.GetFullPath(dataDirectory));
        if ((directory + separator).StartsWith(data + separator, StringComparison.Ordinal))
        {
            throw new IOException(
                "It is inside the data directory. Set backup.shipTo to a directory on another "
                + "disk.");
        }
    }

    private SegmentHeader HeaderOf(long number, DateTimeOffset at)
    {
        (string lineage, long position) = ChangeLog.PlaceOf(_logs);
        return new(_generation!, number, at, lineage, position);
    }

    private void ShipAll(DateTimeOffset at)
    {
        if (_number >= 0)
        {
            _replaced.Add(_generation!);
            (_generation, _number) = (null, -1);
        }

        // A failed attempt is repeated in the same folder.
        _generation ??= Target.NewName(at);
        Target.Create(_generation);
        Dispose();
        foreach (string name in Databases)
        {
            _logs.Add(new ChangeLog(dataDirectory, name));
            _logs[^1].Restart(ChangesMax, at);
            _logs[^1].ForgetOld(at);
        }

        // A target that cannot be written fails here, before the databases are read.
        Target.WriteHead(HeaderOf(-1, at));
        _files.Restart();
        _blocks.Restart();
        _files.Scan();
        _bytesLeft = Math.Max(Ship(0, at)!.Value, ShippingLimits.ChangeBytesMax);
        (_begunAt, _deletedAt) = (wall.GetTimestamp(), null);
    }

    /// <summary>Returns false if only a full copy can bring the target up to date.</summary>
    private bool TryShipChanges(DateTimeOffset at)
    {
        if (!_files.Scan()
            && !_logs.Exists(each => each.HasChanges)
            && !_blocks.HasChanges(Main))
        {
            return true;
        }

        long? bytes = Ship(_number + 1, at);
        _bytesLeft -= bytes ?? 0;
        return bytes is not null;
    }

    /// <summary>
    /// Writes a segment to a local file first. A target that hangs then keeps no database snapshot
    /// open, which would let the write-ahead log grow.
    /// </summary>
    /// <returns>The segment's size; null if changes were trimmed before they were shipped.
    /// </returns>
    private long? Ship(long number, DateTimeOffset at)
    {
        using FileStream spool = CreateSpool(dataDirectory);
        bool isWhole = true;
        DataHistory reached = _history;
        Key.Write(
            spool,
            HeaderOf(number, at),
            segment =>
            {
                // Files go first: a charging station's journal may be older than the node's
                // records, because it then sends its messages again.
                _files.Write(segment);
                isWhole = _logs.TrueForAll(each => each.Write(segment));
                _blocks.Write(Main, segment);
                reached = HistoryRecord.Ship(segment, _logs);
            },
            () => RequireRoom(dataDirectory));
        if (!isWhole)
        {
            return null;
        }

        spool.Position = 0;
        Target.WriteSegment(_generation!, number, spool);
        _files.Acknowledge();
        _blocks.Acknowledge();
        _logs.ForEach(each => each.Acknowledge());
        (_number, _history) = (number, reached);
        return spool.Length;
    }

    /// <summary>Creates a temporary file on the data disk.</summary>
    public static FileStream CreateSpool(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, $"shipping-{Guid.NewGuid():N}.new");
        FileStream spool = new(
            path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Delete, 1 << 16,
            FileOptions.DeleteOnClose);

        // Without a name, the file also disappears when the process is killed.
        File.Delete(path);
        return spool;
    }

    /// <exception cref="IOException">The data disk is nearly full.</exception>
    public static void RequireRoom(string dataDirectory)
    {
        long free = new DriveInfo(Path.GetFullPath(dataDirectory)).AvailableFreeSpace;
        if (free < ShippingLimits.FreeBytesMin)
        {
            throw new IOException(
                $"The data disk has only {free >> 20} MiB left for a temporary copy. Free some "
                + "space.");
        }
    }
}

using System.Text.Json;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Brings the target up to date, one segment at a time. One thread uses it.</summary>
internal sealed class Shipment(
    string dataDirectory, string directory, Func<bool> isSoleMember, TimeProvider wall)
    : IDisposable
{
    private static readonly TimeSpan s_deletePeriod = TimeSpan.FromMinutes(10);

    private readonly ShippedFiles _files = new(dataDirectory, wall);
    private readonly ShippedBlocks _blocks = new(isSoleMember);
    private readonly List<ChangeLog> _logs = [];
    private readonly HashSet<string> _replaced = [];
    private EventKey? _key;
    private GenerationWriter? _writer;
    private GenerationLife? _life;

    // Null until this process has written a segment.
    private DataHistory? _history;

    // The newest segment of the generation; -1 until its full copy is at the target.
    private long _number = -1;
    private long _nextToCheck;
    private long? _deletedAt;

    /// <inheritdoc cref="ShippingLimits.ChangesMax"/>
    public int ChangesMax { get; init; } = ShippingLimits.ChangesMax;

    /// <summary>The other generations that have changes that this node lacks.</summary>
    public IReadOnlyList<string> Diverged { get; private set; } = [];

    /// <summary>Whether the target is on the data's file system. It can hang.</summary>
    public bool SharesDisk => Disks.AreSame(dataDirectory, directory);

    private EventKey Key => _key ??= EventKey.Load(dataDirectory);

    private EventTarget Target => new(directory, Key);

    private SqliteConnection Main => _logs.Single(each => each.Name == StoreFile.Name).Connection;

    private IEnumerable<string> Databases => ShippedTables.In(dataDirectory);

    /// <summary>Ships everything that has changed. After a failure, call it again.</summary>
    /// <param name="isLast">Whether the node is stopping, so no file may be found late.</param>
    /// <returns>The time before which every change is at the target, except for the files that
    /// <see cref="FileSearch"/> finds late.</returns>
    public DateTimeOffset Run(bool isLast = false)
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
        if (_writer is null)
        {
            Resume(at);
        }

        if (!CanContinue(at) || !TryShipChanges(at, isLast))
        {
            ShipAll(at);
        }

        _writer!.WriteHead(HeaderOf(_number, at) with { History = _history });
        if (!isLast && !CheckSome(at))
        {
            // The intact head lets the damaged generation be deleted once it is replaced.
            Dispose();
            return Run();
        }

        if (_deletedAt is not { } last || wall.GetElapsedTime(last) >= s_deletePeriod)
        {
            Diverged = Target.DeleteOld(_writer.Name, _history!, _replaced, at);
            _replaced.Clear();
            _deletedAt = wall.GetTimestamp();
        }

        Diverged = [.. Diverged.Where(Directory.Exists)];
        return at;
    }

    /// <summary>Closes the databases. A later <see cref="Run"/> starts a new generation.</summary>
    public void Dispose()
    {
        _files.Dispose();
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
        return new(_writer!.Name, number, at, lineage, position);
    }

    private void OpenLogs(DateTimeOffset at, Dictionary<string, string> places)
    {
        Dispose();
        foreach (string name in Databases)
        {
            _logs.Add(new ChangeLog(dataDirectory, name));
            _logs[^1].Restart(ChangesMax, at, places.GetValueOrDefault(name));
        }
    }

    /// <summary>Takes up the last start's generation, if this data provably continues it.</summary>
    private void Resume(DateTimeOffset at)
    {
        try
        {
            ShippedPlace place = ShippedPlace.Load(dataDirectory);
            OpenLogs(at, place.Places);
            if (_logs.Count != place.Places.Count
                || _logs.Exists(each => each.IsFull)
                || !ShippedBlocks.Has(Main, place.Block)
                || !HistoryRecord.Inspect(dataDirectory).Contains(DataHistory.Parse(place.History)))
            {
                return;
            }

            GenerationWriter writer = new(directory, place.Generation, Key);
            _files.Restart(writer.ReadFileList(place.Number));
            _blocks.Restart(place.Block);
            if (!_files.AreBehind(ShippedPlace.SavedAt(dataDirectory)) && writer.TryTakeOver(place))
            {
                (place with { Writer = writer.Id }).Save(dataDirectory);
                (_writer, _number, _life) = (writer, place.Number, place.Life);
            }
        }
        catch (Exception failure) when (Files.IsFailure(failure)
            || failure is InvalidDataException or JsonException or StoreFailedException)
        {
            // A full copy needs none of this, and reports a failure that lasts.
        }
    }

    private bool CanContinue(DateTimeOffset at)
    {
        if (_number is < 0 or >= ShippingLimits.SegmentsMax
            || _logs.Count != Databases.Count()
            || _logs.Exists(each => each.MissesTables))
        {
            return false;
        }

        // A restore must not take a former sole member's blocks for the whole chain.
        if (_blocks.Place is not null && !isSoleMember())
        {
            return false;
        }

        _life = _life!.AfterErasure(ErasureMark.Read(Main));
        return !_life.IsOver(at) && _writer!.IsHeld && _writer.Has(_number);
    }

    /// <summary>Continues the generation's daily check. Returns false if it finds damage.</summary>
    private bool CheckSome(DateTimeOffset at)
    {
        for (int i = 0; i < ShippingLimits.CheckedSegmentsMax && _life!.NeedsCheck(at); i++)
        {
            if (!_writer!.IsIntact(_nextToCheck))
            {
                return false;
            }

            if (++_nextToCheck > _number)
            {
                (_life, _nextToCheck) = (_life with { CheckedAt = at }, 0);
            }
        }

        return true;
    }

    private void ShipAll(DateTimeOffset at)
    {
        if (_number >= 0 && _writer!.IsHeld)
        {
            _replaced.Add(_writer.Name);
        }

        // A failed attempt is repeated in the same folder.
        if (_number >= 0 || _writer?.Key != Key)
        {
            _writer = new(directory, Target.NewName(at), Key);
        }

        (_number, _nextToCheck, _deletedAt) = (-1, 0, null);
        _writer.Create();
        OpenLogs(at, []);
        _logs.ForEach(each => each.ForgetOld(at));

        // A target that cannot be written fails here, before the databases are read.
        _writer.WriteHead(HeaderOf(-1, at));
        _life = GenerationLife.Begin(at, ErasureMark.Read(Main));
        _files.Restart();
        _blocks.Restart();
        _files.Scan();
        TryShip(0, at);
    }

    /// <summary>Returns false if only a full copy can bring the target up to date.</summary>
    private bool TryShipChanges(DateTimeOffset at, bool isLast)
    {
        bool hasChanges = _files.Scan(isThorough: isLast)
            || _history is null
            || _logs.Exists(each => each.HasChanges)
            || _blocks.HasChanges(Main);
        return !hasChanges || TryShip(_number + 1, at);
    }

    /// <summary>
    /// Writes a segment to a local file first. A target that hangs then keeps no database snapshot
    /// open, which would let the write-ahead log grow.
    /// </summary>
    /// <returns>False if changes were trimmed before they were shipped.</returns>
    private bool TryShip(long number, DateTimeOffset at)
    {
        using FileStream spool = CreateSpool(dataDirectory);
        bool isWhole = true;
        DataHistory reached = DataHistory.Empty;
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
            return false;
        }

        spool.Position = 0;
        _writer!.WriteSegment(number, spool);
        _files.Acknowledge();
        _blocks.Acknowledge();
        _logs.ForEach(each => each.Acknowledge());
        (_number, _history, _life) = (number, reached, _life!.AfterSegment(number, spool.Length));
        new ShippedPlace(
            _writer.Name, _writer.Id, number, reached.Tip.ToString(),
            _logs.ToDictionary(each => each.Name, each => each.Place), _blocks.Place, _life)
            .Save(dataDirectory);
        if (number % ShippingLimits.UnlistedSegmentsMax == 0)
        {
            _writer.WriteFileList(HeaderOf(number, at), _files.Shipped);
        }

        return true;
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

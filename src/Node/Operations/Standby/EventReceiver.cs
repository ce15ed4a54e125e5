using System.Text.Json;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using Tomada.Common;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Standby;

/// <summary>
/// Applies one segment to a standby's directory. The segment stays on disk until all of it is
/// applied, and applying it again is harmless, so a crash never leaves half of one.
/// </summary>
internal sealed class EventReceiver : EventApplier
{
    public const string FileName = "standby.events";

    private const string DraftSuffix = ".new";
    private const int EnableTriggers = 1003;

    private readonly string _directory;
    private readonly SqliteConnection _node;
    private readonly string[] _foreign;
    private readonly HashSet<string> _written = [];
    private readonly HashSet<string> _shrunkStations = [];

    private EventReceiver(string directory, SqliteConnection node, string[] foreign) =>
        (_directory, _node, _foreign) = (directory, node, foreign);

    /// <summary>Applies the segment in <see cref="FileName"/>. Then delete that file.</summary>
    /// <param name="directory">The standby's data directory.</param>
    /// <param name="node">Its node.db, inside a write.</param>
    /// <param name="foreign">The folders that other programs use, which are left alone.</param>
    /// <param name="places">Receives the new places. Clear it after a failure.</param>
    /// <exception cref="InvalidDataException">The segment is damaged or too new.</exception>
    public static SegmentHeader Apply(
        string directory, SqliteConnection node, string[] foreign, CopiedPlaces places)
    {
        using EventReceiver receiver = new(directory, node, foreign);
        node.RunScript("PRAGMA secure_delete = ON");
        CopiedPlaces.Prepare(node);
        return EventKey.Load(directory).Read(Path.Combine(directory, FileName), (header, events) =>
        {
            if (header.Number == EventFeed.FullCopy)
            {
                places.Clear();
            }

            receiver.Apply(events);
            receiver.Finish(header.Number, places);
            return header;
        });
    }

    /// <summary>Answers <see cref="EventFeed.FilesWantedText"/>. Without a list in the returned
    /// request, the active node sends all files.</summary>
    public static EventsRequest ListFiles(string directory, EventsRequest request)
    {
        Dictionary<string, string> hashes = [];
        foreach ((string path, FileInfo file) in ShippedFiles.List(directory))
        {
            if (EventFeed.IsShared(path) && ShippedFiles.TryRead(file.FullName) is { } content)
            {
                hashes[path] = ShippedFiles.Hash(content);
            }
        }

        EventsRequest listed = request with { CanListFiles = false, Files = hashes };
        byte[] json = JsonSerializer.SerializeToUtf8Bytes(listed, PairJson.Default.EventsRequest);
        return json.Length <= StandbyLimits.FileListBytesMax
            ? listed
            : listed with { Files = null };
    }

    private void Finish(long kind, CopiedPlaces places)
    {
        places.Update(StoreFile.Name, _node);
        foreach ((string name, SqliteConnection database) in Connections)
        {
            places.Update(name, database, isReplaced: _written.Contains(name));
            database.Finish();

            // With a rollback journal, a backup of the standby would block every later write.
            database.RunScript("PRAGMA journal_mode = WAL");

            // A draft moves without its log, and closing it would hide a failed checkpoint.
            if (_written.Contains(name) && database.Number("PRAGMA wal_checkpoint(TRUNCATE)") != 0)
            {
                throw new IOException($"Another program is using {database.DataSource}.");
            }

            database.Dispose();
            if (_written.Contains(name))
            {
                SqliteFiles.Delete(PathOf(name));
                AtomicFile.Move(PathOf(name) + DraftSuffix, PathOf(name));
            }
        }

        if (kind != EventFeed.Changes)
        {
            DeleteUnlistedFiles();
        }

        if (kind == EventFeed.FullCopy)
        {
            DeleteUnlistedDatabases();
        }

        foreach (string station in _shrunkStations)
        {
            EventReplay.RemoveIfEmpty(Path.Combine(_directory, FileSearch.Chargers, station));
        }

        if (kind != EventFeed.Changes && IsOwn(FileSearch.Chargers))
        {
            EventReplay.RemoveEmptyFolders(Path.Combine(_directory, FileSearch.Chargers));
        }

        DiskSync.Folder(_directory);
    }

    private void DeleteUnlistedFiles()
    {
        foreach (string path in
            ShippedFiles.List(_directory).Select(each => each.Path).Except(_written).ToArray())
        {
            Delete(path);
        }
    }

    private void DeleteUnlistedDatabases()
    {
        foreach (string name in
            ShippedTables.In(_directory).Where(IsOwn).Except([StoreFile.Name, .. _written]))
        {
            SqliteFiles.Delete(PathOf(name));
        }
    }

    private string PathOf(string name) =>
        ShippedFiles.IsShipped(name) || ShippedTables.Files.Contains(name)
            ? Path.Combine(_directory, name)
            : throw new InvalidDataException($"This version of Tomada has no file {name}.");

    private bool IsOwn(string path) =>
        EventFeed.IsShared(path) && !_foreign.Contains(path.Split('/')[0]);

    /// <summary>A gateway can start between the request and its segment.</summary>
    protected override bool Accepts(string database) => IsOwn(database);

    /// <summary>Builds a database beside the old one, which stays usable until the end.</summary>
    protected override void Create(ShippedEvent.Schema schema)
    {
        string draft = PathOf(schema.Database) + DraftSuffix;
        PrivateFiles.CreateDirectory(Path.GetDirectoryName(draft)!);
        SqliteFiles.Delete(draft);
        _written.Add(schema.Database);
        Open(schema.Database, draft, SqliteOpenMode.ReadWriteCreate).RunScript(schema.Sql);
    }

    private SqliteConnection Open(string name, string path, SqliteOpenMode mode)
    {
        SqliteConnection database = Connections[name] = SqliteFiles.Connect(
            path, mode, addsChecksums: Databases.HasPageChecksums(name));

        // The segment also holds the rows that the active node's triggers wrote.
        Invariant.Require(
            raw.sqlite3_db_config(database.Handle, EnableTriggers, 0, out int areOn) == 0
                && areOn == 0,
            "SQLite can turn triggers off");
        database.RunScript(
            "PRAGMA synchronous = EXTRA; PRAGMA secure_delete = ON; PRAGMA foreign_keys = OFF;");
        if (mode == SqliteOpenMode.ReadWriteCreate)
        {
            // Otherwise a large copy writes its index pages and statement journals many times.
            database.RunScript("PRAGMA cache_size = -131072; PRAGMA temp_store = MEMORY;");
            if (Databases.HoldsDrivers(name))
            {
                // Only then is its unused space cleared, so that a takeover need not rewrite it.
                database.RunScript("PRAGMA journal_mode = WAL");
            }
        }

        database.BeginWrite();
        CopiedPlaces.Prepare(database);
        return database;
    }

    protected override SqliteConnection Open(string name) => name == StoreFile.Name
        ? _node
        : Connections.GetValueOrDefault(name)
            ?? Open(name, PathOf(name), SqliteOpenMode.ReadWrite);

    protected override void Write(ShippedEvent.FileContent file)
    {
        string path = PathOf(file.Path);
        _written.Add(file.Path);
        if (IsOwn(file.Path)
            && !(File.Exists(path) && File.ReadAllBytes(path).AsSpan().SequenceEqual(file.Content)))
        {
            PrivateFiles.CreateDirectory(Path.GetDirectoryName(path)!);
            AtomicFile.Replace(path, file.Content);
        }
    }

    protected override void Delete(string name)
    {
        string path = PathOf(name);
        if (IsOwn(name) && name.Split('/') is ["ocpp", "chargers", var station, _, ..])
        {
            _shrunkStations.Add(station);
        }

        if (IsOwn(name) && File.Exists(path))
        {
            File.Delete(path);
            DiskSync.Folder(Path.GetDirectoryName(path)!);
        }
    }

    /// <summary>Only a handover has blocks, and the follower is stopped for it.</summary>
    protected override void Append(ShippedEvent.ChainBlock block)
    {
        if (block.Height == _node.Number("SELECT ifnull(max(height), 0) + 1 FROM blocks"))
        {
            WriteBlock(_node, block);
        }
    }
}

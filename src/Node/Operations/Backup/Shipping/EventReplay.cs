using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// Applies shipped events to a restore's staging directory. After a failure, that directory must be
/// discarded.
/// </summary>
/// <param name="staging">The unpacked backup.</param>
/// <param name="tip">Its newest block; null if it has no network.</param>
internal sealed class EventReplay(string staging, long? tip) : EventApplier
{
    // The events replace the company's own cards, but not the lists of the other eMSPs.
    private const string RecountConflicts =
        """
        DELETE FROM conflicts;
        INSERT INTO conflicts SELECT emsp, id FROM listed l
        WHERE EXISTS (SELECT 1 FROM cards WHERE id = l.id AND is_removed = 0)
          OR EXISTS (SELECT 1 FROM listed WHERE id = l.id AND emsp <> l.emsp);
        """;

    // Null once the shipped blocks do not continue the backup's chain.
    private long? _tip = tip;

    /// <summary>The number of blocks that were added to the chain.</summary>
    public long Blocks { get; private set; }

    /// <summary>Whether the events have blocks, and the chain now ends with the last one.</summary>
    public bool HasChain { get; private set; }

    /// <summary>Deletes the backup's files, because the full copy has all that still exist.
    /// </summary>
    public void Begin()
    {
        foreach ((_, FileInfo file) in ShippedFiles.List(staging).ToArray())
        {
            file.Delete();
        }
    }

    public void Finish()
    {
        if (Connections.TryGetValue(Databases.Cards.FileName, out SqliteConnection? cards))
        {
            cards.RunScript(RecountConflicts);
        }

        foreach (SqliteConnection each in Connections.Values)
        {
            each.Finish();
        }

        RemoveEmptyFolders(Path.Combine(staging, "ocpp", "chargers"));
    }

    /// <summary>Removes the folders of charging stations that no longer exist.</summary>
    public static void RemoveEmptyFolders(string parent)
    {
        foreach (string folder in Directory.Exists(parent) ? Directory.GetDirectories(parent) : [])
        {
            RemoveIfEmpty(folder);
        }
    }

    /// <summary>Removes a folder that has no file at any depth.</summary>
    public static void RemoveIfEmpty(string folder)
    {
        if (Directory.Exists(folder)
            && !Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Any())
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private string PathOf(string name) =>
        ShippedFiles.IsShipped(name) || ShippedTables.Files.Contains(name)
            ? Path.Combine(staging, name)
            : throw new InvalidDataException($"this version of Tomada has no file {name}");

    private SqliteConnection Open(string name, SqliteOpenMode mode)
    {
        if (!Connections.TryGetValue(name, out SqliteConnection? database))
        {
            // Erased drivers are overwritten. Rows arrive in any order, so references wait.
            database = Connections[name] = SqliteFiles.Connect(
                PathOf(name), mode, "PRAGMA secure_delete = ON; PRAGMA foreign_keys = OFF;",
                Databases.HasPageChecksums(name));
            database.BeginWrite();
        }

        return database;
    }

    protected override SqliteConnection Open(string name) => Open(name, SqliteOpenMode.ReadWrite);

    protected override void Create(ShippedEvent.Schema schema)
    {
        PrivateFiles.CreateDirectory(Path.GetDirectoryName(PathOf(schema.Database))!);
        SqliteFiles.Delete(PathOf(schema.Database));
        SqliteConnection database = Open(schema.Database, SqliteOpenMode.ReadWriteCreate);
        database.RunScript(schema.Sql);
        UnusedSpace.Unmark(database);
    }

    protected override void Delete(string name) => File.Delete(PathOf(name));

    protected override void Write(ShippedEvent.FileContent file)
    {
        string path = PathOf(file.Path);
        PrivateFiles.CreateDirectory(Path.GetDirectoryName(path)!);
        AtomicFile.Replace(path, file.Content);
    }

    protected override void Append(ShippedEvent.ChainBlock block)
    {
        SqliteConnection node = Open(StoreFile.Name);
        if (block.Height == _tip && node.Number(
            "SELECT count(*) FROM blocks WHERE height = ?1 AND bytes <> ?2",
            block.Height, block.Bytes) > 0)
        {
            _tip = null;
        }

        if (block.Height == _tip + 1)
        {
            WriteBlock(node, block);
            (_tip, Blocks) = (block.Height, Blocks + 1);
        }

        HasChain = block.Height == _tip;
    }
}

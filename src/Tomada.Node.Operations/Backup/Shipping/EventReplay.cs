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
internal sealed class EventReplay(string staging, long? tip) : IDisposable
{
    // The events replace the company's own cards, but not the lists of the other eMSPs.
    private const string RecountConflicts =
        """
        DELETE FROM conflicts;
        INSERT INTO conflicts SELECT emsp, id FROM listed l
        WHERE EXISTS (SELECT 1 FROM cards WHERE id = l.id AND is_removed = 0)
          OR EXISTS (SELECT 1 FROM listed WHERE id = l.id AND emsp <> l.emsp);
        """;

    private readonly Dictionary<string, SqliteConnection> _databases = [];
    private SqliteConnection? _database;
    private string _insert = "";
    private string _delete = "";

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

    public void Apply(IEnumerable<ShippedEvent> events)
    {
        foreach (ShippedEvent each in events)
        {
            Apply(each);
        }
    }

    public void Finish()
    {
        if (_databases.TryGetValue(Databases.Cards.FileName, out SqliteConnection? cards))
        {
            cards.RunScript(RecountConflicts);
        }

        foreach (SqliteConnection each in _databases.Values)
        {
            each.Finish();
        }

        RemoveEmptyFolders(Path.Combine(staging, "ocpp", "chargers"));
    }

    public void Dispose()
    {
        foreach (SqliteConnection each in _databases.Values)
        {
            each.Dispose();
        }
    }

    /// <summary>Removes the folders of charging stations that no longer exist.</summary>
    public static void RemoveEmptyFolders(string parent)
    {
        foreach (string folder in Directory.Exists(parent) ? Directory.GetDirectories(parent) : [])
        {
            if (!Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Any())
            {
                Directory.Delete(folder, recursive: true);
            }
        }
    }

    private void Apply(ShippedEvent shipped)
    {
        switch (shipped)
        {
            case ShippedEvent.Schema schema:
                SqliteFiles.Delete(PathOf(schema.Database));
                Open(schema.Database, SqliteOpenMode.ReadWriteCreate).RunScript(schema.Sql);
                break;
            case ShippedEvent.Table table:
                Select(table);
                break;
            case ShippedEvent.Row row:
                _database!.Execute(_insert, row.Values);
                break;
            case ShippedEvent.RowDeleted row:
                _database!.Execute(_delete, row.Key);
                break;
            case ShippedEvent.FileContent file:
                Write(file);
                break;
            case ShippedEvent.FileDeleted file:
                File.Delete(PathOf(file.Path));
                break;
            case ShippedEvent.ChainBlock block:
                Append(block);
                break;
            default:
                throw new System.Diagnostics.UnreachableException(shipped.GetType().Name);
        }
    }

    private string PathOf(string name) =>
        ShippedFiles.IsShipped(name) || ShippedTables.Files.Contains(name)
            ? Path.Combine(staging, name)
            : throw new InvalidDataException($"this version of Tomada has no file {name}");

    private SqliteConnection Open(string name, SqliteOpenMode mode = SqliteOpenMode.ReadWrite)
    {
        if (!_databases.TryGetValue(name, out SqliteConnection? database))
        {
            // Erased drivers are overwritten. Rows arrive in any order, so references wait.
            database = _databases[name] = SqliteFiles.Connect(
                PathOf(name), mode, "PRAGMA secure_delete = ON; PRAGMA foreign_keys = OFF;");
            database.BeginWrite();
        }

        return database;
    }

    private void Select(ShippedEvent.Table table)
    {
        _database = Open(table.Database);
        (_insert, _delete) = (table.Shape.Insert, table.Shape.Delete);
        if (table.IsFull)
        {
            _database.Execute($"DELETE FROM {ShippedTable.Quote(table.Shape.Name)}");
        }
    }

    private void Write(ShippedEvent.FileContent file)
    {
        string path = PathOf(file.Path);
        PrivateFiles.CreateDirectory(Path.GetDirectoryName(path)!);
        AtomicFile.Replace(path, file.Content);
    }

    private void Append(ShippedEvent.ChainBlock block)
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
            StoredBlock stored = new(block.Height, block.FirstIndex, block.Bytes);
            BlockRows.Write(node, new AppendedBlock(
                block.Height, block.FirstIndex, block.Bytes, block.Certificate,
                [.. BlockRows.TransactionsOf(stored)]));
            (_tip, Blocks) = (block.Height, Blocks + 1);
        }

        HasChain = block.Height == _tip;
    }
}

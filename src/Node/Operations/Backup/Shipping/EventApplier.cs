using System.Diagnostics;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Applies shipped events to a directory, for a restore or for a standby.</summary>
internal abstract class EventApplier : IDisposable
{
    private SqliteConnection? _database;
    private string _insert = "";
    private string _delete = "";

    /// <summary>The databases that were opened for the events, by name.</summary>
    protected Dictionary<string, SqliteConnection> Connections { get; } = [];

    public void Apply(IEnumerable<ShippedEvent> events)
    {
        foreach (ShippedEvent each in events)
        {
            Apply(each);
        }
    }

    public void Dispose()
    {
        foreach (SqliteConnection each in Connections.Values)
        {
            each.Dispose();
        }
    }

    protected static void WriteBlock(SqliteConnection node, ShippedEvent.ChainBlock block)
    {
        StoredBlock stored = new(block.Height, block.FirstIndex, block.Bytes);
        BlockRows.Write(node, new AppendedBlock(
            block.Height, block.FirstIndex, block.Bytes, block.Certificate,
            [.. BlockRows.TransactionsOf(stored)]));
    }

    /// <summary>Returns a database inside a write, and opens it if necessary.</summary>
    protected abstract SqliteConnection Open(string name);

    /// <summary>Returns false for a database whose events are skipped.</summary>
    protected virtual bool Accepts(string database) => true;

    protected abstract void Create(ShippedEvent.Schema schema);

    protected abstract void Write(ShippedEvent.FileContent file);

    protected abstract void Delete(string name);

    protected abstract void Append(ShippedEvent.ChainBlock block);

    private void Apply(ShippedEvent shipped)
    {
        switch (shipped)
        {
            case ShippedEvent.Schema schema when !Accepts(schema.Database):
            case ShippedEvent.Table table when !Accepts(table.Database):
                _database = null;
                break;
            case ShippedEvent.Schema schema:
                Create(schema);
                break;
            case ShippedEvent.Table table:
                Select(table);
                break;
            case ShippedEvent.Row row:
                _database?.Execute(_insert, row.Values);
                break;
            case ShippedEvent.RowDeleted row:
                _database?.Execute(_delete, row.Key);
                break;
            case ShippedEvent.FileContent file:
                Write(file);
                break;
            case ShippedEvent.FileDeleted file:
                Delete(file.Path);
                break;
            case ShippedEvent.ChainBlock block:
                Append(block);
                break;
            default:
                throw new UnreachableException(shipped.GetType().Name);
        }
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
}

using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Standby;

/// <summary>
/// How far each database of a standby has followed the active node's <see cref="ChangeLog"/>. A
/// database stores its own place together with the changes, so a lost or replaced file cannot claim
/// the place of another. A database without a place gets a full copy. Thread-safe.
/// </summary>
internal sealed class CopiedPlaces
{
    private static readonly ShippedTable s_table = new(ChangeLog.PlaceTable, ["place"], ["place"]);

    private readonly ConcurrentDictionary<string, string?> _places = [];
    private readonly ConcurrentDictionary<string, bool> _damaged = [];

    /// <summary>Whether a damaged database waits for its full copy.</summary>
    public bool HasDamage => !_damaged.IsEmpty;

    /// <summary>Reads a directory's places. A small database must also be intact.</summary>
    public static CopiedPlaces Load(string directory, bool exceptGateway = false)
    {
        CopiedPlaces loaded = new();
        foreach (string name in ShippedTables.In(directory, exceptGateway))
        {
            loaded._places[name] = TryRead(Path.Combine(directory, name));
        }

        return loaded;
    }

    /// <summary>Adds the place that a log has just written to the segment.</summary>
    public static void Write(SegmentWriter segment, ChangeLog log)
    {
        segment.Write(new ShippedEvent.Table(log.Name, s_table, IsFull: true));
        segment.Write(new ShippedEvent.Row([log.Place]));
    }

    /// <summary>Lets a database receive its place.</summary>
    public static void Prepare(SqliteConnection db) =>
        db.Execute($"CREATE TABLE IF NOT EXISTS {ChangeLog.PlaceTable} (place TEXT)");

    public Dictionary<string, string?> ToDictionary() => _places.ToDictionary(
        each => each.Key, each => _damaged.ContainsKey(each.Key) ? null : each.Value);

    /// <summary>Notes the place of a database that a segment has changed.</summary>
    public void Update(string name, SqliteConnection db, bool isReplaced = false)
    {
        _places[name] = Read(db);
        if (isReplaced)
        {
            _damaged.TryRemove(name, out _);
        }
    }

    /// <summary>Makes the next segment a full copy.</summary>
    public void Clear()
    {
        _places.Clear();
        _damaged.Clear();
    }

    /// <summary>Checks the databases that a full copy can replace, and forgets the place of each
    /// damaged or missing one.</summary>
    /// <returns>The names of the damaged databases.</returns>
    public List<string> ForgetDamaged(string directory, CancellationToken stop)
    {
        List<string> damaged = [];
        foreach (string name in _places.Keys.Except([StoreFile.Name]))
        {
            try
            {
                using SqliteConnection db = DatabaseSnapshot.Open(Path.Combine(directory, name));
                SqliteFiles.Check(db, () => { }, stop);
            }
            catch (SqliteException)
            {
                _damaged[name] = true;
                damaged.Add(name);
            }
        }

        return damaged;
    }

    private static string? TryRead(string path)
    {
        try
        {
            using SqliteConnection db = DatabaseSnapshot.Open(path);

            // The start has just checked node.db.
            bool isChecked = Path.GetFileName(path) != StoreFile.Name
                && new FileInfo(path).Length <= NodeLimits.CheckedStoreBytesMax;
            return isChecked && SqliteFiles.WhyMalformed(db) is not null ? null : Read(db);
        }
        catch (SqliteException)
        {
            return null;
        }
    }

    private static string? Read(SqliteConnection db) =>
        db.Number("SELECT count(*) FROM sqlite_schema WHERE name = ?1", ChangeLog.PlaceTable) > 0
            ? db.Select($"SELECT place FROM {ChangeLog.PlaceTable}", row => row.GetString(0))
                .SingleOrDefault()
            : null;
}

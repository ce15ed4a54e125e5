using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>What a restore can suspend. The numbers are stored.</summary>
public enum HoldKind
{
    /// <summary>One charging station's login.</summary>
    Station = 1,

    /// <summary>One car's login.</summary>
    Car = 2,

    /// <summary>All of the company's cards.</summary>
    Cards = 3,

    /// <summary>The report that a database was missing, damaged or replaced.</summary>
    File = 4,
}

/// <summary>One suspended item.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Id">The device's ID or the file's name; empty for the cards.</param>
public readonly record struct Hold(HoldKind Kind, string Id = "");

/// <summary>The latest restore of a data directory.</summary>
/// <param name="At">When it ran.</param>
/// <param name="DataAt">The time of the local data that it restored. It equals
/// <paramref name="At"/> if that time is unknown.</param>
/// <param name="IsComplete">Whether shipped events were replayed to their end.</param>
public sealed record RestoreRecord(DateTimeOffset At, DateTimeOffset DataAt, bool IsComplete);

/// <summary>
/// The credentials that a restore has suspended until the operator confirms them, because they may
/// have been revoked after the backup. Reads use memory only. Thread-safe.
/// </summary>
public sealed class RestoreHolds
{
    private const string HoldTable = "restore_holds";
    private const string RestoreTable = "last_restore";

    private readonly Database _file;
    private readonly ConcurrentDictionary<Hold, bool> _held = [];

    internal RestoreHolds(Database file)
    {
        _file = file;
        Reload();
    }

    /// <summary>The tables.</summary>
    public static StoreExtension Extension { get; } = new("restore", [
        """
        CREATE TABLE restore_holds (
            kind INTEGER NOT NULL, id TEXT NOT NULL, PRIMARY KEY (kind, id)) WITHOUT ROWID, STRICT;
        CREATE TABLE last_restore (
            only INTEGER PRIMARY KEY CHECK (only = 1), at_ms INTEGER NOT NULL,
            data_ms INTEGER NOT NULL, is_complete INTEGER NOT NULL) STRICT;
        """,
        """
        ALTER TABLE restore_holds ADD COLUMN sha256 BLOB;
        ALTER TABLE last_restore ADD COLUMN sha256 BLOB;
        """,

        // Release 1.3 kept the times here whose no-show fees it had yet to check.
        """
        CREATE TABLE lost_times (
            id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL, data_ms INTEGER, tip_ms INTEGER,
            is_ocpi_only INTEGER NOT NULL, until_ms INTEGER, sha256 BLOB) STRICT;
        INSERT INTO lost_times SELECT 1, at_ms, data_ms, NULL, 0, at_ms, NULL FROM last_restore
            WHERE data_ms < at_ms;
        """,
        DataGaps.Migration,
    ]);

    /// <summary>Null if the directory was never restored.</summary>
    public RestoreRecord? Restore { get; private set; }

    /// <summary>The suspended charging stations and cars.</summary>
    public IReadOnlyList<Hold> Devices =>
        [.. All.Where(each => each.Kind is HoldKind.Station or HoldKind.Car)];

    /// <summary>The databases whose loss nobody has confirmed yet.</summary>
    public IReadOnlyList<string> Files =>
    [
        .. _held.Keys.Where(each => each.Kind == HoldKind.File)
            .Select(each => each.Id).Order(StringComparer.Ordinal),
    ];

    public int Count => _held.Count;

    /// <summary>Everything that is suspended, by kind and ID.</summary>
    public IReadOnlyList<Hold> All =>
        [.. _held.Keys.OrderBy(each => each.Kind).ThenBy(each => each.Id, StringComparer.Ordinal)];

    public bool IsHeld(HoldKind kind, string id = "") => _held.ContainsKey(new Hold(kind, id));

    /// <summary>Ends suspensions in one write, which is on disk when this returns.</summary>
    public void Release(params IReadOnlyList<Hold> holds)
    {
        _file.Write(connection => holds.Sum(each => connection.Execute(
            "DELETE FROM restore_holds WHERE kind = ?1 AND id = ?2", (int)each.Kind, each.Id)));
        foreach (Hold each in holds)
        {
            _held.TryRemove(each, out _);
        }
    }

    /// <summary>Reads what <see cref="Begin"/> has stored. Call it only during the start.</summary>
    internal void Reload()
    {
        _file.Read(Read).ForEach(each => _held[each] = true);
        Restore = _file.Read(connection => connection.Select(
            "SELECT at_ms, data_ms, is_complete, sha256 FROM last_restore",
            row =>
            {
                (long at, long dataAt) = (row.GetInt64(0), row.GetInt64(1));
                Verify(row, RestoreTable, KeyOf(at, dataAt, row.GetBoolean(2)));
                return new RestoreRecord(
                    DateTimeOffset.FromUnixTimeMilliseconds(at),
                    DateTimeOffset.FromUnixTimeMilliseconds(dataAt),
                    row.GetBoolean(2));
            })).SingleOrDefault();
    }

    /// <summary>Records a restore and its gap, and adds to the suspensions that the backup had.
    /// </summary>
    /// <returns>All suspensions.</returns>
    internal static List<Hold> Begin(
        SqliteConnection connection, RestoreRecord restore, IEnumerable<Hold> holds,
        bool lacksJournal = false)
    {
        long at = restore.At.ToUnixTimeMilliseconds();
        long dataAt = restore.DataAt.ToUnixTimeMilliseconds();
        connection.Execute(
            "INSERT OR REPLACE INTO last_restore VALUES (1, ?1, ?2, ?3, ?4)",
            at, dataAt, restore.IsComplete,
            RowHash.Of(RestoreTable, KeyOf(at, dataAt, restore.IsComplete), []));
        long? knownMs = dataAt < at ? dataAt : null;
        DataGaps.Save(connection, new(lacksJournal ? 0 : knownMs, at, restore.IsComplete));
        foreach (Hold each in holds)
        {
            connection.Execute(
                "INSERT OR IGNORE INTO restore_holds VALUES (?1, ?2, ?3)",
                (int)each.Kind, each.Id, RowHash.Of(HoldTable, KeyOf(each), []));
        }

        return Read(connection);
    }

    internal static List<Hold> Read(SqliteConnection connection) => connection.Select(
        "SELECT * FROM restore_holds ORDER BY kind, id",
        row =>
        {
            Hold hold = new((HoldKind)row.GetInt32(0), row.GetString(1));
            Verify(row, HoldTable, KeyOf(hold));
            return hold;
        });

    private static string KeyOf(Hold hold) =>
        FormattableString.Invariant($"{(int)hold.Kind}/{hold.Id}");

    private static string KeyOf(long atMs, long dataMs, bool isComplete) =>
        FormattableString.Invariant($"{atMs}/{dataMs}/{isComplete}");

    /// <summary>The checksum is the last column. Rows of an earlier release have none.</summary>
    private static void Verify(SqliteDataReader row, string table, string key)
    {
        if (row.GetValue(row.FieldCount - 1) is byte[] stored)
        {
            RowHash.Check(table, key, [], stored);
        }
    }
}

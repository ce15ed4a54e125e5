using System.Globalization;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Replication;

namespace Tomada.Node.Storage;

/// <summary>
/// Snapshots of the state, in a file of their own. They can be made again from the chain at any
/// time, so writing them never waits for a sync, never delays a vote, and a damaged file is thrown
/// away. A snapshot is there when its head is; each row carries its checksum.
/// </summary>
public sealed class SnapshotStore : IDisposable
{
    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "snapshots.db";

    private const string Heads = "heads";
    private const string Parts = "parts";

    private readonly DerivedFile _file;

    private SnapshotStore(DerivedFile file) => _file = file;

    /// <summary>Opens the directory's snapshots; a damaged file is replaced by an empty
    /// one.</summary>
    /// <param name="dataDirectory">Held by this process.</param>
    public static SnapshotStore Open(string dataDirectory) => new(new DerivedFile(
        dataDirectory,
        Databases.Snapshots,
        """
        CREATE TABLE IF NOT EXISTS heads (
            height INTEGER PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE TABLE IF NOT EXISTS parts (
            height INTEGER NOT NULL, number INTEGER NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (height, number)) STRICT;
        -- This reads only the index, so a damaged older snapshot does not cost the newest.
        DELETE FROM parts WHERE height IN
            (SELECT height FROM parts EXCEPT SELECT height FROM heads);
        """));

    /// <summary>What snapshots there are, the newest first; damaged heads are left out.</summary>
    public IReadOnlyList<SnapshotHead> ReadHeads() =>
    [
        .. _file.Use(connection => connection.Select(
            "SELECT height, bytes, sha256 FROM heads ORDER BY height DESC",
            row => RowHash.Matches(Heads, HeadKey(row.GetInt64(0)), row.Blob(1), row.Blob(2))
                && SnapshotHead.Codec.TryDecode(row.Blob(1), out SnapshotHead? head, out _)
                    ? head
                    : null)).OfType<SnapshotHead>(),
    ];

    /// <summary>A part's bytes; null when it is not there or damaged.</summary>
    public byte[]? ReadPart(long height, int number) => _file.Use(connection => connection.Select(
        "SELECT bytes, sha256 FROM parts WHERE height = ?1 AND number = ?2",
        row => RowHash.Matches(Parts, PartKey(height, number), row.Blob(0), row.Blob(1))
            ? row.Blob(0)
            : null,
        height,
        number).SingleOrDefault());

    /// <summary>Adds a part of a snapshot that has no head yet.</summary>
    public void WritePart(long height, int number, byte[] bytes) =>
        _file.Use(connection => connection.Execute(
            "INSERT OR REPLACE INTO parts VALUES (?1, ?2, ?3, ?4)",
            height, number, bytes, RowHash.Of(Parts, PartKey(height, number), bytes)));

    /// <summary>
    /// Completes a snapshot; all but the newest <see cref="NodeLimits.SnapshotsKept"/> go.
    /// </summary>
    /// <param name="head">Describes the snapshot.</param>
    /// <param name="keepBelow">The newest snapshot below this height stays too.</param>
    /// <returns>False when parts are gone since they were written, with a damaged file.</returns>
    public bool WriteHead(SnapshotHead head, long keepBelow = 0)
    {
        byte[] bytes = SnapshotHead.Codec.Encode(head);
        return _file.Use(connection =>
        {
            // One after the other: between them there is a snapshot too many, never one too few.
            bool isWhole = connection.Execute(
                "INSERT OR REPLACE INTO heads SELECT ?1, ?2, ?3 WHERE ?4 = "
                + "(SELECT count(*) FROM parts WHERE height = ?1 AND number < ?4)",
                head.Height, bytes, RowHash.Of(Heads, HeadKey(head.Height), bytes), head.Parts) > 0;
            connection.Execute(
                "DELETE FROM heads WHERE height NOT IN "
                + "(SELECT height FROM heads ORDER BY height DESC LIMIT ?1) "
                + "AND height IS NOT (SELECT max(height) FROM heads WHERE height < ?2)",
                NodeLimits.SnapshotsKept, keepBelow);
            connection.Execute(
                "DELETE FROM parts WHERE height NOT IN (SELECT height FROM heads)");
            return isWhole;
        });
    }

    /// <summary>Everything written before survives a power cut when this returns.</summary>
    public void Sync() => _file.Sync();

    /// <summary>Throws a snapshot away.</summary>
    public void Remove(long height) => _file.Use(connection =>
        connection.Execute("DELETE FROM heads WHERE height = ?1", height)
        + connection.Execute("DELETE FROM parts WHERE height = ?1", height));

    public void Dispose() => _file.Dispose();

    private static string HeadKey(long height) => height.ToString(CultureInfo.InvariantCulture);

    private static string PartKey(long height, int number) =>
        FormattableString.Invariant($"{height}/{number}");
}

using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Backup;

/// <summary>
/// The row of node.db that holds a directory's <see cref="DataHistory"/>. The change logs count the
/// changes of the current branch, so a running node never writes the row again.
/// </summary>
/// <param name="Earlier">The history before the current branch.</param>
/// <param name="Branch">The current branch; empty if no node has started on this copy.</param>
/// <param name="Start">The sum of the change logs' counters at which that branch began.</param>
internal sealed record HistoryRecord(DataHistory Earlier, string Branch = "", long Start = 0)
{
    public const string Key = "data-history";

    private const string Table = "meta";
    private const int BranchDigits = 12;

    private byte[] Bytes =>
        Encoding.ASCII.GetBytes(FormattableString.Invariant($"{Earlier} {Branch} {Start}"));

    /// <summary>Reads the history of a data directory or an unpacked backup. A node may be
    /// running on it, in any role.</summary>
    public static DataHistory Inspect(string directory, bool isBackup = false)
    {
        string path = Path.Combine(directory, StoreFile.Name);
        if (!File.Exists(path))
        {
            return DataHistory.Empty;
        }

        using SqliteConnection db = DatabaseSnapshot.Open(path);
        return Read(db, isBackup).At(Count(directory));
    }

    /// <summary>Begins a branch. Call it at each start, before any local data changes.</summary>
    /// <param name="store">The node's database.</param>
    /// <param name="isCopied">Whether it has a standby or ships events. Only those count changes.
    /// </param>
    public static void Begin(NodeStore store, bool isCopied)
    {
        long count = Count(store.DataDirectory);
        store.Write(db =>
        {
            ChangeLog.LeavePlace(db);

            // Changes that nothing counts are taken as one.
            long start = isCopied && ChangeLog.IsInstalled(db) ? count : count - 1;
            string branch = RandomNumberGenerator.GetHexString(BranchDigits, lowercase: true);
            return new HistoryRecord(Read(db).At(count), branch, start).Write(db);
        });
    }

    /// <summary>Begins a history that contains no other copy, because data was lost.</summary>
    /// <inheritdoc cref="Begin"/>
    public static void Restart(NodeStore store, bool isCopied)
    {
        store.Write(new HistoryRecord(DataHistory.Empty).Write);
        Begin(store, isCopied);
    }

    public static HistoryRecord Read(SqliteConnection db, bool isBackup = false)
    {
        try
        {
            if (DatabaseSnapshot.ReadMeta(db, Key) is { } bytes)
            {
                return Decode(bytes);
            }
        }
        catch (StoreCorruptException)
        {
            // Without its history, this copy can no longer replace another one.
        }

        if (DatabaseSnapshot.ReadMeta(db, MetaRecord.GenesisKey) is null)
        {
            return new(DataHistory.Empty);
        }

        return new(isBackup ? DataHistory.UnrecordedBackup : DataHistory.Unrecorded);
    }

    /// <summary>Ends a segment with the history that its logs have written, and returns it. As a
    /// row of node.db, it is applied together with the changes.</summary>
    public static DataHistory Ship(SegmentWriter segment, List<ChangeLog> logs)
    {
        DataHistory history = Read(logs.Single(each => each.Name == StoreFile.Name).Connection)
            .At(logs.Where(each => each.Name != GatewayDatabase.Name).Sum(each => each.Written));
        byte[] bytes = new HistoryRecord(history).Bytes;
        segment.Write(ShippedEvent.MetaTable);
        segment.Write(new ShippedEvent.Row([Key, bytes, RowHash.Of(Table, Key, bytes)]));
        return history;
    }

    /// <summary>Reads the last record of a segment; null if it is not a history.</summary>
    public static DataHistory? Find(ShippedEvent? last) =>
        last is ShippedEvent.Row { Values: [Key, byte[] bytes, byte[]] }
            ? Decode(bytes).Earlier
            : null;

    public int Write(SqliteConnection db) => MetaRows.Write(db, new MetaRecord(Key, Bytes));

    private static HistoryRecord Decode(byte[] bytes) =>
        Encoding.ASCII.GetString(bytes).Split(' ') is [var earlier, var branch, var start]
            ? new(
                DataHistory.Parse(earlier), branch, long.Parse(start, CultureInfo.InvariantCulture))
            : throw new InvalidDataException("The data history has an unknown format.");

    private static long Count(string directory) => ShippedTables.OfNode(directory).Sum(name =>
    {
        string path = Path.Combine(directory, name);
        try
        {
            using SqliteConnection db = DatabaseSnapshot.Open(path);
            return ChangeLog.Count(db);
        }
        catch (SqliteException failure)
        {
            // The changes in a damaged database are lost. Its owner reports the damage.
            return failure.SqliteErrorCode is raw.SQLITE_FULL or raw.SQLITE_IOERR
                ? throw new StoreFailedException(
                    $"Cannot use {path}: {failure.Message} Free some space or replace the disk, "
                    + "then try again.",
                    failure)
                : 0;
        }
    });

    private DataHistory At(long count) =>
        Branch.Length == 0 ? Earlier : Earlier.Advance(Branch, count - Start);
}

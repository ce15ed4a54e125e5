using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>
/// Opens the node's main database. A malformed file is set aside at the next start, and its
/// readable rows are recovered.
/// </summary>
public static class StoreFile
{
    /// <summary>The file's name in the data directory.</summary>
    public const string Name = "node.db";

    /// <summary>Opens the file, creating what is missing.</summary>
    /// <param name="dataDirectory">Held by this process.</param>
    /// <param name="extensions">Tables beside the chain's.</param>
    /// <param name="salvaged">What was recovered; null if the file was intact.</param>
    /// <param name="checkedBytesMax">The largest file that is checked completely.</param>
    /// <param name="log">See <see cref="DatabaseSpec.Log"/>.</param>
    /// <exception cref="DataDirectoryException">A newer version wrote the file, or nothing can be
    /// recovered from it (see <see cref="Salvage"/>).</exception>
    internal static Database Open(
        string dataDirectory, ImmutableArray<StoreExtension> extensions, out Salvaged? salvaged,
        long checkedBytesMax = NodeLimits.CheckedStoreBytesMax, ILogger? log = null)
    {
        string path = Path.Combine(dataDirectory, Name);
        string mark = Path.Combine(dataDirectory, Salvage.MarkName);
        UnfinishedCopy.Refuse(path);
        Salvage.Finish(dataDirectory);
        DatabaseSpec spec = StoreSchema.With(extensions) with
        {
            CheckedBytesMax = File.Exists(mark) ? long.MaxValue : checkedBytesMax,

            // After a crash, the votes are checked before any is cast. The history can wait,
            // because every row that is read from it has a checksum.
            UncheckedTables = File.Exists(path + "-wal")
                ? [
                    BlockRows.Blocks, BlockRows.Certificates, BlockRows.Transactions,
                    .. extensions.SelectMany(each => each.LargeTables),
                ]
                : null,
            OnMalformed = found => NoteMalformed(path, mark, found),
            Log = log,
        };
        salvaged = null;
        if (TryOpen(dataDirectory, spec, out Database? database) is { } why)
        {
            salvaged = Salvage.Run(dataDirectory, extensions, why);
            if (TryOpen(dataDirectory, spec, out database) is { } still)
            {
                throw new DataDirectoryException(
                    $"{path} is malformed immediately after being written: {still}. Replace the "
                    + "disk.");
            }
        }

        try
        {
            File.Delete(mark);
            database!.Read(db =>
            {
                EditionRecord.Require(db);
                return true;
            });
            return database;
        }
        catch
        {
            database!.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Creates the worker that checks a file that was too large to check at the start. If the file
    /// is malformed, <see cref="Database.Failed"/> stops the node, and the next start recovers it.
    /// </summary>
    internal static Worker CreateCheck(
        string dataDirectory, Database file, Func<long> height,
        long checkedBytesMax = NodeLimits.CheckedStoreBytesMax) => new("file check", async stop =>
    {
        string path = Path.Combine(dataDirectory, Name);
        if (new FileInfo(path).Length <= checkedBytesMax)
        {
            return Due.Done;
        }

        long seen = height();
        Pace pace = Pace.OfThisThread(() => seen != (seen = height())
            && new FileInfo(path + "-wal")
                is { Exists: true, Length: < NodeLimits.CheckWalBytesMax });
        try
        {
            return await Database.RunLongAsync(() => file.Read(db =>
            {
                SqliteFiles.Check(db, pace.Step, stop);
                return Due.Done;
            }));
        }
        catch (StoreCorruptException)
        {
            return Due.Done;
        }
    });

    /// <summary>Tries to open the file. Returns why it is malformed, or null on success.</summary>
    private static string? TryOpen(string dataDirectory, DatabaseSpec spec, out Database? database)
    {
        try
        {
            database = new Database(dataDirectory, spec);
            return null;
        }
        catch (SqliteException failure) when (SqliteFiles.IsMalformed(failure))
        {
            database = null;
            return failure.Message;
        }
    }

    /// <summary>Marks the file as malformed, and returns the error message.</summary>
    private static string NoteMalformed(string path, string mark, SqliteException found)
    {
        try
        {
            File.WriteAllText(mark, found.Message);
        }
        catch (IOException)
        {
            // The next run's check finds the damage again.
        }

        return $"{path} is malformed ({found.Message}). Start the node again. It will move the "
            + "file aside, recover the readable records and fetch missing blocks from its peers.";
    }
}

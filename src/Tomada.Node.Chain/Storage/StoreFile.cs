using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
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
    /// <exception cref="DataDirectoryException">A newer version wrote the file, or nothing can be
    /// recovered from it (see <see cref="Salvage"/>).</exception>
    internal static Database Open(
        string dataDirectory, ImmutableArray<StoreExtension> extensions, out Salvaged? salvaged)
    {
        string path = Path.Combine(dataDirectory, Name);
        string mark = Path.Combine(dataDirectory, Salvage.MarkName);
        UnfinishedCopy.Refuse(path);
        Salvage.Finish(dataDirectory);
        bool isUnclean = File.Exists(path + "-wal") || File.Exists(mark);
        DatabaseSpec spec = StoreSchema.With(extensions) with
        {
            CheckedBytesMax = isUnclean ? long.MaxValue : NodeLimits.CheckedStoreBytesMax,
            OnMalformed = found => NoteMalformed(path, mark, found),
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
            // A killed process leaves its log, and the next start checks the file because of that.
        }

        return $"{path} is malformed ({found.Message}). Start the node again. It will move the "
            + "file aside, recover the readable records and fetch missing blocks from its peers.";
    }
}

using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>A database that may lack changes that the node had stored.</summary>
/// <param name="Name">Its file name.</param>
/// <param name="Why">What a start found, such as "is missing".</param>
internal sealed record LostFile(string Name, string Why);

/// <summary>Finds the essential databases that are missing, damaged or replaced.</summary>
internal static class LostFiles
{
    private static IEnumerable<DatabaseSpec> Essential =>
        Databases.All.Where(each => each.Backup == BackupClass.Essential);

    private static IEnumerable<DatabaseSpec> Others =>
        Essential.Where(each => each.FileName != StoreFile.Name);

    /// <summary>Checks all of them at a start, while only <c>node.db</c> is open.</summary>
    /// <param name="store">The open store.</param>
    /// <param name="setsAside">Whether to move malformed files to <c>damaged/</c>. Otherwise they
    /// stay in place and fail when they are opened, and they are not listed.</param>
    public static List<LostFile> Find(NodeStore store, bool setsAside)
    {
        string main = Path.Combine(store.DataDirectory, StoreFile.Name);
        List<LostFile> lost = [];
        if (store.Salvaged is not null)
        {
            lost.Add(new(StoreFile.Name, "was malformed"));
        }
        else if (store.Read(db => Revision.IsReplaced(main, db)))
        {
            lost.Add(new(StoreFile.Name, "was missing, or was replaced by another copy"));
        }

        foreach (DatabaseSpec spec in Others.Intersect(Databases.LocalTo(store.DataDirectory)))
        {
            if (WhyLost(store.DataDirectory, spec, setsAside) is { } why)
            {
                lost.Add(new(spec.FileName, why));
            }
        }

        return lost;
    }

    /// <summary>Takes the files as they are now. Call it once the holds are on disk.</summary>
    public static void Accept(NodeStore store, IEnumerable<LostFile> lost)
    {
        PrivateFiles.CreateDirectory(Path.Combine(store.DataDirectory, Revision.FolderName));
        foreach (LostFile each in lost)
        {
            Revision.Forget(Path.Combine(store.DataDirectory, each.Name));
        }

        store.Database.ReopenRevision();

        // The gateway may be running, and begins its own record.
        foreach (DatabaseSpec spec in Others.Except([GatewayDatabase.Spec]))
        {
            string path = Path.Combine(store.DataDirectory, spec.FileName);
            if (File.Exists(path) && !Revision.IsExpected(path))
            {
                using SqliteConnection db = SqliteFiles.ConnectWriter(path, spec);
                Revision.Open(path, db)?.Dispose();
            }
        }
    }

    /// <summary>Lists the files that were deleted or found unusable since the start.</summary>
    public static string[] ListUnusable(string dataDirectory) =>
    [
        .. from spec in Essential.Intersect(Databases.LocalTo(dataDirectory))
           let path = Path.Combine(dataDirectory, spec.FileName)
           where Revision.IsDamaged(path) || (!File.Exists(path) && Revision.IsExpected(path))
           select spec.FileName,
    ];

    /// <summary>
    /// Returns why the local data must not be copied, or null. The changes in the other databases
    /// would soon hide the loss, and the copy would replace a complete one.
    /// </summary>
    public static string? WhyNotCopy(string dataDirectory) =>
        ListUnusable(dataDirectory) is [var name, ..]
            ? $"{name} of the active node is damaged, deleted or replaced, so nothing is copied."
            : null;

    private static string? WhyLost(string dataDirectory, DatabaseSpec spec, bool setsAside)
    {
        string path = Path.Combine(dataDirectory, spec.FileName);
        if (!File.Exists(path))
        {
            return Revision.IsExpected(path) ? "was missing" : null;
        }

        try
        {
            return Inspect(path);
        }
        catch (SqliteException failure) when (SqliteFiles.IsMalformed(failure))
        {
            // The mark comes first, so that a crash cannot hide that the file has existed.
            Revision.KeepRecordsBeside(path);
            Revision.NoteDamage(path);
            if (setsAside && spec == GatewayDatabase.Spec && DataLock.IsLocked(
                Path.Combine(dataDirectory, GatewayDatabase.Folder, GatewayDatabase.LockFileName)))
            {
                throw UserException.Configuration(
                    $"{path} is in use. Stop 'tomada ocpp', and run this command again.");
            }

            return setsAside
                ? $"was malformed ({failure.Message.TrimEnd('.')}), and is now in "
                    + Salvage.SetAside(dataDirectory, spec.FileName, failure.Message)
                : null;
        }
    }

    private static string? Inspect(string path)
    {
        bool wasDamaged = Revision.IsDamaged(path);
        bool isSmall = new FileInfo(path).Length <= NodeLimits.CheckedDatabaseBytesMax;
        using SqliteConnection db = SqliteFiles.Connect(path, SqliteOpenMode.ReadWrite);
        if ((wasDamaged || isSmall) && SqliteFiles.WhyMalformed(db) is { } why)
        {
            throw SqliteFiles.Malformed(why);
        }

        if (Revision.IsReplaced(path, db))
        {
            return "was replaced by another copy";
        }

        return wasDamaged ? "was damaged while the node ran" : null;
    }
}

using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>The result of recovering a malformed database.</summary>
/// <param name="Why">SQLite's error.</param>
/// <param name="Folder">Where the malformed file is now.</param>
/// <param name="Rows">The number of recovered rows.</param>
public sealed record Salvaged(string Why, string Folder, long Rows);

/// <summary>
/// Recovers a malformed database. It is never repaired in place: every readable row is copied to a
/// new file, and the old file is set aside. The voting key is retired, because the lost votes are
/// unknown. Missing blocks are fetched from peers.
/// </summary>
internal static class Salvage
{
    /// <summary>The new file, while the old one is still in its place.</summary>
    public const string NewName = StoreFile.Name + ".salvaged";

    /// <summary>Where malformed files go, in folders that are numbered from 1.</summary>
    public const string FolderName = "damaged";

    /// <summary>
    /// A marker file left by a node that found the database malformed. The next start checks it.
    /// </summary>
    public const string MarkName = StoreFile.Name + ".suspect";

    /// <summary>The metadata key that records the loss of this node's votes.</summary>
    public const string VotesLostKey = "votes-lost";

    private const string Schema =
        "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'";

    private const string Versions =
        "SELECT name || ' ' || version FROM parts ORDER BY name";

    private static readonly string[] s_files = ["", "-wal", "-shm"];

    // Votes are never trusted again, and the index is rebuilt from the blocks.
    private static readonly string[] s_left = ["parts", "votes", "transactions"];

    /// <summary>
    /// Completes a recovery that a crash interrupted. Call it before opening the database.
    /// </summary>
    public static void Finish(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, StoreFile.Name);
        string made = Path.Combine(dataDirectory, NewName);
        if (!File.Exists(made))
        {
            return;
        }

        if (File.Exists(path))
        {
            // The old file moves last. Until then, the new one may be incomplete.
            SqliteFiles.Delete(made);
        }
        else
        {
            File.Move(made, path);
        }
    }

    /// <summary>Copies the readable rows to a new file and sets the malformed one aside.</summary>
    /// <param name="dataDirectory">Held by this process; nothing in it is open.</param>
    /// <param name="extensions">Tables of other parts of the node.</param>
    /// <param name="why">SQLite's error.</param>
    /// <exception cref="DataDirectoryException">The genesis is unreadable, or too many files were
    /// already set aside.</exception>
    public static Salvaged Run(
        string dataDirectory, ImmutableArray<StoreExtension> extensions, string why)
    {
        string path = Path.Combine(dataDirectory, StoreFile.Name);
        string folder = FreeFolder(dataDirectory, StoreFile.Name, why);
        string made = Path.Combine(dataDirectory, NewName);
        SqliteFiles.Delete(made);
        long rows;
        using (SqliteConnection to = SqliteFiles.Connect(made, SqliteOpenMode.ReadWriteCreate))
        {
            // Leave no write-ahead log, so that a single rename installs the file.
            to.RunScript("PRAGMA journal_mode = DELETE; PRAGMA synchronous = FULL;");
            Migrations.Run(to, StoreSchema.With(extensions));
            to.BeginWrite();
            rows = Copy(path, to);
            if (!HasGenesis(to))
            {
                throw new DataDirectoryException(
                    $"{path} is malformed ({why}), and the network's genesis cannot be read from "
                    + "it. Nothing was changed. Run 'tomada recover' with a backup, or move "
                    + "node.db and node.db-* away and start the node. It then fetches the chain "
                    + "from its peers and replaces its voting key, but you must enroll every "
                    + "device again. A network with one member needs a backup.");
            }

            SalvagedRows.Mend(to);
            to.Finish();
        }

        MoveTo(folder, path);
        File.Move(made, path);
        return new Salvaged(why, folder, rows);
    }

    /// <summary>Moves another malformed database aside, and returns its new folder.</summary>
    /// <exception cref="DataDirectoryException">Too many files were already set aside.</exception>
    public static string SetAside(string dataDirectory, string name, string why)
    {
        string folder = FreeFolder(dataDirectory, name, why);
        MoveTo(folder, Path.Combine(dataDirectory, name));
        return folder;
    }

    private static void MoveTo(string folder, string path)
    {
        PrivateFiles.CreateDirectory(folder);
        foreach (string part in s_files.Reverse().Where(each => File.Exists(path + each)))
        {
            File.Move(path + part, Path.Combine(folder, Path.GetFileName(path) + part));
        }
    }

    private static string FreeFolder(string dataDirectory, string name, string why)
    {
        string all = Path.Combine(dataDirectory, FolderName);
        for (int i = 1; i <= NodeLimits.SetAsideMax; i++)
        {
            string folder = Path.Combine(all, i.ToString(CultureInfo.InvariantCulture));
            if (!Directory.Exists(folder))
            {
                return folder;
            }
        }

        throw new DataDirectoryException(
            $"{Path.Combine(dataDirectory, name)} is malformed ({why}), and {all} "
            + $"already holds {NodeLimits.SetAsideMax} malformed databases. The disk is probably "
            + "failing. Replace it, then remove that folder.");
    }

    private static long Copy(string path, SqliteConnection to)
    {
        try
        {
            using SqliteConnection from = SqliteFiles.Connect(path, SqliteOpenMode.ReadWrite);
            if (!from.Select(Versions, row => row.GetString(0)).SequenceEqual(
                to.Select(Versions, row => row.GetString(0))))
            {
                throw new DataDirectoryException(
                    $"{path} is malformed and was written by another version of Tomada. Start that "
                    + "version once, so that it recovers the readable records.");
            }

            return to.Select(Schema, row => row.GetString(0))
                .Except(s_left)
                .Sum(table => CopyTable(from, to, table));
        }
        catch (SqliteException)
        {
            // Even the schema is unreadable. The missing genesis reports this later.
            return 0;
        }
    }

    /// <summary>Copies a table from both ends, until SQLite fails to read further.</summary>
    private static long CopyTable(SqliteConnection from, SqliteConnection to, string table)
    {
        List<(string Name, long Key)> columns = to.Select(
            "SELECT name, pk FROM pragma_table_info(?1)",
            row => (row.GetString(0), row.GetInt64(1)),
            table);
        string[] keys =
            [.. columns.Where(each => each.Key > 0).OrderBy(each => each.Key).Select(Name)];
        string names = string.Join(", ", columns.Select(Name));
        string places = string.Join(", ", columns.Select((_, at) => $"?{at + 1}"));
        string insert = $"INSERT OR IGNORE INTO {table} ({names}) VALUES ({places})";
        long rows = 0;
        foreach (string order in (string[])["ASC", "DESC"])
        {
            string by = string.Join(", ", keys.Select(each => $"{each} {order}"));
            if (TryCopy(
                from, to, $"SELECT {names} FROM {table} ORDER BY {by}", insert, ref rows))
            {
                break;
            }
        }

        return rows;

        static string Name((string Name, long Key) column) => column.Name;
    }

    private static bool TryCopy(
        SqliteConnection from, SqliteConnection to, string select, string insert, ref long rows)
    {
        try
        {
            using SqliteCommand command = from.CreateCommand();
#pragma warning disable CA2100 // Names of this program's own tables.
            command.CommandText = select;
#pragma warning restore CA2100
            using SqliteDataReader reader = command.ExecuteReader();
            object[] values = new object[reader.FieldCount];
            while (reader.Read())
            {
                reader.GetValues(values);
                rows += Insert(to, insert, values);
            }

            return true;
        }
        catch (SqliteException)
        {
            return false;
        }
    }

    private static int Insert(SqliteConnection to, string insert, object[] values)
    {
        try
        {
            return to.Execute(insert, values);
        }
        catch (SqliteException wrong)
            when (wrong.SqliteErrorCode is SQLitePCL.raw.SQLITE_CONSTRAINT)
        {
            // The page held something that is not a valid row.
            return 0;
        }
    }

    /// <summary>Without both records, a sole member would create a new network.</summary>
    private static bool HasGenesis(SqliteConnection to) => to.Select(
        "SELECT key, bytes, sha256 FROM meta WHERE key IN (?1, ?2)",
        row => RowHash.Matches("meta", row.GetString(0), row.Blob(1), row.Blob(2)),
        MetaRecord.GenesisKey,
        MetaRecord.FoundingKey) is [true, true];
}

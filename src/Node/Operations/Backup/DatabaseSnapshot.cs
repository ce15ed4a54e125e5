using Microsoft.Data.Sqlite;
using SQLitePCL;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Backup;

/// <summary>
/// Reads all databases of a running node as they were at one instant. That is the state that a
/// crash leaves, from which the node recovers without losing a session or billing it twice. The
/// node never waits for the readers; its write-ahead logs only grow until they are done.
/// </summary>
internal sealed class DatabaseSnapshot : IDisposable
{
    private const int PagesPerStep = 1_024;

    private readonly List<(string Name, SqliteConnection Reader)> _databases = [];

    /// <param name="dataDirectory">The node's directory.</param>
    /// <param name="names">The databases in it.</param>
    /// <exception cref="UserException">A database cannot be read.</exception>
    public DatabaseSnapshot(string dataDirectory, IEnumerable<string> names)
    {
        List<SqliteConnection> watchers = [];
        string name = "";
        try
        {
            foreach (string each in names)
            {
                name = Path.Combine(dataDirectory, each);
                _databases.Add((each, Open(name)));
                watchers.Add(Open(name));
                SizeOf(watchers[^1]);
            }

            name = dataDirectory;
            BeginTogether(watchers);
        }
        catch (Exception failure)
        {
            Dispose();
            if (failure is SqliteException)
            {
                throw Unreadable(name, failure.Message);
            }

            throw;
        }
        finally
        {
            watchers.ForEach(each => each.Dispose());
        }
    }

    /// <summary>Reads the network's ID and the newest block's height from a node.db.</summary>
    /// <exception cref="SqliteException">The database cannot be read.</exception>
    public static (Digest? NetworkId, long Height) ReadChain(string dataDirectory)
    {
        if (ReadMeta(dataDirectory, MetaRecord.GenesisKey) is not { } genesis)
        {
            return (null, 0);
        }

        using SqliteConnection store = Open(Path.Combine(dataDirectory, StoreFile.Name));
        return (
            Genesis.Codec.Decode(genesis).NetworkId,
            store.Number("SELECT coalesce(max(height), 0) FROM blocks"));
    }

    /// <summary>Reads a value from a node.db; null if the value or the file is missing.</summary>
    /// <exception cref="SqliteException">The database cannot be read.</exception>
    public static byte[]? ReadMeta(string dataDirectory, string key)
    {
        string path = Path.Combine(dataDirectory, StoreFile.Name);
        if (!File.Exists(path))
        {
            return null;
        }

        using SqliteConnection store = Open(path);
        return ReadMeta(store, key);
    }

    /// <summary>Reads a value from an open node.db; null if it is missing.</summary>
    public static byte[]? ReadMeta(SqliteConnection store, string key) =>
        store.Number("SELECT count(*) FROM sqlite_schema WHERE name = 'meta'") == 0
            ? null
            : store.Select(
                "SELECT bytes, sha256 FROM meta WHERE key = ?1",
                row => RowHash.Check("meta", key, row.Blob(0), row.Blob(1)),
                key).SingleOrDefault();

    /// <summary>Reads a directory's latest restore; null if it had none.</summary>
    public static Storage.RestoreRecord? ReadRestore(string dataDirectory)
    {
        string path = Path.Combine(dataDirectory, StoreFile.Name);
        using SqliteConnection? store = File.Exists(path) ? Open(path) : null;
        return store?.Number("SELECT count(*) FROM sqlite_schema WHERE name = 'last_restore'") > 0
            ? store.Select(
                "SELECT at_ms, data_ms, is_complete FROM last_restore",
                row => new Storage.RestoreRecord(
                    DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)),
                    DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)),
                    row.GetBoolean(2))).SingleOrDefault()
            : null;
    }

    /// <summary>Reads the first height that a node.db has not pruned.</summary>
    public static long ReadKeptHeight(SqliteConnection store) =>
        ReadMeta(store, ChainStore.KeptKey) is { } kept ? KeptFrom.Codec.Decode(kept).Height : 1;

    /// <summary>Counts the blocks up to a height that a node.db lacks and has not pruned.</summary>
    public static long CountMissing(string dataDirectory, long height)
    {
        using SqliteConnection store = Open(Path.Combine(dataDirectory, StoreFile.Name));
        return store.Number(
            "SELECT ?2 - ?1 + 1 - count(*) FROM certificates WHERE height >= ?1",
            ReadKeptHeight(store), height);
    }

    /// <summary>Builds the error for a database that cannot be backed up.</summary>
    public static UserException Unreadable(string path, string why) => UserException.Configuration(
        $"Cannot back up {path}: {why.TrimEnd('.')}. Run the command as the node's user. If the "
        + "database is malformed, keep your earlier backups and run 'tomada recover'.");

    /// <inheritdoc cref="ChainCut.Find"/>
    public OmittedBlocks? FindOmitted(CompanyId keeper) =>
        ReaderOf(StoreFile.Name) is { } chain && ReaderOf(SnapshotStore.FileName) is { } snapshots
            ? ChainCut.Find(chain, snapshots, keeper)
            : null;

    /// <summary>Copies every database into a folder, and checks each copy.</summary>
    public void CopyTo(string folder, BackupProgress progress, OmittedBlocks? omitted = null)
    {
        string? cut = omitted is null ? null : StoreFile.Name;
        long total = _databases.Where(each => each.Name != cut).Sum(each => SizeOf(each.Reader));
        long done = 0;
        // Small databases go first, so that their logs are released early.
        foreach ((string name, SqliteConnection reader) in
            _databases.Where(each => each.Name != cut).OrderBy(x => SizeOf(x.Reader)).ToList())
        {
            long size = SizeOf(reader);
            Copy(
                reader,
                Path.Combine(folder, name),
                share => progress("Copying", done + (long)(share * size), total));
            reader.RollBack();
            done += size;
        }

        if (omitted is not null)
        {
            total += CopyCut(
                ReaderOf(StoreFile.Name)!, Path.Combine(folder, StoreFile.Name), omitted,
                () => progress("Copying node.db without its old blocks", 0, 1));
        }

        done = 0;
        foreach ((string name, SqliteConnection reader) in _databases)
        {
            progress("Checking", done, total);
            Check(Path.Combine(folder, name), why => Unreadable(reader.DataSource, why));
            done += new FileInfo(Path.Combine(folder, name)).Length;
        }

        progress("Checking", total, total);
    }

    public void Dispose() => _databases.ForEach(each => each.Reader.Dispose());

    /// <summary>
    /// The last connection that may write removes the log when it closes. The log's presence tells
    /// the node that it crashed, so this leaves it as it was.
    /// </summary>
    public static SqliteConnection Open(string path) => SqliteFiles.Connect(
        path, File.Exists(path + "-wal") ? SqliteOpenMode.ReadOnly : SqliteOpenMode.ReadWrite);

    private static long SizeOf(SqliteConnection database) =>
        database.Number("PRAGMA page_count") * database.Number("PRAGMA page_size");

    /// <summary>Inside a read transaction, SQLite's backup never restarts after a write.</summary>
    private static void Copy(SqliteConnection source, string path, Action<double> progress)
    {
        PrivateFiles.Create(path).Dispose();
        using SqliteConnection copy = SqliteFiles.Connect(
            path, SqliteOpenMode.ReadWrite, "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;",
            PageChecksums.AreIn(source));
        using sqlite3_backup backup =
            raw.sqlite3_backup_init(copy.Handle, "main", source.Handle, "main");
        Invariant.Require(!backup.IsInvalid, "a new database accepts a backup");
        Action sync = SyncAsItGrows(path);
        int result;
        while ((result = raw.sqlite3_backup_step(backup, PagesPerStep)) == raw.SQLITE_OK)
        {
            sync();
            progress(1 - ((double)raw.sqlite3_backup_remaining(backup)
                / raw.sqlite3_backup_pagecount(backup)));
        }

        if (result != raw.SQLITE_DONE)
        {
            string why = raw.sqlite3_errstr(result).utf8_to_string();
            throw result == raw.SQLITE_FULL
                ? new IOException($"{why}: {path}.")
                : Unreadable(source.DataSource, why);
        }

        progress(1);
    }

    /// <summary>
    /// A temporary copy needs no sync to be safe. But the kernel would write all of it at once, and
    /// the node's votes would wait behind it.
    /// </summary>
    private static Action SyncAsItGrows(string path)
    {
        long synced = 0;
        return () =>
        {
            long length = new FileInfo(path).Length;
            if (length - synced >= BackupLimits.SyncBytes)
            {
                DiskSync.File(path);
                synced = length;
            }
        };
    }

    /// <summary>Copies node.db without some blocks, and returns the copy's size.</summary>
    private static long CopyCut(
        SqliteConnection source, string path, OmittedBlocks omitted, Action step)
    {
        PrivateFiles.Create(path).Dispose();
        using SqliteConnection copy = SqliteFiles.Connect(path, SqliteOpenMode.ReadWrite);
        copy.RunScript(
            "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA foreign_keys = OFF; "
            + "PRAGMA cache_size = -65536;");
        try
        {
            copy.BeginWrite();
            ChainCut.Copy(source, copy, omitted, SyncAsItGrows(path) + step);
            copy.Finish();
        }
        catch (SqliteException full) when (full.SqliteErrorCode == raw.SQLITE_FULL)
        {
            throw new IOException($"{full.Message} ({path})", full);
        }

        source.RollBack();
        return SizeOf(copy);
    }

    /// <summary>Throws the given error if a database is malformed.</summary>
    public static void Check(string path, Func<string, Exception> error)
    {
        try
        {
            using SqliteConnection copy = Open(path);
            if (SqliteFiles.WhyMalformed(copy) is { } why)
            {
                throw error($"the database is malformed ({why})");
            }
        }
        catch (SqliteException failure)
        {
            throw error(failure.Message);
        }
    }

    private SqliteConnection? ReaderOf(string name) =>
        _databases.Find(each => each.Name == name).Reader;

    /// <summary>
    /// Starts a read transaction on each database. If no database was written meanwhile, they all
    /// show the same instant.
    /// </summary>
    private void BeginTogether(List<SqliteConnection> watchers)
    {
        for (int attempt = 0; attempt < BackupLimits.SnapshotAttemptsMax; attempt++)
        {
            long[] before = Versions();
            foreach ((_, SqliteConnection reader) in _databases)
            {
                reader.BeginRead();
                reader.Number("PRAGMA schema_version");
            }

            if (Versions().AsSpan().SequenceEqual(before))
            {
                return;
            }

            _databases.ForEach(each => each.Reader.RollBack());
        }

        throw UserException.Failed(
            $"The databases changed during each of {BackupLimits.SnapshotAttemptsMax} attempts to "
            + "read them together. Run the backup again.");

        long[] Versions() => [.. watchers.Select(each => each.Number("PRAGMA data_version"))];
    }
}

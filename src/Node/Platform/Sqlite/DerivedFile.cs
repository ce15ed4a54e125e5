using Microsoft.Data.Sqlite;

namespace Tomada.Node.Sqlite;

/// <summary>
/// A SQLite file whose content derives from the chain. If it is damaged, it is replaced by an empty
/// one. A failed write is not damage: a full disk must not cost the content, which a pruned node
/// cannot rebuild.
/// </summary>
internal sealed class DerivedFile : IDisposable
{
    private readonly Lock _gate = new();
    private readonly string _path;
    private readonly string _tables;
    private SqliteConnection _connection;
    private bool _disposed;

    /// <summary>Opens the file, or an empty one in its place.</summary>
    /// <param name="dataDirectory">Held by this process.</param>
    /// <param name="spec">The file.</param>
    /// <param name="tables">Statements that make them where they are not there.</param>
    public DerivedFile(string dataDirectory, DatabaseSpec spec, string tables)
    {
        _path = Path.Combine(dataDirectory, spec.FileName);
        _tables = tables;
        try
        {
            _connection = Open();
        }
        catch (SqliteException failed) when (
            IsDamage(failed) || failed.SqliteErrorCode == SQLitePCL.raw.SQLITE_ERROR)
        {
            // SQLITE_ERROR: the file has other tables than this version expects.
            _connection = OpenEmpty();
        }
    }

    /// <summary>
    /// Runs statements, from any thread, one after the other. Where the file turns out damaged they
    /// run again on an empty one.
    /// </summary>
    public T Use<T>(Func<SqliteConnection, T> work)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            try
            {
                return work(_connection);
            }
            catch (Exception damaged) when (IsDamage(damaged))
            {
                // Closed first: who closes a file last removes the log beside it, by its name.
                _connection.Dispose();
                _connection = OpenEmpty();
                return work(_connection);
            }
        }
    }

    /// <summary>The same as one write: all of it or nothing.</summary>
    public void Write(Action<SqliteConnection> work) => Use(connection => connection.Transact(db =>
    {
        work(db);
        return true;
    }));

    /// <summary>Everything written before survives a power cut when this returns.</summary>
    public void Sync() => Use(connection =>
        connection.Select("PRAGMA wal_checkpoint(TRUNCATE)", row => row.GetInt32(0)).Count);

    public void Dispose()
    {
        lock (_gate)
        {
            _disposed = true;
            _connection.Dispose();
        }
    }

    /// <summary>A malformed or unreadable page, or a row with a wrong checksum.</summary>
    private static bool IsDamage(Exception found) => found is StoreCorruptException
        || (found is SqliteException refused && (SqliteFiles.IsMalformed(refused)
            || refused.SqliteExtendedErrorCode is SQLitePCL.raw.SQLITE_IOERR_READ
                or SQLitePCL.raw.SQLITE_IOERR_SHORT_READ));

    private SqliteConnection OpenEmpty()
    {
        SqliteFiles.Delete(_path);
        return Open();
    }

    /// <summary>Writes are not synced, because what a power cut undoes is rebuilt.</summary>
    private SqliteConnection Open() => SqliteFiles.Connect(
        _path,
        SqliteOpenMode.ReadWriteCreate,
        "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; " + _tables);
}

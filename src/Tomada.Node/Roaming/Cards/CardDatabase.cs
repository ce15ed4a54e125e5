using System.Collections.Concurrent;
using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Roaming.Cards;

/// <summary>
/// The SQLite file with the company's cards and the lists of other members. It is separate from
/// the node's main database, so that a large import never delays a vote. Thread-safe.
/// </summary>
internal sealed class CardDatabase : IDisposable
{
    public const string FileName = "cards.db";

    // Erased IDs are overwritten, and the log shrinks to 8 MiB after a large write.
    private const string Settings =
        """
        PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;
        PRAGMA journal_size_limit = 8388608; PRAGMA cache_size = -16384;
        """;

    private readonly Lock _writing = new();
    private readonly ConcurrentBag<SqliteConnection> _readers = [];
    private readonly string _path;
    private readonly SqliteConnection _writer;
    private volatile bool _isDisposed;

    /// <exception cref="DataDirectoryException">The file is damaged or too new.</exception>
    public CardDatabase(string dataDirectory)
    {
        _path = Path.Combine(dataDirectory, FileName);
        CreatePrivate(_path);
        try
        {
            _writer = Connect();
            Write(Migrate);
        }
        catch (Exception failure) when (failure is SqliteException or StoreFailedException)
        {
            _writer?.Dispose();
            throw new DataDirectoryException(
                $"Cannot open {_path}: {(failure.InnerException ?? failure).Message} Restore the "
                + "file from a backup, or move it away and import your cards again.",
                failure);
        }
    }

    /// <summary>Runs slow work on its own thread, so that it delays no authorization.</summary>
    public static Task<T> RunLongAsync<T>(Func<T> work) => Task.Factory.StartNew(
        work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <summary>Opens another connection for writing, which has its own temporary tables.</summary>
    public SqliteConnection Connect()
    {
        SqliteConnection connection = SqliteFiles.Connect(_path, SqliteOpenMode.ReadWrite);
        try
        {
            connection.RunScript(Settings);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Runs statements as one transaction, which is on disk when this returns.</summary>
    /// <param name="work">The statements. An exception rolls them back.</param>
    /// <param name="connection">One from <see cref="Connect"/>; null for the shared one.</param>
    /// <exception cref="StoreFailedException">The write failed, and nothing changed.</exception>
    public T Write<T>(Func<SqliteConnection, T> work, SqliteConnection? connection = null)
    {
        lock (_writing)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            return Transact(connection ?? _writer, "BEGIN IMMEDIATE", work);
        }
    }

    /// <summary>Runs queries on one snapshot. It never waits for a write.</summary>
    /// <exception cref="StoreFailedException">The file cannot be read.</exception>
    public T Read<T>(Func<SqliteConnection, T> query)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (!_readers.TryTake(out SqliteConnection? reader))
        {
            reader = SqliteFiles.Connect(_path, SqliteOpenMode.ReadOnly);
        }

        try
        {
            return Transact(reader, "BEGIN", query);
        }
        finally
        {
            if (_isDisposed || _readers.Count >= NodeLimits.IdleReadersMax)
            {
                reader.Dispose();
            }
            else
            {
                _readers.Add(reader);
            }
        }
    }

    /// <summary>Empties the write-ahead log, which holds erased IDs and can be large.</summary>
    public void Checkpoint()
    {
        lock (_writing)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            try
            {
                _writer.Select("PRAGMA wal_checkpoint(TRUNCATE)", row => row.GetInt32(0));
            }
            catch (SqliteException)
            {
                // The data is safe in the log, and SQLite repeats the checkpoint by itself.
            }
        }
    }

    public void Dispose()
    {
        lock (_writing)
        {
            _isDisposed = true;
            while (_readers.TryTake(out SqliteConnection? reader))
            {
                reader.Dispose();
            }

            _writer.Dispose();
        }
    }

    /// <summary>SQLite gives its log files the mode of the main file.</summary>
    internal static void CreatePrivate(string path)
    {
        if (!File.Exists(path))
        {
            // A log that belongs to an earlier file must not be applied to this one.
            File.Delete(path + "-wal");
            File.Delete(path + "-shm");
            AtomicFile.Replace(path, []);
        }

        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, AtomicFile.OwnerOnly);
        }
    }

    private static void RollBack(SqliteConnection connection)
    {
        try
        {
            connection.Execute("ROLLBACK");
        }
        catch (SqliteException)
        {
            // SQLite has already rolled back, as it does when the disk fails.
        }
    }

    private T Transact<T>(SqliteConnection connection, string begin, Func<SqliteConnection, T> work)
    {
        bool isDone = false;
        try
        {
            connection.Execute(begin);
            T result = work(connection);
            connection.Execute("COMMIT");
            isDone = true;
            return result;
        }
        catch (SqliteException failure)
        {
            throw new StoreFailedException(
                $"Cannot use {_path}: {failure.Message} Free some space, or restore the file from "
                + "a backup.",
                failure);
        }
        finally
        {
            if (!isDone)
            {
                RollBack(connection);
            }
        }
    }

    private long Migrate(SqliteConnection connection)
    {
        long version = connection.Number("PRAGMA user_version");
        if (version > CardTables.Steps.Count)
        {
            throw new DataDirectoryException(
                $"{_path} was written by a newer version of Tomada. Start the node with that "
                + "version.");
        }

        CardTables.Upgrade(connection);
        if (version == 0)
        {
            connection.Execute(
                "INSERT INTO settings VALUES (?1, NULL, 0, 0)", RandomNumberGenerator.GetBytes(32));
        }

        return version;
    }
}

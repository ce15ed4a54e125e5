using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>
/// The SQLite file of the OCPI bridge. Concurrent writes share one sync. Thread-safe.
/// </summary>
internal sealed class OcpiDatabase : IDisposable
{
    public const string FileName = "ocpi.db";

    // Some tables hold card IDs, so deleted rows are overwritten.
    private const string Settings =
        """
        PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;
        PRAGMA journal_size_limit = 8388608; PRAGMA cache_size = -2048;
        """;

    // Each write empties the caches of all readers, and the operating system caches the file.
    private const string ReaderSettings = "PRAGMA cache_size = -256;";

    private readonly Lock _writing = new();
    private readonly ConcurrentQueue<PendingWrite> _queue = [];
    private readonly ConcurrentBag<SqliteConnection> _readers = [];
    private readonly List<Action> _afterSync = [];
    private readonly string _path;
    private readonly SqliteConnection _writer;
    private int _isDraining;
    private volatile bool _isDisposed;

    /// <summary>Opens or creates the file, with the bridge's tables and the modules'.</summary>
    /// <exception cref="DataDirectoryException">The file is damaged or too new.</exception>
    public OcpiDatabase(string dataDirectory, params ImmutableArray<StoreExtension> tables)
    {
        _path = Path.Combine(dataDirectory, FileName);
        CardDatabase.CreatePrivate(_path);
        try
        {
            _writer = SqliteFiles.Connect(_path, SqliteOpenMode.ReadWrite);
            _writer.RunScript(Settings);
            Write(db => Migrate(
                db,
                [OcpiPartners.Tables, OcpiOutbox.Tables, OcpiProblems.Tables, OcpiPulls.Tables,
                    .. tables]));
        }
        catch (Exception failure)
            when (failure is SqliteException or StoreFailedException or DataDirectoryException)
        {
            _writer?.Dispose();
            throw failure as DataDirectoryException ?? new DataDirectoryException(
                $"Cannot open {_path}: {(failure.InnerException ?? failure).Message} Restore the "
                + "file from a backup.",
                failure);
        }
    }

    /// <summary>Runs statements atomically. They are on disk when the task completes.</summary>
    /// <param name="work">It must not wait for another write. An exception rolls it back.</param>
    /// <exception cref="StoreFailedException">The write failed, and nothing changed.</exception>
    public async Task<T> WriteAsync<T>(Func<SqliteConnection, T> work)
    {
        T result = default!;
        PendingWrite write = new(db => result = work(db));
        _queue.Enqueue(write);
        if (Interlocked.Exchange(ref _isDraining, 1) == 0)
        {
            _ = Task.Run(Drain);
        }

        await write.Done.Task;
        return result;
    }

    public Task WriteAsync(Action<SqliteConnection> work) => WriteAsync(db =>
    {
        work(db);
        return true;
    });

    /// <summary>Writes on the caller's thread, with a sync of its own.</summary>
    public T Write<T>(Func<SqliteConnection, T> work)
    {
        T result = default!;
        PendingWrite write = new(db => result = work(db));
        WriteBatch([write]);
        write.Done.Task.GetAwaiter().GetResult();
        return result;
    }

    /// <summary>
    /// Call it inside a write. The action runs once that write is on disk, in the order of the
    /// writes, and never after a rollback. It must be quick, and must not write.
    /// </summary>
    public void AfterSync(Action action)
    {
        Invariant.Require(_writing.IsHeldByCurrentThread, "AfterSync is called inside a write");
        _afterSync.Add(action);
    }

    /// <summary>Runs queries on one snapshot. It never waits for a write.</summary>
    /// <exception cref="StoreFailedException">The file cannot be read.</exception>
    public T Read<T>(Func<SqliteConnection, T> query)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        SqliteConnection? reader = null;
        try
        {
            if (!_readers.TryTake(out reader))
            {
                reader = SqliteFiles.Connect(_path, SqliteOpenMode.ReadOnly);
                reader.RunScript(ReaderSettings);
            }

            reader.Execute("BEGIN");
            T result = query(reader);
            reader.Execute("COMMIT");
            if (!_isDisposed && _readers.Count < NodeLimits.IdleReadersMax)
            {
                _readers.Add(reader);
                reader = null;
            }

            return result;
        }
        catch (SqliteException failure)
        {
            throw Wrap(failure);
        }
        finally
        {
            reader?.Dispose();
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

    /// <summary>One transaction creates all tables, so event shipping sees all or none.</summary>
    private bool Migrate(SqliteConnection db, ImmutableArray<StoreExtension> parts)
    {
        db.Execute(
            "CREATE TABLE IF NOT EXISTS parts (name TEXT PRIMARY KEY, version INTEGER NOT NULL)");
        foreach (StoreExtension part in parts)
        {
            int version = db.Select(
                "SELECT version FROM parts WHERE name = ?1", row => row.GetInt32(0), part.Name)
                .FirstOrDefault();
            if (version > part.Migrations.Length)
            {
                throw new DataDirectoryException(
                    $"{_path} was written by a newer version of Tomada. Start the node with that "
                    + "version.");
            }

            for (int next = version; next < part.Migrations.Length; next++)
            {
                db.RunScript(part.Migrations[next]);
                db.Execute("INSERT OR REPLACE INTO parts VALUES (?1, ?2)", part.Name, next + 1);
            }
        }

        return true;
    }

    private void Drain()
    {
        do
        {
            List<PendingWrite> batch = [];
            while (batch.Count < OcpiLimits.WritesPerSyncMax
                && _queue.TryDequeue(out PendingWrite? write))
            {
                batch.Add(write);
            }

            WriteBatch(batch);
            Interlocked.Exchange(ref _isDraining, 0);
        }
        while (!_queue.IsEmpty && Interlocked.Exchange(ref _isDraining, 1) == 0);
    }

    private void WriteBatch(List<PendingWrite> batch)
    {
        Invariant.Require(!_writing.IsHeldByCurrentThread, "writes to ocpi.db are not nested");
        lock (_writing)
        {
            try
            {
                ObjectDisposedException.ThrowIf(_isDisposed, this);
                _writer.Execute("BEGIN IMMEDIATE");
                batch.ForEach(Run);
                _writer.Execute("COMMIT");
            }
            catch (Exception failure) when (failure is SqliteException or ObjectDisposedException)
            {
                RollBack();
                batch.ForEach(write => write.Failure ??= failure);
            }

            batch.ForEach(Complete);
        }
    }

    /// <summary>A write that throws is rolled back alone.</summary>
    private void Run(PendingWrite write)
    {
        _afterSync.Clear();
        _writer.Execute("SAVEPOINT work");
        try
        {
            write.Work(_writer);
            write.AfterSync = [.. _afterSync];
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            write.Failure = failure;
            _writer.Execute("ROLLBACK TO work");
        }

        _writer.Execute("RELEASE work");
    }

    private void Complete(PendingWrite write)
    {
        try
        {
            Array.ForEach(write.Failure is null ? write.AfterSync : [], action => action());
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            write.Failure = failure;
        }

        _ = write.Failure switch
        {
            null => write.Done.TrySetResult(),
            SqliteException failure => write.Done.TrySetException(Wrap(failure)),
            { } other => write.Done.TrySetException(other),
        };
    }

    private void RollBack()
    {
        try
        {
            _ = _isDisposed ? 0 : _writer.Execute("ROLLBACK");
        }
        catch (SqliteException)
        {
            // SQLite has already rolled back, as it does when the disk fails.
        }
    }

    private StoreFailedException Wrap(SqliteException failure) => new(
        $"Cannot use {_path}: {failure.Message} Free some space, or restore the file from a "
        + "backup.",
        failure);

    private sealed class PendingWrite(Action<SqliteConnection> work)
    {
        public Action<SqliteConnection> Work => work;

        public TaskCompletionSource Done { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Action[] AfterSync { get; set; } = [];

        public Exception? Failure { get; set; }
    }
}

using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Sqlite;

/// <summary>
/// One SQLite file with a write-ahead log, synced at every write by default. One connection writes,
/// under a lock. Readers have their own connections and see only complete writes. Thread-safe.
/// </summary>
public sealed class Database : IDisposable
{
    private readonly Lock _writing = new();
    private readonly ConcurrentBag<SqliteConnection> _readers = [];
    private readonly List<Action> _afterSync = [];
    private readonly DatabaseSpec _spec;
    private readonly string _path;
    private readonly string? _whyNotClear;
    private readonly SqliteConnection _writer;
    private readonly WriteQueue _queue;
    private readonly TaskCompletionSource _failed = Signal.New();

    private Revision? _revision;
    private StoreFailedException? _failure;
    private volatile bool _isDisposed;
    private bool _isInWrite;
    private bool _syncs = true;

    /// <inheritdoc cref="SqliteFiles.Open" path="/summary|/exception"/>
    internal Database(string dataDirectory, DatabaseSpec spec)
    {
        _spec = spec;
        _path = Path.Combine(dataDirectory, spec.FileName);
        _writer = SqliteFiles.Open(dataDirectory, spec, out _whyNotClear);
        try
        {
            _revision = Revision.Open(_path, _writer);
        }
        catch
        {
            _writer.Dispose();
            throw;
        }

        _queue = new WriteQueue(this);
    }

    /// <summary>Fails when the node must stop (<see cref="FailurePolicy.Stop"/>).</summary>
    public Task Failed => _failed.Task;

    /// <summary>The changes that share the sync of the next write.</summary>
    public DeferredWrites Deferred { get; } = new();

    /// <summary>How slow work is started. A simulation keeps it on the thread pool.</summary>
    internal static TaskCreationOptions LongWork { get; set; } = TaskCreationOptions.LongRunning;

    /// <summary>The durations of the writes to this file and of those beside it.</summary>
    internal SyncTimer Syncs { get; } = new(TimeProvider.System);

    /// <summary>Every queue that writes to this file.</summary>
    internal ConcurrentQueue<WriteQueue> Queues { get; } = [];

    /// <summary>Creates the file if it is missing, checks it, and migrates it.</summary>
    /// <exception cref="DataDirectoryException">The file is damaged or too new.</exception>
    /// <exception cref="StoreFailedException">The disk is full or failing.</exception>
    public static Database Open(string dataDirectory, DatabaseSpec spec)
    {
        try
        {
            return new Database(dataDirectory, spec);
        }
        catch (SqliteException failure)
        {
            string path = Path.Combine(dataDirectory, spec.FileName);
            throw failure.SqliteErrorCode is raw.SQLITE_FULL or raw.SQLITE_IOERR
                ? new StoreFailedException(Unwritable(path, failure), failure)
                : new DataDirectoryException(
                    $"Cannot open {path}: {failure.Message.TrimEnd('.')}. {DatabaseSpec.Advice}",
                    failure);
        }
        catch (IOException failure)
        {
            throw new StoreFailedException(
                Unwritable(Path.Combine(dataDirectory, spec.FileName), failure), failure);
        }
    }

    /// <summary>Tells the operator what to do about a failed read or write.</summary>
    public static string AdviceFor(Exception? failure) =>
        failure is SqliteException found && SqliteFiles.IsMalformed(found)
            ? DatabaseSpec.Advice
            : "Check the disk and its free space.";

    /// <summary>Runs slow work on its own thread, so that it delays no request.</summary>
    public static Task<T> RunLongAsync<T>(Func<T> work) => Task.Factory.StartNew(
        work, CancellationToken.None, LongWork, TaskScheduler.Default);

    /// <summary>Runs statements as one write on this thread, with a sync of their own.</summary>
    /// <param name="work">The statements. It must not keep the connection or wait for another
    /// write. An exception rolls the write back.</param>
    /// <param name="written">Runs when it is on disk, before the next write begins.</param>
    /// <param name="sync">False lets a power cut undo the write until the next synced one.</param>
    /// <exception cref="StoreFailedException">The write did not reach the disk.</exception>
    public T Write<T>(Func<SqliteConnection, T> work, Action? written = null, bool sync = true) =>
        Write(_writer, work, written, sync);

    /// <summary>Runs a synced write on a connection from <see cref="Connect"/>.</summary>
    public T Write<T>(Func<SqliteConnection, T> work, SqliteConnection connection) =>
        Write(connection, work, null, sync: true);

    /// <summary>Queues a write, which shares its sync with the others that wait.</summary>
    public Task<T> WriteAsync<T>(Func<SqliteConnection, T> work) => _queue.WriteAsync(work);

    public Task WriteAsync(Action<SqliteConnection> work) => _queue.WriteAsync(work);

    /// <summary>
    /// Call it inside a write. The action runs once that write is on disk, in the order of the
    /// writes, and never after a rollback. It must be quick, and must not write.
    /// </summary>
    public void AfterSync(Action action)
    {
        Invariant.Require(
            _writing.IsHeldByCurrentThread && _isInWrite, "AfterSync is called inside a write");
        _afterSync.Add(action);
    }

    /// <summary>Runs queries on one snapshot. It never waits for a write.</summary>
    /// <exception cref="StoreFailedException">The file cannot be read, and its policy is
    /// <see cref="FailurePolicy.Reject"/>.</exception>
    public T Read<T>(Func<SqliteConnection, T> query)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        SqliteConnection? reader = null;
        try
        {
            if (!_readers.TryTake(out reader))
            {
                reader = SqliteFiles.Connect(_path, SqliteOpenMode.ReadOnly, _spec.ReaderSettings);
            }

            reader.BeginRead();
            T result = query(reader);
            reader.Finish();
            if (!_isDisposed && _readers.Count < NodeLimits.IdleReadersMax)
            {
                _readers.Add(reader);
                reader = null;
            }

            return result;
        }
        catch (SqliteException failure) when (_spec.OnFailure == FailurePolicy.Reject)
        {
            throw Translate(failure);
        }
        catch (SqliteException failure)
            when (_spec.OnMalformed is not null && SqliteFiles.IsMalformed(failure))
        {
            string why = _spec.OnMalformed(failure);
            _failed.TrySetException(new StoreFailedException(why, failure));
            throw new StoreCorruptException(why, failure);
        }
        catch (SqliteException failure) when (SqliteFiles.IsMalformed(failure))
        {
            Revision.NoteDamage(_path);
            throw;
        }
        finally
        {
            reader?.Dispose();
        }
    }

    /// <summary>Opens another connection for writing, which has its own temporary tables.</summary>
    public SqliteConnection Connect() => SqliteFiles.ConnectWriter(_path, _spec);

    /// <summary>Empties the write-ahead log, which holds erased rows and can be large.</summary>
    /// <returns>False if a reader or a failure prevented it.</returns>
    public bool Checkpoint()
    {
        using Lock.Scope held = Hold();
        RequireWritable();
        try
        {
            bool isEmpty = _writer.Number("PRAGMA wal_checkpoint(TRUNCATE)") == 0;

            // The cached pages still have their gaps, which the next write would log again.
            _writer.RunScript("PRAGMA shrink_memory");
            return isEmpty;
        }
        catch (SqliteException)
        {
            // The data is safe in the log, and SQLite repeats the checkpoint by itself.
            return false;
        }
    }

    /// <summary>Removes the last copies of deleted rows from the disk. It waits for readers of an
    /// older snapshot, and other writes continue meanwhile.</summary>
    /// <returns>Null on success, or else why copies remain and what to do.</returns>
    public Task<string?> PurgeAsync() => RunLongAsync<string?>(() =>
    {
        for (int attempt = 1; !Checkpoint(); attempt++)
        {
            if (attempt == NodeLimits.PurgeAttemptsMax)
            {
                return $"{_spec.FileName} is being read, for example by a backup. Wait until that "
                    + "has ended.";
            }

            Thread.Sleep(NodeLimits.PurgePauseMs);
        }

        return _whyNotClear is null
            ? null
            : $"{_spec.FileName} could not be rewritten when the node started. {_whyNotClear} "
                + "Restart the node to try again.";
    });

    /// <summary>Closes the file. Writes that are still queued fail.</summary>
    public void Dispose()
    {
        using Lock.Scope held = Hold();
        _isDisposed = true;
        _ = _queue.CloseAsync();
        while (_readers.TryTake(out SqliteConnection? reader))
        {
            reader.Dispose();
        }

        _writer.Dispose();
        _revision?.Dispose();
    }

    /// <summary>Continues or begins the record of a file that was opened without one.</summary>
    internal void ReopenRevision()
    {
        using Lock.Scope held = Hold();
        SetSyncing(true);
        _revision?.Dispose();
        _revision = Revision.Open(_path, _writer);
    }

    /// <summary>Keeps other threads from writing until the result is disposed.</summary>
    internal Lock.Scope Hold() => _writing.EnterScope();

    /// <summary>Runs a synced write to another file, whose failure is a failure of this one.
    /// </summary>
    internal void WriteBeside(string path, Action write)
    {
        using Lock.Scope held = Hold();
        RequireWritable();
        Syncs.Begin();
        try
        {
            write();
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw Stop(Unwritable(path, failure), failure);
        }
        finally
        {
            Syncs.End();
        }
    }

    /// <summary>Removes and returns the actions that the current write has registered.</summary>
    internal Action[] TakeAfterSync()
    {
        Action[] actions = [.. _afterSync];
        _afterSync.Clear();
        return actions;
    }

    /// <summary>Applies the failure policy, and returns the exception for the caller.</summary>
    internal Exception Translate(SqliteException failure)
    {
        if (_spec.OnMalformed is null && SqliteFiles.IsMalformed(failure))
        {
            Revision.NoteDamage(_path);
        }

        if (_spec.OnFailure == FailurePolicy.Reject)
        {
            return new StoreFailedException(
                $"Cannot use {_path}: {failure.Message} {AdviceFor(failure)}", failure);
        }

        if (SqliteFiles.IsDefect(failure))
        {
            // This is a bug in the caller, not a disk fault. The write was rolled back.
            return new InvariantBrokenException(
                $"what is written keeps the store's constraints ({failure.Message})", failure);
        }

        if (!SqliteFiles.IsMalformed(failure))
        {
            return Stop(Unwritable(_path, failure), failure);
        }

        return Stop(
            _spec.OnMalformed?.Invoke(failure)
                ?? $"{_path} cannot be written: {failure.Message} {DatabaseSpec.Advice}",
            failure);
    }

    private static string Unwritable(string path, Exception failure) =>
        $"{path} cannot be written: {failure.Message.TrimEnd('.')}. Free some space or replace the "
        + "disk, then start the node again.";

    private T Write<T>(
        SqliteConnection connection, Func<SqliteConnection, T> work, Action? written, bool sync)
    {
        long? deferred = null;
        using Lock.Scope held = Hold();
        RequireWritable();
        Invariant.Require(!_isInWrite, "writes to a database are not nested");
        try
        {
            SetSyncing(sync);
            _isInWrite = true;
            T result = connection.Transact(RunAll, Syncs, sync ? _revision : null);
            _isInWrite = false;
            if (deferred is { } newest)
            {
                Deferred.NoteSynced(newest);
            }

            written?.Invoke();
            Array.ForEach(TakeAfterSync(), action => action());
            return result;
        }
        catch (SqliteException failure)
        {
            throw Translate(failure);
        }
        finally
        {
            _isInWrite = false;
            _afterSync.Clear();
        }

        T RunAll(SqliteConnection db)
        {
            deferred = sync ? Deferred.Run(db) : null;
            return work(db);
        }
    }

    private void SetSyncing(bool sync)
    {
        if (sync != _syncs)
        {
            // NORMAL still syncs around checkpoints, so the file stays consistent.
            _writer.RunScript($"PRAGMA synchronous = {(sync ? "FULL" : "NORMAL")}");
            _syncs = sync;
        }
    }

    private void RequireWritable()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (_failure is not null)
        {
            // Any writer may be the one that stops the node, so each gets the original error.
            throw new StoreFailedException(_failure.Message, _failure);
        }
    }

    private StoreFailedException Stop(string why, Exception failure)
    {
        _failure = new StoreFailedException(why, failure);
        _failed.TrySetException(_failure);
        return _failure;
    }
}

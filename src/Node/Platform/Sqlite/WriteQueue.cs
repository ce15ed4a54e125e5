using System.Threading.Channels;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;

namespace Tomada.Node.Sqlite;

/// <summary>
/// Runs writes in their order, and lets those that wait share one sync. A write that throws is
/// rolled back alone. A disk fault or a failed commit fails every write of the batch. Thread-safe.
/// </summary>
internal sealed class WriteQueue
{
    private readonly Database _database;
    private readonly int _batchMax;
    private readonly Action<SqliteConnection>? _everyBatch;
    private readonly Channel<PendingWrite> _writes;
    private readonly Task _writing;
    private volatile bool _isWriting;

    /// <param name="database">The database.</param>
    /// <param name="waitingMax">The most writes in the queue.</param>
    /// <param name="batchMax">The most writes that share a sync.</param>
    /// <param name="everyBatch">Upkeep that runs after the writes, and shares their sync.</param>
    /// <param name="runsInline">Whether an idle queue writes on the caller's thread, which saves
    /// two wake-ups. The caller must then hold no lock.</param>
    public WriteQueue(
        Database database, int waitingMax = NodeLimits.WritesWaitingMax,
        int batchMax = NodeLimits.WritesPerSyncMax, Action<SqliteConnection>? everyBatch = null,
        bool runsInline = false)
    {
        (_database, _batchMax, _everyBatch) = (database, batchMax, everyBatch);
        _writes = Channel.CreateBounded<PendingWrite>(
            new BoundedChannelOptions(waitingMax) { AllowSynchronousContinuations = runsInline });
        _writing = WriteAllAsync(runsInline);
        database.Queues.Enqueue(this);
    }

    public int Waiting => _writes.Reader.Count;

    public bool IsIdle => Waiting == 0 && !_isWriting;

    /// <summary>Completes once it is closed, and the last write is done.</summary>
    public Task Closed => _writing;

    /// <summary>Queues a write, waiting for room if necessary.</summary>
    /// <param name="work">The statements. It must not wait for another write.</param>
    /// <param name="canReject">False if only SQLite can fail the statements. They then get no
    /// savepoint, which can cost more than they do, and an exception fails the batch.</param>
    /// <param name="ct">Ends the wait. A write that is already queued still runs.</param>
    /// <returns>The result, once the write is on disk.</returns>
    /// <exception cref="StoreFailedException">The write did not reach the disk.</exception>
    /// <exception cref="ObjectDisposedException">The queue or the database is closed.</exception>
    public async Task<T> WriteAsync<T>(
        Func<SqliteConnection, T> work, bool canReject = true, CancellationToken ct = default)
    {
        T result = default!;
        await WriteAsync(db => { result = work(db); }, canReject, ct).ConfigureAwait(false);
        return result;
    }

    /// <inheritdoc cref="WriteAsync{T}"/>
    public async Task WriteAsync(
        Action<SqliteConnection> work, bool canReject = true, CancellationToken ct = default)
    {
        PendingWrite write = new(work, IsSynced: true, canReject);
        try
        {
            await _writes.Writer.WriteAsync(write, ct).ConfigureAwait(false);
        }
        catch (ChannelClosedException)
        {
            throw new ObjectDisposedException(nameof(Database));
        }

        await write.Done.Task.WaitAsync(ct).ConfigureAwait(false);
    }

    /// <summary>Returns once a write is on disk. It is for a caller that cannot await. The
    /// threads that call it during a sync share the next one.</summary>
    /// <inheritdoc cref="WriteAsync{T}" path="/exception"/>
    public void Write(Action<SqliteConnection> work)
    {
        PendingWrite write = new(work, IsSynced: true, CanReject: true);
        if (!_writes.Writer.TryWrite(write))
        {
            WriteBatch([write]);
        }

        // It must not wait for the queue's own turn, which needs a thread of the pool.
        while (!write.Done.Task.IsCompleted)
        {
            WriteNextBatch(unlessDone: write);
        }

        write.Done.Task.GetAwaiter().GetResult();
    }

    /// <summary>Queues a write. Returns null if the queue is full or closed.</summary>
    public Task? TryWrite(Action<SqliteConnection> work, bool isSynced, bool canReject)
    {
        PendingWrite write = new(work, isSynced, canReject);
        return _writes.Writer.TryWrite(write) ? write.Done.Task : null;
    }

    /// <summary>Rejects further writes, and completes when the queued ones are done.</summary>
    public Task CloseAsync()
    {
        _writes.Writer.TryComplete();
        return _writing;
    }

    private async Task WriteAllAsync(bool runsInline)
    {
        while (await _writes.Reader.WaitToReadAsync().ConfigureAwait(false))
        {
            if (runsInline && ThreadPool.PendingWorkItemCount > 0)
            {
                // The requests that wait for a thread can join this batch.
                await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }

            WriteNextBatch();
            if (runsInline && _writes.Reader.Count > 0)
            {
                // A caller writes only the batch that holds its own write.
                await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }
        }
    }

    private void WriteNextBatch(PendingWrite? unlessDone = null)
    {
        using Lock.Scope held = _database.Hold();
        if (unlessDone is { Done.Task.IsCompleted: true })
        {
            return;
        }

        _isWriting = true;
        List<PendingWrite> batch = [];
        while (batch.Count < _batchMax && _writes.Reader.TryRead(out PendingWrite? write))
        {
            batch.Add(write);
        }

        if (batch.Count > 0)
        {
            WriteBatch(batch);
        }

        _isWriting = false;
    }

    private void WriteBatch(List<PendingWrite> batch)
    {
        try
        {
            _database.Write(
                db =>
                {
                    // A lone write is rolled back with its transaction, so it needs no savepoint.
                    batch.ForEach(write => Run(db, write, write.CanReject && batch.Count > 1));
                    _everyBatch?.Invoke(db);
                    return true;
                },
                written: () => batch.ForEach(RunAfterSync),
                sync: batch.Exists(write => write.IsSynced));
        }
        catch (Exception failure)
        {
            // A rejection may rest on an earlier write of the batch, which is now undone.
            batch.ForEach(write => write.Failure = failure);
        }

        foreach (PendingWrite write in batch)
        {
            _ = write.Failure is { } failure
                ? write.Done.TrySetException(failure)
                : write.Done.TrySetResult();
        }
    }

    private void Run(SqliteConnection db, PendingWrite write, bool needsSavepoint)
    {
        if (needsSavepoint)
        {
            db.Attempt(() => TryRun(db, write));
        }
        else
        {
            write.Work(db);
        }

        write.AfterSync = _database.TakeAfterSync();
    }

    /// <summary>A disk fault is not caught, because it can end the whole transaction.</summary>
    private bool TryRun(SqliteConnection db, PendingWrite write)
    {
        try
        {
            write.Work(db);
        }
        catch (SqliteException defect) when (SqliteFiles.IsDefect(defect))
        {
            write.Failure = _database.Translate(defect);
        }
        catch (Exception rejection) when (rejection is not SqliteException)
        {
            write.Failure = rejection;
        }

        return write.Failure is null;
    }

    private static void RunAfterSync(PendingWrite write)
    {
        try
        {
            Array.ForEach(write.Failure is null ? write.AfterSync : [], action => action());
        }
        catch (Exception failure)
        {
            write.Failure = failure;
        }
    }

    private sealed record PendingWrite(Action<SqliteConnection> Work, bool IsSynced, bool CanReject)
    {
        public TaskCompletionSource Done { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Action[] AfterSync { get; set; } = [];

        public Exception? Failure { get; set; }
    }
}

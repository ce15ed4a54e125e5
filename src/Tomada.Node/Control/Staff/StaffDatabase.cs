using System.Runtime.ExceptionServices;
using System.Threading.Channels;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// The SQLite file with staff accounts, API tokens and the audit log. At most one thread waits for
/// the disk, and concurrent writes share one sync. Thread-safe.
/// </summary>
internal sealed class StaffDatabase : IAsyncDisposable
{
    public const string FileName = "staff.db";

    // SQLite result codes of a full or failing disk (sqlite.org/rescode.html).
    private const int SqliteIoError = 10;
    private const int SqliteFull = 13;

    // An idle writer continues on the caller's thread, which saves two wake-ups for each write.
    private readonly Channel<PendingWrite> _writes = Channel.CreateBounded<PendingWrite>(
        new BoundedChannelOptions(StaffLimits.WritesWaitingMax)
        {
            AllowSynchronousContinuations = true,
        });

    private readonly SemaphoreSlim _reading = new(1);
    private readonly string _path;
    private readonly SqliteConnection _writer;
    private readonly SqliteConnection _reader;
    private readonly Task _writing;
    private bool? _isSyncing;

    /// <exception cref="DataDirectoryException">The file is damaged or too new.</exception>
    /// <exception cref="StoreFailedException">The disk is full or failing.</exception>
    public StaffDatabase(string dataDirectory)
    {
        _path = Path.Combine(dataDirectory, FileName);
        _writer = Open(_path);
        _reader = SqliteFiles.Connect(_path, SqliteOpenMode.ReadOnly);
        _writing = WriteAllAsync();
    }

    /// <summary>Opens the file for writing, and creates it if it is missing.</summary>
    /// <exception cref="DataDirectoryException">The file is damaged or too new.</exception>
    /// <exception cref="StoreFailedException">The disk is full or failing.</exception>
    public static SqliteConnection Open(string path)
    {
        CardDatabase.CreatePrivate(path);
        SqliteConnection connection = SqliteFiles.Connect(path, SqliteOpenMode.ReadWrite);
        try
        {
            Migrate(connection, path);
            return connection;
        }
        catch (SqliteException failure)
        {
            connection.Dispose();
            string why = $"Cannot open {path}: {failure.Message}";
            throw failure.SqliteErrorCode is SqliteFull or SqliteIoError
                ? new StoreFailedException(
                    $"{why} Free some space or replace the disk, then start the node again.",
                    failure)
                : new DataDirectoryException(
                    $"{why} Restore the file from a backup, or move it away and create your staff "
                    + "accounts and API tokens again.",
                    failure);
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Runs statements as one unit. An exception rolls them back.</summary>
    /// <param name="work">The statements.</param>
    /// <param name="isSynced">Whether the write must survive a power cut when the task completes.
    /// Every write survives the end of the process.</param>
    /// <param name="canReject">False if only SQLite can fail the statements. They then need no
    /// savepoint, which would cost more than they do.</param>
    /// <exception cref="ControlProblemException">The write failed.</exception>
    public async Task<T> WriteAsync<T>(
        Func<SqliteConnection, T> work, bool isSynced = true, bool canReject = true)
    {
        T result = default!;
        PendingWrite write = new(connection => result = work(connection), isSynced, canReject);
        if (!_writes.Writer.TryWrite(write))
        {
            throw ControlProblem.NotReady(
                $"Cannot write to {FileName}: the node is stopping, or its disk is too slow. "
                + "Check 'tomada doctor' and try again.");
        }

        await write.Done.Task;
        write.Failure?.Throw();
        return result;
    }

    /// <summary>Runs a query. It never waits for a write.</summary>
    /// <exception cref="ControlProblemException">The file cannot be read.</exception>
    public async Task<T> ReadAsync<T>(Func<SqliteConnection, T> query)
    {
        await _reading.WaitAsync();
        try
        {
            return await Task.Run(() => query(_reader));
        }
        catch (SqliteException failure)
        {
            throw Unavailable(failure);
        }
        finally
        {
            _reading.Release();
        }
    }

    /// <summary>Empties the write-ahead log, which still holds erased text.</summary>
    public Task CheckpointAsync() => CardDatabase.RunLongAsync(() =>
    {
        try
        {
            using SqliteConnection own = SqliteFiles.Connect(_path, SqliteOpenMode.ReadWrite);
            return own.Number("PRAGMA wal_checkpoint(TRUNCATE)");
        }
        catch (SqliteException)
        {
            // The data is safe in the log, and SQLite repeats the checkpoint by itself.
            return 0;
        }
    });

    public async ValueTask DisposeAsync()
    {
        if (!_writes.Writer.TryComplete())
        {
            return;
        }

        await _writing;
        await _reading.WaitAsync();
        await _reader.DisposeAsync();
        await _writer.DisposeAsync();
        _reading.Release();
    }

    private static void Migrate(SqliteConnection connection, string path)
    {
        connection.RunScript(
            "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;");
        long version = connection.Number("PRAGMA user_version");
        if (version > StaffTables.Version)
        {
            throw new DataDirectoryException(
                $"{path} was written by a newer version of Tomada. Start the node with that "
                + "version.");
        }

        if (version == 0)
        {
            connection.RunScript($"BEGIN IMMEDIATE; {StaffTables.Schema} COMMIT;");
        }
    }

    private async Task WriteAllAsync()
    {
        while (await _writes.Reader.WaitToReadAsync().ConfigureAwait(false))
        {
            if (ThreadPool.PendingWorkItemCount > 0)
            {
                // The requests that wait for a thread can join this batch.
                await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }

            List<PendingWrite> batch = [];
            while (batch.Count < StaffLimits.WritesWaitingMax
                && _writes.Reader.TryRead(out PendingWrite? write))
            {
                batch.Add(write);
            }

            WriteBatch(batch);
            batch.ForEach(each => each.Done.SetResult());
            if (_writes.Reader.Count > 0)
            {
                // A caller writes only the batch that holds its own write.
                await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }
        }
    }

    private void WriteBatch(List<PendingWrite> batch)
    {
        try
        {
            bool isSynced = batch.Exists(each => each.IsSynced);
            if (isSynced != _isSyncing)
            {
                _isSyncing = null;
                _writer.RunScript($"PRAGMA synchronous = {(isSynced ? "FULL" : "NORMAL")}");
                _isSyncing = isSynced;
            }

            _writer.Execute("BEGIN IMMEDIATE");
            batch.ForEach(Apply);
            _writer.Execute("COMMIT");
        }
        catch (SqliteException failure)
        {
            batch.ForEach(
                each => each.Failure = ExceptionDispatchInfo.Capture(Unavailable(failure)));
            try
            {
                _writer.Execute("ROLLBACK");
            }
            catch (SqliteException)
            {
                // SQLite has already rolled back, as it does when the disk fails.
            }
        }
    }

    /// <summary>Runs one write. If it rejects its request, the others still commit.</summary>
    private void Apply(PendingWrite write)
    {
        Savepoint("SAVEPOINT one");
        try
        {
            write.Work(_writer);
        }
        catch (Exception rejection) when (rejection is not SqliteException)
        {
            write.Failure = ExceptionDispatchInfo.Capture(rejection);
            Savepoint("ROLLBACK TO one");
        }

        Savepoint("RELEASE one");

        void Savepoint(string statement)
        {
            if (write.CanReject)
            {
                _writer.Execute(statement);
            }
        }
    }

    private static ControlProblemException Unavailable(SqliteException failure) =>
        ControlProblem.NotReady(
            $"Cannot use {FileName}, which holds the accounts and the audit log: "
            + $"{failure.Message} Free some space, or restore the file from a backup.");

    private sealed record PendingWrite(Action<SqliteConnection> Work, bool IsSynced, bool CanReject)
    {
        public TaskCompletionSource Done { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public ExceptionDispatchInfo? Failure { get; set; }
    }
}

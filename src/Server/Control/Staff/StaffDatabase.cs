using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Control.Staff;

/// <summary>
/// The SQLite file with staff accounts, API tokens and the audit log. At most one thread waits for
/// the disk, and concurrent writes share one sync. Thread-safe.
/// </summary>
internal sealed class StaffDatabase : IAsyncDisposable
{
    private readonly SemaphoreSlim _reading = new(1);
    private readonly Database _database;
    private readonly WriteQueue _writes;

    /// <inheritdoc cref="Database.Open"/>
    public StaffDatabase(string dataDirectory, ILogger? log = null)
    {
        _database = Database.Open(dataDirectory, StaffTables.Spec with { Log = log });
        _writes = new WriteQueue(
            _database, StaffLimits.WritesWaitingMax, StaffLimits.WritesWaitingMax,
            runsInline: true);
    }

    public static string FileName => Databases.Staff.FileName;

    /// <summary>Runs statements as one unit. An exception rolls them back.</summary>
    /// <param name="work">The statements.</param>
    /// <param name="isSynced">Whether the write must survive a power cut when the task completes.
    /// Every write survives the end of the process.</param>
    /// <param name="canReject">See <see cref="WriteQueue.WriteAsync{T}"/>.</param>
    /// <exception cref="ControlProblemException">The write failed.</exception>
    public async Task<T> WriteAsync<T>(
        Func<SqliteConnection, T> work, bool isSynced = true, bool canReject = true)
    {
        T result = default!;
        Task written = _writes.TryWrite(db => result = work(db), isSynced, canReject)
            ?? throw ControlProblem.NotReady(
                $"Cannot write to {FileName}: the node is stopping, or its disk is too slow. "
                + "Check 'tomada doctor' and try again.");
        try
        {
            await written;
            return result;
        }
        catch (StoreFailedException failure)
        {
            throw Unavailable(failure);
        }
    }

    /// <summary>Runs a query. It never waits for a write.</summary>
    /// <exception cref="ControlProblemException">The file cannot be read.</exception>
    public async Task<T> ReadAsync<T>(Func<SqliteConnection, T> query)
    {
        await _reading.WaitAsync();
        try
        {
            return await Task.Run(() => _database.Read(query));
        }
        catch (StoreFailedException failure)
        {
            throw Unavailable(failure);
        }
        finally
        {
            _reading.Release();
        }
    }

    /// <summary>Empties the write-ahead log, which still holds erased text.</summary>
    public Task CheckpointAsync() => Database.RunLongAsync(() =>
    {
        _database.Checkpoint();
        return true;
    });

    /// <inheritdoc cref="Database.PurgeAsync"/>
    public Task<string?> PurgeAsync() => _database.PurgeAsync();

    public async ValueTask DisposeAsync()
    {
        await _writes.CloseAsync();
        await _reading.WaitAsync();
        _database.Dispose();
        _reading.Release();
    }

    private static ControlProblemException Unavailable(StoreFailedException failure) =>
        ControlProblem.NotReady(
            $"Cannot use {FileName}, which holds the accounts and the audit log: "
            + $"{failure.InnerException?.Message} {Database.AdviceFor(failure.InnerException)}");
}

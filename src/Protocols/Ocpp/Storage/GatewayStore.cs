using System.Diagnostics;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp;

/// <summary>
/// The database of all charging stations. It decides when their <see cref="DeferredWrites"/> are
/// synced, so that many stations share one sync. A failure throws <see cref="IOException"/>.
/// Thread-safe.
/// </summary>
internal sealed class GatewayStore : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Database _database;
    private readonly TimeSpan _syncPause;
    private long _syncedAt;
    private long _checkpointAt;
    private bool _hasLog = true;
    private string? _lastWaiter;
    private Task? _nextSync;

    /// <param name="database">It is closed with this object, and deferred changes are then lost.
    /// </param>
    /// <param name="syncPause">The least time between two syncs that stations wait for.</param>
    public GatewayStore(Database database, TimeSpan syncPause)
    {
        (_database, _syncPause) = (database, syncPause);
        Queue = new WriteQueue(database, everyBatch: _ => database.AfterSync(NoteSync));
    }

    public WriteQueue Queue { get; }

    /// <summary>How many writes have reached the disk.</summary>
    public long Syncs { get; private set; }

    /// <summary>The number of the newest deferred change.</summary>
    public long Newest => _database.Deferred.Newest;

    /// <inheritdoc cref="DeferredWrites.Add"/>
    public long Defer(string station, string name, Action<SqliteConnection> work) =>
        _database.Deferred.Add((station, name), work);

    /// <inheritdoc cref="DeferredWrites.Find"/>
    public long FindWaiting(string station, string name) =>
        _database.Deferred.Find((station, name));

    /// <summary>Writes the deferred changes, and then one that is dropped if this fails.</summary>
    public void Write(Action<SqliteConnection> work) => Use(() =>
    {
        Queue.Write(work);
        return true;
    });

    /// <summary>Completes when a change is on disk, together with those of other stations.
    /// </summary>
    public Task SyncAsync(string station, long change)
    {
        lock (_gate)
        {
            if (_database.Deferred.IsSynced(change))
            {
                return Task.CompletedTask;
            }

            // A station that sends its queue while the others are quiet has nobody to wait for.
            TimeSpan pause = station == _lastWaiter
                ? TimeSpan.Zero
                : _syncPause - Stopwatch.GetElapsedTime(_syncedAt);
            _lastWaiter = station;
            return _nextSync ??= SyncAfterAsync(pause);
        }
    }

    /// <summary>Runs queries that see a change, and all before it.</summary>
    public T Read<T>(long change, Func<SqliteConnection, T> query)
    {
        Sync(change);
        return Use(() => _database.Read(query));
    }

    /// <summary>Writes the changes that nobody waits for, and erases old card IDs from the
    /// write-ahead log. Call it about once a second.</summary>
    public void Maintain()
    {
        Sync(Newest);
        using Lock.Scope held = _database.Hold();
        if (_hasLog && Stopwatch.GetElapsedTime(_checkpointAt) > OcppLimits.LogErasedAfter)
        {
            _checkpointAt = Stopwatch.GetTimestamp();
            _hasLog = !_database.Checkpoint();
        }
    }

    public void Dispose()
    {
        _ = Queue.CloseAsync();
        _database.Dispose();
    }

    private static T Use<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (Exception failure) when (failure is StoreFailedException or ObjectDisposedException)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    private void Sync(long change)
    {
        if (_database.Deferred.IsSynced(change))
        {
            return;
        }

        // The write that is under way may include the change.
        using Lock.Scope held = _database.Hold();
        if (!_database.Deferred.IsSynced(change))
        {
            Write(_ => { });
        }
    }

    private void NoteSync()
    {
        Syncs++;
        _hasLog = true;
        Volatile.Write(ref _syncedAt, Stopwatch.GetTimestamp());
    }

    private async Task SyncAfterAsync(TimeSpan pause)
    {
        // The pause belongs to the disk, so a test's clock does not apply.
        await Task.Delay(pause > TimeSpan.Zero ? pause : TimeSpan.Zero, TimeProvider.System)
            .ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        lock (_gate)
        {
            _nextSync = null;
        }

        Sync(Newest);
    }
}

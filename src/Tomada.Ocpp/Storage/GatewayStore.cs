using System.Diagnostics;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp;

/// <summary>
/// The database of all charging stations. A change can wait for the next write, so that many
/// stations share one sync. Each write includes all waiting changes, so a crash leaves a state that
/// the gateway really had. A failure throws <see cref="IOException"/>, and the changes keep
/// waiting. Thread-safe.
/// </summary>
/// <param name="database">It is closed with this object, and waiting changes are then lost.</param>
/// <param name="syncPause">The least time between two syncs that stations wait for.</param>
internal sealed class GatewayStore(Database database, TimeSpan syncPause) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Lock _writing = new();

    // Only the newest change of each record waits, so the number of records is the limit.
    private readonly Dictionary<(string Station, string Name), Change> _waiting = [];

    // The writes whose threads wait for their turn.
    private readonly List<Change> _urgent = [];
    private long _newest;
    private long _urgentCount;
    private long _synced;
    private long _syncedAt;
    private long _checkpointAt;
    private bool _hasLog = true;
    private string? _lastWaiter;
    private Task? _nextSync;

    /// <summary>How many writes have reached the disk.</summary>
    public long Syncs { get; private set; }

    /// <summary>How many writes have been requested.</summary>
    public long Writes => Volatile.Read(ref _urgentCount);

    /// <summary>The number of the newest change.</summary>
    public long Newest => Volatile.Read(ref _newest);

    /// <summary>Lets a change wait in place of the record's earlier one. Returns its number.
    /// </summary>
    public long Defer(string station, string name, Action<SqliteConnection> work)
    {
        lock (_gate)
        {
            _waiting[(station, name)] = new Change(++_newest, work);
            return _newest;
        }
    }

    /// <summary>Returns the number of a record's waiting change, or 0.</summary>
    public long FindWaiting(string station, string name)
    {
        lock (_gate)
        {
            return _waiting.GetValueOrDefault((station, name))?.Number ?? 0;
        }
    }

    /// <summary>Writes the waiting changes, and then one that is dropped if this fails. Threads
    /// that call it during a sync share the next one.</summary>
    public void Write(Action<SqliteConnection> work)
    {
        Change own;
        lock (_gate)
        {
            _urgent.Add(own = new Change(++_urgentCount, work));
        }

        lock (_writing)
        {
            Change[] others;
            lock (_gate)
            {
                if (!_urgent.Remove(own))
                {
                    return;
                }

                others = [.. _urgent];
            }

            try
            {
                WriteBatch([own, .. others]);
            }
            catch (Exception failure) when (others.Length > 0 && failure is not IOException)
            {
                // One station's fault must not fail the write of another.
                WriteBatch([own]);
            }
        }
    }

    /// <summary>Returns when a change is on disk.</summary>
    public void Sync(long change)
    {
        if (IsSynced(change))
        {
            return;
        }

        lock (_writing)
        {
            if (!IsSynced(change))
            {
                Write(_ => { });
            }
        }
    }

    /// <summary>Completes when a change is on disk, together with those of other stations.
    /// </summary>
    public Task SyncAsync(string station, long change)
    {
        lock (_gate)
        {
            if (IsSynced(change))
            {
                return Task.CompletedTask;
            }

            // A station that sends its queue while the others are quiet has nobody to wait for.
            TimeSpan pause = station == _lastWaiter
                ? TimeSpan.Zero
                : syncPause - Stopwatch.GetElapsedTime(_syncedAt);
            _lastWaiter = station;
            return _nextSync ??= SyncAfterAsync(pause);
        }
    }

    /// <summary>Runs queries that see a change, and all before it.</summary>
    public T Read<T>(long change, Func<SqliteConnection, T> query)
    {
        Sync(change);
        return Use(() => database.Read(query));
    }

    /// <summary>Writes the changes that nobody waits for, and erases old card IDs from the
    /// write-ahead log. Call it about once a second.</summary>
    public void Maintain()
    {
        lock (_writing)
        {
            Sync(Newest);
            if (_hasLog && Stopwatch.GetElapsedTime(_checkpointAt) > OcppLimits.LogErasedAfter)
            {
                _checkpointAt = Stopwatch.GetTimestamp();
                _hasLog = !database.Checkpoint();
            }
        }
    }

    public void Dispose() => database.Dispose();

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

    private void WriteBatch(Change[] urgent)
    {
        KeyValuePair<(string, string), Change>[] batch;
        long newest;
        lock (_gate)
        {
            (batch, newest) = ([.. _waiting], _newest);
        }

        Use(() => database.Write(db =>
        {
            Array.ForEach(batch, each => each.Value.Work(db));
            Array.ForEach(urgent, each => each.Work(db));
            return true;
        }));
        lock (_gate)
        {
            foreach (var written in batch.Where(each => _waiting[each.Key].Number <= newest))
            {
                _waiting.Remove(written.Key);
            }

            Array.ForEach(urgent, each => _urgent.Remove(each));
            (_synced, _syncedAt, _hasLog) = (newest, Stopwatch.GetTimestamp(), true);
            Syncs++;
        }
    }

    private bool IsSynced(long change) => change <= Volatile.Read(ref _synced);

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

    private sealed record Change(long Number, Action<SqliteConnection> Work);
}

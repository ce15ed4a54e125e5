using Tomada.Node.Common.Work;

namespace Tomada.Node.Roaming;

/// <summary>
/// Keeps the progress of running sessions in memory, and saves all of it together. Its source must
/// be able to repeat it after a crash. An unsynced write would not do: a standby could copy it, and
/// would count as diverged once a power cut had undone it here. Thread-safe.
/// </summary>
internal sealed class UnsavedProgress<TKey, TValue>(TimeSpan interval)
    where TKey : notnull
    where TValue : class
{
    /// <summary>Other writes to the database wait for at most this many rows.</summary>
    public const int RowsPerWrite = 128;

    private readonly Lock _gate = new();
    private readonly Dictionary<TKey, TValue> _values = [];
    private readonly Wakeup _added = new();
    private bool _isClosed;

    /// <summary>Returns false if the node is stopping. The caller must then write it.</summary>
    public bool TryKeep(TKey session, TValue progress)
    {
        lock (_gate)
        {
            if (_isClosed)
            {
                return false;
            }

            _values[session] = progress;
            _added.Set();
            return true;
        }
    }

    public TValue? Find(TKey session)
    {
        lock (_gate)
        {
            return _values.GetValueOrDefault(session);
        }
    }

    /// <summary>Drops progress that is on disk. Newer progress of its session stays.</summary>
    public void Forget(TKey session, TValue saved)
    {
        lock (_gate)
        {
            if (ReferenceEquals(_values.GetValueOrDefault(session), saved))
            {
                _values.Remove(session);
            }
        }
    }

    /// <summary>Saves the progress at intervals, and a last time when it is canceled.</summary>
    /// <param name="save">Writes these sessions, and calls <see cref="Forget"/> for each.</param>
    /// <param name="wall">The node's clock.</param>
    /// <param name="ct">Canceled when the node stops.</param>
    public async Task RunAsync(Func<TKey[], Task> save, TimeProvider wall, CancellationToken ct)
    {
        Wakeup pause = new();
        try
        {
            while (true)
            {
                await _added.WaitAsync(Due.WhenWoken, wall, ct);
                await pause.WaitAsync(Due.In(interval), wall, ct);
                await SaveAllAsync(save, isLast: false);
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            await SaveAllAsync(save, isLast: true);
        }
    }

    private async Task SaveAllAsync(Func<TKey[], Task> save, bool isLast)
    {
        TKey[] sessions;
        lock (_gate)
        {
            _isClosed = isLast;
            sessions = [.. _values.Keys];
        }

        foreach (TKey[] some in sessions.Chunk(RowsPerWrite))
        {
            await save(some);
        }
    }
}

using Tomada.Node.Common;

namespace Tomada.Node.Sqlite;

/// <summary>Times the syncs of one writer. Any thread can read it, even during a sync.</summary>
internal sealed class SyncTimer(TimeProvider wall)
{
    private readonly Lock _gate = new();
    private readonly Queue<(long EndedAt, TimeSpan Took)> _slow = [];
    private long? _began;
    private TimeSpan _latest;

    /// <summary>The duration of the latest sync, or of a longer unfinished one.</summary>
    public TimeSpan Latest
    {
        get
        {
            lock (_gate)
            {
                return Unfinished > _latest ? Unfinished : _latest;
            }
        }
    }

    /// <summary>How long the current sync has been running; zero if there is none.</summary>
    public TimeSpan Unfinished
    {
        get
        {
            lock (_gate)
            {
                return _began is { } began ? wall.GetElapsedTime(began) : TimeSpan.Zero;
            }
        }
    }

    /// <summary>Returns the durations of the recent slow syncs.</summary>
    public TimeSpan[] ListSlow()
    {
        lock (_gate)
        {
            Forget();
            return [.. _slow.Select(each => each.Took)];
        }
    }

    public void Begin()
    {
        lock (_gate)
        {
            _began = wall.GetTimestamp();
        }
    }

    public void End()
    {
        lock (_gate)
        {
            (_latest, _began) = (Unfinished, null);
            if (_latest > HealthLimits.SlowSync)
            {
                Forget();
                _slow.Enqueue((wall.GetTimestamp(), _latest));
            }
        }
    }

    private void Forget()
    {
        while (_slow.TryPeek(out (long EndedAt, TimeSpan) oldest)
            && wall.GetElapsedTime(oldest.EndedAt) > HealthLimits.SyncWindow)
        {
            _slow.Dequeue();
        }
    }
}

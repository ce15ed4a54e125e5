using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>Runs a <see cref="FaultTimer"/> for each EVSE of the backends. Thread-safe.</summary>
internal sealed class FaultWatch(BackendEvses evses, TimeProvider clock)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<EvseId, (bool IsFaulted, FaultTimer Timer)> _states = [];
    private readonly Dictionary<EvseId, TimeSpan> _changesAt = [];

    private TimeSpan Now => clock.GetUtcNow() - DateTimeOffset.UnixEpoch;

    /// <summary>Returns whether the ledger should show an EVSE as out of order.</summary>
    /// <param name="row">The stored EVSE.</param>
    /// <param name="published">Its availability on the ledger.</param>
    public bool IsFaulted(EvseRow row, Availability published)
    {
        lock (_lock)
        {
            EvseId id = row.Evse.Id;
            bool isFaulted = published != Availability.Available
                && (IsFault(row.Status) ?? (published == Availability.OutOfOrder));
            if (_states.TryAdd(id, (isFaulted, default)))
            {
                Note(id);
            }

            return _states[id].IsFaulted;
        }
    }

    /// <summary>Starts or cancels the delay after a status change.</summary>
    public void Note(EvseId evse)
    {
        lock (_lock)
        {
            _changesAt.Remove(evse);
            if (_states.TryGetValue(evse, out (bool IsFaulted, FaultTimer Timer) state))
            {
                FaultTimer timer =
                    state.Timer.See(IsFault(evses.StatusOf(evse)), Capabilities.Backend, Now);
                _states[evse] = (state.IsFaulted, timer);
                if (timer.FindDueTime(state.IsFaulted, Capabilities.Backend) is { } due)
                {
                    _changesAt[evse] = due;
                }
            }
        }
    }

    /// <summary>Returns the EVSEs whose delay has ended, and changes their state.</summary>
    public List<EvseId> TakeDue()
    {
        lock (_lock)
        {
            TimeSpan now = Now;
            List<EvseId> due = [.. _changesAt.Where(x => x.Value <= now).Select(x => x.Key)];
            foreach (EvseId evse in due)
            {
                _changesAt.Remove(evse);
                (bool wasFaulted, FaultTimer timer) = _states[evse];
                _states[evse] = (!wasFaulted, timer with { PublishedAt = now });
            }

            return due;
        }
    }

    public void Forget(EvseId evse)
    {
        lock (_lock)
        {
            _states.Remove(evse);
            _changesAt.Remove(evse);
        }
    }

    private static bool? IsFault(BackendStatus status) =>
        status.Exists() ? FaultTimer.Classify(status.ToStation(), Capabilities.Backend) : null;
}

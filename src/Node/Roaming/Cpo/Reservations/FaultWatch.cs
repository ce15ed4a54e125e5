using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo.Reservations;

/// <summary>Runs a <see cref="FaultTimer"/> for each EVSE of one protocol. Thread-safe.</summary>
internal sealed class FaultWatch(
    Capabilities can, Func<EvseId, EvseStatus> statusOf, TimeProvider clock)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<EvseId, (bool IsFaulted, FaultTimer Timer)> _states = [];
    private readonly Dictionary<EvseId, TimeSpan> _changesAt = [];
    private readonly long _startedAt = clock.GetTimestamp();

    private TimeSpan Now => clock.GetElapsedTime(_startedAt);

    /// <summary>Returns whether the ledger should show an EVSE as out of order.</summary>
    /// <param name="evse">The EVSE.</param>
    /// <param name="atFirst">The result for an EVSE that is not watched yet.</param>
    public bool IsFaulted(EvseId evse, bool atFirst = false)
    {
        lock (_lock)
        {
            if (_states.TryAdd(evse, (atFirst, default)))
            {
                Note(evse);
            }

            return _states[evse].IsFaulted;
        }
    }

    /// <summary>Starts or cancels the delay after a status change.</summary>
    public void Note(EvseId evse)
    {
        lock (_lock)
        {
            _ = _states.TryGetValue(evse, out var state) && Compare(evse, state.IsFaulted);
        }
    }

    /// <summary>Compares an EVSE's status with what is published. Returns whether a change is
    /// pending. None is while the status is unknown, or the published state is null.</summary>
    public bool Compare(EvseId evse, bool? isPublishedAsFault)
    {
        lock (_lock)
        {
            bool? isFault = FaultTimer.Classify(statusOf(evse), can);
            FaultTimer timer = _states.GetValueOrDefault(evse).Timer.See(isFault, can, Now);
            _states[evse] = (isPublishedAsFault == true, timer);
            _changesAt.Remove(evse);
            return isFault is not null && isPublishedAsFault is { } published
                && timer.FindDueTime(published, can) is { } due && _changesAt.TryAdd(evse, due);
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
}

using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Decides when a fault, or its end, has lasted long enough for the ledger. An unknown status is
/// neither. Thread-safe.
/// </summary>
internal sealed class FaultWatch(BackendEvses evses, TimeProvider clock)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<EvseId, (bool IsFaulted, DateTimeOffset ChangedAt)> _states = [];
    private readonly Dictionary<EvseId, DateTimeOffset> _changesAt = [];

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
            if (_states.TryAdd(id, (isFaulted, DateTimeOffset.UnixEpoch)))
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
            if (!_states.TryGetValue(evse, out (bool IsFaulted, DateTimeOffset ChangedAt) state)
                || IsFault(evses.StatusOf(evse)) != !state.IsFaulted)
            {
                _changesAt.Remove(evse);
                return;
            }

            DateTimeOffset lasted = clock.GetUtcNow()
                + (state.IsFaulted ? SiteLimits.RecoveryDelay : SiteLimits.FaultDelay);
            DateTimeOffset paused = state.ChangedAt + SiteLimits.FaultPause;
            _changesAt.TryAdd(evse, lasted > paused ? lasted : paused);
        }
    }

    /// <summary>Returns the EVSEs whose delay has ended, and changes their state.</summary>
    public List<EvseId> TakeDue()
    {
        lock (_lock)
        {
            DateTimeOffset now = clock.GetUtcNow();
            List<EvseId> due = [.. _changesAt.Where(x => x.Value <= now).Select(x => x.Key)];
            foreach (EvseId evse in due)
            {
                _changesAt.Remove(evse);
                _states[evse] = (!_states[evse].IsFaulted, now);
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

    private static bool? IsFault(BackendStatus status) => status switch
    {
        BackendStatus.OutOfOrder or BackendStatus.Inoperative => true,
        BackendStatus.Unknown or BackendStatus.Planned or BackendStatus.Removed => null,
        _ => false,
    };
}

using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// Publishes the lasting faults and repairs of charging stations. It never changes INOPERATIVE,
/// which the operator sets, or the end of the offer.
/// </summary>
internal sealed class AvailabilityHandler(
    HandlerLedger ledger, Submitter submitter, DueEvses due,
    Func<EvseId, EvseStatus> shown, TimeProvider wall)
{
    private readonly SortedDictionary<EvseId, (FaultTimer Timer, int Changes)> _timers = [];
    private readonly long _startedAt = wall.GetTimestamp();

    /// <summary>Checks the EVSEs that are due in this tick.</summary>
    public void Work(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        foreach (EvseId id in due.Now)
        {
            if (FaultTimer.Classify(shown(id), Capabilities.Station) is { } isFault
                && state.Evses.TryGetValue(id, out Evse? evse)
                && evse.AvailableUntil > ledger.Now())
            {
                Look(id, evse, isFault, ct);
            }
        }
    }

    private void Look(EvseId id, Evse evse, bool isFault, CancellationToken ct)
    {
        TimeSpan now = wall.GetElapsedTime(_startedAt);
        (FaultTimer timer, int changes) = _timers.GetValueOrDefault(id);
        timer = timer.See(isFault, Capabilities.Station, now);
        bool isPublished = evse.Availability == Availability.OutOfOrder;
        TimeSpan? dueAt = evse.Availability == Availability.Inoperative
            ? null
            : timer.FindDueTime(isPublished, Capabilities.Station);
        if (dueAt is not null)
        {
            due.Keep(id);
        }

        bool isDue = dueAt <= now;
        _timers[id] = isDue ? (timer with { PublishedAt = now }, changes + 1) : (timer, changes);
        if (isDue)
        {
            Availability to = isFault ? Availability.OutOfOrder : Availability.Available;
            submitter.Submit(
                $"availability {id} {changes}",
                new SetEvseAvailability(id, to, evse.AvailableUntil, evse.Reservable), ct);
        }
    }
}

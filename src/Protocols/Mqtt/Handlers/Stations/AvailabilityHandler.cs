using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// Publishes the lasting faults and repairs of charging stations. It never changes INOPERATIVE,
/// which the operator sets, or the end of the offer.
/// </summary>
internal sealed class AvailabilityHandler(
    HandlerLedger ledger, LedgerSubmitter submitter, DueEvses due,
    Func<EvseId, EvseStatus> shown, TimeProvider wall)
{
    private readonly FaultWatch _faults = new(Capabilities.Station, shown, wall);
    private long _changes;

    /// <summary>Checks the EVSEs that are due in this tick.</summary>
    public void Work(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        foreach (EvseId id in due.Now)
        {
            bool? isPublished = state.Evses.GetValueOrDefault(id)
                is { Availability: not Availability.Inoperative } evse
                && evse.AvailableUntil > ledger.Now()
                    ? evse.Availability == Availability.OutOfOrder
                    : null;
            if (_faults.Compare(id, isPublished))
            {
                due.Keep(id);
            }
        }

        foreach (EvseId id in _faults.TakeDue())
        {
            (Evse evse, bool isFault) = (state.Evses[id], _faults.IsFaulted(id));
            Availability to = isFault ? Availability.OutOfOrder : Availability.Available;
            submitter.TryStart(
                $"availability {id} {_changes++}",
                new SetEvseAvailability(id, to, evse.AvailableUntil, evse.Reservable), ct);
        }
    }
}

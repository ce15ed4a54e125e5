using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>Tells a car that waits for its reservation which owners keep it waiting.</summary>
/// <param name="ledger">Where trips are held.</param>
/// <param name="broker">How cars are told.</param>
/// <param name="asked">The request whose car waits for a trip; null when none does.</param>
internal sealed class AwaitedOwners(
    HandlerLedger ledger, DeviceBroker broker, Func<TripId, WaitingRequest?> asked)
{
    // Held trips of own cars, and since when; each until it is decided or its car was told. After a
    // restart of this node its car may have yet to ask again.
    private readonly SortedDictionary<TripId, Timestamp> _held = [];

    public void On(Effect effect)
    {
        if (effect is TripHeld { Trip: var id }
            && ledger.State().Trips.GetValueOrDefault(id)?.Home == ledger.Self)
        {
            _held[id] = ledger.Now();
        }
    }

    public void Work()
    {
        if (_held.Count == 0)
        {
            return;
        }

        LedgerState state = ledger.State();
        Timestamp late = ledger.Now().Plus(-EmspLimits.OwnerAnswer * state.Clock.Factor);
        foreach ((TripId id, Timestamp since) in _held.ToArray())
        {
            if (state.Trips.GetValueOrDefault(id) is not { State: TripState.Held } trip)
            {
                _held.Remove(id);
            }
            else if (since <= late && asked(id) is { } request)
            {
                _held.Remove(id);
                broker.TrySend(
                    request.From,
                    new DownTopic.Reply(request.Op),
                    broker.NewId(),
                    Reply.Pending(request.Id) with
                    {
                        Why = $"{Names(trip)} has not responded yet",
                    });
            }
        }
    }

    private static string Names(Trip trip) => string.Join(", ", trip.Legs
        .Where(leg => leg.State == LegState.Held).Select(leg => leg.Owner).Distinct());
}

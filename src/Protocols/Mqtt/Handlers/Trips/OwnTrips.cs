using System.Text.Json;
using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// Knows the trips of the company's cars: from the ledger's state while they are in it, and after
/// that from their stored ends. The history index has the ends that the node did not see.
/// </summary>
internal sealed class OwnTrips(HandlerLedger ledger, DeviceStore store, HistoryIndex history)
{
    private bool _hasLost;
    private int _ticks;

    /// <summary>The state after the last block that the handlers took. The ledger can be ahead.
    /// </summary>
    public LedgerState State { get; private set; } = ledger.State();

    /// <summary>Takes up a state whose blocks were not seen one by one.</summary>
    public void Start(LedgerState state)
    {
        State = state;
        StoreMissedEnds();
    }

    public void On(AppliedBlock block)
    {
        State = block.After;
        StoreEnds([.. block.Retired.LeftTrips.Where(trip => trip.Home == ledger.Self)]);
    }

    /// <summary>Looks again for missing ends, because the index fills its gaps later.</summary>
    public void Tick()
    {
        if (_hasLost && ++_ticks % HandlerLimits.EndsSearchTicks == 0)
        {
            StoreMissedEnds();
        }
    }

    /// <summary>A device's newest trips: as they stand, or as they ended.</summary>
    public HistoryReply ReadHistory(string device, int max) => new(
    [
        .. store.ReadHistory(device, max)
            .Select(kept =>
                ledger.State().Trips.TryGetValue(kept.Trip!.Value, out Trip? trip)
                    ? ReservationMaking.Body(trip)
                    : FindEnd(kept))
            .OfType<ReservationBody>(),
    ]);

    /// <summary>
    /// How the trip of a reservation ended that has left the ledger's state; UNKNOWN when nobody
    /// here saw it. Null while it is there, or has yet to come to this node.
    /// </summary>
    public ReservationBody? FindEnd(KeptReservation kept)
    {
        if (kept.Trip is not { } id || ledger.State().Trips.ContainsKey(id))
        {
            return null;
        }

        // The block in which it leaves may still be on its way to the desks.
        return State.Trips.TryGetValue(id, out Trip? trip) ? ReservationMaking.Body(trip)
            : kept.End is { } end ? JsonSerializer.Deserialize(end, ReservationBody.Json)
            : !HasLeft(kept) ? null
            : FindPast(kept) is { } past ? ReservationMaking.Body(past)
            : new ReservationBody(
                id,
                ReservationState.Unknown,
                [.. kept.Codes.Select(_ => "UNKNOWN")]);
    }

    private void StoreMissedEnds()
    {
        Trip?[] lost = [.. store.ReadOpenTrips().Where(HasLeft).Select(FindPast)];
        _hasLost = lost.Contains(null);
        StoreEnds([.. lost.OfType<Trip>()]);
    }

    private void StoreEnds(Trip[] trips)
    {
        if (trips.Length > 0)
        {
            store.EndTrips([.. trips.Select(trip => (trip.Id, Encode(trip)))]);
        }
    }

    private Trip? FindPast(KeptReservation kept)
    {
        try
        {
            return new HistoryView(State, history).Trip(kept.Trip!.Value)?.Trip;
        }
        catch (Exception damage) when (damage is SqliteException or StoreCorruptException)
        {
            // The index is only derived, so its damage must not stop the node.
            return null;
        }
    }

    /// <summary>
    /// What was seen in a state of this height or a lower one, and is not there, has left.
    /// </summary>
    private bool HasLeft(KeptReservation kept) =>
        !State.Trips.ContainsKey(kept.Trip!.Value) && store.FindHeightSeen(kept) <= State.Height;

    private static byte[] Encode(Trip trip) =>
        JsonSerializer.SerializeToUtf8Bytes(ReservationMaking.Body(trip), ReservationBody.Json);
}

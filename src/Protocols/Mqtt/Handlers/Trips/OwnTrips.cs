using System.Collections.Immutable;
using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// What this company can say of its cars' trips: as the ledger's state has them, and of those that
/// have left it how they ended. The end is kept with the block in which a trip leaves.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="store">Which trips are of whose car, and their ends.</param>
/// <param name="search">Looks up ends that nobody here saw; null where there are no blocks.</param>
internal sealed class OwnTrips(HandlerLedger ledger, DeviceStore store, EndSearch? search = null)
{
    private readonly SortedDictionary<Digest, TripId> _bySecret = [];
    private bool _hasLost;
    private int _ticks;

    /// <summary>
    /// After the last block that the desks took; the ledger may be some blocks ahead.
    /// </summary>
    public LedgerState State { get; private set; } = ledger.State();

    /// <summary>Takes up a state whose blocks were not seen one by one.</summary>
    public void Start(LedgerState state, CancellationToken stop)
    {
        State = state;
        _bySecret.Clear();
        foreach (Trip trip in state.Trips.Values)
        {
            Note(trip);
        }

        Search(stop);
    }

    public void On(AppliedBlock block)
    {
        State = block.After;
        foreach (TripId id in HandlerLedger.EffectsOf(block)
            .Where(effect => effect is TripHeld or TripWaits)
            .Select(effect => TripFold.TripOf(effect)!.Value))
        {
            if (State.Trips.TryGetValue(id, out Trip? trip))
            {
                Note(trip);
            }
        }

        List<(TripId, byte[])> left = [];
        foreach (Trip trip in block.Retired.LeftTrips)
        {
            if (trip.Home == ledger.Self)
            {
                _bySecret.Remove(trip.Legs[0].Request.SecretHash);
                left.Add((trip.Id, Encode(ReservationMaking.Body(trip))));
            }
        }

        if (left.Count > 0)
        {
            store.EndTrips(left);
        }
    }

    public void On(HandlerInput.EndsFound found)
    {
        search?.End();
        store.EndTrips([.. found.Ends.Select(end => (end.Trip, Encode(end)))]);
    }

    /// <summary>
    /// Looks again for ends that were not found: blocks below a snapshot come later.
    /// </summary>
    public void Tick(CancellationToken stop)
    {
        if (_hasLost && ++_ticks % HandlerLimits.EndsSearchTicks == 0)
        {
            Search(stop);
        }
    }

    /// <summary>The trip in the state whose first leg has a secret of this hash.</summary>
    public Trip? FindBySecret(Digest first) =>
        _bySecret.TryGetValue(first, out TripId trip) ? State.Trips.GetValueOrDefault(trip) : null;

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
            : HasLeft(kept) ? new ReservationBody(
                id,
                ReservationState.Unknown,
                [.. ReservationMaking.DecodeCodes(kept.Legs).Select(_ => "UNKNOWN")])
            : null;
    }

    private void Note(Trip trip)
    {
        if (trip.Home == ledger.Self)
        {
            _bySecret[trip.Legs[0].Request.SecretHash] = trip.Id;
        }
    }

    private void Search(CancellationToken stop)
    {
        KeptReservation[] lost = [.. store.ReadOpenTrips().Where(HasLeft)];
        _hasLost = lost.Length > 0;
        search?.Begin(lost, stop);
    }

    /// <summary>
    /// What was seen in a state of this height or a lower one, and is not there, has left.
    /// </summary>
    private bool HasLeft(KeptReservation kept) =>
        !State.Trips.ContainsKey(kept.Trip!.Value) && store.FindHeightSeen(kept) <= State.Height;

    private static byte[] Encode(ReservationBody end) =>
        JsonSerializer.SerializeToUtf8Bytes(end, ReservationBody.Json);
}

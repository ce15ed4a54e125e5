using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Handlers.Charging;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>Connects MQTT and OCPP stations to the keeper of reservations.</summary>
internal sealed class StationReservations(
    HandlerLedger ledger, ReservationKeeper keeper, StationHandler stations,
    ChargingHandler charging, TimeProvider wall) : IEvseAdapter
{
    private readonly Dictionary<EvseId, (EvseStatus Status, LegId? Leg, long Since)> _shown = [];

    public Capabilities Can => Capabilities.Station;

    /// <summary>Has the keeper check the legs whose lead time has begun.</summary>
    public void Work(CancellationToken ct)
    {
        LedgerState state = ledger.State();
        Timestamp now = ledger.Now();
        long roundMs = (long)stations.Due.Round.TotalMilliseconds * state.Clock.Factor;
        foreach (EvseId evse in stations.Due.Now)
        {
            if (state.Evses.GetValueOrDefault(evse)?.Published.IsAtBackend == true
                && (stations.HasBackends || stations.StationOf(evse) is null))
            {
                continue;
            }

            Show(evse);
            foreach (Booking booking in state.Calendar.GetValueOrDefault(evse, []))
            {
                long waitMs = booking.Window.From.UnixMs - state.Rules.LeadMs - now.UnixMs;
                if (waitMs <= 2 * roundMs)
                {
                    stations.Due.Keep(evse);
                }

                if (waitMs > 0)
                {
                    break;
                }

                keeper.Check(booking.Leg, this, ct);
            }
        }
    }

    public EvseReport Observe(LegId id, Leg leg)
    {
        (EvseShown shown, TimeSpan lasted) = Show(leg.Request.Evse);

        // A station reserves its EVSE only for the ledger's legs, so RESERVED is no trouble.
        EvseObservation seen = new(
            shown.Status == EvseStatus.Reserved ? EvseStatus.Available : shown.Status,
            HasSession: leg.State == LegState.Charging || charging.HasWaiting(id, leg)
                || (HasCar(shown) && (shown.Reservation == id || keeper.IsHolderAt(id, leg))));
        return new(seen) { Shown = shown, Lasted = lasted, Starts = charging.ListStarts(id, leg) };
    }

    public IEnumerable<SpareEvse> ListSpares(LedgerState state, EvseId evse)
    {
        LocationId location = state.Evses[evse].Published.Location;
        foreach (PutEvse each in
            ledger.Locations(state).ById.GetValueOrDefault(location)?.Evses ?? [])
        {
            if (each.Evse != evse && stations.StationOf(each.Evse) is not null
                && state.Evses.GetValueOrDefault(each.Evse)?.Published.Location == location)
            {
                yield return new SpareEvse(each.Evse, stations.Shown(each.Evse).Status);
            }
        }
    }

    /// <summary>A station's status names the reservation of its session.</summary>
    public bool RulesOutSession(LegId id, Leg leg) => true;

    public bool TryRelease(LegId id, Leg leg, BreakReason reason, bool mayFree)
    {
        EvseShown shown = stations.Shown(leg.Request.Evse);
        bool isFreed = mayFree && stations.Free(id, leg.Request.Evse);
        bool couldResend = ledger.Now().Since(leg.Request.Window.Until)
            >= HandlerLimits.MissingSessionsAfter * 2 * ledger.State().Clock.Factor;

        // A car that came after the cancellation may have a session whose start is on its way.
        return reason == BreakReason.NotUsed
            ? isFreed && !HasCar(shown)
            : isFreed || shown.IsOut || couldResend;
    }

    private static bool HasCar(EvseShown shown) =>
        shown.Status is EvseStatus.Charging or EvseStatus.Blocked;

    /// <summary>Returns what an EVSE shows, and for how long it has done so.</summary>
    private (EvseShown, TimeSpan) Show(EvseId evse)
    {
        EvseShown shown = stations.Shown(evse);
        if (!_shown.TryGetValue(evse, out var last)
            || (last.Status, last.Leg) != (shown.Status, shown.Reservation))
        {
            _shown[evse] = last = (shown.Status, shown.Reservation, wall.GetTimestamp());
        }

        return (shown, wall.GetElapsedTime(last.Since));
    }
}

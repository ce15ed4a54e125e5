using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.DriverApp.Push;

/// <summary>Turns blocks and the progress of sessions into notifications.</summary>
/// <param name="ledger">The ledger.</param>
/// <param name="driverOf">Finds the driver who reserved a trip at this node.</param>
/// <param name="send">Queues a notification. It is called on any thread.</param>
internal sealed class NoticeSource(
    HandlerLedger ledger, Func<TripId, string?> driverOf, Action<Notice> send)
{
    /// <summary>Trips from the waiting list that the CPOs have yet to accept.</summary>
    private readonly HashSet<TripId> _served = [];

    /// <summary>Skipped blocks cause no notification. The app shows their results.</summary>
    public Worker CreateWorker()
    {
        LedgerFollower follower = new(ledger, _ => _served.Clear(), Take);
        return Worker.Loop("driver notifications", follower.RunAsync, follower.CheckCaughtUp);
    }

    public void Take(DriverSession session)
    {
        if (session is { Driver: { } driver, Progress: { IsEnded: true } last })
        {
            SendEnd(driver, session.Leg, last.Evse, last.EnergyWh, last.At);
        }
    }

    public void TakeFreed(LegId leg, LedgerState state) => SendStop(
        state, leg, (driver, place) => Notice.FreedStop(driver, $"{leg.Trip}", $"{leg}", place));

    public void Take(Effect effect, LedgerState state)
    {
        switch (effect)
        {
            case TripServed { Trip: var trip } when IsOwn(state, trip):
                _served.Add(trip);
                break;
            case TripRefused refused:
                _served.Remove(refused.Leg.Trip);
                break;
            case TripExpired expired:
                _served.Remove(expired.Trip);
                break;
            case TripEnded ended:
                _served.Remove(ended.Trip);
                break;
            case TripConfirmed { Trip: var trip } when _served.Remove(trip):
                SendStop(state, new LegId(trip, 1), (driver, place) =>
                    Notice.Served(driver, $"{trip}", place));
                break;
            case LegBroken { Broken: { Reason: not BreakReason.NotUsed, Leg: var leg } }:
                SendStop(state, leg, (driver, place) =>
                    Notice.LostStop(driver, $"{leg.Trip}", $"{leg}", place));
                break;
            case LegMoved { Leg: var leg, To: var evse }:
                SendStop(state, leg, (driver, place) => Notice.Moved(
                    driver, $"{leg.Trip}", $"{leg}/{state.Height}", place,
                    Place.Of(state, evse).Label ?? evse.Name));
                break;

            // A CPO on an earlier version sends no progress, so the CDR is the only sign.
            case CdrIssued { Cdr: { Voucher: null } cdr }
                when cdr.Home == ledger.Self && driverOf(cdr.Session.Leg.Trip) is { } driver:
                SendEnd(driver, cdr.Session.Leg, cdr.Evse, cdr.EnergyWh, cdr.Period.Until);
                break;
            default:
                break;
        }
    }

    private void Take(AppliedBlock block)
    {
        foreach (Effect effect in HandlerLedger.EffectsOf(block))
        {
            Take(effect, block.After);
        }
    }

    private bool IsOwn(LedgerState state, TripId trip) =>
        state.Trips.GetValueOrDefault(trip)?.Home == ledger.Self;

    private string NameOf(EvseId evse)
    {
        Place place = Place.Of(ledger.State(), evse);
        return place.Location ?? place.Operator;
    }

    /// <summary>Sends a notice about a stop, unless its reservation window is over.</summary>
    private void SendStop(LedgerState state, LegId leg, Func<string, string, Notice> create)
    {
        if (!IsOwn(state, leg.Trip) || driverOf(leg.Trip) is not { } driver)
        {
            return;
        }

        LegRequest stop = state.Trips[leg.Trip].Legs[leg.Number - 1].Request;
        if (ledger.Now() < stop.Window.Until)
        {
            send(create(driver, NameOf(stop.Evse)));
        }
    }

    /// <summary>Sends the end of a charge, unless it was reported long afterwards.</summary>
    private void SendEnd(string driver, LegId leg, EvseId evse, long energyWh, Timestamp at)
    {
        if (ledger.Now().UnixMs - at.UnixMs < DriverAppLimits.NoticeKept.TotalMilliseconds)
        {
            send(Notice.ChargeEnded(driver, $"{leg}", NameOf(evse), energyWh));
        }
    }
}

using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Handlers.Stations;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Charging;

/// <summary>
/// Asks stations for sessions that the ledger should have and has not. A gap shows when something
/// comes behind it; the last word of a session has nothing behind it, and a foreign broker that was
/// killed may have lost it after its PUBACK. The station still has it in its journal.
/// </summary>
internal sealed class MissingSessions(
    HandlerLedger ledger, StationHandler stations, TimeProvider wall)
{
    private readonly SortedDictionary<LegId, Doubt> _doubts = [];

    /// <summary>Looks at every leg whose window is over, or that its EVSE has left.</summary>
    /// <param name="isWaiting">Whether messages of a session wait for the ledger.</param>
    public void Work(Func<SessionId, bool> isWaiting)
    {
        LedgerState state = ledger.State();
        Timestamp now = ledger.Now();
        SortedSet<LegId> seen = [];
        foreach (EvseId evse in stations.Due.Now)
        {
            EvseShown shown = stations.Shown(evse);
            if (shown.Source != StatusSource.Station)
            {
                continue;
            }

            // A station hears of its reservations again after each connection, and shows one as
            // RESERVED also when its session is over.
            LegId? charging = shown.Status == EvseStatus.Reserved ? null : shown.Reservation;
            foreach (Booking booking in state.Calendar.GetValueOrDefault(evse, []))
            {
                Leg leg = state.Trips[booking.Leg.Trip].Legs[booking.Leg.Number - 1];
                SessionId session = new(
                    booking.Leg, leg.State == LegState.Charging ? leg.Attempt : leg.Attempt + 1);
                if (IsMissing(leg, charging == booking.Leg, now) && !isWaiting(session))
                {
                    seen.Add(booking.Leg);
                    Ask(evse, session, state.Sessions.GetValueOrDefault(session));
                }
            }
        }

        foreach (LegId over in _doubts.Keys.Except(seen).ToArray())
        {
            _doubts.Remove(over);
        }
    }

    /// <summary>
    /// A session that runs for the ledger and not at the EVSE, or one that may have been and that
    /// the ledger does not know of.
    /// </summary>
    private static bool IsMissing(Leg leg, bool isThere, Timestamp now) => leg.State switch
    {
        LegState.Charging => !isThere,
        LegState.Confirmed => !isThere && now >= leg.Request.Window.Until,
        _ => false,
    };

    private void Ask(EvseId evse, SessionId session, Session? known)
    {
        if (!_doubts.TryGetValue(session.Leg, out Doubt? doubt))
        {
            // It may be on its way.
            _doubts[session.Leg] = new Doubt(wall.GetTimestamp(), 0);
        }
        else if (doubt.Asked < HandlerLimits.MissingSessionsAsksMax
            && wall.GetElapsedTime(doubt.Since)
                >= HandlerLimits.MissingSessionsAfter * (doubt.Asked + 1))
        {
            _doubts[session.Leg] = doubt with { Asked = doubt.Asked + 1 };
            stations.Resend(evse, session, known is null ? 0 : known.LastSequence + 1);
        }
    }

    private sealed record Doubt(long Since, int Asked);
}

using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves that start, meter and end charging sessions.</summary>
internal static class ChargingMoves
{
    public static void Start(Turn turn)
    {
        foreach (TripLeg leg in turn.PickLeg(LegState.Confirmed))
        {
            TimeWindow window = leg.Request.Window;

            // A station that was offline reports a start that is long past.
            Timestamp at = window.Contains(turn.Now) ? turn.Now : window.From;
            SessionStart start = new(
                new SessionId(leg.Id, leg.Leg.Attempt + turn.Or(1, 2)),
                leg.Request.Evse,
                turn.Or(leg.Trip.Driver, Digest.Zero).ToArray(),
                turn.Or(turn.Dice.Mostly(at, window.From), window.Until),
                turn.Dice.Mostly(1_000_000, 0, LedgerLimits.MeterWhMax));
            turn.Send(leg.Leg.Owner, new StartSession(
                start, turn.SignAt(start.Evse, start.SignedMessage(turn.State.Network))));
        }
    }

    public static void Meter(Turn turn)
    {
        foreach (Session session in Active(turn))
        {
            MeterReading reading = NextReading(turn, session, isLast: false);
            turn.Send(session.Evse.Company, new ReportMeter(
                reading,
                turn.SignAt(session.Evse, reading.SignedMessage(turn.State.Network)),
                AnyActivity(turn)));
        }
    }

    public static void End(Turn turn)
    {
        foreach (Session session in Active(turn))
        {
            MeterReading last = NextReading(turn, session, isLast: true);
            SessionEnd end = new(
                session.Id, last.Sequence, last.At, last.MeterWh, turn.Dice.Any<EndReason>());
            turn.Send(session.Evse.Company, new EndSession(
                end,
                turn.SignAt(session.Evse, end.SignedMessage(turn.State.Network)),
                turn.State.Edition.HasVouchers ? turn.Dice.Maybe(3, Digest.Zero) : null,
                Activity: AnyActivity(turn)));
        }
    }

    /// <summary>Ends a session as a failed attempt, within or just past the limits.</summary>
    public static void FailAttempt(Turn turn)
    {
        if (!turn.State.Edition.RetriesFailedAttempts)
        {
            return;
        }

        foreach (Session session in Active(turn))
        {
            long ms = turn.Dice.Mostly(
                1_000, LedgerLimits.FailedAttemptMsMax, LedgerLimits.FailedAttemptMsMax + 1);
            long wh = turn.Dice.Mostly(
                0, LedgerLimits.FailedAttemptWh - 1, LedgerLimits.FailedAttemptWh);
            SessionEnd end = new(
                session.Id,
                session.LastSequence + 1,
                new Timestamp(session.LastAt.UnixMs + ms),
                Math.Min(session.LastMeterWh + wh, LedgerLimits.MeterWhMax),
                turn.Dice.Any<EndReason>());
            turn.AdvanceTo(end.At.UnixMs);
            turn.Send(session.Evse.Company, new EndSession(
                end, turn.SignAt(session.Evse, end.SignedMessage(turn.State.Network)),
                FailedAttempt: true));
        }
    }

    public static Activity? AnyActivity(Turn turn) =>
        turn.Dice.OneIn(3) && StationMoves.Allows(turn, edition => edition.CorrectsCharges)
            ? turn.Or(
                turn.Dice.Of(Activity.Unbilled, Activity.Charging, Activity.Parking),
                Activity.Reserved)
            : null;

    private static IEnumerable<Session> Active(Turn turn) => turn.PickOfTrip(
        turn.State.Sessions.Values, each => each.Id.Leg, each => each.State == SessionState.Active);

    /// <summary>Makes the next reading, and advances the clock to it.</summary>
    private static MeterReading NextReading(Turn turn, Session session, bool isLast)
    {
        Dice dice = turn.Dice;
        LegId leg = session.Id.Leg;
        LegRequest request = turn.State.Trips[leg.Trip].Legs[leg.Number - 1].Request;
        long leftMs = Math.Max(1, request.Window.Until.UnixMs - session.LastAt.UnixMs);
        long leftWh = Math.Max(0, request.EnergyWh - session.EnergyWh);
        long ms = isLast
            ? dice.Of(dice.Long(1, leftMs), leftMs, dice.Of(0, 1, leftMs + 1, leftMs + Turn.HourMs))
            : 1 + dice.Long(0, leftMs / 3);
        long wh = dice.Mostly(
            isLast ? dice.Of(leftWh, leftWh / 2) : leftWh / 3,
            0, leftWh + 1, LedgerLimits.EnergyWhMax - session.EnergyWh);
        Timestamp at = new(session.LastAt.UnixMs + ms);
        turn.AdvanceTo(at.UnixMs);
        long aheadMs = LedgerLimits.DeviceAheadMsMax * turn.State.Clock.Factor;
        long meterWh = session.LastMeterWh + turn.Or(wh, -1, LedgerLimits.EnergyWhMax + 1);
        return new MeterReading(
            session.Id,
            session.LastSequence + turn.Or(1, 2),
            turn.Or(at, session.Start.At, turn.In(aheadMs), turn.In(aheadMs + 1)),
            Math.Clamp(meterWh, 0, LedgerLimits.MeterWhMax));
    }
}

using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// A session that fails right after its start costs nothing and does not use up its reservation.
/// The station decides by the same conditions as the ledger.
/// </summary>
public static class FailedAttempts
{
    /// <summary>Returns whether a session can count as a failed attempt.</summary>
    /// <param name="attempt">The session's number within its leg, from 1.</param>
    /// <param name="start">The session's start.</param>
    /// <param name="end">The session's end.</param>
    /// <param name="energyWh">The energy that it delivered.</param>
    /// <param name="window">The reservation window.</param>
    public static bool Allows(
        int attempt, Timestamp start, Timestamp end, long energyWh, TimeWindow window) =>
        attempt <= LedgerLimits.FailedAttemptsMax
        && energyWh < LedgerLimits.FailedAttemptWh
        && end.UnixMs - start.UnixMs <= LedgerLimits.FailedAttemptMsMax
        && end < window.Until;

    /// <summary>
    /// Returns the leg to CONFIRMED if the session qualifies. The session leaves the state without
    /// a CDR, so a leg still has at most one CDR, one flat fee and one price cap.
    /// </summary>
    internal static bool TryUndo(Working state, Session session, EndReason reason)
    {
        SessionId id = session.Id;
        Leg leg = TripRules.FindLeg(state, id.Leg)!;
        if (!state.Edition.RetriesFailedAttempts
            || !state.Members.Contains(session.Home)
            || !state.Members.Contains(leg.Owner)
            || !Allows(
                id.Attempt, session.Start.At, session.LastAt, session.EnergyWh, leg.Request.Window))
        {
            return false;
        }

        Timestamp lapse = Deadlines.Find(state, DeadlineKind.SessionSilence, id.ToString())!.Value;
        Deadlines.Clear(state, DeadlineKind.SessionSilence, id.ToString());
        Deadlines.Set(state, DeadlineKind.LegUnused, id.Leg.ToString(), lapse);
        state.Of(Tables.NewestSessions).Remove(session.Evse);
        PlugRules.Note(state, session);
        state.Sessions.Remove(id);
        state.Of(Tables.Readings).Remove(id);
        TripRules.Replace(state, id.Leg, leg with
        {
            State = LegState.Confirmed,
            Faulted = reason == EndReason.Fault ? true : leg.Faulted,
        });
        state.Emit(new AttemptFailed(id));
        return true;
    }
}

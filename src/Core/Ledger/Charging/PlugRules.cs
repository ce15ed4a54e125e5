using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// One EVSE charges one car at a time (I6), also when cars stay longer than their windows: the
/// newest session of an EVSE tells when the next may begin, and after it has left the state a
/// note does.
/// </summary>
internal static class PlugRules
{
    /// <summary>Why a session may not begin at that time; null when it may.</summary>
    public static Outcome? RefuseOverlap(Working state, SessionStart start)
    {
        if (state.Of(Tables.ChargedUntil).TryGet(start.Evse, out Timestamp until)
            && until > start.At)
        {
            return Outcome.Refused(ReasonCode.PlugWasInUse, until);
        }

        if (!state.Of(Tables.NewestSessions).TryGet(start.Evse, out SessionId newest))
        {
            return null;
        }

        Session before = state.Sessions.Get(newest);
        if (before.State == SessionState.Active)
        {
            return Outcome.Refused(
                ReasonCode.PlugInUse,
                newest.Leg.Number,
                newest.Leg.Trip.Digest.ToShortString());
        }

        return before.LastAt > start.At
            ? Outcome.Refused(ReasonCode.PlugWasInUse, before.LastAt)
            : null;
    }

    /// <summary>Notes what a session says that is about to leave the state.</summary>
    public static void Note(Working state, Session ended)
    {
        WorkingTable<EvseId, Timestamp> table = state.Of(Tables.ChargedUntil);
        if (!table.TryGet(ended.Evse, out Timestamp until) || until < ended.LastAt)
        {
            table.Put(ended.Evse, ended.LastAt);
        }

        Forget(state, ended.Evse);
    }

    /// <summary>Drops the newest session when the note says as much.</summary>
    public static void Forget(Working state, EvseId id)
    {
        if (state.Of(Tables.NewestSessions).TryGet(id, out SessionId newest)
            && IsCovered(state.Of(Tables.ChargedUntil).Rows, state.Sessions.Get(newest)))
        {
            state.Of(Tables.NewestSessions).Remove(id);
        }
    }

    /// <summary>Whether the note of its EVSE says all that the session could.</summary>
    public static bool IsCovered(
        ImmutableSortedDictionary<EvseId, Timestamp> chargedUntil, Session session) =>
        session.State == SessionState.Completed
        && chargedUntil.TryGetValue(session.Evse, out Timestamp until) && until >= session.LastAt;
}

using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Finds the ad hoc sessions of a reservation's holder. Only recent ones are in memory, because the
/// leg's watch stores what they mean. It is safe on any thread.
/// </summary>
internal sealed class HolderIndex(CpoStore store)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<LegId, CpoSession[]> _sessions = [];

    /// <summary>Lists the EVSEs at the location of one, including that one.</summary>
    public static IEnumerable<EvseId> ListNeighbors(HandlerLedger ledger, EvseId id)
    {
        LedgerState state = ledger.State();
        IEnumerable<PutEvse>? location = state.Evses.TryGetValue(id, out Evse? evse)
            ? ledger.Locations(state).ById.GetValueOrDefault(evse.Published.Location)?.Evses
            : null;
        return location?.Select(each => each.Evse) ?? [id];
    }

    public IReadOnlyList<CpoSession> Of(LegId leg)
    {
        lock (_gate)
        {
            return _sessions.GetValueOrDefault(leg, []);
        }
    }

    /// <summary>Adds the stored sessions that may be the holder's, to decide about a fee.</summary>
    public IEnumerable<CpoSession> ListPossible(HandlerLedger ledger, LegId id) =>
        Of(id).Concat(ReadPossible(ledger, id));

    public void Put(CpoSession session)
    {
        if (session.Grant?.InPlaceOf is not { } leg)
        {
            return;
        }

        lock (_gate)
        {
            CpoSession[] known = _sessions.GetValueOrDefault(leg, []);
            _sessions[leg] = [session, .. known.Where(each => each.Id != session.Id)];
            if (_sessions.Count > CpoLimits.HoldersMax)
            {
                _sessions.Remove(_sessions.MinBy(each => each.Value[0].HeardAt).Key);
            }
        }
    }

    private IEnumerable<CpoSession> ReadPossible(HandlerLedger ledger, LegId id)
    {
        LedgerState state = ledger.StateWith(id);
        if (state.FindLeg(id) is not { Request: var request } leg)
        {
            yield break;
        }

        Trip trip = state.Trips[id.Trip];
        long earlyMs = (long)ChargingLimits.HolderEarlyMax.TotalMilliseconds;
        TimeWindow starts = new(new(request.Window.From.UnixMs - earlyMs), request.Window.Until);
        foreach (CpoSession session in ListNeighbors(ledger, request.Evse)
            .SelectMany(each => store.ListStarted(each, starts))
            .Where(each => HolderPolicy.MayBeOfHolder(trip, leg, each)))
        {
            yield return session;
        }
    }
}

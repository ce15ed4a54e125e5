using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Finds the ad hoc sessions of a reservation's holder. Only recent ones are in memory, because the
/// leg's watch stores what they mean. It is safe on any thread.
/// </summary>
internal sealed class HolderIndex
{
    private readonly Lock _gate = new();
    private readonly Dictionary<LegId, CpoSession[]> _sessions = [];

    public IReadOnlyList<CpoSession> Of(LegId leg)
    {
        lock (_gate)
        {
            return _sessions.GetValueOrDefault(leg, []);
        }
    }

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
}

using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Devices.Rows;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Conflicts;

/// <summary>Keeps the <see cref="LegWatch"/> of each leg at a station across restarts.</summary>
internal sealed class LegWatches
{
    private readonly Database _database;
    private readonly LegWatch _first;
    private readonly Dictionary<LegId, LegWatch> _stored;
    private readonly Dictionary<LegId, LegWatch> _watches;

    public LegWatches(Database database, Timestamp now)
    {
        _database = database;
        _first = new LegWatch(database.Write(db => WatchRows.Begin(db, now), sync: false), null);
        _stored = database.Read(WatchRows.Read).ToDictionary();
        _watches = new(_stored);
    }

    public LegWatch this[LegId leg]
    {
        get => _watches.GetValueOrDefault(leg, _first);
        set => _watches[leg] = value;
    }

    /// <summary>Stores all changes in one write, and forgets the legs that are settled.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="mayForget">Returns whether an ended leg needs its watch no more.</param>
    public void Save(LedgerState state, Func<LegId, bool> mayForget)
    {
        List<(LegId Leg, LegWatch? Watch)> changes = [];
        bool decidesFee = false;
        foreach ((LegId id, LegWatch watch) in _watches)
        {
            LegWatch stored = _stored.GetValueOrDefault(id, _first);
            Leg? leg = state.FindLeg(id);
            if (leg is { State: LegState.Confirmed } && watch.DiffersFrom(stored, leg))
            {
                decidesFee |= (watch.Denied, watch.Excuse) != (stored.Denied, stored.Excuse);
                changes.Add((id, _stored[id] = watch));
            }
            else if (!IsOpen(leg) && (IsAtBackend(state, leg) || mayForget(id))
                && state.Time >= watch.UsableAt)
            {
                // The time matters after a restore, when the ledger can be behind the watches.
                _watches.Remove(id);
                changes.AddRange(_stored.Remove(id) ? [(id, null)] : []);
            }
        }

        if (changes.Count > 0)
        {
            // A lost time only makes the outage of a power cut seem longer.
            _database.Write(
                db => changes.Sum(each => WatchRows.Save(db, each.Leg, each.Watch)),
                sync: decidesFee);
        }
    }

    private static bool IsOpen(Leg? leg) =>
        leg?.State is LegState.Held or LegState.Accepted or LegState.Confirmed or LegState.Charging;

    /// <summary>The OCPI bridge has its own watch of such a leg.</summary>
    private static bool IsAtBackend(LedgerState state, Leg? leg) => leg is not null
        && state.Evses.GetValueOrDefault(leg.Request.Evse)?.Published.IsAtBackend == true;
}

using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo.Reservations;

/// <summary>
/// Keeps the <see cref="LegWatch"/> of each leg across restarts. The table station_watches has
/// those of backends too. Its row without a leg has the time at which this company first watched
/// stations, so that the time before that does not count as an outage. Thread-safe.
/// </summary>
internal sealed class LegWatches
{
    private readonly Lock _gate = new();
    private readonly Wakeup _wakeup = new();
    private readonly HashSet<LegId> _unsaved = [];
    private readonly Database _database;
    private readonly HandlerLedger _ledger;
    private readonly Timestamp _since;
    private readonly Dictionary<LegId, LegWatch> _stored;
    private readonly Dictionary<LegId, LegWatch> _watches;

    public LegWatches(Database database, HandlerLedger ledger)
    {
        (_database, _ledger) = (database, ledger);
        _since = new(database.Write(
            db =>
            {
                db.Execute(
                    "INSERT OR IGNORE INTO station_watches VALUES ('', ?1, NULL, NULL)",
                    ledger.Now().UnixMs);
                return db.Number("SELECT usable_at FROM station_watches WHERE leg = ''");
            },
            sync: false));
        _stored = database.Read(db => Read(db));
        _watches = new(_stored);
    }

    /// <summary>A change that decides about a fee is saved in the background.</summary>
    public LegWatch this[LegId id]
    {
        get
        {
            lock (_gate)
            {
                return _watches.GetValueOrDefault(id) ?? Begin(id);
            }
        }

        set
        {
            lock (_gate)
            {
                _watches[id] = value;
                LedgerState state = _ledger.State();

                // A backend's leg is stored before its window too, because a fee needs a watch.
                if (state.FindLeg(id) is { State: LegState.Confirmed } leg
                    && (value.DiffersFrom(StoredOf(id), leg)
                        || (!_stored.ContainsKey(id) && StartOf(leg) == default
                            && NoShowPolicy.HasFee(state, state.Trips[id.Trip], leg))))
                {
                    _unsaved.Add(id);
                    _wakeup.Set();
                }
            }
        }
    }

    /// <summary>Reads a table of watches, or only the watch of one leg.</summary>
    public static Dictionary<LegId, LegWatch> Read(
        SqliteConnection db, string table = "station_watches", LegId? leg = null) => db.Select(
        $"SELECT leg, usable_at, denied, moved_for FROM {table} "
            + (leg is null ? "WHERE leg <> ?1" : "WHERE leg = ?1"),
        row => (LegId.Parse(row.GetString(0)), new LegWatch(
            new Timestamp(row.GetInt64(1)), (BreakReason?)row.NumberOrNull(2),
            LegWatch.ReadExcuse(row.NumberOrNull(3)))),
        $"{leg}").ToDictionary();

    /// <summary>Returns the stored watch of a fee's leg. A watch that began after its reservation
    /// is no evidence, because it takes all earlier time for usable.</summary>
    public LegWatch? Find(NoShowFee fee) =>
        StartOf(fee.Leg) <= new[] { fee.Leg.Request.Window.From, fee.Trip.ProposedAt }.Max()
            ? _database.Read(db => Read(db, leg: fee.Booked.Leg)).Values.FirstOrDefault()
            : null;

    /// <summary>Stores watches from another file, except those of legs that have one.</summary>
    public void Import(Dictionary<LegId, LegWatch> watches)
    {
        lock (_gate)
        {
            _unsaved.UnionWith([.. watches.Keys.Where(id => _watches.TryAdd(id, watches[id]))]);
            Save(mustSync: true);
        }
    }

    /// <summary>Stores all changes in one write.</summary>
    public void Save(bool mustSync = false)
    {
        lock (_gate)
        {
            if (_unsaved.Count == 0)
            {
                return;
            }

            // A lost time only makes the outage of a power cut seem longer.
            bool decidesFee = _unsaved.Any(id => StoredOf(id) is var old
                && (old.Denied, old.Excuse) != (_watches[id].Denied, _watches[id].Excuse));
            _database.Write(db => _unsaved.Sum(id => Write(db, id)), sync: mustSync || decidesFee);
            _unsaved.ToList().ForEach(id => _stored[id] = _watches[id]);
            _unsaved.Clear();
        }
    }

    /// <summary>Deletes the watches of ended legs.</summary>
    /// <param name="mayForget">Returns whether a leg's fee needs its watch no more.</param>
    public void Prune(Func<LegId, LegWatch, bool> mayForget)
    {
        LedgerState state = _ledger.State();
        KeyValuePair<LegId, LegWatch>[] ended;
        lock (_gate)
        {
            // The time matters after a restore, when the ledger can be behind the watches.
            ended = [.. _watches.Where(each => state.Time >= each.Value.UsableAt
                && state.FindLeg(each.Key)?.State is not (LegState.Held or LegState.Accepted
                    or LegState.Confirmed or LegState.Charging))];
        }

        List<LegId> settled = [.. ended.Where(x => mayForget(x.Key, x.Value)).Select(x => x.Key)];
        lock (_gate)
        {
            settled.ForEach(id => _watches.Remove(id));
            _unsaved.ExceptWith(settled);
            if (settled.FindAll(_stored.Remove) is { Count: > 0 } rows)
            {
                _database.Write(db => rows.Sum(id => Write(db, id)), sync: false);
            }
        }
    }

    public Worker CreateWorker(Func<LegId, LegWatch, bool> mayForget) => new("leg watches", () =>
    {
        Save();
        Prune(mayForget);
        return Due.In(CpoLimits.WatchesPrunedEvery);
    })
    {
        Wakeup = _wakeup,
    };

    private LegWatch StoredOf(LegId id) => _stored.GetValueOrDefault(id) ?? Begin(id);

    private LegWatch Begin(LegId id) => new(StartOf(_ledger.State().FindLeg(id)), null);

    /// <summary>Backends have had watches from their first reservation on.</summary>
    private Timestamp StartOf(Leg? leg) => leg is not null
        && _ledger.State().Evses.GetValueOrDefault(leg.Request.Evse)?.Published.IsAtBackend == true
            ? default
            : _since;

    private int Write(SqliteConnection db, LegId id) => _watches.GetValueOrDefault(id) is { } watch
        ? db.Execute(
            "INSERT INTO station_watches VALUES (?1, ?2, ?3, ?4) "
            + "ON CONFLICT DO UPDATE SET usable_at = ?2, denied = ?3, moved_for = ?4",
            $"{id}", watch.UsableAt.UnixMs, CardTables.OrNull((int?)watch.Denied),
            CardTables.OrNull(watch.Excuse == LegExcuse.None ? null : (int?)watch.Excuse))
        : db.Execute("DELETE FROM station_watches WHERE leg = ?1", $"{id}");
}

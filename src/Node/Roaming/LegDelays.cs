using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming;

/// <summary>Tells a CPO when the driver of one of its legs will arrive.</summary>
/// <param name="Leg">The leg.</param>
/// <param name="Arrival">The ledger time of the arrival.</param>
/// <param name="IsLost">Whether the CPO has freed the EVSE too early, and must credit the fee.
/// </param>
internal sealed record DelayCall(LegId Leg, Timestamp Arrival, bool IsLost)
{
    public static Codec<DelayCall> Codec { get; } = RecordCodec<DelayCall>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "arrival", x => x.Arrival, Timestamp.Codec)
        .Field(3, "isLost", x => x.IsLost, Codecs.Bool);

    public static PeerCall<DelayCall, OrderResult> Call { get; } =
        new(17, Codec, OrderResult.Codec);
}

/// <summary>
/// Stores the arrivals that late drivers have reported. As eMSP it repeats each one until the CPO's
/// node has stored it too. The latest arrival counts, so the order of calls does not matter.
/// It also records the own drivers' legs that a CPO has freed. Thread-safe.
/// </summary>
internal sealed class LegDelays
{
    public const string Migration = """
        CREATE TABLE leg_delays (
            leg TEXT PRIMARY KEY, arrival_ms INTEGER NOT NULL,
            replaced_by TEXT) WITHOUT ROWID, STRICT;
        """;

    private static readonly Backoff s_retry = new(CpoLimits.RetryMin, CpoLimits.RetryMax);

    private readonly ConcurrentDictionary<LegId, Timestamp> _arrivals;
    private readonly ConcurrentDictionary<LegId, DelayCall> _untold = [];

    // The value is true if the leg was freed despite a reported delay.
    private readonly ConcurrentDictionary<LegId, bool> _freed = [];
    private readonly Wakeup _wakeup = new();
    private readonly Database _database;
    private readonly HandlerLedger _ledger;
    private readonly IPeerCalls _calls;
    private readonly Func<LedgerState, LegId, Task<bool>> _tryCredit;
    private readonly Func<TripId, IEnumerable<ProgressBody>> _sessionsOf;
    private int _failures;

    public LegDelays(
        Database database, HandlerLedger ledger, IPeerCalls calls,
        Func<LedgerState, LegId, Task<bool>> tryCredit,
        Func<TripId, IEnumerable<ProgressBody>> sessionsOf)
    {
        (_database, _ledger, _calls, _tryCredit) = (database, ledger, calls, tryCredit);
        _sessionsOf = sessionsOf;
        _arrivals = new(database.Read(db => db.Select(
            "SELECT leg, arrival_ms FROM leg_delays",
            row => KeyValuePair.Create(
                LegId.Parse(row.GetString(0)), new Timestamp(row.GetInt64(1))))));
        calls.Handle(DelayCall.Call, (emsp, call, _) => ReceiveAsync(emsp, call));
    }

    /// <summary>Raised when a new block shows that a CPO has freed an own driver's leg.</summary>
    public event Action<LegId, LedgerState>? Freed;

    public Timestamp? Find(LegId id) => _arrivals.TryGetValue(id, out Timestamp at) ? at : null;

    /// <summary>Returns whether a CPO has freed the EVSE of a driver who was still expected.
    /// </summary>
    public bool IsLost(LegId id) => _freed.GetValueOrDefault(id);

    /// <summary>Returns whether a CPO has freed a leg that its driver had not canceled.</summary>
    public bool IsFreed(LegId id) => _freed.ContainsKey(id);

    /// <summary>Returns whether a leg is freed, and no other trip has taken its place.</summary>
    public bool NeedsReplacement(LegId id) => IsFreed(id) && !_database.Read(db => db.Select(
        "SELECT replaced_by FROM leg_delays WHERE leg = ?1 AND replaced_by IS NOT NULL",
        row => new TripId(Digest.Parse(row.GetString(0))), $"{id}")).Any(trip =>
            _ledger.Archive.TryInclude(_ledger.State(), trip)?.Trips.GetValueOrDefault(trip)?.State
                is not (null or TripState.Refused or TripState.Expired));

    /// <summary>Stores which trip replaces a freed leg, because the ledger does not know that.
    /// </summary>
    public void Replace(LegId id, TripId by) => _database.Write(db => db.Execute(
        "UPDATE leg_delays SET replaced_by = ?2 WHERE leg = ?1", $"{id}", $"{by.Digest}"));

    /// <summary>Stores the arrivals of an own driver. They are on disk when it returns.</summary>
    public void Report(IEnumerable<(LegId Leg, Timestamp Arrival)> arrivals)
    {
        LedgerState state = _ledger.State();
        (LegId Leg, Timestamp Arrival)[] news = [.. arrivals.Where(x =>
            !(Find(x.Leg) >= x.Arrival) && DelayPolicy.IsDelay(state, x.Leg, x.Arrival))];
        if (news.Length > 0)
        {
            _database.Write(db => news.Sum(each => Save(db, each.Leg, each.Arrival)));
            Array.ForEach(news, each => Tell(each.Leg));
        }
    }

    /// <summary>Takes up a state whose blocks were not seen. Returns the lost legs.</summary>
    public List<LegId> Start(LedgerState state)
    {
        // Without its block, only the fee tells a freed leg from a canceled one.
        foreach (BrokenLeg fee in state.Of(Tables.BrokenLegs).Values
            .Where(x => x.Home == _ledger.Self && !_arrivals.ContainsKey(x.Leg)))
        {
            NoteIfFreed(state, fee.Leg, fee.At);
        }

        return [.. _arrivals.Keys.Where(
            id => Check(_ledger.Archive.TryInclude(state, id.Trip) ?? state, id) && IsLost(id))];
    }

    /// <summary>Takes the effects of each block in order.</summary>
    public void On(Effect effect, LedgerState after)
    {
        // Once the CPO has freed a canceled leg, only this effect shows that the driver gave it up.
        if (effect is LegGivenUp { Leg: var canceled } && _arrivals.ContainsKey(canceled))
        {
            Forget([canceled]);
        }
        else if (effect is LegEnded { Leg: var id })
        {
            NoteIfFreed(after, id, after.Time);
            if (Check(after, id))
            {
                Freed?.Invoke(id, after);
            }
        }
    }

    public Worker CreateWorker() => new("reported delays", StepAsync) { Wakeup = _wakeup };

    /// <summary>Without a reported delay, the driver was expected at the start of the window.
    /// </summary>
    private void NoteIfFreed(LedgerState state, LegId id, Timestamp at)
    {
        if (state.FindLeg(id) is not { } leg || leg.GivenUpAt != at || !WasFreed(state, id)
            || (Find(id) is { } arrival && DelayPolicy.WasFreedEarly(state, id, arrival)))
        {
            return;
        }

        if (HasCharged(state, id.Trip, leg))
        {
            Forget([id]);
        }
        else
        {
            _database.Write(db => Save(db, id, leg.Request.Window.From));
        }
    }

    /// <summary>A CPO also frees the leg of a driver who charges at another EVSE there.</summary>
    private bool HasCharged(LedgerState state, TripId trip, Leg leg) => _sessionsOf(trip).Any(x =>
        x.At >= LegReports.StartWindow(state.Rules, leg).From
        && x.EnergyWh >= LedgerLimits.FailedAttemptWh
        && state.Evses.GetValueOrDefault(x.Evse)?.Published.Location
            == state.Evses[leg.Request.Evse].Published.Location);

    private bool WasFreed(LedgerState state, LegId id) => state.Trips[id.Trip].Home == _ledger.Self
        && DelayPolicy.WasFreedEarly(state, id, state.FindLeg(id)!.Request.Window.Until);

    private bool Check(LedgerState state, LegId id)
    {
        if (Find(id) is not { } arrival || state.FindLeg(id) is not { } leg
            || state.Trips[id.Trip].Home != _ledger.Self)
        {
            return false;
        }

        bool isLost = DelayPolicy.WasFreedEarly(state, id, arrival);
        bool isNews = WasFreed(state, id) && _freed.TryAdd(id, isLost);
        if (isLost ? isNews : leg.State == LegState.Confirmed)
        {
            Tell(id);
        }

        return IsFreed(id);
    }

    private void Tell(LegId id)
    {
        if (Find(id) is { } arrival)
        {
            _untold[id] = new DelayCall(id, arrival, IsLost(id));
            _wakeup.Set();
        }
    }

    private async Task<Due> StepAsync(CancellationToken ct)
    {
        Timestamp oldest = _ledger.Now().Plus(-CpoLimits.DelayKept);
        Forget([.. _arrivals.Where(each => each.Value < oldest).Select(each => each.Key)]);
        foreach (DelayCall[] batch in _untold.Values.Chunk(CpoLimits.CallsMax))
        {
            await Task.WhenAll(batch.Select(call => SendAsync(call, ct)));
        }

        _failures = _untold.IsEmpty ? 0 : _failures + 1;
        return Due.In(_untold.IsEmpty ? CpoLimits.PruneInterval : s_retry.After(_failures));
    }

    private async Task SendAsync(DelayCall call, CancellationToken ct)
    {
        if (_ledger.Archive.TryInclude(_ledger.State(), call.Leg.Trip) is not { } state)
        {
            return;
        }

        Leg? leg = state.FindLeg(call.Leg);
        bool isOwed = leg is not null && leg.Owner != _ledger.Self
            && (call.IsLost || _ledger.Now() < leg.Request.Window.Until);
        if (!isOwed || await _calls.CallAsync(
            leg!.Owner, DelayCall.Call, call, CpoLimits.CallTimeout, ct) is { Code: ReplyCode.Ok })
        {
            _untold.TryRemove(KeyValuePair.Create(call.Leg, call));
        }
    }

    private async Task<OrderResult> ReceiveAsync(CompanyId emsp, DelayCall call)
    {
        LegId id = call.Leg;
        LedgerState state = _ledger.Archive.TryInclude(_ledger.State(), id.Trip) ?? _ledger.State();
        OrderResult later = OrderResult.Rejected(ReplyCode.Busy, $"{id} is not known yet");
        if (state.FindLeg(id) is not { } leg || leg.Owner != _ledger.Self
            || state.Trips[id.Trip].Home != emsp
            || call.Arrival.UnixMs > _ledger.Now().UnixMs + state.Rules.HorizonMs)
        {
            return later;
        }

        if (call.IsLost)
        {
            bool isSettled = leg.State == LegState.Unused
                && (!DelayPolicy.WasFreedEarly(state, id, call.Arrival)
                    || await _tryCredit(state, id));
            return isSettled ? OrderResult.Done : later;
        }

        if (call.Arrival > leg.Request.Window.From && !(Find(id) >= call.Arrival))
        {
            await _database.WriteAsync(db => Save(db, id, call.Arrival));
        }

        return OrderResult.Done;
    }

    private int Save(SqliteConnection db, LegId id, Timestamp arrival)
    {
        _database.AfterSync(
            () => _arrivals.AddOrUpdate(id, arrival, (_, old) => old > arrival ? old : arrival));
        return db.Execute(
            "INSERT INTO leg_delays VALUES (?1, ?2, NULL) "
            + "ON CONFLICT DO UPDATE SET arrival_ms = max(arrival_ms, ?2)",
            $"{id}", arrival.UnixMs);
    }

    private void Forget(LegId[] legs)
    {
        if (legs.Length > 0)
        {
            _database.Write(
                db => legs.Sum(id => db.Execute("DELETE FROM leg_delays WHERE leg = ?1", $"{id}")));
        }

        foreach (LegId id in legs)
        {
            _arrivals.TryRemove(id, out _);
            _untold.TryRemove(id, out _);
            _freed.TryRemove(id, out _);
        }
    }
}

using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Gathers the evidence for each stored no-show fee, lets <see cref="NoShowPolicy"/> decide, and
/// has the fee credited if it is not due. Thread-safe.
/// </summary>
internal sealed class FeeJudge
{
    private readonly NodeStore _database;
    private readonly HandlerLedger _ledger;
    private readonly CpoOptions _options;
    private readonly Func<NoShowFee, LegWatch?> _findWatch;
    private readonly EarlierFees _earlier;
    private readonly FeeFollower _follower;
    private readonly FeeCredits _credits;
    private readonly Wakeup _wakeup = new();

    public FeeJudge(
        NodeStore database, HandlerLedger ledger, TimeProvider wall, CpoOptions options,
        Func<NoShowFee, LegWatch?> findWatch)
    {
        (_database, _ledger, _options, _findWatch) = (database, ledger, options, findWatch);
        _earlier = new(database, ledger.Self);
        _follower = new(database, ledger, wall, options.Store, _earlier, _wakeup.Set);
        _credits = new(ledger, options.Store, wall, options.FindBalance);
    }

    public void AddWorkers(Supervisor tasks)
    {
        Backoff retry = new(CpoLimits.RetryMin, CpoLimits.RetryMax);
        LedgerFollower blocks = _follower.Blocks;
        tasks.Add(Worker.Loop("fee feed", blocks.RunAsync, blocks.CheckCaughtUp, retry));
        tasks.Add(new Worker("fee decisions", StepAsync) { Wakeup = _wakeup, Retry = retry });
        tasks.Add(_credits.CreateWorker());
    }

    public IEnumerable<HealthFinding> CheckHealth() =>
        _credits.CheckHealth().Concat(_follower.CheckHealth());

    /// <summary>Returns whether an ended leg has no fee, or its row has taken over the watch.
    /// </summary>
    public bool MayForget(LegId leg, LegWatch watch)
    {
        if (_ledger.Archive.TryInclude(_ledger.State(), leg.Trip) is not { } state)
        {
            return false;
        }

        bool isOnLedger = state.FindLeg(leg) is not null;
        if (isOnLedger && !_follower.IsOwnFee(state.Of(Tables.BrokenLegs).GetValueOrDefault(leg)))
        {
            return true;
        }

        // After a restore, the ledger can be behind the watches.
        bool hasAllRows = !isOnLedger && state.Time >= watch.UsableAt
            && _follower.Blocks.CheckCaughtUp() && !_follower.HasGap;
        return !_database.Read(db => FeeRows.NeedsWatch(db, leg)) ?? hasAllRows;
    }

    /// <summary>Credits the fees that a late session disproves.</summary>
    public async Task ReviewAsync(CpoSession session)
    {
        if (!NoShowPolicy.MayBeLate(session))
        {
            return;
        }

        HistoryView history = new(_ledger.State(), _database.History);
        foreach (NoShowFee fee in _database.Read(x => FeeRows.ListNear(x, history.State, session)))
        {
            if (FindNews(history, fee, [session]) is { } reason && IsOwed(fee))
            {
                await SaveAsync(fee, isOpen: false, reason);
            }
        }
    }

    /// <summary>Credits the fee of a leg that was freed while its driver was still expected.
    /// Returns false while the fee has no row.</summary>
    public async Task<bool> TryCreditDelayAsync(LedgerState state, LegId leg)
    {
        if (_database.Read(db => FeeRows.Find(db, leg)) is not { } fee)
        {
            return !_follower.IsOwnFee(state.Of(Tables.BrokenLegs).GetValueOrDefault(leg));
        }

        await (IsOwed(fee) ? SaveAsync(fee, false, CreditReason.Delayed) : Task.CompletedTask);
        return true;
    }

    private static List<(Trip Trip, Leg Leg)> ListLater(HistoryView history, NoShowFee fee) =>
        NoShowPolicy.ListLaterStops(history.State, fee, id => history.Trip(id)?.Trip);

    /// <summary>Returns the reason that only some sessions give, or null.</summary>
    private static CreditReason? FindNews(
        HistoryView history, NoShowFee fee, List<CpoSession> sessions)
    {
        List<(Trip, Leg)> later = ListLater(history, fee);
        CreditReason? reason = NoShowPolicy.Decide(history.State, fee, later, sessions);
        return reason == NoShowPolicy.Decide(history.State, fee, later, []) ? null : reason;
    }

    private async Task<Due> StepAsync(CancellationToken ct)
    {
        if (_follower.Place is not { } place)
        {
            return Due.WhenWoken;
        }

        await _follower.ReadSkippedAsync(ct);
        bool[] decided = await Task.WhenAll(
            _database.Read(FeeRows.ListOpen).Select(fee => TryDecideAsync(fee, place, ct)));
        return _follower.HasGap || decided.Contains(false)
            ? Due.In(CpoLimits.RetryMax)
            : Due.WhenWoken;
    }

    private async Task<bool> TryDecideAsync(NoShowFee stored, FeePlace place, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        HistoryView history = new(_ledger.State(), _database.History);
        LedgerState state = history.State;
        NoShowFee fee = stored with { Watch = stored.Watch ?? _findWatch(stored) };
        bool? isChecked = fee.Watch is null ? _earlier.WasChecked(history, place, fee) : false;
        if (isChecked is null || state.Time < fee.Booked.At)
        {
            return false;
        }

        List<(Trip Trip, Leg Leg)> later = ListLater(history, fee);
        Leg[] legs = [fee.Leg, .. later.Select(each => each.Leg)];
        List<CpoSession> sessions = ListSessions(state, legs);
        CreditReason? reason;
        bool isOpen = false;
        if (isChecked.Value)
        {
            // Only the sessions that were not compared with it can still disprove it.
            Timestamp since = _earlier.HasPendingChecks ? default : place.Since;
            fee = fee with { Watch = new LegWatch(fee.Booked.At, null) };
            reason = FindNews(history, fee, sessions.FindAll(
                x => NoShowPolicy.MayBeLate(x) && state.Clock.ToLedger(x.HeardAt) > since));
        }
        else
        {
            reason = NoShowPolicy.Decide(state, fee, later, sessions);
            isOpen = reason is null && legs.Any(IsAwaited);
        }

        if (!isOpen || stored.Watch is null)
        {
            await SaveAsync(fee, isOpen, reason is not null && IsOwed(fee) ? reason : null);
        }

        return !isOpen;
    }

    /// <summary>Returns whether the driver can still come for a leg or its replacement.</summary>
    private bool IsAwaited(Leg leg) => leg.State == LegState.Confirmed
        || (leg.ReplacedBy is { } by && _ledger.Lacks(new LegId(by, 1)));

    private bool IsOwed(NoShowFee fee) => _options.FindBalance(fee.Booked.Leg)?.Amount != 0;

    /// <summary>Reads the sessions at the location of some legs that may be their holder's.
    /// </summary>
    private List<CpoSession> ListSessions(LedgerState state, Leg[] legs)
    {
        EvseId reserved = legs[0].Request.Evse;
        IEnumerable<PutEvse>? location = state.Evses.TryGetValue(reserved, out Evse? evse)
            ? _ledger.Locations(state).ById.GetValueOrDefault(evse.Published.Location)?.Evses
            : null;
        long earlyMs = (long)ChargingLimits.HolderEarlyMax.TotalMilliseconds;
        TimeWindow starts = new(
            new(legs.Min(each => each.Request.Window.From.UnixMs) - earlyMs),
            legs.Max(each => each.Request.Window.Until));
        return
        [
            .. (location ?? []).Select(each => each.Evse).Union([reserved])
                .SelectMany(each => _options.Store.ListStarted(each, starts)),
        ];
    }

    /// <summary>The credit is queued first, so a crash cannot leave a reason without it.</summary>
    private Task SaveAsync(NoShowFee fee, bool isOpen, CreditReason? reason) => Task.WhenAll(
        reason is null ? Task.CompletedTask : _credits.AddAsync(fee.Booked),
        _options.Store.EnqueueAsync(db => FeeRows.Save(db, fee, isOpen, reason)));
}

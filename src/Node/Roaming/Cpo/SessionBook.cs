using System.Threading.Channels;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// The current version of every session. Open sessions are in memory, and the others are read from
/// the database. Changes are applied one at a time, and are on disk before anything acts on them.
/// The exceptions are a reading that a gateway or the OCPI bridge has already synced, and the note
/// that the end of a backend's session was sent.
/// </summary>
internal sealed class SessionBook
{
    private readonly Lock _gate = new();
    private readonly Dictionary<Digest, Entry> _open = [];
    private readonly Dictionary<Digest, Entry> _byGrant = [];
    private readonly Dictionary<(CompanyId, Currency), long> _unbilled = [];
    private readonly Dictionary<(CompanyId, Currency), long> _standing = [];
    private readonly Dictionary<EvseId, int> _running = [];
    private readonly Dictionary<EvseId, HashSet<Digest>> _openAt = [];
    private readonly Channel<Digest> _opened = Channel.CreateUnbounded<Digest>();
    private readonly CpoStore _store;
    private readonly ILogger _logger;

    public SessionBook(CpoStore store, ReviewIndex reviews, ILogger logger)
    {
        (_store, Reviews, _logger) = (store, reviews, logger);
        store.ReadOpen().ForEach(each => Put(each, Task.CompletedTask));
        store.ListInReview().ForEach(id => reviews.Put(store.Find(id)!));

        // A metric is exported only after its first measurement.
        CpoMetrics.InReview(0);
    }

    /// <summary>Sessions that were loaded into memory. Each needs one worker.</summary>
    public ChannelReader<Digest> Opened => _opened.Reader;

    public ReviewIndex Reviews { get; }

    public HolderIndex Holders { get; } = new();

    public List<CpoSession> ListOpen()
    {
        lock (_gate)
        {
            return [.. _open.Values.Select(each => each.Session)];
        }
    }

    /// <summary>Returns whether a new session fits. One EVSE cannot take the room of all.</summary>
    public bool HasRoomFor(ReportRequest report)
    {
        lock (_gate)
        {
            return _open.Count < CpoLimits.OpenSessionsMax
                && (report.Reason is not null
                    || _running.GetValueOrDefault(report.Evse) < CpoLimits.RunningPerEvseMax);
        }
    }

    /// <summary>Returns what an eMSP may come to owe for sessions that have no CDR yet.</summary>
    public Money UnbilledOf(CompanyId home, Currency currency)
    {
        lock (_gate)
        {
            return new Money(_unbilled.GetValueOrDefault((home, currency)), currency);
        }
    }

    /// <summary>Returns how much of an eMSP's standing total unreported sessions may take.
    /// </summary>
    public long StandingClaimsOf(CompanyId home, Currency currency)
    {
        lock (_gate)
        {
            return _standing.GetValueOrDefault((home, currency));
        }
    }

    /// <summary>Finds the session that has used an authorization.</summary>
    public CpoSession? FindByGrant(Digest grant)
    {
        lock (_gate)
        {
            return _byGrant.GetValueOrDefault(grant)?.Session ?? _store.FindByGrant(grant);
        }
    }

    /// <summary>Lists an EVSE's open sessions, and the last ones that started before a time.
    /// </summary>
    public List<CpoSession> ListAt(EvseId evse, Timestamp before)
    {
        lock (_gate)
        {
            return
            [
                .. (_openAt.GetValueOrDefault(evse) ?? []).Select(id => _open[id].Session),
                .. _store.ListBefore(evse, before).Where(each => !_open.ContainsKey(each.Id)),
            ];
        }
    }

    public Neighbors NeighborsOf(CpoSession session, int clockFactor) =>
        new(() => ListAt(session.Report.Evse, session.Period.Until), clockFactor);

    /// <summary>Lists a session's neighbors, including those that were written off.</summary>
    public IEnumerable<CpoSession> ListWithWrittenOff(CpoSession session)
    {
        (EvseId evse, Timestamp until) = (session.Report.Evse, session.Period.Until);
        Timestamp from = new(session.Start.UnixMs - VoucherLimits.SessionMsMax);
        SessionFilter filter = new(CpoState.WrittenOff, Evse: evse, From: from, Until: until);
        return ListAt(evse, until).UnionBy(
            _store.List(filter, long.MaxValue, CpoLimits.PageMax).Select(each => each.Session),
            each => each.Id);
    }

    /// <summary>Lists an EVSE's open sessions, and the newest ones that are held.</summary>
    public List<Digest> ListOpenOrHeldAt(EvseId evse)
    {
        lock (_gate)
        {
            return
            [
                .. _store.List(new(CpoState.Held, Evse: evse), long.MaxValue, CpoLimits.PageMax)
                    .Select(each => each.Session.Id)
                    .Union(_openAt.GetValueOrDefault(evse) ?? []),
            ];
        }
    }

    /// <summary>Changes or creates a session, and returns it once it is durable.</summary>
    /// <param name="id">The session.</param>
    /// <param name="change">Gets null for a new session. Returns null to change nothing. It runs
    /// under the book's lock.</param>
    public async Task<CpoSession?> UpdateAsync(Digest id, Func<CpoSession?, CpoSession?> change)
    {
        CpoSession? result;
        Task saved;
        lock (_gate)
        {
            Entry? entry = _open.GetValueOrDefault(id);
            CpoSession? before = entry?.Session ?? _store.Find(id);
            (result, saved) = (before, entry?.Saved ?? Task.CompletedTask);
            if (change(before) is { } after)
            {
                bool isPostponed = entry is not null && saved.IsCompletedSuccessfully
                    && (IsCopiedProgress(entry.Session, after) || IsSentEnd(entry.Session, after))
                    && _store.TrySaveLater(after);
                (result, saved) = (after, isPostponed ? saved : _store.SaveAsync(after));
                Put(after, saved);
                Reviews.Put(after);
                Announce(before, after);
            }
        }

        await saved;
        return result;
    }

    public bool IsUnsaved(Digest id) => _store.FindUnsaved(id) is not null;

    /// <summary>Writes sessions whose progress was postponed. It wakes no worker.</summary>
    public Task SaveAsync(Digest[] ids)
    {
        lock (_gate)
        {
            Entry[] entries = [.. ids.Select(_open.GetValueOrDefault).OfType<Entry>()];
            Task saved = _store.SaveAsync(Array.ConvertAll(entries, each => each.Session));
            Array.ForEach(entries, each => _open[each.Session.Id] = each with { Saved = saved });
            return saved;
        }
    }

    /// <summary>Applies an event to a session that exists. Only a change is written.</summary>
    /// <param name="id">The session.</param>
    /// <param name="findEvent">Returns the event, or null. It runs under the book's lock.</param>
    public Task<CpoSession?> ApplyAsync(Digest id, Func<CpoSession, CpoEvent?> findEvent) =>
        UpdateAsync(id, now => now is not null && findEvent(now) is { } happened
            && now.Apply(happened) is var next && !ReferenceEquals(next, now)
                ? next
                : null);

    /// <summary>Gets a stored session, and a task that ends at its next change if it is open.
    /// </summary>
    public async Task<(CpoSession Session, Task Changed)> WatchAsync(Digest id)
    {
        Entry entry;
        lock (_gate)
        {
            entry = _open.GetValueOrDefault(id) ?? new(_store.Find(id)!, Task.CompletedTask, new());
        }

        await entry.Saved;
        return (entry.Session, entry.Changed.Task);
    }

    /// <summary>For its worker: drops a session from memory, unless it has changed.</summary>
    public bool TryClose(CpoSession session)
    {
        lock (_gate)
        {
            if (!ReferenceEquals(_open[session.Id].Session, session))
            {
                return false;
            }

            _open.Remove(session.Id);
            _openAt[session.Report.Evse].Remove(session.Id);
            if (session.Grant is { } grant)
            {
                _byGrant.Remove(grant.Id);
            }

            return true;
        }
    }

    /// <summary>Takes this book's sessions out of the process's gauge.</summary>
    public void Stop()
    {
        lock (_gate)
        {
            Reviews.Clear();
        }
    }

    /// <summary>Returns whether only the readings have changed, and their source repeats them after
    /// a crash.</summary>
    private static bool IsCopiedProgress(CpoSession before, CpoSession after)
    {
        if (before is not { State: CpoState.Charging, Report.Reason: null }
            || before is { Report.Gateway: not true, Backend: null })
        {
            return false;
        }

        ReportRequest report = before.Report with
        {
            Readings = after.Report.Readings,
            PowerW = after.Report.PowerW,
            SocPermille = after.Report.SocPermille,
        };

        // The times whose order is unknown grow with the readings.
        (CdrTerms? known, CdrTerms? terms) = (before.Backend?.Terms, after.Backend?.Terms);
        bool hasSameClock = (known?.ClockDoubtMs ?? 0) == (terms?.ClockDoubtMs ?? 0);
        CpoSession copy = before with
        {
            Report = report,
            HeardAt = after.HeardAt,
            Cost = after.Cost,
            Backend = before.Backend is { } backend ? backend with { Terms = terms } : null,
        };

        // The first energy prevents a no-show fee, which may be due right after a restart.
        return before.HasCharged == after.HasCharged && hasSameClock && after == copy;
    }

    /// <summary>
    /// Returns whether only the end was sent, which is repeated after a crash. The amount cannot
    /// depend on the response, because the eMSP's own voucher covers the cost.
    /// </summary>
    private static bool IsSentEnd(CpoSession before, CpoSession after) =>
        before is { State: CpoState.Reporting, Backend: not null, Decided: null, IsEndSent: false }
        && before is { Voucher.Standing: null }
        && before.CappedCost == before.Cost
        && after == before with { IsEndSent = true };

    private void Put(CpoSession session, Task saved)
    {
        Entry entry = new(session, saved, new(TaskCreationOptions.RunContinuationsAsynchronously));
        Entry? before = _open.GetValueOrDefault(session.Id);
        _open[session.Id] = entry;
        if (before?.Session.Grant is { } earlier)
        {
            _byGrant.Remove(earlier.Id);
        }

        if (session.Grant is { } grant)
        {
            _byGrant[grant.Id] = entry;
        }

        Holders.Put(session);
        Count(session, 1);
        if (before is null)
        {
            _openAt.TryAdd(session.Report.Evse, []);
            _openAt[session.Report.Evse].Add(session.Id);
            _opened.Writer.TryWrite(session.Id);
            return;
        }

        Count(before.Session, -1);
        before.Changed.SetResult();
    }

    private void Count(CpoSession session, int sign)
    {
        if (session is { State: CpoState.Charging, Report: { Reason: null, Evse: var evse } })
        {
            _running[evse] = _running.GetValueOrDefault(evse) + sign;
        }

        if (StandingPolicy.ClaimOf(session) is > 0 and var claim)
        {
            (CompanyId, Currency) key =
                (session.Grant!.Home, session.Grant.Standing!.Limit.Currency);
            _standing[key] = _standing.GetValueOrDefault(key) + (sign * claim);
        }

        if (session is { State: CpoState.Charging or CpoState.Reporting, Cdr: null }
            and { Home: { } home, Cost: { } cost })
        {
            _unbilled[(home, cost.Currency)] =
                _unbilled.GetValueOrDefault((home, cost.Currency)) + (sign * cost.Amount);
        }
    }

    private void Announce(CpoSession? before, CpoSession after)
    {
        string name = after.Id.ToShortString();
        if (before?.State != after.State)
        {
            CpoMetrics.Entered(after.State);
            CpoMetrics.LogState(_logger, name, after.Report.Evse, after.State);
        }

        if (after.Cdr is { } cdr && before?.Cdr != cdr)
        {
            CpoMetrics.LogCdr(_logger, name, cdr);
        }

        if (after.Stop is { } stop && before?.Stop is null && after.Report.Reason is null)
        {
            CpoMetrics.LogStop(_logger, name, stop);
        }

        if ((before?.Hold, before?.EmspWait) == (after.Hold, after.EmspWait))
        {
            return;
        }

        if (after.Review is { } why)
        {
            CpoMetrics.LogReview(_logger, name, after.Report.Evse, OrderResult.Brief(why));
        }
    }

    private sealed record Entry(CpoSession Session, Task Saved, TaskCompletionSource Changed);
}

using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Keeps the feed's rows equal to the ledger, the details and the statuses. It compares everything
/// once after a start, so a crash or skipped blocks lose nothing. Then it follows the changes.
/// </summary>
internal sealed class FeedUpdater
{
    private readonly OcpiContext _context;
    private readonly IPeerCalls _calls;
    private readonly FeedPusher _pusher;
    private readonly Func<TariffId, bool> _isBackendTariff;
    private readonly Wakeup _wakeup = new();
    private readonly FeedQueue _queue;
    private readonly ConcurrentDictionary<CompanyId, Member> _members = [];
    private volatile LedgerState _state;
    private int _mustCompareAll = 1;
    private long? _purgedAt;

    /// <param name="context">The bridge.</param>
    /// <param name="calls">Calls to the other members.</param>
    /// <param name="pusher">Marks changed objects.</param>
    /// <param name="only">The only company whose objects are needed; null for all.</param>
    /// <param name="isBackendTariff">Whether one of the company's backends publishes a tariff.
    /// </param>
    public FeedUpdater(
        OcpiContext context, IPeerCalls calls, FeedPusher pusher, CompanyId? only,
        Func<TariffId, bool> isBackendTariff)
    {
        (_context, _calls, _pusher, _isBackendTariff) = (context, calls, pusher, isBackendTariff);
        _queue = new FeedQueue(only, _wakeup);
        _state = context.Ledger.State();
    }

    /// <summary>Runs until it is canceled.</summary>
    /// <param name="filled">Called whenever no location or tariff is waiting.</param>
    /// <param name="ct">Cancels it.</param>
    public async Task RunAsync(Action filled, CancellationToken ct)
    {
        LedgerFollower follower = new(_context.Ledger, Reset, Apply);
        try
        {
            await Task.WhenAll(
                _context.Work.RunLoopAsync(
                    "feed blocks", follower.RunAsync, follower.CheckCaughtUp, ct),
                _context.Work.RunAsync("feed updates", StepAsync, _wakeup, ct));
        }
        finally
        {
            foreach (CompanyId company in _members.Keys)
            {
                await StopReadingAsync(company);
            }
        }

        async Task<Due> StepAsync(CancellationToken stop)
        {
            try
            {
                return await WriteAsync(filled, stop);
            }
            catch
            {
                // The batch that failed is no longer in the queue.
                CompareAllSoon();
                throw;
            }
        }
    }

    private void Reset(LedgerState state)
    {
        _state = state;
        CompareAllSoon();
    }

    private void Apply(AppliedBlock block)
    {
        // The state comes first, so that no object is updated from an older one.
        LedgerState before = _state;
        _state = block.After;
        foreach (SignedTransaction each in block.Transactions.OfType<SignedTransaction>())
        {
            _queue.Add(each.Content.Body);
        }

        if (before.Members != block.After.Members || before.Clock != block.After.Clock)
        {
            CompareAllSoon();
        }
    }

    private void CompareAllSoon()
    {
        Volatile.Write(ref _mustCompareAll, 1);
        _wakeup.Set();
    }

    private async Task<Due> WriteAsync(Action filled, CancellationToken ct)
    {
        if (Interlocked.Exchange(ref _mustCompareAll, 0) == 1)
        {
            await ReadMembersAsync(ct);
            QueueAll();
        }

        if (_purgedAt is not { } at
            || _context.Clock.GetElapsedTime(at) >= FeedLimits.PurgeInterval)
        {
            await _context.Database.WriteAsync(Purge);
            _purgedAt = _context.Clock.GetTimestamp();
        }

        FeedBatch? batch = _queue.Take();
        if (batch is not ({ Tariffs.Count: > 0 } or { Locations.Count: > 0 }))
        {
            filled();
        }

        if (batch is null)
        {
            return Due.In(FeedLimits.PurgeInterval);
        }

        await _context.Database.WriteAsync(db => Write(db, batch));
        return Due.Now;
    }

    private void Write(SqliteConnection db, FeedBatch batch)
    {
        FeedWriter writer = new(
            db, _context, _state, _pusher,
            evse => _members.GetValueOrDefault(evse.Company)?.Reader.StatusOf(evse));
        batch.Tariffs.ForEach(id => writer.UpdateTariff(id, _isBackendTariff(id)));
        batch.Locations.ForEach(each => writer.UpdateLocation(each.Id, each.Evses));
        batch.Statuses.ForEach(writer.UpdateStatus);

        // A status often arrives before its EVSE is on the ledger.
        foreach (EvseId evse in batch.Locations.SelectMany(each => each.Evses))
        {
            _members.GetValueOrDefault(evse.Company)?.Reader.ShareName(evse);
        }
    }

    /// <summary>Starts and stops the readers, so that each member has one.</summary>
    private async Task ReadMembersAsync(CancellationToken ct)
    {
        LedgerState state = _state;
        foreach (CompanyId former in _members.Keys.Where(each => !state.Members.ContainsKey(each)))
        {
            await StopReadingAsync(former);
        }

        foreach (CompanyId former in state.Parties.Keys
            .Where(each => each != _context.Ledger.Self && !state.Members.ContainsKey(each)))
        {
            await _context.Database.WriteAsync(db =>
                db.Execute("DELETE FROM feed_details WHERE company = ?1", former.Value));
        }

        foreach (CompanyId company in
            state.Members.Keys.Where(each => _queue.Covers(each) && !_members.ContainsKey(each)))
        {
            Member member = _members[company] = new(new(company, _context, _calls, _queue), new());
            member.Work.Start(member.Reader.RunAsync, ct);
        }

        // Otherwise each location would be sent twice: first with defaults, then with its details.
        await Task.WhenAll(_members.Values.Select(each => each.Reader.Started))
            .WaitAsync(FeedLimits.StartWaitMax, _context.Clock, ct)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task StopReadingAsync(CompanyId company)
    {
        if (_members.TryRemove(company, out Member? member))
        {
            await member.Work.StopAsync();
        }
    }

    private void QueueAll()
    {
        LedgerState state = _state;
        (List<TariffId> tariffs, List<LocationId> locations) = _context.Database.Read(db => (
            db.Select("SELECT ledger_id FROM feed_tariffs", x => TariffId.Parse(x.GetString(0))),
            db.Select(
                "SELECT ledger_id FROM feed_locations", x => LocationId.Parse(x.GetString(0)))));
        tariffs.AddRange(state.TariffHashes.Keys);
        tariffs.ForEach(_queue.Add);
        locations.ForEach(_queue.Add);
        foreach (Evse evse in state.Evses.Values)
        {
            _queue.Add(evse.Published);
        }
    }

    /// <summary>Deletes EVSEs that were removed long ago, and locations without EVSEs.</summary>
    private void Purge(SqliteConnection db)
    {
        foreach (long location in db.Select(
            "DELETE FROM feed_evses WHERE status = 'REMOVED' AND updated < ?1 RETURNING location",
            row => row.GetInt64(0),
            (_context.Clock.GetUtcNow() - FeedLimits.RemovedRetention).ToUnixTimeSeconds())
            .Distinct().Where(each => FeedRows.EvsesAt(db, each).Count == 0))
        {
            FeedPusher.Forget(db, FeedRows.FindLocation(db, location)!.Id);
            db.Execute("DELETE FROM feed_locations WHERE number = ?1", location);
        }
    }

    private sealed record Member(MemberReader Reader, ChildWork Work);
}

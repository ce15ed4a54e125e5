using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>Keeps one member's statuses and location details current, and queues what changed.
/// </summary>
internal sealed class MemberReader(
    CompanyId member, OcpiContext context, IPeerCalls calls, FeedQueue queue)
{
    private static readonly TimeSpan s_pause =
        TimeSpan.FromSeconds(2.0 / FeedLimits.CallsPerSecondMax);

    private readonly Lock _gate = new();
    private readonly Wakeup _wakeup = new();
    private readonly TaskCompletionSource _started = Signal.New();

    // While the member's list is read from the beginning, the statuses of the list before it.
    private Dictionary<string, EvseStatus>? _earlier;
    private Dictionary<string, EvseStatus> _statuses = [];
    private FeedPosition _position = new(0, 0, 0);
    private long _repliedAt = context.Clock.GetTimestamp();
    private bool _isKnown;
    private bool _hasExpired;

    /// <summary>Completes when everything has been read once, or a call has failed.</summary>
    public Task Started => _started.Task;

    /// <summary>Returns null after a start, until the member replies or is overdue. Thread-safe.
    /// </summary>
    public EvseStatus? StatusOf(EvseId evse)
    {
        lock (_gate)
        {
            if (_statuses.TryGetValue(evse.Name, out EvseStatus status)
                || _earlier?.TryGetValue(evse.Name, out status) == true)
            {
                return status;
            }

            return _isKnown ? EvseStatus.Unknown : null;
        }
    }

    /// <summary>Keeps the ledger's string of an EVSE's name in place of a copy. Thread-safe.
    /// </summary>
    public void ShareName(EvseId evse)
    {
        lock (_gate)
        {
            if (_statuses.Remove(evse.Name, out EvseStatus status))
            {
                _statuses[evse.Name] = status;
            }
        }
    }

    public Task RunAsync(CancellationToken ct) => context.Work.RunAsync(
        $"statuses of {member}",
        async stop => Due.In(await ReadAsync(stop) ? s_pause : FeedLimits.RetryInterval),
        _wakeup, ct);

    /// <summary>Reads the next changes. Returns false if a call failed.</summary>
    private async Task<bool> ReadAsync(CancellationToken ct)
    {
        Task<FeedChanges?> call = calls.CallAsync(
            member, FeedCalls.Changes, _position, FeedLimits.CallTimeout, ct);
        if (Started.IsCompleted)
        {
            // The member holds the call until something changes, and this worker is idle meanwhile.
            await _wakeup.WaitAsync(Due.When(call), context.Clock, ct);
        }

        FeedChanges? changes = await call;
        if (changes is null)
        {
            ExpireIfOverdue();
            _started.TrySetResult();
            return false;
        }

        (_repliedAt, _hasExpired) = (context.Clock.GetTimestamp(), false);
        Apply(changes);

        // Details that could not be fetched are listed again, but do not hold up the statuses.
        _position = changes.Next with
        {
            Detail = changes.Next.Epoch == _position.Epoch ? _position.Detail : 0,
        };
        bool isFetched = await FetchAsync([.. changes.Details], ct);
        _position = isFetched ? changes.Next : _position;
        if (!isFetched || !changes.HasMore)
        {
            _started.TrySetResult();
        }

        return isFetched;
    }

    private void Apply(FeedChanges changes)
    {
        lock (_gate)
        {
            LedgerState state = context.Ledger.State();
            if (changes.Next.Epoch != _position.Epoch)
            {
                (_earlier, _statuses) = (_earlier ?? _statuses, []);
            }

            foreach (StatusChange change in changes.Statuses)
            {
                if (_statuses.Count >= LedgerLimits.EvsesPerMemberMax
                    && !_statuses.ContainsKey(change.Evse))
                {
                    continue;
                }

                // An EVSE that is not on the ledger yet gets its status when it is published.
                EvseId? known =
                    state.Evses.GetValueOrDefault(new(member, change.Evse))?.Published.Evse;
                _statuses[known?.Name ?? change.Evse] = change.Status;
                if (known is { } evse)
                {
                    queue.AddStatus(evse);
                }
            }

            if (_earlier is not null && changes.Statuses.Length < FeedLimits.ChangesPerCallMax)
            {
                CompleteList_NeedsLock();
            }
        }
    }

    private void ExpireIfOverdue()
    {
        if (_hasExpired || context.Clock.GetElapsedTime(_repliedAt) < FeedLimits.StatusValidity)
        {
            return;
        }

        (_hasExpired, _position) = (true, new FeedPosition(0, 0, 0));
        lock (_gate)
        {
            _statuses = [];
            CompleteList_NeedsLock();
        }
    }

    /// <summary>The EVSEs that the member has not listed become UNKNOWN.</summary>
    private void CompleteList_NeedsLock()
    {
        (_earlier, _isKnown) = (null, true);
        foreach (EvseId evse in context.Ledger.State().Evses.Keys
            .Where(each => each.Company == member && !_statuses.ContainsKey(each.Name)))
        {
            queue.AddStatus(evse);
        }
    }

    private async Task<bool> FetchAsync(List<DetailChange> changes, CancellationToken ct)
    {
        if (member == context.Ledger.Self || changes.Count == 0)
        {
            changes.ForEach(each => queue.Add(IdOf(each)));
            return true;
        }

        changes = context.Database.Read(
            db => changes.FindAll(each => SiteDetails.HashOf(db, IdOf(each)) != each.Hash));
        await StoreAsync(
            [.. changes.Where(each => each.Hash == SiteDetails.Removed).Select(IdOf)], []);
        changes.RemoveAll(each => each.Hash == SiteDetails.Removed);
        for (int done = 0; done < changes.Count;)
        {
            LocationId[] wanted =
                [.. changes.Skip(done).Take(FeedLimits.DetailsPerCallMax).Select(IdOf)];
            await _wakeup.WaitAsync(done == 0 ? Due.Now : Due.In(s_pause), context.Clock, ct);
            if (await calls.CallAsync(
                member, FeedCalls.Details, new DetailRequest([.. wanted.Select(each => each.Name)]),
                FeedLimits.CallTimeout, ct) is not { } reply)
            {
                return false;
            }

            int count = Math.Min(wanted.Length, reply.Details.Length);
            await StoreAsync(wanted[..count], [.. reply.Details.Select(Clean)]);
            done += count;
        }

        return true;
    }

    private LocationId IdOf(DetailChange change) => new(member, change.Location);

    private static (long Hash, string Json) Clean(byte[] received)
    {
        string json = DetailFields.Clean(OcpiJson.Parse(received)).ToJsonString();
        return (SiteDetails.Hash(received), json.Length <= FeedLimits.DetailBytesMax ? json : "{}");
    }

    /// <summary>Replaces the details of locations, or deletes them if there are none.</summary>
    private async Task StoreAsync(LocationId[] locations, (long Hash, string Json)[] details)
    {
        if (locations.Length == 0)
        {
            return;
        }

        await context.Database.WriteAsync(db => Store(db, locations, details));
        Array.ForEach(locations, queue.Add);
    }

    private void Store(
        SqliteConnection db, LocationId[] locations, (long Hash, string Json)[] details)
    {
        Array.ForEach(locations, each => SiteDetails.Delete(db, each));
        (long count, long bytes) = SiteDetails.Measure(db, member);
        foreach ((LocationId id, (long hash, string json)) in locations.Zip(details))
        {
            bytes += json.Length;
            if (++count <= LedgerLimits.LocationsPerMemberMax
                && bytes <= FeedLimits.MemberDetailBytesMax)
            {
                SiteDetails.Store(db, id, hash, json);
            }
        }
    }
}

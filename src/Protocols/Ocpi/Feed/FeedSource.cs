using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Serves the company's statuses and location details to the members that have an eMSP backend. It
/// runs on every node, even with OCPI off, and works only while a call waits. Thread-safe.
/// </summary>
internal sealed class FeedSource
{
    private readonly Lock _gate = new();
    private readonly OwnStatuses _statuses;
    private readonly ConcurrentDictionary<CompanyId, TokenBucket> _rates = [];
    private readonly long _epoch =
        (BitConverter.ToInt64(RandomNumberGenerator.GetBytes(sizeof(long))) & long.MaxValue) | 1;

    private readonly HandlerLedger _ledger;
    private readonly ReadStations _stations;
    private readonly Database? _database;
    private Task? _check;
    private long _checkedAt;
    private long _fullyCheckedAt;

    private FeedSource(HandlerLedger ledger, ReadStations stations, Database? database) =>
        (_ledger, _stations, _database, _statuses) = (ledger, stations, database, new(ledger.Self));

    /// <summary>Starts to handle the calls, in place of any earlier source. The database with the
    /// details is null while OCPI is off.</summary>
    public static void Serve(
        HandlerLedger ledger, IPeerCalls calls, ReadStations stations, Database? database)
    {
        FeedSource source = new(ledger, stations, database);
        calls.Handle(FeedCalls.Changes, source.WaitForChangesAsync);
        calls.Handle(
            FeedCalls.Details, (from, request, _) => Task.FromResult(source.Read(from, request)));
    }

    private async Task<FeedChanges> WaitForChangesAsync(
        CompanyId from, FeedPosition known, CancellationToken ct)
    {
        Admit(from);
        bool isFirst = known.Epoch != _epoch;
        FeedPosition position = isFirst ? new FeedPosition(_epoch, 0, 0) : known;
        long begun = _ledger.Wall.GetTimestamp();
        while (true)
        {
            await CheckAsync().WaitAsync(ct);
            FeedChanges changes = ChangesAfter(position);
            if (isFirst || changes.Next != position
                || _ledger.Wall.GetElapsedTime(begun) >= FeedLimits.WaitMax)
            {
                return changes;
            }

            await Task.Delay(FeedLimits.CheckInterval, _ledger.Wall, ct);
        }
    }

    private FeedChanges ChangesAfter(FeedPosition position)
    {
        List<(long Number, StatusChange Change)> statuses;
        lock (_gate)
        {
            statuses = _statuses.ChangesAfter(position.Status);
        }

        List<(long Number, DetailChange Change)> details = _database?.Read(
            db => SiteDetails.ChangesOf(db, _ledger.Self, position.Detail)) ?? [];
        return new FeedChanges(
            new FeedPosition(
                _epoch,
                statuses.Count > 0 ? statuses[^1].Number : position.Status,
                details.Count > 0 ? details[^1].Number : position.Detail),
            [.. statuses.Select(each => each.Change)],
            [.. details.Select(each => each.Change)],
            Math.Max(statuses.Count, details.Count) == FeedLimits.ChangesPerCallMax);
    }

    private DetailReply Read(CompanyId from, DetailRequest request)
    {
        Admit(from);
        List<byte[]> details = [];
        long room = CallLimits.CallBytesMax - (2 * FeedLimits.DetailBytesMax);
        foreach (string name in request.Locations.TakeWhile(_ => room > 0))
        {
            LocationId id = new(_ledger.Self, name);
            details.Add(
                Encoding.UTF8.GetBytes(_database?.Read(db => SiteDetails.Find(db, id)) ?? "{}"));
            room -= details[^1].Length;
        }

        return new DetailReply([.. details]);
    }

    // A canceled handler fails the call without a log line.
    private void Admit(CompanyId from)
    {
        TokenBucket rate = _rates.GetOrAdd(
            from,
            _ => new(FeedLimits.CallsPerSecondMax, FeedLimits.CallsPerSecondMax, _ledger.Wall));
        if (!rate.TryTake())
        {
            throw new OperationCanceledException();
        }
    }

    /// <summary>All waiting calls share one check in each interval.</summary>
    private Task CheckAsync()
    {
        lock (_gate)
        {
            if (_check is null || (_check.IsCompleted
                && _ledger.Wall.GetElapsedTime(_checkedAt) >= FeedLimits.CheckInterval * 0.9))
            {
                _checkedAt = _ledger.Wall.GetTimestamp();
                _check = Task.Run(UpdateAsync);
            }

            return _check;
        }
    }

    private async Task UpdateAsync()
    {
        IReadOnlyList<StationShown> stations = await _stations(CancellationToken.None);
        LedgerState state = _ledger.State();
        lock (_gate)
        {
            bool isFull =
                _ledger.Wall.GetElapsedTime(_fullyCheckedAt) >= FeedLimits.FullCheckInterval;
            _fullyCheckedAt = isFull ? _checkedAt : _fullyCheckedAt;
            _statuses.Update(stations, state, _ledger.Now(), isFull);
        }
    }
}

using System.Collections.Concurrent;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Storage.Outages;

/// <summary>The uptime of the EVSEs that were offered in a time range.</summary>
/// <param name="Evses">The uptime of each EVSE.</param>
/// <param name="Companies">Its sums.</param>
internal sealed record UptimeFigures(
    IReadOnlyDictionary<EvseId, EvseUptime> Evses, UptimeAnswer[] Companies);

/// <summary>Computes and caches the uptime of all EVSEs. Any thread may call it.</summary>
/// <param name="outages">The observed outages; null to count only the published ones.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class UptimeReport(OutageLog? outages, TimeProvider wall)
{
    private readonly Lock _computing = new();
    private readonly ConcurrentDictionary<int, Entry> _cached = [];

    /// <summary>Returns the uptime in the last days.</summary>
    public UptimeFigures Read(HistoryView history, int days)
    {
        // The worker renews a large result. Without one, a reader does so later.
        Entry found = Find(days, lifetimes: 2) ?? Renew(history, days);
        found.ReadAt = wall.GetTimestamp();
        return found.Figures;
    }

    /// <summary>Creates the worker that computes large results, so that no reader waits.</summary>
    /// <param name="history">Returns the current history.</param>
    /// <param name="usual">The ranges in days that it computes before anyone asks.</param>
    public Worker CreateWorker(Func<HistoryView> history, params int[] usual) => Worker.Every(
        "uptime", OutageLimits.CheckPeriod,
        stop => Task.Run(() => RenewLarge(history(), usual), stop),
        new Backoff(OutageLimits.CheckPeriod, OutageLimits.UptimeCachedFor));

    private void RenewLarge(HistoryView history, int[] usual)
    {
        IEnumerable<int> ranges = _cached.Where(each => each.Value.IsLarge).Select(x => x.Key);
        bool isFirst =
            _cached.IsEmpty && history.State.Evses.Count > OutageLimits.LiveUptimeRowsMax;
        foreach (int days in isFirst ? usual : [.. ranges])
        {
            Renew(history, days);
        }
    }

    private Entry? Find(int days, int lifetimes)
    {
        // An empty result is cheap, and a new network must not wait for its first figure.
        if (_cached.GetValueOrDefault(days) is not { Figures.Evses.Count: > 0 } found)
        {
            return null;
        }

        TimeSpan age = wall.GetElapsedTime(found.At);
        bool isCurrent = found.IsLarge
            ? age <= OutageLimits.UptimeCachedPerRow * found.Rows * lifetimes
            : age <= OutageLimits.UptimeCachedFor && found.Version == (outages?.Version ?? 0);
        return isCurrent ? found : null;
    }

    private Entry Renew(HistoryView history, int days)
    {
        lock (_computing)
        {
            if (Find(days, lifetimes: 1) is { } renewed)
            {
                return renewed;
            }

            Entry made = Compute(history, days);
            made.ReadAt = _cached.GetValueOrDefault(days)?.ReadAt ?? made.At;
            _cached[days] = made;
            if (_cached.Count > OutageLimits.UptimeRangesMax)
            {
                _cached.TryRemove(_cached.MinBy(each => each.Value.ReadAt));
            }

            return made;
        }
    }

    private Entry Compute(HistoryView history, int days)
    {
        // Outages go on while no block is decided.
        Timestamp now = new(Math.Max(
            history.State.Time.UnixMs,
            history.State.Clock.ToLedger(new(wall.GetUtcNow().ToUnixTimeMilliseconds())).UnixMs));
        Timestamp from = new(Math.Max(0, now.UnixMs - (days * DayRows.DayMs)));
        int version = outages?.Version ?? 0;
        long rows = 0;
        Dictionary<EvseId, EvseUptime> evses = [];
        for (string? last = ""; last is { } after;)
        {
            (List<OfferChange> offers, last) = history.Read(
                db => DayRows.ReadOffers(db, from, after, HistoryLimits.UptimeEvsesMax));
            rows += offers.Count;
            foreach ((EvseId id, EvseUptime time) in Uptime.ByEvse(offers, ReadOutages, from, now))
            {
                evses[id] = time;
            }
        }

        return new Entry(new(evses, Uptime.ByCompany(evses)), rows, wall.GetTimestamp(), version);

        List<Outage> ReadOutages(EvseId evse)
        {
            List<Outage> found = outages?.Read(evse, from) ?? [];
            rows += found.Count;
            return found;
        }
    }

    private sealed record Entry(UptimeFigures Figures, long Rows, long At, int Version)
    {
        public long ReadAt { get; set; }

        public bool IsLarge => Rows > OutageLimits.LiveUptimeRowsMax;
    }
}

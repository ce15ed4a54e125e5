using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Storage.Outages;

/// <summary>Computes and caches the uptime of all EVSEs. Any thread may call it.</summary>
/// <param name="outages">The observed outages; null to count only the published ones.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class UptimeReport(OutageLog? outages, TimeProvider wall)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<int, Dictionary<EvseId, EvseUptime>> _cached = [];
    private (long At, int Version) _cachedSince;

    /// <summary>Returns the uptime of each EVSE that was offered in the last days.</summary>
    public IReadOnlyDictionary<EvseId, EvseUptime> ByEvse(HistoryView history, int days)
    {
        lock (_gate)
        {
            int version = outages?.Version ?? 0;
            if (version != _cachedSince.Version
                || wall.GetElapsedTime(_cachedSince.At) > OutageLimits.UptimeCachedFor)
            {
                _cached.Clear();
                _cachedSince = (wall.GetTimestamp(), version);
            }

            // An empty result is cheap, and a new network must not wait for its first figure.
            if (_cached.GetValueOrDefault(days) is not { Count: > 0 } found)
            {
                _cached[days] = found = Compute(history, days);
            }

            return found;
        }
    }

    private Dictionary<EvseId, EvseUptime> Compute(HistoryView history, int days)
    {
        // Outages go on while no block is decided.
        Timestamp now = new(Math.Max(
            history.State.Time.UnixMs,
            history.State.Clock.ToLedger(new(wall.GetUtcNow().ToUnixTimeMilliseconds())).UnixMs));
        Timestamp from = new(Math.Max(0, now.UnixMs - (days * DayRows.DayMs)));
        return Uptime.ByEvse(
            history.Read(connection => DayRows.ReadOffers(connection, from)),
            outages?.Read(from) ?? [],
            from,
            now);
    }
}

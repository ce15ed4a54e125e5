using System.Collections.Immutable;
using Tomada.Replication;

namespace Tomada.Node.Chain.Outlooks;

/// <summary>
/// The signed forecasts of the last round, for followers. The cursor is the time of arrival in
/// microseconds, so it stays useful across a restart and behind a load balancer. Thread-safe.
/// </summary>
internal sealed class RecentForecasts(TimeProvider wall)
{
    /// <summary>The most bytes that are kept. Above it, the oldest forecasts are dropped.</summary>
    private const int BytesMax = 16 * 1024 * 1024;

    private static readonly long s_keptMicros =
        (long)(OutlookExchange.TellPeriod * 1.2).TotalMicroseconds;

    private readonly Queue<(long Cursor, SignedOutlook Forecast)> _all = [];
    private long _newest;
    private long _bytes;

    public void Add(SignedOutlook forecast)
    {
        lock (_all)
        {
            _newest = Math.Max(_newest + 1, wall.GetUtcNow().ToUnixTimeMilliseconds() * 1000);
            _all.Enqueue((_newest, forecast));
            _bytes += forecast.Content.Length;
            while (_bytes > BytesMax || _all.Peek().Cursor < _newest - s_keptMicros)
            {
                _bytes -= _all.Dequeue().Forecast.Content.Length;
            }
        }
    }

    /// <summary>Returns the oldest forecasts after a cursor, and the next cursor.</summary>
    public (long Cursor, ImmutableArray<SignedOutlook> Forecasts) After(long cursor, int max)
    {
        lock (_all)
        {
            (long Cursor, SignedOutlook Forecast)[] next =
                [.. _all.Where(each => each.Cursor > cursor).Take(max)];
            return (
                next is [.., var last] ? last.Cursor : _newest,
                [.. next.Select(each => each.Forecast)]);
        }
    }
}

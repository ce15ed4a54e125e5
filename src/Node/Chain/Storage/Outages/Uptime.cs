using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Storage.Outages;

/// <summary>The time that an EVSE was offered, and how much of that time it was down.</summary>
internal readonly record struct EvseUptime(long OfferedMs, long OutageMs);

/// <summary>
/// Computes uptime as 23 CFR 680.116(b) defines it. An EVSE is down while its CPO publishes it as
/// out of service, and while its charging station is offline or reports a fault.
/// </summary>
internal static class Uptime
{
    /// <summary>An EVSE must be up for more than this share of the time.</summary>
    private const int TargetPermille = 970;

    public const int YearDays = 365;

    /// <summary>Returns the uptime of each EVSE that was offered in a time range.</summary>
    /// <param name="offers">The published availability, in order for each EVSE.</param>
    /// <param name="outages">Returns an EVSE's observed outages, in order and without overlap.
    /// </param>
    /// <param name="from">The start of the range.</param>
    /// <param name="until">The end of the range.</param>
    public static Dictionary<EvseId, EvseUptime> ByEvse(
        IEnumerable<OfferChange> offers, Func<EvseId, List<Outage>> outages, Timestamp from,
        Timestamp until)
    {
        return offers.GroupBy(each => each.Evse)
            .Select(evse => (evse.Key, Time: Sum(
                Offered(evse, from.UnixMs, until.UnixMs), [.. outages(evse.Key)])))
            .Where(each => each.Time.OfferedMs > 0)
            .ToDictionary(each => each.Key, each => each.Time);
    }

    public static UptimeAnswer[] ByCompany(IReadOnlyDictionary<EvseId, EvseUptime> evses) =>
    [
        .. evses.GroupBy(each => each.Key.Company, each => each.Value)
            .OrderBy(each => each.Key)
            .Select(company => new UptimeAnswer(
                company.Key,
                company.Count(),
                company.Sum(each => each.OfferedMs),
                company.Sum(each => each.OutageMs),
                company.Count(MissesTarget))),
    ];

    private static bool MissesTarget(EvseUptime time) =>
        (time.OfferedMs - time.OutageMs) * 1_000 <= time.OfferedMs * TargetPermille;

    private static EvseUptime Sum(
        IEnumerable<(long From, long Until, bool IsAvailable)> spans, Outage[] outages)
    {
        (long offeredMs, long outageMs, int first) = (0, 0, 0);
        foreach ((long from, long until, bool isAvailable) in spans)
        {
            offeredMs += until - from;
            if (!isAvailable)
            {
                outageMs += until - from;
                continue;
            }

            while (first < outages.Length && outages[first].UntilMs <= from)
            {
                first++;
            }

            for (int i = first; i < outages.Length && outages[i].FromMs < until; i++)
            {
                outageMs += Math.Min(outages[i].UntilMs, until) - Math.Max(outages[i].FromMs, from);
            }
        }

        return new EvseUptime(offeredMs, outageMs);
    }

    private static IEnumerable<(long From, long Until, bool IsAvailable)> Offered(
        IEnumerable<OfferChange> changes, long fromMs, long untilMs)
    {
        OfferChange? last = null;
        foreach (OfferChange change in changes.Append(new(default, new(untilMs), null)))
        {
            if (last is { } before)
            {
                // An offer can expire, but a published outage lasts until the next change.
                bool isAvailable = before.Said == Availability.Available;
                long start = Math.Max(before.At.UnixMs, fromMs);
                long end = Math.Min(
                    Math.Min(change.At.UnixMs, untilMs),
                    isAvailable ? before.Until.UnixMs : long.MaxValue);
                if (start < end)
                {
                    yield return (start, end, isAvailable);
                }
            }

            // Before its first offer, an EVSE is under construction and does not count.
            last = change.Said is null || (last is null && change.Said != Availability.Available)
                ? null
                : change;
        }
    }
}

using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Network;

/// <summary>
/// Uptime as 23 CFR 680.116(b) reckons it: the year's minutes without the outages, over the year's
/// minutes; for an EVSE that is younger than a year, over its own time.
/// </summary>
internal static class Uptime
{
    /// <summary>Of the time, in permille, that an EVSE should be up.</summary>
    private const int TargetPermille = 970;

    public const long YearMs = 365 * DayRows.DayMs;

    /// <param name="offers">What owners said, each EVSE's words together and in order.</param>
    /// <param name="now">Where the year ends.</param>
    public static UptimeAnswer[] Of(IEnumerable<OfferChange> offers, Timestamp now) =>
    [
        .. offers.GroupBy(each => each.Evse)
            .Select(evse => (evse.Key.Company, Time: TimeOf(evse, now.UnixMs - YearMs, now.UnixMs)))
            .Where(each => each.Time.OfferedMs > 0)
            .GroupBy(each => each.Company, each => each.Time)
            .OrderBy(each => each.Key)
            .Select(company => new UptimeAnswer(
                company.Key,
                company.Count(),
                company.Sum(each => each.OfferedMs),
                company.Sum(each => each.OutageMs),
                company.Count(IsBelowTarget))),
    ];

    private static bool IsBelowTarget((long OfferedMs, long OutageMs) time) =>
        (time.OfferedMs - time.OutageMs) * 1_000 < time.OfferedMs * TargetPermille;

    private static (long OfferedMs, long OutageMs) TimeOf(
        IEnumerable<OfferChange> words, long fromMs, long untilMs)
    {
        (long offeredMs, long outageMs) = (0, 0);
        OfferChange? last = null;
        foreach (OfferChange word in words.Append(new OfferChange(default, new(untilMs), null)))
        {
            if (last is { } before)
            {
                // An offer that ran out says nothing of what came then; an outage ends by a word.
                long endMs = before.Said == Availability.Available
                    ? Math.Min(word.At.UnixMs, before.Until.UnixMs)
                    : word.At.UnixMs;
                long timeMs = Math.Max(
                    0, Math.Min(endMs, untilMs) - Math.Max(before.At.UnixMs, fromMs));
                offeredMs += timeMs;
                outageMs += before.Said == Availability.Available ? 0 : timeMs;
            }

            // Until it is offered for the first time an EVSE is being built, not broken.
            last = word.Said is null || (last is null && word.Said != Availability.Available)
                ? null
                : word;
        }

        return (offeredMs, outageMs);
    }
}

using System.Collections.Immutable;
using System.Text;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Chooses the locations to plan with when there are too many. The planner's work grows with the
/// square of their number, while a long trip needs only a few in each area.
/// </summary>
public static class SiteSelection
{
    /// <summary>
    /// Takes the best location of every area, then the second best, and so on. A faster connector
    /// is better, and then more EVSEs. A hash breaks ties, so that no company's ID is preferred.
    /// </summary>
    /// <returns>The chosen locations, in the order of their IDs.</returns>
    public static ImmutableArray<ChargingSite> Choose(IReadOnlyList<ChargingSite> sites, int count)
    {
        // Areas grow until each can have a location, so that no region stays empty.
        int side = RoutingLimits.SiteAreaMicrodegrees;
        while (side < 360_000_000 && sites.DistinctBy(AreaOf).Skip(count).Any())
        {
            side += side / 4;
        }

        Dictionary<(int, int), int> taken = [];
        List<(ChargingSite Site, int Rank)> ranked = [];
        foreach (ChargingSite site in sites.OrderByDescending(PowerOf)
            .ThenByDescending(each => each.Evses.Length)
            .ThenBy(each => Digest.Of(Encoding.UTF8.GetBytes(each.Id.ToString()))))
        {
            ranked.Add((site, taken[AreaOf(site)] = taken.GetValueOrDefault(AreaOf(site)) + 1));
        }

        return
        [
            .. ranked.OrderBy(each => each.Rank).Take(count).Select(each => each.Site)
                .OrderBy(each => each.Id),
        ];

        (int, int) AreaOf(ChargingSite site) => (
            (site.At.LatitudeMicrodegrees + 90_000_000) / side,
            (site.At.LongitudeMicrodegrees + 180_000_000) / side);
    }

    private static int PowerOf(ChargingSite site) => site.Evses
        .SelectMany(evse => evse.Connectors).Select(each => each.PowerMaxW).DefaultIfEmpty().Max();
}

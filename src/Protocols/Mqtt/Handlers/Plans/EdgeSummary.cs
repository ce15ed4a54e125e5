using System.Collections.Immutable;
using Tomada.DeviceApi;

namespace Tomada.Node.Handlers.Plans;

/// <summary>Shortens a drive's list of roads, and keeps its length and its climb.</summary>
internal static class EdgeSummary
{
    /// <summary>
    /// Merges the sections of one road and speed. If more than <paramref name="count"/> remain, it
    /// merges neighbors into about that many. Ferries and estimated ways stay apart from roads.
    /// </summary>
    public static ImmutableArray<EdgeBody> Of(ImmutableArray<EdgeBody> edges, int count)
    {
        if (edges.Length <= Math.Min(count, TripPlanLimits.EdgesShownMax))
        {
            return edges;
        }

        edges = Merge(edges, (edge, _) => (edge.Highway, edge.SpeedKmh, edge.Toll));
        int size = ((edges.Length - 1) / count) + 1;
        return Merge(edges, (_, index) => index / size);
    }

    private static ImmutableArray<EdgeBody> Merge<TKey>(
        ImmutableArray<EdgeBody> edges, Func<EdgeBody, int, TKey> keyOf)
    {
        List<EdgeBody> merged = [];
        for (int first = 0, end = 1; first < edges.Length; end++)
        {
            if (end == edges.Length || !KeyAt(end).Equals(KeyAt(first)))
            {
                merged.Add(end - first == 1 ? edges[first] : Sum(edges[first..end]));
                first = end;
            }
        }

        return [.. merged];

        (TKey, bool?, bool?) KeyAt(int i) =>
            (keyOf(edges[i], i), edges[i].Ferry, edges[i].Estimated);
    }

    private static EdgeBody Sum(ImmutableArray<EdgeBody> run)
    {
        int lengthM = run.Sum(edge => edge.LengthM);
        double time = run.Sum(edge => (double)edge.LengthM / edge.SpeedKmh);
        return run[^1] with
        {
            Highway = run.MaxBy(edge => edge.LengthM)!.Highway,
            LengthM = lengthM,
            SpeedKmh = (int)Math.Round(lengthM / time),
            Toll = run.Max(edge => edge.Toll),
            RiseM = run.Sum(edge => edge.RiseM) is > 0 and var riseM ? riseM : null,
            FallM = run.Sum(edge => edge.FallM) is > 0 and var fallM ? fallM : null,
        };
    }
}

using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>
/// What stretches of road gain and lose in height: by elevation tiles, and where those know nothing
/// by the map's own inclines. An incline is that of the steepest part, so tiles come first.
/// </summary>
/// <param name="heights">Metres by the numbers of nodes, NaN where unknown; or null.</param>
internal sealed class RoadSlopes(float[]? heights)
{
    private double _roadsM;
    private double _knownM;

    /// <summary>Sets what a stretch gains and loses.</summary>
    /// <param name="stretch">The stretch, seen in the order of its nodes.</param>
    /// <param name="incline">That of its way, where stated.</param>
    /// <param name="nodes">All nodes that it passes.</param>
    public void Set(ref RoadSegment stretch, double? incline, ReadOnlySpan<int> nodes)
    {
        if (stretch.Traits.HasFlag(RoadTraits.Ferry))
        {
            return;
        }

        _roadsM += stretch.LengthM;
        if (heights is not null
            && !float.IsNaN(heights[nodes[0]]) && !float.IsNaN(heights[nodes[^1]]))
        {
            _knownM += stretch.LengthM;
            float before = heights[nodes[0]];
            foreach (int node in nodes)
            {
                if (!float.IsNaN(heights[node]))
                {
                    stretch.RiseM += Math.Max(0, heights[node] - before);
                    stretch.FallM += Math.Max(0, before - heights[node]);
                    before = heights[node];
                }
            }
        }
        else if (incline is { } each)
        {
            _knownM += stretch.LengthM;
            stretch.RiseM = (float)Math.Max(0, each * stretch.LengthM);
            stretch.FallM = (float)Math.Max(0, -each * stretch.LengthM);
        }
    }

    public void Report(ImportReport report)
    {
        report.Result("km of roads", (long)Math.Round(_roadsM / 1_000));
        report.Result("km of them whose slope is known", (long)Math.Round(_knownM / 1_000));
    }
}

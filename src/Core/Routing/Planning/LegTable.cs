using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>A drive without a stop between a place and a site; sites are known by number.</summary>
/// <param name="Stop">The number of the site's node among those with sites.</param>
/// <param name="TimeMs">How long it takes.</param>
/// <param name="EnergyWh">What it takes from the battery.</param>
internal readonly record struct Leg(int Stop, int TimeMs, int EnergyWh);

/// <summary>
/// The fastest drives of one car between the candidate stops of one journey. It does not change
/// once made, so many may read it at once.
/// </summary>
internal sealed class LegTable
{
    private readonly FlatLists<Leg> _out;
    private readonly FlatLists<Leg> _in;
    private readonly int _count;
    private readonly int[] _stopOf;

    /// <param name="arcs">The roads, as the car drives them.</param>
    /// <param name="stops">Where the sites are. Each is a node of the roads.</param>
    public LegTable(DriveArcs arcs, IEnumerable<Spot> stops)
    {
        ImmutableArray<int> nodes = [.. stops.Select(arcs.NodeOf).Distinct().Order()];
        Arcs = arcs;
        BoundWh = arcs.Ways.Car.BatteryWh;
        Nodes = nodes;
        _stopOf = new int[arcs.NodeCount];
        Array.Fill(_stopOf, -1);
        for (int stop = 0; stop < nodes.Length; stop++)
        {
            _stopOf[nodes[stop]] = stop;
        }

        LegSearch search = NewSearch();
        (int From, Leg Leg)[] all = [.. Enumerable.Range(0, nodes.Length).SelectMany(
            stop => search.Between(nodes[stop], BoundWh, isBackward: false), ValueTuple.Create)];
        _count = all.Length;
        _out = FlatLists<Leg>.Group(nodes.Length, all);
        _in = FlatLists<Leg>.Group(
            nodes.Length, [.. all.Select(x => (x.Leg.Stop, x.Leg with { Stop = x.From }))]);
    }

    public DriveArcs Arcs { get; }

    /// <summary>Most energy of a drive, in Wh.</summary>
    public int BoundWh { get; }

    /// <summary>The nodes that have sites, by the number of the stop.</summary>
    public ImmutableArray<int> Nodes { get; }

    /// <summary>A rough estimate of its memory.</summary>
    public long Bytes => (32L * _count) + (700L * Arcs.NodeCount) + Arcs.Part.DriveBytes;

    /// <summary>The most work of one search for the drives from or to a spot.</summary>
    public long SearchSteps => 20L * Nodes.Length;

    /// <summary>The number of a node's stop; negative when no site stands there.</summary>
    public int StopOf(int node) => node < _stopOf.Length ? _stopOf[node] : -1;

    /// <summary>The drives that leave a stop.</summary>
    public ReadOnlySpan<Leg> From(int stop) => _out[stop];

    /// <summary>The drives that come to a stop, each with the stop that it leaves.</summary>
    public ReadOnlySpan<Leg> To(int stop) => _in[stop];

    /// <summary>Makes what searches between nodes need; it may be used by one caller at a time.
    /// </summary>
    public LegSearch NewSearch() => new(this);
}

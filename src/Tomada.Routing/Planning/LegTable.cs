using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Tomada.Routing;

/// <summary>A drive without a stop between a place and a site; sites are known by number.</summary>
/// <param name="Stop">The number of the site's node among those with sites.</param>
/// <param name="TimeMs">How long it takes.</param>
/// <param name="EnergyWh">What it takes from the battery.</param>
/// <param name="By">What its way is shortest in, of those within the bound.</param>
internal readonly record struct Leg(int Stop, int TimeMs, int EnergyWh, Shortest By);

/// <summary>
/// The drives of one car between the nodes that have sites, good while roads, sites and car stay.
/// Between two nodes there are up to two: the fastest, and the most frugal where that one takes
/// less energy. It does not change once made, so many may read it at once.
/// </summary>
internal sealed class LegTable
{
    private readonly int[] _firstOut;
    private readonly Leg[] _out;
    private readonly int[] _firstIn;
    private readonly Leg[] _in;
    private readonly int[] _stopOf;
    private readonly Shortcuts[] _shortcuts;

    /// <param name="arcs">The roads, as the car drives them.</param>
    /// <param name="stops">Where the sites are. Each is a node of the roads.</param>
    /// <param name="runParts">Runs the parts of the work.</param>
    public LegTable(DriveArcs arcs, IEnumerable<Spot> stops, RunParts runParts)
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

        // A trip's part of a large map already has its drives, and is not searched.
        _shortcuts = new Shortcuts[arcs.Part is null ? 2 : 0];
        runParts(
            _shortcuts.Length,
            by => _shortcuts[by] = new Shortcuts(arcs, (Shortest)by, nodes.AsSpan()));
        _firstOut = new int[nodes.Length + 1];
        _firstIn = new int[nodes.Length + 1];
        (_out, _in) = FindAll(runParts);
    }

    public DriveArcs Arcs { get; }

    /// <summary>Most energy of a drive, in Wh.</summary>
    public int BoundWh { get; }

    /// <summary>The nodes that have sites, by the number of the stop.</summary>
    public ImmutableArray<int> Nodes { get; }

    /// <summary>A rough estimate of its memory.</summary>
    public long Bytes =>
        (32L * _out.Length) + (700L * Arcs.NodeCount) + (Arcs.Part?.DriveBytes ?? 0);

    /// <summary>The most work of one search for the drives from or to a spot.</summary>
    public long SearchSteps =>
        20L * Math.Max(Nodes.Length, _shortcuts.Sum(each => each.Core.Count));

    /// <summary>The number of a node's stop; negative when no site stands there.</summary>
    public int StopOf(int node) => node < _stopOf.Length ? _stopOf[node] : -1;

    /// <summary>The drives that leave a stop.</summary>
    public ReadOnlySpan<Leg> From(int stop) =>
        _out.AsSpan(_firstOut[stop], _firstOut[stop + 1] - _firstOut[stop]);

    /// <summary>The drives that come to a stop, each with the stop that it leaves.</summary>
    public ReadOnlySpan<Leg> To(int stop) =>
        _in.AsSpan(_firstIn[stop], _firstIn[stop + 1] - _firstIn[stop]);

    /// <summary>Makes what searches between nodes need; it may be used by one caller at a time.
    /// </summary>
    public LegSearch NewSearch() => new(this, _shortcuts);

    /// <summary>
    /// The drives out of every stop and into it. A part takes stops that lie near each other in
    /// number, writes to its own places only, and searches in its own memory.
    /// </summary>
    private (Leg[] Out, Leg[] In) FindAll(RunParts runParts)
    {
        int parts = Math.Clamp(
            Nodes.Length / RoutingLimits.StopsPerPart, 1, RoutingLimits.LegPartsMax);
        List<Leg>[] found = new List<Leg>[parts];
        int[][] into = new int[parts][];
        runParts(parts, part => (found[part], into[part]) = Find(FirstOf(part), FirstOf(part + 1)));

        // The drives of each part into a stop go after those of the parts before it.
        int all = 0;
        for (int stop = 0; stop < Nodes.Length; stop++)
        {
            _firstOut[stop + 1] += _firstOut[stop];
            foreach (int[] next in into)
            {
                (next[stop], all) = (all, all + next[stop]);
            }

            _firstIn[stop + 1] = all;
        }

        Leg[] outward = GC.AllocateUninitializedArray<Leg>(all);
        Leg[] inward = GC.AllocateUninitializedArray<Leg>(all);
        runParts(parts, part =>
        {
            found[part].CopyTo(outward, _firstOut[FirstOf(part)]);
            for (int stop = FirstOf(part); stop < FirstOf(part + 1); stop++)
            {
                Span<Leg> legs = outward.AsSpan(_firstOut[stop].._firstOut[stop + 1]);
                foreach (ref readonly Leg leg in legs)
                {
                    inward[into[part][leg.Stop]++] = leg with { Stop = stop };
                }
            }
        });
        return (outward, inward);

        int FirstOf(int part) => (int)((long)Nodes.Length * part / parts);
    }

    /// <summary>The drives out of some stops, and how many of them lead to each stop.</summary>
    private (List<Leg> Found, int[] Into) Find(int first, int end)
    {
        LegSearch search = NewSearch();
        List<Leg> found = [];
        for (int stop = first; stop < end; stop++)
        {
            int before = found.Count;
            search.Between(found, Nodes[stop], BoundWh, isBackward: false);
            _firstOut[stop + 1] = found.Count - before;
        }

        int[] into = new int[Nodes.Length];
        foreach (ref readonly Leg leg in CollectionsMarshal.AsSpan(found))
        {
            into[leg.Stop]++;
        }

        return (found, into);
    }
}

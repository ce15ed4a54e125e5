using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>An imported map. The graph takes over these arrays and changes them.</summary>
/// <param name="Junctions">The nodes. Searches are fastest in <see cref="HilbertCurve"/> order.
/// </param>
/// <param name="FirstEdges">Each node's first edge, and then the number of edges.</param>
/// <param name="Edges">The edges, by the node that they leave.</param>
/// <param name="Names">The names of nodes and roads.</param>
/// <param name="Bends">The points between the ends of each section that is not straight.</param>
/// <param name="Towns">The named places.</param>
public sealed record RoadArrays(
    Junction[] Junctions,
    int[] FirstEdges,
    RoadEdge[] Edges,
    IEnumerable<string> Names,
    FlatLists<GeoPoint> Bends,
    ImmutableArray<Town> Towns)
{
    /// <summary>
    /// Keeps the largest part in which every node leads to every other. It works in place, because
    /// a country's edges take most of the import's memory.
    /// </summary>
    internal (ReadOnlyMemory<Junction> Junctions, FlatLists<RoadEdge> Edges) LargestPart()
    {
        int[] numbers = StrongComponents.Of(new FlatLists<RoadEdge>(FirstEdges, Edges));
        int largest = numbers.CountBy(each => each).DefaultIfEmpty().MaxBy(each => each.Value).Key;
        (int nodes, int edges) = (0, 0);
        foreach (ref int number in numbers.AsSpan())
        {
            number = number == largest ? nodes++ : -1;
        }

        for (int node = 0; node < numbers.Length; node++)
        {
            if (numbers[node] < 0)
            {
                continue;
            }

            Span<RoadEdge> leaving = Edges.AsSpan(FirstEdges[node]..FirstEdges[node + 1]);
            (Junctions[numbers[node]], FirstEdges[numbers[node]]) = (Junctions[node], edges);
            foreach (RoadEdge edge in leaving)
            {
                if (numbers[edge.To] >= 0)
                {
                    Edges[edges++] = edge with { To = numbers[edge.To] };
                }
            }
        }

        FirstEdges[nodes] = edges;
        return (
            Junctions.AsMemory(0, nodes),
            new(FirstEdges.AsMemory(0, nodes + 1), Edges.AsMemory(0, edges)));
    }
}

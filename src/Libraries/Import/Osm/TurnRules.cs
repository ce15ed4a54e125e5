using System.Collections;

namespace Tomada.Import.Osm;

/// <summary>
/// The turn restrictions that can be applied, as stretches of the graph to be: at a junction, from
/// a stretch, which others may not follow.
/// </summary>
internal sealed class TurnRules
{
    private readonly ChunkList<RoadSegment> _segments;
    private readonly ChunkList<OsmRoad> _roads;
    private readonly BitArray _isJunction;
    private readonly Dictionary<int, List<int>> _atJunction = [];
    private readonly Dictionary<(int Node, int From), HashSet<int>> _forbidden = [];

    private TurnRules(OsmData data, ChunkList<RoadSegment> segments) =>
        (_roads, _segments, _isJunction) = (data.Roads, segments, new(data.Nodes.Count));

    /// <summary>By junction and stretch: the stretches that may not follow.</summary>
    public IReadOnlyDictionary<(int Node, int From), HashSet<int>> Forbidden => _forbidden;

    public static TurnRules Resolve(
        OsmData data, ChunkList<RoadSegment> segments, ImportReport report)
    {
        TurnRules rules = new(data, segments);
        foreach (TurnRestriction each in data.Restrictions)
        {
            if (data.Nodes.IndexOf(each.Via) is >= 0 and int via)
            {
                rules._atJunction.TryAdd(via, []);
                rules._isJunction[via] = true;
            }
        }

        for (int i = 0; i < segments.Count; i++)
        {
            foreach (int end in (ReadOnlySpan<int>)[segments[i].From, segments[i].To])
            {
                if (rules.IsJunction(end))
                {
                    rules._atJunction[end].Add(i);
                }
            }
        }

        int applied = 0;
        foreach (TurnRestriction each in data.Restrictions)
        {
            if (rules.TryApply(each, data.Nodes.IndexOf(each.Via)))
            {
                applied++;
            }
            else
            {
                report.Correct(
                    "turn restriction ignored: via is not an end of its ways",
                    "relation", each.Id);
            }
        }

        report.Result("turn restrictions applied", applied);
        return rules;
    }

    /// <summary>Whether this end of a stretch takes part in a rule, so that it must stay.</summary>
    public bool IsJunction(int node) => _isJunction[node];

    private bool TryApply(TurnRestriction rule, int via)
    {
        if (via < 0 || !_atJunction.TryGetValue(via, out List<int>? there))
        {
            return false;
        }

        int[] from = [.. Of(rule.From, arrives: true)];
        int[] to = [.. Of(rule.To, arrives: false)];

        // A way that runs on through the junction has two stretches there: which one is meant is
        // not said.
        if (from.Length == 0 || from.Length > rule.From.Length
            || to.Length == 0 || to.Length > rule.To.Length)
        {
            return false;
        }

        foreach (int source in from)
        {
            if (!_forbidden.TryGetValue((via, source), out HashSet<int>? forbidden))
            {
                _forbidden.Add((via, source), forbidden = []);
            }

            forbidden.UnionWith(rule.IsOnly ? there.Except(to) : to);
        }

        return true;

        IEnumerable<int> Of(long[] ways, bool arrives) => there.Where(i =>
            ways.Contains(_roads[_segments[i].Road].Id) && Runs(_segments[i], via, arrives));
    }

    private static bool Runs(in RoadSegment segment, int via, bool arrives) =>
        (segment.To == via) == arrives ? segment.ForwardKmh > 0 : segment.BackwardKmh > 0;
}

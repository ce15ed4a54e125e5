using Google.Protobuf;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>A file of OpenStreetMap is not what its name says, or larger than allowed.</summary>
public sealed class OsmUnreadableException(string message) : Exception(message);

/// <summary>
/// Reads a file twice: first the ways that cars use and the turn restrictions, and then the nodes
/// of those ways and the towns. So its memory follows the roads, and not the buildings.
/// </summary>
internal sealed class OsmReader(
    bool? isBrazil, ImportReport report, long memoryBytes, bool keepsSeasonal = false)
{
    private readonly OsmData _data = new();
    private WayRules? _rules = isBrazil is { } given ? new(given, report, keepsSeasonal) : null;

    /// <summary>All roads so far, including those that no longer fit in memory.</summary>
    private MapSize _seen;

    /// <summary>Whether it needs a node's position to choose the default speed limits.</summary>
    public bool IsLocating => _rules is null;

    /// <exception cref="OsmUnreadableException">The count exceeds the limit.</exception>
    public static void Require(long count, int limit, string what)
    {
        if (count > limit)
        {
            throw new OsmUnreadableException(
                $"the map has more than {limit:N0} {what}. Import one country at a time.");
        }
    }

    /// <exception cref="OsmUnreadableException">It cannot be read, or is too large.</exception>
    public OsmData Read(string name, Stream file, OsmProgress steps, bool hasHeights)
    {
        IOsmFile map = Path.GetExtension(name).ToUpperInvariant() switch
        {
            ".PBF" => new PbfMap(file, this),
            ".GZ" => new XmlMap(file, this, isPacked: true),
            ".OSM" => new XmlMap(file, this, isPacked: false),
            _ => throw new OsmUnreadableException(
                $"{name}: unknown file type. The name must end with .osm.pbf, .osm.gz or .osm."),
        };
        RunPass(name, map.Locate);
        _rules ??= new(isBrazil: true, report, keepsSeasonal);
        RunPass(name, () => map.ReadWays(steps.Begin(OsmStep.Ways)));
        if (_seen.Roads == 0)
        {
            throw new OsmUnreadableException(
                $"{name}: none of its {report.Read} ways is a road for cars. Check the extract.");
        }

        if (_data.Roads.Count < _seen.Roads)
        {
            RequireMemory(_seen.PeakBytes(hasHeights));
        }

        _data.NumberNodes();
        Require(_data.Size.Junctions, OsmLimits.JunctionsMax, "junctions");
        RequireMemory(_data.Size.PeakBytes(hasHeights));
        RunPass(name, () => map.ReadNodes(steps.Begin(OsmStep.Nodes)));
        return _data;
    }

    public void AddIncomplete(OsmKind kind) =>
        report.Correct("object without an ID or content skipped", $"{kind}");

    /// <summary>Only the tags of a node with <c>place</c> or <c>barrier</c> matter.</summary>
    public void AddNode(long id, double latitude, double longitude, OsmTags? tags)
    {
        if (IsLocating)
        {
            // All of Brazil lies southwest of this point, and none of Europe does.
            _rules = new(latitude < 15 && longitude < -25, report, keepsSeasonal);
            return;
        }

        if (!(Math.Abs(latitude) <= 90 && Math.Abs(longitude) <= 180))
        {
            report.Correct("node with invalid coordinates skipped", "node", id);
            return;
        }

        int node = _data.Nodes.IndexOf(id);
        if (node < 0 && tags is null)
        {
            return;
        }

        GeoPoint at = new(
            (int)Math.Round(latitude * 1_000_000), (int)Math.Round(longitude * 1_000_000));
        if (node >= 0)
        {
            _data.Nodes.Place(node, at);
            _data.Nodes.Mark(node, tags is null ? NodeMarks.None : MarksOf(tags));
        }

        if (tags is not null && OsmDrawing.TownOf(at, tags) is { } town)
        {
            _data.Towns.Add(town);
        }
    }

    /// <summary>Only a way with <c>highway</c> or <c>route</c> needs its nodes and tags.</summary>
    public void AddWay(long id, ReadOnlySpan<long> nodes, OsmTags? tags)
    {
        report.Read++;
        if (tags is null || nodes.Length < 2)
        {
            report.Refuse("not a road", "way", id);
            return;
        }

        if (_rules!.Use(id, tags) is not { } use)
        {
            return;
        }

        report.Written++;
        _seen = MapSize.Guess(_seen.Roads + 1, _seen.Points + nodes.Length);
        Require(_seen.Roads, OsmLimits.WaysMax, "roads");
        Require(_seen.Points, OsmLimits.NodesMax, "nodes on roads");

        // Further roads are only counted, so that the error can state what the map needs.
        if (_seen.NumberingBytes <= memoryBytes)
        {
            _data.AddRoad(id, nodes, use);
            Require(_data.Names.Count, RoadEdge.HighwayCount, "road names");
        }
    }

    public void AddRelation(long id, List<OsmMember> members, OsmTags tags)
    {
        if (!tags.TryGetValue("type", out string? type) || type != "restriction")
        {
            return;
        }

        if (!tags.TryGetValue("restriction:motorcar", out string? value)
            && !tags.TryGetValue("restriction", out value))
        {
            report.Correct(
                "turn restriction ignored: conditional or for other vehicles", "relation", id);
            return;
        }

        if (tags.TryGetValue("except", out string? except)
            && except.Split(';').Any(each => each.Trim() is "motorcar" or "motor_vehicle"))
        {
            report.Correct("turn restriction ignored: cars are exempt", "relation", id);
            return;
        }

        bool isOnly = value.StartsWith("only_", StringComparison.Ordinal);
        if (!isOnly && !value.StartsWith("no_", StringComparison.Ordinal))
        {
            report.Correct(
                "turn restriction ignored: unknown type", "relation", id, value);
            return;
        }

        long[] from = Ids(members, "from", OsmKind.Way);
        long[] to = Ids(members, "to", OsmKind.Way);
        long[] via = Ids(members, "via", OsmKind.Node);
        if (Ids(members, "via", OsmKind.Way).Length > 0)
        {
            report.Correct("turn restriction ignored: via is a way", "relation", id);
        }
        else if (from.Length is 0 or > OsmLimits.RestrictionWaysMax || via.Length != 1
            || to.Length is 0 or > OsmLimits.RestrictionWaysMax
            || _data.Restrictions.Count == OsmLimits.RestrictionsMax)
        {
            report.Correct("turn restriction ignored: incomplete", "relation", id);
        }
        else
        {
            _data.Restrictions.Add(new TurnRestriction(id, from, via[0], to, isOnly));
        }
    }

    private static void RunPass(string name, Action pass)
    {
        try
        {
            pass();
        }
        catch (OsmUnreadableException refused)
        {
            throw new OsmUnreadableException($"{name}: {refused.Message}");
        }
        catch (InvalidProtocolBufferException)
        {
            throw new OsmUnreadableException($"{name}: damaged file: truncated or invalid field");
        }
        catch (Exception unreadable) when (unreadable
            is not (OutOfMemoryException or OperationCanceledException))
        {
            // The XML, gzip and zlib decoders throw many types of exception.
            throw new OsmUnreadableException($"{name} cannot be read: {unreadable.Message}");
        }
    }

    private void RequireMemory(long bytes)
    {
        if (bytes > memoryBytes)
        {
            throw new OsmUnreadableException(OsmImport.NeedsMemory(
                $"about {(bytes >> 20) + 1:N0} MiB, but {memoryBytes >> 20:N0} MiB are available"));
        }
    }

    private NodeMarks MarksOf(OsmTags tags) =>
        (_rules!.IsClosedNode(tags) ? NodeMarks.Closed : NodeMarks.None)
        | (tags.GetValueOrDefault("barrier") == "toll_booth"
            ? NodeMarks.TollBooth | NodeMarks.Junction
            : NodeMarks.None);

    private static long[] Ids(List<OsmMember> members, string role, OsmKind type) =>
    [
        .. members.Where(each => each.Role == role && each.Kind == type).Select(each => each.Id),
    ];
}

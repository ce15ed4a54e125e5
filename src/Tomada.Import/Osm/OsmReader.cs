using System.Globalization;
using System.IO.Compression;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>A file of OpenStreetMap is not what its name says, or larger than allowed.</summary>
public sealed class OsmUnreadableException(string message) : Exception(message);

/// <summary>
/// Reads a file once: the nodes' places, the ways that cars use, the turn restrictions. Nodes come
/// before ways in most files and are all kept, because which of them matter is known only later.
/// </summary>
public sealed class OsmReader(bool isBrazil, ImportReport report)
{
    private readonly WayRules _rules = new(isBrazil, report);
    private readonly OsmData _data = new();

    /// <summary>Said from time to time: what was read so far.</summary>
    public Action<string>? Progress { get; init; }

    /// <exception cref="OsmUnreadableException">It cannot be read, or is too large.</exception>
    public OsmData Read(string name, Stream file)
    {
        long objects = 0;
        try
        {
            foreach (OsmObject each in Open(name, file))
            {
                Add(each);
                objects++;
                if (objects % 1_000_000 == 0)
                {
                    string share = file.CanSeek ? $" ({100 * file.Position / file.Length}%)" : "";
                    Progress?.Invoke(string.Create(
                        CultureInfo.InvariantCulture,
                        $"{objects} objects read, {_data.Roads.Count} roads kept{share}"));
                }
            }
        }
        catch (OsmUnreadableException refused)
        {
            throw new OsmUnreadableException($"{name}: {refused.Message}");
        }
        catch (Exception unreadable) when (unreadable
            is not (OutOfMemoryException or OperationCanceledException))
        {
            // The XML, gzip and zlib decoders throw many types of exception.
            throw new OsmUnreadableException(string.Create(
                CultureInfo.InvariantCulture,
                $"{name} cannot be read after {objects} objects: {unreadable.Message}"));
        }

        if (_data.NodeCount == 0 || _data.Roads.Count == 0)
        {
            throw new OsmUnreadableException(
                $"{name}: none of its {objects} objects is a road for cars. Check the extract.");
        }

        _data.Sort();
        return _data;
    }

    /// <summary>Reads the objects of a file in the format that its name shows.</summary>
    private static IEnumerable<OsmObject> Open(string name, Stream file) =>
        Path.GetExtension(name).ToUpperInvariant() switch
        {
            ".PBF" => PbfMap.Read(file),
            ".GZ" => XmlMap.Read(new GZipStream(file, CompressionMode.Decompress)),
            ".OSM" => XmlMap.Read(file),
            _ => throw new OsmUnreadableException(
                "unknown file type. The name must end with .osm.pbf, .osm.gz or .osm."),
        };

    private void Add(OsmObject each)
    {
        switch (each)
        {
            case OsmNode node:
                AddNode(node.Id, node.Latitude, node.Longitude, node.Tags);
                break;
            case OsmWay way:
                AddWay(way.Id, way.Nodes, way.Tags);
                break;
            case OsmRelation relation:
                AddRelation(relation.Id, relation.Members, relation.Tags);
                break;
            case IncompleteOsmObject incomplete:
                report.Correct("object without an ID or content skipped", $"{incomplete.Kind}");
                break;
        }
    }

    private void AddNode(long id, double latitude, double longitude, OsmTags? tags)
    {
        if (!(Math.Abs(latitude) <= 90 && Math.Abs(longitude) <= 180))
        {
            report.Correct("node with invalid coordinates skipped", "node", id);
            return;
        }

        if (_data.NodeCount == OsmLimits.NodesMax)
        {
            throw new OsmUnreadableException(
                $"more than {OsmLimits.NodesMax:N0} nodes. Extract a smaller region first.");
        }

        GeoPoint at = new(
            (int)Math.Round(latitude * 1_000_000), (int)Math.Round(longitude * 1_000_000));
        _data.AddNode(id, at);
        if (tags is not { Count: > 0 })
        {
            return;
        }

        if (OsmDrawing.TownOf(at, tags) is { } town)
        {
            _data.Towns.Add(town);
        }

        if (WayAccess.IsClosedNode(tags))
        {
            _data.Closed.Add(id);
        }

        if (tags.TryGetValue("barrier", out string? barrier) && barrier == "toll_booth")
        {
            _data.TollBooths.Add(id);
        }
    }

    private void AddWay(long id, long[] nodes, OsmTags? tags)
    {
        report.Read++;
        if (tags is null || nodes.Length < 2)
        {
            report.Refuse("not a road", "way", id);
            return;
        }

        if (_rules.Use(id, tags) is { } use)
        {
            if (_data.Roads.Count == OsmLimits.WaysMax)
            {
                throw new OsmUnreadableException(
                    $"more than {OsmLimits.WaysMax:N0} roads. Extract a smaller region first.");
            }

            report.Written++;
            _data.Roads.Add(new OsmRoad(id, nodes, use));
        }
    }

    private void AddRelation(long id, OsmMember[] members, OsmTags tags)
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

    private static long[] Ids(OsmMember[] members, string role, OsmKind type) =>
    [
        .. members.Where(each => each.Role == role && each.Kind == type).Select(each => each.Id),
    ];
}

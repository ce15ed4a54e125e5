using System.Globalization;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Xml;

namespace Tomada.Import.Osm;

/// <summary>Reads the objects of an .osm file (wiki.openstreetmap.org: OSM XML).</summary>
internal sealed class XmlMap(Stream file, OsmReader reader, bool isPacked) : IOsmFile
{
    private const int ProgressEvery = 1 << 14;

    private static readonly XmlReaderSettings s_settings = new()
    {
        CheckCharacters = false,
        ConformanceLevel = ConformanceLevel.Fragment,
        IgnoreComments = true,
        IgnoreProcessingInstructions = true,
        IgnoreWhitespace = true,
    };

    private readonly OsmTags _tags = [];
    private readonly List<long> _nodes = [];
    private readonly List<OsmMember> _members = [];
    private long _nodeCount;

    public void Locate()
    {
        foreach ((XmlReader xml, OsmKind kind) in Elements().TakeWhile(_ => reader.IsLocating))
        {
            if (kind == OsmKind.Node
                && (Degrees(xml, "lat"), Degrees(xml, "lon")) is ({ } north, { } east))
            {
                reader.AddNode(0, north, east, null);
            }
        }
    }

    public void ReadWays(Action<int> percent)
    {
        long objects = 0;
        foreach ((XmlReader xml, OsmKind kind) in Elements())
        {
            if (kind == OsmKind.Node)
            {
                _nodeCount++;
            }
            else
            {
                ReadObject(xml, kind);
            }

            if (++objects % ProgressEvery == 0)
            {
                percent((int)(100 * file.Position / file.Length));
            }
        }
    }

    public void ReadNodes(Action<int> percent)
    {
        long nodes = 0;
        foreach ((XmlReader xml, _) in Elements().Where(each => each.Kind == OsmKind.Node))
        {
            ReadObject(xml, OsmKind.Node);
            if (++nodes >= _nodeCount)
            {
                return;
            }

            if (nodes % ProgressEvery == 0)
            {
                percent((int)(100 * nodes / _nodeCount));
            }
        }
    }

    /// <exception cref="XmlException">The file is not XML.</exception>
    private IEnumerable<(XmlReader Xml, OsmKind Kind)> Elements()
    {
        file.Position = 0;
        using GZipStream? gzip =
            isPacked ? new(file, CompressionMode.Decompress, leaveOpen: true) : null;
        using XmlReader xml = XmlReader.Create(gzip ?? file, s_settings);
        xml.MoveToContent();
        if (xml.NodeType != XmlNodeType.Element)
        {
            throw new XmlException("the file is not XML");
        }

        do
        {
            if (xml.NodeType == XmlNodeType.Element && KindOf(xml.Name) is { } kind)
            {
                yield return (xml, kind);
            }
        }
        while (xml.Read());
    }

    /// <exception cref="FormatException">An ID or a coordinate is not a number.</exception>
    private void ReadObject(XmlReader xml, OsmKind kind)
    {
        long? id = Number(xml, "id");
        double? latitude = Degrees(xml, "lat");
        double? longitude = Degrees(xml, "lon");
        _tags.Clear();
        _nodes.Clear();
        _members.Clear();
        int depth = xml.Depth;
        bool hasContent = !xml.IsEmptyElement;
        while (hasContent && xml.Read() && xml.Depth > depth)
        {
            switch (xml.Name)
            {
                case "tag" when xml["k"] is { } key:
                    _tags[key] = xml["v"] ?? "";
                    break;
                case "nd" when Number(xml, "ref") is { } node:
                    _nodes.Add(node);
                    break;
                case "member" when Number(xml, "ref") is { } member
                    && KindOf(xml["type"]) is { } type:
                    _members.Add(new OsmMember(member, xml["role"] ?? "", type));
                    break;
            }
        }

        OsmTags? tags = _tags.Count > 0 ? _tags : null;
        switch (kind, id)
        {
            case (OsmKind.Node, { } known) when (latitude, longitude) is ({ } north, { } east):
                reader.AddNode(known, north, east, tags);
                break;
            case (OsmKind.Way, { } known) when _nodes.Count > 0:
                reader.AddWay(known, CollectionsMarshal.AsSpan(_nodes), tags);
                break;
            case (OsmKind.Relation, { } known) when _members.Count > 0 && tags is not null:
                reader.AddRelation(known, _members, tags);
                break;
            default:
                reader.AddIncomplete(kind);
                break;
        }
    }

    private static OsmKind? KindOf(string? name) => name switch
    {
        "node" => OsmKind.Node,
        "way" => OsmKind.Way,
        "relation" => OsmKind.Relation,
        _ => null,
    };

    private static long? Number(XmlReader xml, string attribute) =>
        xml[attribute] is { Length: > 0 } text
            ? long.Parse(text, CultureInfo.InvariantCulture)
            : null;

    private static double? Degrees(XmlReader xml, string attribute) =>
        xml[attribute] is { Length: > 0 } text
            ? double.Parse(text, CultureInfo.InvariantCulture)
            : null;
}

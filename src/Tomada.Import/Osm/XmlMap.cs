using System.Globalization;
using System.Xml;

namespace Tomada.Import.Osm;

/// <summary>Reads the objects of an .osm file (wiki.openstreetmap.org: OSM XML).</summary>
internal static class XmlMap
{
    private static readonly XmlReaderSettings s_settings = new()
    {
        CheckCharacters = false,
        ConformanceLevel = ConformanceLevel.Fragment,
        IgnoreComments = true,
        IgnoreProcessingInstructions = true,
        IgnoreWhitespace = true,
    };

    /// <exception cref="XmlException">The file is not XML.</exception>
    /// <exception cref="FormatException">An ID or a coordinate is not a number.</exception>
    public static IEnumerable<OsmObject> Read(Stream file)
    {
        using XmlReader xml = XmlReader.Create(file, s_settings);
        xml.MoveToContent();
        if (xml.NodeType != XmlNodeType.Element)
        {
            throw new XmlException("the file is not XML");
        }

        do
        {
            if (xml.NodeType == XmlNodeType.Element && KindOf(xml.Name) is { } kind)
            {
                yield return ReadObject(xml, kind);
            }
        }
        while (xml.Read());
    }

    private static OsmObject ReadObject(XmlReader xml, OsmKind kind)
    {
        long? id = Number(xml, "id");
        double? latitude = Degrees(xml, "lat");
        double? longitude = Degrees(xml, "lon");
        OsmTags? tags = null;
        List<long>? nodes = null;
        List<OsmMember>? members = null;
        int depth = xml.Depth;
        bool hasContent = !xml.IsEmptyElement;
        while (hasContent && xml.Read() && xml.Depth > depth)
        {
            switch (xml.Name)
            {
                case "tag" when xml["k"] is { } key:
                    (tags ??= [])[key] = xml["v"] ?? "";
                    break;
                case "nd" when Number(xml, "ref") is { } node:
                    (nodes ??= []).Add(node);
                    break;
                case "member" when Number(xml, "ref") is { } member
                    && KindOf(xml["type"]) is { } type:
                    (members ??= []).Add(new OsmMember(member, xml["role"] ?? "", type));
                    break;
            }
        }

        return (kind, id) switch
        {
            (OsmKind.Node, { } known) when (latitude, longitude) is ({ } north, { } east) =>
                new OsmNode(known, north, east, tags),
            (OsmKind.Way, { } known) when nodes is not null => new OsmWay(known, [.. nodes], tags),
            (OsmKind.Relation, { } known) when members is not null && tags is not null =>
                new OsmRelation(known, [.. members], tags),
            _ => new IncompleteOsmObject(kind),
        };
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

namespace Tomada.Import.Osm;

/// <summary>The three kinds of object in OpenStreetMap.</summary>
internal enum OsmKind
{
    Node,
    Way,
    Relation,
}

/// <summary>A map file in any format. It reuses the lists and tags that it passes on.</summary>
internal interface IOsmFile
{
    /// <summary>Reads nodes as long as the reader is locating the map.</summary>
    void Locate();

    /// <summary>The first pass, over ways and relations.</summary>
    void ReadWays(Action<int> percent);

    /// <summary>The second pass, over the parts in which the first one found nodes.</summary>
    void ReadNodes(Action<int> percent);
}

/// <summary>An object's part in a relation.</summary>
internal readonly record struct OsmMember(long Id, string Role, OsmKind Kind);

/// <summary>The tags of an object, by key.</summary>
public sealed class OsmTags : Dictionary<string, string>;

namespace Tomada.Import.Osm;

/// <summary>The three kinds of object in OpenStreetMap.</summary>
internal enum OsmKind
{
    Node,
    Way,
    Relation,
}

/// <summary>An object of a map file, whatever the file's format.</summary>
internal abstract record OsmObject;

internal sealed record OsmNode(long Id, double Latitude, double Longitude, OsmTags? Tags)
    : OsmObject;

internal sealed record OsmWay(long Id, long[] Nodes, OsmTags? Tags) : OsmObject;

internal sealed record OsmRelation(long Id, OsmMember[] Members, OsmTags Tags) : OsmObject;

/// <summary>An object that lacks its ID, its coordinates or its content.</summary>
internal sealed record IncompleteOsmObject(OsmKind Kind) : OsmObject;

/// <summary>An object's part in a relation.</summary>
internal sealed record OsmMember(long Id, string Role, OsmKind Kind);

/// <summary>The tags of an object, by key.</summary>
public sealed class OsmTags : Dictionary<string, string>;

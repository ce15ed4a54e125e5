using System.Collections;
using System.Globalization;

namespace Tomada.Routing;

/// <summary>A node of the graph, in the 24 bytes that a graph file stores.</summary>
/// <param name="OsmId">Its ID in OpenStreetMap.</param>
/// <param name="At">Its position.</param>
/// <param name="Name">The index of its name.</param>
/// <param name="Copy">0 for an ordinary node, <see cref="PassedOnly"/> for a junction with turn
/// restrictions, and a number from 1 for each copy of such a junction.</param>
public readonly record struct Junction(long OsmId, GeoPoint At, int Name, int Copy)
{
    public const int PassedOnly = -1;

    internal (long OsmId, int Copy) Key => (OsmId, Math.Max(0, Copy));
}

/// <summary>The nodes of a graph. Objects and text IDs are made only on request.</summary>
public sealed class PlaceList : IReadOnlyList<Place>
{
    internal const string OsmPrefix = "osm-";
    private const string CopyPrefix = "-t";

    private readonly ReadOnlyMemory<Junction> _junctions;
    private readonly ReadOnlyMemory<int> _byKey;

    // Only for places with IDs of their own, which are in ascending order.
    private readonly PlaceId[] _ids;
    private readonly FlatTexts _states;

    private PlaceList(
        FlatTexts names, ReadOnlyMemory<Junction> junctions, ReadOnlyMemory<int> byKey,
        PlaceId[] ids, FlatTexts states) =>
        (Names, _junctions, _byKey, _ids, _states) = (names, junctions, byKey, ids, states);

    public int Length => _junctions.Length;

    int IReadOnlyCollection<Place>.Count => Length;

    /// <summary>The names of nodes and roads.</summary>
    internal FlatTexts Names { get; }

    internal ReadOnlySpan<Junction> Junctions => _junctions.Span;

    internal bool HasOwnIds => _ids.Length > 0;

    public Place this[int index] => new(
        IdOf(index), Names[Junctions[index].Name], HasOwnIds ? _states[index] : "--",
        Junctions[index].At);

    /// <summary>Finds the area that holds all nodes.</summary>
    public MapBox FindBounds()
    {
        MapBox bounds = MapBox.Empty;
        foreach (ref readonly Junction junction in Junctions)
        {
            bounds = bounds.With(MapBox.Of(junction.At));
        }

        return bounds;
    }

    public IEnumerator<Place> GetEnumerator() =>
        Enumerable.Range(0, Length).Select(node => this[node]).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    internal static PlaceList Of(FlatTexts names, ReadOnlyMemory<Junction> junctions)
    {
        int[] byKey = [.. Enumerable.Range(0, junctions.Length)];
        Array.Sort(Array.ConvertAll(byKey, node => junctions.Span[node].Key), byKey);
        return new PlaceList(names, junctions, byKey, [], FlatTexts.Of([]));
    }

    internal static PlaceList Of(RoadGraphParts parts)
    {
        HashSet<int> passed = [.. parts.PassedOnly];
        Junction[] junctions = [.. parts.Places.Select((place, node) => new Junction(
            0, place.At, parts.Highways.Length + node,
            passed.Contains(node) ? Junction.PassedOnly : 0))];
        return new PlaceList(
            FlatTexts.Of(parts.Highways.Concat(parts.Places.Select(place => place.Name))),
            junctions,
            default,
            [.. parts.Places.Select(place => place.Id)],
            FlatTexts.Of(parts.Places.Select(place => place.State)));
    }

    internal static PlaceList Read(ColumnReader reader)
    {
        FlatTexts ids = FlatTexts.Read(reader);
        return new PlaceList(
            FlatTexts.Read(reader),
            reader.Read<Junction>(),
            reader.Read<int>(),
            [.. Enumerable.Range(0, ids.Count).Select(node => PlaceId.Parse(ids[node]))],
            FlatTexts.Read(reader));
    }

    internal void Write(ColumnWriter writer)
    {
        FlatTexts.Of(_ids.Select(id => id.Value)).Write(writer);
        Names.Write(writer);
        writer.Write(Junctions);
        writer.Write(_byKey.Span);
        _states.Write(writer);
    }

    internal PlaceId IdOf(int node)
    {
        if (HasOwnIds)
        {
            return _ids[node];
        }

        (long id, int copy) = Junctions[node].Key;
        return PlaceId.Parse(copy == 0
            ? string.Create(CultureInfo.InvariantCulture, $"{OsmPrefix}{id}")
            : string.Create(CultureInfo.InvariantCulture, $"{OsmPrefix}{id}{CopyPrefix}{copy}"));
    }

    /// <summary>Returns a negative number for an unknown ID.</summary>
    internal int NodeOf(PlaceId id)
    {
        if (HasOwnIds)
        {
            return Array.BinarySearch(_ids, id);
        }

        string[] parts = id.Value[Math.Min(OsmPrefix.Length, id.Value.Length)..].Split(CopyPrefix);
        _ = long.TryParse(parts[0], CultureInfo.InvariantCulture, out long osmId);
        _ = int.TryParse(parts.ElementAtOrDefault(1), CultureInfo.InvariantCulture, out int copy);
        int found = _byKey.Span.BinarySearch(new Wanted(this, (osmId, copy)));
        return found >= 0 && IdOf(_byKey.Span[found]) == id ? _byKey.Span[found] : -1;
    }

    private readonly struct Wanted(PlaceList places, (long, int) key) : IComparable<int>
    {
        public int CompareTo(int other) => key.CompareTo(places.Junctions[other].Key);
    }
}

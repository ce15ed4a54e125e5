using System.Runtime.InteropServices;

namespace Tomada.Routing;

/// <summary>Finds a graph's stop places by name, without accents or case.</summary>
public sealed class NodeNames
{
    private const int MicrodegreesPerDegree = 1_000_000;

    private readonly PlaceList _places;

    // A map names every junction of a road after it, so a name lists one node in each degree.
    private readonly FlatLists<int> _nodes;

    internal NodeNames(PlaceList places)
    {
        _places = places;
        Words = FlatTexts.Of(Enumerable.Range(0, places.Names.Count)
            .Select(name => SearchNames.WordsOf(places.Names[name])));
        _nodes = FlatLists<int>.Group(Words.Count, CollectionsMarshal.AsSpan(Sample(places)));
    }

    internal NodeNames(PlaceList places, ColumnReader reader) =>
        (_places, Words, _nodes) = (places, FlatTexts.Read(reader), FlatLists<int>.Read(reader));

    /// <summary>The words of all the graph's names, including those of roads.</summary>
    internal FlatTexts Words { get; }

    /// <summary>The best first: whole names, then beginnings of names, then later words.</summary>
    public IEnumerable<Place> Find(string text, int max)
    {
        byte[] wanted = SearchNames.BytesOf(text);
        Shortlist names = new(max);
        for (int name = 0; name < Words.Count && wanted.Length > 0; name++)
        {
            ReadOnlySpan<byte> words = Words.Bytes[name];
            if (words.IndexOf(wanted) is >= 0 and int at && !_nodes[name].IsEmpty)
            {
                names.Offer((at > 0 ? 1L << 32 : 0) + words.Length - at, name);
            }
        }

        return names.Best.SelectMany(each => _nodes[each.Item].ToArray())
            .Take(max).Select(node => _places[node]);
    }

    /// <summary>Returns every stop place with this whole name.</summary>
    public IEnumerable<Place> Named(string text)
    {
        byte[] wanted = SearchNames.BytesOf(text);
        HashSet<int> names = [.. Enumerable.Range(0, Words.Count)
            .Where(name => Words.Bytes[name].SequenceEqual(wanted))];
        return Enumerable.Range(0, names.Count > 0 ? _places.Length : 0)
            .Where(node => _places.Junctions[node] is { Copy: 0 } stop && names.Contains(stop.Name))
            .Select(node => _places[node]);
    }

    internal void Write(ColumnWriter writer)
    {
        Words.Write(writer);
        _nodes.Write(writer);
    }

    private static List<(int Name, int Node)> Sample(PlaceList places)
    {
        Dictionary<(string, string), int> firstNames = [];
        HashSet<(int, short, short)> seen = [];
        List<(int, int)> sample = [];
        for (int node = 0; node < places.Length; node++)
        {
            (_, GeoPoint at, int name, int copy) = places.Junctions[node];

            // Places with their own IDs each have their own copy of a name.
            if (places.HasOwnIds && places[node] is var place
                && !firstNames.TryAdd((place.Name, place.State), name))
            {
                name = firstNames[(place.Name, place.State)];
            }

            short row = (short)(at.LatitudeMicrodegrees / MicrodegreesPerDegree);
            short column = (short)(at.LongitudeMicrodegrees / MicrodegreesPerDegree);
            if (copy == 0 && seen.Add((name, row, column)))
            {
                sample.Add((name, node));
            }
        }

        return sample;
    }
}

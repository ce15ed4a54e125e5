namespace Tomada.Routing;

/// <summary>A town, street or other place that a search can find.</summary>
/// <param name="Name">The display name.</param>
/// <param name="Detail">Distinguishes it from others of the same name.</param>
/// <param name="At">Its position.</param>
/// <param name="Population">Ranks a town, and the streets in it.</param>
/// <param name="Node">Its index in <see cref="RoadGraph.Places"/>, or -1.</param>
public sealed record NamedPoint(
    string Name, string Detail, GeoPoint At, int Population, int Node = -1);

/// <summary>A <see cref="NamedPoint"/> as a graph file stores it. No detail is -1.</summary>
internal readonly record struct GazetteerRow(
    GeoPoint At, int Name, int Detail, int Population, int Node = -1);

/// <summary>Named points in flat arrays. A search scans them, and makes few objects.</summary>
public sealed class Gazetteer
{
    // A rank holds, from the top: the mismatch, being no node, the population and the length.
    private const int MismatchShift = 48;
    private const int PopulationShift = 16;
    private const long NoNode = 1L << 47;

    internal Gazetteer(SearchNames names, SearchNames details, ReadOnlyMemory<GazetteerRow> rows) =>
        (Names, Details, Rows) = (names, details, rows);

    internal SearchNames Names { get; }

    internal SearchNames Details { get; }

    internal ReadOnlyMemory<GazetteerRow> Rows { get; }

    public static Gazetteer Of(IReadOnlyList<NamedPoint> points) => new(
        SearchNames.Of([.. points.Select(point => point.Name)]),
        SearchNames.Of([.. points.Select(point => point.Detail)]),
        points.Select((point, i) => new GazetteerRow(point.At, i, i, point.Population, point.Node))
            .ToArray());

    /// <summary>Returns the best matches first, each with its mismatch.</summary>
    public IEnumerable<(NamedPoint Point, int Mismatch)> Find(AddressQuery query, int max)
    {
        (FlatLists<byte> names, FlatLists<byte> details) = (Names.Words.Bytes, Details.Words.Bytes);
        int[] inDetails =
            [.. Enumerable.Range(0, details.Count).Select(i => query.FoundIn(details[i]))];
        ReadOnlySpan<GazetteerRow> rows = query.IsEmpty ? [] : Rows.Span;
        Shortlist found = new(max);
        for (int i = 0; i < rows.Length; i++)
        {
            GazetteerRow row = rows[i];
            ReadOnlySpan<byte> name = names[row.Name];
            int inDetail = row.Detail < 0 ? 0 : inDetails[row.Detail];
            if (!query.MayMatch(name, inDetail))
            {
                continue;
            }

            ReadOnlySpan<byte> detail = row.Detail < 0 ? [] : details[row.Detail];
            if (query.Mismatch(name, detail, inDetail) is { } mismatch)
            {
                long smallness = ((long)int.MaxValue - row.Population) << PopulationShift;
                long order = (row.Node < 0 ? NoNode : 0) + smallness + name.Length;
                found.Offer(((long)mismatch << MismatchShift) + order, i);
            }
        }

        return found.Best.Select(each => (PointAt(each.Item), (int)(each.Rank >> MismatchShift)));
    }

    /// <summary>Returns the most populous points in an area.</summary>
    public IEnumerable<NamedPoint> LargestIn(MapBox area, int max)
    {
        Shortlist found = new(max);
        ReadOnlySpan<GazetteerRow> rows = Rows.Span;
        for (int i = 0; i < rows.Length; i++)
        {
            if (area.Touches(MapBox.Of(rows[i].At)))
            {
                found.Offer(-rows[i].Population, i);
            }
        }

        return found.Best.Select(each => PointAt(each.Item));
    }

    /// <summary>Returns the towns of a name. Needs the order of <see cref="TownList"/>.</summary>
    public IEnumerable<NamedPoint> TownsNamed(string name)
    {
        string wanted = SearchNames.WordsOf(name);
        int first = ~Rows.Span.BinarySearch(new Before(Names.Words, wanted));
        return Enumerable.Range(first, Rows.Length - first)
            .TakeWhile(row => Names.Words[row] == wanted).Select(PointAt);
    }

    private NamedPoint PointAt(int index)
    {
        GazetteerRow row = Rows.Span[index];
        string detail = row.Detail < 0 ? "" : Details.Shown[row.Detail];
        return new NamedPoint(Names.Shown[row.Name], detail, row.At, row.Population, row.Node);
    }

    private readonly struct Before(FlatTexts words, string wanted) : IComparable<GazetteerRow>
    {
        public int CompareTo(GazetteerRow other) =>
            string.CompareOrdinal(wanted, words[other.Name]) > 0 ? 1 : -1;
    }
}

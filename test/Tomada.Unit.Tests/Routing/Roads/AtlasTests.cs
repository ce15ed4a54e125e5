namespace Tomada.Routing.Tests;

/// <summary>The lines and names that a graph file holds for maps and searches.</summary>
public class AtlasTests
{
    // Large enough for the file to store its atlas.
    private const int Side = 22;

    private static readonly string[] s_names =
    [
        "Rua Augusta", "Rua 25 de Março", "Rua 1 de Março", "BR-101", "BR-116", "Hauptstraße",
        "High Street", "Rua 7", "Rua 70", "living_street",
    ];

    private static readonly RoadGraph s_city = Reopen(City(0));

    [Theory]
    [InlineData("augu", "Rua Augusta")]
    [InlineData("Rua Augusta, 1500, São Paulo", "Rua Augusta")]
    [InlineData("R. Augusta, 1500 - Consolação, São Paulo - SP, 01304-001", "Rua Augusta")]
    [InlineData("Rua Augusta, s/n", "Rua Augusta")]
    [InlineData("Rua Augusta, 1500, apto 12", "Rua Augusta")]
    [InlineData("Rua Augusta nº 45", "Rua Augusta")]
    [InlineData("Rua Augusta n.º 45 B", "Rua Augusta")]
    [InlineData("Hauptstraße 12a", "Hauptstraße")]
    [InlineData("hauptstrasse 12-14, 10115", "Hauptstraße")]
    [InlineData("12 High Street", "High Street")]
    [InlineData("12, High St, SW1A 1AA", "High Street")]
    [InlineData("Rua 25 de Março 100", "Rua 25 de Março")]
    [InlineData("Rua 25 de Março, 1", "Rua 25 de Março")]
    [InlineData("Rua 1 de Março 25", "Rua 1 de Março")]
    [InlineData("Rua 70, 7", "Rua 70")]
    [InlineData("Rua 7, 70", "Rua 7")]
    [InlineData("BR-101", "BR-101")]
    [InlineData("br 116", "BR-116")]
    [InlineData("BR-999", null)]
    [InlineData("Rua Augusta, 1500, São Luís", null)]
    [InlineData("1500", null)]
    [InlineData("living", null)]
    [InlineData(", -", null)]
    public void An_address_finds_its_street(string text, string? street) => Assert.Equal(
        street is null ? [] : [(street, "São Paulo")],
        s_city.Atlas.Streets.Find(new AddressQuery(text), 1)
            .Select(found => (found.Point.Name, found.Point.Detail)));

    [Fact]
    public void An_area_has_each_of_its_road_sections_exactly_once()
    {
        for (int seed = 1; seed <= 30; seed++)
        {
            RoadGraph graph = seed == 1 ? s_city : City(seed);
            MapBox area = MapBox.Of(graph.At(seed * 15)).With(MapBox.Of(graph.At(seed * 3)));
            IEnumerable<(GeoPoint, GeoPoint)> sections =
                from node in Enumerable.Range(0, graph.NodeCount)
                from edge in graph.Edges[node].ToArray()
                select (graph.At(node), graph.At(edge.To));
            IEnumerable<(GeoPoint, GeoPoint)> drawn = Enum.GetValues<RoadKind>()
                .SelectMany(kind => graph.Atlas.LinesOf(kind).Near(area, 0))
                .SelectMany(line => line.Points.Zip(line.Points.Skip(1)));
            Assert.Equal(Inside(sections).Distinct(), Inside(drawn));

            IEnumerable<(long, long, int)> Inside(IEnumerable<(GeoPoint From, GeoPoint To)> all) =>
                all.Where(each => area.Touches(MapBox.Of(each.From).With(MapBox.Of(each.To))))
                    .Select(each => RoadShape.KeyOf(each.From, each.To, 0)).Order();
        }
    }

    [Fact]
    public void A_file_keeps_the_names_of_towns_and_junctions()
    {
        Assert.Equal("SP", Assert.Single(s_city.Atlas.Towns.TownsNamed("VILA TESTE")).Detail);
        Assert.Equal("Rua Augusta", Assert.Single(s_city.Atlas.Nodes.Find("augus", 10)).Name);
        Assert.Equal(
            s_city.StopPlaces.Where(place => place.Name == "Rua 7"),
            s_city.Atlas.Nodes.Named("rua 7"));
    }

    private static RoadGraph Reopen(RoadGraph graph)
    {
        Assert.True(RoadGraphFile.TryRead(RoadGraphFile.Write(graph).Span, out var read, out _));
        return read;
    }

    /// <summary>A grid in São Paulo with one-way streets and a copy of one junction.</summary>
    private static RoadGraph City(int seed)
    {
        Random random = new(seed);
        (int copy, int original) = (Side * Side, random.Next(Side * Side));
        List<RoadRow> rows = [];
        for (int from = 0; from < copy - Side; from++)
        {
            foreach (int to in (int[])[from + 1, from + Side])
            {
                RoadRow row = new(
                    from, to, 100, random.Next(4) == 0 ? 90 : 30,
                    random.Next(seed % 2 == 0 ? s_names.Length : 2), RoadTraits.None);
                rows.AddRange(new[] { row, row with { From = to, To = from } }
                    .Where(_ => random.Next(4) > 0));
            }
        }

        rows.AddRange(
            [.. rows.Where(row => row.From == original).Select(row => row with { From = copy })]);
        IEnumerable<Place> places = Enumerable.Range(0, copy).Append(original).Select((node, i) =>
            new Place(
                PlaceId.Parse($"osm-{100 + i}"), s_names[i % s_names.Length], "--",
                new(-23_550_000 + (node / Side * 900), -46_640_000 + (node % Side * 900))));
        RoadGraphParts parts = new([.. places], [.. s_names], rows, [original, copy])
        {
            Drawing = new([], [new Town("Vila Teste", new(-23_550_000, -46_640_000), 2_000)]),
        };
        Assert.True(RoadGraph.TryBuild(parts, out RoadGraph? graph, out string? why), why);
        return graph;
    }
}

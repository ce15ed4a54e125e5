using Tomada.Routing;

namespace Tomada.Import.Tests.Osm;

/// <summary>A position is attached to a road that a car can leave there.</summary>
public class SnapTests
{
    //  4------------5   a through road
    //  |     h      |   a house, 111 m from that road and 222 m from its gate
    //  |     7      |
    //  1-----2------3
    private static readonly GeoPoint s_house = new(4_000, 5_000);
    private static readonly GeoPoint s_gate = new(2_000, 5_000);

    [Theory]
    [InlineData("highway=motorway")]
    [InlineData("highway=motorway_link")]
    [InlineData("motorroad=yes")]
    [InlineData("tunnel=yes")]
    [InlineData("route=ferry")]
    public void A_house_beside_a_through_road_is_reached_from_its_gate(string tag)
    {
        RoadGraph graph = Hill(tag).Import();
        Assert.All(Enum.GetValues<PositionRole>(), role =>
        {
            RoadAccess access = RoadSnap.Attach(graph, s_house, role)!;
            Assert.Equal(s_gate, access.OnRoad);
            RouteEdge edge = Assert.Single(graph.FastestPath(MapText.Id(2), access.Place)!.Edges);
            Assert.Equal(("Hill Street", 222), (edge.Highway, edge.LengthM));
        });
    }

    [Theory]
    [InlineData("tunnel=no")]
    [InlineData("tunnel=building_passage")]
    [InlineData("highway=trunk")]
    public void Any_other_road_can_be_left_midway(string tag) => Assert.Equal(
        111, RoadSnap.Attach(Hill(tag).Import(), s_house, PositionRole.Charger)!.OffRoadM);

    [Fact]
    public void A_car_on_a_motorway_starts_there_in_its_direction()
    {
        RoadGraph graph = Hill("highway=motorway").Import();
        RoadAccess access = RoadSnap.Attach(graph, new(5_000, 5_000), PositionRole.Origin)!;
        Assert.Equal(0, access.OffRoadM);
        Assert.Equal(graph.NodeOf(MapText.Id(5)), graph.Target(Assert.Single(access.Lanes).Edge));
    }

    [Theory]
    [InlineData(-4_400, true)]
    [InlineData(-4_600, false)]
    public void A_charger_must_lie_within_500_m_of_a_road(int north, bool isReached)
    {
        RoadGraph graph = Hill("a=b").Import();
        GeoPoint at = new(north, 2_000);
        Assert.Equal(isReached, RoadSnap.Attach(graph, at, PositionRole.Charger) is not null);
        Assert.NotNull(RoadSnap.Attach(graph, at, PositionRole.Destination));
    }

    [Fact]
    public void A_street_behind_a_restricted_junction_is_entered_by_every_allowed_turn()
    {
        RoadGraph graph = Hill("a=b")
            .Restriction(20, 10, 2, 15, "restriction=no_left_turn")
            .Restriction(21, 11, 2, 11, "restriction=no_u_turn").Import();
        RoadAccess access = RoadSnap.Attach(graph, new(500, 5_100), PositionRole.Charger)!;
        Assert.Equal(MapText.Id(7), access.Place);
        Assert.Equal(
            ["osm-2", "osm-2-t2", "osm-7"],
            access.Lanes.Select(lane => graph.Places[lane.From].Id).Order().Select(id => id.Value));
    }

    private static MapText Hill(string tag) => new MapText()
        .Node(1, 0, 0).Node(2, 5, 0).Node(3, 10, 0).Node(4, 0, 5).Node(5, 10, 5)
        .Node(7, 5, 2, "barrier=gate", "access=private").Node(8, 5, 4)
        .Way(10, [1, 2], "highway=primary").Way(11, [2, 3], "highway=primary")
        .Way(12, [1, 4], "highway=primary").Way(13, [5, 3], "highway=primary")
        .Way(14, [4, 5], "highway=primary", tag)
        .Way(15, [2, 7], "highway=residential", "name=Hill Street")
        .Way(16, [7, 8], "highway=service", "access=private");
}

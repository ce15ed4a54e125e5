using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>One direction of the road that a position lies beside.</summary>
/// <param name="From">The node that the edge leaves.</param>
/// <param name="Edge">The edge.</param>
/// <param name="AlongM">Meters from that node to where the car leaves the road.</param>
internal readonly record struct Lane(int From, int Edge, int AlongM);

/// <summary>How a car gets between the roads of one graph and a position.</summary>
/// <param name="Place">The node that names the position in a plan.</param>
/// <param name="At">The position.</param>
/// <param name="OnRoad">Where the car leaves the map's roads.</param>
public sealed record RoadAccess(PlaceId Place, GeoPoint At, GeoPoint OnRoad)
{
    /// <summary>A position this close to a road's center line is on that road.</summary>
    internal const int RoadsideM = 20;

    /// <summary>The straight distance that the map does not cover.</summary>
    public int OffRoadM => (int)Math.Round(At.DistanceM(OnRoad));

    internal int Node { get; init; }

    /// <summary>Empty if the car leaves the roads at the node itself.</summary>
    internal ImmutableArray<Lane> Lanes { get; init; } = [];

    /// <summary>Identifies the node or road section that the position is attached to.</summary>
    internal int Stretch => Lanes.IsEmpty ? ~Node : Lanes[0].Edge;

    public bool Equals(RoadAccess? other) => At == other?.At && Stretch == other.Stretch;

    public override int GetHashCode() => At.GetHashCode();
}

/// <summary>Where a drive starts or ends: a node itself, or a position near it.</summary>
internal readonly record struct Spot(int Node, RoadAccess? Access = null)
{
    public static Spot Of(RoadGraph roads, PlaceId place, RoadAccess? access) => access switch
    {
        null => new Spot(roads.NodeOf(place)),
        { Lanes.IsEmpty: true, OffRoadM: <= RoadAccess.RoadsideM } => new Spot(access.Node),
        _ => new Spot(access.Node, access),
    };

    /// <summary>Returns a trip's start, via points and destination.</summary>
    public static Spot[] EndsOf(RoadGraph roads, TripQuery trip) =>
    [
        Of(roads, trip.From, trip.FromAccess),
        .. trip.Vias.Select(via => Of(roads, via.Place, via.Access)),
        Of(roads, trip.To, trip.ToAccess),
    ];

    public GeoPoint On(RoadGraph roads) => Access?.At ?? roads.At(Node);
}

using System.Collections.Immutable;

namespace Tomada.Routing;

/// <summary>The role of a position in a trip.</summary>
public enum PositionRole
{
    /// <summary>A charging location, which must lie at a road.</summary>
    Charger,

    /// <summary>The start, which can also be a moving car on a motorway.</summary>
    Origin,

    /// <summary>A via point or the destination.</summary>
    Destination,
}

/// <summary>Attaches a position to the nearest road that a car can leave there.</summary>
public sealed class RoadSnap
{
    private const double MetersPerMicrodegree = 0.111_195;

    /// <summary>A charger this close to a motorway is in a service area that the map lacks.
    /// </summary>
    private const int ServiceAreaM = 100;

    /// <summary>A motorway that passes a position counts as this much farther away.</summary>
    private const int PassingPenaltyM = 5_000;

    private readonly RoadGraph _roads;
    private readonly GeoPoint _at;
    private readonly PositionRole _role;
    private readonly double _eastM;
    private readonly int _withinM;
    private readonly List<GeoPoint> _line = [];
    private readonly List<Match> _matches = [];
    private double _bestM = double.MaxValue;

    private RoadSnap(RoadGraph roads, GeoPoint at, PositionRole role)
    {
        (_roads, _at, _role, _withinM) = (roads, at, role, DistanceMaxM(roads, role));
        _eastM = MetersPerMicrodegree * Math.Cos(at.LatitudeMicrodegrees * Math.PI / 180e6);
    }

    /// <summary>Returns how far from the map a position may be.</summary>
    public static int DistanceMaxM(RoadGraph roads, PositionRole role) =>
        roads.IsImported && role == PositionRole.Charger
            ? RoutingLimits.SiteOffRoadMaxM
            : RoutingLimits.OffMapMaxM;

    /// <summary>Returns the way to a position, or null if it is too far from the map.</summary>
    public static RoadAccess? Attach(RoadGraph roads, GeoPoint at, PositionRole role)
    {
        RoadSnap snap = new(roads, at, role);
        roads.Areas.Search(snap.DistanceM, snap._withinM, snap.Visit);
        return snap._matches.Count == 0 ? null : snap.Best();
    }

    private RoadAccess Best()
    {
        Match best = _matches.MinBy(each => (each.RankM, each.Lane.From, each.Lane.Edge));
        (int from, int edge, int alongM) = best.Lane;
        if (edge < 0)
        {
            return AccessAt(from, best.OnRoad, []);
        }

        (int to, int restM) = (_roads.Target(edge), _roads.LengthM(edge) - alongM);
        bool isFrom = _roads.IsStop(from) == _roads.IsStop(to)
            ? alongM <= restM
            : _roads.IsStop(from);
        (int node, int nodeM) = isFrom ? (from, alongM) : (to, restM);
        if (nodeM <= 1 && _roads.IsStop(node))
        {
            return AccessAt(node, _roads.At(node), []);
        }

        // Both directions, and those from each copy of a junction with turn restrictions.
        IEnumerable<Lane> lanes = _matches.Where(each => each.RankM <= best.RankM + 1)
            .Select(each => each.Lane)
            .Where(lane => lane.Edge >= 0 && SectionOf(lane) == SectionOf(best.Lane));
        return AccessAt(node, best.OnRoad, [.. lanes.OrderBy(lane => lane.Edge)]);
    }

    private RoadAccess AccessAt(int node, GeoPoint onRoad, ImmutableArray<Lane> lanes) =>
        new(_roads.Places.IdOf(node), _at, onRoad) { Node = node, Lanes = lanes };

    private (long, long, int) SectionOf(Lane lane) => RoadShape.KeyOf(
        _roads.At(lane.From), _roads.At(_roads.Target(lane.Edge)), _roads.LengthM(lane.Edge));

    private double Visit(int node)
    {
        (int first, int end) = _roads.IsImported ? _roads.EdgesOf(node) : (0, 0);
        bool hasRoad = false;
        for (int edge = first; edge < end; edge++)
        {
            if (!_roads.Traits(edge).HasFlag(RoadTraits.Ferry))
            {
                hasRoad = true;
                Project(node, edge);
            }
        }

        if (!hasRoad && _roads.IsStop(node))
        {
            GeoPoint at = _roads.At(node);
            Offer(new Lane(node, -1, 0), at, DistanceM(MapBox.Of(at)), _roads.IsImported);
        }

        return Math.Min(_withinM, _bestM + 1);
    }

    /// <summary>Offers the nearest point of an edge, on a plane around the position.</summary>
    private void Project(int from, int edge)
    {
        ref readonly RoadEdge road = ref _roads.Row(edge);
        _line.Clear();
        _line.Add(_roads.At(from));
        _roads.AddCourse(_line, road);
        (double leastM, double alongM, double totalM) = (double.MaxValue, 0, 0);
        GeoPoint nearest = default;
        for (int i = 1; i < _line.Count; i++)
        {
            (double x, double y) = Offset(_line[i - 1], _at);
            (double dx, double dy) = Offset(_line[i], _line[i - 1]);
            double stepM = Math.Max(0.001, Length(dx, dy));
            double share = Math.Clamp(-((x * dx) + (y * dy)) / (stepM * stepM), 0, 1);
            double distanceM = Length(x + (share * dx), y + (share * dy));
            if (distanceM < leastM)
            {
                (leastM, alongM) = (distanceM, totalM + (share * stepM));
                nearest = _line[i - 1].Toward(_line[i], share);
            }

            totalM += stepM;
        }

        Lane lane = new(from, edge, (int)Math.Round(road.LengthM * alongM / totalM));
        Offer(lane, nearest, leastM, road.IsThroughOnly);
    }

    private void Offer(Lane lane, GeoPoint onRoad, double distanceM, bool isThroughOnly)
    {
        if (isThroughOnly && _role == PositionRole.Charger && distanceM > ServiceAreaM)
        {
            return;
        }

        // Even for a position on it, a street above a tunnel wins over the tunnel.
        double rankM = distanceM + (isThroughOnly, distanceM, _role) switch
        {
            (false, _, _) => 0,
            (_, <= RoadAccess.RoadsideM, PositionRole.Origin) => 2 * RoadAccess.RoadsideM,
            (_, > RoadAccess.RoadsideM, PositionRole.Destination) => PassingPenaltyM,
            (_, > ServiceAreaM, _) => PassingPenaltyM,
            _ => RoutingLimits.SiteOffRoadMaxM,
        };
        if (distanceM <= _withinM && rankM <= _bestM + 1)
        {
            _bestM = Math.Min(_bestM, rankM);
            _matches.Add(new Match(rankM, lane, onRoad));
        }
    }

    private double DistanceM(MapBox box)
    {
        (int north, int east) = _at;
        int across = east >= box.West && east <= box.East ? 0 : Math.Min(
            Math.Abs(GeoPoint.Wrap(box.West - east)), Math.Abs(GeoPoint.Wrap(box.East - east)));
        int up = Math.Clamp(north, box.South, box.North) - north;
        return Length(across * _eastM, up * MetersPerMicrodegree);
    }

    private (double X, double Y) Offset(GeoPoint point, GeoPoint origin) => (
        GeoPoint.Wrap(point.LongitudeMicrodegrees - origin.LongitudeMicrodegrees) * _eastM,
        (point.LatitudeMicrodegrees - origin.LatitudeMicrodegrees) * MetersPerMicrodegree);

    private static double Length(double x, double y) => Math.Sqrt((x * x) + (y * y));

    private readonly record struct Match(double RankM, Lane Lane, GeoPoint OnRoad);
}

using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>A position in degrees.</summary>
internal sealed record MapPosition(double Latitude, double Longitude)
{
    public static MapPosition Of(GeoPoint point) =>
        new(point.LatitudeMicrodegrees / 1e6, point.LongitudeMicrodegrees / 1e6);

    public MapPosition Toward(MapPosition next, double share) => new(
        Latitude + ((next.Latitude - Latitude) * share),
        Longitude + ((next.Longitude - Longitude) * share));
}

/// <summary>A car on its trip. It is "driving" to the town, or "charging" or "parked" in it.
/// </summary>
internal sealed record CarView(
    string Driver, string Company, string Trip, string From, string To, MapPosition[] Route,
    MapPosition At, string Activity, string Town, int SocPermille);

/// <summary>Derives a car's position from its plan and its events. Thread-safe.</summary>
internal sealed class CarTrack(string driver, CompanyId home, DemoData data) : IProgress<CarEvent>
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Place> _places =
        data.Places.ToDictionary(each => each.Id.Value);

    private PlanBody? _plan;
    private CarView? _view;
    private CarEvent.Departed? _departed;

    public void Begin(string trip, PlanBody plan, int socPermille)
    {
        string from = plan.Drives[0].From;
        IEnumerable<EdgeBody> roads =
            plan.Drives.SelectMany(each => each.Edges).Where(edge => edge.Estimated != true);
        string[] route = [from, .. roads.Select(edge => edge.To)];
        lock (_gate)
        {
            (_plan, _departed) = (plan, null);

            // Staff can replace a node's roads, whose junctions then have no position here.
            _view = route.All(_places.ContainsKey)
                ? new CarView(
                    driver, home.Value, trip, _places[from].Name, _places[route[^1]].Name,
                    [.. route.Select(PositionOf)], PositionOf(from), "parked", _places[from].Name,
                    socPermille)
                : null;
        }
    }

    public void Report(CarEvent value)
    {
        lock (_gate)
        {
            _departed = value as CarEvent.Departed ?? _departed;
            _view = _view is null ? null : Apply(_view, value);
        }
    }

    /// <summary>Returns the car at a ledger time, or null before its first trip.</summary>
    public CarView? ViewAt(Timestamp now)
    {
        lock (_gate)
        {
            return _view?.Activity == "driving"
                ? _view with { At = Locate(_departed!, now) }
                : _view;
        }
    }

    private CarView Apply(CarView view, CarEvent happened) => happened switch
    {
        CarEvent.Departed left => view with { Activity = "driving", Town = _places[left.To].Name },
        CarEvent.Passed passed => view with { SocPermille = passed.SocPermille },
        CarEvent.Arrived came => view with
        {
            Activity = "parked",
            At = PositionOf(came.Place),
            SocPermille = came.SocPermille,
        },
        CarEvent.Charging now => view with { Activity = "charging", SocPermille = now.SocPermille },
        CarEvent.Charged done => view with { Activity = "parked", SocPermille = done.SocPermille },
        _ => view,
    };

    private MapPosition Locate(CarEvent.Departed left, Timestamp now)
    {
        DriveBody drive = _plan!.Drives.First(each => each.From == left.From && each.To == left.To);
        MapPosition at = PositionOf(left.From);
        double hours = Math.Max(0, now.Since(left.At).TotalHours);
        foreach (EdgeBody edge in drive.Edges)
        {
            double edgeHours = edge.LengthM / 1_000.0 / edge.SpeedKmh;
            if (hours < edgeHours)
            {
                return at.Toward(PositionOf(edge.To), hours / edgeHours);
            }

            (at, hours) = (PositionOf(edge.To), hours - edgeHours);
        }

        return at;
    }

    private MapPosition PositionOf(string place) => MapPosition.Of(_places[place].At);
}

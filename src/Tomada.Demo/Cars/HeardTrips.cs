using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>What the company said of each trip of a car last; it may speak at any time.</summary>
public sealed class HeardTrips
{
    private readonly SortedDictionary<TripId, ReservationBody> _trips = [];
    private readonly Lock _gate = new();
    private volatile LegBrokenBody? _broken;

    /// <summary>The stop that broke last, until the driver has reserved again.</summary>
    public LegBrokenBody? Broken
    {
        get => _broken;
        set => _broken = value;
    }

    /// <summary>The trip that waits for its stops; null when none does.</summary>
    public TripId? Waiting
    {
        get
        {
            lock (_gate)
            {
                return _trips.Values.FirstOrDefault(
                    each => each.State == ReservationState.Waiting)?.Trip;
            }
        }
    }

    public void Take(ReservationBody changed)
    {
        lock (_gate)
        {
            _trips[changed.Trip] = changed;
        }
    }

    public ReservationBody? Find(TripId trip)
    {
        lock (_gate)
        {
            return _trips.GetValueOrDefault(trip);
        }
    }
}

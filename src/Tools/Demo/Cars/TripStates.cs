using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>The latest known state of each of a car's trips. Thread-safe.</summary>
public sealed class TripStates
{
    private readonly SortedDictionary<TripId, ReservationBody> _trips = [];
    private readonly Lock _gate = new();
    private volatile LegBrokenBody? _broken;

    /// <summary>The last stop that an operator failed to honor, until a new reservation.</summary>
    public LegBrokenBody? Broken
    {
        get => _broken;
        set => _broken = value;
    }

    /// <summary>The trip on the waiting list, if any.</summary>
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

    public void Update(ReservationBody changed)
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

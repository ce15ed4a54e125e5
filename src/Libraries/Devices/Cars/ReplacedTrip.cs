using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>What a new reservation takes the place of.</summary>
/// <param name="Trip">A trip of the car that is confirmed, or has a broken stop.</param>
/// <param name="Leg">The number of one stop of it; null for the whole trip.</param>
public sealed record ReplacedTrip(TripId Trip, int? Leg = null)
{
    /// <summary>The stop that an owner could not keep.</summary>
    public static ReplacedTrip Of(LegBrokenBody broken) => new(broken.Leg.Trip, broken.Leg.Number);
}

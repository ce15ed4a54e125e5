using Tomada.DeviceApi;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Devices;

/// <summary>
/// What of a car's trip is behind it though this program did not do it: a driver types the plug's
/// code at the charger, or another program of the car charged.
/// </summary>
internal sealed class TripProgress(
    string car,
    VehicleModel vehicle,
    CarMemory memory,
    Battery battery,
    Driving driving,
    IProgress<CarEvent> progress)
{
    private const string Fulfilled = "FULFILLED";

    // Nobody charges at such a leg any more.
    private static readonly string[] s_over = ["BROKEN", "CANCELED", "REPLACED", "UNUSED"];

    private readonly Lock _gate = new();
    private bool _isMoving;

    /// <summary>Between these two the program itself drives or charges, and hears of its own doing.
    /// </summary>
    public void Begin()
    {
        lock (_gate)
        {
            _isMoving = true;
        }
    }

    public void End()
    {
        lock (_gate)
        {
            _isMoving = false;
        }
    }

    /// <summary>What a stop cost: the meter's own number.</summary>
    public void Hear(PriceBody price) => Pass(price.Session.Leg, price.EnergyWh);

    /// <summary>What its driver reads on the display.</summary>
    public void Show(int socPermille)
    {
        battery.Show(vehicle.WhAt(socPermille));
        memory.WriteBattery(battery.EnergyWh, driving.Place);
    }

    /// <summary>An answer that may hold the company's history of the car.</summary>
    public void Hear(Reply reply)
    {
        if (reply.Ok && reply.TryRead(out HistoryReply? history, out _))
        {
            foreach (ReservationBody each in history.Trips)
            {
                Hear(each);
            }
        }
    }

    /// <summary>Stores the new EVSE of each leg that its CPO moved.</summary>
    public void FollowMoves(ReservationBody changed)
    {
        lock (_gate)
        {
            // The newest file is the current trip, so an unchanged one is not written again.
            if (changed.Moved is not null && memory.ReadTrip(changed.Trip) is { } trip
                && trip.Legs.Any(leg => Follow(leg).Evse != leg.Evse))
            {
                memory.WriteTrip(trip with { Legs = [.. trip.Legs.Select(Follow)] });
            }
        }

        ReservedLegBody Follow(ReservedLegBody leg) => leg with
        {
            Evse = changed.Moved?.FirstOrDefault(each => each.Leg == leg.Leg)?.Evse ?? leg.Evse,
        };
    }

    /// <summary>How the company has the trip; what was reserved stands for what flowed.</summary>
    private void Hear(ReservationBody told)
    {
        FollowMoves(told);
        if (memory.ReadTrip(told.Trip) is not { } trip)
        {
            return;
        }

        for (int i = 0; i < Math.Min(told.Legs.Length, trip.Legs.Length); i++)
        {
            if (told.Legs[i] == Fulfilled)
            {
                Pass(trip.Legs[i].Leg, trip.Legs[i].EnergyWh);
            }
            else if (s_over.Contains(told.Legs[i]))
            {
                LeaveOut(trip.Legs[i].Leg);
            }
        }
    }

    private void LeaveOut(LegId leg)
    {
        lock (_gate)
        {
            if (!_isMoving && memory.ReadTrip(leg.Trip) is { } trip && trip.NextCharge?.Leg == leg
                && memory.InPlaceOfNext(trip) is null)
            {
                memory.WriteTrip(trip with { StepsDone = trip.StepsDone + 1 });
            }
        }
    }

    private void Pass(LegId leg, long energyWh)
    {
        lock (_gate)
        {
            if (_isMoving || memory.ReadTrip(leg.Trip) is not { } trip
                || trip.StepsDone >= trip.StepsUntil(leg.Number))
            {
                return;
            }

            if (trip.Plan is { } plan && trip.StepsDone < trip.StepsUntil(leg.Number) - 1)
            {
                // It was driven there by somebody else too: as planned, for all that is known.
                StopBody stop = plan.Stops[leg.Number - 1];
                battery.Show(vehicle.WhAt(stop.DepartureSocPermille));
                driving.Place = stop.Place;
            }
            else
            {
                battery.Charge(energyWh);
            }

            memory.WriteTrip(trip with { StepsDone = trip.StepsUntil(leg.Number) });
            memory.WriteBattery(battery.EnergyWh, driving.Place);
            progress.Report(new CarEvent.ChargedElsewhere(
                car, trip.Legs[leg.Number - 1].Evse, battery.SocPermille, energyWh));
        }
    }
}

namespace Tomada.Billing.Tests.LongTrips;

/// <summary>Finds the shortest time of a one-way trip from the true car and weather.</summary>
internal static class PerfectPlan
{
    /// <summary>Levels of charge. Each rounding is in the plan's favor.</summary>
    private const int Levels = 1_000;
    private const int ReserveLevel = Levels / 10;

    public static double FindMinutes(LongTrip trip)
    {
        double[] soonest = new double[Levels + 1];
        Array.Fill(soonest, double.PositiveInfinity);
        soonest[trip.StartPercent * Levels / 100] = 0;
        int km = 0;
        foreach (Charger charger in trip.Chargers.DistinctBy(each => each.Km))
        {
            soonest = Charge(trip.Car, charger, Drive(trip, km, charger.Km, soonest));
            km = charger.Km;
        }

        return Drive(trip, km, trip.EndKm, soonest).Min();
    }

    private static double[] Drive(LongTrip trip, int fromKm, int toKm, double[] soonest)
    {
        int[] marks = [.. Enumerable.Range(fromKm, toKm - fromKm)];
        double minutes = marks.Sum(km => 60 / trip.SpeedKmh(km));
        int used = (int)(marks.Sum(trip.WhPerKm) * Levels / trip.Car.BatteryWh);
        return [.. soonest.Select((_, level) => level >= ReserveLevel && level + used <= Levels
            ? soonest[level + used] + minutes
            : double.PositiveInfinity)];
    }

    private static double[] Charge(RealCar car, Charger charger, double[] arrived)
    {
        double[] left = [.. arrived];
        double stepWh = (double)car.BatteryWh / Levels;
        double plugged = double.PositiveInfinity;
        for (int level = 0; level < Levels; level++)
        {
            plugged = Math.Min(plugged, arrived[level] + TripDriver.PlugIn + TripDriver.PlugOut)
                + (stepWh * 60 / car.PowerW(level * stepWh, charger));
            left[level + 1] = Math.Min(left[level + 1], plugged);
        }

        return left;
    }
}

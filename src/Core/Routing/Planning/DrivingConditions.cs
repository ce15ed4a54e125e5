namespace Tomada.Routing;

/// <summary>
/// Adds the load, the weather and a safety margin to a car's consumption. Load and temperature are
/// rounded to bands, so that similar requests share their drives. docs/internals/data-sources.md
/// compares the result with published figures.
/// </summary>
internal static class DrivingConditions
{
    private const int PayloadBandKg = 50;
    private const int TemperatureBandC = 5;

    /// <summary>The rolling resistance of one kilogram, as in the built-in models.</summary>
    private const double RollingWhPerKmPerKg = 0.027;

    private const int UsualC = 20;
    private const double KelvinAtZero = 273.15;

    /// <summary>The share that tires, gears and battery lose for each degree of cold.</summary>
    private const double ColdLossPerDegree = 0.004;

    private const int HeatingBelowC = 15;
    private const int CoolingAboveC = 25;
    private const double CabinWPerDegree = 120;

    /// <summary>Returns the car for a query that has its <see cref="CautiousPresets"/>.</summary>
    public static VehicleModel Of(TripQuery query) =>
        Of(query.Vehicle, query.PayloadKg!.Value, query.TemperatureC!.Value);

    public static VehicleModel Of(VehicleModel car, int payloadKg = 0, int temperatureC = UsualC)
    {
        int bandKg = (payloadKg + PayloadBandKg - 1) / PayloadBandKg * PayloadBandKg;
        int bandC = TemperatureBandC * (int)Math.Round((double)temperatureC / TemperatureBandC);
        return car with
        {
            Consumption =
                Adjust(car.Consumption, bandKg, bandC, RoutingLimits.EnergyMarginPermille),
        };
    }

    public static Consumption Adjust(
        Consumption usual, int payloadKg, int temperatureC, int marginPermille)
    {
        // Warm air is thinner, but the plan does not count on that.
        int coldDegrees = Math.Max(0, UsualC - temperatureC);
        double airDensity = (KelvinAtZero + UsualC) / (KelvinAtZero + UsualC - coldDegrees);
        double coldLoss = 1 + (coldDegrees * ColdLossPerDegree);
        int cabinDegrees =
            Math.Max(0, Math.Max(HeatingBelowC - temperatureC, temperatureC - CoolingAboveC));
        return new Consumption(
            WithMargin((usual.RollingWhPerKm + (payloadKg * RollingWhPerKmPerKg)) * coldLoss),
            WithMargin(usual.AirWhPerKmAt100 * airDensity * coldLoss),
            WithMargin(usual.AuxiliaryW + (cabinDegrees * CabinWPerDegree)));

        int WithMargin(double value) => (int)Math.Round(value * (1000 + marginPermille) / 1000);
    }
}

using Tomada.Primitives.Encoding;

namespace Tomada.Routing;

/// <summary>
/// What driving takes, from three measurable parts: rolling resistance (the same on every
/// kilometre), air resistance (with the square of the speed) and everything that runs by the hour
/// (air conditioning, electronics).
/// </summary>
/// <param name="RollingWhPerKm">Wh per km at any speed: 10 to 500.</param>
/// <param name="AirWhPerKmAt100">Wh per km of air resistance at 100 km/h: 10 to 1000.</param>
/// <param name="AuxiliaryW">W while the car is on: 0 to 10,000.</param>
public sealed record Consumption(int RollingWhPerKm, int AirWhPerKmAt100, int AuxiliaryW)
{
    /// <summary>
    /// Rolling resistance in permille of the weight: a kilometre of it takes what lifting the car
    /// by so many metres takes, whatever it weighs (docs/internals/data-sources.md).
    /// </summary>
    private const double RollingPermille = 8.5;

    /// <summary>
    /// What comes back of the energy that a car brakes away, of what it took to lift it: a cautious
    /// figure of ours, for two conversions and some use of the brakes.
    /// </summary>
    private const double RecoveredShare = 0.6;

    public static Codec<Consumption> Codec { get; } = RecordCodec<Consumption>.Part()
        .Field(1, "rollingWhPerKm", of => of.RollingWhPerKm, Codecs.Int(10, 500))
        .Field(2, "airWhPerKmAt100", of => of.AirWhPerKmAt100, Codecs.Int(10, 1_000))
        .Field(3, "auxiliaryW", of => of.AuxiliaryW, Codecs.Int(0, 10_000));

    /// <summary>
    /// Wh for so many metres at a steady speed in km/h, above 0. What a road loses in height is
    /// saved whole where it is so gentle that the car rolls on without braking, and in part where
    /// it is steeper; up and down are taken to be equally steep. A road never takes less than
    /// nothing: searches for the least need that, and a battery that is full takes nothing back.
    /// </summary>
    public double EnergyWh(double lengthM, double speedKmh, Slope slope = default)
    {
        double relative = speedKmh / 100;
        double resistedWhPerKm = RollingWhPerKm + (AirWhPerKmAt100 * relative * relative);
        double levelWh = lengthM * (resistedWhPerKm + (AuxiliaryW / speedKmh)) / 1000;
        if (slope == default)
        {
            return levelWh;
        }

        double liftWhPerM = RollingWhPerKm / RollingPermille;
        double fallWh = slope.FallM * liftWhPerM;
        double rolledWh = Math.Min(
            fallWh, lengthM * resistedWhPerKm / 1000 * slope.FallM / (slope.RiseM + slope.FallM));
        double savedWh = rolledWh + ((fallWh - rolledWh) * RecoveredShare);
        return Math.Max(0, levelWh + (slope.RiseM * liftWhPerM) - savedWh);
    }
}

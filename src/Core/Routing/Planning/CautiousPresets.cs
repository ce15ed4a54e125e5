namespace Tomada.Routing;

/// <summary>
/// The load and temperature of a query that has none. Both err toward more energy. The climate is
/// a rough estimate from the latitude and the month.
/// </summary>
internal static class CautiousPresets
{
    private const int PayloadKg = 150;

    private const double TropicsC = 27;
    private const double TropicsDegrees = 18;
    private const double CoolerPerDegree = 0.5;
    private const double SeasonalSwingPerDegree = 0.18;

    /// <summary>How far a cold night or a hot afternoon is from the month's mean.</summary>
    private const double WeatherC = 7;

    /// <summary>Cooling uses more energy than any cold above this temperature does.</summary>
    private const int MildC = 15;
    private const int StepC = 5;
    private const int ColdestC = -25;

    public static TripQuery AddTo(TripQuery query, RoadGraph roads) => query with
    {
        PayloadKg = query.PayloadKg ?? PayloadKg,
        TemperatureC = query.TemperatureC ?? EstimateC(
            Spot.EndsOf(roads, query).Select(end => end.On(roads).LatitudeMicrodegrees / 1e6),
            query.Departure.ToDateTimeOffset().Month),
    };

    /// <summary>Returns a cold night's temperature, or a hot day's where it is warm.</summary>
    public static int EstimateC(IEnumerable<double> latitudes, int month)
    {
        // 1 in July, and -1 in January.
        double season = -Math.Cos((month - 1) * Math.PI / 6);
        double[] means = [.. latitudes.Select(latitude => TropicsC
            - (CoolerPerDegree * Math.Max(0, Math.Abs(latitude) - TropicsDegrees))
            + (SeasonalSwingPerDegree * latitude * season))];
        double lowC = means.Min() - WeatherC;
        return lowC < MildC
            ? Math.Max(ColdestC, StepC * (int)Math.Floor(lowC / StepC))
            : StepC * (int)Math.Round((means.Max() + WeatherC) / StepC);
    }
}

using System.Globalization;
using Tomada.DeviceApi;

namespace Tomada.Billing.Tests.LongTrips;

/// <summary>Drivers whose cars share no code with the planner request trips, and drive them.
/// </summary>
public sealed class LongTripTests
{
    private const int Trips = 24;
    private const int TracesMax = 3;
    private const double SlowerMax = 1.10;

    /// <summary>The rounding of a driver's retries at an occupied charger.</summary>
    private const double ToleranceMinutes = 1;

    [Theory]
    [InlineData(0)]
    [InlineData(1_000, Explicit = true)]
    public void A_driver_arrives_gets_the_energy_and_pays_no_unfair_fee(long first)
    {
        first = Read("TOMADA_BILLING_SEED") ?? first;
        int count = (int)(Read("TOMADA_TRIPS") ?? (first == 0 ? Trips : 10 * Trips));
        bool isReleasedApp = Read("TOMADA_TRIPS_RELEASED_APP") == 1;
        List<Verdict> all = [];
        for (long seed = first; seed < first + count; seed++)
        {
            LongTrip trip = LongTrip.Create(seed);
            Verdict verdict = Judge(seed % 2 == 0 ? trip : trip.WithoutConditions(), isReleasedApp);
            bool isTraced = count == 1
                || (verdict.Faults.Count > 0 && all.Count(x => x.Faults.Count > 0) < TracesMax);
            Print(isTraced ? verdict.Trace : null);
            all.Add(verdict with { Trace = "" });
        }

        double[] ratios = [.. all.Select(each => each.Slower).OfType<double>().Order()];
        Print($"Seeds {first} to {first + count - 1}: {all.Sum(x => x.SilentFees)} fees of silent "
            + $"drivers, {all.Sum(x => x.Fees)} of the others. {ratios.Length} ordinary trips take "
            + $"{ratios.DefaultIfEmpty().Average():F3} of the perfect time, and at most "
            + $"{ratios.LastOrDefault():F3}.");
        string[] failed =
        [
            .. from each in all
               from fault in each.Faults
               group each.Seed by fault into seeds
               select $"{seeds.Key}: {seeds.Count()}, such as {string.Join(' ', seeds.Take(12))}",
        ];
        Assert.True(failed.Length == 0, string.Join('\n', failed));
    }

    [Theory]
    [InlineData(197)]
    [InlineData(1_135)]
    [InlineData(2_077)]
    [InlineData(2_163)]
    [InlineData(2_343)]
    [InlineData(11_071)]
    [InlineData(11_266)]
    [InlineData(12_176)]
    [InlineData(116_017, false)]
    [InlineData(500_631)]
    [InlineData(710_220)]
    [InlineData(710_616)]
    [InlineData(713_379, false)]
    [InlineData(832_202)]
    [InlineData(832_877, false)]
    [InlineData(834_405, false)]
    public void A_trip_that_once_failed_has_no_fault(long seed, bool hasConditions = true)
    {
        LongTrip trip = LongTrip.Create(seed);
        Verdict verdict =
            Judge(hasConditions ? trip : trip.WithoutConditions(), isReleasedApp: false);
        Assert.True(verdict.Faults.Count == 0, verdict.Trace);
    }

    [Fact]
    public void The_judge_finds_the_faults_of_an_app_that_omits_weather_and_chargers()
    {
        IEnumerable<Verdict> verdicts = Enumerable.Range(0, 10 * Trips)
            .Select(seed => Judge(LongTrip.Create(seed), isReleasedApp: true));

        Assert.Contains(verdicts, each => each.Faults.Contains(TripFault.NoPlan));
        Assert.Contains(verdicts, each => each.Faults.Contains(TripFault.Stranded));
        Assert.Contains(verdicts, each => each.SilentFees > 0);
    }

    private static long? Read(string name) =>
        Environment.GetEnvironmentVariable(name) is { } text
            ? long.Parse(text, CultureInfo.InvariantCulture)
            : null;

    private static void Print(string? text)
    {
        if (text is not null)
        {
            TestContext.Current.TestOutputHelper!.WriteLine(text);
        }
    }

    /// <summary>Drives the same day twice: saying nothing, and reporting every delay.</summary>
    private static Verdict Judge(LongTrip trip, bool isReleasedApp)
    {
        TripNetwork network = new(trip);
        TripDriver silent = new(trip, network with { }, reports: false, isReleasedApp);
        TripDriver reporting = new(trip, network, reports: true, isReleasedApp);
        try
        {
            silent.Play();
            reporting.Play();
        }
        catch (Xunit.Sdk.XunitException failed)
        {
            return new(trip.Seed, [TripFault.Rejected], 0, 0, null, $"{failed.Message}\n{Trace()}");
        }

        HashSet<TripFault> faults = [.. silent.Faults, .. reporting.Faults];
        bool hasArrived = silent.Minutes > 0 && reporting.Minutes > 0;

        // After a failed charger, the two may choose different plans, and one is luckier.
        if (hasArrived && trip.FaultKm is null && (reporting.Fees > silent.Fees
            || reporting.Minutes > silent.Minutes + ToleranceMinutes))
        {
            faults.Add(TripFault.WorseForReporting);
        }

        double? slower = hasArrived && trip.IsOrdinary
            ? reporting.Minutes / FindPerfectMinutes(trip, reporting.Planned!)
            : null;
        if (slower > SlowerMax)
        {
            faults.Add(TripFault.TooSlow);
        }

        return new(
            trip.Seed, faults, silent.Fees, reporting.Fees, slower,
            $"{string.Join(", ", faults)} {slower:F3} {Trace()}");

        string Trace() => string.Join(
            "\n  ", [$"{trip}", "Silent:", .. silent.Log, "Reporting:", .. reporting.Log]);
    }

    /// <summary>A planner that was not told the conditions must allow for those that it assumed.
    /// </summary>
    private static double FindPerfectMinutes(LongTrip trip, PlanBody plan) => trip.HasConditions
        ? PerfectPlan.FindMinutes(trip)
        : new[] { trip, trip.With(plan.TemperatureC!.Value, plan.PayloadKg!.Value) }
            .Max(PerfectPlan.FindMinutes);

    private sealed record Verdict(
        long Seed, HashSet<TripFault> Faults, int SilentFees, int Fees, double? Slower,
        string Trace);
}

using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>Summarizes loads that several systems ran in alternating rounds.</summary>
internal static class Rounds
{
    /// <summary>The name of the system that runs the program of <c>--baseline</c>.</summary>
    public const string Baseline = "baseline";

    /// <summary>The CPU time of a decision with one client, relative to release 80d72838.</summary>
    private const double CpuRatioMax = 0.5;

    /// <summary>The same under load, relative to the newest release. More is not just noise.
    /// </summary>
    private const double LoadedCpuRatioMax = 1.25;

    private static readonly (string Id, string Unit, Func<Measured, double?> Of)[] s_compared =
    [
        ("cpu", "ms", each => each.CpuPer1000),
        ("switches", "switches", each => each.Switches),
        ("syncs", "syncs", each => each.Syncs),
        ("allocated", "kB", each => each.AllocatedKb),
        ("p50", "ms", each => each.P50),
        ("rate", "1/s", each => each.PerSecond),
    ];

    /// <summary>Returns the medians of the rounds, for each system and load.</summary>
    public static List<Measured> Medians(IEnumerable<Measured> all) =>
        [.. all.GroupBy(each => (each.System, each.Load)).Select(rounds => MediansOf([.. rounds]))];

    /// <summary>
    /// Compares the first system with the baseline. Each ratio is the median of the ratios within
    /// a round, because the machine's speed changes between rounds.
    /// </summary>
    public static IEnumerable<Criterion> CompareWithBaseline(int nodes, IReadOnlyList<Measured> all)
    {
        foreach (IGrouping<string, Measured> load in all.GroupBy(each => each.Load))
        {
            Measured[] ours = [.. load.Where(each => each.System == all[0].System)];
            Measured[] theirs = [.. load.Where(each => each.System == Baseline)];
            foreach ((string id, string unit, Func<Measured, double?> of) in s_compared)
            {
                double?[] ratios = [.. ours.Zip(theirs, (one, other) => of(one) / of(other))];
                if (Median(ratios) is not { } ratio)
                {
                    continue;
                }

                double measured = Median(ours.Select(of)) ?? 0;
                double? target = (nodes, load.Key, id) switch
                {
                    (3, Measurement.OneClient, "cpu") => CpuRatioMax,
                    (3, Measurement.ManyClients, "cpu") => LoadedCpuRatioMax,
                    _ => null,
                };
                yield return new Criterion(
                    $"n{nodes}-{ours[0].Slug}-{id}-beside-{Baseline}",
                    Math.Round(measured, 3),
                    target is { } most ? Math.Round(most * measured / ratio, 3) : null,
                    unit,
                    target is null || ratio <= target,
                    $"median of {ratios.Length} rounds",
                    $"{Baseline} ({BenchReport.Number(ratios.Min())} to "
                        + $"{BenchReport.Number(ratios.Max())})",
                    Math.Round(ratio, 3));
            }
        }
    }

    private static Measured MediansOf(Measured[] rounds)
    {
        double? Of(Func<Measured, double?> value) => Median(rounds.Select(value));
        return rounds[^1] with
        {
            Count = rounds.Sum(each => each.Count),
            PerSecond = Of(each => each.PerSecond) ?? 0,
            P50 = Of(each => each.P50) ?? 0,
            P95 = Of(each => each.P95) ?? 0,
            P99 = Of(each => each.P99) ?? 0,
            Max = rounds.Max(each => each.Max),
            BlocksPerSecond = Of(each => each.BlocksPerSecond),
            CpuPer1000 = Of(each => each.CpuPer1000) ?? 0,
            ClientCpuPer1000 = Of(each => each.ClientCpuPer1000) ?? 0,
            Switches = Of(each => each.Switches),
            Syncs = Of(each => each.Syncs),
            AllocatedKb = Of(each => each.AllocatedKb),
            Failed = rounds.Sum(each => each.Failed),
            FirstFailure = rounds.Select(each => each.FirstFailure).OfType<string>()
                .FirstOrDefault(),
        };
    }

    private static double? Median(IEnumerable<double?> values)
    {
        double[] sorted = [.. values.OfType<double>().Where(double.IsFinite).Order()];
        return sorted.Length == 0
            ? null
            : (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
    }
}

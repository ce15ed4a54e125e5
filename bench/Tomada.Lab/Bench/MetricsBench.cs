using System.CommandLine;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>
/// <c>tomada bench metrics</c>: the throughput of a network whose nodes are scraped, compared with
/// one without metrics. They take the load in turns, because a machine's speed varies.
/// </summary>
internal static class MetricsBench
{
    private const int Nodes = 3;
    private const int Clients = 256;
    private const double CostPercentMax = 3;

    /// <summary>Fifteen times as often as a usual Prometheus configuration.</summary>
    private static readonly TimeSpan s_scrapeInterval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_compilingMax = TimeSpan.FromMinutes(1);

    public static Command Create()
    {
        Option<int> rounds =
            BenchCommand.Number("--rounds", 10, 1, 50, "Rounds for each network");
        Option<int> seconds = BenchCommand.Number(
            "--seconds", 5, 1, BenchOptions.SecondsMax, "Seconds measured per round");
        Option<int> warmup = BenchCommand.Number(
            "--warmup", 15, 1, BenchOptions.SecondsMax,
            "Seconds of warm-up load, extended while the nodes are still JIT-compiling");
        Option<FileInfo?> json = BenchCommand.Json();
        Command command = new("metrics", "Measure the throughput that serving metrics costs.")
        {
            rounds, seconds, warmup, json,
        };
        command.SetAction((parsed, stop) =>
        {
            BenchOptions options = new(
                Nodes, Down: 0, [], [Clients], [], TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                TimeSpan.FromSeconds(parsed.GetValue(warmup)), null, parsed.GetValue(json), false);
            return Task.Run(
                () => BenchRun.InFolderAsync(
                    false, at => MeasureAsync(options, parsed.GetValue(rounds), at, stop), stop),
                CancellationToken.None);
        });
        return command;
    }

    private static async Task<int> MeasureAsync(
        BenchOptions options, int rounds, string folder, CancellationToken stop)
    {
        await using TomadaSystem off = new(Subfolder(folder, "off"), Nodes);
        await using TomadaSystem on = new(Subfolder(folder, "on"), Nodes) { HasMetrics = true };
        foreach (TomadaSystem network in (TomadaSystem[])[off, on])
        {
            await BenchRun.StartAsync(network, stop);
            await ScrapeDuringAsync(
                network, new Measurement(network, options).WarmAsync(s_compilingMax, stop), stop);
        }

        List<Measured> without = [], with = [];
        for (int round = 0; round < rounds; round++)
        {
            // The order alternates, so that a steady drift favors neither network.
            foreach (TomadaSystem network in round % 2 == 0 ? [off, on] : (TomadaSystem[])[on, off])
            {
                Task<Measured> load = new Measurement(network, options).ClosedAsync(Clients, stop);
                await ScrapeDuringAsync(network, load, stop);
                string name = network.HasMetrics ? "metrics on" : "metrics off";
                (network.HasMetrics ? with : without).Add(
                    BenchRun.Told(await load with { Load = name }));
            }
        }

        return Report(options, without, with);
    }

    /// <summary>Waits for a load, and scrapes the nodes meanwhile if they have metrics.</summary>
    private static async Task ScrapeDuringAsync(
        TomadaSystem network, Task running, CancellationToken stop)
    {
        using HttpClient http = new();
        while (network.HasMetrics
            && await Task.WhenAny(running, Task.Delay(s_scrapeInterval, stop)) != running)
        {
            foreach (DemoCompany company in network.Companies)
            {
                await http.GetByteArrayAsync(
                    new Uri($"http://{company.Endpoints.Metrics}/metrics"), stop);
            }
        }

        await running;
    }

    private static int Report(BenchOptions options, List<Measured> without, List<Measured> with)
    {
        double[] costs =
            [.. without.Zip(with, (off, on) => 100 * (1 - (on.PerSecond / off.PerSecond))).Order()];
        double median = (costs[(costs.Length - 1) / 2] + costs[costs.Length / 2]) / 2;
        Criterion[] criteria =
        [
            new(
                "metrics-throughput-cost", Math.Round(median, 1), CostPercentMax, "%",
                median <= CostPercentMax,
                $"median of {costs.Length} rounds, from {costs[0]:0.0} to {costs[^1]:0.0}"),
            Criterion.Exactly(
                "metrics-failed", without.Concat(with).Sum(each => each.Failed), 0, "transactions",
                "not decided"),
        ];
        BenchReport.PrintLoads(
            AnsiConsole.Console,
            $"{Nodes} nodes, {Clients} clients, {options.Window.TotalSeconds} s per round",
            [.. without, .. with]);
        BenchReport.PrintCriteria(AnsiConsole.Console, criteria);
        bool passed = criteria.All(each => each.Passed);
        if (options.JsonFile is { } file)
        {
            CriteriaFile.Write(file.FullName, criteria, passed, "bench metrics");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private static string Subfolder(string folder, string name) =>
        Directory.CreateDirectory(Path.Combine(folder, name)).FullName;
}

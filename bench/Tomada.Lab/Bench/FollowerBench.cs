using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using Spectre.Console;
using Tomada.Api;
using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>
/// <c>tomada bench follower</c>: how long a follower's public API takes to reach a height that a
/// member has reached, under a constant load.
/// </summary>
internal static class FollowerBench
{
    private const int Nodes = 3;
    private const int Clients = 256;
    private const double LagMsMax = 1_000;
    private const double RateShareMin = 0.95;

    /// <summary>The resolution of the measurement. It stays below the public rate limit.</summary>
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(25);

    public static Command Create()
    {
        Option<int> rate =
            BenchCommand.Number("--rate", 1_000, 1, 100_000, "Transactions per second");
        Option<int> seconds =
            BenchCommand.Number("--seconds", 30, 1, BenchOptions.SecondsMax, "Seconds measured");
        Option<int> warmup = BenchCommand.Number(
            "--warmup", 20, 1, BenchOptions.SecondsMax, "Seconds of warm-up load");
        Option<FileInfo?> json = BenchCommand.Json();
        Command command = new("follower", "Measure how far a follower lags behind the chain.")
        {
            rate, seconds, warmup, json,
        };
        command.SetAction((parsed, stop) =>
        {
            Plan plan = new(
                parsed.GetValue(rate), TimeSpan.FromSeconds(parsed.GetValue(warmup)),
                TimeSpan.FromSeconds(parsed.GetValue(seconds)), parsed.GetValue(json));
            return Task.Run(
                () => BenchRun.InFolderAsync(false, at => MeasureAsync(plan, at, stop), stop),
                CancellationToken.None);
        });
        return command;
    }

    private static async Task<int> MeasureAsync(Plan plan, string folder, CancellationToken stop)
    {
        await using TomadaSystem network = new(folder, Nodes);
        await BenchRun.StartAsync(network, stop);
        string data = Path.Combine(folder, "follower");
        await using ChildProcess follower = ChildProcess.Start(
            Path.Combine(folder, "follower.log"),
            [
                "node", "--data", data, "--listen", "127.0.0.1:0",
                .. network.Companies.SelectMany(
                    each => (string[])["--follow", $"http://{each.Endpoints.Http}"]),
            ]);
        while (NodeEndpoints.TryLoad(data)?.Http is null)
        {
            await (follower.HasExited
                ? throw UserException.Failed($"The follower exited. Its log is {follower.LogFile}.")
                : Task.Delay(s_poll, stop));
        }

        Uri address = new($"http://{NodeEndpoints.TryLoad(data)!.Http}/v1/network");
        using Load load = await Load.StartAsync(
            network, [.. Enumerable.Range(0, Nodes)], Clients, plan.Rate, stop);
        await SampleAsync(network, address, plan.Warmup, stop);
        (long decided, double cpu) = (load.Decided, ProcessUse.CpuSeconds(follower.Id));
        Stopwatch elapsed = Stopwatch.StartNew();
        List<double> lags = await SampleAsync(network, address, plan.Window, stop);
        (decided, cpu) = (load.Decided - decided, ProcessUse.CpuSeconds(follower.Id) - cpu);
        double seconds = elapsed.Elapsed.TotalSeconds;
        await load.EndAsync();
        return Report(
            plan, [.. lags.Order()], decided / seconds, load.Failed,
            $"the follower used {cpu / seconds:0.00} cores and "
                + $"{ProcessUse.ResidentMb(follower.Id):0} MB");
    }

    /// <summary>Returns the milliseconds that the follower took to reach each sampled height.
    /// </summary>
    private static async Task<List<double>> SampleAsync(
        TomadaSystem network, Uri follower, TimeSpan window, CancellationToken stop)
    {
        using HttpClient http = new();
        Queue<(long Height, TimeSpan At)> waiting = [];
        List<double> lags = [];
        Stopwatch clock = Stopwatch.StartNew();
        for (int turn = 0; clock.Elapsed < window || waiting.Count > 0; turn++)
        {
            if (clock.Elapsed < window && turn % 4 == 0)
            {
                TimeSpan asked = clock.Elapsed;
                waiting.Enqueue(((await network.HeightAsync(turn % Nodes, stop))!.Value, asked));
            }

            using JsonDocument state =
                JsonDocument.Parse(await http.GetStringAsync(follower, stop));
            long height = state.RootElement.GetProperty("height").GetInt64();
            // A follower that never arrives must end the run as a miss.
            bool givesUp = clock.Elapsed > window + TimeSpan.FromSeconds(30);
            while (waiting.TryPeek(out (long Height, TimeSpan At) oldest)
                && (oldest.Height <= height || givesUp))
            {
                lags.Add((clock.Elapsed - waiting.Dequeue().At).TotalMilliseconds);
            }

            await Task.Delay(s_poll, stop);
        }

        return lags;
    }

    private static int Report(Plan plan, double[] lags, double rate, int failed, string use)
    {
        Criterion[] criteria =
        [
            new(
                "follower-lag-max", Math.Round(lags[^1]), LagMsMax, "ms", lags[^1] <= LagMsMax,
                $"{lags.Length} samples, median {Measured.Quantile(lags, 0.5):0} ms, p99 "
                    + $"{Measured.Quantile(lags, 0.99):0} ms"),
            new(
                "follower-load", Math.Round(rate), plan.Rate * RateShareMin, "1/s",
                rate >= plan.Rate * RateShareMin, use),
            Criterion.Exactly("follower-failed", failed, 0, "transactions", "not decided"),
        ];
        BenchReport.PrintCriteria(AnsiConsole.Console, criteria);
        Console.WriteLine($"Lag: {criteria[0].Detail}; {use}.");
        bool passed = criteria.All(each => each.Passed);
        if (plan.Json is { } file)
        {
            CriteriaFile.Write(file.FullName, criteria, passed, "bench follower");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private sealed record Plan(int Rate, TimeSpan Warmup, TimeSpan Window, FileInfo? Json);
}

using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using Tomada.Api;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Node.Configuration;

namespace Tomada.Lab.Bench;

/// <summary>Measures how soon new node processes decide, and how fast they are at first.</summary>
internal sealed class StartBench(FileInfo? program, int nodes, TimeSpan window, TimeSpan warmup)
{
    private const double FirstBlockMsMax = 2_000;
    private const double ColdRatioMax = 1.2;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(10);

    public static Command Create()
    {
        Option<int> nodes =
            BenchCommand.Number("--n", 3, 1, BenchOptions.NodesMax, "Number of companies");
        Option<int> rounds = BenchCommand.Number("--rounds", 3, 1, 100, "Networks to start");
        Option<int> seconds = BenchCommand.Number(
            "--seconds", 10, 1, BenchOptions.SecondsMax, "Seconds measured cold, and again warm");
        Option<int> warmup = BenchCommand.Number(
            "--warmup", 30, 0, BenchOptions.SecondsMax, "Seconds of load between the two");
        Option<FileInfo> program = new Option<FileInfo>("--program")
        {
            Description = "The program of the nodes, such as the single file that ./package "
                + "builds. Default: this build, which uses the JIT compiler.",
            HelpName = "path",
        }.AcceptExistingOnly();
        Option<FileInfo?> json = BenchCommand.Json();
        Command command = new(
            "start", "Measure the time to the first block, and the latency right after it.")
        {
            program, nodes, rounds, seconds, warmup, json,
        };
        command.SetAction((parsed, stop) => Task.Run(
            () => BenchRun.InFolderAsync(
                isKept: false,
                folder => new StartBench(
                    parsed.GetValue(program),
                    parsed.GetValue(nodes),
                    TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                    TimeSpan.FromSeconds(parsed.GetValue(warmup)))
                    .RunAsync(folder, parsed.GetValue(rounds), parsed.GetValue(json), stop),
                stop),
            CancellationToken.None));
        return command;
    }

    private async Task<int> RunAsync(
        string folder, int rounds, FileInfo? json, CancellationToken stop)
    {
        // This process compiles its own code at first, which must not count against the nodes.
        await new StartBench(program, nodes, TimeSpan.FromSeconds(1), TimeSpan.Zero)
            .MeasureAsync(Path.Combine(folder, "0"), stop);
        List<Round> all = [];
        for (int i = 1; i <= rounds; i++)
        {
            Round round = await MeasureAsync(Path.Combine(folder, $"{i}"), stop);
            all.Add(round);
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"Round {i}: first block after {round.FirstBlockMs:F0} ms, p50 {round.ColdMs:F2} "
                + $"ms cold and {round.WarmMs:F2} ms warm, restart {round.RestartMs:F0} ms"));
        }

        Criterion[] medians =
        [
            Criterion.Within(
                "first-block", Median(all.Select(each => each.FirstBlockMs)), FirstBlockMsMax,
                "From starting the nodes of a new network to its first block"),
            Criterion.Within(
                "restart", Median(all.Select(each => each.RestartMs)), FirstBlockMsMax,
                "From restarting all nodes after SIGKILL to the next block"),
            ColdRatio(Median(all.Select(each => each.ColdMs / each.WarmMs))),
        ];
        foreach (Criterion each in medians)
        {
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{each.Detail}: {each.Measured} {each.Unit} (limit {each.Limit}): "
                + $"{(each.Passed ? "ok" : "MISSED")}"));
        }

        bool passed = medians.All(each => each.Passed);
        if (json is not null)
        {
            CriteriaFile.Write(json.FullName, medians, passed, "bench start");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private static Criterion ColdRatio(double ratio) => new(
        "cold-p50", Math.Round(ratio, 2), ColdRatioMax, "times", ratio <= ColdRatioMax,
        "Cold p50 compared with warm p50");

    private async Task<Round> MeasureAsync(string folder, CancellationToken stop)
    {
        await using TomadaSystem system = new(Directory.CreateDirectory(folder).FullName, nodes);
        (NetworkConfig network, MulticastConfig multicast) =
            LoopbackNetwork.Draw("bench", nodes, simulated: false);
        foreach (DemoCompany company in system.Companies)
        {
            company.Init(network, multicast);
        }

        double firstBlockMs = await StartAsync(system, stop);
        long began = Stopwatch.GetTimestamp();
        using Load load = await Load.StartAsync(system, [0], 1, null, stop);
        await Task.Delay(window + warmup + window, stop);
        Sample[] samples = await load.EndAsync();
        await Task.WhenAll(Enumerable.Range(0, nodes).Select(system.KillAsync));
        return new Round(
            firstBlockMs, P50(TimeSpan.Zero), P50(window + warmup), await StartAsync(system, stop));

        double P50(TimeSpan from) => load.Failed == 0
            ? Median(samples
                .Where(each => Stopwatch.GetElapsedTime(began, each.Ended) - from is var at
                    && at >= TimeSpan.Zero && at < window)
                .Select(each => each.Ms))
            : throw UserException.Failed($"A submission failed: {load.FirstFailure}");
    }

    /// <summary>Starts all nodes, and returns the milliseconds until one has decided.</summary>
    private async Task<double> StartAsync(TomadaSystem system, CancellationToken stop)
    {
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(BenchOptions.StartMax);
        Stopwatch elapsed = Stopwatch.StartNew();
        foreach (DemoCompany company in system.Companies)
        {
            company.StartNode(program?.FullName, []);
        }

        try
        {
            await WaitUntilServingAsync(system, system.Companies[0], limit.Token);
            using ISubmitter client = await system.ConnectAsync(0, 0, limit.Token);
            while (await client.SubmitAsync(limit.Token) is not null)
            {
                await Task.Delay(s_poll, limit.Token);
            }

            double decidedMs = elapsed.Elapsed.TotalMilliseconds;
            await Task.WhenAll(
                system.Companies.Select(each => WaitUntilServingAsync(system, each, limit.Token)));
            return decidedMs;
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw UserException.Failed(
                $"No block within {BenchOptions.StartMax.TotalSeconds:0} s. See the nodes' logs.");
        }
    }

    private static async Task WaitUntilServingAsync(
        TomadaSystem system, DemoCompany company, CancellationToken stop)
    {
        while (NodeEndpoints.TryLoad(company.DataDirectory)
            is not { Control: not null, Http: not null, Mqtt: not null })
        {
            foreach (DemoCompany each in system.Companies)
            {
                each.RequireRunning();
            }

            await Task.Delay(s_poll, stop);
        }
    }

    private static double Median(IEnumerable<double> values) =>
        values.Order().ToArray() is [_, ..] sorted
            ? sorted[sorted.Length / 2]
            : throw UserException.Failed("Nothing was decided in a window. Raise --seconds.");

    private sealed record Round(
        double FirstBlockMs, double ColdMs, double WarmMs, double RestartMs);
}

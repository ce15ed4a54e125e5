using Spectre.Console;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Demo.Scenario;
using Tomada.Replication;

namespace Tomada.Lab.Bench;

/// <summary>
/// Measures decisions and trips between cities. Message delays dominate there, so each figure names
/// the place of its client, and the targets follow the round trip.
/// </summary>
internal sealed class WideAreaBench(TomadaSystem network, BenchOptions options)
{
    /// <summary>For all work of a decision, in addition to its four message delays.</summary>
    private const double WorkMsMax = 20;

    /// <summary>Larger networks share two cores too thinly for that allowance.</summary>
    private const int TargetNodesMax = 4;

    private const double BlockMsMax = 2_000;
    private const double ReservationP95MsMax = 2_000;
    private const double FailoverP95MsMax = 3_000;
    private const double ProxiedRatioMax = 1.1;
    private const int Drivers = 256;

    private readonly List<Measured> _loads = [];
    private readonly List<Criterion> _criteria = [];
    private readonly Table _blocks = new Table().AddColumns(
        "load", "blocks", "most transactions", "leader changes", "ended terms", "blocks/trip");

    private string Prefix => $"n{network.Nodes}";

    public static async Task<int> ConsensusAsync(
        BenchOptions options, string folder, CancellationToken stop)
    {
        Run? proxied = options.Proxies ? await RunProxiedAsync(options, folder, stop) : null;
        await using TomadaSystem network =
            new(folder, options.Nodes) { Link = options.Link, Program = options.Program };
        await BenchRun.StartAsync(network, stop);
        WideAreaBench bench = new(network, options);
        await bench.MeasureDecisionsAsync(stop);
        if (proxied is not null)
        {
            bench.Compare(proxied, await bench.RunAtFollowerAsync("direct links", stop));
        }

        return bench.Report("consensus", $"PutLocation of {BenchBody.BodyBytes} bytes");
    }

    /// <summary>Measures trips on a network that has published its EVSEs and is warm.</summary>
    public static async Task<int> TripsAsync(
        TomadaSystem network, TripSystem trips, BenchOptions options, CancellationToken stop)
    {
        WideAreaBench bench = new(network, options);
        await bench.MeasureTripsAsync(trips, stop);
        return bench.Report("trips", $"{TripOffer.Legs} legs a trip");
    }

    /// <summary>Uses a network of its own, which ends before the direct one starts.</summary>
    private static async Task<Run> RunProxiedAsync(
        BenchOptions options, string folder, CancellationToken stop)
    {
        CaddyProxies.Require();
        await using CaddyProxies proxies = new(options.Nodes);
        await using TomadaSystem network = new(Path.Combine(folder, "proxied"), options.Nodes)
        {
            Link = options.Link,
            Program = options.Program,
            Proxies = proxies,
        };
        await BenchRun.StartAsync(network, stop);
        return await new WideAreaBench(network, options).RunAtFollowerAsync("through Caddy", stop);
    }

    private async Task<Run> RunAtFollowerAsync(string name, CancellationToken stop)
    {
        Measurement measurement = new(network, options with { CountsSyncs = false });
        await measurement.WarmAsync(stop);
        return await InOneTermAsync(
            leader => measurement.OneAtAsync(name, Last(leader), stop), stop);
    }

    private void Compare(Run proxied, Run direct)
    {
        Keep(proxied);
        Keep(direct);
        double ratio = direct.Load.Count > 0 ? proxied.Load.P50 / direct.Load.P50 : 0;
        _criteria.Add(new Criterion(
            $"{Prefix}-proxied-to-direct-p50", Math.Round(ratio, 3), ProxiedRatioMax, "x",
            ratio is > 0 and <= ProxiedRatioMax, "1 client at a follower"));
    }

    private async Task MeasureDecisionsAsync(CancellationToken stop)
    {
        Measurement measurement = new(network, options with { CountsSyncs = false });
        await measurement.WarmAsync(stop);
        foreach (int clients in options.Submitters)
        {
            await (clients == 1
                ? MeasureOneClientAsync(measurement, stop)
                : KeepAsync(() => measurement.ClosedAsync(clients, stop), stop));
        }

        foreach (int rate in options.Rates)
        {
            await KeepAsync(() => measurement.OpenAsync(rate, stop), stop);
        }

        if (options.FullBlocks)
        {
            await MeasureFullBlocksAsync(measurement, stop);
        }

        if (options.Down > 0)
        {
            Measured steady = BenchRun.Told(await measurement.FailoverAsync(stop));
            _loads.Add(steady);
            AddLatency("p95", steady, steady.P95, FailoverP95MsMax);
        }
    }

    private async Task MeasureOneClientAsync(Measurement measurement, CancellationToken stop)
    {
        Keep(await InOneTermAsync(
            leader => measurement.OneAtAsync("1 client at the leader", leader, stop), stop));
        if (network.Nodes > 1)
        {
            Run run = await InOneTermAsync(
                leader => measurement.OneAtAsync("1 client at a follower", Last(leader), stop),
                stop);
            Keep(run);
            AddLatency("p50", run.Load, run.Load.P50, LimitOf(decisions: 1));
        }
    }

    /// <summary>
    /// Keeps more large transactions waiting than a block holds, while one driver reserves trips.
    /// </summary>
    private async Task MeasureFullBlocksAsync(Measurement measurement, CancellationToken stop)
    {
        // The driver's transactions take a few of the places.
        int clients = Math.Min(
            BenchOptions.SubmittersMax,
            network.Nodes * (ReplicationLimits.PendingPerKindMax - TripOffer.Legs));
        await using TripSystem? trips = network.Nodes < TripOffer.Legs ? null : new(network);
        await (trips?.StartAsync(stop) ?? Task.CompletedTask);
        Measured? driver = null;
        network.HasLargeBodies = true;
        Run run = await WatchAsync(
            async () =>
            {
                Task<Measured> full = measurement.ClosedAsync(clients, stop);
                driver = trips is null ? null : await ReserveAsync(trips, stop);
                return await full with { Load = "full blocks" };
            },
            stop);
        network.HasLargeBodies = false;
        Keep(run);
        if (driver is not null)
        {
            _loads.Add(BenchRun.Told(driver));
            AddLatency("p95", driver, driver.P95, ReservationP95MsMax);
        }

        // The first block may follow an idle time.
        double longestMs = run.Blocks.Zip(run.Blocks.Skip(1))
            .Select(pair => pair.Second.Time.Since(pair.First.Time).TotalMilliseconds)
            .Skip(1).DefaultIfEmpty().Max();
        AddLatency("longest-block", run.Load, longestMs, BlockMsMax);
    }

    private async Task<Measured> ReserveAsync(TripSystem trips, CancellationToken stop) =>
        await new Measurement(trips, options with { CountsSyncs = false }).OneAtAsync(
            "a trip during full blocks", Last(await network.LeaderAsync(stop)), stop);

    private async Task MeasureTripsAsync(TripSystem trips, CancellationToken stop)
    {
        Measurement measurement = new(trips, options);
        List<(string Name, bool IsAtLeader, bool IsLeaderCpo)> cases =
        [
            ("eMSP leads and is a CPO", true, true),
            ("eMSP follows and leader is a CPO", false, true),
        ];
        if (network.Nodes > TripOffer.Legs)
        {
            cases.Add(("eMSP follows and leader is no CPO", false, false));
        }

        foreach ((string name, bool isAtLeader, bool isLeaderCpo) in cases)
        {
            Run run = await InOneTermAsync(
                leader =>
                {
                    trips.FirstCpo = isLeaderCpo ? leader : leader + 1;
                    return measurement.OneAtAsync(name, isAtLeader ? leader : Last(leader), stop);
                },
                stop);
            await trips.CheckAsync(stop);
            double[] blocks = [.. trips.Drivers[0].BlocksPerTrip.Order()];
            Keep(run, blocks.DefaultIfEmpty().Average());
            AddLatency("p50", run.Load, run.Load.P50, LimitOf(decisions: 2));
            _criteria.Add(Criterion.Exactly(
                $"{Prefix}-{run.Load.Slug}-blocks-per-trip", (int)Measured.Quantile(blocks, 0.5), 2,
                "blocks", "the median"));
        }

        trips.FirstCpo = null;
        Run many = await WatchAsync(
            async () =>
                await measurement.ClosedAsync(Drivers, stop) with { Load = $"{Drivers} drivers" },
            stop);
        await trips.CheckAsync(stop);
        Keep(many, trips.Drivers.SelectMany(each => each.BlocksPerTrip).DefaultIfEmpty().Average());
    }

    /// <summary>Returns the follower whose turn to lead comes last.</summary>
    private int Last(int leader) => (leader + network.Nodes - 1) % network.Nodes;

    private double? LimitOf(int decisions) =>
        options is { Link.RoundTripMs: > 0 and int ms, Nodes: <= TargetNodesMax }
            ? decisions * ((2 * ms) + WorkMsMax)
            : null;

    /// <summary>
    /// Runs a load whose figure depends on who leads, and repeats it once if that changed.
    /// </summary>
    private async Task<Run> InOneTermAsync(Func<int, Task<Measured>> load, CancellationToken stop)
    {
        for (int attempt = 1; ; attempt++)
        {
            int leader = await network.LeaderAsync(stop);
            Run run = await WatchAsync(() => load(leader), stop);
            if (run.Blocks.TrueForAll(each => each.Proposer == network.Companies[leader].Id))
            {
                return run;
            }

            // A failed ballot must stay in the report, and a long load never fits into a term.
            if (attempt > 1 || run.LeaderChanges > 0 || options.Window >= LeaderTerm.Length)
            {
                return run with { Load = run.Load with { Load = $"{run.Load.Load} at first" } };
            }

            BenchRun.Say($"{run.Load.Load}: the leader's term ended, measuring again");
        }
    }

    private async Task KeepAsync(Func<Task<Measured>> load, CancellationToken stop) =>
        Keep(await WatchAsync(load, stop));

    /// <summary>Runs a load, and reads the blocks that were decided meanwhile.</summary>
    private async Task<Run> WatchAsync(Func<Task<Measured>> load, CancellationToken stop)
    {
        long before = await network.HeightAsync(0, stop) ?? 0;
        Measured measured = await load();
        await network.DrainAsync(stop);
        network.RequireRelayed();
        List<BlockSummaryAnswer> blocks = await network.Companies[0].Public.Blocks()
            .TakeWhile(each => each.Height > before).Reverse().ToListAsync(stop);
        return new Run(measured, blocks);
    }

    private void Keep(Run run, double? blocksPerTrip = null)
    {
        _loads.Add(BenchRun.Told(run.Load));
        int endedTerms = run.Blocks.Zip(run.Blocks.Skip(1))
            .Count(pair => pair.Second.Ballot == 0 && pair.Second.Proposer != pair.First.Proposer);
        _blocks.AddRow(
            run.Load.Load,
            $"{run.Blocks.Count}",
            $"{run.Blocks.Select(each => each.Transactions).DefaultIfEmpty().Max()}",
            $"{run.LeaderChanges}",
            $"{endedTerms}",
            BenchReport.Number(blocksPerTrip));
        _criteria.Add(Criterion.Exactly(
            $"{Prefix}-{run.Load.Slug}-leader-changes", run.LeaderChanges, 0, "ballots",
            $"failed in {run.Blocks.Count} blocks"));
    }

    /// <summary>Adds a time. A load that decided nothing misses any limit.</summary>
    private void AddLatency(string what, Measured load, double ms, double? limitMs) =>
        _criteria.Add(new Criterion(
            $"{Prefix}-{load.Slug}-{what}", Math.Round(ms, 1), limitMs, "ms",
            load.Count > 0 && !(ms > limitMs), load.Load));

    private int Report(string command, string what)
    {
        _criteria.Add(Criterion.Exactly(
            $"{Prefix}-failed", _loads.Sum(each => each.Failed), 0, "submissions", "not decided"));
        IAnsiConsole console = AnsiConsole.Console;
        BenchReport.PrintLoads(
            console,
            $"{network.Nodes} companies, {options.Link?.ToString() ?? "loopback"}, {what}, "
            + $"{options.Window.TotalSeconds} s per load",
            _loads);
        console.Write(_blocks);
        BenchReport.PrintCriteria(console, _criteria);
        BenchReport.PrintFailures(console, _loads);
        bool passed = _criteria.TrueForAll(each => each.Passed);
        console.WriteLine(passed ? "All targets passed." : "Failed: a target was missed.");
        if (options.JsonFile is { } file)
        {
            CriteriaFile.Write(
                file.FullName,
                [.. _loads.SelectMany(each => BenchReport.CriteriaOf(network.Nodes, each)),
                    .. _criteria],
                passed,
                $"bench {command}");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    /// <summary>A load with its blocks, oldest first.</summary>
    private sealed record Run(Measured Load, List<BlockSummaryAnswer> Blocks)
    {
        /// <summary>The ballots that failed. Each one passes the lead to the next member.</summary>
        public int LeaderChanges => Blocks.Sum(each => each.Ballot);
    }
}

using System.CommandLine;
using System.Diagnostics;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>
/// How fast a network confirms trips that need three companies: real nodes, and CPOs that accept at
/// once, so that no station's delay is in it.
/// </summary>
internal static class TripsBench
{
    /// <summary>Longest load: there are only so many free journeys.</summary>
    private const int SecondsMax = 300;

    private const int Drivers = 256;
    private const int WantedJourneys = 50;

    /// <summary>A proposal, and an answer of each owner, as if none were given together.</summary>
    private const int TransactionsOfTrip = 1 + TripOffer.Legs;

    private const double P50MsMax = 25;
    private const double P99MsMax = 100;

    /// <summary>How many times fewer answers there may be when all want the same.</summary>
    private const double ContentionMax = 3;
    private const double RefusalMsMax = 200;

    private static readonly TimeSpan s_compilingMax = TimeSpan.FromMinutes(1);

    public static Command Create()
    {
        Option<int> seconds = BenchCommand.Number(
            "--seconds", 10, 1, SecondsMax, "Seconds measured per load level");
        Option<int> warmup = BenchCommand.Number(
            "--warmup", 15, 1, SecondsMax,
            "Seconds of warm-up load, extended while the nodes are still JIT-compiling");
        Option<FileInfo?> json = BenchCommand.Json();
        Option<bool> keep =
            new("--keep") { Description = "Keep the data and logs, and print their path." };
        Option<int> nodes = BenchCommand.Number(
            "--n", 3, TripOffer.Legs, BenchOptions.NodesMax, "Number of companies");
        Option<FileInfo> program = BenchCommand.Program();
        LinkOptions link = new();
        Command command = new(
            "trips", "Measure how fast trips across three companies are confirmed.")
        {
            nodes, seconds, warmup, json, keep, program, link.RoundTrip, link.Uplink,
        };
        command.SetAction((parsed, stop) => Task.Run(
            () => RunAsync(
                new BenchOptions(
                    parsed.GetValue(nodes), Down: 0, [], [], [],
                    TimeSpan.FromSeconds(parsed.GetRequiredValue(seconds)),
                    TimeSpan.FromSeconds(parsed.GetRequiredValue(warmup)),
                    null, parsed.GetValue(json), parsed.GetValue(keep))
                {
                    Link = link.Read(parsed),
                    Program = parsed.GetValue(program),
                },
                stop),
            CancellationToken.None));
        return command;
    }

    private static Task<int> RunAsync(BenchOptions options, CancellationToken stop) =>
        BenchRun.InFolderAsync(
            options.KeepFolder, folder => MeasureAsync(options, folder, stop), stop);

    private static async Task<int> MeasureAsync(
        BenchOptions options, string folder, CancellationToken stop)
    {
        await using TomadaSystem network =
            new(folder, options.Nodes) { Link = options.Link, Program = options.Program };
        await BenchRun.StartAsync(network, stop);
        await using TripSystem trips = new(network);
        BenchRun.Say("trips: publishing locations, tariffs and EVSEs");
        await trips.StartAsync(stop);
        Measurement measurement = new(trips, options);
        await measurement.WarmAsync(s_compilingMax, stop);
        if (options.Link is not null)
        {
            return await WideAreaBench.TripsAsync(network, trips, options, stop);
        }

        Measured one = await LoadAsync(trips, measurement, 1, "1 driver", stop);
        Measured plain = BenchRun.Told(
            await new Measurement(network, options).ClosedAsync(Drivers, stop));
        Measured free = await LoadAsync(trips, measurement, Drivers, $"{Drivers} drivers", stop);
        trips.Wanted = new(WantedJourneys, MovesOn: false);
        Measured same = await LoadAsync(
            trips, measurement, Drivers, $"the same {WantedJourneys} for {Drivers}", stop);
        double[] refusals = RefusalsOf(trips);
        trips.Wanted = new(WantedJourneys, MovesOn: true);
        Measured rush = await LoadAsync(
            trips, measurement, Drivers, $"ever new {WantedJourneys} for {Drivers}", stop);

        Measured[] all = [one, plain, free, same, rush];
        Criterion[] criteria =
        [
            .. all.SelectMany(each => BenchReport.CriteriaOf(options.Nodes, each)),
            .. OfOne(one),
            OfMany(free, plain),
            .. OfShared("-when-taken", same, free, refusals),
            .. OfShared("", rush, free, RefusalsOf(trips)),
            Criterion.Exactly(
                "trips-failed", one.Failed + free.Failed + same.Failed + rush.Failed, 0, "trips",
                "neither confirmed nor rejected for a taken window"),
        ];
        return Tell(options, all, criteria);
    }

    private static async Task<Measured> LoadAsync(
        TripSystem trips, Measurement measurement, int drivers, string name, CancellationToken stop)
    {
        Measured measured = await measurement.ClosedAsync(drivers, stop) with { Load = name };
        BenchRun.Told(measured);
        await trips.CheckAsync(stop);
        return measured;
    }

    /// <summary>How long drivers waited for a refusal, in ms, once the load had settled.</summary>
    private static double[] RefusalsOf(TripSystem trips)
    {
        Sample[] all = [.. trips.Drivers.SelectMany(each => each.Refusals)];
        long settled = all.Select(each => each.Due).DefaultIfEmpty().Min()
            + (long)(BenchOptions.Settling.TotalSeconds * Stopwatch.Frequency);
        return [.. all.Where(each => each.Ended >= settled).Select(each => each.Ms).Order()];
    }

    private static IEnumerable<Criterion> OfOne(Measured one)
    {
        yield return Within("trip-p50", one.P50, P50MsMax, one.Count);
        yield return Within("trip-p99", one.P99, P99MsMax, one.Count);
    }

    /// <summary>Nothing is no fast answer.</summary>
    private static Criterion Within(string id, double ms, double limitMs, int count) =>
        Criterion.Within(id, ms, limitMs, $"of {count}") is var within && count > 0
            ? within
            : within with { Passed = false };

    /// <summary>
    /// Compares the rate of trips with what the measured consensus leaves for it.
    /// </summary>
    private static Criterion OfMany(Measured free, Measured plain)
    {
        double possible = plain.PerSecond / TransactionsOfTrip;
        return new Criterion(
            "trips-beside-consensus",
            Math.Round(free.PerSecond, 1),
            null,
            "1/s",
            true,
            $"{TransactionsOfTrip} transactions a trip",
            $"{BenchReport.Number(possible)}/s possible",
            Math.Round(free.PerSecond / possible, 3));
    }

    private static IEnumerable<Criterion> OfShared(
        string when, Measured same, Measured free, double[] refusals)
    {
        double limit = free.PerSecond / ContentionMax;
        yield return new Criterion(
            "answers-beside-free-windows" + when,
            Math.Round(same.PerSecond, 1),
            Math.Round(limit, 1),
            "1/s",
            same.PerSecond >= limit,
            same.Load,
            free.Load,
            Math.Round(same.PerSecond / free.PerSecond, 3));
        yield return Within(
            "refusal-p99" + when, Measured.Quantile(refusals, 0.99), RefusalMsMax, refusals.Length);
    }

    private static int Tell(BenchOptions options, Measured[] all, Criterion[] criteria)
    {
        IAnsiConsole console = AnsiConsole.Console;
        BenchReport.PrintLoads(
            console,
            $"{options.Nodes} companies, {TripOffer.Legs} legs a trip, "
            + $"{options.Window.TotalSeconds} s per load",
            all);
        BenchReport.PrintCriteria(console, criteria);
        BenchReport.PrintFailures(console, all);
        bool passed = criteria.All(each => each.Passed);
        if (options.JsonFile is { } file)
        {
            CriteriaFile.Write(file.FullName, criteria, passed, "bench trips");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }
}

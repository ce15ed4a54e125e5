using System.Diagnostics;
using System.Net;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>What <c>tomada bench api</c> was asked for.</summary>
/// <param name="Transactions">Of the past whose lists are read.</param>
/// <param name="Requests">A second, at one node.</param>
/// <param name="Viewers">Who watch its blocks.</param>
/// <param name="Window">How long decisions are measured, each time.</param>
/// <param name="JsonFile">Where the results go for programs.</param>
internal sealed record ApiBenchOptions(
    int Transactions, int Requests, int Viewers, TimeSpan Window, FileInfo? JsonFile);

/// <summary>
/// What strangers who read cost: pages of a long past, and decisions of a network while one of its
/// nodes answers many.
/// </summary>
internal sealed class ApiBench(ApiBenchOptions options)
{
    private const int Companies = 3;

    /// <summary>Decisions a second, all the time: people make reservations.</summary>
    private const int Decisions = 20;

    /// <summary>How much slower a decision may become.</summary>
    private const double SlowerMax = 1.5;

    private static readonly TimeSpan s_warmup = TimeSpan.FromSeconds(10);

    public Task<int> RunAsync(CancellationToken stop) => BenchRun.InFolderAsync(
        isKept: false,
        async folder =>
        {
            List<Criterion> criteria = await new ApiLists(options.Transactions).MeasureAsync(stop);
            criteria.AddRange(await MeasureReadersAsync(folder, stop));
            return Tell(criteria);
        },
        stop);

    private async Task<List<Criterion>> MeasureReadersAsync(string folder, CancellationToken stop)
    {
        await using TomadaSystem network = new(folder, Companies);
        await BenchRun.StartAsync(network, stop);
        Measurement decisions = new(network, new BenchOptions(
            Companies, 0, [], [], [], options.Window, s_warmup, null, null, KeepFolder: false));
        await decisions.WarmAsync(stop);
        Measured before = await DecideAsync(decisions, "without readers", stop);

        IPEndPoint endPoint = IPEndPoint.Parse(network.Companies[0].Endpoints.Http!);
        using ApiReaders readers = new();
        readers.Start(endPoint, options.Viewers, options.Requests);
        Counts first = Count(network, readers);
        Measured beside = await DecideAsync(decisions, "beside readers", stop);
        Counts last = Count(network, readers);
        // The first window has the moments in which the node compiles what readers need.
        Measured later = await DecideAsync(decisions, "beside readers, later", stop);
        int watching = readers.Watching;
        double seconds = Stopwatch.GetElapsedTime(first.At, last.At).TotalSeconds;
        double answered = (last.Answered - first.Answered) / seconds;
        double[] answers = await readers.EndAsync();
        BenchRun.Say(
            $"{watching} viewers and {BenchReport.Number(answered)} requests/s: latency p50 "
            + $"{BenchReport.Number(Measured.Quantile(answers, 0.5))} ms, p99 "
            + $"{BenchReport.Number(Measured.Quantile(answers, 0.99))} ms; the node used "
            + $"{BenchReport.Number((last.Cpu - first.Cpu) / seconds)} cores, the readers "
            + $"{BenchReport.Number((last.OwnCpu - first.OwnCpu) / seconds)}; "
            + $"{readers.Failed} failed {readers.FirstFailure}");
        return
        [
            new("requests", Math.Round(answered), options.Requests, "1/s",
                answered >= options.Requests * 0.99, "served by one node"),
            Criterion.Exactly(
                "viewers", watching, options.Viewers, "streams", "streaming from the same node"),
            Slower("decision-p50", beside.P50, before.P50),
            Slower("decision-p95", beside.P95, before.P95),
            Slower("decision-p50-later", later.P50, before.P50),
            Slower("decision-p95-later", later.P95, before.P95),
        ];
    }

    private static async Task<Measured> DecideAsync(
        Measurement decisions, string when, CancellationToken stop)
    {
        Measured measured = await decisions.OpenAsync(Decisions, stop);
        return BenchRun.Told(measured with { Load = $"{measured.Load} {when}" });
    }

    private static Counts Count(TomadaSystem network, ApiReaders readers) => new(
        Stopwatch.GetTimestamp(),
        readers.Answered,
        ProcessUse.CpuSeconds(network.ProcessId(0)),
        ProcessUse.CpuSeconds(Environment.ProcessId));

    private static Criterion Slower(string id, double besideMs, double aloneMs) => new(
        id,
        Math.Round(besideMs, 1),
        Math.Round(aloneMs * SlowerMax, 1),
        "ms",
        besideMs <= aloneMs * SlowerMax,
        "beside readers",
        $"{BenchReport.Number(aloneMs)} ms without",
        Math.Round(besideMs / aloneMs, 2));

    private int Tell(List<Criterion> criteria)
    {
        BenchRun.Say(BenchReport.Machine());
        BenchReport.PrintCriteria(AnsiConsole.Console, criteria);
        bool passed = criteria.All(each => each.Passed);
        if (options.JsonFile is { } file)
        {
            CriteriaFile.Write(file.FullName, criteria, passed, "bench api");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    private readonly record struct Counts(long At, long Answered, double Cpu, double OwnCpu);
}

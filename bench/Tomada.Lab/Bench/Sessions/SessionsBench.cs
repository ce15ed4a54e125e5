using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>Measures one program under a <see cref="SessionLoad"/>.</summary>
internal sealed class SessionsBench(SessionsNetwork network, SessionsOptions options)
{
    private const double CardMsMax = 300;
    private const double ReservationMsMax = 2_000;
    private const double PageMsMax = 100;
    private const double ReadySecondsMax = 10;
    private const int SyncSecondsMax = 15;
    private const int PageRuns = 5;
    private const int ProblemsShown = 10;

    private readonly List<Criterion> _results = [];

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    public static async Task<List<Criterion>> RunAsync(
        SessionsOptions options, FileInfo? program, string folder, CancellationToken stop)
    {
        await using SessionsNetwork network = new(options, program, folder);
        await network.StartAsync(stop);
        SessionsBench bench = new(network, options);
        await bench.MeasureLoadAsync(stop);
        await bench.TimePagesAsync(stop);
        try
        {
            await bench.TimeRestartsAsync(stop);
        }
        catch (UserException failed)
        {
            // The figures of a long run are still printed.
            BenchRun.Say(failed.Message);
            bench._results.Add(Criterion.Exactly("failed-restarts", 1, 0, "restarts", ""));
        }

        return bench._results;
    }

    private static void Show(IEnumerable<string> problems)
    {
        foreach ((string text, int count) in problems.CountBy(each => each).Take(ProblemsShown))
        {
            BenchRun.Say($"{count} × {text}");
        }
    }

    private async Task MeasureLoadAsync(CancellationToken stop)
    {
        SessionLoad load = new(network, options);
        Task<Window> measuring = MeasureWindowAsync(stop);
        await Task.WhenAll(measuring, load.RunAsync(measuring, stop));
        Window window = await measuring;
        Show(load.Failures);
        Cdr[] measured = [.. (await CheckTotalsAsync(stop)).Where(each =>
            window.Contains(each.AcceptedAt!.Value))];
        Add("failed-sessions", load.Failures.Count, "sessions", 0);
        Add("offline-stations", await network.CardStations.CountOfflineAsync(stop), "stations", 0);
        Add("rate", measured.Length / window.Seconds, "/s");
        AddWaits("card-ocpp", SessionKind.Ocpp, CardMsMax);
        AddWaits("card-ocpi", SessionKind.Ocpi, CardMsMax);
        AddWaits("reservation", SessionKind.Reserved, ReservationMsMax);
        AddLatency(
            "end-to-accepted-cdr",
            measured.Select(each => each.AcceptedAt!.Value.Since(each.Period.Until)), null);
        if (window.StandbyLag is { } lag)
        {
            Add("standby-lag", lag.TotalSeconds, "s");
        }

        Add("load-generator-core", 100 * window.OwnCpuSeconds / window.Seconds, "%");
        foreach (NodeUse node in window.Nodes)
        {
            int sessions = measured.Count(each => node.Kinds.Contains(network.KindOf(each)));
            AddCosts(node, window.Seconds, sessions);
        }

        void AddWaits(string id, SessionKind kind, double limitMs) => AddLatency(
            id,
            load.Waits.Where(each => each.Kind == kind && window.Contains(each.From))
                .Select(each => each.Until - each.From),
            limitMs);
    }

    private async Task<Window> MeasureWindowAsync(CancellationToken stop)
    {
        // The load is full only when the first sessions end.
        TimeSpan lead = options.Warmup + (options.Rate > 0 ? options.SessionLength : TimeSpan.Zero);
        BenchRun.Say($"Warming up for {lead.TotalSeconds:0} s");
        await Task.Delay(lead, stop);
        BenchRun.Say($"Measuring for {options.Window.TotalSeconds:0} s");
        (DateTimeOffset from, double own) = (Now, ProcessUse.CpuSeconds(Environment.ProcessId));
        NodeUse[] nodes =
        [
            new("ocpp-cpo", network.OcppCpo.NodeProcessId, [SessionKind.Ocpp]),
            new("standby", network.Standby.ProcessId, [SessionKind.Ocpp]),
            new("emsp", network.Emsp.NodeProcessId, Enum.GetValues<SessionKind>()),
            new(
                "ocpi-cpo", network.OcpiCpo.NodeProcessId,
                [SessionKind.Ocpi, SessionKind.Reserved]),
        ];
        await Task.Delay(options.Window, stop);
        Array.ForEach(nodes, each => each.End());
        Window window = new(
            from, Now, nodes, ProcessUse.CpuSeconds(Environment.ProcessId) - own,
            await network.Standby.MeasureLagAsync(stop));
        int seconds = Math.Min(SyncSecondsMax, (int)options.Window.TotalSeconds);
        await Task.WhenAll(nodes.Select(each => each.CountSyncsAsync(seconds, stop)));
        BenchRun.Say("Waiting for the last CDRs");
        return window;
    }

    private async Task<List<Cdr>> CheckTotalsAsync(CancellationToken stop)
    {
        List<Cdr>[] atNodes = await Task.WhenAll(network.System.Companies.Select(
            each => network.WaitForCdrsAsync(each, network.Totals.Count, stop)));
        List<string> wrong = atNodes
            .Select(cdrs => network.Totals.Compare(cdrs.Select(
                each => new SessionTotal(network.KindOf(each), each.EnergyWh, each.Total.Amount))))
            .MaxBy(each => each.Count)!;
        Show(wrong);
        BenchRun.Say($"{network.Totals.Count} sessions, {wrong.Count} wrong totals");
        Add("checked-sessions", network.Totals.Count, "sessions");
        _results.Add(Criterion.Exactly("wrong-totals", wrong.Count, 0, "CDRs", "at any node"));
        return atNodes[0];
    }

    private void AddCosts(NodeUse node, double seconds, int sessions)
    {
        Add($"{node.Name}-core", 100 * node.CpuSeconds / seconds, "%");
        Add($"{node.Name}-memory", node.ResidentMb, "MB");
        (double count, string per) = sessions > 0 ? (sessions, "session") : (seconds, "second");
        Add($"{node.Name}-cpu-per-{per}", 1_000 * node.CpuSeconds / count, "ms");
        Add($"{node.Name}-written-per-{per}", 1_000 * node.WrittenMb / count, "kB");
        if (node.SyncsPerSecond is { } syncs)
        {
            Add($"{node.Name}-syncs-per-{per}", syncs * seconds / count, "syncs");
        }
        else
        {
            BenchRun.Say($"To count the syncs of {node.Name}, install perf and run as root.");
        }
    }

    private async Task TimePagesAsync(CancellationToken stop)
    {
        BenchRun.Say("Timing the staff pages");
        string old = $"?until={new Timestamp(Now.AddDays(-300).ToUnixTimeMilliseconds())}";
        string day = $"&from={new Timestamp(Now.AddDays(-301).ToUnixTimeMilliseconds())}";
        string[] both =
        [
            "overview", "money", "cdrs", "session-history", "session-history?limit=100",
            $"session-history{old}&limit=100", $"session-history/totals{old}{day}",
        ];
        await TimePagesAsync(
            "cpo", network.OcppCpo,
            [.. both, "cpo-sessions", $"cpo-sessions{old}", "evses", "ocpp/chargers"], stop);
        await TimePagesAsync(
            "emsp", network.Emsp, [.. both, "driver-sessions", $"driver-sessions{old}"], stop);
    }

    private async Task TimePagesAsync(
        string role, DemoCompany company, string[] pages, CancellationToken stop)
    {
        using HttpClient http = new() { Timeout = Timeout.InfiniteTimeSpan };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer", ControlToken.LoadOrCreate(company.DataDirectory));
        foreach (string page in pages)
        {
            Uri address = new($"http://{company.Endpoints.Control}/control/v1/{page}");
            Latencies times = new();
            try
            {
                while (times.Count < PageRuns)
                {
                    await times.MeasureAsync(() => http.GetByteArrayAsync(address, stop));
                }

                string name = string.Join('-', page.Split('?', '/', '&').Select(NameOf));
                Add($"page-{role}-{name}", times.Percentile(50), "ms", PageMsMax);
            }
            catch (HttpRequestException failed)
            {
                BenchRun.Say($"Cannot time {address}: {failed.Message}");
                if (failed.StatusCode == HttpStatusCode.InternalServerError)
                {
                    _results.Add(Criterion.Exactly($"failed-{role}-{page}", 1, 0, "pages", ""));
                }
            }
        }
    }

    private static string NameOf(string part) => part.Split('=')[0];

    private async Task TimeRestartsAsync(CancellationToken stop)
    {
        BenchRun.Say("Restarting the standby, and then its active node");
        BenchStandby standby = network.Standby;
        await standby.WaitUntilCurrentAsync(standby.DataDirectory, stop);
        await standby.RestartAsync();
        await TimeAsync("own-restart", writtenBeforeMb: 0);

        double writtenMb = ProcessUse.WrittenMb(standby.ProcessId);
        Stopwatch start = Stopwatch.StartNew();
        await network.System.RestartAsync(SessionsNetwork.OcppNode, () => { }, stop);
        Add("ocpp-cpo-start-after-crash", start.Elapsed.TotalSeconds, "s");
        await TimeAsync("active-restart", writtenMb);

        async Task TimeAsync(string after, double writtenBeforeMb)
        {
            Stopwatch waited = Stopwatch.StartNew();
            await standby.WaitUntilCurrentAsync(standby.DataDirectory, stop);
            Add($"standby-ready-after-{after}", waited.Elapsed.TotalSeconds, "s", ReadySecondsMax);
            Add(
                $"standby-written-after-{after}",
                ProcessUse.WrittenMb(standby.ProcessId) - writtenBeforeMb, "MB");
        }
    }

    private void AddLatency(string id, IEnumerable<TimeSpan> times, double? limitMs)
    {
        double[] sorted = [.. times.Select(each => each.TotalMilliseconds).Order()];
        if (sorted.Length > 0)
        {
            Add($"{id}-p50", Measured.Quantile(sorted, 0.5), "ms");
            Add($"{id}-p95", Measured.Quantile(sorted, 0.95), "ms", limitMs);
        }
    }

    /// <summary>Adds a figure that depends on the machine, and so never fails the run.</summary>
    private void Add(string id, double value, string unit, double? limit = null) => _results.Add(
        new(id, Math.Round(value, 3), limit, unit, !(value > limit), "") { IsAdvisory = true });

    private sealed record Window(
        DateTimeOffset From, DateTimeOffset Until, NodeUse[] Nodes, double OwnCpuSeconds,
        TimeSpan? StandbyLag)
    {
        public double Seconds => (Until - From).TotalSeconds;

        public bool Contains(DateTimeOffset time) => time >= From && time < Until;

        public bool Contains(Timestamp time) =>
            Contains(DateTimeOffset.FromUnixTimeMilliseconds(time.UnixMs));
    }
}

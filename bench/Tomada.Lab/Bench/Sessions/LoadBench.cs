using Tomada.Demo.Scenario;
using Tomada.Primitives;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>Measures a <see cref="SessionLoad"/> in the same way for every system.</summary>
internal abstract class LoadBench(SessionsOptions options)
{
    private const int SyncSecondsMax = 15;
    private const int ProblemsShown = 10;

    protected static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    protected SessionsOptions Options => options;

    protected List<Criterion> Results { get; } = [];

    protected static void Show(IEnumerable<string> problems)
    {
        foreach ((string text, int count) in problems.CountBy(each => each).Take(ProblemsShown))
        {
            BenchRun.Say($"{count} × {text}");
        }
    }

    /// <summary>Runs a load, and measures what some nodes use while it is full.</summary>
    /// <param name="load">The load. Its last session has ended on return.</param>
    /// <param name="listNodes">Is called at the start of the measured time.</param>
    /// <param name="atEnd">Is called at its end, before tracing slows the nodes.</param>
    /// <param name="stop">Cancels the work.</param>
    protected async Task<Window> MeasureAsync(
        SessionLoad load, Func<NodeUse[]> listNodes, Func<Task> atEnd, CancellationToken stop)
    {
        Task<Window> measuring = MeasureWindowAsync();
        await Task.WhenAll(measuring, load.RunAsync(measuring, stop));
        Show(load.Failures);
        return await measuring;

        async Task<Window> MeasureWindowAsync()
        {
            // The load is full only when the first sessions end.
            TimeSpan lead = options.Warmup + (options.Rate > 0 ? options.SessionLength : default);
            BenchRun.Say($"Warming up for {lead.TotalSeconds:0} s");
            await Task.Delay(lead, stop);
            BenchRun.Say($"Measuring for {options.Window.TotalSeconds:0} s");
            (DateTimeOffset from, double own) = (Now, ProcessUse.CpuSeconds(Environment.ProcessId));
            NodeUse[] nodes = listNodes();
            await Task.Delay(options.Window, stop);
            Array.ForEach(nodes, each => each.End());
            Window window =
                new(from, Now, nodes, ProcessUse.CpuSeconds(Environment.ProcessId) - own);
            await atEnd();
            int seconds = Math.Min(SyncSecondsMax, (int)options.Window.TotalSeconds);
            await Task.WhenAll(nodes.Select(each => each.CountSyncsAsync(seconds, stop)));
            return window;
        }
    }

    protected void AddCosts(NodeUse node, double seconds, double sessions)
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

    protected void AddWaits(
        string id, SessionLoad load, Window window, SessionKind kind, double? limitMs) =>
        AddLatency(
            id,
            load.Waits.Where(each => each.Kind == kind && window.Contains(each.From))
                .Select(each => each.Until - each.From),
            limitMs);

    protected void AddLatency(string id, IEnumerable<TimeSpan> times, double? limitMs)
    {
        double[] sorted = [.. times.Select(each => each.TotalMilliseconds).Order()];
        if (sorted.Length > 0)
        {
            Add($"{id}-p50", Measured.Quantile(sorted, 0.5), "ms");
            Add($"{id}-p95", Measured.Quantile(sorted, 0.95), "ms", limitMs);
        }
    }

    /// <summary>Adds a figure that depends on the machine, and so never fails the run.</summary>
    protected void Add(string id, double value, string unit, double? limit = null) => Results.Add(
        new(id, Math.Round(value, 3), limit, unit, !(value > limit), "") { IsAdvisory = true });

    protected sealed record Window(
        DateTimeOffset From, DateTimeOffset Until, NodeUse[] Nodes, double OwnCpuSeconds)
    {
        public double Seconds => (Until - From).TotalSeconds;

        public double OwnCorePercent => 100 * OwnCpuSeconds / Seconds;

        public bool Contains(DateTimeOffset time) => time >= From && time < Until;

        public bool Contains(Timestamp time) =>
            Contains(DateTimeOffset.FromUnixTimeMilliseconds(time.UnixMs));
    }
}

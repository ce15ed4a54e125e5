using System.Diagnostics;
using Tomada.Common;

namespace Tomada.Lab.Bench;

/// <summary>Puts loads on one started system and measures each.</summary>
internal sealed class Measurement(IBenchSystem system, BenchOptions options)
{
    /// <summary>The load of a single submitter.</summary>
    public const string OneClient = "1 client";
    public const string ManyClients = "256 clients";

    /// <summary>Of a core, for a node's compiler: below it is done.</summary>
    private const double CompilingMin = 0.02;

    private static readonly TimeSpan s_compilerLook = TimeSpan.FromSeconds(3);

    private IReadOnlyList<int> AllNodes => [.. Enumerable.Range(0, system.Nodes)];

    /// <summary>
    /// Load that nobody looks at, until code is compiled and files have their size.
    /// </summary>
    public Task WarmAsync(CancellationToken stop) => WarmAsync(TimeSpan.Zero, stop);

    /// <summary>
    /// The same, and on while Tomada's nodes still compile: how long they do follows the machine's
    /// speed, and meanwhile the compiler has up to two fifths of their time.
    /// </summary>
    /// <param name="longerMax">Then it is measured all the same.</param>
    /// <param name="stop">Ends it.</param>
    public async Task WarmAsync(TimeSpan longerMax, CancellationToken stop)
    {
        using Load load = await Load.StartAsync(
            system, AllNodes, BenchOptions.WarmupSubmitters, null, stop);
        await load.WaitAsync(options.Warmup, stop);
        for (TimeSpan longer = TimeSpan.Zero;
            longer < longerMax && await CompilesAsync(stop);
            longer += s_compilerLook)
        {
            BenchRun.Say($"{system.Name}: waiting for JIT compilation to finish");
        }

        Sample[] samples = await load.EndAsync();
        if (samples.Length == 0)
        {
            throw UserException.Failed(
                $"{system.Name} decided nothing: {load.FirstFailure ?? "no response"}");
        }
    }

    /// <summary>
    /// So many submitters, each waiting for its answer. One submits at the leader, where latency is
    /// shortest; more are spread over all nodes.
    /// </summary>
    public async Task<Measured> ClosedAsync(int submitters, CancellationToken stop) =>
        await WindowAsync(
            submitters == 1 ? OneClient : $"{submitters} clients",
            submitters == 1 ? [await system.LeaderAsync(stop)] : AllNodes,
            submitters,
            null,
            stop);

    /// <summary>One submitter at the given node.</summary>
    public Task<Measured> OneAtAsync(string name, int node, CancellationToken stop) =>
        WindowAsync(name, [node], 1, null, stop);

    /// <summary>A fixed rate, spread over all nodes.</summary>
    public Task<Measured> OpenAsync(int perSecond, CancellationToken stop) =>
        WindowAsync($"{perSecond}/s", AllNodes, BenchOptions.OpenSubmitters, perSecond, stop);

    /// <summary>
    /// Kills the leader and those after it in turn, all at once, while the others' submitters go
    /// on: how long nothing is decided, and what latency is afterwards.
    /// </summary>
    public async Task<Measured> FailoverAsync(CancellationToken stop)
    {
        int leader = await system.LeaderAsync(stop);
        // A peer of three survives one.
        int down = Math.Min(options.Down, (system.Nodes - 1) / 2);
        int[] killed = [.. Enumerable.Range(leader, down).Select(node => node % system.Nodes)];
        int[] survivors = [.. AllNodes.Except(killed)];
        using Load load = await Load.StartAsync(
            system, survivors, BenchOptions.FailoverSubmitters, null, stop);
        await Task.Delay(BenchOptions.Settling, stop);
        long killedAt = Stopwatch.GetTimestamp();
        await Task.WhenAll(killed.Select(node => Task.Run(() => system.KillAsync(node), stop)));
        await Task.Delay(BenchOptions.FailoverMax, stop);
        Counters before = await CountAsync(survivors, stop);
        await load.WaitAsync(options.Window, stop);
        Counters after = await CountAsync(survivors, stop);
        Sample[] samples = await load.EndAsync();
        Measured steady = Of($"{down} down", samples, before, after, load);
        return steady with { FailoverMs = LongestSilence(samples, killedAt, before.At) };
    }

    private async Task<bool> CompilesAsync(CancellationToken stop)
    {
        int[] processes = [.. AllNodes.Select(system.ProcessId)];
        double[] before = Array.ConvertAll(processes, ProcessUse.CompilerSeconds);
        await Task.Delay(s_compilerLook, stop);
        return processes.Where((process, i) => ProcessUse.CompilerSeconds(process) - before[i]
            >= CompilingMin * s_compilerLook.TotalSeconds).Any();
    }

    private async Task<Measured> WindowAsync(
        string name,
        IReadOnlyList<int> nodes,
        int submitters,
        double? perSecond,
        CancellationToken stop)
    {
        using Load load = await Load.StartAsync(system, nodes, submitters, perSecond, stop);
        await Task.Delay(BenchOptions.Settling, stop);
        Counters before = await CountAsync(AllNodes, stop);
        await load.WaitAsync(options.Window, stop);
        Counters after = await CountAsync(AllNodes, stop);
        double? syncs = options.CountsSyncs
            ? await SyncCount.PerUnitAsync(
                AllNodes.Select(system.ProcessId), seconds: 2, () => load.Decided, stop)
            : null;
        return Of(name, await load.EndAsync(), before, after, load) with { Syncs = syncs };
    }

    private Measured Of(
        string name, Sample[] samples, Counters before, Counters after, Load load)
    {
        double[] sorted = [.. samples
            .Where(each => each.Ended >= before.At && each.Ended < after.At)
            .Select(each => each.Ms)
            .Order()];
        double seconds = Stopwatch.GetElapsedTime(before.At, after.At).TotalSeconds;
        double thousands = Math.Max(1, sorted.Length) / 1_000.0;
        return new Measured(
            system.Name,
            name,
            sorted.Length,
            sorted.Length / seconds,
            Measured.Quantile(sorted, 0.50),
            Measured.Quantile(sorted, 0.95),
            Measured.Quantile(sorted, 0.99),
            Measured.Quantile(sorted, 1),
            (after.Height - before.Height) / seconds,
            (after.NodesCpu - before.NodesCpu) / thousands,
            (after.OwnCpu - before.OwnCpu) / thousands,
            after.ResidentMb,
            load.Failed,
            load.FirstFailure,
            null)
        {
            // A thread that ended in between is not counted.
            Switches = after.Switches.Sum(thread =>
                Math.Max(0, thread.Value - before.Switches.GetValueOrDefault(thread.Key)))
                / thousands / 1_000,
            AllocatedKb = (after.Allocated - before.Allocated) / thousands / 1e6,
        };
    }

    private static double LongestSilence(Sample[] samples, long from, long until)
    {
        long last = from;
        long longest = 0;
        foreach (Sample sample in samples.Where(each => each.Ended > from && each.Ended < until))
        {
            longest = Math.Max(longest, sample.Ended - last);
            last = sample.Ended;
        }

        // What never came back is no short silence.
        longest = Math.Max(longest, until - last);
        return longest * 1_000.0 / Stopwatch.Frequency;
    }

    private async Task<Counters> CountAsync(IReadOnlyList<int> nodes, CancellationToken stop)
    {
        long? height = await system.HeightAsync(nodes[0], stop);
        int[] processes = [.. nodes.Select(system.ProcessId)];
        long? allocated = 0;
        foreach (int node in nodes)
        {
            allocated += await system.AllocatedAsync(node, stop);
        }

        Dictionary<string, double> switches = ProcessUse.Switches(processes);
        return new Counters(
            Stopwatch.GetTimestamp(),
            height,
            processes.Sum(ProcessUse.CpuSeconds),
            ProcessUse.CpuSeconds(Environment.ProcessId),
            processes.Max(ProcessUse.ResidentMb),
            switches,
            allocated);
    }

    private sealed record Counters(
        long At,
        long? Height,
        double NodesCpu,
        double OwnCpu,
        double ResidentMb,
        Dictionary<string, double> Switches,
        long? Allocated);
}

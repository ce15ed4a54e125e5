using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Measures what an EVSE, a session and a block cost one node of a network of 30 companies.
/// docs/how-to/sizing.md is based on it.
/// </summary>
internal static class SizeBench
{
    /// <summary>EVSEs for the sessions. With few, they do not hide the cost of a session.</summary>
    private const int SessionEvses = 1_500;
    private const int BlocksMax = 2_000;
    private const double Mb = 1e6;

    /// <summary>Time in which a node that responds finishes starting its other services.</summary>
    private static readonly TimeSpan s_rest = TimeSpan.FromSeconds(3);

    public static async Task RunAsync(
        int evses, int sessions, FileInfo? json, CancellationToken stop)
    {
        Dictionary<string, Dictionary<string, double>> results = [];
        if (evses > 0)
        {
            Console.WriteLine($"{SizeWorld.Companies} companies, {evses} EVSEs");
            results["evses"] = await MeasureEvsesAsync(evses, stop);
            Print([results["evses"]]);
        }

        (string Name, int Count, Action<SizeWorld, int> Run)[] loads =
        [
            ("card", sessions, (world, n) => world.ChargeByCard(n, SizeWorld.SessionMinutes)),
            ("backend", sessions, (world, n) => world.ChargeByCard(n, 1)),
            ("trip", sessions, (world, n) => world.ChargeByTrip(n)),
            ("block", Math.Min(sessions, BlocksMax), (world, n) => world.RenewOffers(n)),
        ];
        if (sessions > 0)
        {
            foreach ((string name, int count, Action<SizeWorld, int> run) in loads)
            {
                Console.WriteLine($"Measuring: {name}, {count} times");
                results[name] = MeasureLoad(count, run, stop);
            }

            Console.WriteLine(
                $"{"Cost of one",-34}" + string.Concat(loads.Select(each => $"{each.Name,10}")));
            Print([.. loads.Select(each => results[each.Name])]);
        }

        if (json is not null)
        {
            await File.WriteAllBytesAsync(
                json.FullName,
                JsonSerializer.SerializeToUtf8Bytes(results, SizeJson.Default.Results),
                stop);
        }
    }

    private static async Task<Dictionary<string, double>> MeasureEvsesAsync(
        int evses, CancellationToken stop)
    {
        using GrowthNode node = new();
        using SizeWorld world = Create(node, daysAgo: 1, stop);
        world.Publish(evses);
        node.KeepsStates = true;
        node.Finish();
        Live live = Live.Of(world);
        Stopwatch elapsed = Stopwatch.StartNew();
        await using RunningNode running = await node.StartAsync(stop);
        int id = running.Process.Id;
        Dictionary<string, double> results = new()
        {
            ["state records"] = live.Records,
            ["snapshot, MB"] = live.SnapshotBytes / Mb,
            ["state in memory, MB"] = live.HeapBytes / Mb,
            ["blocks and history on disk, MB"] = DiskBytes(node) / Mb,
            ["node start, s"] = elapsed.Elapsed.TotalSeconds,
            ["node start, CPU s"] = ProcessUse.CpuSeconds(id),
        };
        await Task.Delay(s_rest, stop);
        results["node resident memory, MB"] = ProcessUse.ResidentMb(id);
        results["node peak memory, MB"] = ProcessUse.PeakMb(id);
        double cpu = ProcessUse.CpuSeconds(id);
        using HttpClient http = new();
        byte[] locations =
            await http.GetByteArrayAsync(new Uri(running.Client.Address, "/v1/locations"), stop);
        results["GET /v1/locations, MB"] = locations.Length / Mb;
        results["GET /v1/locations, CPU s"] = ProcessUse.CpuSeconds(id) - cpu;
        return results;
    }

    private static Dictionary<string, double> MeasureLoad(
        int count, Action<SizeWorld, int> run, CancellationToken stop)
    {
        using GrowthNode node = new();
        using SizeWorld world = Create(node, daysAgo: 100, stop);
        world.Publish(SessionEvses);
        node.Finish();
        Live before = Live.Of(world);
        (long transactions, long checks) = (world.Transactions, world.SignatureChecks);
        (long blockBytes, long diskBytes) = (world.BlockBytes, DiskBytes(node));

        // The first half warms up the JIT compiler.
        node.KeepsStates = true;
        int timed = count - (count / 2);
        run(world, count / 2);
        node.Sync();
        TimeSpan cpu = Environment.CpuUsage.TotalTime;
        run(world, timed);
        node.Sync();
        cpu = Environment.CpuUsage.TotalTime - cpu;
        Dictionary<string, double> results = new()
        {
            ["transactions"] = Each(world.Transactions - transactions),
            ["signature checks"] = Each(world.SignatureChecks - checks),
            ["CPU without signatures, ms"] = cpu.TotalMilliseconds / timed,
            ["in blocks, bytes"] = Each(world.BlockBytes - blockBytes),
        };
        bool hasSessions = !world.State.Cdrs.IsEmpty;
        if (hasSessions)
        {
            world.Settle();
            node.Sync();
            Live live = Live.Of(world);
            results["state records"] = Each(live.Records - before.Records);
            results["in a snapshot, bytes"] = Each(live.SnapshotBytes - before.SnapshotBytes);
            results["in memory, bytes"] = Each(live.HeapBytes - before.HeapBytes);
            results["CPU to load at a start, ms"] = Each(live.LoadMs - before.LoadMs);
            results["at a period's end on disk, bytes"] =
                Each(node.BytesOf("states/periods.nodes"));
            results["days in the state"] = world.PassDaysUntilEmpty();
        }

        node.KeepsStates = false;
        node.Finish();
        results["blocks and history on disk, bytes"] = Each(DiskBytes(node) - diskBytes);
        return results;

        double Each(double total) => total / count;
    }

    private static SizeWorld Create(GrowthNode node, int daysAgo, CancellationToken stop)
    {
        Timestamp start =
            new(TimeProvider.System.GetUtcNow().AddDays(-daysAgo).ToUnixTimeMilliseconds());

        // It measures what a session costs while it is in the state.
        Rules rules = Rules.Default with { ArchiveThreshold = ArchiveLimits.ThresholdMax };
        return node.Found(made => new SizeWorld(node.Keys, start, rules, made, stop));
    }

    public static long DiskBytes(GrowthNode node) =>
        node.BytesOf("node.db") + node.BytesOf("history.db");

    public static void Print(Dictionary<string, double>[] columns)
    {
        foreach (string row in columns[0].Keys)
        {
            IEnumerable<string> cells = columns.Select(each => each.TryGetValue(row, out double x)
                ? x.ToString(x < 100 ? "0.##" : "0", CultureInfo.InvariantCulture)
                : "");
            Console.WriteLine($"{row,-34}{string.Concat(cells.Select(x => $"{x,10}"))}".TrimEnd());
        }
    }

    /// <summary>The state as a node has it after loading a snapshot.</summary>
    private sealed record Live(long Records, long SnapshotBytes, long HeapBytes, double LoadMs)
    {
        public static Live Of(GrowthChain world)
        {
            byte[][] parts = [.. StatePart.Of(world.State).Select(StatePart.Codec.Encode)];
            long heap = GC.GetTotalMemory(forceFullCollection: true);
            TimeSpan cpu = Environment.CpuUsage.TotalTime;
            LedgerState state = Load(world, parts);
            cpu = Environment.CpuUsage.TotalTime - cpu;
            heap = GC.GetTotalMemory(forceFullCollection: true) - heap;
            return new Live(
                StatePart.RowsOf(state), parts.Sum(each => (long)each.Length), heap,
                cpu.TotalMilliseconds);
        }

        // The loader must be garbage when the caller measures the heap.
        [MethodImpl(MethodImplOptions.NoInlining)]
        private static LedgerState Load(GrowthChain world, byte[][] parts)
        {
            StateLoader loader = new(world.Genesis);
            string? why = null;
            return parts.All(part => loader.TryAdd(StatePart.Codec.Decode(part), out why))
                && loader.TryFinish(
                    world.Newest!.Seal, world.State.Tip, out LedgerState? state, out why)
                ? state
                : throw UserException.Failed($"The snapshot could not be loaded: {why}.");
        }
    }
}

[JsonSerializable(
    typeof(Dictionary<string, Dictionary<string, double>>), TypeInfoPropertyName = "Results")]
internal sealed partial class SizeJson : JsonSerializerContext;

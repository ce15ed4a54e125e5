using System.Diagnostics;
using System.Net.Http.Headers;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Starts a real node on the state of a national network at the end of a month. Some sessions are
/// real, and the archive is padded to a month of five sessions a day for each EVSE.
/// </summary>
internal static class NationalBench
{
    private const int SessionsPerEvse = 5 * 38;
    private const int StatementRuns = 20;
    private const double Mb = 1e6;

    private static readonly TimeSpan s_rest = TimeSpan.FromSeconds(20);

    private static readonly string[] s_pages =
    [
        "/v1/statistics", "/v1/cdrs", "/v1/trips", "/control/v1/money", "/control/v1/cdrs",
        "/control/v1/session-history", "/control/v1/statements/1/summary", "/control/v1/invoices/1",
    ];

    public static async Task RunAsync(
        int evses, int sessions, string? program, CancellationToken stop)
    {
        using GrowthNode node = new() { Program = program };
        Dictionary<string, double> results = Build(node, evses, sessions, stop);
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);

        // This start also builds the Merkle log, which a running node already has.
        await using (RunningNode replayed = await StartAsync(node, "a crash", results, stop))
        {
            await MeasureAsync(node, replayed, results, stop);
            await replayed.Process.KillAsync();
        }

        node.Finish();
        await using RunningNode stopped = await StartAsync(node, "a stop", results, stop);
        await Task.Delay(s_rest, stop);
        results["resident memory after a stop, MB"] = ProcessUse.ResidentMb(stopped.Process.Id);
        SizeBench.Print([results]);
    }

    private static Dictionary<string, double> Build(
        GrowthNode node, int evses, int sessions, CancellationToken stop)
    {
        Timestamp start = new(TimeProvider.System.GetUtcNow()
            .AddHours(-60 - (sessions / Math.Min(evses, 5_000))).ToUnixTimeMilliseconds());
        List<BatchContent> batches = [];
        Rules rules = Rules.Default with { CreditLimit = Money.AmountMax };
        using SizeWorld world = node.Found(made => new SizeWorld(
            node.Keys, start, rules,
            block =>
            {
                batches.AddRange(block.Retired.Batch is { } batch ? [batch] : []);
                made(block);
            },
            stop));
        Console.WriteLine($"Publishing {evses} EVSEs of {SizeWorld.Companies} companies");
        world.Publish(evses);
        world.PadArchive(evses * SessionsPerEvse);
        node.SkipBatches(Archive.NewestBatch(world.State));
        node.Sync();
        long disk = SizeBench.DiskBytes(node);

        Console.WriteLine($"Charging {sessions} sessions, a tenth of them reserved");
        world.ChargeByTrip(sessions / 10);
        world.ChargeByCard(sessions - (sessions / 10), SizeWorld.SessionMinutes);
        world.Correct([.. batches]);
        world.Settle();
        node.Sync();
        disk = SizeBench.DiskBytes(node) - disk;

        Console.WriteLine("Reserving open trips, and reporting CDRs that nobody accepts");
        world.ReserveAhead(evses / 2, days: 20);
        world.ChargeByCard(
            Math.Min(evses / 4, ArchiveLimits.UnacceptedMax), SizeWorld.SessionMinutes,
            accepts: false);
        node.KeepsStates = true;
        node.WriteSnapshot();
        long snapshotSize = world.State.Size;

        // The node executes these at full speed, which shows its memory under load.
        Console.WriteLine($"Charging {sessions} more sessions after the snapshot");
        world.SignsTransactions = true;
        world.ChargeByCard(sessions, SizeWorld.SessionMinutes);
        node.Close();
        return new()
        {
            ["state records"] = StatePart.RowsOf(world.State),
            ["snapshot, MB"] = node.BytesOf("snapshots.db") / Mb,
            ["log entries after the snapshot"] = world.State.Size - snapshotSize,
            ["disk for each session, bytes"] = disk / (double)sessions,
        };
    }

    private static async Task<RunningNode> StartAsync(
        GrowthNode node, string after, Dictionary<string, double> results, CancellationToken stop)
    {
        Console.WriteLine($"Starting the node after {after}");
        Stopwatch elapsed = Stopwatch.StartNew();
        RunningNode running = await node.StartAsync(stop);
        results[$"start after {after}, s"] = elapsed.Elapsed.TotalSeconds;
        results[$"start after {after}, CPU s"] = ProcessUse.CpuSeconds(running.Process.Id);
        return running;
    }

    private static async Task MeasureAsync(
        GrowthNode node, RunningNode running, Dictionary<string, double> results,
        CancellationToken stop)
    {
        int id = running.Process.Id;
        do
        {
            // The directory was written without a node, which stores its statement lines only now.
            await Task.Delay(s_rest, stop);
        }
        while (node.HasMarkedLines());

        NodeEndpoints endpoints = NodeEndpoints.TryLoad(node.Folder)!;
        string token =
            await File.ReadAllTextAsync(Path.Combine(node.Folder, ControlToken.FileName), stop);
        using HttpClient http = new();
        http.DefaultRequestHeaders.Authorization =
            new AuthenticationHeaderValue("Bearer", token.Trim());
        foreach (string page in s_pages)
        {
            // The first request compiles the code.
            await GetAsync(page);
            results[$"{page.Replace("/control/v1", "")}, CPU ms"] =
                (await GetAsync(page)).CpuSeconds * 1_000;
        }

        // A month's statement is long, so its code is optimized early. The first half warms up.
        List<double> rates = [];
        for (int i = 0; i < StatementRuns; i++)
        {
            (byte[] file, double cpu) = await GetAsync("/control/v1/statements/1/file?format=csv");
            results["statement lines"] = file.Count(each => each == '\n') - 1;
            rates.Add(results["statement lines"] / (cpu + 0.001));
        }

        results["statement lines in a CPU second, first run"] = rates[0];
        results["statement lines in a CPU second"] =
            1 / rates.Skip(StatementRuns / 2).Average(each => 1 / each);
        results["resident memory after them, MB"] = ProcessUse.ResidentMb(id);
        results["peak memory, MB"] = ProcessUse.PeakMb(id);

        async Task<(byte[] Body, double CpuSeconds)> GetAsync(string path)
        {
            double before = ProcessUse.CpuSeconds(id) - ProcessUse.CompilerSeconds(id);
            bool isControl = path.StartsWith("/control", StringComparison.Ordinal);
            byte[] body = await http.GetByteArrayAsync(
                new Uri($"http://{(isControl ? endpoints.Control : endpoints.Http)}{path}"), stop);
            return (body, ProcessUse.CpuSeconds(id) - ProcessUse.CompilerSeconds(id) - before);
        }
    }
}

using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// A year of trips through the rules: whether what every node holds and sends stays as large as
/// what is alive, however many trips there were.
/// </summary>
internal static class GrowthBench
{
    private const long HourMs = 3_600_000;
    private const int Marks = 20;

    /// <summary>
    /// How much larger anything may be at the end than after the first fifth of the year, when the
    /// first trips have left.
    /// </summary>
    private const double GrowthMax = 1.1;

    /// <summary>
    /// What a node may take for its start, and for the page of a trip of any age.
    /// </summary>
    private const double StartMsMax = 10_000;
    private const double PageMsMax = 20;

    /// <param name="trips">Within the days.</param>
    /// <param name="days">Over which they are spread.</param>
    /// <param name="withNode">Whether a node keeps it all, and is started and asked at the
    /// end.</param>
    /// <param name="json">Where the results go for programs.</param>
    /// <param name="stop">Ends it.</param>
    public static async Task<int> RunAsync(
        int trips, int days, bool withNode, FileInfo? json, CancellationToken stop)
    {
        int hours = days * 24;
        using GrowthNode node = new();
        Timestamp founded = new(
            (TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / HourMs * HourMs)
                - ((hours + 24) * HourMs));
        using GrowthWorld made = withNode
            ? node.Found(founded)
            : new GrowthWorld(node.Keys, founded, _ => { });
        bool passed = Grow(made, trips, hours, json, stop);
        return (withNode ? passed & await AskAsync(node, stop) : passed)
            ? ExitCodes.Passed
            : ExitCodes.Failed;
    }

    private static async Task<bool> AskAsync(GrowthNode node, CancellationToken stop)
    {
        Console.WriteLine("A node with the full history:");
        node.Finish();
        (double startMs, double pageMs, double memoryMb) = await node.MeasureAsync(stop);
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"start {startMs / 1_000:0.0} s (at most {StartMsMax / 1_000:0}), page of a past trip "
                + $"p95 {pageMs:0.0} ms (at most {PageMsMax:0}), resident {memoryMb:0} MB"));
        return startMs <= StartMsMax && pageMs <= PageMsMax;
    }

    private static bool Grow(
        GrowthWorld world, int trips, int hours, FileInfo? json, CancellationToken stop)
    {
        Stopwatch elapsed = Stopwatch.StartNew();
        List<Mark> marks = [];
        Console.WriteLine(
            $"{GrowthWorld.Companies} companies, {trips} trips in {hours / 24} days, real rules");
        Console.WriteLine("     trips  past trips     records  snapshot MB  memory MB  seconds");
        for (int hour = 1; hour <= hours; hour++)
        {
            stop.ThrowIfCancellationRequested();
            long due = (long)trips * hour / hours;
            world.PassHour((int)(due - world.Trips));
            if (hour % (hours / Marks) == 0)
            {
                Mark mark = Mark.Of(world, elapsed.Elapsed);
                marks.Add(mark);
                Console.WriteLine(string.Create(
                    CultureInfo.InvariantCulture,
                    $"{mark.Trips,10}{mark.PastTrips,12}{mark.Rows,12}{mark.SnapshotMb,13:0.0}"
                        + $"{mark.MemoryMb,11:0.0}{mark.Seconds,9:0}"));
            }
        }

        Mark early = marks[Marks / 5];
        Mark last = marks[^1];
        bool passed = last.Rows <= early.Rows * GrowthMax
            && last.SnapshotMb <= early.SnapshotMb * GrowthMax
            && last.MemoryMb <= (early.MemoryMb * GrowthMax) + 10;
        Console.WriteLine(passed
            ? "passed: the state grows with open trips, not with history"
            : $"failed: the state grew more than {GrowthMax} times after the first 20%");
        if (json is not null)
        {
            File.WriteAllBytes(json.FullName, JsonSerializer.SerializeToUtf8Bytes(marks));
        }

        return passed;
    }

    /// <summary>What a node would hold at a moment.</summary>
    /// <param name="Trips">Asked for so far.</param>
    /// <param name="PastTrips">Those that have left the state.</param>
    /// <param name="Rows">Of the proven tables.</param>
    /// <param name="SnapshotMb">All its parts.</param>
    /// <param name="MemoryMb">Managed memory of the state with its tree.</param>
    /// <param name="Seconds">Since the beginning.</param>
    private sealed record Mark(
        long Trips, long PastTrips, long Rows, double SnapshotMb, double MemoryMb, double Seconds)
    {
        private const double Mb = 1_048_576;

        public static Mark Of(GrowthWorld world, TimeSpan elapsed) => new(
            world.Trips,
            world.Trips - world.State.Trips.Count,
            StatePart.RowsOf(world.State),
            StatePart.Of(world.State).Sum(part => (long)StatePart.Codec.Encode(part).Length) / Mb,
            GC.GetTotalMemory(forceFullCollection: true) / Mb,
            elapsed.TotalSeconds);
    }
}

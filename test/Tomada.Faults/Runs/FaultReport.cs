using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using Tomada.Faults.Injection;
using Tomada.Faults.Workloads;

namespace Tomada.Faults.Runs;

/// <summary>What a run injected, checked and found.</summary>
public sealed class FaultReport
{
    /// <summary>The number of faults of each kind.</summary>
    public SortedDictionary<FaultKind, int> Faults { get; } = [];

    /// <summary>Evidence that the faults had an effect, by description.</summary>
    public ConcurrentDictionary<string, long> Effects { get; } = [];

    /// <summary>The checked operations, or null if the run ended before the check.</summary>
    public WorkloadReport? Workload { get; internal set; }

    /// <summary>Inconsistencies, crashes and timeouts. The run passed if there are none.</summary>
    public ConcurrentQueue<string> Problems { get; } = [];

    /// <summary>The durations that planned handovers without a crash have printed.</summary>
    public List<TimeSpan> Handovers { get; } = [];

    public int Rounds { get; internal set; }

    /// <summary>The longest time from healing until every company had a new decision.</summary>
    public TimeSpan SlowestRecovery { get; internal set; }

    public TimeSpan Duration { get; internal set; }

    public override string ToString()
    {
        StringBuilder text = new();
        Table(text, "Faults injected", Faults.Select(each => (Name(each.Key), (long)each.Value)));
        Table(text, "Effects", Effects.Select(each => (each.Key, each.Value)).Order());
        text.AppendJoin('\n', Workload?.Describe() ?? ["No operations were checked."]);
        text.Append("\n\n");
        foreach (string problem in Problems)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"Problem: {problem}");
        }

        if (Handovers.Order().Select(each => each.TotalSeconds).ToArray() is [.., var max] sorted)
        {
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"Planned handovers without a crash: {sorted.Length}, with a median of "
                + $"{sorted[sorted.Length / 2]:0.0} s and a maximum of {max:0.0} s.");
        }

        return $"{text}{Rounds} rounds in {Duration:h\\:mm\\:ss}. "
            + $"The slowest recovery took {SlowestRecovery.TotalSeconds:0.0} s.\n"
            + $"{(Problems.IsEmpty ? "Passed" : "FAILED")}: {Faults.Values.Sum()} faults, "
            + $"{Workload?.Operations ?? 0} operations, {Problems.Count} problems";
    }

    internal void Count(string effect, long number = 1) =>
        Effects.AddOrUpdate(effect, number, (_, before) => before + number);

    private static void Table(StringBuilder text, string title, IEnumerable<(string, long)> rows)
    {
        text.AppendLine(title);
        foreach ((string name, long count) in rows)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"  {count,8}  {name}");
        }

        text.AppendLine();
    }

    private static string Name(FaultKind kind) => kind switch
    {
        FaultKind.Kill => "kills",
        FaultKind.Pause => "pauses",
        FaultKind.Partition => "partitions",
        FaultKind.SlowLink => "slow links",
        FaultKind.FullDisk => "full disks",
        FaultKind.ClockJump => "clock jumps",
        FaultKind.Restore => "restores",
        FaultKind.Handover => "planned handovers",
        FaultKind.Takeover => "unplanned takeovers",
        _ => "series of slips",
    };
}

namespace Tomada.Faults.Workloads;

/// <summary>The timeouts and sizes of the workload.</summary>
internal static class WorkloadLimits
{
    /// <summary>Operations that are recorded, at about 300 bytes each. Then drivers stop.</summary>
    public const int OperationsMax = 500_000;

    /// <summary>Inconsistencies that a report lists. It counts the others.</summary>
    public const int ProblemsMax = 50;

    /// <summary>The newest revoked credentials, which are tried even if they are not listed.
    /// </summary>
    public const int RevokedTriedMin = 3;

    /// <summary>The age of the changes that an inventory covers, which bounds its cost.</summary>
    public static TimeSpan InventoryAge { get; } = TimeSpan.FromMinutes(10);

    /// <summary>How long a client waits for a response before it gives up.</summary>
    public static TimeSpan ResponseMax { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a healthy network may make no progress before a wait fails.</summary>
    public static TimeSpan StallMax { get; } = TimeSpan.FromSeconds(150);

    /// <summary>How long after a session its station and eMSP can still be reporting it.</summary>
    public static TimeSpan ReportDelay { get; } = TimeSpan.FromSeconds(30);

    /// <summary>The time between two attempts, or two looks at a condition.</summary>
    public static TimeSpan Poll { get; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Returns a source that is canceled after a time.</summary>
    public static CancellationTokenSource StartTimeout(TimeSpan time, CancellationToken stop)
    {
        CancellationTokenSource late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(time);
        return late;
    }

    /// <summary>Paces a client. It returns early, without an exception, if it is stopped.</summary>
    public static async Task PauseAsync(TimeSpan time, CancellationToken stop) =>
        await Pacing.HoldAsync(time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}

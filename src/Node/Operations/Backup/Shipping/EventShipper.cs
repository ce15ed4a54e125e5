using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// Ships local events on a thread of its own, so that a slow, hung or missing target delays nothing
/// else. Its properties read only memory.
/// </summary>
internal sealed partial class EventShipper(
    string directory, Func<Shipment> open, TimeProvider wall, ILogger logger)
{
    private readonly LoopWait _wait = new();
    private volatile Progress _progress = new(null, wall.GetTimestamp());
    private volatile string? _failure;
    private volatile bool _sharesDisk;
    private volatile IReadOnlyList<string> _diverged = [];

    /// <summary>The target.</summary>
    public string Directory => directory;

    /// <summary>Every change before this time is at the target; null until the first shipment.
    /// </summary>
    public DateTimeOffset? ShippedUntil => _progress.Until;

    /// <summary>Why the last attempt failed; null if it succeeded.</summary>
    public string? Failure => _failure;

    /// <summary>Completes when a stopping node has saved what it kept in memory.</summary>
    public Task LastWrites { get; init; } = Task.CompletedTask;

    /// <summary>Whether it is pausing until the next shipment is due.</summary>
    public bool IsIdle => _wait.IsIdle;

    public bool IsBehind => wall.GetElapsedTime(_progress.Timestamp) > ShippingLimits.LagMax;

    public IEnumerable<HealthFinding> Check() => IsBehind
        ? [new(
            HealthCodes.ShippingBehind,
            "",
            $"Local events are not reaching {directory}, so a restore would lose them. "
                + (Failure ?? "The directory is slow or does not respond. Check its mount."))]
        : [];

    public IEnumerable<HealthFinding> CheckDisk() => _sharesDisk
        ? [new(
            HealthCodes.SingleDisk,
            "",
            $"{directory} is on the same disk as the data, so both would be lost together. Mount "
                + "another disk or a network share there.")
            { Duty = new("moveBackups", "settings/health") }]
        : [];

    public IEnumerable<HealthFinding> CheckDiverged() => _diverged is [var folder, ..] all
        ? [new(
            HealthCodes.EventsDiverged,
            "",
            $"{folder} has local changes that this node lacks, or cannot be read (such folders: "
                + $"{all.Count}). To get the changes back, run 'tomada recover' with a backup. To "
                + "give them up, delete the folder.")]
        : [];

    /// <summary>Ships until it is stopped, and then once more.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        if (!await OwnThread.RunAsync(() => Run(stop), stop))
        {
            LogUnfinished(logger, directory);
        }
    }

    /// <summary>Makes one attempt, and returns the pause before the next.</summary>
    internal TimeSpan ShipOnce(Shipment shipment, bool isLast = false)
    {
        long begun = wall.GetTimestamp();
        try
        {
            DateTimeOffset until = shipment.Run(isLast);
            if (_failure is not null || ShippedUntil is null)
            {
                LogShipping(logger, directory);
            }

            (_progress, _failure, _diverged) = (new(until, begun), null, shipment.Diverged);
            _sharesDisk = shipment.SharesDisk;
            return ShippingLimits.Period;
        }
        catch (Exception failure) when (Files.IsFailure(failure) || failure is SqliteException)
        {
            if (failure is SqliteException)
            {
                shipment.Dispose();
            }

            if (_failure is null)
            {
                LogFailed(logger, directory, failure.Message);
            }

            _failure = failure.Message;

            // A full copy that fails late must not keep the disk busy.
            return TimeSpan.FromTicks(Math.Clamp(
                4 * wall.GetElapsedTime(begun).Ticks, ShippingLimits.RetryPeriod.Ticks,
                ShippingLimits.RetryPeriodMax.Ticks));
        }
    }

    private void Run(CancellationToken stop)
    {
        using Shipment shipment = open();
        while (!stop.IsCancellationRequested)
        {
            // Unlike Wait, this does not throw when the node stops.
            Task pause = _wait.For(Task.Delay(ShipOnce(shipment), wall, stop));
            Task.WaitAny([pause], CancellationToken.None);
        }

        Task.WaitAny(
            [LastWrites.WaitAsync(ShippingLimits.StopTimeout / 2, CancellationToken.None)],
            CancellationToken.None);
        ShipOnce(shipment, isLast: true);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Shipping local events to {Directory}.")]
    private static partial void LogShipping(ILogger logger, string directory);

    [LoggerMessage(
        Level = LogLevel.Warning, Message = "Cannot ship local events to {Directory}: {Why}")]
    private static partial void LogFailed(ILogger logger, string directory, string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The last local events may not have reached {Directory}, because it did not "
            + "respond in time.")]
    private static partial void LogUnfinished(ILogger logger, string directory);

    private sealed record Progress(DateTimeOffset? Until, long Timestamp);
}

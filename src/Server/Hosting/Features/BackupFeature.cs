using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;

namespace Tomada.Node.Hosting.Features;

/// <summary>Makes the node's own backups, and reports data that a lost disk would take.</summary>
internal sealed partial class BackupFeature(
    NodeSettings settings, LedgerClient ledger, Started<EventShipper> shipping,
    HealthSources health, DailyWork work, Supervisor tasks, TimeProvider clock,
    ILogger<BackupMaker> logger) : NodeFeature<LastBackup>
{
    public override Task<LastBackup> StartAsync(CancellationToken cancellationToken)
    {
        string data = Path.GetFullPath(settings.DataDirectory);
        BackupConfig config = settings.Config.Backup ?? new();
        LastBackup last = new(data, config.MaxAge ?? BackupLimits.UsualMaxAge, clock);
        health.Add(() => last.Findings);
        tasks.Add(new Worker("backup age", () =>
        {
            last.Check();
            return Due.In(BackupLimits.AgeCheckPeriod);
        }));

        EventShipper? shipper = shipping.Current;
        if (settings.Config.Standby is null && config.MaxAge != TimeSpan.MaxValue)
        {
            // As with backups, the owner of a new directory has a day to set shipping up.
            DateTimeOffset due = last.CreatedAt + BackupLimits.UsualMaxAge;
            work.Health.Add(
                () => shipper?.CheckDisk() ?? (clock.GetUtcNow() > due ? [Unshipped()] : []));
        }

        if (shipper is not null && config.PassphraseFile is { } file)
        {
            DailyBackup daily = new(data, shipper.Directory, Path.GetFullPath(file, data), clock);
            tasks.Add(new Worker("daily backup", stop => BackUpAsync(daily, shipper, stop))
            {
                Retry = BackupLimits.Retry,
            });
        }

        return Task.FromResult(last);
    }

    private static HealthFinding Unshipped() => new(
        HealthCodes.SingleDisk,
        "",
        "A lost disk would lose every local change since the last backup. Set backup.shipTo to a "
            + "directory on another disk.")
    {
        Duty = new("shipChanges", "settings/health"),
    };

    private async Task<Due> BackUpAsync(
        DailyBackup daily, EventShipper shipper, CancellationToken stop)
    {
        // Shipping waits for the directory, and for a restored node's original to be gone.
        if (shipper.ShippedUntil is not null)
        {
            LedgerState state = ledger.State;
            await OwnThread.RunAsync(
                () => daily.RunIfDue(state.Network, state.Members.Values, ledger.Self, stop)
                    .ForEach(LogWarning),
                stop);
        }

        return Due.In(BackupLimits.AgeCheckPeriod);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Daily backup: {Warning}")]
    private partial void LogWarning(string warning);
}

using Tomada.Faults.Workloads;
using Tomada.Node.Common;

namespace Tomada.Faults.Injection;

/// <summary>
/// The time from a company's last backup until its slips are repaired. It records which changes
/// may be lost from what the copies have, and never from what a recovery command prints.
/// </summary>
internal sealed class Incident(Target target, string backup, DateTimeOffset backupAt)
{
    /// <summary>How long the operator watches the health checks before trusting a node.</summary>
    private static readonly TimeSpan s_watch = TimeSpan.FromSeconds(10);

    /// <summary>Every earlier change is in the shipped events, and at a running standby.</summary>
    private DateTimeOffset? _firstEnd;

    public Target Target => target;

    public Site Site => target.Site;

    /// <summary>It lacks some revocations, and the payments and invoices of a period.</summary>
    public string Backup => backup;

    public string OldestBackup => $"{backup}.oldest";

    public static async Task<Incident> BeginAsync(Target target, CancellationToken stop)
    {
        // A payment that is confirmed on the ledger could not be ordered again anyway.
        target.Workload.Staff.IsPaused = true;
        await target.Office.WorkAsync(stop);
        DateTimeOffset backupAt = Journal.Now;
        Incident incident =
            new(target, await Operator.BackUpAsync(target.Site, stop, "nightly"), backupAt);
        if (!File.Exists(incident.OldestBackup))
        {
            File.Copy(incident.Backup, incident.OldestBackup);
        }

        await target.Office.CloseAndWorkAsync(stop);
        return incident;
    }

    public async Task LoseDiskAsync(CancellationToken stop)
    {
        await EndNodeAsync(Site.Active.KillAsync, stop);
        Operator.Erase(Site.Active);
    }

    /// <summary>Ends the active node once its copies have all changes up to now.</summary>
    public async Task EndNodeAsync(Func<Task> end, CancellationToken stop)
    {
        DateTimeOffset copied = Journal.Now;
        await Operator.ShippedAsync(Site, copied, stop);
        if (_firstEnd is null && Site.Standby is { IsRunning: true })
        {
            await Operator.StandbyCopiedAsync(Site, copied, stop);
        }

        await end();
        _firstEnd ??= copied;
        target.ReportLoss(copied, Journal.Now, LossKind.Uncopied);
    }

    /// <summary>
    /// Follows the manual for what the nodes report. If they report nothing, the operator restores
    /// nothing, and the checker finds the lost changes.
    /// </summary>
    public async Task RepairAsync(CancellationToken stop)
    {
        bool isRecovered = await RecoverAsync(stop);
        await Site.ReadyAsync(stop);
        if (_firstEnd is not null)
        {
            target.ReportLoss(backupAt, Journal.Now, LossKind.Temporary);
        }

        await target.Office.ReviewAsync(stop);
        await Operator.GiveUpDivergedEventsAsync(Site, stop);
        if (Site.Standby is { } standby && (isRecovered || !standby.IsRunning))
        {
            await Operator.CreateStandbyAsync(Site, stop);
        }

        target.Workload.Staff.IsPaused = false;
    }

    private async Task<bool> RecoverAsync(CancellationToken stop)
    {
        if (Site.Standby is { IsRunning: true } && await Operator.IsStandbyAheadAsync(Site, stop))
        {
            target.Log($"The standby has changes that {Site.Active} lacks, and is promoted");
            await GiveUpNodeAsync(stop);
            await Operator.TakeOverAsync(Site, stop);
            return true;
        }

        string[] codes = [HealthCodes.EventsDiverged, HealthCodes.DataLost];
        if (await Operator.FindProblemAsync(Site, codes, s_watch, stop) is not { } problem)
        {
            return false;
        }

        target.Log($"{Site.Active} reports {problem.Code}, and is restored with the events");
        await GiveUpNodeAsync(stop);
        await Operator.RestoreAsync(Site, Site.Active, backup, withEvents: true, stop);
        return true;
    }

    /// <summary>Two copies cannot be merged, so the changes since the first slip are lost.
    /// </summary>
    private async Task GiveUpNodeAsync(CancellationToken stop)
    {
        await EndNodeAsync(Site.Active.StopAsync, stop);
        target.ReportLoss(_firstEnd!.Value, Journal.Now, LossKind.GivenUp);
    }
}

using Tomada.Common;
using Tomada.Faults.Workloads;

namespace Tomada.Faults.Injection;

/// <summary>The disk is lost some time after a backup, and the node is restored.</summary>
public sealed record Restore(int Company, bool WithEvents) : Fault(Company)
{
    /// <summary>Lets the node cast votes and take requests that the backup lacks.</summary>
    private static readonly TimeSpan s_backupAge = TimeSpan.FromSeconds(2);

    public override FaultKind Kind => FaultKind.Restore;

    public override string Describe(Machine machine) =>
        $"erase {machine} and restore it {(WithEvents ? "with" : "without")} shipped events";

    internal override async Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        string backup = await Operator.BackUpAsync(target.Site, stop);
        await Pacing.HoldAsync(s_backupAge, stop);
        await target.Machine.KillAsync();
        DateTimeOffset killed = DateTimeOffset.UtcNow;
        return async healing =>
        {
            Operator.Erase(target.Machine);
            target.ReportLoss(
                await Operator.RestoreAsync(
                    target.Site, target.Machine, backup, WithEvents, healing),
                killed,
                WithEvents ? LossKind.Uncopied : LossKind.GivenUp);
            await target.Site.ReadyAsync(healing);
            await target.Office.ReviewAsync(healing);
            if (target.Site.Standby is not null)
            {
                // A standby keeps the changes that the restore lost, until they are given up.
                await Operator.CreateStandbyAsync(target.Site, healing);
            }
        };
    }
}

/// <summary>The node that is killed during a planned handover.</summary>
public enum HandoverCrash
{
    None,
    Active,
    Standby,
}

/// <summary>A planned handover. After a crash, the operator repeats the command.</summary>
public sealed record Handover(
    int Company, HandoverCrash Crash = HandoverCrash.None, int CrashAfterMs = 0) : Fault(Company)
{
    public override FaultKind Kind => FaultKind.Handover;

    public override bool StopsVoting => false;

    public override string Describe(Machine machine) => $"hand over from {machine}" + Crash switch
    {
        HandoverCrash.Active => $", and kill it after {CrashAfterMs} ms",
        HandoverCrash.Standby => $", and kill the standby after {CrashAfterMs} ms",
        _ => "",
    };

    internal override async Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        Site site = target.Site;
        if (Crash == HandoverCrash.None)
        {
            target.Report.Handovers.Add(await Operator.HandOverAsync(site, stop));
            return _ => Task.CompletedTask;
        }

        Machine standby = site.Standby!;
        Machine victim = Crash == HandoverCrash.Active ? site.Active : standby;
        Task first = standby.TryRunAsync(Operator.Promote(site), stop);
        await Pacing.HoldAsync(TimeSpan.FromMilliseconds(CrashAfterMs), stop);
        await victim.KillAsync();
        victim.Start();
        await first;
        await Operator.RetryAsync(standby, Operator.Promote(site), stop);
        site.Active = standby;
        return _ => Task.CompletedTask;
    }
}

/// <summary>How the active node fails before an unplanned takeover.</summary>
public enum Outage
{
    Killed,
    Paused,
    Isolated,
}

/// <summary>
/// The active node fails, and the standby is promoted by force. The old node then returns. It
/// must be fenced off, and is set up as the new standby.
/// </summary>
public sealed record Takeover(int Company, Outage Outage) : Fault(Company)
{
    public override FaultKind Kind => FaultKind.Takeover;

    public override string Describe(Machine machine) =>
        Failure.Describe(machine) + " and promote its standby by force";

    private Fault Failure => Outage switch
    {
        Outage.Killed => new Kill(Company),
        Outage.Paused => new Pause(Company),
        _ => new Partition(Company, PartitionShape.Isolated),
    };

    internal override async Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        Machine old = target.Machine;
        old.ExpectedExitCode = ExitCodes.Configuration;
        Healing returnOld = await Failure.InjectAsync(target, stop);
        DateTimeOffset failed = DateTimeOffset.UtcNow;
        DateTimeOffset dataUntil = await Operator.TakeOverAsync(target.Site, stop);
        return async healing =>
        {
            await returnOld(healing);
            await Wait.UntilAsync(
                $"{old} to be fenced off", () => old.ExitCode == ExitCodes.Configuration, healing);
            // An old node that kept running may have taken requests until it was fenced off.
            DateTimeOffset until = Outage == Outage.Killed ? failed : DateTimeOffset.UtcNow;
            target.ReportLoss(dataUntil, until, LossKind.Uncopied);
            await target.Site.ReadyAsync(healing);
            await target.Office.ReviewAsync(healing);
            await Operator.CreateStandbyAsync(target.Site, healing);
        };
    }
}

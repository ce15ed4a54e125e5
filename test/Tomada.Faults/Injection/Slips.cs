using Tomada.Common;
using Tomada.Faults.Workloads;
using Tomada.Node.Common;

namespace Tomada.Faults.Injection;

/// <summary>An operator makes one or more slips in a row, and repairs them when the round ends.
/// </summary>
/// <param name="Company">The company's position in the cluster.</param>
/// <param name="First">The first slip.</param>
public sealed record Slips(int Company, Slip First) : Fault(Company)
{
    public override FaultKind Kind => FaultKind.Slips;

    public IEnumerable<Slip> All
    {
        get
        {
            for (Slip? each = First; each is not null; each = each.Then)
            {
                yield return each;
            }
        }
    }

    public override string Describe(Machine machine) =>
        $"at {machine}, {string.Join(", then ", All.Select(each => each.Description))}";

    internal override async Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        Incident incident = await Incident.BeginAsync(target, stop);
        foreach (Slip slip in All)
        {
            await slip.MakeAsync(incident, stop);
            await target.Site.ReadyAsync(stop);
            await target.Office.WorkAsync(stop);
            target.Report.Count($"slips: {slip.Description}");
            target.Log($"{target.Site.Active} serves after the slip: {slip.Description}");
        }

        return incident.RepairAsync;
    }
}

/// <summary>One mistake of an operator. It leaves the company with a running active node.</summary>
public abstract record Slip
{
    /// <summary>The slip that follows before this one is repaired.</summary>
    public Slip? Then { get; init; }

    public abstract string Description { get; }

    internal abstract Task MakeAsync(Incident incident, CancellationToken stop);
}

/// <summary>The disk is lost, and the operator takes the company's oldest backup.</summary>
public sealed record OldBackup : Slip
{
    public override string Description => "restore the oldest backup";

    internal override async Task MakeAsync(Incident incident, CancellationToken stop)
    {
        await incident.LoseDiskAsync(stop);
        await Operator.RestoreAsync(
            incident.Site, incident.Site.Active, incident.OldestBackup, withEvents: true, stop);
    }
}

/// <summary>The disk is lost, and the operator restores without <c>--events</c>.</summary>
public sealed record ForgottenEvents : Slip
{
    public override string Description => "restore without the events";

    internal override async Task MakeAsync(Incident incident, CancellationToken stop)
    {
        await incident.LoseDiskAsync(stop);
        await Operator.RestoreAsync(
            incident.Site, incident.Site.Active, incident.Backup, withEvents: false, stop);
    }
}

/// <summary>The node starts with only its keys and its configuration.</summary>
public sealed record EmptyDirectory : Slip
{
    public override string Description => "start on an empty directory";

    internal override async Task MakeAsync(Incident incident, CancellationToken stop)
    {
        await incident.LoseDiskAsync(stop);
        Operator.StartWithKeys(incident.Site, incident.Site.Active, incident.Backup);
        Site member = incident.Target.Cluster.Sites.First(each => each != incident.Site);
        await Operator.JoinIfAskedAsync(incident.Site, member, stop);
    }
}

/// <summary>One database is replaced by the one in the last backup.</summary>
public sealed record OldFile(string Name) : Slip
{
    public override string Description => $"take {Name} from the backup";

    internal override async Task MakeAsync(Incident incident, CancellationToken stop)
    {
        Machine machine = incident.Site.Active;
        await incident.EndNodeAsync(machine.StopAsync, stop);
        File.Delete(Path.Combine(machine.DataDirectory, $"{Name}-wal"));
        File.Delete(Path.Combine(machine.DataDirectory, $"{Name}-shm"));
        Operator.Unpack(incident.Backup, machine, Name);
        machine.Start();
    }
}

/// <summary>The whole disk is rolled back, and the node is forced to start on it.</summary>
public sealed record OldSnapshot : Slip
{
    public override string Description => "roll the disk back to a snapshot";

    internal override async Task MakeAsync(Incident incident, CancellationToken stop)
    {
        Machine machine = incident.Site.Active;
        string snapshot = Path.Combine(machine.Disk.Folder, "snapshot");
        Operator.TakeSnapshot(machine, snapshot);
        await incident.Target.Office.CloseAndWorkAsync(stop);
        await incident.LoseDiskAsync(stop);
        Directory.Move(snapshot, machine.DataDirectory);
        machine.StartWith("--take-over");
    }
}

/// <summary>The standby is down for a while, and is promoted when the active node is lost.
/// </summary>
public sealed record StaleStandby : Slip
{
    public override string Description => "promote a stale standby";

    internal override async Task MakeAsync(Incident incident, CancellationToken stop)
    {
        Machine standby = incident.Site.Standby!;
        await standby.KillAsync();
        await incident.Target.Office.CloseAndWorkAsync(stop);
        await incident.LoseDiskAsync(stop);
        standby.Start();
        await Operator.TakeOverAsync(incident.Site, stop);
    }
}

/// <summary>Where a second copy of a running node comes from.</summary>
public enum CopySource
{
    Backup,
    Snapshot,
    Keys,
}

/// <summary>A second copy starts on another machine. It must exit, and the first must stay.
/// </summary>
public sealed record TwoCopies(CopySource Source) : Slip
{
    public override string Description => "start a second copy from " + Source switch
    {
        CopySource.Backup => "the backup",
        CopySource.Snapshot => "a disk snapshot",
        _ => "the keys",
    };

    internal override async Task MakeAsync(Incident incident, CancellationToken stop)
    {
        (Site site, Machine spare) = (incident.Site, incident.Target.Cluster.Spare);
        spare.ExpectedExitCode = ExitCodes.Configuration;
        if (Source == CopySource.Backup)
        {
            // A restore rejects events that do not reach the backup yet.
            await Operator.ShippedAsync(site, Journal.Now, stop);
            await Operator.RestoreAsync(site, spare, incident.Backup, withEvents: true, stop);
        }
        else if (Source == CopySource.Snapshot)
        {
            Operator.TakeSnapshot(site.Active, spare.DataDirectory);
            Operator.Start(site, spare);
        }
        else
        {
            Operator.StartWithKeys(site, spare, incident.Backup);
        }

        await incident.Target.Office.WorkAsync(stop);
        await Wait.UntilAsync(
            $"the second copy of {site} to exit", () => spare.ExitCode == ExitCodes.Configuration,
            stop);
        if (!spare.LastError().Contains(HealthCodes.DuplicateNode, StringComparison.Ordinal))
        {
            throw UserException.Failed($"The second copy did not start: {spare.LastError()}");
        }

        await spare.KillAsync();
        Operator.Erase(spare);
    }
}

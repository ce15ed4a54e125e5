using Tomada.Faults.Runs;
using Tomada.Faults.Workloads;

namespace Tomada.Faults.Injection;

public enum FaultKind
{
    Kill,
    Pause,
    Partition,
    SlowLink,
    FullDisk,
    ClockJump,
    Restore,
    Handover,
    Takeover,
    Slips,
}

/// <summary>Something that happens to one company for the length of a round.</summary>
/// <param name="Company">The company's position in the cluster.</param>
public abstract record Fault(int Company)
{
    public abstract FaultKind Kind { get; }

    /// <summary>Whether it hits the current leader instead, unless another fault does.</summary>
    public bool PrefersLeader { get; init; }

    /// <summary>Whether it hits the company's standby instead of its active node.</summary>
    public bool HitsStandby { get; init; }

    /// <summary>Whether the company may be unable to vote until the fault is healed.</summary>
    public virtual bool StopsVoting => !HitsStandby;

    public abstract string Describe(Machine machine);

    /// <summary>Injects the fault, and returns the step that heals it.</summary>
    internal abstract Task<Healing> InjectAsync(Target target, CancellationToken stop);

    private protected static Task<Healing> HealedBy(Action heal) => Task.FromResult<Healing>(_ =>
    {
        heal();
        return Task.CompletedTask;
    });
}

/// <summary>Undoes a fault. It runs together with the other healing steps of its round.</summary>
internal delegate Task Healing(CancellationToken stop);

/// <summary>The place of a fault.</summary>
/// <param name="Cluster">All companies.</param>
/// <param name="Site">The company that is hit.</param>
/// <param name="Machine">The machine that is hit.</param>
/// <param name="Workload">The drivers and staff.</param>
/// <param name="Report">Takes what the fault has caused.</param>
/// <param name="Log">Writes a line of the run's log.</param>
internal sealed record Target(
    Cluster Cluster, Site Site, Machine Machine, Workload Workload, FaultReport Report,
    Action<string> Log)
{
    public Office Office => Workload.OfficeOf(Site);

    /// <summary>States a time whose local data the company may have lost.</summary>
    public void ReportLoss(DateTimeOffset from, DateTimeOffset until, LossKind kind)
    {
        Log($"{Site} may lack its local data of {from:HH:mm:ss} to {until:HH:mm:ss} ({kind})");
        Workload.AllowLoss(new LossWindow(Site.Id, from, until, kind));
    }

    /// <summary>Cuts the machine's links to some machines, in one or both directions.</summary>
    public void Cut(IEnumerable<Machine> others, bool outgoing = true, bool incoming = true)
    {
        foreach (Machine other in others)
        {
            if (outgoing)
            {
                Cluster.Switch.CutOneWay(Machine.PeerAddress, other.PeerAddress);
            }

            if (incoming)
            {
                Cluster.Switch.CutOneWay(other.PeerAddress, Machine.PeerAddress);
            }
        }
    }
}

using Tomada.Faults.Lan;

namespace Tomada.Faults.Injection;

public enum PartitionShape
{
    /// <summary>The machine sends and receives nothing.</summary>
    Isolated,

    /// <summary>The machine receives everything, and its own packets are dropped.</summary>
    Outgoing,

    /// <summary>The machine's packets arrive, and it receives nothing.</summary>
    Incoming,

    /// <summary>Only its packets to the next company are dropped.</summary>
    OneLink,

    /// <summary>The network splits into two halves, of which neither has a quorum.</summary>
    Halves,
}

/// <summary>The switch drops all packets on some links.</summary>
public sealed record Partition(int Company, PartitionShape Shape) : Fault(Company)
{
    public override FaultKind Kind => FaultKind.Partition;

    public override string Describe(Machine machine) => Shape switch
    {
        PartitionShape.Isolated => $"isolate {machine}",
        PartitionShape.Outgoing => $"drop all packets from {machine}",
        PartitionShape.Incoming => $"drop all packets to {machine}",
        PartitionShape.OneLink => $"drop the packets from {machine} to the next company",
        _ => $"split the network into halves, starting at {machine}",
    };

    internal override Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        IReadOnlyList<Site> sites = target.Cluster.Sites;
        Site[] ring =
            [.. sites.Concat(sites).SkipWhile(each => each != target.Site).Take(sites.Count)];
        if (Shape == PartitionShape.Halves)
        {
            int half = ring.Length / 2;
            foreach (Machine each in ring[..half].SelectMany(site => site.Machines))
            {
                (target with { Machine = each })
                    .Cut(ring[half..].SelectMany(site => site.Machines));
            }
        }
        else
        {
            target.Cut(
                Shape == PartitionShape.OneLink ? ring[1].Machines : target.Cluster.Machines,
                outgoing: Shape != PartitionShape.Incoming,
                incoming: Shape is PartitionShape.Isolated or PartitionShape.Incoming);
        }

        return HealedBy(target.Cluster.Switch.Heal);
    }
}

/// <summary>The link of one machine, or of every machine, is slow and loses packets.</summary>
public sealed record SlowLink(int Company, LinkQuality Quality, bool IsEverywhere = false)
    : Fault(Company)
{
    public override FaultKind Kind => FaultKind.SlowLink;

    public override bool StopsVoting => false;

    public override string Describe(Machine machine) =>
        $"slow {(IsEverywhere ? "all links" : $"the link of {machine}")} to {Quality.DelayMs} ms, "
        + $"{Quality.LossPercent}% loss and {Quality.BitsPerSecond / 1_000_000} Mbit/s";

    internal override Task<Healing> InjectAsync(Target target, CancellationToken stop)
    {
        List<Machine> slow = IsEverywhere ? [.. target.Cluster.Machines] : [target.Machine];
        slow.ForEach(each => target.Cluster.Switch.Degrade(each.PeerAddress, Quality));
        return HealedBy(
            () => slow.ForEach(each => target.Cluster.Switch.Degrade(each.PeerAddress, null)));
    }
}

using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Recovery;

/// <summary>Why the operators recover.</summary>
internal enum Outage
{
    /// <summary>Too many members are restored from old backups. A quorum takes part.</summary>
    Restores,

    /// <summary>Too many members are gone. They return after the recovery.</summary>
    Gone,

    /// <summary>The participants are cut off from the others, which keep running.</summary>
    Split,

    /// <summary>Nothing has failed, so consensus races the recovery.</summary>
    Mistake,
}

/// <summary>How one participant lies.</summary>
internal enum RecoveryLie
{
    None,

    /// <summary>It ignores all locks, and signs a block that drops them.</summary>
    DropsLocks,

    /// <summary>It offers each participant another voting key.</summary>
    TwoKeys,

    /// <summary>It keeps its signature, and shows the finished certificate late.</summary>
    Withholds,

    /// <summary>It sends recovery blocks that only it has signed.</summary>
    Forges,

    /// <summary>It offers a time that is far in the future.</summary>
    FutureTime,

    /// <summary>It reports blocks that do not exist.</summary>
    ClaimsBlocks,
}

/// <summary>What happens in a history. Members are named by their numbers.</summary>
/// <param name="Members">The size of the network.</param>
/// <param name="Outage">Why the operators recover.</param>
/// <param name="Participants">The members that the operators name at first.</param>
/// <param name="Restored">The members that are restored from a backup at the outage.</param>
/// <param name="Deaf">The members that learn no decision shortly before the outage.</param>
/// <param name="Lie">How the suspect lies.</param>
/// <param name="Suspect">The participant that lies, or that never signs if there is no lie.</param>
/// <param name="LossPerMillion">Messages that are lost until the faults end.</param>
/// <param name="HasPartitions">Whether links are cut during the recovery.</param>
/// <param name="BlockDelayMs">The additional delay of blocks during the recovery.</param>
internal sealed record RecoveryScript(
    int Members,
    Outage Outage,
    ImmutableArray<int> Participants,
    ImmutableArray<int> Restored,
    ImmutableArray<int> Deaf,
    RecoveryLie Lie,
    int? Suspect,
    int LossPerMillion,
    bool HasPartitions,
    int BlockDelayMs)
{
    public static RecoveryScript Draw(SimulationRandom random)
    {
        int n = random.Pick([1, 2, 3, 3, 3, 4, 4, 4, 5, 7]);
        int q = Quorum.Votes(n);
        Outage outage = n == 1 ? Outage.Restores : random.Pick(
            [Outage.Restores, Outage.Restores, Outage.Gone, Outage.Split, Outage.Mistake]);
        ImmutableArray<int> participants = Some(
            outage is Outage.Gone or Outage.Split ? random.Between(1, q - 1)
            : outage == Outage.Restores ? random.Between(q, n)
            : random.Between(Math.Max(1, q - 1), n));
        ImmutableArray<int> restored = Some(outage switch
        {
            Outage.Restores => random.Between(n - q + 1, n),
            Outage.Gone => random.Below(2),
            _ => 0,
        });
        int? suspect = participants.Length > 1 && random.Below(3) > 0
            ? random.Pick(participants)
            : null;
        return new RecoveryScript(
            n,
            outage,
            participants,
            restored,
            Some(random.Between(0, n)),
            suspect is null ? RecoveryLie.None : random.Pick(Enum.GetValues<RecoveryLie>()),
            suspect,
            random.Pick([0, 20_000, 150_000]),
            random.Below(3) == 0,
            random.Pick([0, 0, 4_000]));

        ImmutableArray<int> Some(int count) =>
            [.. Enumerable.Range(0, n).OrderBy(_ => random.Next()).Take(count).Order()];
    }

    public override string ToString() =>
        $"{Members} members, {Outage}, participants [{string.Join(' ', Participants)}], restored "
        + $"[{string.Join(' ', Restored)}], deaf [{string.Join(' ', Deaf)}], suspect {Suspect}, "
        + $"lie {Lie}, loss {LossPerMillion} ppm, partitions {HasPartitions}, blocks delayed by "
        + $"{BlockDelayMs} ms";
}

using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;
using Tomada.Simulation.Defects;
using Tomada.Simulation.Recovery;

namespace Tomada.Simulation;

/// <summary>What became of a planted defect.</summary>
/// <param name="Name">Its name in the code.</param>
/// <param name="Seeds">Histories until it was caught; all that were run when it was not.</param>
/// <param name="CaughtBy">The violation; null when it survived.</param>
/// <param name="Seed">The seed that catches it.</param>
public sealed record MutantResult(string Name, int Seeds, string? CaughtBy, ulong Seed);

/// <summary>
/// Deliberate defects of protocol and replication, and how many histories it takes to find each. A
/// simulation is only worth what it finds.
/// </summary>
public static class Mutants
{
    /// <summary>Histories after which a defect counts as missed.</summary>
    public const int SeedsMax = 1_500;

    /// <summary>T0 is 200 ms in simulated networks; a complaint takes 4·T0 and a ballot.</summary>
    private const int ServedWithinMs = 2_000;

    /// <summary>Names, in the order of the run.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        .. ProtocolDefects.All.Select(each => each.Name),
        .. Enum.GetNames<NodeDefect>().Skip(1),
    ];

    /// <summary>The names of the defects in recovery, which has a simulation of its own.</summary>
    public static IReadOnlyList<string> RecoveryNames { get; } =
        [.. RecoveryDefects.All.Select(each => each.Name)];

    /// <summary>Runs histories with one defect in every member until one falls.</summary>
    /// <param name="name">One of <see cref="Names"/> or <see cref="RecoveryNames"/>.</param>
    /// <param name="checksProofs">
    /// False: only agreement, guilt and progress are judged, to see what really forks.
    /// </param>
    /// <param name="first">The seed of the first history.</param>
    public static MutantResult Run(string name, bool checksProofs = true, ulong first = 1)
    {
        if (RecoveryDefects.All.FirstOrDefault(each => each.Name == name) is { } planted)
        {
            Func<ulong, string?> run =
                new DefectiveProduct(planted).Of<Func<ulong, string?>>(InRecovery);
            return Search(name, (seed, _) => run(seed), checksProofs, first);
        }

        if (!Enum.TryParse(name, out NodeDefect defect))
        {
            DefectiveProduct product = Plant(name);
            return name == ProtocolDefects.NoComplaints
                ? Once(name, product.Of<Func<string?>>(Censoring)())
                : Search(
                    name,
                    product.Of<Func<ulong, bool, string?>>(InConsensus),
                    checksProofs,
                    first);
        }

        return defect is NodeDefect.CosignWhatIsHeard or NodeDefect.IgnoreForeignHeads
            ? Search(name, (seed, _) => TwoHeads(seed, defect), checksProofs, first)
            : Search(
                name, (seed, checks) => InConsensus(seed, checks, defect), checksProofs, first);
    }

    /// <summary>The product with a defect of the protocol in it.</summary>
    internal static DefectiveProduct Plant(string name) =>
        new(ProtocolDefects.All.Single(each => each.Name == name));

    private static MutantResult Once(string name, string? violation) => new(name, 1, violation, 1);

    private static MutantResult Search(
        string name, Func<ulong, bool, string?> run, bool checksProofs, ulong first)
    {
        for (int i = 1; i <= SeedsMax; i++)
        {
            ulong seed = first + (ulong)i - 1;
            if (run(seed, checksProofs) is { } violation)
            {
                return new MutantResult(name, i, violation, seed);
            }
        }

        return new MutantResult(name, SeedsMax, null, 0);
    }

    private static string? InConsensus(ulong seed, bool checksProofs) =>
        InConsensus(seed, checksProofs, NodeDefect.None);

    private static string? InConsensus(ulong seed, bool checksProofs, NodeDefect defect) =>
        ConsensusSimulation.Run(
            seed,
            new ConsensusSimulationOptions { Defect = defect, ChecksProofs = checksProofs })
        .Violation;

    private static string? InRecovery(ulong seed) => RecoverySimulation.Run(seed).Violation;

    private static string? Censoring()
    {
        ClusterHistory history = ClusterSimulation.Run(1, new ClusterOptions
        {
            Plan = ClusterPlan.Censoring(members: 4, censor: 0, censored: 1),
        });
        return history.Violation ?? (history.CensoredWaitMaxMs > ServedWithinMs
            ? $"a company was ignored for {history.CensoredWaitMaxMs} ms"
            : null);
    }

    private static string? TwoHeads(ulong seed, NodeDefect defect)
    {
        ClusterHistory history = ClusterSimulation.Run(seed, new ClusterOptions
        {
            Plan = ClusterPlan.TwoHeads(members: 4),
            Defect = defect,
        });
        return history.Violation
            ?? (history.Faults.Counts.ContainsKey(ClusterFaults.LiarTwoHeadsReported)
                ? null
                : "who cosigned two logs is not on the ledger");
    }
}

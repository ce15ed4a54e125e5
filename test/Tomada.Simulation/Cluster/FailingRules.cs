using Tomada.Ledger;
using Tomada.Replication;

namespace Tomada.Simulation.Cluster;

/// <summary>
/// Histories for a ledger in which PublishPage and the deadline of a former member throw.
/// </summary>
internal static class FailingRules
{
    /// <summary>
    /// Five busy companies publish pages while messages are lost, a node crashes, and the last one
    /// is removed. The first leader lies.
    /// </summary>
    public static ClusterPlan Plan(ClusterLies lies) => ClusterPlan.Censoring(5, -1, 0) with
    {
        PublishesPages = true,
        Liar = 0,
        Lies = lies,
        LossPerMillion = 20_000,
        DuplicatePerMillion = 20_000,
        FaultsUntilMs = 20_000,
        LoadUntilMs = 4_000,
        CrashNode = 3,
        CrashAtMs = 2_000,
        DownMs = 1_000,
        HasTrips = false,
        Changes = [new ClusterChange(ClusterChangeKind.Remove, 4, 6_000)],
    };

    /// <summary>Counts what the nodes did about failing rules.</summary>
    public static void Count(FaultTable met, ReplicatorOutput output)
    {
        foreach (RuleFault fault in output.Faults)
        {
            met.Met($"rule fault {fault.Kind}");
        }

        foreach (TimerWork work in output.Append.SelectMany(each => each.Applied.Entries)
            .SelectMany(BlockExecution.ParkedBy))
        {
            met.Met($"rule parked {work.Deadline?.ToString() ?? work.Kind.ToString()}");
        }

        foreach (RefusedInput refusal in
            output.Refusals.Where(each => each.Detail == "block.parks-healthy-work"))
        {
            met.Met($"rule rejected {refusal.Detail}");
        }
    }
}

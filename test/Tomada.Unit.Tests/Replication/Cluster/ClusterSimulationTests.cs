using Tomada.Simulation;
using Tomada.Simulation.Cluster;

namespace Tomada.Replication.Tests.Cluster;

public class ClusterSimulationTests
{
    private const int Usual = 200;

    /// <summary>
    /// Histories of one test run; SEEDS=n asks for others, from SEED on.
    /// </summary>
    private static int Count { get; } = int.Parse(
        Environment.GetEnvironmentVariable("SEEDS") ?? $"{Usual}",
        null);

    /// <summary>
    /// Some of what histories are meant to meet is rare: a run goes on until it has met all, and
    /// fails after so many.
    /// </summary>
    private const int CountMax = 1_000;

    private const int AtOnce = 50;

    private static ulong First { get; } =
        ulong.Parse(Environment.GetEnvironmentVariable("SEED") ?? "1", null);

    /// <summary>4·T0 of ignoring, and the change to ballot 1.</summary>
    private const int ServedWithinMs = 2_000;

    [Fact]
    public void The_first_histories_keep_all_rules_and_come_to_their_end() => Simulate(8);

    [Fact(Explicit = true)]
    public void Every_history_of_the_scenario_keeps_all_rules_and_comes_to_its_end() =>
        Simulate(Count);

    private static void Simulate(int count)
    {
        FaultTable met = new();
        string[] missing = count < Usual ? [] : [.. ClusterFaults.Kinds];
        for (int run = 0; run < count || (missing.Length > 0 && run < CountMax); run += AtOnce)
        {
            ClusterHistory[] histories = new ClusterHistory[Math.Min(AtOnce, count)];
            ulong first = First + (ulong)run;
            Parallel.For(
                0, histories.Length, i => histories[i] = ClusterSimulation.Run(first + (ulong)i));
            foreach (ClusterHistory history in histories)
            {
                Assert.True(
                    history.Violation is null,
                    $"{history.Violation}\n{history.Plan}\nReplay: {history.ReplayCommand}");
                met.Add(history.Faults);
            }

            missing = [.. missing.Where(kind => !met.Counts.ContainsKey(kind))];
        }

        Assert.True(missing.Length == 0, $"no history met: {string.Join(", ", missing)}");
    }

    [Theory]
    [InlineData(3)]
    [InlineData(4, Explicit = true)]
    [InlineData(7, Explicit = true)]
    public void A_leader_that_ignores_a_company_under_load_is_replaced(int members)
    {
        CheckLevel.RequireLong(unless: members < 7);
        ClusterHistory history = ClusterSimulation.Run(1, Censoring(members));
        Assert.Null(history.Violation);
        Assert.True(history.Faults.Counts.ContainsKey(ClusterFaults.CensorReplaced));
        Assert.InRange(history.CensoredWaitMaxMs, 800, ServedWithinMs);
    }

    [Fact(Explicit = true)]
    public void Without_complaints_it_ignores_the_company_as_long_as_it_likes()
    {
        Func<int, long> waitOf = Mutants.Plant("NoComplaints").Of<Func<int, long>>(CensoredWaitMs);
        Assert.True(waitOf(4) > 2 * ServedWithinMs);
    }

    [Theory]
    [InlineData(ClusterChangeKind.Replace, "Replace", 0)]
    [InlineData(ClusterChangeKind.Replace, "Replace", 100_000)]
    [InlineData(ClusterChangeKind.Remove, "Remove", 0)]
    [InlineData(ClusterChangeKind.Remove, "Remove", 100_000)]
    public void While_one_of_three_is_down_nobody_joins_but_the_dead_one_goes(
        ClusterChangeKind later, string kind, int lossPerMillion)
    {
        for (ulong seed = 1; seed <= (CheckLevel.IsLong ? 3UL : 1); seed++)
        {
            ClusterHistory history = ClusterSimulation.Run(
                seed,
                new() { Plan = ClusterPlan.JoiningWhileDown(later, lossPerMillion) });
            Assert.Null(history.Violation);
            Assert.Equal(kind, history.Changes[0].Kind);
            Assert.True(history.Changes[0].IsNodeDown);

            // Once the dead one is out, the newcomer joins the two that are left.
            Assert.Equal(
                later == ClusterChangeKind.Replace ? [] : ["Admit"],
                history.Changes.Skip(1).Select(each => each.Kind));
        }
    }

    [Theory]
    [InlineData(4)]
    [InlineData(7)]
    public void Who_cosigns_two_logs_is_convicted_by_everybody_and_ends_on_the_ledger(int members)
    {
        ClusterHistory history = ClusterSimulation.Run(
            1, new ClusterOptions { Plan = ClusterPlan.TwoHeads(members) });
        Assert.Null(history.Violation);
        Assert.True(history.Faults.Counts[ClusterFaults.LiarTwoHeadsFound] >= members - 1);
        Assert.True(history.Faults.Counts[ClusterFaults.LiarTwoHeadsReported] > 0);
    }

    private static long CensoredWaitMs(int members) =>
        ClusterSimulation.Run(1, Censoring(members)).CensoredWaitMaxMs;

    private static ClusterOptions Censoring(int members) =>
        new() { Plan = ClusterPlan.Censoring(members, censor: 0, censored: 1) };

    /// <summary>A long check lets 5,000 drivers of ten companies contend for 200 EVSEs.</summary>
    [Theory(Explicit = true)]
    [InlineData(3, 30, 2)]
    [InlineData(4, 20, 2)]
    [InlineData(10, 500, 20)]
    public void When_all_want_the_same_plugs_every_trip_is_whole_and_comes_to_an_end(
        int members, int drivers, int evses)
    {
        CheckLevel.RequireLong(unless: members < 10);
        ClusterHistory history = ClusterSimulation.Run(
            1, new ClusterOptions { Plan = ClusterPlan.Crowded(members, drivers, evses) });
        Assert.True(history.Violation is null, $"{history.Violation}\n{history.Plan}");
        Assert.All(
            (string[])
            [
                ClusterFaults.TripServed, ClusterFaults.TripRefused, ClusterFaults.TripExpired,
                ClusterFaults.TripCanceled, ClusterFaults.TripPartial, ClusterFaults.LinkCut,
            ],
            kind => Assert.True(history.Faults.Counts.ContainsKey(kind), $"never met: {kind}"));
    }

    [Fact]
    public void A_seed_replays_the_same_history()
    {
        Assert.Equal(
            ClusterSimulation.Run(7, new ClusterOptions { KeepsLog = true }).Log,
            ClusterSimulation.Run(7, new ClusterOptions { KeepsLog = true }).Log);
    }
}

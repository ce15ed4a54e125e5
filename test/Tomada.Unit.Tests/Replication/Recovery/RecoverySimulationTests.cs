using Tomada.Simulation;
using Tomada.Simulation.Recovery;

namespace Tomada.Replication.Tests.Recovery;

public class RecoverySimulationTests
{
    private const int Usual = 200;

    /// <summary>Histories of one run. SEEDS sets another number, and SEED the first seed.</summary>
    private static int Count { get; } = int.Parse(
        Environment.GetEnvironmentVariable("SEEDS") ?? $"{Usual}",
        null);

    public static TheoryData<string> Defects => [.. Mutants.RecoveryNames];

    private static ulong First { get; } =
        ulong.Parse(Environment.GetEnvironmentVariable("SEED") ?? "1", null);

    [Fact]
    public void The_first_recoveries_keep_every_block() => Simulate(15);

    [Fact(Explicit = true)]
    public void No_recovery_loses_or_replaces_a_block_that_a_survivor_knows() => Simulate(Count);

    private static void Simulate(int count)
    {
        RecoveryHistory[] histories = new RecoveryHistory[count];
        Parallel.For(0, count, i => histories[i] = RecoverySimulation.Run(First + (ulong)i));

        string[] violations =
        [
            .. histories.Where(each => each.Violation is not null)
                .Select(each => $"{each.Violation}\n{each.Plan}\nReplay: {each.ReplayCommand}"),
        ];
        Assert.True(violations.Length == 0, string.Join("\n\n", violations.Take(20)));
        string[] missing =
        [
            .. RecoverySimulation.Kinds.Where(kind =>
                count >= Usual && !histories.Any(each => each.Faults.Counts.ContainsKey(kind))),
        ];
        Assert.True(missing.Length == 0, $"no history met: {string.Join(", ", missing)}");
    }

    [Theory(Explicit = true)]
    [MemberData(nameof(Defects))]
    public void The_simulation_catches(string defect) =>
        Assert.NotNull(Mutants.Run(defect).CaughtBy);

    [Fact]
    public void A_seed_determines_its_history() => Assert.Equal<string>(
        RecoverySimulation.Run(7, keepsLog: true).Log,
        RecoverySimulation.Run(7, keepsLog: true).Log);
}

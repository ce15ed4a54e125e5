using Tomada.Simulation;
using Tomada.Simulation.Consensus;

namespace Tomada.Consensus.Tests.Simulation;

public class TwinsTests
{
    private const int Ballots = 3;

    [Theory]
    [InlineData(Ballots - 1)]
    [InlineData(Ballots, Explicit = true)]
    public void Every_cut_of_every_ballot_with_one_twin_of_four_agrees_and_decides(int ballots)
    {
        string?[] violations = new string?[TwinsSchedules.Count(ballots)];
        Parallel.For(
            0, violations.Length, i => violations[i] = TwinsSchedules.Run(i, ballots));
        int first = Array.FindIndex(violations, each => each is not null);
        Assert.True(first < 0, first < 0 ? "" : $"schedule {first}: {violations[first]}");
    }

    [Theory(Explicit = true)]
    [InlineData("QuorumLessOne")]
    [InlineData("EndorseTwice")]
    [InlineData("SkipPromiseCheck")]
    public void The_schedules_catch(string mutation)
    {
        Func<int, int, string?> run =
            Mutants.Plant(mutation).Of<Func<int, int, string?>>(TwinsSchedules.Run);
        Assert.Contains(
            Enumerable.Range(0, TwinsSchedules.Count(Ballots)),
            i => run(i, Ballots) is not null);
    }
}

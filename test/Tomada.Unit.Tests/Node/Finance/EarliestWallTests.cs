using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Finance;

/// <summary>The wall times that decide what a restore may have lost, and what is pruned.</summary>
public class EarliestWallTests
{
    private static readonly Timestamp s_genesis = LedgerWorld.Start;

    [Fact]
    public void The_bounds_enclose_the_true_time_after_any_factors() =>
        Gen.Select(Gen.Int[1, LedgerLimits.ClockFactorMax], Gen.Int[1, 1_000_000]).Array[1, 5]
            .Sample(phases =>
            {
                List<ClockAnchor> clocks = [new(s_genesis, s_genesis, 1)];
                foreach ((int factor, int afterMs) in phases)
                {
                    Timestamp at = clocks[^1].ToLedger(new(clocks[^1].Wall.UnixMs + afterMs));
                    clocks.Add(clocks[^1].ChangeAt(at, factor));
                }

                Assert.All(clocks, then => Assert.InRange(
                    clocks[^1].ToEarliestWall(then.Ledger, s_genesis).UnixMs,
                    s_genesis.UnixMs,
                    then.Wall.UnixMs));
                Assert.All(clocks, then => Assert.InRange(
                    clocks[^1].ToLatestWall(then.Ledger).UnixMs,
                    then.Wall.UnixMs,
                    clocks[^1].Wall.UnixMs));
            });

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    [InlineData(3)]
    public void Both_are_exact_on_a_real_clock(int days)
    {
        ClockAnchor clock = new ClockAnchor(s_genesis, s_genesis, 1)
            .ChangeAt(s_genesis.Plus(TimeSpan.FromDays(2)), 1);
        Timestamp time = s_genesis.Plus(TimeSpan.FromDays(days));

        Assert.Equal(time, clock.ToEarliestWall(time, s_genesis));
        Assert.Equal(time, clock.ToLatestWall(time));
    }
}

using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Archives;

/// <summary>A silent eMSP cannot fill the state with CDRs that wait for it.</summary>
public class EarlyAcceptanceTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(30)]
    public void The_oldest_unseen_cdrs_of_the_emsp_with_the_most_are_accepted(int outageHours)
    {
        LedgerWorld world = WithStations(Rules.Default with { HeartbeatMs = 10 * 60 * 60_000 });
        SessionId other = world.Owes(C, B, 100, accepts: false);
        SessionId[] ids =
            [.. Enumerable.Range(1, 4).Select(x => world.Owes(A, B, 100 * x, accepts: false))];
        world.Apply(A, new AcknowledgeCdr(ids[0]));
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromHours(outageHours + 1)));
        Assert.Equal(outageHours == 0, world.State.Of(Tables.Outages).IsEmpty);

        Working state = new(world.State, world.State.Time.Plus(TimeSpan.FromSeconds(1)));
        Working parked = new(world.State, state.Time);
        EarlyAcceptance.Run(parked, new([TimerWork.All(TimerKind.EarlyAcceptance)]), waitingMax: 3);
        Assert.Empty(Deadlines.Due(parked));
        BlockParts parts = new([]);
        EarlyAcceptance.Run(state, parts, waitingMax: 3);
        LedgerState after = BlockExecution.Run(state, parts, [], A, [1], Verify).After;

        Invariants.Check(after);
        Assert.Equal(
            [false, false, true, true, false],
            ids.Prepend(other).Select(id => after.Cdrs[id].State == CdrState.Accepted));
        Assert.True(DisputeOffer.Stands(after, A, ids[1], Currency.Brl));
    }
}

using Tomada.Primitives;
using Xunit;
using static Tomada.Ledger.Tests.LedgerWorld;

namespace Tomada.Ledger.Tests.Blocks;

/// <summary>How a program without the bug treats work that other programs have parked.</summary>
public class ParkedWorkTests
{
    public static TheoryData<TimerKind> Kinds => [.. Enum.GetValues<TimerKind>()];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Parked_work_waits_until_the_rules_change(TimerKind kind)
    {
        DueWork due = DueWork.Of(kind);
        Assert.True(due.IsDone(due.Attempt().Block!.After));

        ParkingChain chain = Park(due);
        chain.Submit(A, Site(A));
        Assert.Equal([due.Work], chain.State.Of(Tables.Parked).Keys);
        Assert.False(due.IsDone(chain.State));
        Assert.False(chain.State.NextDeadline <= chain.State.Time);

        chain.VoteForNextRules();
        chain.RunDeadlines(until: chain.State.Time.Plus(TimeSpan.FromSeconds(1)));
        Assert.Empty(chain.State.Of(Tables.Parked));
        Assert.True(due.IsDone(chain.State));
    }

    [Theory]
    [InlineData(TimerKind.WaitingTrip)]
    [InlineData(TimerKind.MemberChange)]
    public void Parked_work_is_dropped_when_its_matter_ends(TimerKind kind)
    {
        ParkingChain chain = Park(DueWork.Of(kind));
        chain.RunDeadlines();
        Assert.Empty(chain.State.Of(Tables.Parked));
    }

    [Fact]
    public void A_parked_deadline_that_is_moved_is_due_again()
    {
        DueWork due = DueWork.Of(TimerKind.Deadline);
        Timestamp later = due.Time.Plus(TimeSpan.FromSeconds(1));
        Working state = new(Park(due).State, later);
        Deadlines.Set(state, DeadlineKind.TripDecision, due.Work.Id, later);
        Assert.Empty(state.Of(Tables.Parked).Rows);
        Assert.Single(Deadlines.Due(state));
    }

    [Fact]
    public void Edition_2_does_not_obey_a_request_to_park()
    {
        DueWork due = DueWork.Expiry(WithStations(Rules.Default with { Edition = 2 }));
        Assert.Equal(due.Attempt().Block!.Digest, due.Parking().Digest);
        Assert.True(due.IsDone(due.Parking().After));
    }

    [Fact]
    public void A_block_cannot_park_work_that_is_not_due()
    {
        DueWork due = DueWork.Of(TimerKind.Deadline);
        Block block = due.Parking().Block;
        byte[] other = Entry.Codec.Encode(
            new RuleEntry([new WorkParked(TimerWork.All(TimerKind.EvseCleanup))]));
        Assert.False(BlockExecution.TryApply(
            due.World.State, new Block(block.Entries.Insert(0, other)), Verify, out _, out _));
    }

    private static ParkingChain Park(DueWork due)
    {
        Assert.True(
            BlockExecution.TryApply(
                due.World.State, due.Parking().Block, Verify, out AppliedBlock? block,
                out string? why),
            why);
        Invariants.Check(block!.After);
        return new ParkingChain(due.World, block.After);
    }
}

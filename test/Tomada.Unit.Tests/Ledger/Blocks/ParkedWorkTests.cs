using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Blocks;

/// <summary>How a program without the bug treats work that other programs have parked.</summary>
public class ParkedWorkTests
{
    // Early acceptance needs 50,000 CDRs, so its own test parks it with a lower limit.
    public static TheoryData<TimerKind> Kinds =>
        [.. Enum.GetValues<TimerKind>().Except([TimerKind.EarlyAcceptance])];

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
    public void A_period_whose_netting_is_parked_does_not_make_the_next_one_ask_in_every_block()
    {
        LedgerWorld world = WithStations(Rules.Default with { PeriodMs = 86_400_000 });
        for (int first = 0; first < 17 * 16; first += 16)
        {
            // More penalties than one step of the netting takes.
            TripId trip = world.Hold(
                A, [.. Enumerable.Range(first, 16).Select(slot => Leg(Evse(B), slot))]);
            LegId[] legs = [.. Enumerable.Range(1, 16).Select(number => new LegId(trip, number))];
            world.Submit(B, new AcceptLegs([.. legs]));
            world.SubmitAll(B, legs.Select(leg => new BreakLeg(
                new LegBreak(leg, Evse(B), BreakReason.Faulted, world.State.Time), null)));
        }

        world.AppendAt(world.State.NextDeadline!.Value);
        LedgerState state = BlockExecution.Build(
            world.State, [], new Timestamp(world.State.Time.UnixMs + 1), A, [1], Verify,
            [new TimerWork(TimerKind.Deadline, "1", DeadlineKind.PeriodNetting)]).After;
        Assert.Single(state.Of(Tables.Parked));

        state = BlockExecution.Build(state, [], state.NextDeadline!.Value, A, [1], Verify).After;

        Assert.False(state.NextDeadline <= state.Time);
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

using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Blocks;

/// <summary>The static methods run on a ledger with planted bugs.</summary>
public class ContainmentTests
{
    private static readonly Rules s_edition2 = Rules.Default with { Edition = 2 };

    private static ChangedProduct Throwing => field ??= FaultyLedger.Load(FaultyLedger.Throwing(
        "PageRules.Apply", "TripRules.Expire", "WaitServing.TryServe", "RetiringRules.Retire",
        "RetiringRules.RemoveEvses", "MembershipConclusion.TakeEffect"));

    /// <summary>No rule throws here: the invariants fail at the end of the block.</summary>
    private static ChangedProduct KeepingHolds =>
        field ??= FaultyLedger.Load(FaultyLedger.Skipping("HoldRules.Remove"));

    [Theory]
    [InlineData(TimerKind.Deadline)]
    [InlineData(TimerKind.WaitingTrip)]
    [InlineData(TimerKind.TripRetirement)]
    [InlineData(TimerKind.EvseCleanup)]
    [InlineData(TimerKind.MemberChange)]
    public void Failing_work_is_parked_by_a_block_that_a_sound_program_builds_too(TimerKind kind) =>
        Assert.Equal(
            Block.Codec.Encode(DueWork.Of(kind).Parking().Block),
            Throwing.Of<Func<int, byte[]>>(Attempted)((int)kind));

    [Fact]
    public void A_deadline_that_only_breaks_an_invariant_is_parked() => Assert.Equal(
        Block.Codec.Encode(DueWork.Of(TimerKind.Deadline).Parking().Block),
        KeepingHolds.Of<Func<int, byte[]>>(Attempted)((int)TimerKind.Deadline));

    private static byte[] Attempted(int kind) =>
        Block.Codec.Encode(DueWork.Of((TimerKind)kind).Attempt().Block!.Block);

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_failing_transaction_is_found_among_sound_ones(int edition)
    {
        Throwing.Of<Action<int, bool>>(FindTransaction)(edition, false);
        KeepingHolds.Of<Action<int, bool>>(FindTransaction)(edition, true);
    }

    private static void FindTransaction(int edition, bool cancels)
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = edition });
        TripId trip = world.Hold(A, Leg(Evse(B), 2));
        SignedTransaction failing =
            world.Transaction(A, cancels ? new CancelTrip(trip) : new PublishPage(null));
        SignedTransaction[] sound =
            [.. Enumerable.Range(0, 20).Select(_ => world.Transaction(B, Site(B)))];
        Timestamp time = world.State.Time.Plus(TimeSpan.FromSeconds(1));

        BlockAttempt attempt =
            Containment.Build(world.State, [.. sound, failing], time, A, [1], Verify);

        Assert.Same(failing, attempt.Failure!.Part.Transaction);
        Assert.NotNull(Containment.TryAlone(world.State, failing, time, Verify, out _));
        Assert.Null(Containment.TryAlone(world.State, sound[0], time, Verify, out _));
    }

    [Fact]
    public void Edition_2_parks_nothing() => Throwing.Of<Action>(FailOnEdition2)();

    private static void FailOnEdition2()
    {
        DueWork expiry = DueWork.Expiry(WithStations(s_edition2));
        Assert.Equal(expiry.Work, expiry.Attempt().Failure!.Part.Work);

        // Work that a transaction causes does not happen if that transaction is left out.
        DueWork serving = DueWork.Serving(WithStations(s_edition2));
        DueWork departure = DueWork.Departure(WithStations(s_edition2));
        foreach (DueWork caused in (DueWork[])[serving, departure])
        {
            SignedTransaction cause = Assert.Single(caused.Transactions);
            Assert.Same(cause, caused.Attempt().Failure!.Part.Transaction);
            Assert.NotNull(
                Containment.TryAlone(caused.World.State, cause, caused.Time, Verify, out _));
        }
    }

    [Fact]
    public void Many_failing_deadlines_are_parked_a_few_at_a_time_and_again_after_a_vote() =>
        Throwing.Of<Action>(ParkMany)();

    private static void ParkMany()
    {
        const int Trips = ParkedWork.ReleasedMax + 2;
        LedgerWorld world = WithStations();
        world.Append([.. Enumerable.Range(0, Trips).Select(slot =>
            world.Transaction(Companies[slot % 3], Trip(Leg(Evse(B), slot))))]);
        ParkingChain chain = new(world, world.State);
        chain.RunDeadlines();
        Assert.Equal(Trips, chain.State.Of(Tables.Parked).Count);
        Assert.Equal(BlockParts.ParkedPerKindMax, chain.Blocks.Max(each => each.Entries.Length));

        chain.VoteForNextRules();
        chain.RunDeadlines();

        Assert.Equal(
            Enumerable.Repeat(2, Trips),
            chain.State.Of(Tables.Parked).Values.Select(each => each.RulesVersion));
        Assert.Equal(
            [ParkedWork.ReleasedMax, 2],
            chain.Blocks.SelectMany(each => each.Entries).OfType<RuleEntry>()
                .Where(each => each.Effects[0] is WorkReleased)
                .Select(each => each.Effects.Length));
    }

    [Fact]
    public void A_block_whose_rule_throws_is_not_applied()
    {
        LedgerWorld world = Empty();
        byte[] block = Block.Codec.Encode(
            world.Append(world.Transaction(A, new PublishPage(null))).Block);
        Assert.StartsWith(
            "a rule failed with NullReferenceException",
            Throwing.Of<Func<byte[], string?>>(WhyNotApplied)(block),
            StringComparison.Ordinal);
    }

    private static string? WhyNotApplied(byte[] block) =>
        BlockExecution.TryApply(
            Empty().State, Block.Codec.Decode(block), Verify, out _, out string? why) ? null : why;

    [Theory]
    [InlineData(typeof(OutOfMemoryException))]
    [InlineData(typeof(IOException))]
    [InlineData(typeof(BadImageFormatException))]
    public void A_failure_of_the_machine_is_not_contained(Type kind)
    {
        LedgerWorld world = Empty();
        Exception error = (Exception)Activator.CreateInstance(kind)!;
        Assert.Throws(kind, () => Containment.Build(
            world.State, [world.Transaction(A, Site(A))], Start.Plus(TimeSpan.FromSeconds(1)), A,
            null, (_, _, _) => throw error));
        Assert.False(Containment.IsRuleBug(new TypeInitializationException("Zones", error)));
    }

    [Fact]
    public void A_sound_block_runs_once()
    {
        LedgerWorld world = Empty();
        int checks = 0;
        Containment.Build(
            world.State, [world.Transaction(A, Site(A))], Start.Plus(TimeSpan.FromSeconds(1)), A,
            null, (_, _, _) => ++checks > 0);
        Assert.Equal(1, checks);
    }
}

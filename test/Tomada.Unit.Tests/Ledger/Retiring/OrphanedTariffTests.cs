using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Retiring;

/// <summary>A tariff content that is published and replaced within one block.</summary>
public class OrphanedTariffTests
{
    private static readonly Rules s_second = Rules.Default with { Edition = 2 };

    [Fact]
    public void Edition_3_removes_it_in_the_next_block_with_or_without_a_restart()
    {
        LedgerWorld world = WithStations();
        PutPrices(world, 210, 220, 230);
        LedgerState restarted = Snapshots.AssertComesBack(world);

        AppliedBlock next = world.Append();

        Assert.Equal(2, next.Retired.Tariffs.Length);
        Assert.Equal(next.Digest, NextBlockOf(restarted, next.Seal).Digest);
    }

    [Fact]
    public void Edition_2_keeps_it_with_or_without_a_restart()
    {
        LedgerWorld world = WithStations(s_second);
        PutPrices(world, 210, 220, 230);
        Assert.True(world.State.CanBeStored);
        LedgerState restarted = Snapshots.AssertComesBack(world);

        AppliedBlock next = world.Append();

        Assert.Empty(next.Retired.Tariffs);
        Assert.Equal(next.Digest, NextBlockOf(restarted, next.Seal).Digest);
    }

    [Fact]
    public void Edition_2_is_not_stored_while_the_next_block_removes_a_content()
    {
        LedgerWorld world = WithStations(s_second);
        PutPrices(world, 210);
        PutPrices(world, 220);
        Assert.False(world.State.CanBeStored);

        Assert.Single(world.Append().Retired.Tariffs);
        Assert.True(world.State.CanBeStored);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(11, 1)]
    [InlineData(6, 6)]
    [InlineData(1, 40)]
    [InlineData(40, 2)]
    public void A_snapshot_of_the_old_program_and_a_running_node_accept_each_others_blocks(
        int orphans, int replaced)
    {
        LedgerWorld world = WithStations(s_second);
        PutPrices(world, [.. Enumerable.Range(1_000, orphans + 1)]);
        PutOthers(world, replaced, firstCents: 2_000);
        PutOthers(world, replaced, firstCents: 3_000);
        LedgerState running = world.State;
        LedgerState restarted = Snapshots.AssertComesBack(world);

        AppliedBlock next = world.Append();

        Assert.Equal(replaced, next.Retired.Tariffs.Length);
        AppliedBlock followed = Accept(restarted, next);
        AppliedBlock later = world.Append();
        Assert.Equal(later.Digest, NextBlockOf(followed.After, later.Seal).Digest);
        Accept(running, NextBlockOf(restarted, next.Seal));
    }

    [Fact]
    public void Edition_2_accepts_a_block_whose_proposer_restarted_and_removed_it()
    {
        LedgerWorld world = WithStations(s_second);
        PutPrices(world, 210, 220, 230);
        LedgerState running = world.State;
        AppliedBlock removing = NextBlockOf(running.With(LegacyCleanup.None), world.Append().Seal);

        Assert.Equal(2, Accept(running, removing).Retired.Tariffs.Length);
    }

    [Fact]
    public void Edition_3_rejects_a_block_that_keeps_it()
    {
        LedgerWorld world = WithStations();
        PutPrices(world, 210, 220);
        LedgerState before = world.State;
        Seal keeping = world.Append().Seal with { StateRoot = before.StateRoot };

        Assert.False(BlockExecution.TryApply(
            before, new Block([Entry.Codec.Encode(keeping)]), Verify, out _, out _));
    }

    [Fact]
    public void The_first_block_of_edition_3_removes_what_edition_2_kept()
    {
        LedgerWorld world = WithStations(s_second);
        PutPrices(world, 210, 220, 230);
        world.Submit(A, new SetRules(Rules.Default with { Version = 2, Edition = 3 }));
        world.Submit(B, new SetRules(Rules.Default with { Version = 2, Edition = 3 }));

        Assert.Equal(2, world.Append().Retired.Tariffs.Length);
    }

    [Fact]
    public void An_index_that_differs_from_its_derivation_is_named()
    {
        LedgerState state = WithStations().State;
        Working working = new(state, state.Time);
        working.Of(Tables.LooseTariffs).Put(Price.Hash(), true);
        (StateRows rows, var tree) = working.Finish();

        Assert.Null(Invariants.FindStaleIndex(state));
        Assert.Equal("loose-tariff", Invariants.FindStaleIndex(state.With(rows, tree)));
        Assert.Throws<InvariantBrokenException>(() => Invariants.Check(state.With(rows, tree)));
    }

    private static Tariff Priced(int cents) => new(
        Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, cents * 10_000L, 1)])]);

    private static void PutPrices(LedgerWorld world, params int[] cents) => world.Append(
        [.. cents.Select(each => world.Transaction(A, new PutTariff(TariffOf(A), Priced(each))))]);

    private static void PutOthers(LedgerWorld world, int count, int firstCents) => world.Append(
    [
        .. Enumerable.Range(0, count).Select(i => world.Transaction(
            B, new PutTariff(TariffId.Parse($"{B}/t{i}"), Priced(firstCents + i)))),
    ]);

    private static AppliedBlock NextBlockOf(LedgerState state, Seal like) =>
        BlockExecution.Build(state, [], like.Time, like.Proposer, like.Certificate, Verify);

    private static AppliedBlock Accept(LedgerState state, AppliedBlock block)
    {
        Assert.True(
            BlockExecution.TryApply(
                state, block.Block, Verify, out AppliedBlock? applied, out string? why),
            why);
        return applied!;
    }
}

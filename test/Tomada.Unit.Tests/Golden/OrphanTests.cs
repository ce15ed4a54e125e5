using System.Collections.Immutable;
using Tomada.Audit;
using Tomada.Ledger;

namespace Tomada.Golden.Tests;

/// <summary>
/// Chains of edition 2 in which restarts did or did not remove an orphaned tariff content.
/// </summary>
public class OrphanTests
{
    private static readonly Release s_release = Release.Of("80d72838");

    public static TheoryData<string> Chains => ["orphan-kept", "orphan-removed", "orphan-waiting"];

    /// <summary>The old program wrote snapshots at any height, so all of them can exist.</summary>
    [Theory]
    [MemberData(nameof(Chains))]
    public void A_node_follows_the_chain_from_a_snapshot_of_any_height(string chain)
    {
        ImmutableArray<AppliedBlock> blocks = s_release.Chain(chain);
        for (int height = 1; height < blocks.Length; height++)
        {
            LedgerState state = Reload(blocks[height - 1]);
            // The effect of a snapshot is over when the next blocks have emptied the index.
            foreach (AppliedBlock next in blocks.Skip(height).Take(4))
            {
                state = Follow(state, next.Block);
            }
        }
    }

    [Theory]
    [MemberData(nameof(Chains))]
    public void Restarted_and_running_nodes_continue_it_together(string chain)
    {
        foreach (AppliedBlock tip in s_release.Chain(chain))
        {
            LedgerState restarted = Reload(tip);
            AppliedBlock ofRunning = Propose(tip.After);
            AppliedBlock ofRestarted = Propose(restarted);

            Follow(restarted, ofRunning.Block);
            Follow(tip.After, ofRestarted.Block);
            Assert.Null(Invariants.FindStaleIndex(tip.After));
            Assert.True(!tip.After.CanBeStored || ofRunning.Digest == ofRestarted.Digest);
        }
    }

    /// <summary>So members that still run the old program endorse its proposals.</summary>
    [Fact]
    public void A_node_proposes_what_the_old_program_proposes_while_it_keeps_running()
    {
        ImmutableArray<AppliedBlock> blocks = s_release.Chain("orphan-kept");
        foreach ((AppliedBlock parent, AppliedBlock stored) in blocks.Zip(blocks.Skip(1)))
        {
            Seal seal = stored.Seal;
            AppliedBlock proposed = BlockExecution.Build(
                parent.After, [.. stored.Transactions.OfType<SignedTransaction>()], seal.Time,
                seal.Proposer, seal.Certificate, Ed25519.Verify);
            Assert.Equal(stored.Digest, proposed.Digest);
        }
    }

    [Theory]
    [MemberData(nameof(Chains))]
    public void The_audit_replays_it(string chain)
    {
        ImmutableArray<AppliedBlock> blocks = s_release.Chain(chain);
        Execution audit = new(blocks[0].After.Genesis, Ed25519.Verify, new FindingList());
        foreach (AppliedBlock each in blocks)
        {
            audit.Run(new LogBlock(
                each.Seal.FirstIndex, each.Block, each.Digest, each.Entries, each.Transactions,
                each.Seal, IsWhole: true, Members: null!));
        }

        Assert.Equal(blocks[^1].Digest, audit.State.Tip);
    }

    private static AppliedBlock Propose(LedgerState state) => BlockExecution.Build(
        state, [], state.Time.Plus(TimeSpan.FromSeconds(1)), state.Members.Keys.First(), [1],
        Ed25519.Verify);

    private static LedgerState Follow(LedgerState state, Block block)
    {
        Assert.True(
            BlockExecution.TryApply(
                state, block, Ed25519.Verify, out AppliedBlock? applied, out string? why),
            $"block {state.Height + 1}: {why}");
        return applied!.After;
    }

    private static LedgerState Reload(AppliedBlock tip)
    {
        StateLoader loader = new(tip.After.Genesis);
        Assert.All(StatePart.Of(tip.After), part => Assert.True(loader.TryAdd(part, out _)));
        Assert.True(loader.TryFinish(tip.Seal, tip.Digest, out LedgerState? state, out _));
        return state;
    }
}

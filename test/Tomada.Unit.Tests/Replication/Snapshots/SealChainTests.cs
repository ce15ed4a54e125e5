using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Consensus;

namespace Tomada.Replication.Tests.Snapshots;

public class SealChainTests
{
    private const int Blocks = 14;
    private const int FirstKept = 4;

    [Theory]
    [InlineData(25_000, 0)]
    [InlineData(61_000, 0)]
    [InlineData(25_000, 5)]
    [InlineData(25_000, 6)]
    [InlineData(25_000, 7)]
    public void After_a_gap_only_the_true_term_is_allowed(long intervalMs, int leaderFailsAt)
    {
        SmallNetwork network = new(Companies.Three);
        List<LeaderTerm> terms = Grow(network, intervalMs, leaderFailsAt);
        AppendedBlock[] blocks = [.. network.BlocksOf(Companies.A)];
        LedgerState genesis = LedgerState.FromGenesis(network.Genesis);
        SealChain chain = new(
            genesis, LeaderTerm.AtGenesis(MemberSets.Of(genesis), genesis.Time),
            StandInSignatures.Verify, anchor: null);
        Assert.Equal(leaderFailsAt > 0, blocks.Any(each => each.Proof.Certificate.Ballot > 0));

        Assert.Null(chain.Skip([Link(FirstKept)]));
        Assert.False(chain.Allows(terms[FirstKept - 1], Companies.A));
        for (int height = FirstKept + 1; height <= Blocks; height++)
        {
            Assert.True(chain.TryAdd([Link(height)], out string? why), why);
            Timestamp[] starts =
            [
                .. blocks[..height].Select(each => each.Applied.Seal.Time),
                terms[height - 1].Since.Plus(TimeSpan.FromMilliseconds(-1)),
            ];
            Assert.DoesNotContain(
                network.Running.SelectMany(_ => starts, (x, since) => new LeaderTerm(x, since)),
                each => each != terms[height - 1] && chain.Allows(each, Companies.A));
        }

        Assert.True(chain.Allows(terms[^1], Companies.A));

        SealLink Link(int height) => new(
            blocks[height - 1].Applied.Block.Entries[^1],
            BlockProof.Of(blocks[height - 1].Proof), null);
    }

    /// <summary>Decides the blocks, and returns the term after each.</summary>
    private static List<LeaderTerm> Grow(SmallNetwork network, long intervalMs, int leaderFailsAt)
    {
        List<LeaderTerm> terms = [];
        for (int height = 1; height <= Blocks; height++)
        {
            bool fails = height == leaderFailsAt;
            CompanyId? leader = terms.LastOrDefault()?.Leader;
            network.Arrives = (from, _, message) => !fails || from != leader
                || message is not PeerMessage.Voting { Message: ConsensusMessage.Propose };
            network.Jump(intervalMs);
            network.Pass(50);
            network.Submit(
                Companies.A,
                Companies.Transaction(network.Genesis, Companies.A, height, now: network.Now));
            for (int step = 0; step < 1_000 && network[Companies.A].State.Height < height; step++)
            {
                network.Pass(50);
            }

            Assert.Equal(height, network[Companies.A].State.Height);
            terms.Add(network[Companies.A].StartPoint!.Term);
        }

        return terms;
    }
}

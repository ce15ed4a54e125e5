using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;
using static Tomada.Replication.Tests.Companies;

namespace Tomada.Replication.Tests.Guilt;

/// <summary>What a node does with votes that a peer may have invented.</summary>
public class EquivocationWatchTests
{
    private static readonly LedgerState s_state = LedgerState.FromGenesis(Three);
    private readonly OutputBuilder _output = new();
    private readonly CheckBudget _budget = EquivocationWatch.NewBudget();
    private readonly EquivocationWatch _desk;

    public EquivocationWatchTests() =>
        _desk = new EquivocationWatch(A, StandInSignatures.Verify, s_state, _budget);

    [Fact]
    public void The_store_is_asked_about_old_votes_of_members_only_and_seldom()
    {
        // Nothing is held yet: every height is an old one.
        CompanyId stranger = CompanyId.Parse("br-xyz");
        Show(B, [.. Enumerable.Range(1, 100).Select(i => Invented(stranger, i))]);
        Assert.Empty(_output.Recall);
        Show(B, [.. Enumerable.Range(1, 100).Select(i => Invented(C, i))]);
        Assert.Equal(ReplicationLimits.RecallsPerSecondMax, _output.Recall.Count);
    }

    [Fact]
    public void Rows_of_kept_votes_are_small_however_many_were_invented()
    {
        HeardHeight[] heights =
        [
            Heard(1, 1), Heard(2, ReplicationLimits.HeardVotesPerRowMax),
            Heard(3, 2 * ReplicationLimits.HeardVotesPerRowMax), Heard(4, 1), Heard(5, 1),
            .. Enumerable.Range(6, ReplicationLimits.HeardHeightsPerRowMax)
                .Select(height => Heard(height, 1)),
        ];
        HeardVotes[] rows = [.. HeardVotes.RowsOf(heights)];
        Assert.Equal(heights, rows.SelectMany(row => row.Heights));
        Assert.Equal(
            [1, 1, 1, ReplicationLimits.HeardHeightsPerRowMax, 2],
            rows.Select(row => row.Heights.Length));
        Assert.Empty(HeardVotes.RowsOf([]));
    }

    [Fact]
    public void Who_shows_what_it_holds_does_not_pay_for_the_votes_that_a_liar_gave_it()
    {
        // The liar gives A and B votes that contradict each other, most of them invented.
        CheckBudget budget = EquivocationWatch.NewBudget();
        EquivocationWatch other = new(B, StandInSignatures.Verify, s_state, budget);
        _desk.MoveTo(s_state, MemberSets.Of(s_state));
        other.MoveTo(s_state, MemberSets.Of(s_state));
        CompanyId[] signers = [A, B, C];
        OutputBuilder ignored = new();
        other.Hear(C, new PeerMessage.HeldVotes(
            [.. signers.Select(signer => Invented(signer, 1, "x"))]), ignored);
        Show(C, [.. signers.SelectMany(signer => Enumerable.Range(0, Limits.WatchedPerSignerMax)
            .Select(i => Invented(signer, 1, "w", (byte)i)))]);
        _budget.At(ReplicationLimits.SecondMs);
        Show(B, [Signed(B, 1, "v"), Signed(C, 1, "w")]);

        PeerMessage.HeldVotes shown = Assert.IsType<PeerMessage.HeldVotes>(
            Assert.Single(_output.Send).Message);
        Assert.Equal([B, C], shown.Votes.Select(vote => vote.Signer));
        Assert.All(shown.Votes, vote => Assert.True(vote.IsSigned(
            s_state.Network, s_state.GovernanceRoot, s_state.Members[vote.Signer].VotingKey,
            StandInSignatures.Verify)));
        for (int i = 0; i < Limits.FailedChecksPerSecondMax; i++)
        {
            Assert.True(budget.Allows(A));
            other.Hear(A, shown, ignored);
        }
    }

    [Fact]
    public void Who_brings_a_true_old_vote_does_not_pay_for_the_forgeries_that_were_kept()
    {
        HeardHeight kept = new(1, s_state.GovernanceRoot,
        [
            .. Enumerable.Range(0, 2 * Limits.FailedChecksPerSecondMax)
                .Select(i => Invented(C, 1, $"x{i}")),
            Signed(C, 1, "v"),
        ]);
        _desk.Recall(new LateVote(B, Signed(C, 1, "w")), kept, _output);
        Assert.Equal(C, Assert.Single(_output.Found).Guilty);
        Assert.True(_budget.Allows(B));
    }

    [Fact]
    public void A_liar_is_convicted_as_often_as_the_ledger_takes_it_and_no_more()
    {
        Evidence[] found =
        [
            .. Enumerable.Range(1, 2_000).Select(height => Evidence.Of(
                s_state.Network, s_state.GovernanceRoot, Signed(C, height, "v"),
                Signed(C, height, "w"))!),
        ];
        foreach (Evidence each in (Evidence[])[.. found, .. found])
        {
            _desk.Hear(B, new PeerMessage.GuiltFound(each), _output);
        }

        Assert.Equal(LedgerLimits.GuiltsPerCompanyMax, _output.Found.Count);
        Assert.Equal(LedgerLimits.GuiltsPerCompanyMax, _output.Send.Count);
    }

    private static HeardHeight Heard(long height, int votes) => new(
        height, Digest.Zero, [.. Enumerable.Repeat(Invented(C, height), votes)]);

    private static SignedVote Invented(
        CompanyId signer, long height, string value = "w", byte noise = 0)
    {
        byte[] signature = new byte[Signing.SignatureSize];
        signature[0] = noise;
        return SignedVote.Of(Endorse(height, value), signer, signature);
    }

    private static SignedVote Signed(CompanyId signer, long height, string value)
    {
        VoteContent content = Endorse(height, value);
        return SignedVote.Of(content, signer, ClusterCompanies.VoterOf(signer)(
            content.SignedBytes(s_state.Network, s_state.GovernanceRoot)));
    }

    private static VoteContent Endorse(long height, string value) => new(
        VoteType.Endorse, height, 0, Digest.Of(System.Text.Encoding.ASCII.GetBytes(value)));

    private void Show(CompanyId from, ImmutableArray<SignedVote> votes) =>
        _desk.Hear(from, new PeerMessage.HeldVotes(votes), _output);
}

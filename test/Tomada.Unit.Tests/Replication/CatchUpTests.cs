using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;

namespace Tomada.Replication.Tests;

public class CatchUpTests
{
    private const long Timeout = ReplicationLimits.BlockRequestTimeoutMs;
    private readonly CatchUp _catchUp = new();

    public CatchUpTests() => _catchUp.Reach([Companies.A, Companies.B, Companies.C]);

    [Fact]
    public void Nobody_is_asked_for_what_nobody_claims()
    {
        _catchUp.Heard(Companies.B, 7);

        Assert.Null(_catchUp.Next(0, 7));
        Assert.Equal(long.MaxValue, _catchUp.WakeAtMs(7));
    }

    [Fact]
    public void One_peer_is_asked_at_a_time_for_the_next_block()
    {
        _catchUp.Heard(Companies.B, 7);
        _catchUp.Heard(Companies.C, 9);

        OutgoingMessage ask = Assert.IsType<OutgoingMessage>(_catchUp.Next(0, 3));

        Assert.Equal(Companies.B, ask.To);
        Assert.Equal(new PeerMessage.BlockRequest(4), ask.Message);
        Assert.Null(_catchUp.Next(Timeout - 1, 3));
        Assert.Equal(Timeout, _catchUp.WakeAtMs(3));
    }

    [Fact]
    public void Silent_peers_are_asked_again_only_after_all_others_and_each_has_longer()
    {
        ClaimAll(7);

        List<CompanyId?> asked = [];
        List<long> waits = [];
        for (long now = 0; asked.Count < 7; now += waits[^1])
        {
            asked.Add(_catchUp.Next(now, 3)!.To);
            waits.Add(_catchUp.WakeAtMs(3) - now);
        }

        Assert.Equal([Companies.A, Companies.B, Companies.C, Companies.A], asked.Take(4));
        Assert.Equal([1, 2, 4, 8, 16, 16, 16], waits.Select(each => each / Timeout));

        _catchUp.Answered(asked[^1]!.Value, helped: true, 1_000_000, 4);
        Assert.Equal(1_000_000 + (8 * Timeout), _catchUp.WakeAtMs(4));
    }

    [Fact]
    public void Who_answers_with_little_is_asked_again_only_after_all_others()
    {
        ClaimAll(100);

        List<CompanyId?> asked = [_catchUp.Next(0, 3)!.To];
        for (int turn = 1; turn < 4; turn++)
        {
            asked.Add(_catchUp.Answered(
                asked[^1]!.Value, helped: true, turn * (Timeout - 1), 3 + turn)!.To);
        }

        Assert.Equal([Companies.A, Companies.B, Companies.C, Companies.A], asked);
    }

    [Fact]
    public void Who_cannot_be_reached_is_neither_asked_nor_waited_for()
    {
        ClaimAll(7);
        Assert.Equal(Companies.A, _catchUp.Next(0, 3)!.To);

        _catchUp.Reach([Companies.C]);

        Assert.Equal(0, _catchUp.WakeAtMs(3));
        Assert.Equal(Companies.C, _catchUp.Next(1, 3)!.To);
        _catchUp.Reach([]);
        Assert.Equal(long.MaxValue, _catchUp.WakeAtMs(3));
        Assert.Null(_catchUp.Next(Timeout, 3));
    }

    [Fact]
    public void A_silent_peer_is_asked_again_when_there_is_no_other()
    {
        _catchUp.Heard(Companies.B, 7);

        Assert.Equal(Companies.B, _catchUp.Next(0, 3)!.To);
        Assert.Equal(Companies.B, _catchUp.Next(Timeout, 3)!.To);
    }

    [Fact]
    public void An_answer_that_helped_is_followed_by_the_next_question()
    {
        _catchUp.Heard(Companies.B, 7);
        _catchUp.Next(0, 3);

        OutgoingMessage ask = _catchUp.Answered(Companies.B, helped: true, 10, 5)!;

        Assert.Equal(new PeerMessage.BlockRequest(6), ask.Message);
        Assert.Null(_catchUp.Answered(Companies.B, helped: true, 20, 7));
    }

    [Fact]
    public void A_peer_that_answers_with_nothing_has_no_claim_any_more()
    {
        _catchUp.Heard(Companies.B, 7);
        _catchUp.Next(0, 3);

        Assert.Null(_catchUp.Answered(Companies.B, helped: false, 10, 3));
        Assert.Null(_catchUp.Next(Timeout, 3));
    }

    [Fact]
    public void An_answer_that_nobody_asked_for_leaves_the_question_open()
    {
        _catchUp.Heard(Companies.B, 7);
        _catchUp.Next(0, 3);

        Assert.Null(_catchUp.Answered(Companies.C, helped: false, 10, 3));
        Assert.Equal(Timeout, _catchUp.WakeAtMs(3));
    }

    [Fact]
    public void A_height_is_known_when_more_members_claim_it_than_may_lie()
    {
        MemberSet four = Members(4);
        MemberSet three = Members(3);
        _catchUp.Heard(CompanyId.Parse("br-zzz"), 900);
        _catchUp.Heard(Companies.B, 80);
        Assert.Equal(80, _catchUp.KnownHeight(three));
        Assert.Equal(0, _catchUp.KnownHeight(four));

        _catchUp.Heard(Companies.C, 70);
        Assert.Equal(70, _catchUp.KnownHeight(four));
    }

    [Fact]
    public void A_member_that_is_needed_catches_up_while_as_many_are_silent_as_may_be()
    {
        SmallNetwork network = new(ClusterCompanies.Found(6, simulated: true));
        CompanyId behind = ClusterCompanies.Company(3);

        // It hears by their votes how far the others are, and gets no block.
        network.Arrives = (_, to, message) => to != behind || message is PeerMessage.Voting
        {
            Message: not (ConsensusMessage.Propose or ConsensusMessage.Decided)
        };
        for (int number = 1; number <= 5; number++)
        {
            Decide(network, number);
        }

        Assert.Equal((5, 0), (network[Companies.C].State.Height, network[behind].State.Height));
        CompanyId[] silent = [Companies.A, Companies.B];
        network.Arrives = (from, to, _) => !silent.Contains(from) && !silent.Contains(to);
        Decide(network, 6);

        Assert.Equal((6, 6), (network[Companies.C].State.Height, network[behind].State.Height));
    }

    private static void Decide(SmallNetwork network, int number)
    {
        network.Submit(Companies.C, Companies.Transaction(
            network.Genesis, Companies.C, number, now: network.Now));
        network.Pass(20_000);
    }

    private void ClaimAll(long height)
    {
        foreach (CompanyId company in (CompanyId[])[Companies.A, Companies.B, Companies.C])
        {
            _catchUp.Heard(company, height);
        }
    }

    private static MemberSet Members(int companies) =>
        MemberSets.Of(LedgerState.FromGenesis(ClusterCompanies.Found(companies, simulated: true)));
}

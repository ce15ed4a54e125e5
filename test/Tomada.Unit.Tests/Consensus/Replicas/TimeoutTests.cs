namespace Tomada.Consensus.Tests.Replicas;

public class TimeoutTests
{
    private const int StartMs = 1_000;
    private const int DefaultMs = 500;

    [Theory]
    [InlineData(0, DefaultMs)]
    [InlineData(40, DefaultMs)]
    [InlineData(400, 4_000)]
    [InlineData(5_000, Limits.DerivedBaseTimeoutMsMax)]
    [InlineData(int.MaxValue, Limits.DerivedBaseTimeoutMsMax)]
    public void The_first_ballot_is_given_ten_round_trips(int roundTripMs, int timeoutMs)
    {
        OneReplica one = new();
        one.Replica.Step(new Input.RoundTrip(roundTripMs));
        one.Replica.Step(new Input.WorkWaiting(true));

        one.Replica.Step(new Input.Tick(StartMs + timeoutMs - 1, OneReplica.Now));
        Assert.Equal(0, one.Replica.Ballot);
        one.Replica.Step(new Input.Tick(StartMs + timeoutMs, OneReplica.Now));
        Assert.Equal(1, one.Replica.Ballot);
    }

    [Fact]
    public void A_leader_that_announces_a_proposal_and_never_sends_it_gains_one_base_timeout()
    {
        OneReplica one = Announced();

        one.Replica.Step(new Input.Tick(StartMs + (2 * DefaultMs) - 1, OneReplica.Now));
        one.Hear(one.Endorse(0, 0, OneReplica.Value(1)));
        one.Hear(one.Endorse(0, 0, OneReplica.Value(2)));
        Assert.Equal(0, one.Replica.Ballot);
        one.Replica.Step(new Input.Tick(StartMs + (2 * DefaultMs), OneReplica.Now));
        Assert.Equal(1, one.Replica.Ballot);
    }

    [Fact]
    public void An_announced_proposal_adds_the_time_that_it_took_to_arrive()
    {
        OneReplica one = Announced();
        one.Replica.Step(new Input.Tick(StartMs + 200, OneReplica.Now));
        one.Hear(one.Propose(0, 0, OneReplica.Value(1)));

        one.Replica.Step(new Input.Tick(StartMs + DefaultMs + 199, OneReplica.Now));
        Assert.Equal(0, one.Replica.Ballot);
        one.Replica.Step(new Input.Tick(StartMs + DefaultMs + 200, OneReplica.Now));
        Assert.Equal(1, one.Replica.Ballot);
    }

    [Fact]
    public void A_leader_that_disconnects_loses_its_extra_time()
    {
        OneReplica one = Announced();
        one.Replica.Step(new Input.Tick(StartMs + DefaultMs, OneReplica.Now));
        Assert.Equal(0, one.Replica.Ballot);

        one.Replica.Step(new Input.PeersReachable([OneReplica.Company(2), OneReplica.Company(3)]));

        Assert.Equal(1, one.Replica.Ballot);
    }

    [Fact]
    public void Only_the_leader_can_announce_a_proposal()
    {
        OneReplica one = Announced(by: 2);

        one.Replica.Step(new Input.Tick(StartMs + DefaultMs, OneReplica.Now));

        Assert.Equal(1, one.Replica.Ballot);
    }

    [Fact]
    public void A_network_that_has_become_fast_again_has_the_configured_timeout()
    {
        OneReplica one = new();
        one.Replica.Step(new Input.RoundTrip(400));
        one.Replica.Step(new Input.RoundTrip(1));

        Assert.Equal(DefaultMs, one.Replica.BaseTimeoutMs);
    }

    private static OneReplica Announced(int by = 0)
    {
        OneReplica one = new();
        one.Replica.Step(new Input.WorkWaiting(true));
        one.Hear(one.Endorse(by, 0, OneReplica.Value(1)));
        return one;
    }
}

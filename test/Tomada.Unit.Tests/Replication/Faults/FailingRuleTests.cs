using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;
using static Tomada.Replication.Tests.Companies;

namespace Tomada.Replication.Tests.Faults;

/// <summary>
/// The methods that are passed to <see cref="Faulty"/> run on a ledger in which PublishPage, the
/// admission of outsiders, and the deadlines of former members and of member proposals throw.
/// </summary>
public class FailingRuleTests
{
    private static ChangedProduct Faulty => field ??= FaultyLedger.Load(FaultyLedger.Throwing(
        "PageRules.Apply", "OutsiderRights.SignerOf", "FormerMembers.EndTrips",
        "MembershipConclusion.End"));

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void A_failing_transaction_is_set_aside_without_a_change_of_leader(int sender) =>
        Faulty.Of<Action<int>>(SetAside)(sender);

    private static void SetAside(int sender)
    {
        SmallNetwork network = Started(Three);
        CompanyId company = network.Running[sender];
        SignedTransaction failing = Sign(network, company, 1, new PublishPage(null));
        network.Submit(company, failing);
        network.Pass(5_000);

        EndedTransaction ended = Assert.Single(network.EndedAt(company));
        Assert.Equal(
            (failing.Id, TransactionEnd.Undecided, true), (ended.Id, ended.End, ended.HasFailed));
        Assert.Contains(failing.Id, network.Outputs[company].SelectMany(x => x.PendingRemoved));
        Assert.All(network.Running, each => Assert.Contains(
            $"PublishPage {failing.Id} of {company}",
            Assert.Single(network[each].Problems),
            StringComparison.Ordinal));

        // Neither gossip nor a new signature brings it back.
        network.Running.ForEach(each => Tell(network, each, Gossip(failing)));
        network.Submit(company, Sign(network, company, 2, new PublishPage(null)));
        Assert.Equal(TransactionEnd.Refused, network.EndedAt(company).Last().End);
        Assert.All(network.Running, each => Assert.Equal(0, network[each].PendingCount));

        network.Submit(company, Sign(network, company, 3, Site(company)));
        Assert.All(network.Running, each => Assert.Equal(1, network[each].State.Height));
        AssertNoBallotFailed(network);
    }

    [Fact]
    public void A_flood_of_failing_transactions_delays_no_other_company() =>
        Faulty.Of<Action>(Flood)();

    private static void Flood()
    {
        SmallNetwork network = Started(Three);
        SignedTransaction[] flood = [.. Enumerable.Range(1, ReplicationLimits.PendingPerCompanyMax)
            .Select(number => Sign(network, C, number, new PublishPage(null)))];
        network.Give(C, new ReplicatorInput.Submitted([.. flood]));
        network.Submit(B, Sign(network, B, 1, Site(B)));
        Assert.Single(network[C].State.Locations);

        network.Pass(5_000);
        Assert.Equal(flood.Length, network.EndedAt(C).Count(each => each.HasFailed));
        Assert.All(network.Running, each => Assert.Equal(0, network[each].PendingCount));
        Assert.All(network.Running, each => Assert.Single(
            network.Outputs[each].SelectMany(x => x.Faults), fault => !fault.IsRepeated));
        AssertNoBallotFailed(network);
    }

    [Fact]
    public void One_proposal_tries_only_a_part_of_a_flood() => Faulty.Of<Action>(Bounded)();

    private static void Bounded()
    {
        SmallNetwork network = Started(One);
        PendingQueue pending = new();
        for (int number = 1; number <= ReplicationLimits.PendingPerCompanyMax; number++)
        {
            pending.Add(Sign(network, A, number, new PublishPage(null)));
        }

        LedgerValues values = LedgerValuesTests.New(pending, StandInSignatures.Verify);
        values.MoveTo(network[A].State, null);
        Assert.Null(values.Make(new MakeRequest(1, 0, null, 0, network.Now)));
        Assert.Equal(ReplicationLimits.PendingPerCompanyMax - 1, pending.Count);
        Assert.Null(values.Make(new MakeRequest(1, 0, null, 0, network.Now)));
        Assert.InRange(
            ReplicationLimits.PendingPerCompanyMax - pending.Count,
            2,
            ReplicationLimits.ScreeningStepsMax / ReplicationLimits.TrialSteps);
    }

    [Fact]
    public void A_false_report_sets_nothing_aside()
    {
        SmallNetwork network = Started(Three);
        SignedTransaction sound = Sign(network, B, 1, new PublishPage(null));
        network.Running.ForEach(
            each => Tell(network, each, new PeerMessage.Failing(0, [sound.Encoded])));
        network.Submit(B, sound);
        Assert.All(network.Running, each => Assert.Equal(1, network[each].State.Height));
        Assert.All(network.Running, each => Assert.Empty(network[each].Problems));
    }

    [Fact]
    public void A_failing_admission_rejects_the_transaction() => Faulty.Of<Action>(Admit)();

    private static void Admit()
    {
        SmallNetwork network = Started(Three);
        CompanyId outsider = ClusterCompanies.Company(3);
        SignedTransaction failing = Sign(network, outsider, 1, Site(outsider));
        Tell(network, A, Gossip(failing));
        Assert.Equal(0, network[A].PendingCount);

        network.Start(outsider, [], [failing]);
        network.Submit(outsider, Sign(network, outsider, 2, Site(outsider)));
        Assert.Equal([true, true], network.EndedAt(outsider).Select(each => each.HasFailed));
    }

    [Fact]
    public void A_decided_block_that_throws_is_rejected_as_a_proposal_and_stops_the_node()
    {
        SmallNetwork network = Started(Three);
        network.Submit(A, Sign(network, A, 1, new PublishPage(null)));
        Faulty.Of<Action<byte[]>>(Follow)(
            ConsensusMessage.Decided.Codec.Encode(network.BlocksOf(A).Single().Proof));
    }

    private static void Follow(byte[] proof)
    {
        ConsensusMessage.Decided decided = ConsensusMessage.Decided.Codec.Decode(proof);
        SmallNetwork network = Started(Three);
        LedgerValues values = LedgerValuesTests.New(new PendingQueue(), StandInSignatures.Verify);
        values.MoveTo(network[B].State, null);
        Assert.IsType<ValueCheck.Refused>(values.Check(decided.Value, network.Now, fresh: true));

        Tell(network, B, new PeerMessage.BlockAnswer([decided]));
        Assert.True(network[B].StandsStill);
        Assert.Contains("decided block 1", network[B].Halt!.Text, StringComparison.Ordinal);
        Assert.Same(network[B].Halt, network.Outputs[B].SelectMany(x => x.Faults).Single());
        network.Submit(B, Sign(network, B, 1, Site(B)));
        Assert.Equal(TransactionEnd.Busy, network.EndedAt(B).Single().End);

        Replicator starting = Unstarted();
        Assert.Null(starting.Restore(decided));
        Assert.NotNull(starting.Halt);
    }

    [Fact]
    public void A_block_with_another_result_stops_the_node_only_if_it_is_proven()
    {
        SmallNetwork network = Started(Three);
        network.Submit(A, Sign(network, A, 1, Site(A)));
        ConsensusMessage.Decided decided = network.BlocksOf(A).Single().Proof;
        Genesis other = ClusterCompanies.Found(3, simulated: false);

        Replicator starting = Unstarted(other);
        Assert.Null(starting.Restore(decided));
        Assert.Null(starting.Halt);
        Assert.Null(starting.Restore(decided, isProven: true));
        Assert.NotNull(starting.Halt);
    }

    [Fact]
    public void Parking_healthy_work_is_rejected_only_in_a_fresh_block()
    {
        SmallNetwork network = Started(One);
        LedgerState state = network[A].State;
        byte[] block = Block.Codec.Encode(BlockExecution.Build(
            state, [], network.Now, A, null, StandInSignatures.Verify,
            [TimerWork.All(TimerKind.PeriodSchedule)]).Block);
        LedgerValues values = LedgerValuesTests.New(new PendingQueue(), StandInSignatures.Verify);
        values.MoveTo(state, null);

        Assert.IsType<LedgerValue>(values.Check(block, network.Now, fresh: false));
        Assert.Equal(
            new ValueCheck.Refused("block.parks-healthy-work"),
            values.Check(block, network.Now, fresh: true));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_failing_deadline_is_parked_on_edition_3_and_reported_before(int edition) =>
        Faulty.Of<Action<int>>(Expire)(edition);

    private static void Expire(int edition)
    {
        GenesisDraft draft = Three.Draft with
        {
            Rules = Three.Draft.Rules with { Edition = edition },
        };
        SmallNetwork network = Started(new Genesis(draft, Three.Signatures));
        ProposeMember proposal = new(new MemberChange.Remove(C, "a test"));
        network.Submit(A, Sign(network, A, 1, proposal));
        network.Jump(LedgerLimits.ProposalLastsMs);
        network.Pass(10_000);
        network.Submit(B, Sign(network, B, 1, Site(B)));
        foreach (Replicator node in network.Running.Select(each => network[each]))
        {
            Assert.False(node.StandsStill);
            Assert.Equal(edition == 3 ? 1 : 0, node.State.Of(Tables.Parked).Count);
            Assert.Equal(edition == 3 ? 1 : 0, node.State.Locations.Count);
            Assert.Equal(
                edition == 3 ? 0 : 1,
                node.Problems.Count(each => each.Contains(
                    "cannot build block 2 in deadline MemberProposal", StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData(1, ClusterLies.FailingTransaction, "rule fault Proposal")]
    [InlineData(2, ClusterLies.FailingTransaction, "rule fault Proposal", Explicit = true)]
    [InlineData(
        3, ClusterLies.ParkedWork, "rule rejected block.parks-healthy-work", Explicit = true)]
    [InlineData(
        4, ClusterLies.ParkedWork, "rule rejected block.parks-healthy-work", Explicit = true)]
    public void A_simulated_network_outlives_failing_rules_and_a_lying_leader(
        ulong seed, ClusterLies lie, string rejection)
    {
        string[] expected =
        [
            "rule fault Parked", "rule fault Transaction", "rule parked FormerMemberTrips",
            rejection,
        ];
        Assert.Equal(
            expected.Order(), Faulty.Of<Func<ulong, int, string[]>>(Simulate)(seed, (int)lie));
    }

    /// <summary>Returns what the nodes did about failing rules.</summary>
    private static string[] Simulate(ulong seed, int lie)
    {
        ClusterHistory history = ClusterSimulation.Run(
            seed, new ClusterOptions { Plan = FailingRules.Plan((ClusterLies)lie) });
        Assert.True(history.Violation is null, $"{history.Violation}\n{history.Plan}");
        return
        [
            .. history.Faults.Counts.Keys
                .Where(each => each.StartsWith("rule ", StringComparison.Ordinal)).Order(),
        ];
    }

    private static SmallNetwork Started(Genesis genesis)
    {
        SmallNetwork network = new(genesis);
        network.Pass(100);
        return network;
    }

    private static Replicator Unstarted(Genesis? genesis = null) => new(
        new ReplicatorOptions(C, ClusterCompanies.VoterOf(C), StandInSignatures.Verify),
        genesis ?? Three);

    private static SignedTransaction Sign(
        SmallNetwork network, CompanyId company, long number, Body body) => SignedTransaction.Sign(
        new Transaction(
            network.Genesis.NetworkId, company, 0, number,
            network[A].LedgerNow.Plus(TimeSpan.FromMinutes(1)), body),
        ClusterCompanies.IdentityOf(company));

    private static PeerMessage.Gossip Gossip(SignedTransaction transaction) =>
        new([transaction.Encoded]);

    private static void Tell(SmallNetwork network, CompanyId to, PeerMessage message) =>
        network.Give(
            to, new ReplicatorInput.Received(to == C ? A : C, PeerMessage.Codec.Encode(message)));

    private static void AssertNoBallotFailed(SmallNetwork network) => Assert.DoesNotContain(
        network.Outputs.Values.SelectMany(each => each).SelectMany(each => each.Votes),
        vote => vote.Ballot > 0);
}

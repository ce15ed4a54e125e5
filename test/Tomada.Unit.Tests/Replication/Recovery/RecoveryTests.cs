using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;
using static Tomada.Replication.Tests.Companies;

namespace Tomada.Replication.Tests.Recovery;

/// <summary>Three members have decided one block.</summary>
public class RecoveryTests
{
    private static readonly VoteVerifier s_verifier =
        new(Three.NetworkId, StandInSignatures.Verify);

    private readonly SmallNetwork _network = new(Three);

    public RecoveryTests()
    {
        _network.Submit(A, Transaction(Three, A, 1));
        _network.Pass(1_000);
    }

    private ConsensusMessage.Decided Tip => _network[A].Tip!;

    [Fact]
    public void A_member_that_does_not_take_part_follows_a_resume_and_the_blocks_after_it()
    {
        Recover(A, B);
        _network.Submit(C, Transaction(Three, C, 1));
        _network.Pass(3_000);

        Assert.Equal(
            [null, RecoveryKind.Resume, null],
            _network.BlocksOf(C).Select(each => each.Proof.Certificate.Recovery));
        Assert.All([A, B, C], each => Assert.Same(RecoveryStatus.Idle, _network[each].Recovery));
    }

    [Fact]
    public void A_member_follows_a_break_only_after_its_operator_accepts_that_digest()
    {
        Digest digest = Recover(A);
        _network.Give(B, new ReplicatorInput.AcceptBlock(Digest.Of("another"u8)));
        _network.Pass(5_000);

        RecoveryConflict conflict = _network[B].Recovery.Conflict!;
        Assert.Equal(1, _network[B].State.Height);
        Assert.Equal((digest, true), (conflict.Digest, conflict.CanAccept));
        Assert.Equal([A], conflict.Signers);

        _network.Give(B, new ReplicatorInput.AcceptBlock(digest));
        Assert.Equal(_network[A].State.Tip, _network[B].State.Tip);
        Assert.Null(_network[B].Recovery.Conflict);
    }

    [Fact]
    public void One_member_that_breaks_away_does_not_stop_the_others()
    {
        Recover(A);
        _network.Submit(B, Transaction(Three, B, 1));
        _network.Pass(5_000);

        Assert.Null(_network[C].Tip!.Certificate.Recovery);
        Assert.Equal((2, 3), (_network[C].State.Height, _network[C].State.Members.Count));
        Assert.False(_network[C].Recovery.Conflict!.CanAccept);
    }

    [Fact]
    public void A_member_on_another_chain_is_warned_also_after_several_recoveries()
    {
        _network.Arrives = (from, to, _) => from != A && to != A;
        _network.Submit(B, Transaction(Three, B, 1));
        _network.Pass(5_000);
        _network.Give(A, new ReplicatorInput.PeersReachable([]));
        Digest first = Recover(A);
        for (int number = 2; number <= 4; number++)
        {
            _network.Submit(A, Transaction(Three, A, number, now: _network.Now));
            Recover(A);
        }

        _network.Arrives = (_, _, _) => true;
        _network.Give(A, new ReplicatorInput.PeersReachable([B, C]));

        Assert.Equal(first, _network[B].Recovery.Conflict?.Digest);
    }

    [Fact]
    public void A_signer_follows_a_certified_rival_only_after_its_operator_chooses_it()
    {
        SignAlone();
        _network.Submit(C, Transaction(Three, C, 1));
        _network.Pass(8_000);

        Digest rival = _network[C].State.Tip;
        Assert.Equal((1L, 2L), (_network[A].State.Height, _network[C].State.Height));
        Assert.Equal(rival, _network[A].Recovery.Conflict?.Digest);

        _network.Give(A, new ReplicatorInput.AcceptBlock(rival));
        Assert.Equal(rival, _network[A].State.Tip);
        Assert.Same(RecoveryStatus.Idle, _network[A].Recovery);
    }

    [Fact]
    public void A_signer_takes_a_snapshot_of_a_rival_chain_only_if_its_operator_accepts_it()
    {
        SignAlone();
        _network.Submit(C, Transaction(Three, C, 1));
        _network.Pass(8_000);
        RecoveryRecord signed = _network.Outputs[A].Select(x => x.Recovery).OfType<RecoveryRecord>()
            .First();
        StartPoint own = _network[A].StartPoint!;
        StartPoint rival = _network[C].StartPoint!;

        Assert.Null(AfterHeaders(signed));
        Assert.IsType<SyncMessage.PartAsked>(
            AfterHeaders(signed with { Accepted = [rival.State.Tip] }));

        SyncMessage? AfterHeaders(RecoveryRecord record)
        {
            SnapshotFetch fetch = new(
                own.State, own.Term, StandInSignatures.Verify, null, 1, 1_000, 0, record);
            fetch.Reach([C], 0);
            fetch.Hear(C, new SyncMessage.SnapshotOffered(
                new SnapshotHead(2, rival.State.Tip, 1, 1, rival.Term, rival.Deciders),
                rival.Tip), 0);
            SealReader headers = new(height => height == 2 ? rival.Tip : null, _ => null);
            return fetch.Hear(C, headers.Read(new SyncMessage.SealsAsked(2, 2)), 0)?.Message;
        }
    }

    [Fact]
    public void Participants_can_start_over_after_a_half_signed_plan_has_expired()
    {
        SignAlone();
        _network.Give(B, new ReplicatorInput.CancelRecovery());
        _network.Jump(ReplicationLimits.RecoveryPlanAgeMsMax);
        _network.Pass(1_000);

        Recover(A, B);

        Assert.Equal((RecoveryKind.Break, 1), (Tip.Certificate.Recovery, Tip.Certificate.Ballot));
    }

    [Fact]
    public void Headers_lead_across_a_break_only_if_it_is_accepted()
    {
        Digest digest = Recover(A);
        _network.Submit(A, Transaction(Three, A, 2));
        ConsensusMessage.Decided[] chain = [.. _network.BlocksOf(A).Select(each => each.Proof)];
        ImmutableArray<SealLink> links = new SealReader(
            height => chain.ElementAtOrDefault((int)height - 1),
            root => _network.BlocksOf(A).Select(each => Governance.Of(each.Applied.After.Members))
                .FirstOrDefault(each => each.Root() == root))
            .Read(new SyncMessage.SealsAsked(1, 3)).Links;

        Assert.False(Headers([]).TryAdd(links, out string? why));
        Assert.Equal("header 2 is a break that this node has not accepted", why);
        Assert.True(Headers([digest]).TryAdd(links, out _));

        static SealChain Headers(Digest[] accepted)
        {
            LedgerState genesis = LedgerState.FromGenesis(Three);
            return new SealChain(
                genesis, LeaderTerm.AtGenesis(MemberSets.Of(genesis), genesis.Time),
                StandInSignatures.Verify, null,
                RecoveryRecord.Empty with { Accepted = [.. accepted] });
        }
    }

    [Fact]
    public void Signatures_for_a_break_prove_nothing_else()
    {
        MemberSet members = MemberSets.Of(_network[A].State);
        Digest digest = Recover(isBreak: true, A, B);
        Certificate signed = Tip.Certificate;

        Assert.True(Proves(signed, digest));
        Assert.False(Proves(signed));
        Assert.False(Proves(signed with { Recovery = RecoveryKind.Resume, Ballot = 0 }));
        Assert.False(Proves(signed with { Recovery = null }));
        Assert.False(Proves(signed with { Ballot = 2 }, digest));
        Assert.False(Proves(signed with { Seals = [signed.Seals[0], signed.Seals[0]] }, digest));
        Assert.False(RecoveryProof.Fits(
            signed with { Seals = [signed.Seals[0]] }, Block.Codec.Decode(Tip.Value)));

        bool Proves(Certificate certificate, params Digest[] accepted) =>
            new BlockProof(certificate, null).Proves(digest, 2, members, s_verifier, accepted);
    }

    [Fact]
    public void A_leader_cannot_have_a_recovery_block_decided_by_consensus()
    {
        LedgerState genesis = LedgerState.FromGenesis(Three);
        RecoveryPlan plan = new(RecoveryKind.Break, [new(A, NewKey(A))], [B, C]);
        Assert.True(RecoveryBlocks.TryBuild(
            genesis, plan, _network.Now, StandInSignatures.Verify, out var block, out _));
        byte[] signature = ClusterCompanies.VoterOf(A)(
            new VoteContent(VoteType.Propose, 1, 0, block.Digest)
                .SignedBytes(Three.NetworkId, genesis.GovernanceRoot));
        SmallNetwork fresh = new(Three);

        fresh.Give(B, new ReplicatorInput.Received(A, PeerMessage.Codec.Encode(
            new PeerMessage.Voting(new ConsensusMessage.Propose(
                1, 0, Block.Codec.Encode(block.Block), A, signature, null)))));

        Assert.Empty(fresh.Outputs[B].SelectMany(each => each.Votes));
        Assert.Contains(
            fresh.Outputs[B].SelectMany(each => each.Refusals),
            each => each.Detail.Contains("block.recovery", StringComparison.Ordinal));
    }

    [Fact]
    public void A_snapshot_with_a_forged_break_certificate_is_not_taken()
    {
        StartPoint point = _network[A].StartPoint!;
        Certificate forged = Tip.Certificate with { Recovery = RecoveryKind.Break };
        byte[] signature = ClusterCompanies.IdentityOf(B)(forged.RecoveryMessage(Three.NetworkId));
        forged = forged with { Seals = [new(B, signature)] };
        SnapshotFetch fetch = new(
            LedgerState.FromGenesis(Three), point.Term, StandInSignatures.Verify, null, 1, 1_000);
        fetch.Reach([B], 0);

        fetch.Hear(B, new SyncMessage.SnapshotOffered(
            new SnapshotHead(1, point.State.Tip, 1, 1, point.Term, point.Deciders),
            Tip with { Certificate = forged }), 0);

        Assert.Contains("break", Assert.Single(fetch.TakeRefused()).Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_request_shows_what_it_waits_for_and_signs_nothing_else()
    {
        Request(A, false, A, B);
        _network.Pass(2_000);
        Assert.Equal([B], _network[A].Recovery.Awaited);

        Request(B, false, A, B, C);
        _network.Pass(2_000);
        Assert.Equal($"{B} names the participants {A}, {B}, {C}", _network[A].Recovery.Problem);

        Request(B, false, A, B);
        _network.Pass(2_000);
        _network.Give(A, new ReplicatorInput.SignRecovery(Digest.Of("another"u8)));
        Assert.Equal(2, _network[A].Recovery.Draft!.Height);
        Assert.False(_network[A].Recovery.IsSigned);

        _network.Give(A, new ReplicatorInput.CancelRecovery());
        Assert.Same(RecoveryStatus.Idle, _network[A].Recovery);
        Assert.DoesNotContain(_network.Outputs[A], each => each.Recovery is not null);
    }

    /// <summary>Two members request a resume, and only the first one signs it.</summary>
    private void SignAlone()
    {
        Request(A, false, A, B);
        Request(B, false, A, B);
        _network.Pass(2_500);
        _network.Give(A, new ReplicatorInput.SignRecovery(_network[A].Recovery.Draft!.Digest));
    }

    private Digest Recover(params CompanyId[] participants) => Recover(false, participants);

    private Digest Recover(bool isBreak, params CompanyId[] participants)
    {
        foreach (CompanyId company in participants)
        {
            Request(company, isBreak, participants);
        }

        _network.Pass(2_500);
        Digest digest = _network[participants[0]].Recovery.Draft!.Digest;
        foreach (CompanyId company in participants)
        {
            _network.Give(company, new ReplicatorInput.SignRecovery(digest));
        }

        _network.Pass(1_500);
        Assert.All(participants, each => Assert.Contains(
            _network.BlocksOf(each), block => block.Applied.Digest == digest));
        return digest;
    }

    private void Request(CompanyId company, bool isBreak, params CompanyId[] participants) =>
        _network.Give(
            company, new ReplicatorInput.Recover([.. participants], NewKey(company), isBreak));

    private KeyChange.VotingKey NewKey(CompanyId company)
    {
        PublicKey key = StandInSignatures.KeyOf(5_000 + _network.Held.Values.Sum(x => x.Count));
        _network.Held.TryAdd(company, []);
        _network.Held[company].Add(key);
        return new KeyChange.VotingKey(key, StandInSignatures.SignerOf(key)(
            KeyChange.SignedMessage(Three.NetworkId, company, key)));
    }
}

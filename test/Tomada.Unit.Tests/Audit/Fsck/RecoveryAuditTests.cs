using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Consensus;

namespace Tomada.Audit.Tests;

/// <summary>An audit reports every recovery, and passes a break only by its digest.</summary>
public sealed class RecoveryAuditTests
{
    private readonly Forger _forger = Forger.After(Chains.Trip, 5);

    private CompanyId[] Members => [.. _forger.State.Members.Keys];

    private CompanyId[] Quorum => Members[.._forger.Members.Q];

    private CompanyId[] Alone => Members[..1];

    [Fact]
    public void A_resume_passes_and_is_reported()
    {
        Block block = Recover(RecoveryKind.Resume, Quorum);
        using TestMirror mirror = _forger.Mirror(Sign(block, RecoveryKind.Resume, Quorum));

        AuditReport report = mirror.Replay();
        Assert.Empty(report.Findings);
        AuditRecovery shown = Assert.Single(report.Recoveries);
        Assert.Equal((6, block.Digest), (shown.Height, shown.Digest));
        Assert.Equal(Quorum, shown.Participants);
    }

    [Fact]
    public void A_break_fails_until_the_auditor_accepts_its_digest()
    {
        Block block = Recover(RecoveryKind.Break, Alone);
        using TestMirror mirror = _forger.Mirror(Sign(block, RecoveryKind.Break, Alone));

        Assert.Equal(FindingClass.Break, Assert.Single(mirror.Fsck().Findings).Class);
        Assert.Equal(24, Replay(mirror, _forger.State.Tip).ExitCode);
        Assert.Null(PolicyOf(mirror));
        AuditReport accepted = Replay(mirror, block.Digest);
        Assert.Empty(accepted.Findings);
        Assert.Equal(Members[1..], Assert.Single(accepted.Recoveries).Removed);
    }

    [Fact]
    public void Accepting_a_digest_does_not_replace_the_signatures()
    {
        Block block = Recover(RecoveryKind.Break, Alone);
        ConsensusMessage.Decided signed = Sign(block, RecoveryKind.Break, Alone);
        ConsensusMessage.Decided byOther = Sign(block, RecoveryKind.Break, Members[^1..]);
        VoteSeal forged = byOther.Certificate.Seals[0] with { Company = Alone[0] };
        ConsensusMessage.Decided[] invalid =
        [
            byOther,
            signed with { Certificate = signed.Certificate with { Seals = [forged] } },
            Sign(block, RecoveryKind.Resume, Alone),
            _forger.Decide(block),
        ];
        foreach (ConsensusMessage.Decided each in invalid)
        {
            using TestMirror mirror = _forger.Mirror(each);
            Assert.Equal((int)FindingClass.Certificate, Replay(mirror, block.Digest).ExitCode);
        }
    }

    [Fact]
    public void One_member_cannot_certify_an_ordinary_block_with_its_identity_key()
    {
        Block block = _forger.Sound(1);
        using TestMirror asBreak = _forger.Mirror(Sign(block, RecoveryKind.Break, Alone));
        using TestMirror asResume = _forger.Mirror(Sign(block, RecoveryKind.Resume, Alone));

        Assert.Equal((int)FindingClass.Break, asBreak.Fsck().ExitCode);
        Assert.Equal((int)FindingClass.Certificate, asResume.Fsck().ExitCode);
    }

    [Fact]
    public void A_break_does_not_excuse_its_parent_from_having_a_certificate()
    {
        Block block = Recover(RecoveryKind.Break, Alone);
        using TestMirror mirror = _forger.Mirror(Sign(block, RecoveryKind.Break, Alone));
        File.Delete(mirror.Folder.CertificateFile(5));

        Assert.Equal((int)FindingClass.Missing, Replay(mirror, block.Digest).ExitCode);
    }

    [Fact]
    public void A_recovery_hidden_in_an_ordinary_block_is_a_membership_finding()
    {
        Block block = Forger.Reseal(
            Recover(RecoveryKind.Break, Alone),
            seal => seal with
            {
                Certificate = Certificate.Codec.Encode(_forger.Before[^1].Proof.Certificate),
            });
        using TestMirror mirror = _forger.Mirror(_forger.Decide(block));

        Assert.Contains(mirror.Fsck().Findings, each => each.Class == FindingClass.Membership);
    }

    [Fact]
    public void A_mirror_yields_the_blocks_after_a_nodes_tip_and_rejects_another_chain()
    {
        using TestMirror mirror = TestMirror.Of(Chains.Trip);
        MirrorBlocks blocks = new(mirror.Folder, _forger.State.Network, TestMirror.Verify);

        // The next header may hold the votes of another quorum than the node's own certificate.
        Assert.Equal(
            Chains.Trip.Blocks.Skip(5).Select(x => (Digest.Of(x.Value), x.Certificate.Digest)),
            blocks.After(5, _forger.State.Tip)
                .Select(x => (Digest.Of(x.Value), x.Certificate.Digest)));
        Assert.Equal(
            FindingClass.SplitView,
            Assert.Throws<MirrorException>(() => blocks.After(5, Digest.Zero).First()).Class);
    }

    private static AuditReport Replay(TestMirror mirror, Digest accepted) => LogReplay.Run(
        new MirrorFolder(mirror.Path) { AcceptedBreaks = [accepted] }, verify: TestMirror.Verify);

    private static Transparency.TlogPolicy? PolicyOf(TestMirror mirror)
    {
        MembersPolicy.Read(mirror.Folder, out Transparency.TlogPolicy? policy, TestMirror.Verify);
        return policy;
    }

    private Block Recover(RecoveryKind kind, CompanyId[] participants)
    {
        LedgerState state = _forger.State;
        RecoveryPlan plan = new(
            kind,
            [
                .. from each in participants.Index()
                   let key = StandInSignatures.KeyOf(900 + each.Index)
                   let proof = StandInSignatures.SignerOf(key)(
                       KeyChange.SignedMessage(state.Network, each.Item, key))
                   select new RecoveryParticipant(each.Item, new(key, proof)),
            ],
            RecoveryPlan.RemovedBy(participants, state.Members));
        Assert.True(
            RecoveryBlocks.TryBuild(
                state, plan, new Timestamp(state.Time.UnixMs + 1), StandInSignatures.Verify,
                out AppliedBlock? built, out string? why),
            why);
        return built.Block;
    }

    private ConsensusMessage.Decided Sign(Block block, RecoveryKind kind, CompanyId[] signers)
    {
        LedgerState state = _forger.State;
        Certificate unsigned =
            new(VoteType.Accept, state.Height + 1, 0, block.Digest, []) { Recovery = kind };
        byte[] message = unsigned.RecoveryMessage(state.Network);
        Certificate signed = unsigned with
        {
            Seals = [.. signers.Select(each => new VoteSeal(
                each, StandInSignatures.SignerOf(state.Members[each].IdentityKey)(message)))],
        };
        return new ConsensusMessage.Decided(Block.Codec.Encode(block), signed, null);
    }
}

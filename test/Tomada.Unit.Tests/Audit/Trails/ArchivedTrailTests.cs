using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Audit.Tests.Trails;

/// <summary>The offline audit works on a chain that archives and restores records.</summary>
public sealed class ArchivedTrailTests
{
    [Fact]
    public void A_settlement_lists_archived_and_corrected_cdrs_and_the_replay_passes()
    {
        AdHocBilling billing = new(OfFive(Rules.Default with { ArchiveThreshold = 0 }));
        SessionId corrected = billing.Bill(A, B).Session;
        SessionId plain = billing.Bill(C, B).Session;
        billing.Apply(B, new CreditCdr(corrected, AdHocBilling.Brl(190)));
        CloseAfterArchiving();
        billing.Apply(B, new CreditCdr(plain, AdHocBilling.Brl(190)));
        CloseAfterArchiving();
        using TestMirror mirror = Certify(billing.World);

        SettlementReport first = SettlementTrail.Follow(mirror.Folder, 1, VerifyEither);
        SettlementReport second = SettlementTrail.Follow(mirror.Folder, 2, VerifyEither);

        Assert.Contains(
            billing.World.Blocks.SelectMany(each => each.Transactions),
            each => each?.Content.Body is RestoreRecord);
        Assert.Empty(LogReplay.Run(mirror.Folder, verify: VerifyEither).Findings);
        Assert.Empty(first.Report.Findings.Concat(second.Report.Findings));

        // A correction replaces a CDR before its period ends, and is a refund afterwards.
        Assert.Equal(
            [new(A, B, AdHocBilling.Brl(190)), new Claim(C, B, AdHocBilling.Brl(1_190))],
            first.Claims.Select(each => each.Claim));
        Assert.Equal(corrected, first.Claims[0].Credit!.Session.Session);
        Assert.Equal(plain, first.Claims[1].Cdr!.Session);
        Assert.Equal(new Claim(B, C, AdHocBilling.Brl(1_000)), Assert.Single(second.Claims).Claim);

        void CloseAfterArchiving()
        {
            billing.Pass(TimeSpan.FromHours(2));
            billing.Pass(TimeSpan.FromMinutes(1));
            Assert.Empty(billing.World.State.Cdrs);
            billing.Close();
        }
    }

    private static bool VerifyEither(
        PublicKey key, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature) =>
        Verify(key, message, signature) || TestMirror.Verify(key, message, signature);

    /// <summary>Builds the same blocks again, because a world's blocks have no certificates.
    /// </summary>
    private static TestMirror Certify(LedgerWorld world)
    {
        LedgerState state = LedgerState.FromGenesis(world.State.Genesis);
        MemberSet members = MemberSets.Of(state);
        ImmutableArray<(ConsensusMessage.Decided Proof, Block Block)> blocks = [];
        foreach (AppliedBlock each in world.Blocks)
        {
            AppliedBlock made = BlockExecution.Build(
                state, [.. each.Transactions.OfType<SignedTransaction>()], each.Seal.Time, A,
                blocks.IsEmpty ? null : Certificate.Codec.Encode(blocks[^1].Proof.Certificate),
                Verify);
            state = made.After;
            byte[] vote = new VoteContent(VoteType.Accept, state.Height, 0, made.Block.Digest)
                .SignedBytes(state.Network, members.Hash);
            Certificate certificate = new(
                VoteType.Accept, state.Height, 0, made.Block.Digest,
                [
                    .. members.Members.Take(members.Q)
                        .Select(x => new VoteSeal(x.Company, Sign(x.VotingKey, vote))),
                ]);
            blocks = blocks.Add(
                (new(Block.Codec.Encode(made.Block), certificate, null), made.Block));
        }

        return TestMirror.Of(state.Genesis, blocks);
    }
}

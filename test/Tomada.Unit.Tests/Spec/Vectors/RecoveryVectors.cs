using System.Buffers.Binary;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Testing.Nodes.Vectors;

namespace Tomada.Spec.Tests;

/// <summary>A break in which the first founder continues alone after block 1.</summary>
internal static class RecoveryVectors
{
    public static VectorFile File(Chain chain)
    {
        VectorFile file = new("recovery", "A recovery block on block 1 of blocks.json.");
        LedgerState parent = chain.First.After;
        Signer voter = Signer.Recovered(Sample.A);
        KeyChange.VotingKey key = new(
            voter.Public,
            voter.Sign(KeyChange.SignedMessage(Sample.Network, Sample.A, voter.Public)));
        RecoveryPlan plan = new(
            RecoveryKind.Break, [new(Sample.A, key)],
            RecoveryPlan.RemovedBy([Sample.A], parent.Members));
        Timestamp time = parent.Time.Plus(TimeSpan.FromHours(1));
        Assert.True(
            RecoveryBlocks.TryBuild(parent, plan, time, Ed25519.Verify, out var block, out _));

        Certificate certificate = new(VoteType.Accept, 2, 0, block.Digest, [], RecoveryKind.Break);
        Signer identity = Signer.Identity(Sample.A);
        byte[] signature = identity.Sign(certificate.RecoveryMessage(Sample.Network));
        byte[] height = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(height, 2);
        file.Record("recovery entry", "Entry", block.Entries[0]);
        file.Record("recovery block", "Block", block.Block);
        file.Tagged(
            "signature of recovery",
            "tomada/v1/recovery",
            [Sample.Network.ToArray(), [2], height, new byte[sizeof(int)], block.Digest.ToArray()],
            VectorFile.Signed(identity, signature));
        file.Record(
            "recovery certificate", "Certificate",
            certificate with { Seals = [new(Sample.A, signature)] });
        RecoveryMessage[] messages =
        [
            new RecoveryMessage.Offer([Sample.A], 1, parent.Tip, 0, time, key, null),
            new RecoveryMessage.Approval(
                new(RecoveryKind.Break, 0, 2, [Sample.A], Block.Codec.Encode(block.Block), null),
                block.Digest,
                signature),
            new RecoveryMessage.Position(1),
        ];
        foreach (RecoveryMessage each in messages)
        {
            PeerMessage message = new PeerMessage.Recovering(each);
            file.Record($"message {each.GetType().Name}", "PeerMessage", message);
        }

        return file;
    }
}

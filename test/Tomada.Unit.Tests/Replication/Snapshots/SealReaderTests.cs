using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Replication.Tests.Companies;

namespace Tomada.Replication.Tests.Snapshots;

public class SealReaderTests
{
    [Fact]
    public void An_answer_ends_before_members_who_are_not_known_and_with_a_proof()
    {
        SmallNetwork network = new(One);
        for (int number = 1; number <= 4; number++)
        {
            network.Submit(A, Transaction(One, A, number));
        }

        ConsensusMessage.Decided[] chain = [.. network.BlocksOf(A).Select(each => each.Proof)];
        Digest changed = Digest.Of("others"u8);
        chain[2] = Under(changed, chain[2]);
        chain[3] = Under(changed, chain[3]);
        Governance governance = Governance.Of(network[A].State.Members);

        Assert.Equal(2, Read(_ => null).Links.Length);
        Assert.Equal(4, Read(_ => governance).Links.Length);

        SyncMessage.Seals Read(Func<Digest, Governance?> known)
        {
            SyncMessage.Seals seals = new SealReader(
                height => height is >= 1 and <= 4 ? chain[height - 1] : null, known)
                .Read(new SyncMessage.SealsAsked(1, 4));
            BlockProof? proof = seals.Links[^1].Proof;
            Assert.Equal(chain[seals.Links.Length - 1].Certificate, proof?.Certificate);
            return seals;
        }
    }

    /// <summary>The block as if other members decided after it.</summary>
    private static ConsensusMessage.Decided Under(Digest root, ConsensusMessage.Decided block)
    {
        Block read = Block.Codec.Decode(block.Value);
        Seal seal = (Seal)Entry.Codec.Decode(read.Entries[^1]) with { GovernanceRoot = root };
        return block with
        {
            Value = Block.Codec.Encode(new Block(
                read.Entries.SetItem(read.Entries.Length - 1, Entry.Codec.Encode(seal)))),
        };
    }
}

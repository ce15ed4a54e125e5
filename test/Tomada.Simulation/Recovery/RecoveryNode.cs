using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Recovery;

/// <summary>What survives a crash. A backup is an older value of it.</summary>
internal sealed record RecoveryDisk(
    ImmutableList<ConsensusMessage.Decided> Blocks,
    ImmutableList<DurableRecord> Votes,
    byte[] Record,
    ImmutableList<PublicKey> VotingKeys);

/// <summary>One company's replicator with its disk.</summary>
internal sealed class RecoveryNode(int number, RecoveryWorld world)
{
    private long _transactions;

    public int Number => number;

    public CompanyId Company { get; } = ClusterCompanies.Company(number);

    public RecoveryDisk Disk { get; set; } = new(
        [], [], RecoveryRecord.Codec.Encode(RecoveryRecord.Empty),
        [ClusterCompanies.Member(number).Member.VotingKey]);

    /// <summary>Null while the node is down.</summary>
    public Replicator? Replicator { get; private set; }

    /// <summary>The peers that the replicator was last given as reachable.</summary>
    public ImmutableSortedSet<CompanyId>? Reachable { get; set; }

    /// <summary>The digests that the operator has signed.</summary>
    public HashSet<Digest> Signed { get; } = [];

    /// <summary>The digests that the operator has accepted.</summary>
    public HashSet<Digest> Accepted { get; } = [];

    public void Start()
    {
        Replicator = new Replicator(
            new ReplicatorOptions(
                Company, ClusterCompanies.VoterOf(Company), StandInSignatures.Verify, 200)
            {
                SignerOf = key =>
                    Disk.VotingKeys.Contains(key) ? StandInSignatures.SignerOf(key) : null,
                IdentitySignerOf = StandInSignatures.SignerOf,
                Recovery = RecoveryRecord.Codec.Decode(Disk.Record),
            },
            world.Genesis);
        foreach (ConsensusMessage.Decided block in Disk.Blocks)
        {
            ViolationException.Unless(
                Replicator.Restore(block) is not null,
                $"{Company} cannot replay its own block {block.Height}");
        }

        Reachable = null;
        Carry(Replicator.Start(
            Disk.Votes.Where(each => each.Height > Disk.Blocks.Count), [], world.NowMs, world.Now));
    }

    public void Stop() => Replicator = null;

    public void Give(ReplicatorInput input)
    {
        if (Replicator is not null)
        {
            world.Events++;
            Carry(Replicator.Step(input));
        }
    }

    /// <summary>Submits a transaction that no earlier one resembles.</summary>
    public void Submit()
    {
        _transactions++;
        PutLocation body = new(
            ClusterCompanies.Location(Company), $"Posto {_transactions}", "BR-101 km 1", "Salvador",
            -12_970_000, -38_500_000, "America/Bahia");
        Give(new ReplicatorInput.Submitted(SignedTransaction.Sign(
            new Transaction(
                world.Genesis.NetworkId, Company, 0, _transactions,
                new Timestamp(world.Now.UnixMs + 5_000), body),
            ClusterCompanies.IdentityOf(Company))));
    }

    /// <summary>Creates a voting key and stores it.</summary>
    public KeyChange.VotingKey NewKey()
    {
        PublicKey key = new(Digest.Of(BitConverter.GetBytes(world.Random.Next())));
        Disk = Disk with { VotingKeys = Disk.VotingKeys.Add(key) };
        return new KeyChange.VotingKey(key, StandInSignatures.SignerOf(key)(
            KeyChange.SignedMessage(world.Genesis.NetworkId, Company, key)));
    }

    private void Carry(ReplicatorOutput output)
    {
        if (output.Append.Length + output.Votes.Length > 0 || output.Recovery is not null
            || output.Lost is not null)
        {
            Disk = new RecoveryDisk(
                Disk.Blocks.AddRange(output.Append.Select(each => each.Proof)),
                Disk.Votes.AddRange(output.Votes),
                output.Recovery is { } record ? RecoveryRecord.Codec.Encode(record) : Disk.Record,
                output.Lost is { } lost ? Disk.VotingKeys.Remove(lost.Key) : Disk.VotingKeys);
        }

        world.Oracles.Check(this, output);
        foreach (OutgoingMessage each in output.Send)
        {
            world.Send(this, each);
        }

        foreach (BlockService each in output.Serve)
        {
            world.Send(this, new OutgoingMessage(each.To, new PeerMessage.BlockAnswer([
                .. Disk.Blocks.Skip((int)each.FromHeight - 1)
                    .Take(ReplicationLimits.BlocksPerAnswerMax),
            ])));
        }
    }
}

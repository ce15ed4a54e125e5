using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Golden;

/// <summary>Writes what a company's node would have, had it decided the chain.</summary>
internal static class DataDirectory
{
    private static readonly IPEndPoint s_free = new(IPAddress.Loopback, 0);

    /// <param name="chain">The network's chain.</param>
    /// <param name="company">One of its founders.</param>
    /// <param name="folder">Where; created.</param>
    public static void Write(Chain chain, CompanyId company, string folder)
    {
        Configure(chain, company).Save(folder);
        chain[company].WriteKeys(folder);
        using NodeStore store = NodeHost.OpenStore(folder);
        GenesisHeld held = new(chain.Genesis, company, chain[company].Identity.Sign(
            GenesisHeld.SignedMessage(chain.State.Network)));
        store.Write(new StoreBatch
        {
            Meta =
            [
                new MetaRecord(MetaRecord.FoundingKey, FoundingRecord.Codec.Encode(
                    new FoundingRecord(null, [], held))),
                new MetaRecord(MetaRecord.GenesisKey, Genesis.Codec.Encode(chain.Genesis)),
            ],
        });
        store.Write(new StoreBatch
        {
            Blocks =
            [
                .. chain.Applied.Zip(chain.Blocks).Select(each =>
                    ChainRows.Of(new Replication.AppendedBlock(each.First, each.Second))),
            ],
        });
    }

    /// <summary>The node's own parts execute the chain and keep a snapshot of its end.</summary>
    public static void Snapshot(Chain chain, CompanyId company, string folder)
    {
        using NodeKeys keys = NodeKeys.Load(folder);
        using NodeStore store = NodeHost.OpenStore(folder);
        Replicator replicator = new(
            new ReplicatorOptions(company, keys.SignVote, Ed25519.Verify), chain.Genesis);
        int executed = new ChainStart(replicator, store, null!, NullLogger.Instance)
            .Execute().Count();
        Invariant.Require(executed == chain.Blocks.Count, "the whole chain was executed");
        new SnapshotKeeper(store, NullLogger.Instance).Write(replicator.StartPoint!);
    }

    /// <summary>No address of anybody: they find each other by multicast on loopback.</summary>
    private static NodeConfig Configure(Chain chain, CompanyId company) => new(
        company,
        $"Company {company}",
        new NetworkConfig(
            chain.Genesis.Draft.Name,
            null,
            new InvitationHash(new Digest(Company.Seed("invitation"))),
            chain.Genesis.Draft.Founders.Length,
            Simulated: false),
        new MulticastConfig(IPAddress.Parse("239.255.77.7"), 27_707, "lo"),
        new ListenConfig(s_free),
        new MqttConfig(MqttMode.Embedded, s_free),
        new ListenConfig(s_free),
        new ListenConfig(s_free));
}

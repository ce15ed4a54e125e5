using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Membership;

/// <summary>Whole nodes in a network whose members have all pruned.</summary>
public sealed class PrunedNetworkTests
{
    private readonly TestClock _clock = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_new_node_joins_is_admitted_and_completes_a_quorum()
    {
        await using TestNetwork network = new(founders: 2, _clock);
        InProcessNode[] founders = [network.Add(), network.Add()];
        await network.StartAsync(Stop);

        // They connected before they had any block.
        Assert.False(Get<PeerNetwork>(founders[0]).KeepsAllBlocks(founders[1].Ledger.Self));
        await PruneAsync(network, founders);

        // Members serve only a company that one of them has proposed.
        InProcessNode joiner = network.Own(new InProcessNode(
            network.CreateData(hasKeys: false), _clock));
        CompanyId company = TestNetwork.CompanyAt(2);
        using (NodeKeys keys = NodeKeys.Create(joiner.Data, company, TimeProvider.System))
        using (NodeStore store = NodeStore.Open(joiner.Data))
        {
            ProposeMember admit = new(new MemberChange.Admit(
                keys.SignedMember(company, $"Company {company.PartyId}")));
            await SubmitAsync(network, founders[0], admit);
            await SubmitAsync(network, founders[1], admit);
            Get<NetworkActions>(founders[0]).Invite(founders[0].Ledger).WriteTo(store);
        }

        joiner.Launch();
        await network.TickDuringAsync(joiner.RunningAsync(Stop));
        Assert.InRange(Get<NodeStore>(joiner).Chain.KeptHeight, 2, long.MaxValue);
        await network.TickDuringAsync(
            Eventually.UntilAsync(() => joiner.Ledger.State.Members.ContainsKey(company)));

        // Both remaining members must agree about the leader, also across the ends of terms.
        await founders[1].StopAsync();
        for (int term = 0; term < 3; term++)
        {
            await network.AdvanceAsync(TimeSpan.FromSeconds(40));
            await SubmitAsync(network, joiner, LedgerWorld.Site(company));
        }
    }

    private static T Get<T>(InProcessNode node)
        where T : notnull => node.Services.GetRequiredService<T>();

    private static async Task SubmitAsync(TestNetwork network, InProcessNode node, Body body)
    {
        Task<TransactionResult> submitted = node.Ledger.SubmitAsync(body, Stop);
        await network.TickDuringAsync(submitted);
        TransactionResult result = await submitted;
        Assert.True(result.IsApplied, result.Explain());
    }

    /// <summary>Writes two snapshots, and prunes the blocks below the first.</summary>
    private async Task PruneAsync(TestNetwork network, InProcessNode[] nodes)
    {
        for (int block = 1; block <= 16; block++)
        {
            await network.AdvanceAsync(TimeSpan.FromSeconds(40));
            await SubmitAsync(network, nodes[0], LedgerWorld.Site(nodes[0].Ledger.Self));
            await network.SettleAsync();
            if (block % 8 == 0)
            {
                Array.ForEach(nodes, each => Get<ReplicationLoop>(each).WriteSnapshotAtStop(1));
            }
        }

        foreach (InProcessNode node in nodes)
        {
            (NodeStore store, ReplicationLoop loop) =
                (Get<NodeStore>(node), Get<ReplicationLoop>(node));
            long height = node.Ledger.State.Height;
            await network.TickDuringAsync(
                Eventually.UntilAsync(() => loop.Log.Newest?.Height >= height));
            OldBlocks old = new(
                node.Ledger, store, loop.Log, TimeSpan.Zero, _clock, NullLogger.Instance);
            old.Consider();
            await network.TickDuringAsync(old.RemoveAsync(Stop));
            Assert.Null(store.Chain.ReadBlock(2));
        }
    }
}

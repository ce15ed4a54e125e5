using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Membership;

/// <summary>Admits whole nodes to a network, and prunes their blocks.</summary>
internal sealed class MemberSteps(TestNetwork network, TestClock clock)
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static T Get<T>(InProcessNode node)
        where T : notnull => node.Services.GetRequiredService<T>();

    public static bool Reports(InProcessNode node, string code) =>
        Get<HealthMonitor>(node).Problems.Any(each => each.Code == code);

    public Task UntilAsync(Func<bool> condition) =>
        network.TickDuringAsync(Eventually.UntilAsync(condition));

    public async Task SubmitAsync(InProcessNode node, Body body)
    {
        Task<TransactionResult> submitted = node.Ledger.SubmitAsync(body, Stop);
        await network.TickDuringAsync(submitted);
        TransactionResult result = await submitted;
        Assert.True(result.IsApplied, result.Explain());
    }

    /// <summary>Starts the next company, and waits until it is a member.</summary>
    public async Task<InProcessNode> AdmitAsync(CompanyId company, params InProcessNode[] voters)
    {
        // Members serve only a company that one of them has proposed.
        InProcessNode joiner = network.Own(new InProcessNode(
            network.CreateData(
                each => each with { Network = each.Network with { Founders = 2 } }, hasKeys: false),
            clock));
        using (NodeKeys keys = NodeKeys.Create(joiner.Data, company, TimeProvider.System))
        using (NodeStore store = NodeStore.Open(joiner.Data))
        {
            ProposeMember admit = new(new MemberChange.Admit(
                keys.SignedMember(company, $"Company {company.PartyId}")));
            foreach (InProcessNode voter in voters)
            {
                await SubmitAsync(voter, admit);
            }

            Get<NetworkActions>(voters[0]).Invite(voters[0].Ledger).WriteTo(store);
        }

        joiner.Launch();
        await network.TickDuringAsync(joiner.RunningAsync(Stop));
        await UntilAsync(() => joiner.Ledger.State.Members.ContainsKey(company));
        return joiner;
    }

    /// <summary>Decides blocks over several terms, and writes two snapshots.</summary>
    public async Task WriteSnapshotsAsync(params InProcessNode[] nodes)
    {
        for (int block = 1; block <= 16; block++)
        {
            await network.AdvanceAsync(TimeSpan.FromSeconds(40));
            await SubmitAsync(nodes[0], LedgerWorld.Site(nodes[0].Ledger.Self));
            await network.SettleAsync();
            if (block % 8 == 0)
            {
                Array.ForEach(nodes, each => Get<ReplicationLoop>(each).WriteSnapshotAtStop(1));
            }
        }
    }

    /// <summary>Writes two snapshots, and prunes the blocks below the first.</summary>
    public async Task PruneAsync(params InProcessNode[] nodes)
    {
        await WriteSnapshotsAsync(nodes);
        foreach (InProcessNode node in nodes)
        {
            (NodeStore store, ReplicationLoop loop) =
                (Get<NodeStore>(node), Get<ReplicationLoop>(node));
            long height = node.Ledger.State.Height;
            await UntilAsync(() => loop.Log.Newest?.Height >= height);
            OldBlocks old = new(
                node.Ledger, store, loop.Log, TimeSpan.Zero, clock, NullLogger.Instance);
            old.Consider();
            await network.TickDuringAsync(old.RemoveAsync(Stop));
            Assert.Null(store.Chain.ReadBlock(2));
        }
    }
}

using Microsoft.Extensions.DependencyInjection;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Hosting;

/// <summary>A company joins as the manual describes, after every member has pruned.</summary>
public sealed class PrunedNetworkTests
{
    private static readonly TimeSpan s_retention = TimeSpan.FromDays(NodeLimits.KeepBlocksDaysMin);

    private readonly TestClock _clock = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_company_joins_although_the_kept_snapshots_show_no_change_of_leader()
    {
        await using TestNetwork network = new(founders: 2, _clock);
        InProcessNode[] members = [network.Add(Pruned), network.Add(Pruned)];
        await network.StartAsync(Stop);
        await PruneAsync(network, members);

        InProcessNode joined = await JoinAsync(network, members);

        Assert.True(KeptHeightOf(joined) > 1);
    }

    [Fact]
    public async Task A_company_joins_after_the_only_founder_has_left()
    {
        await using TestNetwork network = new(founders: 1, _clock);
        InProcessNode founder = network.Add();
        await network.StartAsync(Stop);
        InProcessNode member = await JoinAsync(network, [founder]);
        await network.TickDuringAsync(founder.Ledger.SubmitAsync(new Leave(), Stop));
        await TickUntilAsync(() => member.Ledger.State.Members.Count == 1);
        await network.TickDuringAsync(founder.StopAsync());
        await PruneAsync(network, [member]);

        InProcessNode joined = await JoinAsync(network, [member]);

        Assert.True(KeptHeightOf(joined) > 1);
    }

    private static NodeConfig Pruned(NodeConfig config) =>
        config with { KeepBlocksFor = s_retention };

    private static long KeptHeightOf(InProcessNode node) =>
        node.Services.GetRequiredService<NodeStore>().Chain.KeptHeight;

    private static NetworkActions ActionsOf(InProcessNode node) =>
        node.Services.GetRequiredService<NetworkActions>();

    /// <summary>A rejected transaction makes a block too.</summary>
    private static async Task DecideAsync(TestNetwork network, InProcessNode node)
    {
        long before = node.Ledger.State.Height;
        await network.TickDuringAsync(
            node.Ledger.SubmitAsync(new VoteMember(Digest.Zero, Approves: true), Stop));
        await network.SettleAsync();
        Assert.True(node.Ledger.State.Height > before);
    }

    /// <summary>The snapshots are close together, as after an import that a quiet week follows.
    /// </summary>
    private async Task PruneAsync(TestNetwork network, InProcessNode[] members)
    {
        for (int round = 0; round < 4; round++)
        {
            await DecideAsync(network, members[0]);
            Array.ForEach(members, each =>
                each.Services.GetRequiredService<ReplicationLoop>().WriteSnapshotAtStop(0));
        }

        foreach (TimeSpan time in (TimeSpan[])[s_retention, NodeLimits.LastCopyDelay])
        {
            _clock.Advance(time + TimeSpan.FromHours(1));
            await network.SettleAsync();
        }

        await network.AdvanceAsync(TimeSpan.FromHours(5));
        Assert.All(members, each => Assert.True(KeptHeightOf(each) > 1));
    }

    private async Task<InProcessNode> JoinAsync(TestNetwork network, InProcessNode[] members)
    {
        InProcessNode node = network.Add(config => Pruned(config) with
        {
            Network = config.Network with { Founders = 3 },
            Seeds = null,
        });
        node.Launch();
        await TickUntilAsync(() => node.Addresses?.Control is not null);
        string invitation = ActionsOf(members[0]).Invite(members[0].Ledger).ToText();
        await Eventually.UntilAsync(
            () => InProcessCommand.RunAsync(
                ["network", "join", invitation, "--data", node.Data], Stop),
            ended => ended.ExitCode == 0);

        // Its first search for a snapshot ends before the vote, while no member serves it.
        await TickUntilAsync(() => node.IsStarted);
        CompanyId company = node.Ledger.Self;
        foreach (InProcessNode member in members)
        {
            SignedMember? candidate = null;
            await TickUntilAsync(() =>
            {
                candidate = ActionsOf(member).FindCandidate(member.Ledger.State, company);
                return candidate is not null;
            });
            await network.TickDuringAsync(member.Ledger.SubmitAsync(
                new ProposeMember(new MemberChange.Admit(candidate!)), Stop));
        }

        await TickUntilAsync(() => node.Ledger.State.Members.ContainsKey(company));
        await DecideAsync(network, node);
        return node;
    }

    /// <summary>Each step is shorter than any timeout between the nodes.</summary>
    private Task TickUntilAsync(Func<bool> condition) => Eventually.UntilAsync(() =>
    {
        _clock.Advance(TimeSpan.FromMilliseconds(500));
        return condition();
    });
}

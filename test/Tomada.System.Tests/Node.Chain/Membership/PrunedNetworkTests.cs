using Tomada.Node.Common;
using Tomada.Node.Peers;
using Tomada.Node.Storage;
using static Tomada.Node.Chain.Tests.Membership.MemberSteps;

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
        MemberSteps steps = new(network, _clock);
        InProcessNode[] founders = [network.Add(), network.Add()];
        await network.StartAsync(Stop);

        // They connected before they had any block.
        Assert.False(Get<PeerNetwork>(founders[0]).KeepsAllBlocks(founders[1].Ledger.Self));
        await steps.PruneAsync(founders);

        await JoinAndVoteAsync(network, founders);
    }

    [Fact]
    public async Task Three_members_prune_after_a_day_of_warnings_and_a_fourth_joins()
    {
        TimeSpan retention = TimeSpan.FromDays(NodeLimits.KeepBlocksDaysMin);
        await using TestNetwork network = new(founders: 3, _clock);
        MemberSteps steps = new(network, _clock);
        InProcessNode[] founders =
        [
            .. Enumerable.Range(0, 3)
                .Select(_ => network.Add(each => each with { KeepBlocksFor = retention })),
        ];
        await network.StartAsync(Stop);
        await steps.WriteSnapshotsAsync(founders);

        _clock.Advance(retention);
        await steps.UntilAsync(() => founders.All(each => Reports(each, HealthCodes.LastFullLog)));
        await network.SettleAsync();
        Assert.All(founders, each => Assert.Equal(1, Get<NodeStore>(each).Chain.KeptHeight));

        _clock.Advance(NodeLimits.LastCopyDelay);
        await steps.UntilAsync(
            () => founders.All(each => Get<NodeStore>(each).Chain.ReadBlock(2) is null));

        await JoinAndVoteAsync(network, founders);
    }

    private async Task JoinAndVoteAsync(TestNetwork network, InProcessNode[] founders)
    {
        MemberSteps steps = new(network, _clock);
        InProcessNode joiner =
            await steps.AdmitAsync(TestNetwork.CompanyAt(founders.Length), founders[..2]);
        Assert.InRange(Get<NodeStore>(joiner).Chain.KeptHeight, 2, long.MaxValue);

        // All remaining members must agree about the leader, also across the ends of terms.
        await founders[1].StopAsync();
        for (int term = 0; term < 3; term++)
        {
            await network.AdvanceAsync(TimeSpan.FromSeconds(40));
            await steps.SubmitAsync(joiner, LedgerWorld.Site(joiner.Ledger.Self));
        }
    }
}

using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Control.Staff;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Standby;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Loads the ledger.</summary>
internal sealed class LedgerFeature(
    NodeSettings settings,
    NodeKeys keys,
    NodeStore store,
    NodeMetrics metrics,
    PeerNetwork peers,
    Genesis genesis,
    StaffServices staff,
    TimeProvider clock,
    ILogger<ReplicationLoop> logger) : NodeFeature<ReplicationLoop>
{
    /// <summary>The public log, the device handlers and the CDR checks read every block.</summary>
    private const int BlockFollowers = 3;

    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<LedgerFeature, ReplicationLoop>()
        .AddStarted(all => all.GetRequiredService<ReplicationLoop>().Desk)
        .AddSingleton<HistoryReader>()
        .AddRoutes<TransactionEndpoint>(TransactionEndpoint.Map)
        .AddRoutes<LedgerClient>(RulesEndpoint.Map);

    public override async Task<ReplicationLoop> StartAsync(CancellationToken cancellationToken)
    {
        await staff.Audit.UseNotesAsync(store.VoteLog.Notes);
        if (IsRejoinedFounder())
        {
            // It is a quorum at the genesis, and would otherwise start a second chain.
            store.Write(new StoreBatch { Also = VotingState.Forfeit });
        }

        TimeSpan age = clock.GetUtcNow() - genesis.Draft.Time.ToDateTimeOffset();
        ReplicationLoop loop = ReplicationLoop.Open(
            genesis, settings.Config.Company, keys, store, peers, clock, logger, metrics,
            look: settings.Look.InNetworkOf(age, clock), warm: settings.Warm);
        LedgerClient client = loop.Desk;
        client.ExpectFollowers(BlockFollowers);

        // Any other clock may stand still, and the wait would then never end.
        client.SharesBlocks = NodeHost.IsMachineClock(clock);
        client.RestrictedAt = RestrictionRecord.Read(store);
        peers.EnterNetwork(
            genesis.NetworkId, () => client.State, client.RestrictedAt,
            () => loop.Recovery.Store.IsRestored);
        return loop;
    }

    /// <summary>A node that expects several founders got a genesis of one from a peer.</summary>
    private bool IsRejoinedFounder() => store.Chain.TipHeight == 0
        && settings.Config.Network.Founders > 1
        && genesis.Draft.Founders is [var sole] && sole.Member.Company == settings.Config.Company;
}

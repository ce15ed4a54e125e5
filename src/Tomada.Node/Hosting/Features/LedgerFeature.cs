using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Keys;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Loads the ledger and takes part in consensus.</summary>
internal sealed class LedgerFeature(
    NodeSettings settings,
    NodeKeys keys,
    NodeStore store,
    NodeStatus status,
    NodeMetrics metrics,
    PeerFeature peers,
    BootstrapFeature bootstrap,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<ReplicationLoop> logger) : NodeFeature
{
    /// <summary>The public log and the device handlers each read every block.</summary>
    private const int BlockFollowers = 2;

    public ReplicationLoop Loop { get; private set; } = null!;

    public LedgerClient Client => Loop.Desk;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        Genesis genesis = bootstrap.Genesis;
        TimeSpan age = clock.GetUtcNow() - genesis.Draft.Time.ToDateTimeOffset();
        Loop = ReplicationLoop.Open(
            genesis, settings.Config.Company, keys, store, peers.Network, clock, logger, metrics,
            look: settings.Look.InNetworkOf(age, clock), warm: settings.Warm);
        Client.ExpectFollowers(BlockFollowers);
        Client.RestrictedAt = RestrictionRecord.Read(store);
        peers.Network.EnterNetwork(genesis.NetworkId, () => Client.State, Client.RestrictedAt);
        status.Runs(Loop, store);
        if (settings.Warm is null)
        {
            // A promoted standby is current, so it does not wait for peers to offer a snapshot.
            await Loop.SyncAsync(cancellationToken);
        }

        // Otherwise that state would stay in memory for as long as the node runs.
        settings.Warm = null;
        status.Network?.Runs(Client);
        tasks.Add(Loop.RunAsync);
        tasks.Watch(store.Failed);
        tasks.Watch(Loop.FarAhead, restarts: true);
    }
}

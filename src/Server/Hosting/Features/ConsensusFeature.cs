using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Catches up from a snapshot if necessary, and takes part in consensus.</summary>
internal sealed class ConsensusFeature(
    NodeSettings settings,
    NodeStore store,
    ReplicationLoop loop,
    NetworkActions actions,
    PeerNetwork peers,
    Supervisor tasks,
    ILogger<ArchiveExchange> logger) : NodeFeature
{
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        loop.HasReplayFailed = settings.HasReplayFailed;
        if (settings.Warm is null)
        {
            // A promoted standby is current, so it does not wait for peers to offer a snapshot.
            await loop.SyncAsync(cancellationToken);
        }

        // Otherwise that state would stay in memory for as long as the node runs.
        settings.Warm = null;
        actions.Runs(loop.Desk);
        ArchiveExchange archive = ArchiveExchange.OfMember(
            HandlerLedger.Of(loop.Desk), store.History, peers.Calls, logger);
        loop.Desk.GetBatchAsync = archive.GetAsync;
        loop.AddWorkers(tasks);
        tasks.Add(archive.CreateWorker());
        tasks.AddQueue("writes to node.db", () => store.Database.Queues.All(each => each.IsIdle));
        tasks.Add(store.CreateCheck());
        tasks.Watch(store.Failed);
        tasks.Watch(loop.FarAhead, restarts: true);
    }
}

using Microsoft.Data.Sqlite;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;

namespace Tomada.Node.Hosting.Features;

/// <summary>Ships local events to the directory of <c>backup.shipTo</c>.</summary>
internal sealed class ShippingFeature(
    NodeSettings settings,
    ReplicationLoop loop,
    PeerNetwork peers,
    CpoService cpo,
    EmspService emsp,
    HealthSources health,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<EventShipper> logger) : NodeFeature<EventShipper?>
{
    public override Task<EventShipper?> StartAsync(CancellationToken cancellationToken)
    {
        string data = Path.GetFullPath(settings.DataDirectory);
        if (settings.Config.Backup?.ShipTo is not { } shipTo)
        {
            if (settings.Config.Standby is null)
            {
                StopRecording(data);
            }

            return Task.FromResult<EventShipper?>(null);
        }

        string target = Path.GetFullPath(shipTo, data);
        EventShipper shipper = new(
            target, () => new Shipment(data, target, IsSoleMember, clock), clock, logger)
        {
            LastWrites = Task.WhenAll(cpo.Store.Closed, emsp.Closed),
        };
        health.Add(shipper.Check);
        health.Add(shipper.CheckDiverged);
        tasks.Add(
            Worker.Loop("event shipping", ct => ShipAsync(shipper, ct), () => shipper.IsIdle));
        return Task.FromResult<EventShipper?>(shipper);
    }

    /// <summary>A drill that is about to be stopped must not leave events beside the real ones.
    /// </summary>
    private async Task ShipAsync(EventShipper shipper, CancellationToken stop)
    {
        await peers.Fence.OriginalGone.WaitAsync(2 * PeerLimits.RestoredWaitMax, clock, stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stop.ThrowIfCancellationRequested();
        await shipper.RunAsync(stop);
    }

    /// <summary>Blocks that may be outdated must not pass for the whole chain in a second restore.
    /// </summary>
    private bool IsSoleMember() => loop.Desk.State.Members.Count == 1
        && loop.Recovery.Store is not { IsRestored: true, HasShippedBlocks: false };

    private static void StopRecording(string data)
    {
        try
        {
            if (ChangeLog.PlaceOf(data) is not null)
            {
                ChangeLog.RemoveAll(data);
            }
        }
        catch (SqliteException)
        {
            // The change logs have a limited size, and the next start tries again.
        }
    }
}

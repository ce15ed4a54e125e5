using Microsoft.Data.Sqlite;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;

namespace Tomada.Node.Hosting.Features;

/// <summary>Ships local events to the directory of <c>backup.shipTo</c>.</summary>
internal sealed class ShippingFeature(
    NodeSettings settings,
    LedgerClient ledger,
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
            target, () => new Shipment(data, target, IsSoleMember, clock), clock, logger);
        health.Add(shipper.Check);
        health.Add(shipper.CheckDiverged);
        tasks.Add(Worker.Loop("event shipping", shipper.RunAsync, () => shipper.IsIdle));
        return Task.FromResult<EventShipper?>(shipper);
    }

    private bool IsSoleMember() => ledger.State.Members.Count == 1;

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

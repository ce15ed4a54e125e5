using Microsoft.Data.Sqlite;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Common;
using Tomada.Node.Control;

namespace Tomada.Node.Hosting.Features;

/// <summary>Ships local events to the directory of <c>backup.shipTo</c>.</summary>
internal sealed class ShippingFeature(
    NodeSettings settings,
    NodeStatus status,
    LedgerFeature ledger,
    HealthSources health,
    NodeTasks tasks,
    TimeProvider clock,
    ILogger<EventShipper> logger) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        string data = Path.GetFullPath(settings.DataDirectory);
        if (settings.Config.Backup?.ShipTo is not { } shipTo)
        {
            if (settings.Config.Standby is null)
            {
                StopRecording(data);
            }

            return Task.CompletedTask;
        }

        string target = Path.GetFullPath(shipTo, data);
        EventShipper shipper = new(
            target, () => new Shipment(data, target, IsSoleMember, clock), clock, logger);
        status.Shipper = shipper;
        health.Add(shipper.Check);
        tasks.Add(shipper.RunAsync);
        return Task.CompletedTask;
    }

    private bool IsSoleMember() => ledger.Client.State.Members.Count == 1;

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

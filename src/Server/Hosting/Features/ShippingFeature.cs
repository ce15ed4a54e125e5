using Microsoft.Data.Sqlite;
using Tomada.Ledger;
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
    /// <summary>A node that was paused gets this much time to ship again.</summary>
    private static readonly TimeSpan s_grace = 2 * ShippingLimits.Period;

    private DateTimeOffset? _overdue;
    private DateTimeOffset? _marked;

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
        DateTimeOffset start = clock.GetUtcNow();
        tasks.Add(new Worker("old copy", ct => MarkAsync(shipper.ShippedUntil ?? start, ct)));
        return Task.FromResult<EventShipper?>(shipper);
    }

    /// <summary>
    /// Leaves the transaction by which <see cref="CopyAgeFeature"/> recognizes an old copy, because
    /// the node may send no other. It repeats the company's web address, and so changes nothing.
    /// </summary>
    private async Task<Due> MarkAsync(DateTimeOffset shipped, CancellationToken stop)
    {
        TimeSpan left = shipped + ShippingLimits.LagMax - clock.GetUtcNow();
        if (left > TimeSpan.Zero)
        {
            return Due.In(left < ShippingLimits.LagMax ? left : ShippingLimits.LagMax);
        }

        if (_overdue != shipped)
        {
            _overdue = shipped;
            return Due.In(s_grace);
        }

        (LedgerState state, LedgerClient ledger) = (loop.Desk.State, loop.Desk);
        if (_marked != shipped && state.Edition.NamesPages
            && state.Members.Count > 1 && state.Members.ContainsKey(ledger.Self))
        {
            PublishPage same = new(state.Of(Tables.Pages).GetValueOrDefault(ledger.Self));
            _marked = (await ledger.SubmitAsync(same, stop)).IsApplied ? shipped : _marked;
        }

        return Due.In(ShippingLimits.LagMax);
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

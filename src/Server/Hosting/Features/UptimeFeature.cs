using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Evses;
using Tomada.Node.Handlers;
using Tomada.Node.Peers;
using Tomada.Node.Storage.Outages;

namespace Tomada.Node.Hosting.Features;

/// <summary>Records the outages of all EVSEs, and provides their uptime to both APIs.</summary>
internal sealed class UptimeFeature(
    OutageLog outages,
    HistoryReader history,
    PeerNetwork peers,
    ReplicationLoop loop,
    DeviceHandlers devices,
    DailyWork daily,
    Supervisor tasks,
    TimeProvider clock) : NodeFeature<UptimeReport>
{
    public override Task<UptimeReport> StartAsync(CancellationToken cancellationToken)
    {
        daily.Tasks.Add(new OutageWatch(
            loop.Desk,
            outages,
            devices.StationsAsync,
            () => peers.Reachable.Any(each => each != loop.Desk.Self) ? loop.Outlooks.View : null,
            clock).CreateWorker());
        UptimeReport report = new(outages, clock);
        tasks.Add(report.CreateWorker(
            () => history.Current, EvseLimits.DaysDefault, Uptime.YearDays));
        return Task.FromResult(report);
    }
}

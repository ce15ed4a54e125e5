using System.Net.Mime;
using Tomada.Api.Control;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.Storage;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Control;

/// <summary>The routes that report on the node itself.</summary>
internal sealed class StatusEndpoints(
    StatusReport report,
    HealthReport health,
    NodeStore store,
    Started<ReplicationLoop> replication,
    Started<CompanyDevices> companyDevices)
{
    private static readonly ControlParameter s_station = new(
        "id", typeof(string), "Only this charging station. To page through EVSEs, use /evses.");

    private long _checkedBlocks;

    public static void Map(ControlRoutes routes, Func<StatusEndpoints> self)
    {
        routes.Get(
            new("/status", "getStatus", StaffRole.Look, "Get the node's state and counters."),
            _ => self().DescribeStatus());
        routes.Get(
            new("/health", "getHealth", StaffRole.Look, "Get the results of the health checks."),
            _ => self().DescribeHealth());
        routes.Get(
            new("/stations", "listStations", StaffRole.Look,
                "List this company's charging stations with their live status.", s_station),
            context => self().ListStationsAsync(s_station.Text(context), context.RequestAborted));
        routes.Get(
            new("/chain", "verifyChain", StaffRole.Operate,
                "Verify every stored block. This takes as long as executing them."),
            context => self().VerifyChainAsync(context.RequestAborted));
        routes.Get(
            new("/chain/progress", "getChainProgress", StaffRole.Look,
                "Get the progress of the latest verification of the stored blocks."),
            _ => self().DescribeProgress());
        routes.Map(
            HttpMethods.Get,
            new("/openapi.json", "getOpenApi", StaffRole.Look, "Get the OpenAPI document."),
            new ControlBodies(null, typeof(string), MediaTypeNames.Application.Json),
            context => TypedResults.Stream(
                typeof(StatusEndpoints).Assembly
                    .GetManifestResourceStream("Tomada.Node.Control.openapi.json")!,
                MediaTypeNames.Application.Json).ExecuteAsync(context));
    }

    private StatusAnswer DescribeStatus() => report.Describe();

    private HealthAnswer DescribeHealth() => health.Describe();

    private async Task<StationAnswer[]> ListStationsAsync(string? id, CancellationToken stop) =>
        companyDevices.Current is not { } devices ? []
            : [.. (await devices.StationsAsync(stop)).Where(each => each.Id == (id ?? each.Id))
            .Select(station => new StationAnswer(
                    station.Id,
                    station.IsOnline,
                    [.. station.Evses.Select(evse => new StationEvseAnswer(
                        evse.Evse.Name,
                        EnumNames.UpperSnake(evse.Shown.Status.ToString()),
                        evse.Shown.Reservation?.ToString(),
                        [.. evse.Acknowledged.Select(leg => leg.ToString())]))]))];

    private ChainProgressAnswer DescribeProgress() =>
        new(Volatile.Read(ref _checkedBlocks), replication.Current?.Desk.State.Height ?? 0);

    private async Task<ChainAnswer> VerifyChainAsync(CancellationToken stop)
    {
        ReplicationLoop loop = replication.Require();
        long height = loop.Desk.State.Height;
        IReadOnlyList<ChainFault> faults = await Task.Run(
            () => new ChainCheck(loop.Desk, store, loop.Log)
                .Run(count => Volatile.Write(ref _checkedBlocks, count), stop),
            stop);
        return new ChainAnswer(height, [.. faults], store.Chain.KeptHeight);
    }
}

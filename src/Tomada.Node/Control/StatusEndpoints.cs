using System.Net.Mime;
using Tomada.Api.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The routes that report on the node itself.</summary>
internal static class StatusEndpoints
{
    public static void MapStatus(this ControlRoutes routes, NodeStatus status)
    {
        routes.Get(
            new("/status", "getStatus", StaffRole.Look, "Get the node's state and counters."),
            _ => status.Snapshot());
        routes.Get(
            new("/health", "getHealth", StaffRole.Look, "Get the results of the health checks."),
            _ => status.Health.Describe(status));
        routes.Get(
            new("/stations", "listStations", StaffRole.Look,
                "List this company's charging stations with their live status."),
            context => status.StationsAsync(context.RequestAborted));
        routes.Get(
            new("/chain", "verifyChain", StaffRole.Operate,
                "Verify every stored block. This takes as long as executing them."),
            context => VerifyChainAsync(status, context.RequestAborted));
        routes.Get(
            new("/chain/progress", "getChainProgress", StaffRole.Look,
                "Get the progress of the latest verification of the stored blocks."),
            _ => new ChainProgressAnswer(status.ChainChecked, status.Desk?.State.Height ?? 0));
        routes.Map(
            HttpMethods.Get,
            new("/openapi.json", "getOpenApi", StaffRole.Look, "Get the OpenAPI document."),
            new ControlBodies(null, typeof(string), MediaTypeNames.Application.Json),
            context => TypedResults.Stream(
                typeof(StatusEndpoints).Assembly
                    .GetManifestResourceStream("Tomada.Node.Control.openapi.json")!,
                MediaTypeNames.Application.Json).ExecuteAsync(context));
    }

    private static async Task<ChainAnswer> VerifyChainAsync(
        NodeStatus status, CancellationToken stop)
    {
        long height = status.RequireLedger().State.Height;
        var check = status.CheckChain ?? throw ControlProblem.NotReady();
        IReadOnlyList<ChainFault> faults = await Task.Run(() => check(stop), stop);
        return new ChainAnswer(height, [.. faults], status.KeptHeight());
    }
}

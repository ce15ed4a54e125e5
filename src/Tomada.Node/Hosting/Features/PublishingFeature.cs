using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Setup;
using Tomada.Node.Imports;

namespace Tomada.Node.Hosting.Features;

/// <summary>Lets staff publish and import locations, EVSEs and tariffs.</summary>
internal static class PublishingFeature
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddRoutes<LedgerClient>(PublishedEndpoints.Map)
        .AddRoutes<LedgerClient>(OfferEndpoints.Map)
        .AddRoutes<LedgerClient>(PriceEndpoint.Map)
        .AddRoutes<SetupEndpoints>(SetupEndpoints.Map)
        .AddRoutes(MapImports);

    private static void MapImports(ControlRoutes routes, IServiceProvider node)
    {
        ImportRun run = new(node.GetRequiredService<NodeSettings>().DataDirectory, routes.Stopping);
        routes.Add<LedgerClient>((group, ledger) => ImportEndpoints.Map(group, ledger, run));
    }
}

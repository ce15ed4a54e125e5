using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Setup;
using Tomada.Node.Control.Sheets;
using Tomada.Node.Imports;

namespace Tomada.Node.Hosting.Features;

/// <summary>Lets staff publish, import and search the company's records.</summary>
internal static class PublishingFeature
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddRoutes<LedgerClient>(PublishedEndpoints.Map)
        .AddRoutes<LedgerClient>(OfferEndpoints.Map)
        .AddRoutes<LedgerClient>(PriceEndpoint.Map)
        .AddRoutes<LocationDetailsEndpoints>(LocationDetailsEndpoints.Map)
        .AddRoutes<SetupEndpoints>(SetupEndpoints.Map)
        .AddRoutes(MapImports);

    private static void MapImports(ControlRoutes routes, IServiceProvider node)
    {
        string data = node.GetRequiredService<NodeSettings>().DataDirectory;
        ImportRun run = new(data, routes.Stopping);
        ChargerAdmission chargers = ActivatorUtilities.CreateInstance<ChargerAdmission>(node, data);
        routes.Add<ImportEndpoints>((group, self) => ImportEndpoints.Map(group, self, run));
        routes.Add<SheetEndpoints>((group, self) => SheetEndpoints.Map(group, self, run, chargers));
        routes.Add<StaffSearch>((group, self) => StaffSearch.Map(group, self, chargers));
    }
}

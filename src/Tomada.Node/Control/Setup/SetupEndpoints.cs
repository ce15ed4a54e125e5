using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Control.Setup;

/// <summary>The routes with which staff set up a company without a terminal.</summary>
internal static class SetupEndpoints
{
    public static void MapSetup(
        this ControlRoutes routes, NodeStatus status, string dataDirectory, NodeConfig? config,
        CancellationToken stopping)
    {
        routes.Get(
            new("/setup", "getSetup", StaffRole.Look,
                "Get the steps that the company has completed toward its first charge."),
            context => ReadAsync(status, context.RequestAborted));
        routes.Get(
            new("/tariffs", "listOwnTariffs", StaffRole.Look,
                "List this company's tariffs, with the number of EVSEs that use each."),
            _ => ReadTariffs(status));
        routes.MapGateway(status, dataDirectory, config);
        routes.MapDrivers(status, config);
        routes.MapImport(status, dataDirectory, stopping);
    }

    private static async Task<SetupAnswer> ReadAsync(NodeStatus status, CancellationToken stop)
    {
        LedgerState state = status.RequireLedger().State;
        CompanyDevices devices = status.RequireDevices();
        IReadOnlyList<KnownCredential> credentials = devices.Registry.Credentials;
        bool hasLocation = state.Locations.Any(each => each.Key.Company == status.Company);
        return new SetupAnswer(
            hasLocation,
            state.TariffHashes.Any(each => each.Key.Company == status.Company),
            credentials.Any(each => each.Device.Kind == DeviceKind.Station)
            || OcpiViews.SitesOf(status)?.Count > 0,
            (await devices.StationsAsync(stop)).Any(each => each.IsOnline),
            devices.Registry.Names.Ids.Count > 0
            || credentials.Any(each => each.Device.Kind == DeviceKind.Car),
            state.Cdrs.Values.Any(each => (hasLocation ? each.Evse.Company : each.Home)
                == status.Company)
            || status.Cpo?.Store.HasOwnSession() == true);
    }

    private static OwnTariffsAnswer ReadTariffs(NodeStatus status)
    {
        (LedgerState state, CompanyId company) = (status.RequireLedger().State, status.Company);
        ILookup<TariffId, LocationId> uses = (
            from evse in state.Evses.Values
            where evse.Published.Evse.Company == company && !evse.IsWithdrawn
            from tariff in evse.Published.Connectors.Select(each => each.Tariff).OfType<TariffId>()
                .Append(evse.Published.Tariff).Distinct()
            select (Tariff: tariff, evse.Published.Location))
            .ToLookup(each => each.Tariff, each => each.Location);
        return new OwnTariffsAnswer(
            LocalClock.VersionOf(state.Edition),
            [
                .. from tariff in PublishedEndpoints.PricesOf(state)
                   let id = (tariff as PutTariff)?.Id ?? ((PutOcpiTariff)tariff).Id
                   where id.Company == company
                   select new OwnTariffAnswer(
                       tariff, uses[id].Count(),
                       uses[id].Select(each => state.Locations[each].TimeZone).FirstOrDefault(),
                       OcpiViews.SitesOf(status)?.ConnectionOf(id)),
            ]);
    }
}

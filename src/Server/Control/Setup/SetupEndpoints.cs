using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Import.Publishing;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.Evses;
using Tomada.Node.Ocpi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Control.Setup;

/// <summary>The routes with which staff set up a company without a terminal.</summary>
internal sealed class SetupEndpoints(
    LedgerClient ledger,
    Started<CompanyDevices> companyDevices,
    Started<OcpiService> ocpi,
    Started<CpoService> cpo)
{
    public static void Map(ControlRoutes routes, Func<SetupEndpoints> self)
    {
        routes.Get(
            new("/setup", "getSetup", StaffRole.Look,
                "Get the steps that the company has completed toward its first charge."),
            context => self().ReadAsync(context.RequestAborted));
        routes.Get(
            new("/tariffs", "listOwnTariffs", StaffRole.Look,
                "List this company's tariffs, with the number of EVSEs that use each."),
            _ => self().ReadTariffs());
    }

    private async Task<SetupAnswer> ReadAsync(CancellationToken stop)
    {
        LedgerState state = ledger.State;
        CompanyDevices devices = companyDevices.Require();
        IReadOnlyList<KnownCredential> credentials = devices.Registry.Credentials;
        bool hasLocation = state.Locations.Any(each => each.Key.Company == ledger.Self);
        return new SetupAnswer(
            hasLocation,
            state.TariffHashes.Any(each => each.Key.Company == ledger.Self),
            credentials.Any(each => each.Device.Kind == DeviceKind.Station)
            || OcpiViews.SitesOf(ocpi.Current)?.Count > 0,
            (await devices.StationsAsync(stop)).Any(each => each.IsOnline),
            devices.Registry.Names.Ids.Count > 0
            || credentials.Any(each => each.Device.Kind == DeviceKind.Car),
            state.Cdrs.Values.Any(each => (hasLocation ? each.Evse.Company : each.Home)
                == ledger.Self)
            || cpo.Require().Store.HasOwnSession());
    }

    private OwnTariffsAnswer ReadTariffs()
    {
        (LedgerState state, CompanyId company) = (ledger.State, ledger.Self);
        ILookup<TariffId, LocationId> uses = (
            from evse in EvseSnapshot.EvsesOf(state, company)
            from tariff in evse.Published.Connectors.Select(each => each.Tariff).OfType<TariffId>()
                .Append(evse.Published.Tariff).Distinct()
            select (Tariff: tariff, evse.Published.Location))
            .ToLookup(each => each.Tariff, each => each.Location);
        return new OwnTariffsAnswer(
            LocalClock.VersionOf(state.Edition),
            [
                .. from tariff in PublishedRecords.PricesOf(state)
                   let id = (tariff as PutTariff)?.Id ?? ((PutOcpiTariff)tariff).Id
                   where id.Company == company
                   select new OwnTariffAnswer(
                       tariff, uses[id].Count(),
                       uses[id].Select(each => state.Locations[each].TimeZone).FirstOrDefault(),
                       OcpiViews.SitesOf(ocpi.Current)?.ConnectionOf(id)),
            ]);
    }
}

using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>The region of Brazil in which the demo takes place.</summary>
public sealed record DemoData(
    ImmutableArray<Place> Places,
    SitesFile Sites,
    ImmutableArray<VehicleModel> Cars,
    ExampleTrip Trip)
{
    public VehicleModel Car => Cars.Single(car => car.Id == Trip.Vehicle);

    public static DemoData Load() => new(
        RegionData.Places, RegionData.Sites, RegionData.DemoCars, RegionData.Trip);

    /// <summary>Returns the sites and tariffs of one demo company as those of any company.
    /// </summary>
    /// <param name="part">The number of the demo's company, from 1.</param>
    /// <param name="company">Their new CPO.</param>
    public DemoData PartFor(int part, CompanyId company)
    {
        CompanyId from =
            Sites.Sites.Select(each => each.Id.Company).Distinct().Order().ElementAt(part - 1);
        IEnumerable<SiteTariff> tariffs = Sites.Tariffs.Where(each => each.Id.Company == from)
            .Select(each => each with { Id = new(company, each.Id.Name) });
        IEnumerable<ChargingSite> sites = SitesOf(from).Select(site => site with
        {
            Id = new(company, site.Id.Name),
            Evses = [.. site.Evses.Select(Move)],
        });
        return this with { Sites = new([.. tariffs], [.. sites]) };

        PlannerEvse Move(PlannerEvse evse) => evse with
        {
            Id = new(company, evse.Id.Name),
            Tariff = new(company, evse.Tariff.Name),
        };
    }

    /// <summary>Returns the name of a place, such as "Propriá" for "propria".</summary>
    public string NameOf(string place) => Places.Single(each => each.Id.Value == place).Name;

    public ChargingSite SiteOf(EvseId evse) =>
        Sites.Sites.Single(site => site.Evses.Any(each => each.Id == evse));

    public string TownOf(EvseId evse) => NameOf(SiteOf(evse).Place.Value);

    /// <summary>Returns the transactions that publish a company's tariffs.</summary>
    public IEnumerable<PutTariff> TariffsOf(CompanyId company) =>
        Sites.Tariffs.Where(each => each.Id.Company == company).Select(each => new PutTariff(
            each.Id,
            new Tariff(
                each.Currency, [new TariffElement([.. each.Components.Select(ToComponent)])])));

    public IEnumerable<ChargingSite> SitesOf(CompanyId company) =>
        Sites.Sites.Where(site => site.Id.Company == company);

    public PutLocation LocationOf(ChargingSite site)
    {
        Place place = Places.Single(each => each.Id == site.Place);
        return new PutLocation(
            site.Id,
            site.Name,
            $"{place.Name}, {place.State}",
            place.Name,
            site.At.LatitudeMicrodegrees,
            site.At.LongitudeMicrodegrees,
            TimeZoneOf(place.State));
    }

    public PutEvse EvseOf(ChargingSite site, PlannerEvse evse, PublicKey stationKey) => new(
        evse.Id,
        site.Id,
        stationKey,
        [.. evse.Connectors.Select((each, index) => new Connector(
            index + 1, each.Standard, each.PowerType, each.PowerMaxW))],
        evse.Tariff,
        $"{Places.Single(each => each.Id == site.Place).Name} {NumberOf(evse)}");

    /// <summary>Returns an EVSE's number at its location, with which its ID ends.</summary>
    public static string NumberOf(PlannerEvse evse) => evse.Id.Name.Split('-')[^1];

    // IANA's zones of these states; all of them lie three hours behind UTC, without summer time.
    private static string TimeZoneOf(string state) => state switch
    {
        "BA" => "America/Bahia",
        "SE" or "AL" => "America/Maceio",
        "PE" => "America/Recife",
        _ => "America/Fortaleza",
    };

    private static PriceComponent ToComponent(SiteTariffComponent component) => new(
        component.Type switch
        {
            SiteTariffDimension.Energy => TariffDimension.Energy,
            SiteTariffDimension.Time => TariffDimension.Time,
            _ => TariffDimension.Flat,
        },
        component.PriceMicros,
        StepSize: 1);
}

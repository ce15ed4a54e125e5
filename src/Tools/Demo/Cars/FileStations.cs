using System.Collections.Immutable;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>Makes what the planner needs of the stations of files.</summary>
public sealed class FileStations
{
    /// <summary>How far ahead hours and planned states are looked up: no journey lasts as long.
    /// </summary>
    private static readonly TimeSpan s_ahead = TimeSpan.FromDays(30);

    private readonly StationList _list;
    private readonly OcpiTariff? _usual;
    private readonly TimeWindow _time;
    private readonly Dictionary<EvseId, (StationSite Site, StationEvse Evse)> _evses = [];
    private readonly Dictionary<EvseId, IReadOnlyList<TimeWindow>> _busy = [];

    private FileStations(StationList list, OcpiTariff? usual, Timestamp departure)
    {
        (_list, _usual) = (list, usual);
        _time = new TimeWindow(departure, departure.Plus(s_ahead));
    }

    /// <summary>Reads a folder with locations.json and tariffs.json, or a file of locations.
    /// </summary>
    /// <param name="roads">Where the sites stand.</param>
    /// <param name="path">The folder or file.</param>
    /// <param name="pricePerKwh">Of plugs without a price list; null leaves them out.</param>
    /// <param name="departure">When the journey begins.</param>
    public static OfflineWorld Read(
        RoadGraph roads, string path, decimal? pricePerKwh, Timestamp departure)
    {
        StationList list = StationList.Read(path);

        ImmutableArray<Currency> currencies = [.. list.Prices.CountBy(each => each.Tariff.Currency)
            .OrderByDescending(each => each.Value).Select(each => each.Key)];
        Currency currency = currencies.FirstOrDefault(Currency.Brl);
        FileStations stations = new(
            list, pricePerKwh is { } price ? Usual(currency, price) : null, departure);
        RoadAccess?[] ways = new RoadAccess?[list.Sites.Count];

        // Neighbors read the same pages of a large map.
        Parallel.ForEach(
            HilbertCurve.Order(ways.Length, i => list.Sites[i].At),
            i => ways[i] = RoadSnap.Attach(roads, list.Sites[i].At, PositionRole.Charger));
        ImmutableArray<ChargingSite> sites = [.. list.Sites
            .Select((each, i) => stations.SiteOf(each, ways[i], roads)).OfType<ChargingSite>()];
        return new OfflineWorld(
            roads, sites, (_, _, _) => new Money(0, currency), currency, list.LeftOut)
        {
            Currencies = currencies,
            Outlook = stations.OutlookOf,
            Busy = stations.Busy,
            PriceAtPlug = stations.Price,
            ZoneOf = id => stations._evses[id].Site.Hours.Zone,
        };
    }

    private static OcpiTariff Usual(Currency currency, decimal pricePerKwh) => new(
        currency,
        TaxIncluded.Yes,
        [new OcpiElement(
            [new OcpiPrice(PriceDimension.Energy, (long)(pricePerKwh * 1_000_000), null, 1)])],
        null,
        null,
        LocalClock.Version);

    private ChargingSite? SiteOf(StationSite site, RoadAccess? way, RoadGraph roads)
    {
        if (way is null)
        {
            _list.Count(OfflineWorld.WhyUnreachable(roads, site.At));
            return null;
        }

        List<PlannerEvse> evses = [];
        foreach (StationEvse evse in site.Evses)
        {
            ImmutableArray<PlannerConnector> plugs =
            [
                .. evse.Plugs.Where(each => _usual is not null || !each.Prices.IsEmpty)
                    .Select((each, i) => each.Plug with { Tariff = NameOf(evse, each) }),
            ];
            string? wrong = plugs.IsEmpty ? "EVSE: no price is known"
                : plugs.Length > RoutingLimits.ConnectorsPerEvseMax
                    ? $"EVSE: more than {RoutingLimits.ConnectorsPerEvseMax} connectors"
                : evses.Count == RoutingLimits.EvsesPerSiteMax
                    ? $"EVSE: more than {RoutingLimits.EvsesPerSiteMax} at one location"
                : null;
            if (wrong is not null)
            {
                _list.Count(wrong);
                continue;
            }

            _evses[evse.Id] = (site, evse);
            evses.Add(new PlannerEvse(evse.Id, plugs[0].Tariff!.Value, plugs));
        }

        return evses.Count == 0 ? null : new ChargingSite(
            site.Id, site.Name ?? site.Id.Name, way.Place, site.At, [.. evses])
        {
            Access = way,
        };
    }

    /// <summary>
    /// What tells plugs apart that differ in price alone: the first of the lists that they follow.
    /// </summary>
    private static TariffId NameOf(StationEvse evse, StationPlug plug) =>
        plug.Prices.IsEmpty ? new TariffId(evse.Id.Company, "usual") : plug.Prices[0].Id;

    private IReadOnlyList<TimeWindow> Busy(EvseId id)
    {
        if (!_busy.TryGetValue(id, out IReadOnlyList<TimeWindow>? busy))
        {
            (StationSite site, StationEvse evse) = _evses[id];
            busy = [.. site.Hours.Closed(_time), .. evse.States.Unusable(_time)];
            _busy.Add(id, busy);
        }

        return busy;
    }

    private Outlook OutlookOf(EvseId id)
    {
        EvseStates states = _evses[id].Evse.States;
        return states.Unusable(_time).Any(each => each == _time) ? Outlook.Unusable
            : states.Now is "UNKNOWN" or "BLOCKED" ? Outlook.Unknown
            : Outlook.Good;
    }

    private Money? Price(EvseId id, PlannerConnector plug, long energyWh, TimeWindow charging)
    {
        (StationSite site, StationEvse evse) = _evses[id];
        StationPlug at = evse.Plugs.First(each =>
            each.Plug == plug with { Tariff = null } && NameOf(evse, each) == plug.Tariff);
        return (at.PriceAt(charging.From)?.Tariff ?? _usual) is { } tariff
            && PriceGaps.List(tariff, site.Hours.Zone, charging) is []
            ? OcpiPricing.Price(
                tariff,
                new PricedSession(
                    [new ChargingPeriod(charging, Activity.Charging, energyWh)],
                    false,
                    site.Hours.Zone)).AfterTaxes
            : null;
    }
}

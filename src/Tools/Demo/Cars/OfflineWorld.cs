using System.Collections.Immutable;
using Tomada.Import.Osm;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>Roads, sites and prices out of files: nothing of it is live.</summary>
/// <param name="Roads">The roads.</param>
/// <param name="Sites">The sites, at places of the roads.</param>
/// <param name="Price">What a stop would cost.</param>
/// <param name="Currency">Of most prices.</param>
/// <param name="LeftOut">What was left out, and how often each reason was.</param>
public sealed record OfflineWorld(
    RoadGraph Roads,
    ImmutableArray<ChargingSite> Sites,
    PriceEstimate Price,
    Currency Currency,
    IReadOnlyDictionary<string, int> LeftOut)
{
    /// <summary>The currencies of all prices, the most common first.</summary>
    public ImmutableArray<Currency> Currencies { get; init; } = [Currency];

    /// <summary>What is known of an EVSE; the demo's all work.</summary>
    public Func<EvseId, Outlook> Outlook { get; init; } = _ => Routing.Outlook.Good;

    /// <summary>The time zone of an EVSE's location.</summary>
    public Func<EvseId, string?>? ZoneOf { get; init; }

    /// <summary>When an EVSE cannot be used; the demo's always can.</summary>
    public BusyWindows Busy { get; init; } = _ => [];

    /// <summary>What a stop costs where plugs of one EVSE differ in price; null: as Price says.
    /// </summary>
    public PlugPriceEstimate? PriceAtPlug { get; init; }

    /// <summary>The roads of a sealed file, or the demo's.</summary>
    public static RoadGraph ReadRoads(FileInfo? file) =>
        file is null ? RegionData.BuildRoads() : MappedRoads.Open(file.ToString());

    /// <summary>The demo's sites and tariffs.</summary>
    public static OfflineWorld OfDemo(RoadGraph roads)
    {
        DemoData demo = DemoData.Load();
        Dictionary<TariffId, Tariff> tariffs = demo.Sites.Tariffs
            .Select(each => each.Id.Company).Distinct().SelectMany(demo.TariffsOf)
            .ToDictionary(each => each.Id, each => each.Tariff);
        Dictionary<EvseId, Tariff> prices = demo.Sites.Sites.SelectMany(site => site.Evses)
            .ToDictionary(evse => evse.Id, evse => tariffs[evse.Tariff]);
        SortedDictionary<string, int> leftOut = new(StringComparer.Ordinal);
        List<ChargingSite> sites = [];
        foreach (ChargingSite site in demo.Sites.Sites)
        {
            if (RoadSnap.Attach(roads, site.At, PositionRole.Charger) is { } way)
            {
                sites.Add(site with { Place = way.Place, Access = way });
            }
            else
            {
                string why = WhyUnreachable(roads, site.At);
                leftOut[why] = leftOut.GetValueOrDefault(why) + 1;
            }
        }

        return new OfflineWorld(
            roads,
            [.. sites],
            (evse, wh, window) => TariffEngine.Price(prices[evse], window, wh).Total,
            Currency.Brl,
            leftOut)
        {
            ZoneOf = id => demo.LocationOf(
                demo.Sites.Sites.First(site => site.Evses.Any(evse => evse.Id == id))).TimeZone,
        };
    }

    /// <summary>What the planner sees: no reservations are known.</summary>
    public PlannerView View() => new(Busy, Price) { Outlook = Outlook, PriceAtPlug = PriceAtPlug };

    internal static string WhyUnreachable(RoadGraph roads, GeoPoint at) =>
        RoadSnap.Attach(roads, at, PositionRole.Destination) is null
            ? "location: more than 60 km from every place of the roads"
            : $"location: more than {RoutingLimits.SiteOffRoadMaxM} m from every road";
}

using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Import.Ocpi;

/// <summary>A plug and what charging at it costs.</summary>
/// <param name="Plug">What it is.</param>
/// <param name="Prices">Its price lists, each for its time; empty: nobody says.</param>
public sealed record StationPlug(PlannerConnector Plug, ImmutableArray<PriceList> Prices)
{
    /// <summary>What holds at a time; one for contracts alone goes before one for everybody.
    /// </summary>
    public PriceList? PriceAt(Timestamp time) => Prices
        .Where(each => each.HoldsAt(time)).MaxBy(each => each.Type is not null);
}

/// <summary>An EVSE as a file says it.</summary>
public sealed record StationEvse(
    EvseId Id, ImmutableArray<StationPlug> Plugs, EvseStates States);

/// <summary>A location as a file says it.</summary>
public sealed record StationSite(
    LocationId Id,
    string? Name,
    string? Address,
    string? City,
    GeoPoint At,
    SiteHours Hours,
    ImmutableArray<StationEvse> Evses);

/// <summary>
/// The stations and price lists of files, as 'plan' and 'company publish' use them. They pass the
/// rules of the import first, so a file means the same to every command.
/// </summary>
public sealed class StationList
{
    public const string LocationsFile = "locations.json";
    public const string TariffsFile = "tariffs.json";

    private readonly SortedDictionary<string, int> _leftOut = new(StringComparer.Ordinal);
    private readonly Dictionary<(CompanyId Company, string Id), PriceList> _prices = [];
    private readonly HashSet<TariffId> _priceNames = [];
    private readonly HashSet<LocationId> _siteNames = [];
    private readonly HashSet<EvseId> _evseNames = [];

    private StationList()
    {
    }

    /// <summary>What was left out, and how often each reason was.</summary>
    public IReadOnlyDictionary<string, int> LeftOut => _leftOut;

    /// <summary>Every price list that can be told before a charge.</summary>
    public IEnumerable<PriceList> Prices => _prices.Values;

    public List<StationSite> Sites { get; } = [];

    /// <summary>Reads a folder with both files, or a file of locations.</summary>
    /// <param name="path">The folder or file; prices are in it or in tariffs.json beside.</param>
    /// <param name="company">Whose records alone are taken; null: everybody's.</param>
    /// <exception cref="UserException">A file cannot be read.</exception>
    public static StationList Read(string path, CompanyId? company = null)
    {
        string locations = Directory.Exists(path) ? Path.Combine(path, LocationsFile) : path;
        string tariffs = Path.Combine(
            Path.GetDirectoryName(Path.GetFullPath(locations))!, TariffsFile);
        OcpiImport import = new(party: company);
        if (File.Exists(tariffs))
        {
            import.Add(OcpiFeed.ReadFile(tariffs));
        }

        import.Add(OcpiFeed.ReadFile(locations));
        StationList list = new();
        (JsonArray sites, JsonArray prices) = import.Finish();
        foreach ((string reason, long count) in import.Report.LeftOut)
        {
            list._leftOut[reason] = (int)count;
        }

        foreach (JsonNode? each in prices)
        {
            list.AddPrices(each!.AsObject(), import, company);
        }

        foreach (JsonNode? each in sites)
        {
            list.AddSite(each!.AsObject(), company);
        }

        return list;
    }

    public void Count(string reason) => _leftOut[reason] = _leftOut.GetValueOrDefault(reason) + 1;

    /// <summary>Ids here have fewer signs than OCPI's: others become hyphens.</summary>
    public static string? NameOf(string? id)
    {
        string name = new([.. (id ?? "").ToLowerInvariant().Take(IdRules.NameMax)
            .Select(each => char.IsAsciiLetterOrDigit(each) ? each : '-')]);
        return IdRules.IsName(name) ? name : null;
    }

    private static CompanyId CompanyOf(JsonObject record) => CompanyId.Parse(
        $"{record.Text("country_code")}-{record.Text("party_id")}".ToLowerInvariant());

    private void AddPrices(JsonObject tariff, OcpiImport import, CompanyId? only)
    {
        CompanyId company = CompanyOf(tariff);
        string id = tariff.Text("id")!;
        OcpiTariff prices = import.PricesOf(tariff);
        string? wrong = only is not null && company != only ? "tariff: another company's"
            : NameOf(id) is null ? "tariff: its id has none of the signs of ids here"
            : prices.Elements.Any(each => each.Restrictions is { NeedsCurrent: true })
                ? "tariff: it depends on the current, which nobody knows before the charge"
            : !_priceNames.Add(new TariffId(company, NameOf(id)!))
                ? "tariff: another one has its id, but for signs that ids here do not have"
            : null;
        if (wrong is not null)
        {
            Count(wrong);
            return;
        }

        _prices[(company, id.ToUpperInvariant())] =
            PriceList.Of(tariff, new TariffId(company, NameOf(id)!), prices);
    }

    private void AddSite(JsonObject location, CompanyId? only)
    {
        CompanyId company = CompanyOf(location);
        string? name = NameOf(location.Text("id"));
        string? wrong = only is not null && company != only ? "location: another company's"
            : name is null ? "location: its id has none of the signs of ids here"
            : !_siteNames.Add(new LocationId(company, name))
                ? "location: another one has its id, but for signs that ids here do not have"
            : null;
        if (wrong is not null)
        {
            Count(wrong);
            return;
        }

        Sites.Add(new StationSite(
            new LocationId(company, name!),
            location.Text("name"),
            location.Text("address"),
            location.Text("city"),
            OcpiImport.PointOf(location),
            SiteHours.Of(location),
            [
                .. location["evses"]!.AsArray().Select(each => ReadEvse(each!.AsObject(), company))
                    .OfType<StationEvse>(),
            ]));
    }

    private StationEvse? ReadEvse(JsonObject evse, CompanyId company)
    {
        string? name = NameOf(evse.Text("uid"));
        ImmutableArray<StationPlug> plugs =
        [
            .. evse["connectors"]!.AsArray().Select(each => ReadPlug(each!.AsObject(), company))
                .OfType<StationPlug>(),
        ];
        string? wrong = name is null ? "EVSE: its uid has none of the signs of ids here"
            : plugs.IsEmpty ? "EVSE: no plug that a car here has"
            : !_evseNames.Add(new EvseId(company, name))
                ? "EVSE: another one has its uid, but for signs that ids here do not have"
            : null;
        if (wrong is not null)
        {
            Count(wrong);
            return null;
        }

        return new StationEvse(new EvseId(company, name!), plugs, EvseStates.Of(evse));
    }

    private StationPlug? ReadPlug(JsonObject connector, CompanyId company)
    {
        PowerType type = connector.Text("power_type") switch
        {
            "DC" => PowerType.Dc,
            "AC_3_PHASE" => PowerType.Ac3Phase,
            _ => PowerType.Ac1Phase,
        };
        string? named = connector.Text("standard");
        ConnectorStandard standard = Enum.GetValues<ConnectorStandard>()
            .FirstOrDefault(each => ConnectorStandards.OcpiName(each) == named);
        decimal power = connector.Number("max_electric_power") ?? 0;
        if (standard == default || power > RoutingLimits.PowerMaxW)
        {
            Count("connector: no plug that a car here has");
            return null;
        }

        return new StationPlug(
            new PlannerConnector(standard, type, (int)power), PricesOf(connector, company));
    }

    private ImmutableArray<PriceList> PricesOf(JsonObject connector, CompanyId company)
    {
        List<PriceList> all = [];
        foreach (JsonNode? each in connector["tariff_ids"] as JsonArray ?? [])
        {
            string id = each?.ToString().Trim().ToUpperInvariant() ?? "";
            if (!_prices.TryGetValue((company, id), out PriceList? found))
            {
                Count("connector: a price list that it names is not there");
            }
            else if (!found.IsForRoaming)
            {
                Count($"connector: a price list for other drivers ({found.Type})");
            }
            else if (all.Exists(found.Disputes))
            {
                Count("connector: two price lists hold at once, so its price is not known");
                return [];
            }
            else
            {
                all.Add(found);
            }
        }

        return [.. all];
    }
}

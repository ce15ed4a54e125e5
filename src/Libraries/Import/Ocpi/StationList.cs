using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Import.Ocpi;

/// <summary>A connector and its tariffs.</summary>
/// <param name="Number">Its number within the EVSE.</param>
/// <param name="Plug">The connector.</param>
/// <param name="Prices">Its tariffs, each with a validity period; empty if it has none.</param>
public sealed record StationPlug(
    int Number, PlannerConnector Plug, ImmutableArray<PriceList> Prices)
{
    /// <summary>
    /// Returns the tariff valid at a time, preferring REGULAR to one without a type.
    /// </summary>
    public PriceList? PriceAt(Timestamp time) => Prices
        .Where(each => each.HoldsAt(time)).MaxBy(each => each.Type is not null);
}

/// <summary>An EVSE read from a file. The label is the text that is printed on it.</summary>
public sealed record StationEvse(
    EvseId Id, ImmutableArray<StationPlug> Plugs, EvseStates States, string? Label)
{
    public string? OfficialId { get; init; }
}

/// <summary>A location read from a file.</summary>
public sealed record StationSite(
    LocationId Id,
    string? Name,
    string? Address,
    string? City,
    GeoPoint At,
    SiteHours Hours,
    ImmutableArray<StationEvse> Evses)
{
    public string? Postcode { get; init; }

    public string? Owner { get; init; }
}

/// <summary>
/// The locations and tariffs of a station folder, for 'plan' and 'company publish'. They pass
/// through the import rules first, so every command reads a file the same way.
/// </summary>
public sealed class StationList
{
    public const string LocationsFile = "locations.json";
    public const string TariffsFile = "tariffs.json";

    private const string OtherCompany = "belongs to another company";
    private const string InvalidId = "ID cannot be converted to a Tomada ID";
    private const string DuplicateId = "duplicate ID after conversion to a Tomada ID";

    private readonly SortedDictionary<string, int> _leftOut = new(StringComparer.Ordinal);
    private readonly Dictionary<(CompanyId Company, string Id), PriceList> _prices = [];
    private readonly HashSet<TariffId> _priceNames = [];
    private readonly HashSet<LocationId> _siteNames = [];
    private readonly HashSet<EvseId> _evseNames = [];
    private readonly SortedSet<CompanyId> _others = [];
    private readonly CompanyId? _adopter;

    private StationList(CompanyId? adopter) => _adopter = adopter;

    /// <summary>The owners of records, other than the company that is read.</summary>
    public IReadOnlyCollection<CompanyId> OtherCompanies => _others;

    /// <summary>How many items were skipped, by reason.</summary>
    public IReadOnlyDictionary<string, int> LeftOut => _leftOut;

    /// <summary>The tariffs whose price can be computed before charging.</summary>
    public IEnumerable<PriceList> Prices => _prices.Values;

    public List<StationSite> Sites { get; } = [];

    /// <summary>Reads a folder with both files, or a file of locations.</summary>
    /// <param name="path">The folder or file. A tariffs.json next to it is also read.</param>
    /// <param name="company">The only company to read; null reads all.</param>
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
        return Of(import, company, adopts: false);
    }

    /// <summary>Finishes an import and reads its records.</summary>
    /// <param name="import">The import, with all its feeds.</param>
    /// <param name="company">The only company to read; null reads all.</param>
    /// <param name="adopts">Whether the records of other companies become that company's.</param>
    public static StationList Of(OcpiImport import, CompanyId? company, bool adopts) =>
        Of(import, import.Finish(), company, adopts);

    /// <summary>Reads the records that a finished import returned.</summary>
    public static StationList Of(
        OcpiImport import, (JsonArray Locations, JsonArray Tariffs) records, CompanyId? company,
        bool adopts)
    {
        StationList list = new(adopts ? company : null);
        (JsonArray sites, JsonArray prices) = records;
        foreach ((string reason, long count, _) in import.Report.LeftOut)
        {
            list._leftOut[reason] = (int)count;
        }

        foreach (JsonNode? each in prices)
        {
            list.AddPrices(each!.AsObject(), import, company);
        }

        foreach (JsonNode? each in sites)
        {
            // Reading expands a record in memory, and only the copy can be freed at once.
            list.AddSite(each!.DeepClone().AsObject(), company);
        }

        return list;
    }

    public void Count(string reason) => _leftOut[reason] = _leftOut.GetValueOrDefault(reason) + 1;

    /// <summary>
    /// Converts an OCPI ID to a Tomada name, replacing other characters with hyphens.
    /// </summary>
    public static string? NameOf(string? id)
    {
        string name = new([.. (id ?? "").ToLowerInvariant().Take(IdRules.NameMax)
            .Select(each => char.IsAsciiLetterOrDigit(each) ? each : '-')]);
        return IdRules.IsName(name) ? name : null;
    }

    private CompanyId CompanyOf(JsonObject record, CompanyId? only)
    {
        CompanyId owner = CompanyId.Parse(
            $"{record.Text("country_code")}-{record.Text("party_id")}".ToLowerInvariant());
        if (owner != only)
        {
            _others.Add(owner);
        }

        return _adopter ?? owner;
    }

    private void AddPrices(JsonObject tariff, OcpiImport import, CompanyId? only)
    {
        CompanyId company = CompanyOf(tariff, only);
        string id = tariff.Text("id")!;
        OcpiTariff prices = import.PricesOf(tariff);
        if (WhyNotTariff(company, NameOf(id), prices, only) is { } reason)
        {
            Count($"tariff: {reason}");
            return;
        }

        _prices[(company, id.ToUpperInvariant())] =
            PriceList.Of(tariff, new TariffId(company, NameOf(id)!), prices);
    }

    private void AddSite(JsonObject location, CompanyId? only)
    {
        CompanyId company = CompanyOf(location, only);
        string? name = NameOf(location.Text("id"));
        if (WhyNotSite(company, name, only) is { } reason)
        {
            Count($"location: {reason}");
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
            ])
        {
            Postcode = location.Text("postal_code"),
            Owner = (location["owner"] as JsonObject)?.Text("name"),
        });
    }

    private StationEvse? ReadEvse(JsonObject evse, CompanyId company)
    {
        string? name = NameOf(evse.Text("uid"));
        JsonObject[] connectors = [.. evse["connectors"]!.AsArray().OfType<JsonObject>()];
        ImmutableArray<StationPlug> plugs =
        [
            .. connectors.Zip(NumbersOf(connectors), (each, at) => ReadPlug(each, at, company))
                .OfType<StationPlug>().OrderBy(each => each.Number),
        ];
        if (WhyNotEvse(company, name, plugs.Length) is { } reason)
        {
            Count($"EVSE: {reason}");
            return null;
        }

        string? label = evse.Text("physical_reference");
        return new StationEvse(
            new EvseId(company, name!), plugs, EvseStates.Of(evse),
            string.IsNullOrWhiteSpace(label) ? evse.Text("evse_id") : label)
        {
            OfficialId = evse.Text("evse_id"),
        };
    }

    /// <summary>Returns the ids if they are all valid numbers, and otherwise the positions.
    /// </summary>
    private static IEnumerable<int> NumbersOf(JsonObject[] connectors)
    {
        int[] ids =
        [
            .. connectors.Select(each => int.TryParse(
                each.Text("id"), CultureInfo.InvariantCulture, out int id) ? id : 0),
        ];
        return ids.All(id => id is >= 1 and <= LedgerLimits.ConnectorsMax)
            && ids.Distinct().Count() == ids.Length
                ? ids
                : Enumerable.Range(1, ids.Length);
    }

    private string? WhyNotTariff(
        CompanyId company, string? name, OcpiTariff prices, CompanyId? only)
    {
        if (only is not null && company != only)
        {
            return OtherCompany;
        }

        if (name is null)
        {
            return InvalidId;
        }

        if (prices.Elements.Any(each => each.Restrictions is { NeedsCurrent: true }))
        {
            return "depends on the current, which is unknown before charging";
        }

        return _priceNames.Add(new TariffId(company, name)) ? null : DuplicateId;
    }

    private string? WhyNotSite(CompanyId company, string? name, CompanyId? only)
    {
        if (only is not null && company != only)
        {
            return OtherCompany;
        }

        if (name is null)
        {
            return InvalidId;
        }

        return _siteNames.Add(new LocationId(company, name)) ? null : DuplicateId;
    }

    private string? WhyNotEvse(CompanyId company, string? name, int connectors)
    {
        if (name is null)
        {
            return InvalidId;
        }

        if (connectors == 0)
        {
            return "no supported connector";
        }

        return _evseNames.Add(new EvseId(company, name)) ? null : DuplicateId;
    }

    private StationPlug? ReadPlug(JsonObject connector, int number, CompanyId company)
    {
        decimal power = connector.Number("max_electric_power") ?? 0;
        if (power > RoutingLimits.PowerMaxW)
        {
            Count("connector: more than 1.5 MW");
            return null;
        }

        string name = connector.Text("standard")!;
        PlannerConnector plug = new(
            name == ConnectorNormalizer.Nacs
                ? ConnectorStandard.SaeJ3400
                : ConnectorStandards.Find(name)!.Value,
            ConnectorStandards.ParsePowerType(connector.Text("power_type")!),
            (int)power);
        return new StationPlug(number, plug, PricesOf(connector, company));
    }

    private ImmutableArray<PriceList> PricesOf(JsonObject connector, CompanyId company)
    {
        List<PriceList> all = [];
        foreach (JsonNode? each in connector["tariff_ids"] as JsonArray ?? [])
        {
            string id = each?.ToString().Trim().ToUpperInvariant() ?? "";
            if (!_prices.TryGetValue((company, id), out PriceList? found))
            {
                Count("connector: refers to a missing tariff");
            }
            else if (!found.IsForRoaming)
            {
                Count($"connector: tariff of type {found.Type} is not for roaming");
            }
            else if (all.Exists(found.Disputes))
            {
                Count("connector: no price, because two tariffs are valid at the same time");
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

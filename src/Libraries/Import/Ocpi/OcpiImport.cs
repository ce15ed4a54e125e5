using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Import.Ocpi;

/// <summary>Converts a record of another format to an OCPI Location; null if rejected.</summary>
public delegate JsonObject? Translation(
    JsonObject record, RecordLog log, out string? refusal);

/// <summary>
/// Converts the locations and tariffs of feeds to OCPI 2.2.1. Each record is accepted, corrected or
/// rejected, and the report counts every case.
/// </summary>
/// <param name="party">The owner of records that name none.</param>
/// <param name="translate">Converts each record of a feed that is not OCPI.</param>
public sealed class OcpiImport(CompanyId? party, Translation? translate = null)
{
    private readonly ImportReport _report = new("records");
    private readonly Dictionary<string, JsonObject> _locations = new(StringComparer.Ordinal);
    private readonly Dictionary<string, JsonObject> _tariffs = new(StringComparer.Ordinal);

    private readonly Dictionary<JsonObject, OcpiTariff> _prices = [];
    private readonly Dictionary<JsonObject, (int Evses, int Connectors)> _plugs = [];
    private bool _lacksZone;

    /// <summary>What was read, corrected and refused so far.</summary>
    public ImportReport Report => _report;

    /// <summary>The most characters in a location's ID. The default is OCPI 2.2.1's.</summary>
    public int LocationIdMax { get; init; } = 36;

    /// <summary>Adds the records of a feed.</summary>
    public void Add(OcpiFeed feed)
    {
        LocationNormalizer locations = new(party, feed.Time, LocationIdMax);
        foreach (FeedWarning warning in feed.Warnings)
        {
            _report.Warn(warning);
        }

        foreach (JsonNode? record in feed.Records)
        {
            // Reading a node expands it in memory. Work on a copy so that the feed stays small.
            JsonNode? each = record?.DeepClone();
            _report.Read++;
            string name = string.Create(
                CultureInfo.InvariantCulture, $"record {_report.Read}");
            if (!JsonFields.IsWellFormed(each))
            {
                _report.Refuse("record: duplicate field or invalid string", name);
                continue;
            }

            switch (each)
            {
                case JsonObject other when translate is not null:
                    AddOther(locations, other, name);
                    break;
                case JsonObject tariff when IsTariff(tariff):
                    AddTariff(tariff, name);
                    break;
                case JsonObject location:
                    AddLocation(locations, location, name);
                    break;
                default:
                    _report.Refuse("record: not a JSON object", name);
                    break;
            }
        }
    }

    /// <summary>Returns the accepted records. Call it once.</summary>
    public (JsonArray Locations, JsonArray Tariffs) Finish()
    {
        if (_lacksZone)
        {
            FindZones();
        }

        JsonArray locations = [.. Sorted(_locations)];
        JsonArray tariffs = [.. Sorted(_tariffs)];
        _report.Written = locations.Count + tariffs.Count;
        _report.Result("locations", locations.Count);
        _report.Result("EVSEs", _locations.Values.Sum(each => _plugs[each].Evses));
        _report.Result("connectors", _locations.Values.Sum(each => _plugs[each].Connectors));
        _report.Result("tariffs", tariffs.Count);
        return (locations, tariffs);
    }

    /// <summary>Returns the prices of an accepted tariff.</summary>
    public OcpiTariff PricesOf(JsonObject tariff) => _prices[tariff];

    private static IEnumerable<JsonNode> Sorted(Dictionary<string, JsonObject> records) =>
        records.OrderBy(each => each.Key, StringComparer.Ordinal).Select(each => each.Value);

    private void AddOther(LocationNormalizer normalizer, JsonObject other, string name)
    {
        JsonObject? location = translate!(other, new RecordLog(_report, name), out string? refusal);
        if (location is not null)
        {
            AddLocation(normalizer, location, name);
        }
        else
        {
            _report.Refuse($"location: {refusal}", name);
        }
    }

    private void AddLocation(LocationNormalizer normalizer, JsonObject location, string name)
    {
        if (location.Text("id") is { } id)
        {
            name += $" ({id})";
        }

        normalizer.Normalize(location, new RecordLog(_report, name), out string? refusal);
        if (refusal is not null)
        {
            _report.Refuse($"location: {refusal}", name);
            return;
        }

        // Unexpanded JSON needs a tenth of the memory, and a feed can have a million connectors.
        JsonObject small =
            JsonNode.Parse(Encoding.UTF8.GetBytes(location.ToJsonString()))!.AsObject();
        JsonArray evses = location["evses"]!.AsArray();
        _plugs[small] = (evses.Count, evses.Sum(evse => evse!["connectors"]!.AsArray().Count));
        _lacksZone |= location["time_zone"] is null;
        Keep(_locations, KeyOf(location), small, name);
    }

    /// <summary>Checks whether a record is a tariff. Only tariffs have elements.</summary>
    public static bool IsTariff(JsonObject record) => record.Any(
        field => field.Key.Equals("elements", StringComparison.OrdinalIgnoreCase));

    private void AddTariff(JsonObject tariff, string name)
    {
        RecordLog log = new(_report, name);
        OcpiShape.Tariff.Tidy(tariff, log);
        string? id = tariff.Text("id")?.Trim();
        string code = $"{tariff.Text("country_code")}-{tariff.Text("party_id")}".ToLowerInvariant();
        if (!CompanyId.TryParse(code, out _) && party is { } known)
        {
            tariff["country_code"] = known.Value[..2].ToUpperInvariant();
            tariff["party_id"] = known.Value[3..].ToUpperInvariant();
            _report.Correct("tariff: country_code and party_id taken from --party", name);
            code = known.Value;
        }

        OcpiTariff? read = TariffNormalizer.Normalize(tariff, log, out string? why);
        if (string.IsNullOrEmpty(id))
        {
            _report.Refuse("tariff: no id", name);
            return;
        }

        if (!CompanyId.TryParse(code, out _))
        {
            _report.Refuse(
                "tariff: no valid country_code and party_id; pass --party", $"{name} ({id})");
            return;
        }

        if (why is not null || read is null)
        {
            _report.Refuse("tariff: cannot be priced exactly", $"{name} ({id}): {why}");
            return;
        }

        _prices[tariff] = read;
        Keep(_tariffs, KeyOf(tariff), tariff, $"{name} ({id})");
    }

    /// <summary>OCPI compares IDs case-insensitively.</summary>
    private static string KeyOf(JsonObject record) =>
        $"{record.Text("country_code")} {record.Text("party_id")} {record.Text("id")}"
            .ToUpperInvariant();

    /// <summary>
    /// Stores a record. Of two with the same ID, the newer wins, or else the first.
    /// </summary>
    private void Keep(
        Dictionary<string, JsonObject> kept, string key, JsonObject record, string name)
    {
        bool isKnown = kept.TryGetValue(key, out JsonObject? held);
        if (isKnown)
        {
            _report.Refuse("record: duplicate id; the newest is kept", name);
        }

        if (!isKnown || string.CompareOrdinal(
            record.Text("last_updated"), held!.Text("last_updated")) > 0)
        {
            kept[key] = record;
        }
    }

    /// <summary>
    /// Gives each location without a time zone that of its position. The nearest location in its
    /// country decides between the zones that are possible there, because their borders are coarse.
    /// </summary>
    private void FindZones()
    {
        ILookup<string?, JsonObject> known = _locations.Values
            .Where(each => each["time_zone"] is not null).ToLookup(each => each.Text("country"));
        foreach ((string key, JsonObject location) in _locations
            .Where(each => each.Value["time_zone"] is null).ToList())
        {
            string name = location.Text("id")!;
            string? country = location.Text("country");
            string? zone = TimeZones.Of(Countries.Two(country), PointOf(location));
            if (known[country].MinBy(each => Distance(each, location)) is { } nearest
                && (zone is null || TimeZones.Fits(nearest.Text("time_zone")!, PointOf(location))))
            {
                location["time_zone"] = nearest.Text("time_zone");
                _report.Correct(
                    "location: time zone taken from the nearest location", name);
            }
            else if (zone is not null)
            {
                location["time_zone"] = zone;
                _report.Correct(
                    "location: time zone set to the country's nearest zone", name);
            }
            else
            {
                _locations.Remove(key);
                _report.Refuse("location: no valid time zone, and none can be inferred", name);
            }
        }
    }

    private static double Distance(JsonObject one, JsonObject other) =>
        PointOf(one).DistanceM(PointOf(other));

    public static GeoPoint PointOf(JsonObject location)
    {
        JsonObject at = location["coordinates"]!.AsObject();
        return new GeoPoint(
            (int)(at.Number("latitude")!.Value * 1_000_000),
            (int)(at.Number("longitude")!.Value * 1_000_000));
    }
}

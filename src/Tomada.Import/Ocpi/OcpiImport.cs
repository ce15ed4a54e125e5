using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Import.Ocpi;

/// <summary>Says a record of another form in the words of OCPI; null with a refusal.</summary>
public delegate JsonObject? Translation(
    JsonObject record, Mending mending, out string? refusal);

/// <summary>
/// Locations and tariffs of feeds as OCPI 2.2.1: each record is taken, corrected by a stated rule,
/// or refused with a reason, and all is counted.
/// </summary>
/// <param name="party">Whose records these are when they do not say it.</param>
/// <param name="translate">Of feeds that are not OCPI's: makes a Location of each record.</param>
public sealed class OcpiImport(CompanyId? party, Translation? translate = null)
{
    private readonly ImportReport _report = new("records");
    private readonly Dictionary<string, JsonObject> _locations = new(StringComparer.Ordinal);
    private readonly Dictionary<string, JsonObject> _tariffs = new(StringComparer.Ordinal);

    private readonly Dictionary<JsonObject, OcpiTariff> _prices = [];
    private readonly Dictionary<JsonObject, (int Evses, int Connectors)> _plugs = [];

    /// <summary>What was read, corrected and refused so far.</summary>
    public ImportReport Report => _report;

    /// <summary>Takes a feed.</summary>
    public void Add(OcpiFeed feed)
    {
        LocationNormalizer locations = new(party, feed.Time);
        foreach (JsonNode? record in feed.Records)
        {
            // What is read of a node stays in memory with it: the copy goes, the feed stays small.
            JsonNode? each = record?.DeepClone();
            _report.Read++;
            string name = string.Create(
                CultureInfo.InvariantCulture, $"record {_report.Read}");
            if (!JsonFields.IsWellFormed(each))
            {
                _report.Refuse("it has a field twice, or a text that is none", name);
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
                    _report.Refuse("it is no object", name);
                    break;
            }
        }
    }

    /// <summary>Everything that was taken, ready to be written; call it once.</summary>
    public (JsonArray Locations, JsonArray Tariffs) Finish()
    {
        FindZones();
        JsonArray locations = [.. Sorted(_locations)];
        JsonArray tariffs = [.. Sorted(_tariffs)];
        _report.Written = locations.Count + tariffs.Count;
        _report.Result("locations", locations.Count);
        _report.Result("EVSEs", _locations.Values.Sum(each => _plugs[each].Evses));
        _report.Result("connectors", _locations.Values.Sum(each => _plugs[each].Connectors));
        _report.Result("tariffs", tariffs.Count);
        return (locations, tariffs);
    }

    /// <summary>What a tariff says that was taken.</summary>
    public OcpiTariff PricesOf(JsonObject tariff) => _prices[tariff];

    private static IEnumerable<JsonNode> Sorted(Dictionary<string, JsonObject> records) =>
        records.OrderBy(each => each.Key, StringComparer.Ordinal).Select(each => each.Value);

    private void AddOther(LocationNormalizer mender, JsonObject other, string name)
    {
        JsonObject? location = translate!(other, new Mending(_report, name), out string? refusal);
        if (location is not null)
        {
            AddLocation(mender, location, name);
        }
        else
        {
            _report.Refuse($"location: {refusal}", name);
        }
    }

    private void AddLocation(LocationNormalizer mender, JsonObject location, string name)
    {
        if (location.Text("id") is { } id)
        {
            name += $" ({id})";
        }

        mender.Mend(location, new Mending(_report, name), out string? refusal);
        if (refusal is not null)
        {
            _report.Refuse($"location: {refusal}", name);
            return;
        }

        // As text it takes a tenth of the memory; a feed may have a million connectors.
        JsonObject small =
            JsonNode.Parse(JsonSerializer.SerializeToUtf8Bytes<JsonNode>(location))!.AsObject();
        JsonArray evses = location["evses"]!.AsArray();
        _plugs[small] = (evses.Count, evses.Sum(evse => evse!["connectors"]!.AsArray().Count));
        Keep(_locations, small, name);
    }

    /// <summary>Whether a record is a price list: nothing else has elements.</summary>
    public static bool IsTariff(JsonObject record) => record.Any(
        field => field.Key.Equals("elements", StringComparison.OrdinalIgnoreCase));

    private void AddTariff(JsonObject tariff, string name)
    {
        Mending mending = new(_report, name);
        OcpiShape.Tariff.Tidy(tariff, mending);
        string? id = tariff.Text("id")?.Trim();
        string code = $"{tariff.Text("country_code")}-{tariff.Text("party_id")}".ToLowerInvariant();
        if (!CompanyId.TryParse(code, out _) && party is { } known)
        {
            tariff["country_code"] = known.Value[..2].ToUpperInvariant();
            tariff["party_id"] = known.Value[3..].ToUpperInvariant();
            _report.Correct("tariff: whose it is was taken from --party", name);
            code = known.Value;
        }

        OcpiTariff? read = TariffNormalizer.Mend(tariff, mending, out string? why);
        why = string.IsNullOrEmpty(id) ? "it has no id"
            : !CompanyId.TryParse(code, out _) ? "it does not say whose it is; --party says it"
            : why;
        if (why is not null || read is null)
        {
            _report.Refuse("tariff: it cannot be priced exactly", $"{name} ({id}): {why}");
            return;
        }

        _prices[tariff] = read;
        Keep(_tariffs, tariff, $"{name} ({id})");
    }

    /// <summary>Of two with one id the newer counts, or the first.</summary>
    private void Keep(Dictionary<string, JsonObject> kept, JsonObject record, string name)
    {
        // OCPI compares its ids without case.
        string key = $"{record.Text("country_code")} {record.Text("party_id")} {record.Text("id")}"
            .ToUpperInvariant();
        bool isKnown = kept.TryGetValue(key, out JsonObject? held);
        if (isKnown)
        {
            _report.Refuse("another record has the same id, and is newer or came first", name);
        }

        if (!isKnown || string.CompareOrdinal(
            record.Text("last_updated"), held!.Text("last_updated")) > 0)
        {
            kept[key] = record;
        }
    }

    /// <summary>
    /// A location without a zone gets that of the nearest one of its country that has one, else
    /// the country's nearest.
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
            if (known[country].MinBy(each => Distance(each, location)) is { } nearest)
            {
                location["time_zone"] = nearest.Text("time_zone");
                _report.Correct(
                    "location: a time zone that is none became that of the nearest location", name);
            }
            else if (TimeZones.Of(Countries.Two(country), PointOf(location)) is { } zone)
            {
                location["time_zone"] = zone;
                _report.Correct(
                    "location: a time zone that is none became the country's nearest", name);
            }
            else
            {
                _locations.Remove(key);
                _report.Refuse("location: its time zone is none, and no other one is near", name);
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

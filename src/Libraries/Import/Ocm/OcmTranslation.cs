using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Import.Ocpi;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Import.Ocm;

/// <summary>
/// Converts an OpenChargeMap point of interest to an OCPI Location, to which the OCPI import rules
/// then apply.
/// </summary>
/// <param name="party">The owner of all points; if null, see <see cref="PartyOf"/>.</param>
public sealed class OcmTranslation(CompanyId? party)
{
    private const string Digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";

    /// <summary>Returns a Location that is not normalized yet; null if it is rejected.</summary>
    /// <param name="poi">The point; changed in place.</param>
    /// <param name="log">Counts the corrections.</param>
    /// <param name="refusal">Why it is rejected; null if it is accepted.</param>
    public JsonObject? Translate(JsonObject poi, RecordLog log, out string? refusal)
    {
        OcmShape.Point.Tidy(poi, log);
        JsonObject address = Part(poi, "AddressInfo", OcmShape.Address, log);
        string? country =
            Part(address, "Country", OcmShape.Named, log).Text("ISOCode")?.ToUpperInvariant()
            ?? OcmCodes.Country(Reference(address, "CountryID", "Country"));
        JsonObject company = Part(poi, "OperatorInfo", OcmShape.Named, log);
        refusal = WhyNotPublic(poi, company, log)
            ?? (country is null ? "unknown country; request the data without compact=true" : null);
        if (refusal is not null)
        {
            return null;
        }

        JsonObject location = new()
        {
            ["country_code"] = party is null ? country : null,
            ["party_id"] = party is null ? PartyOf(poi) : null,
            ["id"] = $"ocm-{poi.Text("ID")}",
            ["publish"] = true,
            ["name"] = address.Text("Title"),
            ["address"] = Lines(address.Text("AddressLine1"), address.Text("AddressLine2")),
            ["city"] = address.Text("Town"),
            ["postal_code"] = address.Text("Postcode"),
            ["state"] = address.Text("StateOrProvince"),
            ["country"] = Countries.Three(country) ?? country,
            ["coordinates"] = Point(address),
            ["time_zone"] = TimeZones.Of(country, At(address)),
            ["last_updated"] = Time(poi, "DateLastStatusUpdate") ?? Time(poi, "DateCreated"),
            ["operator"] = company.Text("Title") is { } title
                ? new JsonObject { ["name"] = title }
                : null,
            ["evses"] = Evses(poi, log),
        };
        foreach ((string name, JsonNode? _) in location.Where(each => each.Value is null).ToArray())
        {
            location.Remove(name);
        }

        OcmShape.Point.CountIgnored(poi, log);
        OcmShape.Address.CountIgnored(address, log);
        return location;
    }

    private static string? WhyNotPublic(JsonObject poi, JsonObject company, RecordLog log)
    {
        if (poi.Text("ID") is null)
        {
            return "no ID";
        }

        if (Part(poi, "SubmissionStatus", OcmShape.Named, log).Flag("IsLive") == false
            || !OcmCodes.IsLive(Reference(poi, "SubmissionStatusTypeID", "SubmissionStatus")))
        {
            return "not published";
        }

        if (OcmCodes.IsPrivate(Reference(poi, "UsageTypeID", "UsageType")))
        {
            return "private access";
        }

        bool isIndividual = company.Flag("IsPrivateIndividual") == true
            || Reference(poi, "OperatorID", "OperatorInfo") == OcmCodes.PrivateOperator;
        return isIndividual ? "operated by a private person" : null;
    }

    /// <summary>
    /// Returns a nested object with corrected field names; empty if it is missing.
    /// </summary>
    private static JsonObject Part(
        JsonObject record, string name, RecordShape shape, RecordLog log)
    {
        JsonObject part = record[name] as JsonObject ?? [];
        shape.Tidy(part, log);
        return part;
    }

    /// <summary>
    /// Reads a reference ID. Compact responses have only the ID, and some exports only the object.
    /// </summary>
    private static decimal? Reference(JsonObject record, string number, string named) =>
        record.Number(number) ?? (record[named] as JsonObject)?.Number("ID");

    private static string? Lines(string? one, string? two) =>
        string.Join(", ", ((string?[])[one?.Trim(), two?.Trim()])
            .Where(each => !string.IsNullOrEmpty(each)).Distinct()) is { Length: > 0 } lines
            ? lines
            : null;

    /// <summary>
    /// Derives a party_id from the operator's ID, as three digits of base 36. Up to 12,959 it
    /// starts with a digit, unlike any known real party.
    /// </summary>
    private static string PartyOf(JsonObject poi)
    {
        decimal given = Reference(poi, "OperatorID", "OperatorInfo") ?? 0;
        int number = (int)Math.Clamp(given, 0, (36 * 36 * 36) - 1);
        return string.Concat(
            Digits[number / 36 / 36], Digits[number / 36 % 36], Digits[number % 36]);
    }

    private static JsonObject? Point(JsonObject address) =>
        address.Number("Latitude") is { } latitude && address.Number("Longitude") is { } longitude
            ? new JsonObject
            {
                ["latitude"] = Degrees(latitude),
                ["longitude"] = Degrees(longitude),
            }
            : null;

    private static string Degrees(decimal value) =>
        Math.Round(value, 6).ToString("0.000000", CultureInfo.InvariantCulture);

    private static GeoPoint At(JsonObject address) => new(
        Micro(address.Number("Latitude") ?? 0, 90), Micro(address.Number("Longitude") ?? 0, 180));

    private static int Micro(decimal degrees, int most) =>
        (int)(Math.Clamp(degrees, -most, most) * 1_000_000);

    /// <summary>Reads a timestamp, which exports wrap in an object.</summary>
    private static string? Time(JsonObject poi, string name) =>
        poi.Text(name) ?? (poi[name] as JsonObject)?.Text("$date");

    /// <summary>
    /// Creates one EVSE with one connector for each unit of a connection's quantity.
    /// </summary>
    private static JsonArray Evses(JsonObject poi, RecordLog log)
    {
        JsonArray evses = [];
        foreach (JsonObject connection in poi.Objects("Connections", log))
        {
            OcmShape.Connection.Tidy(connection, log);
            OcmShape.Connection.CountIgnored(connection, log);
            if (connection.Number("PowerKW") is > 0 and < 1)
            {
                log.Skip("connection skipped: less than 1 kW");
                continue;
            }

            decimal given = connection.Number("Quantity") ?? 1;
            int count = (int)Math.Clamp(given, 1, RoutingLimits.EvsesPerSiteMax);
            if (count != given)
            {
                log.Correct(
                    $"connection: quantity limited to 1 to {RoutingLimits.EvsesPerSiteMax}",
                    $"{given}");
            }

            string status = StatusOf(poi, connection);
            for (int i = 0; i < count; i++)
            {
                evses.Add((JsonNode)new JsonObject
                {
                    ["uid"] = string.Create(
                        CultureInfo.InvariantCulture, $"ocm-{poi.Text("ID")}-{evses.Count + 1}"),
                    ["status"] = status,
                    ["connectors"] = new JsonArray(Connector(connection, log)),
                });
            }
        }

        return evses;
    }

    /// <summary>
    /// Returns a connection's status. A station that is out of service overrides it, because its
    /// connections keep their last status.
    /// </summary>
    private static string StatusOf(JsonObject poi, JsonObject connection)
    {
        string station = OcmCodes.Status(Reference(poi, "StatusTypeID", "StatusType"));
        string plug = OcmCodes.Status(Reference(connection, "StatusTypeID", "StatusType"));
        return station is "INOPERATIVE" or "PLANNED" or "REMOVED" || plug == "UNKNOWN"
            ? station
            : plug;
    }

    private static JsonObject Connector(JsonObject connection, RecordLog log)
    {
        decimal? watts = connection.Number("PowerKW") * 1_000;
        bool hasPower = watts > 0
            || (connection.Number("Amps") > 0 && connection.Number("Voltage") > 0);
        if (!hasPower && OcmCodes.LeastW(Reference(connection, "LevelID", "Level")) is { } least)
        {
            log.Correct("connection: missing power set to the minimum of its level");
            watts = least;
        }

        int type = (int)(Reference(connection, "ConnectionTypeID", "ConnectionType") ?? 0);
        string? standard = OcmCodes.Standard(type);
        return new JsonObject
        {
            ["id"] = "1",
            ["standard"] = standard ?? $"ConnectionTypeID {type}",
            ["format"] = OcmCodes.IsCable(type) ? "CABLE" : "SOCKET",
            ["power_type"] = OcmCodes.PowerType(
                Reference(connection, "CurrentTypeID", "CurrentType")),
            ["max_voltage"] = connection.Number("Voltage"),
            ["max_amperage"] = connection.Number("Amps"),
            ["max_electric_power"] = watts,
        };
    }
}

using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Import.Ocpi;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Import.Ocm;

/// <summary>
/// Says a point of interest of OpenChargeMap in the words of OCPI. What it says is judged by the
/// rules for OCPI afterwards, as if a company had said it.
/// </summary>
/// <param name="party">Whose they all are; null: see <see cref="PartyOf"/>.</param>
public sealed class OcmTranslation(CompanyId? party)
{
    private const string Digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";

    /// <summary>An OCPI Location that may still be dirty, or null and why not.</summary>
    /// <param name="poi">As OpenChargeMap gives it; changed in place.</param>
    /// <param name="mending">Counts.</param>
    /// <param name="refusal">Why it is none; null when it is one.</param>
    public JsonObject? Translate(JsonObject poi, Mending mending, out string? refusal)
    {
        OcmShape.Point.Tidy(poi, mending);
        JsonObject address = Part(poi, "AddressInfo", OcmShape.Address, mending);
        string? country =
            Part(address, "Country", OcmShape.Named, mending).Text("ISOCode")?.ToUpperInvariant();
        JsonObject submission = Part(poi, "SubmissionStatus", OcmShape.Named, mending);
        JsonObject company = Part(poi, "OperatorInfo", OcmShape.Named, mending);
        refusal = poi.Text("ID") is null ? "it has no ID"
            : submission.Flag("IsLive") == false
                || !OcmCodes.IsLive(
                    Reference(poi, "SubmissionStatusTypeID", "SubmissionStatus"))
                ? "it is not published"
            : OcmCodes.IsPrivate(Reference(poi, "UsageTypeID", "UsageType")) ? "it is private"
            : company.Flag("IsPrivateIndividual") == true ? "it is a private person's"
            : country is null ? "its country is not known"
            : null;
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
            ["evses"] = Evses(poi, mending),
        };
        foreach ((string name, JsonNode? _) in location.Where(each => each.Value is null).ToArray())
        {
            location.Remove(name);
        }

        OcmShape.Point.CountKept(poi, mending);
        OcmShape.Address.CountKept(address, mending);
        return location;
    }

    /// <summary>An object of a point with its fields by their names; empty when it has none.
    /// </summary>
    private static JsonObject Part(
        JsonObject record, string name, RecordShape shape, Mending mending)
    {
        JsonObject part = record[name] as JsonObject ?? [];
        shape.Tidy(part, mending);
        return part;
    }

    /// <summary>
    /// OpenChargeMap says most things by a number, by the object that it names, or both.
    /// </summary>
    private static decimal? Reference(JsonObject record, string number, string named) =>
        record.Number(number) ?? (record[named] as JsonObject)?.Number("ID");

    private static string? Lines(string? one, string? two) =>
        string.Join(", ", ((string?[])[one?.Trim(), two?.Trim()])
            .Where(each => !string.IsNullOrEmpty(each)).Distinct()) is { Length: > 0 } lines
            ? lines
            : null;

    /// <summary>
    /// OpenChargeMap numbers operators and knows no party of OCPI. Their number in three digits of
    /// base 36 keeps them apart; up to 12,959 it begins with a digit, as no known party does.
    /// </summary>
    private static string PartyOf(JsonObject poi)
    {
        decimal said = Reference(poi, "OperatorID", "OperatorInfo") ?? 0;
        int number = (int)Math.Clamp(said, 0, (36 * 36 * 36) - 1);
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

    /// <summary>A text, or an object with one, as its exports write it.</summary>
    private static string? Time(JsonObject poi, string name) =>
        poi.Text(name) ?? (poi[name] as JsonObject)?.Text("$date");

    /// <summary>Each connection is as many EVSEs as it counts, each with one plug.</summary>
    private static JsonArray Evses(JsonObject poi, Mending mending)
    {
        JsonArray evses = [];
        foreach (JsonObject connection in poi.Objects("Connections", mending))
        {
            OcmShape.Connection.Tidy(connection, mending);
            OcmShape.Connection.CountKept(connection, mending);
            if (connection.Number("PowerKW") is > 0 and < 1)
            {
                mending.LeftOut("connection left out: less than 1 kW");
                continue;
            }

            decimal said = connection.Number("Quantity") ?? 1;
            int count = (int)Math.Clamp(said, 1, RoutingLimits.EvsesPerSiteMax);
            if (count != said)
            {
                mending.Did(
                    $"connection: a number of plugs outside 1 to {RoutingLimits.EvsesPerSiteMax} "
                    + "became the nearest of them",
                    $"{said}");
            }

            string status = StatusOf(poi, connection);
            for (int i = 0; i < count; i++)
            {
                evses.Add((JsonNode)new JsonObject
                {
                    ["uid"] = string.Create(
                        CultureInfo.InvariantCulture, $"ocm-{poi.Text("ID")}-{evses.Count + 1}"),
                    ["status"] = status,
                    ["connectors"] = new JsonArray(Connector(connection, mending)),
                });
            }
        }

        return evses;
    }

    /// <summary>
    /// The station's own word counts where it does not work: its connections keep the last one
    /// that they had.
    /// </summary>
    private static string StatusOf(JsonObject poi, JsonObject connection)
    {
        string station = OcmCodes.Status(Reference(poi, "StatusTypeID", "StatusType"));
        string plug = OcmCodes.Status(Reference(connection, "StatusTypeID", "StatusType"));
        return station is "INOPERATIVE" or "PLANNED" or "REMOVED" || plug == "UNKNOWN"
            ? station
            : plug;
    }

    private static JsonObject Connector(JsonObject connection, Mending mending)
    {
        decimal? watts = connection.Number("PowerKW") * 1_000;
        bool isTold = watts > 0
            || (connection.Number("Amps") > 0 && connection.Number("Voltage") > 0);
        if (!isTold && OcmCodes.LeastW(Reference(connection, "LevelID", "Level")) is { } least)
        {
            mending.Did("connection: a power that is not said is the least of its level");
            watts = least;
        }

        int type = (int)(Reference(connection, "ConnectionTypeID", "ConnectionType") ?? 0);
        string? standard = OcmCodes.Standard(type);
        return new JsonObject
        {
            ["id"] = "1",
            ["standard"] = standard ?? $"OpenChargeMap's {type}",
            ["format"] = OcmCodes.IsCable(type) ? "CABLE" : "SOCKET",
            ["power_type"] = OcmCodes.PowerType(
                Reference(connection, "CurrentTypeID", "CurrentType")),
            ["max_voltage"] = connection.Number("Voltage"),
            ["max_amperage"] = connection.Number("Amps"),
            ["max_electric_power"] = watts,
        };
    }
}

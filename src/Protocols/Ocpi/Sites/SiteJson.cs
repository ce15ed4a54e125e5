using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Tomada.Import.Ocpi;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Validates and reads the JSON of locations and tariffs. Validation covers only what the node
/// cannot do without, because the importer's rules correct the other fields.
/// </summary>
internal static class SiteJson
{
    public static IEnumerable<JsonObject> Items(this JsonObject parent, string list) =>
        (parent[list] as JsonArray ?? []).OfType<JsonObject>();

    /// <summary>Returns an ID that was validated earlier.</summary>
    public static string IdOf(this JsonObject json, string field) => json[field]?.ToString() ?? "";

    public static JsonObject? FindItem(
        this JsonObject parent, string list, string field, string id) =>
        parent.Items(list)
            .FirstOrDefault(x => x.IdOf(field).Equals(id, StringComparison.OrdinalIgnoreCase));

    public static DateTimeOffset? TimeOf(this JsonObject json, string field) =>
        OcpiJson.ParseTime(OcpiJson.TextOf(json, field));

    /// <summary>Writes a time with its milliseconds, which order updates.</summary>
    public static string Time(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFF'Z'", CultureInfo.InvariantCulture);

    /// <summary>Returns whether an update must be ignored. An equal time counts as newer.</summary>
    public static bool IsOutdated(
        DateTimeOffset? update, DateTimeOffset? stored, DateTimeOffset now) =>
        update < stored && stored <= now + SiteLimits.ClockSkewMax;

    /// <summary>Applies a PATCH to an object; returns false if the patch is outdated.</summary>
    public static bool Patch(JsonObject stored, JsonObject patch, DateTimeOffset now)
    {
        DateTimeOffset? time = new OcpiFields(patch).OptionalTime("last_updated");
        if (IsOutdated(time, OcpiJson.LastUpdatedOf(stored), now))
        {
            return false;
        }

        if (time is not null)
        {
            stored.Remove("last_updated");
        }

        return OcpiPatch.Apply(stored, patch);
    }

    /// <exception cref="OcpiFieldException">The object is too large to store.</exception>
    public static string Serialize(JsonObject json)
    {
        byte[] bytes = OcpiJson.ToBytes(json);
        return bytes.Length <= SiteLimits.ObjectBytesMax
            ? Encoding.UTF8.GetString(bytes)
            : throw new OcpiFieldException(
                "The object", $"must have at most {SiteLimits.ObjectBytesMax} bytes");
    }

    /// <summary>Reads a location's ID or an EVSE's uid.</summary>
    public static string SiteId(this OcpiFields json, string field) =>
        json.Id(field, OcpiLimits.SiteIdLengthMax);

    public static void RequireId(OcpiFields json, string field, string id)
    {
        if (!json.SiteId(field).Equals(id, StringComparison.OrdinalIgnoreCase))
        {
            throw json.Invalid(field, "must be the ID in the URL");
        }
    }

    public static void ValidateLocation(OcpiFields location, string id)
    {
        RequireId(location, "id", id);
        location.Time("last_updated");
        location.OptionalFlag("publish");
        OcpiFields point = location.Object("coordinates");
        foreach ((string name, int max) in ((string, int)[])[("latitude", 90), ("longitude", 180)])
        {
            if (!(point.Json.Number(name) is { } degrees && Math.Abs(degrees) <= max))
            {
                throw point.Invalid(name, $"must be a number from -{max} to {max}");
            }
        }

        List<OcpiFields> evses = location.Objects("evses", 0, SiteLimits.EvsesPerLocationMax);
        evses.ForEach(ValidateEvse);
        RequireDistinct(evses, "uid");
    }

    public static void ValidateEvse(OcpiFields evse)
    {
        evse.SiteId("uid");
        evse.OptionalTime("last_updated");
        CapabilitiesOf(evse);
        List<OcpiFields> connectors =
            evse.Objects("connectors", BackendStatuses.Read(evse).Exists() ? 1 : 0);
        connectors.ForEach(ValidateConnector);
        RequireDistinct(connectors, "id");
    }

    public static void ValidateConnector(OcpiFields connector)
    {
        connector.Id("id");
        connector.Text("standard");
        connector.OptionalTime("last_updated");
        TariffIdsOf(connector);
    }

    public static void ValidateTariff(OcpiFields tariff, string id)
    {
        RequireId(tariff, "id", id);
        tariff.Text("currency");
        tariff.OptionalTime("last_updated");
        tariff.OptionalTime("start_date_time");
        tariff.OptionalTime("end_date_time");
        foreach (OcpiFields component in tariff.Objects("elements", 1)
            .SelectMany(element => element.Objects("price_components", 1)))
        {
            component.Text("type");
            component.Number("price");
        }
    }

    public static List<string> CapabilitiesOf(OcpiFields evse) =>
        evse.Texts("capabilities", SiteLimits.CapabilitiesMax)
            .ConvertAll(each => each.ReplaceLineEndings(" ").ToUpperInvariant());

    /// <summary>Reads the tariff IDs of a connector, also a single one without a list.</summary>
    public static List<string> TariffIdsOf(OcpiFields connector)
    {
        if (connector.Json["tariff_ids"] is JsonArray)
        {
            return connector.Texts("tariff_ids", SiteLimits.TariffsPerConnectorMax);
        }

        string? id = connector.OptionalText("tariff_ids") ?? connector.OptionalText("tariff_id");
        return id is null ? [] : [id];
    }

    private static void RequireDistinct(List<OcpiFields> items, string field)
    {
        HashSet<string> ids = new(StringComparer.OrdinalIgnoreCase);
        foreach (OcpiFields item in items.Where(each => !ids.Add(each.SiteId(field))))
        {
            throw item.Invalid(field, "must be unique in its list");
        }
    }
}

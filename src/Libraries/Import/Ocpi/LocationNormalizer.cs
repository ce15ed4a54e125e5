using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Primitives;

namespace Tomada.Import.Ocpi;

/// <summary>Converts a feed's location to a valid OCPI 2.2.1 Location.</summary>
/// <param name="party">The owner of locations that name none.</param>
/// <param name="feedTime">The feed's timestamp, if it has one.</param>
/// <param name="idMax">The most characters in a location's ID.</param>
internal sealed class LocationNormalizer(CompanyId? party, string? feedTime, int idMax)
{
    private static readonly string[] s_texts =
        ["name", "address", "city", "postal_code", "state"];

    /// <summary>Corrects a location.</summary>
    /// <param name="location">Changed in place.</param>
    /// <param name="log">Counts the corrections.</param>
    /// <param name="refusal">Why it is rejected; null if it is accepted.</param>
    public void Normalize(JsonObject location, RecordLog log, out string? refusal)
    {
        OcpiShape.Location.Tidy(location, log);
        Trim(location, log);
        string? id = location.Text("id")?.Trim();
        refusal = CheckId(id)
            ?? Published(location, log)
            ?? Party(location, log)
            ?? Point(location, log)
            ?? OpeningTimes.Normalize(location, log);
        if (refusal is not null)
        {
            return;
        }

        location["id"] = id;
        Parking(location, log);
        Zone(location, log);
        refusal = Evses(location, log);
        if (refusal is null)
        {
            OcpiShape.Location.CountIgnored(location, log);
        }
    }

    private string? CheckId(string? id) => id switch
    {
        null or "" => "no id",
        _ when id.Length > idMax => $"id longer than {idMax} characters",
        _ => null,
    };

    /// <summary>Rejects an unpublished location, because OCPI forbids passing it on.</summary>
    private static string? Published(JsonObject location, RecordLog log)
    {
        if (location["publish"] is null)
        {
            log.Correct("location: missing 'publish' set to true");
        }
        else if (location.Flag("publish") is not true)
        {
            return "'publish' is not true";
        }

        location["publish"] = true;
        return null;
    }

    private static void Trim(JsonObject location, RecordLog log)
    {
        foreach (string name in s_texts)
        {
            if (location.Text(name) is not { } text)
            {
                continue;
            }

            string plain = text.Trim();
            if (plain.Length < text.Length)
            {
                log.Correct("location: surrounding whitespace removed", name);
            }

            location[name] = plain;
        }
    }

    /// <summary>Normalizes country_code, party_id and country.</summary>
    private string? Party(JsonObject location, RecordLog log)
    {
        string? code = location.Text("country_code")?.Trim().ToUpperInvariant();
        string? name = location.Text("party_id")?.Trim().ToUpperInvariant();
        if (!CompanyId.TryParse($"{code}-{name}".ToLowerInvariant(), out _))
        {
            if (party is not { } known)
            {
                return "no valid country_code and party_id; pass --party";
            }

            code = known.Value[..2].ToUpperInvariant();
            name = known.Value[3..].ToUpperInvariant();
            log.Correct("location: country_code and party_id taken from --party");
        }

        (location["country_code"], location["party_id"]) = (code, name);
        string? country = location.Text("country")?.Trim();
        if (Countries.Two(country) is null)
        {
            string? three =
                Countries.Three(country?.ToUpperInvariant()) ?? Countries.Three(code);
            if (three is not null)
            {
                log.Correct(
                    "location: country replaced by its three-letter code", country);
                country = three;
            }
            else if (country is not { Length: 3 })
            {
                return "unknown country";
            }
        }

        location["country"] = country;
        return null;
    }

    private static string? Point(JsonObject location, RecordLog log)
    {
        if (location["coordinates"] is not JsonObject at
            || at.Number("latitude") is not { } latitude
            || at.Number("longitude") is not { } longitude)
        {
            return "no coordinates";
        }

        if (latitude is < -90 or > 90 || longitude is < -180 or > 180
            || (latitude == 0 && longitude == 0))
        {
            return "invalid coordinates";
        }

        Write(at, "latitude", latitude, log);
        Write(at, "longitude", longitude, log);
        return null;
    }

    private static void Write(JsonObject at, string name, decimal degrees, RecordLog log)
    {
        string text = Math.Round(degrees, 6).ToString("0.000000", CultureInfo.InvariantCulture);
        if (at[name]!.GetValueKind() != System.Text.Json.JsonValueKind.String)
        {
            log.Correct("location: numeric coordinate converted to a string");
        }

        at[name] = text;
    }

    private static void Parking(JsonObject location, RecordLog log)
    {
        if (location.Text("type") is { } type)
        {
            location.Remove("type");
            if (type is "ON_STREET" or "PARKING_GARAGE" or "UNDERGROUND_GARAGE" or "PARKING_LOT")
            {
                location["parking_type"] ??= type;
            }

            log.Correct("location: OCPI 2.1.1 'type' converted to 'parking_type' or removed");
        }
    }

    /// <summary>
    /// Removes an unusable zone, so that the import can take it from a nearby location.
    /// </summary>
    private static void Zone(JsonObject location, RecordLog log)
    {
        string? zone = location.Text("time_zone")?.Trim();
        if (zone is not null && TimeZones.IsOfPlace(zone))
        {
            location["time_zone"] = zone;
            return;
        }

        location.Remove("time_zone");
        string? country = Countries.Two(location.Text("country"));
        if (TimeZones.HasOne(country))
        {
            location["time_zone"] = TimeZones.Of(country, default);
            log.Correct("location: time zone set to the country's only zone", zone);
        }
        else if (TimeZones.OfCity(zone ?? "") is { } named)
        {
            location["time_zone"] = named;
            log.Correct(
                "location: time zone set to that of the city it names", zone);
        }
        else if (TimeZones.Misspelled(zone ?? "", country) is { } meant)
        {
            location["time_zone"] = meant;
            log.Correct("location: misspelled time zone corrected", zone);
        }
    }

    private string? Evses(JsonObject location, RecordLog log)
    {
        List<JsonObject> all = location.TakeObjects("evses", log);
        string? updated = OcpiTimes.Normalize(location.Text("last_updated"), log)
            ?? all.Select(each => each.Text("last_updated")).Order(StringComparer.Ordinal)
                .LastOrDefault(each => each is not null)
            ?? feedTime;
        if (OcpiTimes.Normalize(updated, log) is not { } time)
        {
            return "no last_updated in the record or the feed";
        }

        location["last_updated"] = time;
        JsonArray evses = [];
        HashSet<string> ids = new(StringComparer.OrdinalIgnoreCase);
        foreach (JsonObject each in all)
        {
            if (EvseNormalizer.Normalize(each, evses.Count + 1, time, log)
                is not { } valid)
            {
                continue;
            }

            if (!ids.Add(valid.Text("uid")!))
            {
                log.Skip("EVSE skipped: duplicate uid", valid.Text("uid"));
                continue;
            }

            evses.Add((JsonNode)valid);
        }

        location["evses"] = evses;
        return evses.Count > 0 ? null : "no usable EVSE";
    }
}

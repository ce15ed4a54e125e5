using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Combines the ledger's records and a location's details into OCPI objects, without party, status
/// and time. Required fields that the details lack get default values.
/// </summary>
internal static class LocationJson
{
    private const int CityCharsMax = 45;
    private const int OperatorCharsMax = 100;
    private const int ReferenceCharsMax = 16;
    private const int DaysPerWeek = 7;

    private static readonly ILookup<string, string> s_countries = ZoneData
        .Places(LocalClock.Version).ToLookup(each => each.ZoneId, each => each.CountryCode);

    /// <summary>The capabilities of an EVSE that no backend describes.</summary>
    public static IEnumerable<string> DefaultCapabilities { get; } =
        ["RFID_READER", "REMOTE_START_STOP_CAPABLE"];

    /// <summary>Writes a location without its EVSEs.</summary>
    public static JsonObject Write(LedgerState state, PutLocation location, JsonObject details)
    {
        CompanyId cpo = location.Location.Company;
        JsonObject json = Copy(details, "evses", OwnSiteDetails.Mark);
        json["id"] = OutgoingIds.Of(location.Location);
        json["publish"] = true;
        json["name"] = location.Name;
        json["address"] = location.Address;
        json["city"] = FeedJson.Cut(location.City, CityCharsMax);
        json["country"] = FeedJson.TextOf(json["country"])?.ToUpperInvariant()
            ?? CountryOf(cpo, location.TimeZone);
        json["coordinates"] = new JsonObject
        {
            ["latitude"] = Degrees(location.LatitudeE6),
            ["longitude"] = Degrees(location.LongitudeE6),
        };
        json["time_zone"] = location.TimeZone;

        // Unless the node acts as a hub, only this field names the real CPO.
        MemberRecord? member =
            state.Members.GetValueOrDefault(cpo) ?? state.Parties.GetValueOrDefault(cpo)?.Member;
        string company = FeedJson.Cut(member?.Name ?? cpo.Value, OperatorCharsMax);
        (json["operator"] ??= new JsonObject())["name"] = company;
        if (!OwnSiteDetails.IsFromBackend(details))
        {
            json["owner"] ??= new JsonObject { ["name"] = company };
        }

        json["opening_times"] = Write(location.Hours, state.Clock);
        return json;
    }

    /// <summary>Writes an EVSE with its connectors.</summary>
    /// <param name="evse">The EVSE.</param>
    /// <param name="details">The details of its location.</param>
    public static JsonObject Write(PutEvse evse, JsonObject details)
    {
        JsonNode? own = details["evses"]?[evse.Evse.Name];
        JsonObject json = Copy(own, "connectors", "capabilities");
        json["uid"] = OutgoingIds.Of(evse.Evse);
        json["evse_id"] ??= OutgoingIds.PrintedId(evse.Evse);
        IEnumerable<string> capabilities = own is null
            ? DefaultCapabilities
            : own["capabilities"]?.AsArray().GetValues<string>() ?? [];
        if (evse.Guarantee != ReservationGuarantee.None)
        {
            capabilities = capabilities.Append("RESERVABLE");
        }

        json["connectors"] = FeedJson.ListOf(evse.Connectors.Select(each => Write(
            each, evse.Tariff, own?["connectors"]?[OutgoingIds.Connector(each.Number)])));
        return json
            .With("capabilities", FeedJson.ListOf(
                capabilities.Distinct().Select(each => JsonValue.Create(each))))
            .With(
                "physical_reference",
                evse.Label is { } label ? FeedJson.Cut(label, ReferenceCharsMax) : null);
    }

    /// <summary>Returns the country of a time zone, or else that of the company.</summary>
    public static string CountryOf(CompanyId cpo, string timeZone) =>
        Countries.Three(s_countries[timeZone].FirstOrDefault())
        ?? Countries.Three(cpo.CountryCode)
        ?? "ZZZ";

    private static JsonObject Write(Connector connector, TariffId evseTariff, JsonNode? details)
    {
        // The ledger has only the power, so voltage and current are estimates.
        (int volts, int phases) = connector.PowerType switch
        {
            PowerType.Dc => (connector.MaxPowerW > 50_000 ? 920 : 500, 1),
            PowerType.Ac3Phase => (230, 3),
            PowerType.Ac2Phase => (230, 2),
            PowerType.Ac2PhaseSplit => (240, 1),
            _ => (230, 1),
        };
        bool hasCable = connector.PowerType == PowerType.Dc
            || connector.Standard is ConnectorStandard.Iec62196T1 or ConnectorStandard.SaeJ3400
                or ConnectorStandard.TeslaR or ConnectorStandard.TeslaS;
        JsonObject json = Copy(details);
        json["id"] = OutgoingIds.Connector(connector.Number);
        json["standard"] = ConnectorStandards.OcpiName(connector.Standard);
        json["format"] ??= hasCable ? "CABLE" : "SOCKET";
        json["power_type"] = ConnectorStandards.OcpiName(connector.PowerType);
        int wattsPerAmpere = phases * (int)(json["max_voltage"] ??= volts);
        json["max_amperage"] ??= (connector.MaxPowerW + wattsPerAmpere - 1) / wattsPerAmpere;
        json["max_electric_power"] = connector.MaxPowerW;
        json["tariff_ids"] =
            new JsonArray(JsonValue.Create(OutgoingIds.Of(connector.Tariff ?? evseTariff)));
        return json;
    }

    private static JsonObject Write(OpenHours? hours, ClockAnchor clock)
    {
        if (hours is null)
        {
            return new JsonObject { ["twentyfourseven"] = true };
        }

        bool isAlways = hours.Week
            .Where(each => each is { FromMinute: 0, UntilMinute: OpenSpan.DayMinutes })
            .DistinctBy(each => each.Day).Count() == DaysPerWeek;

        // OCPI has no 24:00, so a day ends at 23:59.
        const int LastMinute = OpenSpan.DayMinutes - 1;
        return new JsonObject { ["twentyfourseven"] = isAlways }
            .With("regular_hours", FeedJson.ListOf(hours.Week
                .Where(each =>
                    !isAlways && each.FromMinute < Math.Min(each.UntilMinute, LastMinute))
                .Select(each => new JsonObject
                {
                    ["weekday"] = (int)each.Day,
                    ["period_begin"] = TimeOfDay(each.FromMinute),
                    ["period_end"] = TimeOfDay(Math.Min(each.UntilMinute, LastMinute)),
                })))
            .With("exceptional_openings", FeedJson.ListOf(hours.Opened.Select(Period)))
            .With("exceptional_closings", FeedJson.ListOf(hours.Closed.Select(Period)));

        JsonObject Period(TimeWindow window) => new()
        {
            ["period_begin"] = OcpiJson.Time(clock.ToWall(window.From).ToDateTimeOffset()),
            ["period_end"] = OcpiJson.Time(clock.ToWall(window.Until).ToDateTimeOffset()),
        };
    }

    private static string TimeOfDay(int minute) =>
        string.Create(CultureInfo.InvariantCulture, $"{minute / 60:00}:{minute % 60:00}");

    private static string Degrees(int millionths) =>
        (millionths / 1_000_000m).ToString("F6", CultureInfo.InvariantCulture);

    private static JsonObject Copy(JsonNode? details, params string[] except) => new(
        (details?.AsObject() ?? []).Where(each => !except.Contains(each.Key))
            .Select(each => KeyValuePair.Create(each.Key, each.Value?.DeepClone())));
}

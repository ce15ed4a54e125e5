using System.Text.Json.Nodes;

namespace Tomada.Node.Ocpi.Protocol.Versions;

/// <summary>Translates the locations, EVSEs and connectors of OCPI 2.1.1, and their patches.
/// </summary>
internal static class Locations211
{
    private const int AddressCharsMax = 45;

    private static readonly string[] s_types =
        ["ON_STREET", "PARKING_GARAGE", "UNDERGROUND_GARAGE", "PARKING_LOT"];

    private static readonly string[] s_capabilities =
    [
        "CHARGING_PROFILE_CAPABLE", "CREDIT_CARD_PAYABLE", "REMOTE_START_STOP_CAPABLE",
        "RESERVABLE", "RFID_READER", "UNLOCK_CAPABLE",
    ];

    private static readonly string[] s_laterFacilities =
        ["BIKE_SHARING", "METRO_STATION", "PARKING_LOT", "TRAM_STOP"];

    private static readonly string[] s_laterStandards =
    [
        "CHAOJI", "DOMESTIC_M", "DOMESTIC_N", "DOMESTIC_O", "GBT_", "MCS", "NEMA_", "PANTOGRAPH_",
        "SAE_J3400",
    ];

    /// <summary>Returns whether this version has no name for a connector's type.</summary>
    public static bool LacksStandardOf(JsonNode? connector) =>
        OcpiJson.TextOf(connector, "standard") is { } standard
        && s_laterStandards.Any(each => standard.StartsWith(each, StringComparison.Ordinal));

    /// <summary>Removes such connectors from a location, and the EVSEs that have no other.
    /// </summary>
    public static void RemoveUnnamedConnectors(JsonObject location)
    {
        foreach (JsonObject evse in location.Each("evses"))
        {
            (evse["connectors"] as JsonArray)?.RemoveAll(LacksStandardOf);
        }

        (location["evses"] as JsonArray)?.RemoveAll(each => each.Each("connectors").Count == 0);
    }

    public static JsonObject Read(JsonObject location, bool isPatch)
    {
        if (location.Cut("type")?.ToString() is { } type && s_types.Contains(type))
        {
            location["parking_type"] = type;
        }

        if (!isPatch)
        {
            location["publish"] ??= true;
        }

        if (location["opening_times"] is JsonObject hours && hours.Each("regular_hours").Count > 0)
        {
            hours["twentyfourseven"] ??= false;
        }

        RenameImpacts(location, "source", "category");
        location.Each("evses").ForEach(evse => ReadEvse(evse));
        return location;
    }

    public static JsonObject ReadEvse(JsonObject evse)
    {
        evse.Each("connectors").ForEach(connector => ReadConnector(connector));
        return evse;
    }

    public static JsonObject ReadConnector(JsonObject connector)
    {
        if (connector["tariff_id"] is JsonValue)
        {
            string id = connector.Cut("tariff_id")!.ToString();
            connector["tariff_ids"] = id.Length == 0 ? [] : new JsonArray((JsonNode)id);
        }

        return connector.Rename("voltage", "max_voltage").Rename("amperage", "max_amperage");
    }

    public static JsonObject Write(JsonObject location, bool isPatch)
    {
        if (location.Cut("parking_type")?.ToString() is { } type)
        {
            location["type"] = s_types.Contains(type) ? type : "OTHER";
        }

        if (!isPatch)
        {
            location["type"] ??= "UNKNOWN";
            location["postal_code"] ??= "#NA";
        }

        // The two fields are alternatives.
        if (location["opening_times"] is JsonObject hours && hours.Each("regular_hours").Count > 0)
        {
            hours.Remove("twentyfourseven");
        }

        (location["facilities"] as JsonArray)?.RemoveAll(x => s_laterFacilities.Contains($"{x}"));
        RenameImpacts(location, "category", "source");
        location.Each("evses").ForEach(evse => WriteEvse(evse));
        return location.Drop("country_code party_id publish publish_allowed_to state").Set(
            "address", JsonEdits.Shorten(OcpiJson.TextOf(location, "address"), AddressCharsMax));
    }

    public static JsonObject WriteEvse(JsonObject evse)
    {
        (evse["capabilities"] as JsonArray)?.RemoveAll(x => !s_capabilities.Contains($"{x}"));
        evse.Each("connectors").ForEach(connector => WriteConnector(connector));
        return evse;
    }

    public static JsonObject WriteConnector(JsonObject connector)
    {
        string? powerType = OcpiJson.TextOf(connector, "power_type");
        if (powerType is "AC_2_PHASE" or "AC_2_PHASE_SPLIT")
        {
            connector["power_type"] = "AC_1_PHASE";
        }

        // Without a field for the power, apps multiply voltage and current.
        if (connector.Amount("max_voltage") is >= 1 and { } volts
            && connector.Amount("max_electric_power") is > 0 and { } watts
            && Math.Ceiling(watts / volts / (powerType == "AC_3_PHASE" ? 3 : 1)) is var amperes
            && amperes < connector.Amount("max_amperage"))
        {
            connector["max_amperage"] = amperes;
        }

        return connector.Rename("max_voltage", "voltage").Rename("max_amperage", "amperage")
            .Set("tariff_id", (connector.Cut("tariff_ids") as JsonArray)?.FirstOrDefault())
            .Drop("max_electric_power");
    }

    /// <summary>Renames a field in the energy mix of a location or tariff.</summary>
    public static void RenameImpacts(JsonObject owner, string from, string to) =>
        owner["energy_mix"].Each("environ_impact").ForEach(impact => impact.Rename(from, to));
}

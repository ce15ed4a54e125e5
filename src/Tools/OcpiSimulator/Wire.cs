using System.Globalization;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Writes the backend's own objects in the format of its version.</summary>
internal sealed class Wire(BackendContext context, ObjectStore locations)
{
    public const string V211 = "2.1.1";
    public const string V221 = "2.2.1";
    public const string V230 = "2.3.0";

    /// <summary>Converts a copy of an object or patch that has the form of 2.2.1.</summary>
    public JsonObject Encode(string kind, JsonObject own, bool isPatch = false)
    {
        JsonObject value = own.Copy();
        if (context.Is211)
        {
            ConvertTo211(kind, value);
            context.Schema.RemoveForeignFields(kind, value);
        }
        else if (context.Options.Version == V230)
        {
            ConvertTo230(kind, value);
        }

        if (context.Has(Quirks.NullsRequired) && !isPatch)
        {
            context.Schema.AddNulls(kind, value);
        }

        if (context.Has(Quirks.TimesWithOffsets))
        {
            AddOffsets(value);
        }

        return value;
    }

    private static void Rename(JsonObject value, string from, string to)
    {
        value.Remove(from, out JsonNode? moved);
        value.With(to, moved);
    }

    private static void ConvertTo230(string kind, JsonObject value)
    {
        if (kind == "Tariff")
        {
            value.TryAdd("tax_included", "NO");
            JsonNode?[] limits = [value["min_price"], value["max_price"]];
            foreach (JsonObject limit in limits.OfType<JsonObject>())
            {
                Rename(limit, "excl_vat", "before_taxes");
                Rename(limit, "incl_vat", "after_taxes");
            }
        }

        foreach (JsonObject tariff in value.Items("tariffs"))
        {
            ConvertTo230("Tariff", tariff);
        }

        foreach ((string name, JsonNode? price) in value.ToList())
        {
            if (price.Number("excl_vat") is { } net)
            {
                decimal tax = (price.Number("incl_vat") ?? net) - net;
                value[name] = new JsonObject { ["before_taxes"] = net }.With(
                    "taxes",
                    tax == 0
                        ? null
                        : new JsonArray(new JsonObject { ["name"] = "VAT", ["amount"] = tax }));
            }
        }
    }

    private static void AddOffsets(JsonNode? node)
    {
        if (node is JsonArray items)
        {
            items.ToList().ForEach(AddOffsets);
        }

        foreach ((string name, JsonNode? child) in (node as JsonObject)?.ToList() ?? [])
        {
            if (node.Text(name) is [_, _, _, _, '-', .., 'Z'] && node.Time(name) is { } time)
            {
                node![name] = time.ToOffset(TimeSpan.FromHours(-3))
                    .ToString("O", CultureInfo.InvariantCulture);
            }

            AddOffsets(child);
        }
    }

    private void ConvertTo211(string kind, JsonObject value)
    {
        switch (kind)
        {
            case "Location":
                value["type"] = value.Text("parking_type") switch
                {
                    null => "UNKNOWN",
                    "ALONG_MOTORWAY" or "ON_DRIVEWAY" => "OTHER",
                    string same => same,
                };
                value.Items("evses").ToList().ForEach(evse => ConvertTo211("Evse", evse));
                break;
            case "Evse":
                value.Items("connectors").ToList().ForEach(c => ConvertTo211("Connector", c));
                break;
            case "Connector":
                Rename(value, "max_voltage", "voltage");
                Rename(value, "max_amperage", "amperage");
                value.With(
                    "tariff_id", (value["tariff_ids"] as JsonArray)?.FirstOrDefault()?.DeepClone());
                break;
            case "Token":
                Rename(value, "contract_id", "auth_id");
                value.With("type", value.Text("type") is null or "RFID" ? null : "OTHER");
                break;
            case "Session":
                Rename(value, "start_date_time", "start_datetime");
                Rename(value, "end_date_time", "end_datetime");
                ConvertUsageTo211(value, value.Text("location_id"), value);
                break;
            case "Cdr":
                Rename(value, "end_date_time", "stop_date_time");
                ConvertUsageTo211(value, value["cdr_location"].Text("id"), value["cdr_location"]);
                break;
            case "START_SESSION" or "RESERVE_NOW":
                ConvertTo211("Token", value["token"]!.AsObject());
                break;
        }

        if (context.Has(Quirks.RequiresAuthorizationId))
        {
            Rename(value, "authorization_reference", "authorization_id");
        }
    }

    /// <summary>Embeds the location with only the EVSE and connector that were used.</summary>
    private void ConvertUsageTo211(JsonObject value, string? locationId, JsonNode? place)
    {
        value.With("auth_id", value["cdr_token"].Text("contract_id"))
            .With("auth_method", value.Text("auth_method") == "COMMAND" ? "AUTH_REQUEST" : null)
            .With("total_cost", value["total_cost"].Number("excl_vat"));
        if (locationId is null || locations.Find(locationId) is not { } location)
        {
            return;
        }

        JsonObject? evse = location.Child("evses", "uid", place.Text("evse_uid"))?.Copy();
        if (evse.Child("connectors", "id", place.Text("connector_id")) is { } connector)
        {
            evse!["connectors"] = new JsonArray(connector.Copy());
            location["evses"] = new JsonArray(evse);
        }

        ConvertTo211("Location", location);
        value["location"] = location;
    }
}

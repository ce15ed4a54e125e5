using System.Text.Json.Nodes;

namespace Tomada.Node.Ocpi.Protocol;

/// <summary>Adds missing optional fields as null, for backends that require every field.</summary>
internal static class OptionalFields
{
    /// <summary>By the kind of a body, or by the name of the field that holds the object.</summary>
    private static readonly Dictionary<string, string[]> s_fields = new (string Of, string Names)[]
    {
        ("Location", "name postal_code state parking_type operator suboperator owner opening_times "
            + "charging_when_closed energy_mix help_phone"),
        ("Evse evses", "evse_id status_schedule floor_level coordinates physical_reference"),
        ("Connector connectors", "max_electric_power terms_and_conditions"),
        ("operator suboperator owner business_details", "website logo"),
        ("logo images", "thumbnail width height"),
        ("related_locations", "name"),
        ("Tariff tariffs", "type tariff_alt_url min_price max_price start_date_time end_date_time "
            + "energy_mix"),
        ("elements", "restrictions"),
        ("price_components", "vat"),
        ("restrictions", "start_time end_time start_date end_date min_kwh max_kwh min_current "
            + "max_current min_power max_power min_duration max_duration reservation"),
        ("Token token", "visual_number group_id language default_profile_type energy_contract"),
        ("AuthorizationInfo", "location authorization_reference info"),
        ("Session", "end_date_time authorization_reference meter_id total_cost"),
        ("Cdr", "session_id authorization_reference meter_id signed_data total_fixed_cost "
            + "total_energy_cost total_time_cost total_parking_time total_parking_cost "
            + "total_reservation_cost remark invoice_reference_id credit credit_reference_id "
            + "home_charging_compensation"),
        ("cdr_location", "name postal_code state"),
        ("charging_periods", "tariff_id"),
        ("signed_data", "encoding_method_version public_key url"),
        ("StartSession", "evse_uid connector_id authorization_reference"),
        ("ReserveNow", "evse_uid authorization_reference"),
    }.SelectMany(row => row.Of.Split(' ').Select(of => (of, names: row.Names.Split(' '))))
        .ToDictionary(row => row.of, row => row.names, StringComparer.Ordinal);

    public static void Fill(ObjectKind kind, JsonObject body) => Fill(kind.ToString(), body);

    private static void Fill(string type, JsonNode? node)
    {
        if (node is JsonArray list)
        {
            foreach (JsonNode? item in list)
            {
                Fill(type, item);
            }
        }
        else if (node is JsonObject fields)
        {
            foreach ((string name, JsonNode? value) in fields)
            {
                Fill(name, value);
            }

            foreach (string name in s_fields.GetValueOrDefault(type, []))
            {
                fields.TryAdd(name, null);
            }
        }
    }
}

using System.Text.Json.Nodes;

namespace Tomada.Node.Ocpi.Protocol.Versions;

/// <summary>
/// Translates the sessions and CDRs of OCPI 2.1.1. They contain a whole location, which the
/// internal model keeps in an extra field, <c>location</c>.
/// </summary>
internal static class Charges211
{
    private const int RemarkCharsMax = 255;

    private static readonly string[] s_dimensions =
        ["ENERGY", "FLAT", "MAX_CURRENT", "MIN_CURRENT", "PARKING_TIME", "TIME"];

    public static JsonObject ReadSession(JsonObject session)
    {
        JsonObject? used = Read(session);
        return session
            .Rename("start_datetime", "start_date_time").Rename("end_datetime", "end_date_time")
            .Set("location_id", used?["id"]).Set("evse_uid", used?["evse_uid"])
            .Set("connector_id", used?["connector_id"]);
    }

    public static JsonObject ReadCdr(JsonObject cdr) =>
        cdr.Set("cdr_location", Read(cdr)).Rename("stop_date_time", "end_date_time");

    public static JsonObject WriteSession(JsonObject session)
    {
        Write(session, session["connector_id"]?.ToString());
        return session.Drop("location_id evse_uid connector_id")
            .Rename("start_date_time", "start_datetime").Rename("end_date_time", "end_datetime")
            .Set("status", OcpiJson.TextOf(session, "status") == "RESERVATION" ? "PENDING" : null);
    }

    public static JsonObject WriteCdr(JsonObject cdr)
    {
        // The total is before taxes, so only the remark can state what is owed.
        JsonNode? cost = cdr["total_cost"];
        if (cost.Amount("incl_vat") is { } owed && owed != cost.Amount("excl_vat"))
        {
            string remark = FormattableString.Invariant(
                $"Total with taxes: {owed} {cdr["currency"]}. {cdr["remark"]}");
            cdr["remark"] = JsonEdits.Shorten(remark.TrimEnd(), RemarkCharsMax);
        }

        JsonObject? place = cdr.Cut("cdr_location") as JsonObject;
        cdr["location"] ??= place is null ? null : Expand(place, cdr["last_updated"]);
        Write(cdr, place?["connector_id"]?.ToString());
        cdr.Each("tariffs").ForEach(tariff => Tariffs211.Write(tariff));
        return cdr.Rename("end_date_time", "stop_date_time").Drop(
            "session_id signed_data total_fixed_cost total_energy_cost total_time_cost "
            + "total_parking_cost total_reservation_cost invoice_reference_id credit "
            + "credit_reference_id home_charging_compensation booking_id");
    }

    /// <summary>Converts the common fields, and returns the IDs of what was used.</summary>
    private static JsonObject? Read(JsonObject charge)
    {
        if (charge.Cut("auth_id") is { } contract)
        {
            charge["cdr_token"] =
                new JsonObject().Set("uid", contract).Set("contract_id", contract);
        }

        if (charge["total_cost"] is JsonValue)
        {
            charge["total_cost"] = new JsonObject().Set("excl_vat", charge.Cut("total_cost"));
        }

        if (charge["location"] is not JsonObject location)
        {
            return null;
        }

        // A guess among several EVSEs or connectors could select the wrong tariff.
        Locations211.Read(location, isPatch: false);
        JsonObject? evse = location.Each("evses") is [var only] ? only : null;
        return new JsonObject().Set("id", location["id"]).Set("evse_uid", evse?["uid"])
            .Set("connector_id", evse.Each("connectors") is [var used] ? used["id"] : null);
    }

    private static void Write(JsonObject charge, string? connectorId)
    {
        bool isCommand = OcpiJson.TextOf(charge, "auth_method") == "COMMAND";
        charge.Set("auth_id", (charge.Cut("cdr_token") as JsonObject)?["contract_id"])
            .Set("auth_method", isCommand ? "AUTH_REQUEST" : null)
            .Set("total_cost", (charge["total_cost"] as JsonObject)?["excl_vat"]);
        foreach (JsonObject period in charge.Each("charging_periods"))
        {
            period.Remove("tariff_id");
            if (period["dimensions"] is JsonArray all
                && all.RemoveAll(x => !s_dimensions.Contains(OcpiJson.TextOf(x, "type"))) > 0
                && all.Count == 0)
            {
                // A period needs a dimension, and there is none for a reservation.
                all.Add((JsonNode)new JsonObject { ["type"] = "FLAT", ["volume"] = 1 });
            }
        }

        if (charge["location"] is JsonObject location)
        {
            location.Each("evses").ForEach(evse => KeepConnector(evse, connectorId));
            Locations211.Write(location, isPatch: false);
        }
    }

    /// <summary>The connector is required, so a type without a name needs a substitute.</summary>
    private static void KeepConnector(JsonObject evse, string? id)
    {
        List<JsonObject> all = evse.Each("connectors");
        if ((all.Find(each => $"{each["id"]}" == id) ?? all.FirstOrDefault()) is not { } used)
        {
            return;
        }

        evse["connectors"]!.AsArray().RemoveAll(each => each != used);
        if (Locations211.LacksStandardOf(used))
        {
            bool isDc = OcpiJson.TextOf(used, "power_type") == "DC";
            used["standard"] = isDc ? "IEC_62196_T2_COMBO" : "IEC_62196_T2";
        }
    }

    /// <summary>A CDR that was issued while the connection had a later version has no location.
    /// </summary>
    private static JsonObject Expand(JsonObject place, JsonNode? updated)
    {
        JsonObject connector = new JsonObject { ["max_voltage"] = 0, ["max_amperage"] = 0 }
            .Set("id", place["connector_id"]).Set("standard", place["connector_standard"])
            .Set("format", place["connector_format"])
            .Set("power_type", place["connector_power_type"]).Set("last_updated", updated);
        JsonObject evse = new JsonObject { ["status"] = "UNKNOWN" }
            .Set("uid", place["evse_uid"]).Set("evse_id", place["evse_id"])
            .Set("connectors", new JsonArray(connector)).Set("last_updated", updated);
        return place.DeepClone().AsObject()
            .Drop("evse_uid evse_id connector_id")
            .Drop("connector_standard connector_format connector_power_type")
            .Set("evses", new JsonArray(evse)).Set("last_updated", updated);
    }
}

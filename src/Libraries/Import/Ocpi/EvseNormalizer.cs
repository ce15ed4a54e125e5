using System.Globalization;
using System.Text.Json.Nodes;

namespace Tomada.Import.Ocpi;

/// <summary>Converts a feed's EVSE to a valid OCPI 2.2.1 EVSE.</summary>
internal static class EvseNormalizer
{
    private static readonly HashSet<string> s_statuses = new(StringComparer.Ordinal)
    {
        "AVAILABLE", "BLOCKED", "CHARGING", "INOPERATIVE", "OUTOFORDER", "PLANNED", "REMOVED",
        "RESERVED", "UNKNOWN",
    };

    /// <summary>Corrects an EVSE. Returns null if it must be skipped.</summary>
    /// <param name="evse">Changed in place.</param>
    /// <param name="number">Its position in the location, from 1.</param>
    /// <param name="updated">The location's last_updated.</param>
    /// <param name="log">Counts the corrections.</param>
    public static JsonObject? Normalize(JsonObject evse, int number, string updated, RecordLog log)
    {
        OcpiShape.Evse.Tidy(evse, log);
        string? status = evse.Text("status")?.Trim().ToUpperInvariant();
        if (status is null || !s_statuses.Contains(status))
        {
            log.Correct("EVSE: invalid status replaced by UNKNOWN", status);
            status = "UNKNOWN";
        }

        if (status == "REMOVED")
        {
            log.Skip("EVSE skipped: status is REMOVED");
            return null;
        }

        if (FindParkingRestriction(evse) is { } restriction)
        {
            log.Skip($"EVSE skipped: parking is restricted to {restriction}");
            return null;
        }

        evse["status"] = status;
        string? uid = evse.Text("uid")?.Trim();
        if (string.IsNullOrEmpty(uid))
        {
            uid = evse.Text("evse_id")?.Trim() is { Length: > 0 } id
                ? id
                : number.ToString(CultureInfo.InvariantCulture);
            log.Correct("EVSE: missing uid replaced by its evse_id or position");
        }

        evse["uid"] = uid;
        string changed = OcpiTimes.Normalize(evse.Text("last_updated"), log) ?? updated;
        evse["last_updated"] = changed;
        JsonArray connectors = Connectors(evse, changed, log);
        evse["connectors"] = connectors;
        if (connectors.Count == 0)
        {
            log.Skip("EVSE skipped: no usable connector", uid);
            return null;
        }

        StatusSchedule.Normalize(evse, log);
        OcpiShape.Evse.CountIgnored(evse, log);
        return evse;
    }

    private static JsonArray Connectors(JsonObject evse, string changed, RecordLog log)
    {
        JsonArray connectors = [];
        HashSet<string> ids = new(StringComparer.OrdinalIgnoreCase);
        int position = 0;
        foreach (JsonObject each in evse.TakeObjects("connectors", log))
        {
            if (ConnectorNormalizer.Normalize(each, ++position, changed, log) is not { } valid)
            {
                continue;
            }

            if (!ids.Add(valid.Text("id")!))
            {
                log.Skip("connector skipped: duplicate id", valid.Text("id"));
                continue;
            }

            connectors.Add((JsonNode)valid);
        }

        return connectors;
    }

    /// <summary>Returns the restriction that excludes ordinary electric cars, if any.</summary>
    private static string? FindParkingRestriction(JsonObject evse) =>
        (evse["parking_restrictions"] as JsonArray ?? [])
            .Select(each => each?.ToString().Trim().ToUpperInvariant())
            .FirstOrDefault(each => each is "MOTORCYCLES" or "DISABLED");
}

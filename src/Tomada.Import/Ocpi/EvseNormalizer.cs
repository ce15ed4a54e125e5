using System.Globalization;
using System.Text.Json.Nodes;

namespace Tomada.Import.Ocpi;

/// <summary>Makes an OCPI 2.2.1 EVSE of what feeds call one, or says why it is none.</summary>
internal static class EvseNormalizer
{
    private static readonly HashSet<string> s_statuses = new(StringComparer.Ordinal)
    {
        "AVAILABLE", "BLOCKED", "CHARGING", "INOPERATIVE", "OUTOFORDER", "PLANNED", "REMOVED",
        "RESERVED", "UNKNOWN",
    };

    /// <summary>Corrects an EVSE; null when it cannot be used, which is counted.</summary>
    /// <param name="evse">Changed in place.</param>
    /// <param name="number">Its place in the location, from 1.</param>
    /// <param name="updated">When its location changed.</param>
    /// <param name="mending">Counts.</param>
    public static JsonObject? Mend(JsonObject evse, int number, string updated, Mending mending)
    {
        OcpiShape.Evse.Tidy(evse, mending);
        string? status = evse.Text("status")?.Trim().ToUpperInvariant();
        if (status is null || !s_statuses.Contains(status))
        {
            mending.Did("EVSE: a status that is none of OCPI's became UNKNOWN", status);
            status = "UNKNOWN";
        }

        if (status == "REMOVED")
        {
            mending.LeftOut("EVSE left out: it is REMOVED");
            return null;
        }

        if (ParkingFor(evse) is { } others)
        {
            mending.LeftOut($"EVSE left out: its parking is for {others}");
            return null;
        }

        evse["status"] = status;
        string? uid = evse.Text("uid")?.Trim();
        if (string.IsNullOrEmpty(uid))
        {
            uid = evse.Text("evse_id")?.Trim() is { Length: > 0 } id
                ? id
                : number.ToString(CultureInfo.InvariantCulture);
            mending.Did("EVSE: without a uid it got its evse_id or its place as one");
        }

        evse["uid"] = uid;
        string changed = OcpiTimes.Mend(evse.Text("last_updated"), mending) ?? updated;
        evse["last_updated"] = changed;
        JsonArray connectors = Connectors(evse, changed, mending);
        evse["connectors"] = connectors;
        if (connectors.Count == 0)
        {
            mending.LeftOut("EVSE left out: no connector of it can be used", uid);
            return null;
        }

        StatusSchedule.Mend(evse, mending);
        OcpiShape.Evse.CountKept(evse, mending);
        return evse;
    }

    private static JsonArray Connectors(JsonObject evse, string changed, Mending mending)
    {
        JsonArray connectors = [];
        HashSet<string> ids = new(StringComparer.OrdinalIgnoreCase);
        foreach (JsonObject each in evse.TakeObjects("connectors", mending))
        {
            if (ConnectorNormalizer.Mend(
                each, connectors.Count + 1, changed, mending)
                is not { } sound)
            {
                continue;
            }

            if (!ids.Add(sound.Text("id")!))
            {
                mending.LeftOut("connector left out: another one has its id", sound.Text("id"));
                continue;
            }

            connectors.Add((JsonNode)sound);
        }

        return connectors;
    }

    /// <summary>Who alone may park there, if not any electric car; null when it may.</summary>
    private static string? ParkingFor(JsonObject evse)
    {
        string[] all = [.. (evse["parking_restrictions"] as JsonArray ?? [])
            .Select(each => each?.ToString().Trim().ToUpperInvariant() ?? "")];
        return all.Contains("MOTORCYCLES") ? "motorcycles alone"
            : all.Contains("DISABLED") ? "disabled people alone"
            : null;
    }
}

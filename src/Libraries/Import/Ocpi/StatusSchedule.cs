using System.Text.Json.Nodes;

namespace Tomada.Import.Ocpi;

/// <summary>Normalizes an EVSE's status_schedule (OCPI 2.2.1, 8.4.22).</summary>
internal static class StatusSchedule
{
    private const string Name = "status_schedule";

    /// <summary>Corrects it in place and skips invalid periods.</summary>
    public static void Normalize(JsonObject evse, RecordLog log)
    {
        if (evse[Name] is null)
        {
            return;
        }

        JsonArray periods = [];
        foreach (JsonObject each in evse.Objects(Name, log))
        {
            JsonObject period = each.DeepClone().AsObject();
            OcpiShape.Period.Tidy(period, log);
            string? status = period.Text("status")?.Trim().ToUpperInvariant();
            if (OcpiTimes.Normalize(period.Text("period_begin"), log) is not { } begin
                || status is null)
            {
                log.Skip(
                    "EVSE: status_schedule period without a begin or status skipped",
                    each.ToJsonString());
                continue;
            }

            period["status"] = status;
            period["period_begin"] = begin;
            OpeningTimes.Put(
                period, "period_end", OcpiTimes.Normalize(period.Text("period_end"), log));
            periods.Add((JsonNode)period);
        }

        OpeningTimes.Put(evse, Name, periods.Count > 0 ? periods : null);
    }
}

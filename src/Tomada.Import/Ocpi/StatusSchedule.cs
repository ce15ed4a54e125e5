using System.Text.Json.Nodes;

namespace Tomada.Import.Ocpi;

/// <summary>The planned states of an EVSE: OCPI 2.2.1, 8.4.22.</summary>
internal static class StatusSchedule
{
    private const string Name = "status_schedule";

    /// <summary>Corrects it in place; a period that cannot be read is left out.</summary>
    public static void Mend(JsonObject evse, Mending mending)
    {
        if (evse[Name] is null)
        {
            return;
        }

        JsonArray periods = [];
        foreach (JsonObject each in evse.Objects(Name, mending))
        {
            JsonObject period = each.DeepClone().AsObject();
            OcpiShape.Period.Tidy(period, mending);
            string? status = period.Text("status")?.Trim().ToUpperInvariant();
            if (OcpiTimes.Mend(period.Text("period_begin"), mending) is not { } begin
                || status is null)
            {
                mending.LeftOut(
                    "EVSE: a planned state without a begin or a status was left out",
                    each.ToJsonString());
                continue;
            }

            period["status"] = status;
            period["period_begin"] = begin;
            OpeningTimes.Put(
                period, "period_end", OcpiTimes.Mend(period.Text("period_end"), mending));
            periods.Add((JsonNode)period);
        }

        OpeningTimes.Put(evse, Name, periods.Count > 0 ? periods : null);
    }
}

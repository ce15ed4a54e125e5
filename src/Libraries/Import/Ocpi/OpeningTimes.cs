using System.Text.Json.Nodes;
using Tomada.Ledger;

namespace Tomada.Import.Ocpi;

/// <summary>
/// Normalizes opening hours (OCPI 2.2.1, 8.4.14). An invalid period counts as closed, so that no
/// driver is sent to a locked gate.
/// </summary>
internal static class OpeningTimes
{
    private const string Name = "opening_times";
    private const string Always = "twentyfourseven";
    private const string Regular = "regular_hours";
    private const string Openings = "exceptional_openings";

    /// <summary>Corrects them in place.</summary>
    /// <returns>Why the location cannot be used; null when it can.</returns>
    public static string? Normalize(JsonObject location, RecordLog log)
    {
        if (location["charging_when_closed"] is not null)
        {
            Put(location, "charging_when_closed", location.Flag("charging_when_closed"));
        }

        if (location[Name] is not { } given)
        {
            return null;
        }

        if (given is not JsonObject hours)
        {
            return "opening_times is not an object";
        }

        OcpiShape.Hours.Tidy(hours, log);
        foreach (string name in OcpiShape.Hours.Unknown(hours).ToArray())
        {
            return $"opening_times has the unknown field '{name}'";
        }

        PutPeriods(hours, Regular, RegularHour, log);
        PutPeriods(hours, Openings, Exception, log);
        PutPeriods(hours, "exceptional_closings", Exception, log);
        bool isAlways = hours.Flag(Always) ?? (hours[Regular] is null && hours[Openings] is null);
        hours[Always] = isAlways;
        if (isAlways && hours[Regular] is not null)
        {
            hours.Remove(Regular);
            log.Correct("location: regular_hours removed because twentyfourseven is true");
        }

        return isAlways || hours[Regular] is not null || hours[Openings] is not null
            ? null
            : "opening_times has no open hours";
    }

    /// <summary>Sets a field, or removes it if the value is null.</summary>
    public static void Put(JsonObject record, string name, JsonNode? value)
    {
        record.Remove(name);
        if (value is not null)
        {
            record[name] = value;
        }
    }

    private static void PutPeriods(
        JsonObject hours,
        string name,
        Func<JsonObject, RecordLog, JsonObject?> read,
        RecordLog log)
    {
        JsonArray periods = [];
        foreach (JsonObject each in hours.Objects(name, log))
        {
            JsonObject period = each.DeepClone().AsObject();
            OcpiShape.Period.Tidy(period, log);
            if (read(period, log) is { } valid)
            {
                periods.Add((JsonNode)valid);
            }
            else
            {
                log.Skip(
                    $"location: invalid period in {name} skipped",
                    each.ToJsonString());
            }
        }

        Put(hours, name, periods.Count > 0 ? periods : null);
    }

    private static JsonObject? RegularHour(JsonObject period, RecordLog log)
    {
        decimal number = period.Number("weekday")
            ?? (Enum.TryParse(period.Text("weekday"), ignoreCase: true, out Weekday named)
                ? (int)named
                : 0);
        return number is 1 or 2 or 3 or 4 or 5 or 6 or 7
            && OcpiTimes.TimeOfDay(period.Text("period_begin")) is { } begin
            && OcpiTimes.TimeOfDay(period.Text("period_end")) is { } end
                ? new JsonObject
                {
                    ["weekday"] = (int)number,
                    ["period_begin"] = begin,
                    ["period_end"] = end,
                }
                : null;
    }

    private static JsonObject? Exception(JsonObject period, RecordLog log) =>
        OcpiTimes.Normalize(period.Text("period_begin"), log) is { } begin
        && OcpiTimes.Normalize(period.Text("period_end"), log) is { } end
            ? new JsonObject { ["period_begin"] = begin, ["period_end"] = end }
            : null;
}

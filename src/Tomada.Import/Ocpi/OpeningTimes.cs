using System.Text.Json.Nodes;
using Tomada.Ledger;

namespace Tomada.Import.Ocpi;

/// <summary>
/// The hours of a location: OCPI 2.2.1, 8.4.14. An hour that cannot be read counts as closed, and a
/// location that is open at no hour is none: nobody shall stand before a gate.
/// </summary>
internal static class OpeningTimes
{
    private const string Name = "opening_times";
    private const string Always = "twentyfourseven";
    private const string Regular = "regular_hours";
    private const string Openings = "exceptional_openings";

    /// <summary>Corrects them in place.</summary>
    /// <returns>Why the location cannot be used; null when it can.</returns>
    public static string? Mend(JsonObject location, Mending mending)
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
            return "its opening times are none of OCPI's";
        }

        OcpiShape.Hours.Tidy(hours, mending);
        foreach (string name in OcpiShape.Hours.Unknown(hours).ToArray())
        {
            return $"its opening times say '{name}', which OCPI does not";
        }

        PutPeriods(hours, Regular, RegularHour, mending);
        PutPeriods(hours, Openings, Exception, mending);
        PutPeriods(hours, "exceptional_closings", Exception, mending);
        bool isAlways = hours.Flag(Always) ?? (hours[Regular] is null && hours[Openings] is null);
        hours[Always] = isAlways;
        if (isAlways && hours[Regular] is not null)
        {
            hours.Remove(Regular);
            mending.Did("location: it is always open, and its hours beside that were left out");
        }

        return isAlways || hours[Regular] is not null || hours[Openings] is not null
            ? null
            : "it is not always open, and no hour is said";
    }

    /// <summary>Sets a field, or takes it out when there is no value.</summary>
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
        Func<JsonObject, Mending, JsonObject?> read,
        Mending mending)
    {
        JsonArray periods = [];
        foreach (JsonObject each in hours.Objects(name, mending))
        {
            JsonObject period = each.DeepClone().AsObject();
            OcpiShape.Period.Tidy(period, mending);
            if (read(period, mending) is { } sound)
            {
                periods.Add((JsonNode)sound);
            }
            else
            {
                mending.LeftOut(
                    $"location: a period of {name} that cannot be read was left out",
                    each.ToJsonString());
            }
        }

        Put(hours, name, periods.Count > 0 ? periods : null);
    }

    private static JsonObject? RegularHour(JsonObject period, Mending mending)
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

    private static JsonObject? Exception(JsonObject period, Mending mending) =>
        OcpiTimes.Mend(period.Text("period_begin"), mending) is { } begin
        && OcpiTimes.Mend(period.Text("period_end"), mending) is { } end
            ? new JsonObject { ["period_begin"] = begin, ["period_end"] = end }
            : null;
}

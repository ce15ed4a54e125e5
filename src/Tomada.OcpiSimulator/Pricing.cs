using System.Globalization;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>A stretch of a session in which the car either charges or is parked.</summary>
internal sealed record Usage(DateTimeOffset Start, TimeSpan Duration, decimal Kwh, bool IsParking)
{
    public decimal Hours => (decimal)Duration.Ticks / TimeSpan.TicksPerHour;
}

/// <summary>Prices a session. Restrictions are evaluated at the start of each period.</summary>
internal sealed class Pricing(JsonObject? tariff, TimeZoneInfo zone, IReadOnlyList<Usage> periods)
{
    /// <summary>Returns the total as an OCPI 2.2.1 price, rounded to cents.</summary>
    public JsonObject Total()
    {
        List<(JsonObject Component, decimal Volume)> parking =
            Measure("PARKING_TIME", usage => usage.IsParking ? usage.Hours : 0);
        List<(JsonObject Component, decimal Volume)> time =
            Measure("TIME", usage => usage.IsParking ? 0 : usage.Hours);

        // Only the last kind of time is rounded up to a step.
        List<(JsonObject Component, decimal Volume)> lines =
        [
            .. Measure("FLAT", _ => 1).Take(1),
            .. RoundUp(Measure("ENERGY", usage => usage.Kwh), 1000),
            .. parking.Count > 0 ? time : RoundUp(time, 3600),
            .. RoundUp(parking, 3600),
        ];
        decimal net = 0;
        decimal gross = 0;
        foreach ((JsonObject component, decimal volume) in lines)
        {
            decimal cost = volume * (component.Number("price") ?? 0);
            net += cost;
            gross += cost * (1 + ((component.Number("vat") ?? 0) / 100));
        }

        return new JsonObject
        {
            ["excl_vat"] = Clamp(net, "excl_vat"),
            ["incl_vat"] = Clamp(gross, "incl_vat"),
        };
    }

    private static List<(JsonObject Component, decimal Volume)> RoundUp(
        List<(JsonObject Component, decimal Volume)> lines, int stepsPerUnit)
    {
        if (lines is not [.., (JsonObject last, _)]
            || last.Number("step_size") is not ({ } step and > 0))
        {
            return lines;
        }

        decimal total = Math.Round(lines.Sum(line => line.Volume) * stepsPerUnit, 6);
        return [.. lines, (last, ((Math.Ceiling(total / step) * step) - total) / stepsPerUnit)];
    }

    private static bool IsWithin(JsonNode? rules, string name, decimal value) =>
        !(value < rules.Number($"min_{name}")) && !(value >= rules.Number($"max_{name}"));

    private static bool IsWithin(string value, string? start, string? end)
    {
        bool hasStarted = start is null || string.CompareOrdinal(value, start) >= 0;
        bool hasNotEnded = end is null or "00:00" || string.CompareOrdinal(value, end) < 0;
        bool wraps = end is not (null or "00:00") && string.CompareOrdinal(end, start) < 0;
        return wraps ? hasStarted || hasNotEnded : hasStarted && hasNotEnded;
    }

    private decimal Clamp(decimal amount, string field)
    {
        amount = Math.Max(amount, Limit("min_price") ?? amount);
        amount = Math.Min(amount, Limit("max_price") ?? amount);
        return Math.Round(amount, 2, MidpointRounding.AwayFromZero);

        decimal? Limit(string name) =>
            tariff?[name].Number(field) ?? tariff?[name].Number("excl_vat");
    }

    private List<(JsonObject Component, decimal Volume)> Measure(
        string type, Func<Usage, decimal> volumeOf)
    {
        List<(JsonObject Component, decimal Volume)> lines = [];
        decimal kwhBefore = 0;
        foreach (Usage usage in periods)
        {
            JsonObject? component = tariff.Items("elements")
                .Where(element => Applies(element["restrictions"], usage, kwhBefore))
                .Select(element => element.Child("price_components", "type", type))
                .FirstOrDefault(found => found is not null);
            if (component is not null && volumeOf(usage) > 0)
            {
                lines.Add((component, volumeOf(usage)));
            }

            kwhBefore += usage.Kwh;
        }

        return lines;
    }

    private bool Applies(JsonNode? rules, Usage usage, decimal kwhBefore)
    {
        DateTimeOffset local = TimeZoneInfo.ConvertTime(usage.Start, zone);
        string time = local.ToString("HH:mm", CultureInfo.InvariantCulture);
        string date = local.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        return rules.Text("reservation") is null
            && IsWithin(time, rules.Text("start_time"), rules.Text("end_time"))
            && IsWithin(date, rules.Text("start_date"), rules.Text("end_date"))
            && IsWithin(rules, "kwh", kwhBefore)
            && IsWithin(rules, "duration", (decimal)(usage.Start - periods[0].Start).TotalSeconds)
            && IsWithin(rules, "power", usage.Hours == 0 ? 0 : usage.Kwh / usage.Hours)
            && (rules?["day_of_week"] is not JsonArray { Count: > 0 } days
                || days.Any(day => OcpiJson.SameId($"{day}", $"{local.DayOfWeek}")));
    }
}

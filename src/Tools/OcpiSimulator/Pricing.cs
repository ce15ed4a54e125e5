using System.Globalization;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>A stretch of a session in which the car either charges or is parked.</summary>
internal sealed record Usage(DateTimeOffset Start, TimeSpan Duration, decimal Kwh, bool IsParking)
{
    public decimal Hours => (decimal)Duration.Ticks / TimeSpan.TicksPerHour;

    /// <summary>Whether the EVSE was only reserved.</summary>
    public bool IsReserved { get; init; }

    /// <summary>Whether no tariff applies to it.</summary>
    public bool IsFree { get; init; }

    /// <summary>The power that its period states. By default, the mean power.</summary>
    public decimal? Kw { get; init; }

    public decimal? Amperes { get; init; }
}

/// <summary>Prices a session. Restrictions are evaluated at the start of each period.</summary>
internal sealed class Pricing(JsonObject? tariff, TimeZoneInfo zone, IReadOnlyList<Usage> periods)
{
    private const string Reservation = "RESERVATION";
    private const string Expiry = "RESERVATION_EXPIRES";

    /// <summary>Returns the total as an OCPI 2.2.1 price, rounded to cents.</summary>
    public JsonObject Total()
    {
        (decimal net, decimal gross) = Sum();
        return new JsonObject
        {
            ["excl_vat"] = Math.Round(net, 2, MidpointRounding.AwayFromZero),
            ["incl_vat"] = Math.Round(gross, 2, MidpointRounding.AwayFromZero),
        };
    }

    /// <summary>Returns the total before and after taxes, without rounding.</summary>
    public (decimal Net, decimal Gross) Sum()
    {
        (decimal net, decimal gross) = (0, 0);
        string? taxes = tariff.Text("tax_included");
        foreach ((JsonObject component, decimal volume) in MeasureCharging().Concat(MeasureHold()))
        {
            decimal cost = volume * (component.Number("price") ?? 0);
            decimal factor = taxes == "N/A" ? 1 : 1 + ((component.Number("vat") ?? 0) / 100);
            net += taxes == "YES" ? cost / factor : cost;
            gross += taxes == "YES" ? cost : cost * factor;
        }

        return Limit(Limit((net, gross), "min_price", Math.Max), "max_price", Math.Min);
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

    /// <summary>A limit without an amount after taxes keeps the session's share of tax.</summary>
    private (decimal Net, decimal Gross) Limit(
        (decimal Net, decimal Gross) sum, string name, Func<decimal, decimal, decimal> pick)
    {
        JsonNode? limit = tariff?[name];
        decimal net = pick(
            sum.Net, limit.Number("excl_vat") ?? limit.Number("before_taxes") ?? sum.Net);
        return (limit.Number("incl_vat") ?? limit.Number("after_taxes")) is { } gross
            ? (net, pick(sum.Gross, gross))
            : (net, sum.Net == 0 ? net : sum.Gross * net / sum.Net);
    }

    private List<(JsonObject Component, decimal Volume)> MeasureCharging()
    {
        List<(JsonObject Component, decimal Volume)> parking =
            Measure("PARKING_TIME", usage => usage.IsParking ? usage.Hours : 0);
        List<(JsonObject Component, decimal Volume)> time =
            Measure("TIME", usage => usage.IsParking ? 0 : usage.Hours);

        // If both kinds of time have a price, only the parking time is rounded up to a step.
        return
        [
            .. Measure("FLAT", _ => 1).Take(1),
            .. RoundUp(Measure("ENERGY", usage => usage.Kwh), 1000),
            .. parking.Count > 0 ? time : RoundUp(time, 3600),
            .. RoundUp(parking, 3600),
        ];
    }

    /// <summary>A reservation has expired if nothing follows it.</summary>
    private List<(JsonObject Component, decimal Volume)> MeasureHold()
    {
        string[] kinds = periods.All(x => x.IsReserved) ? [Expiry, Reservation] : [Reservation];
        return
        [
            .. kinds.SelectMany(kind => Measure("FLAT", _ => 1, kind).Take(1)),
            .. RoundUp(Measure("TIME", usage => usage.Hours, kinds), 3600),
        ];
    }

    private List<(JsonObject Component, decimal Volume)> Measure(
        string type, Func<Usage, decimal> volumeOf, params string[] reservations)
    {
        List<(JsonObject Component, decimal Volume)> lines = [];
        List<Usage> used = [.. periods.Where(x => x.IsReserved == (reservations.Length > 0))];
        decimal kwhBefore = 0;
        foreach (Usage usage in used)
        {
            JsonObject? component = reservations.DefaultIfEmpty()
                .SelectMany(kind => tariff.Items("elements")
                    .Where(element => element["restrictions"].Text("reservation") == kind))
                .Where(element => Applies(element["restrictions"], usage, used[0], kwhBefore))
                .Select(element => element.Child("price_components", "type", type))
                .FirstOrDefault(found => found is not null);
            if (component is not null && !usage.IsFree && volumeOf(usage) > 0)
            {
                lines.Add((component, volumeOf(usage)));
            }

            kwhBefore += usage.Kwh;
        }

        return lines;
    }

    private bool Applies(JsonNode? rules, Usage usage, Usage first, decimal kwhBefore)
    {
        DateTimeOffset local = TimeZoneInfo.ConvertTime(usage.Start, zone);
        string time = local.ToString("HH:mm", CultureInfo.InvariantCulture);
        string date = local.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        decimal seconds = (decimal)(usage.Start - first.Start).Ticks / TimeSpan.TicksPerSecond;
        return IsWithin(time, rules.Text("start_time"), rules.Text("end_time"))
            && IsWithin(date, rules.Text("start_date"), rules.Text("end_date"))
            && IsWithin(rules, "kwh", kwhBefore)
            && IsWithin(rules, "duration", seconds)
            && IsWithin(rules, "power", usage.Kw ?? (usage.Hours > 0 ? usage.Kwh / usage.Hours : 0))
            && (usage.Amperes is { } amperes
                ? IsWithin(rules, "current", amperes)
                : (rules.Number("min_current") ?? rules.Number("max_current")) is null)
            && (rules?["day_of_week"] is not JsonArray { Count: > 0 } days
                || days.Any(day => OcpiJson.SameId($"{day}", $"{local.DayOfWeek}")));
    }
}

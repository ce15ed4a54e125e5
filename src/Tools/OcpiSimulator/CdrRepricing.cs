using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Prices a received CDR again from its own periods and tariff, as an eMSP does.</summary>
public static class CdrRepricing
{
    /// <summary>Half a unit for rounding the total, and one for rounding its parts.</summary>
    private const decimal MinorUnitsOffMax = 1.5m;

    /// <summary>Either kind of time may be rounded up to a whole second.</summary>
    private const decimal SecondsOffMax = 2;

    /// <summary>A period's hours have four decimals.</summary>
    private const decimal HoursOffMax = 0.0001m;

    private static readonly string[] s_localRules =
        ["start_time", "end_time", "start_date", "end_date", "day_of_week"];

    private static readonly string[] s_withoutCents = ["CLP", "ISK", "JPY", "KRW", "PYG", "VND"];

    /// <summary>Returns how the CDR's total differs from that price, or null if it does not.
    /// </summary>
    /// <param name="cdr">A CDR of any OCPI version. It is checked only if it has one tariff.
    /// </param>
    /// <param name="timeZone">Its location's zone. Without it, a tariff by local time is not
    /// checked.</param>
    public static string? FindMismatch(JsonObject cdr, string? timeZone)
    {
        if (cdr.Items("tariffs").ToList() is not [var tariff]
            || FindZone(tariff, cdr["location"].Text("time_zone") ?? timeZone) is not { } zone)
        {
            return null;
        }

        // OCPI 2.1.1 has no taxes, and its tariff applies to every period.
        bool is211 = cdr.Number("total_cost") is not null;
        List<Usage> periods =
        [
            .. cdr.Items("charging_periods").SelectMany(period => Read(
                period, !is211 && !OcpiJson.SameId(period.Text("tariff_id"), tariff.Text("id")))),
        ];
        (decimal net, decimal gross) = new Pricing(tariff, zone, periods).Sum();
        int sign = cdr.IsTrue("credit") ? -1 : 1;
        JsonNode? total = cdr["total_cost"];
        decimal? statedNet =
            sign * (total.Number("excl_vat") ?? total.Number("before_taxes") ?? cdr.TotalCost());
        decimal? statedGross = sign * cdr.TotalCost();
        decimal tolerance = FindTolerance(cdr, tariff);
        return Compare("before taxes", statedNet, net)
            ?? (is211 ? null : Compare("with taxes", statedGross, gross));

        string? Compare(string what, decimal? stated, decimal priced) =>
            Math.Abs((stated ?? priced) - priced) > tolerance
                ? FormattableString.Invariant(
                    $"the CDR {cdr.Text("id")} has {stated} {what}, but its tariff gives ")
                    + FormattableString.Invariant($"{priced:0.####} for its periods")
                : null;
    }

    private static TimeZoneInfo? FindZone(JsonObject tariff, string? name)
    {
        if (name is not null && TimeZoneInfo.TryFindSystemTimeZoneById(name, out var found))
        {
            return found;
        }

        bool isLocal = tariff.Items("elements")
            .Any(each => s_localRules.Any(rule => each["restrictions"]?[rule] is not null));
        return isLocal ? null : TimeZoneInfo.Utc;
    }

    private static decimal FindTolerance(JsonObject cdr, JsonObject tariff)
    {
        decimal perHour = tariff.Items("elements").SelectMany(x => x.Items("price_components"))
            .Where(each => each.Text("type") is "TIME" or "PARKING_TIME")
            .Max(each => each.Number("price") * (1 + ((each.Number("vat") ?? 0) / 100))) ?? 0;
        decimal hours =
            (SecondsOffMax / 3600) + (HoursOffMax * cdr.Items("charging_periods").Count());
        decimal unit = s_withoutCents.Contains(cdr.Text("currency")) ? 1 : 0.01m;
        return (MinorUnitsOffMax * unit) + (perHour * hours);
    }

    private static IEnumerable<Usage> Read(JsonObject period, bool isFree)
    {
        Usage charging = new(
            period.Time("start_date_time") ?? default, TimeOf("TIME"), VolumeOf("ENERGY") ?? 0,
            IsParking: false)
        {
            IsFree = isFree,
            Kw = VolumeOf("MAX_POWER"),
            Amperes = VolumeOf("MAX_CURRENT"),
        };
        Usage idle = charging with { Kwh = 0 };
        if (VolumeOf("RESERVATION_TIME") is not null)
        {
            yield return idle with { Duration = TimeOf("RESERVATION_TIME"), IsReserved = true };
        }

        if (VolumeOf("PARKING_TIME") is not null)
        {
            yield return idle with { Duration = TimeOf("PARKING_TIME"), IsParking = true };
        }

        if ((VolumeOf("ENERGY") ?? VolumeOf("TIME") ?? VolumeOf("FLAT")) is not null)
        {
            yield return charging;
        }

        decimal? VolumeOf(string type) => period.Child("dimensions", "type", type).Number("volume");

        TimeSpan TimeOf(string type) => TimeSpan.FromTicks(
            (long)(Math.Clamp(VolumeOf(type) ?? 0, 0, 1_000_000) * TimeSpan.TicksPerHour));
    }
}

using System.Globalization;
using System.Text.Json.Nodes;
using NodaTime;
using NodaTime.Text;
using Tomada.Common;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Import.Pricing;

/// <summary>The price of a hypothetical session under the tariff in a file.</summary>
/// <param name="Price">The price, computed with the ledger's rules.</param>
/// <param name="Zone">The location's time zone.</param>
public sealed record SessionQuote(SessionPrice Price, DateTimeZone Zone)
{
    /// <summary>Bounds the numbers in a period so that their products fit in a long.</summary>
    private const decimal NumberMax = 1_000_000;

    private static readonly LocalDateTimePattern s_start =
        LocalDateTimePattern.CreateWithInvariantCulture("yyyy-MM-dd'T'HH:mm");

    /// <param name="file">A file with one OCPI tariff.</param>
    /// <param name="periods">Consecutive periods, such as charge:60m:20kWh.</param>
    /// <param name="start">The local start time, such as 2026-11-23T16:55.</param>
    /// <param name="zoneName">The location's IANA time zone.</param>
    /// <param name="note">Receives remarks about the tariff.</param>
    /// <exception cref="UserException">An input is invalid.</exception>
    public static SessionQuote Compute(
        FileInfo file, string[] periods, string start, string zoneName, Action<string> note)
    {
        (JsonObject tariff, OcpiTariff prices) =
            TariffFile.Read(OcpiFeed.ReadFile($"{file}"), $"{file}");
        if (!LocalClock.IsZone(zoneName))
        {
            throw Usage($"--zone: {TimeZones.WhyNot(zoneName)}");
        }

        DateTimeZone zone = LocalClock.Zone(LocalClock.Version, zoneName);
        PricedSession session = ParseSession(periods, start, zone);
        SessionQuote quote = new(OcpiPricing.Price(prices, session), zone);
        PriceList list = PriceList.Of(tariff, default, prices);
        Timestamp from = session.Periods[0].Window.From;
        if (from < list.From)
        {
            note($"this tariff is not valid until {quote.Format(list.From.Value)} ({zone.Id})");
        }

        if (from >= list.Until)
        {
            note($"this tariff expired on {quote.Format(list.Until.Value)} ({zone.Id})");
        }

        if (!list.IsForRoaming)
        {
            note($"this tariff has the type {list.Type}, so it does not apply to roaming drivers");
        }

        return quote;
    }

    /// <summary>Formats a time in the location's zone.</summary>
    public string Format(Timestamp time, string pattern = "yyyy-MM-dd HH:mm") =>
        Instant.FromUnixTimeMilliseconds(time.UnixMs).InZone(Zone).LocalDateTime
            .ToString(pattern, CultureInfo.InvariantCulture);

    private static PricedSession ParseSession(string[] periods, string start, DateTimeZone zone)
    {
        ParseResult<LocalDateTime> local = s_start.Parse(start);
        if (!local.Success)
        {
            throw Usage($"--at: '{start}' is not a local time. Use the form 2026-11-23T16:55.");
        }

        long ms = zone.AtLeniently(local.Value).ToInstant().ToUnixTimeMilliseconds();
        List<ChargingPeriod> all = [];
        foreach (string text in periods)
        {
            ChargingPeriod period = ParsePeriod(text, ms) ?? throw Usage(
                $"'{text}' is not a period. Use keep:15m, charge:60m:20kWh, "
                + "charge:60m:20kWh:16A or park:40m.");
            if (period.Activity == Activity.Reserved
                && all is [.., { Activity: not Activity.Reserved }])
            {
                throw Usage($"'{text}' follows charging or parking. Put keep periods first.");
            }

            all.Add(period);
            ms = period.Window.Until.UnixMs;
        }

        if (all.Sum(each => each.EnergyWh) > LedgerLimits.EnergyWhMax
            || ms - all[0].Window.From.UnixMs > LedgerLimits.SessionMsMax)
        {
            throw Usage("the session exceeds 1,000 kWh or 1,000 days. Use smaller periods.");
        }

        return new PricedSession(
            [.. all], all.All(each => each.Activity == Activity.Reserved), zone.Id);
    }

    private static ChargingPeriod? ParsePeriod(string text, long fromMs)
    {
        string[] parts = text.Split(':');
        Activity? activity = parts switch
        {
            ["keep", _] => Activity.Reserved,
            ["charge", ..] and { Length: >= 2 and <= 4 } => Activity.Charging,
            ["park", _] => Activity.Parking,
            _ => null,
        };
        if (activity is null)
        {
            return null;
        }

        long lengthMs = Number(parts[1], "m", 60_000) ?? Number(parts[1], "h", 3_600_000) ?? 0;
        long? energyWh = parts.Length > 2 ? Number(parts[2], "kWh", 1_000) : 0;
        long? currentMa = parts.Length > 3 ? Number(parts[3], "A", 1_000) : null;
        if (lengthMs <= 0 || energyWh is null || (parts.Length > 3 && currentMa is null))
        {
            return null;
        }

        TimeWindow window = new(new Timestamp(fromMs), new Timestamp(fromMs + lengthMs));
        return new ChargingPeriod(window, activity.Value, energyWh.Value, currentMa);
    }

    private static long? Number(string text, string unit, int scale) =>
        text.EndsWith(unit, StringComparison.Ordinal)
        && decimal.TryParse(
            text[..^unit.Length], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture,
            out decimal value)
        && value < NumberMax
            ? (long)(value * scale)
            : null;

    private static UserException Usage(string message) => new(ExitCodes.Usage, message);
}

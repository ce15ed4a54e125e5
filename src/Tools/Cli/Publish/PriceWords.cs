using System.Globalization;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary>
/// A price list as people read it: "R$ 2.09 / kWh, from 22:00 R$ 1.20 / kWh until 06:00".
/// </summary>
internal static class PriceWords
{
    private const decimal Micros = 1_000_000m;

    /// <summary>Of a transaction that publishes one; null of any other.</summary>
    public static string? Of(Body body) => body switch
    {
        PutTariff simple => Of(PriceUnits.Of(simple)),
        PutOcpiTariff ocpi => string.Join(", ", PartsOf(ocpi.Tariff)),
        _ => null,
    };

    /// <summary>Prices that are added up.</summary>
    public static string Of(IEnumerable<PriceUnit> prices) => string.Join(" + ", prices.Select(Of));

    public static string Of(PriceUnit price) => Amount(price.Micros, price.Currency)
        + price.Type switch
        {
            PriceDimension.Energy => " / kWh",
            PriceDimension.Time => " / h",
            PriceDimension.Flat => " a session",
            PriceDimension.ParkingTime => " / h of parking",
            _ => throw new System.Diagnostics.UnreachableException(price.Type.ToString()),
        };

    /// <summary>What always holds comes first, then what holds at times.</summary>
    private static IEnumerable<string> PartsOf(OcpiTariff tariff)
    {
        foreach (string each in OcpiTariffSize.IsLarge(tariff) ? Ranges(tariff) : Elements(tariff))
        {
            yield return each;
        }

        if (tariff.MinPrice is { } least)
        {
            yield return $"at least {Amount(least.BeforeTaxesMicros, tariff.Currency)}";
        }

        if (tariff.MaxPrice is { } most)
        {
            yield return $"at most {Amount(most.BeforeTaxesMicros, tariff.Currency)}";
        }

        if (tariff.TaxIncluded == TaxIncluded.No
            && tariff.Elements.Any(each => each.Components.Any(price => price.VatMicros > 0)))
        {
            yield return "and taxes";
        }
    }

    private static IEnumerable<string> Elements(OcpiTariff tariff) =>
        from each in tariff.Elements
        orderby each.Restrictions is not null
        let prices = Of(each.Components.Select(
            price => new PriceUnit(price.Type, price.PriceMicros, tariff.Currency)))
        select each.Restrictions is { } limits
            ? string.Join(' ', Before(limits).Append(prices).Concat(After(limits)))
            : prices;

    /// <summary>Summarizes a tariff that has too many elements for one line.</summary>
    private static IEnumerable<string> Ranges(OcpiTariff tariff) =>
        from price in tariff.Elements.SelectMany(each => each.Components)
        group price.PriceMicros by price.Type into all
        let highest = Of(new PriceUnit(all.Key, all.Max(), tariff.Currency))
        select all.Min() == all.Max()
            ? highest
            : $"{all.Count()} prices from {Amount(all.Min(), tariff.Currency)} to {highest}";

    private static IEnumerable<string> Before(PriceRestrictions limits)
    {
        if (limits.Reservation is { } kind)
        {
            yield return kind == ReservationKind.Reservation
                ? "for a reservation" : "for a reservation that nobody used";
        }

        if (limits.StartTime is { } start)
        {
            yield return $"from {Text(start)}";
        }
    }

    private static IEnumerable<string> After(PriceRestrictions limits)
    {
        if (limits.EndTime is { } end)
        {
            yield return $"until {Text(end)}";
        }

        if (!limits.Days.IsEmpty)
        {
            yield return $"on {string.Join(", ", limits.Days)}";
        }

        (string Words, string? Value)[] bounds =
        [
            ("since", limits.StartDate is { } first ? Text(first) : null),
            ("before", limits.EndDate is { } last ? Text(last) : null),
            ("after the first", Number(limits.MinWh, 1_000, "kWh")),
            ("for the first", Number(limits.MaxWh, 1_000, "kWh")),
            ("from", Number(limits.MinCurrentMa, 1_000, "A")),
            ("below", Number(limits.MaxCurrentMa, 1_000, "A")),
            ("from", Number(limits.MinPowerW, 1_000, "kW")),
            ("below", Number(limits.MaxPowerW, 1_000, "kW")),
            ("after", Number(limits.MinDurationS, 60, "min")),
            ("for the first", Number(limits.MaxDurationS, 60, "min")),
        ];
        foreach ((string words, string? value) in bounds)
        {
            if (value is not null)
            {
                yield return $"{words} {value}";
            }
        }
    }

    private static string Amount(long micros, Currency currency)
    {
        string sign = currency.Code switch
        {
            "BRL" => "R$",
            "EUR" => "€",
            "GBP" => "£",
            "USD" => "US$",
            _ => currency.Code,
        };
        string decimals = new('0', currency.Exponent);
        return $"{sign} " + (micros / Micros).ToString(
            $"#,0.{decimals}{new string('#', 6 - currency.Exponent)}",
            CultureInfo.InvariantCulture);
    }

    private static string? Number(long? value, long unit, string name) => value is { } some
        ? string.Create(CultureInfo.InvariantCulture, $"{(decimal)some / unit:0.###} {name}")
        : null;

    private static string Text(TimeOnly time) =>
        time.ToString("HH:mm", CultureInfo.InvariantCulture);

    private static string Text(DateOnly date) =>
        date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}

using System.Globalization;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>
/// A tax rate as the law states it. The ledger and OCPI know only rates of the price before tax, so
/// a rate of the total is stored as the rate that gives the same tax: 20% is stored as 25%.
/// </summary>
/// <param name="Percent">The legal rate.</param>
/// <param name="IsOfTotal">Whether the tax is part of its own base, as Brazil's ICMS is (Lei
/// Complementar 87/1996, article 13, § 1, I).</param>
public readonly record struct TaxRate(decimal Percent, bool IsOfTotal = false)
{
    public const string OfTotal = "-of-total";

    /// <summary>Describes the texts that <see cref="Parse"/> accepts.</summary>
    public const string Forms =
        $"a percentage up to 100, such as 17.5, or one up to 50 of the total, such as 20{OfTotal}";

    /// <summary>The stored rate, in percent of the price before tax.</summary>
    public decimal PercentOfNet =>
        IsOfTotal ? Math.Round(100 * Percent / (100 - Percent), 4) : Percent;

    /// <summary>The stored rate, in millionths of the price before tax.</summary>
    public int Micros => (int)(PercentOfNet * 10_000);

    /// <summary>Returns whether a rate in a currency is normally one of the total.</summary>
    public static bool IsUsuallyOfTotal(Currency currency) => currency == Currency.Brl;

    /// <summary>
    /// Finds the legal rate of a stored one. Both forms give the same tax. It is one of the total
    /// if that has at most two decimals, and is usual in the currency or explains a fourth decimal.
    /// </summary>
    public static TaxRate Of(int micros, Currency currency)
    {
        long hundredths = (long)Math.Round(10_000m * micros / (1_000_000m + micros));
        TaxRate ofTotal = new(hundredths / 100m, IsOfTotal: true);
        return hundredths is > 0 and <= 5_000 && ofTotal.Micros == micros
            && (micros % 10 != 0 || IsUsuallyOfTotal(currency))
            ? ofTotal
            : new(micros / 10_000m);
    }

    /// <summary>Reads one of the <see cref="Forms"/>. Returns null for any other text.</summary>
    public static TaxRate? Parse(string text)
    {
        bool isOfTotal = text.EndsWith(OfTotal, StringComparison.Ordinal);
        bool isNumber = decimal.TryParse(
            isOfTotal ? text[..^OfTotal.Length] : text, NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture, out decimal percent);
        return isNumber && (isOfTotal
            ? percent is { Scale: <= 2 } and <= 50
            : percent is { Scale: <= 4 } and <= 100)
            ? new TaxRate(percent, isOfTotal)
            : null;
    }

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture, $"{Percent} %{(IsOfTotal ? " of total" : "")}");
}

/// <summary>Gives files and documents the legal rate of an amount.</summary>
public static class TaxRates
{
    public static TaxRate? LegalRate(this TaxPart part) =>
        part.RateMicros is { } micros ? TaxRate.Of(micros, part.Net.Currency) : null;

    public static decimal? RatePercent(this TaxPart part) => part.LegalRate()?.Percent;
}

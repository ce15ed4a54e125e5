using Tomada.Charging;

namespace Tomada.Settlement.Statements;

/// <summary>Converts tax rates for files and documents.</summary>
public static class TaxRates
{
    public static decimal? RatePercent(this TaxPart part) => part.RateMicros / 10_000m;
}

using System.Collections.Immutable;

namespace Tomada.Ledger;

/// <summary>Checks that the ledger can store an OCPI tariff and every CDR that it prices.</summary>
public static class OcpiTariffSize
{
    /// <summary>Returns why an edition does not take so many elements, or null.</summary>
    public static string? WhyNot(int elements, Edition edition)
    {
        int max = edition.PricesQuarterHours
            ? LedgerLimits.OcpiElementsMax
            : LedgerLimits.TariffElementsMax;
        if (elements > 0 && elements <= max)
        {
            return null;
        }

        string why = $"elements: the tariff has {elements}, but the ledger takes 1 to {max}; use "
            + "fewer and longer price periods";
        return elements is > 0 and <= LedgerLimits.OcpiElementsMax
            ? $"{why}, or raise the network to edition 4 with 'tomada network upgrade'"
            : why;
    }

    /// <summary>Returns whether a tariff needs <see cref="Edition.PricesQuarterHours"/>.</summary>
    public static bool IsLarge(OcpiTariff? tariff) =>
        tariff?.Elements.Length > LedgerLimits.TariffElementsMax;

    /// <exception cref="FormatException">The elements exceed a limit of every edition.</exception>
    internal static ImmutableArray<OcpiElement> Require(ImmutableArray<OcpiElement> elements) =>
        WhyNot(elements) is { } why ? throw new FormatException(why) : elements;

    /// <summary>Does the same for a codec, which names the field itself.</summary>
    internal static ImmutableArray<OcpiElement> RequireField(ImmutableArray<OcpiElement> all) =>
        WhyNot(all) is { } why ? throw new FormatException($"{why.Split(' ', 2)[1]}.") : all;

    /// <summary>Returns the different start and end times, in minutes after midnight.</summary>
    internal static SortedSet<int> MinutesOf(ImmutableArray<OcpiElement> elements) =>
    [
        .. elements.Select(each => each.Restrictions?.StartTime)
            .Concat(elements.Select(each => each.Restrictions?.EndTime))
            .OfType<TimeOnly>().Select(each => (60 * each.Hour) + each.Minute),
    ];

    private static string? WhyNot(ImmutableArray<OcpiElement> elements)
    {
        // So few elements cannot reach the other limits.
        if (elements.Length is > 0 and <= LedgerLimits.TariffElementsMax)
        {
            return null;
        }

        if (WhyNot(elements.Length, Edition.Newest) is { } count)
        {
            return count;
        }

        int prices = elements.Sum(each => each.Components.Length);
        if (prices > LedgerLimits.OcpiPricesMax)
        {
            return $"elements: the tariff has {prices} price components, but the ledger takes "
                + $"{LedgerLimits.OcpiPricesMax}; move those that never change into one element";
        }

        int times = MinutesOf(elements).Count;
        if (times > LedgerLimits.OcpiTimesMax)
        {
            return $"elements: the tariff has {times} different start and end times, but the "
                + $"ledger takes {LedgerLimits.OcpiTimesMax}; use whole quarters of an hour";
        }

        int bytes = elements.Sum(each => OcpiElement.Codec.Encode(each).Length);
        return bytes > LedgerLimits.OcpiElementsBytesMax
            ? $"elements: the tariff has {bytes} bytes, but the ledger takes "
                + $"{LedgerLimits.OcpiElementsBytesMax}; use fewer restrictions"
            : null;
    }
}

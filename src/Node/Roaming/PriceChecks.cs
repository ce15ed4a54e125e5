using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming;

/// <summary>Finds what a person must know before publishing tariffs.</summary>
public static class PriceChecks
{
    /// <inheritdoc cref="PriceUnits.FarFromUsual"/>
    public static UnusualPriceAnswer? FindUnusual(
        IEnumerable<Body> published, IEnumerable<Body> network) =>
        PriceUnits.FarFromUsual(published, network) is var (price, usual)
            ? new(
                EnumNames.UpperSnake(price.Type.ToString()), price.Currency.Code, price.Micros,
                usual.Micros)
            : null;

    /// <summary>Lists the tariffs that lack a price from some time on, the earliest first.
    /// </summary>
    /// <param name="published">The records to publish.</param>
    /// <param name="timeZone">Where they apply. Default: that of their first location, or UTC.
    /// </param>
    /// <param name="now">The ledger time.</param>
    public static PriceGapAnswer[] ListGaps(
        IReadOnlyCollection<Body> published, string? timeZone, Timestamp now)
    {
        string zone =
            timeZone ?? published.OfType<PutLocation>().FirstOrDefault()?.TimeZone ?? "UTC";
        return
        [
            .. from each in published.OfType<PutOcpiTariff>()
               let start = PriceGaps.FindNext(each.Tariff.WithZonesOf(Edition.Newest), zone, now)
               where start is not null
               orderby start
               select new PriceGapAnswer($"{each.Id}", start.Value),
        ];
    }
}

using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>What one unit costs.</summary>
/// <param name="Type">What is priced: a kWh, an hour, a session.</param>
/// <param name="Micros">Millionths of the currency.</param>
/// <param name="Currency">The currency.</param>
/// <param name="Reservation">Set for a reservation fee or a no-show fee.</param>
public sealed record PriceUnit(
    PriceDimension Type, long Micros, Currency Currency, ReservationKind? Reservation = null);

/// <summary>The unit prices of price lists of either form, and which are far from usual.</summary>
public static class PriceUnits
{
    /// <summary>A price is unusual if it differs from the median by this factor or more.</summary>
    public const int UnusualFactor = 10;

    /// <summary>Those that a price list has; none of another transaction.</summary>
    public static IReadOnlyList<PriceUnit> Of(Body body) => body switch
    {
        PutTariff simple => Of(new TariffContent(simple.Tariff, null)),
        PutOcpiTariff ocpi => Of(new TariffContent(null, ocpi.Tariff)),
        _ => [],
    };

    /// <summary>Lists a tariff's prices. A simple tariff uses only the first of each kind.
    /// </summary>
    public static IReadOnlyList<PriceUnit> Of(TariffContent tariff) => tariff.Ocpi is { } ocpi
        ?
        [
            .. from element in ocpi.Elements
               from each in element.Components
               select new PriceUnit(
                   each.Type, each.PriceMicros, ocpi.Currency, element.Restrictions?.Reservation),
        ]
        :
        [
            .. tariff.Simple!.Elements.SelectMany(each => each.Components)
                .DistinctBy(each => each.Type)
                .Select(each => new PriceUnit(
                    Enum.Parse<PriceDimension>($"{each.Type}"), each.PriceMicros, tariff.Currency)),
        ];

    /// <summary>Returns the median of the prices above zero, or null if there are none.</summary>
    public static long? MedianOf(IEnumerable<long> micros) =>
        micros.Where(each => each > 0).Order().ToArray() is { Length: > 0 } sorted
            ? sorted[sorted.Length / 2]
            : null;

    /// <summary>
    /// What costs at least ten times as much as is usual in the network, or a tenth at most: a
    /// point may stand in the wrong place. Null when nothing does, or when nobody has a price to
    /// compare with.
    /// </summary>
    /// <param name="published">The price lists that shall be published.</param>
    /// <param name="network">Everybody's, with those that they replace.</param>
    public static (PriceUnit Price, PriceUnit Usual)? FarFromUsual(
        IEnumerable<Body> published, IEnumerable<Body> network)
    {
        Body[] known = [.. network];

        // Each company counts once, however many prices it has.
        ILookup<PriceUnit, long> usual = (
            from body in known
            let id = (body as PutTariff)?.Id ?? (body as PutOcpiTariff)?.Id
            from price in Of(body)
            group price.Micros by (id?.Company, Kind: price with { Micros = 0 }))
            .ToLookup(each => each.Key.Kind, each => MedianOf(each) ?? 0);

        // What stands on the ledger as it is was settled when it came there.
        HashSet<string> settled = [.. known.Select(KeyOf)];
        foreach (PriceUnit each in published.Where(each => !settled.Contains(KeyOf(each)))
            .SelectMany(Of))
        {
            if (each.Micros > 0 && MedianOf(usual[each with { Micros = 0 }]) is { } middle
                && Math.Max(each.Micros, middle) >= UnusualFactor * Math.Min(each.Micros, middle))
            {
                return (each, each with { Micros = middle });
            }
        }

        return null;
    }

    private static string KeyOf(Body body) => Convert.ToHexString(Body.Codec.Encode(body));
}

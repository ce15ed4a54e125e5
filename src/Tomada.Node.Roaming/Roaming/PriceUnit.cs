using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming;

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
    private const int Times = 10;

    /// <summary>Those that a price list has; none of another transaction.</summary>
    public static IReadOnlyList<PriceUnit> Of(Body body) => body switch
    {
        // Of several of one kind the first counts.
        PutTariff simple =>
        [
            .. simple.Tariff.Elements.SelectMany(each => each.Components)
                .DistinctBy(each => each.Type)
                .Select(each => new PriceUnit(
                    Enum.Parse<PriceDimension>(each.Type.ToString()),
                    each.PriceMicros,
                    simple.Tariff.Currency)),
        ],
        PutOcpiTariff ocpi =>
        [
            .. ocpi.Tariff.Elements.SelectMany(element => element.Components.Select(
                each => new PriceUnit(
                    each.Type, each.PriceMicros, ocpi.Tariff.Currency,
                    element.Restrictions?.Reservation))),
        ],
        _ => [],
    };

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
        ILookup<PriceUnit, long> usual = known.SelectMany(Of)
            .Where(each => each.Micros > 0)
            .ToLookup(each => each with { Micros = 0 }, each => each.Micros);

        // What stands on the ledger as it is was settled when it came there.
        HashSet<string> settled = [.. known.Select(KeyOf)];
        foreach (PriceUnit each in published.Where(each => !settled.Contains(KeyOf(each)))
            .SelectMany(Of))
        {
            long[] others = [.. usual[each with { Micros = 0 }].Order()];
            if (others.Length > 0 && each.Micros > 0
                && others[others.Length / 2] is var middle
                && (each.Micros >= middle * Times || middle >= each.Micros * Times))
            {
                return (each, each with { Micros = middle });
            }
        }

        return null;
    }

    private static string KeyOf(Body body) => Convert.ToHexString(Body.Codec.Encode(body));
}

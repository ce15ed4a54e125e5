using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>
/// Replaces the details of a trip that has not ended, or ended less than a day ago, for a reader
/// without a token.
/// </summary>
/// <param name="Amounts">The amounts in the withheld details.</param>
public sealed record WithheldAnswer(IEnumerable<AmountAnswer> Amounts)
{
    /// <summary>Adds up price caps, because each one's tariff could identify its stop.</summary>
    public static WithheldAnswer OfCaps(IEnumerable<Money> caps) => new(
    [
        .. caps.GroupBy(cap => cap.Currency).Select(same => new AmountAnswer(
            "PRICE_CAP",
            new Money(
                Math.Clamp(same.Sum(cap => cap.Amount), -Money.AmountMax, Money.AmountMax),
                same.Key))),
    ]);
}

/// <summary>An amount in withheld details.</summary>
/// <param name="Kind">`PRICE_CAP` of all legs together, `CDR`, `FEE` for a no-show fee or a
/// penalty, or `OWED` for the part of a disputed charge that is owed.</param>
/// <param name="Amount">The amount.</param>
public sealed record AmountAnswer(string Kind, Money Amount);

/// <summary>The part of the log whose raw entries this reader can download now.</summary>
/// <param name="Height">The height of its last block.</param>
/// <param name="TreeSize">The number of its entries.</param>
public sealed record ReadableLogAnswer(long Height, long TreeSize);

using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>
/// Replaces the details of a trip that has not ended, or ended less than a day ago, for a reader
/// without a token.
/// </summary>
/// <param name="Amounts">The amounts in the withheld details.</param>
public sealed record WithheldAnswer(IEnumerable<AmountAnswer> Amounts);

/// <summary>An amount in withheld details.</summary>
/// <param name="Kind">`PRICE_CAP` of a leg, `CDR`, `FEE` for a no-show fee or a penalty, or `OWED`
/// for the part of a disputed charge that is owed.</param>
/// <param name="Amount">The amount.</param>
public sealed record AmountAnswer(string Kind, Money Amount)
{
    public static AmountAnswer OfCap(Money cap) => new("PRICE_CAP", cap);
}

/// <summary>The part of the log whose raw entries this reader can download now.</summary>
/// <param name="Height">The height of its last block.</param>
/// <param name="TreeSize">The number of its entries.</param>
public sealed record ReadableLogAnswer(long Height, long TreeSize);

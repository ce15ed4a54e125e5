using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>What a driver pays under a retail plan.</summary>
/// <param name="Original">The total before any credit.</param>
/// <param name="Owed">The amounts after it, summed over all tax rates.</param>
/// <param name="Margin">The retail net amount minus the list net amount, after the credit.</param>
public sealed record RetailPrice(Money Original, TaxPart Owed, Money Margin)
{
    public Money Total => Owed.Total;

    /// <summary>Computes every retail amount: estimates, maximums, live costs, bills and fees.
    /// </summary>
    /// <param name="rule">The plan's rule; null for the list price.</param>
    /// <param name="list">The list amounts with tax, also under reverse charge.</param>
    /// <param name="maximum">The retail maximum that the driver was shown, if any.</param>
    /// <param name="remaining">What remains of the list total, if it was credited.</param>
    /// <param name="asked">What the CPO bills instead of a higher list total. It lowers the retail
    /// price by the same share, as a credit would.</param>
    public static RetailPrice Of(
        PriceRule? rule, ImmutableArray<TaxPart> list, Money? maximum = null,
        Money? remaining = null, Money? asked = null)
    {
        Money listTotal = Repricing.TotalOf(list);

        // A failed attempt is free, so it must not cost the plan's fee either.
        bool isFailed = listTotal.Amount == 0
            && list.Sum(each => each.EnergyWh) < LedgerLimits.FailedAttemptWh;
        ImmutableArray<TaxPart> retail =
            isFailed || rule?.Currency != listTotal.Currency ? list : Repricing.Apply(rule, list);
        if (asked is { } lower && lower.Amount < listTotal.Amount)
        {
            retail = Repricing.Scaled(retail, listTotal, lower);
            (list, listTotal) = (TaxSplit.Reduce(list, lower), lower);
        }

        if (maximum is { } most && most.Amount < Repricing.TotalOf(retail).Amount)
        {
            retail = TaxSplit.Reduce(retail, most);
        }

        TaxPart owed = Credited(retail);
        return new(Repricing.TotalOf(retail), owed, owed.Net - Credited(list).Net);

        // Nothing remains of a withdrawn session, even if its list price was 0.
        TaxPart Credited(ImmutableArray<TaxPart> parts) => remaining is { Amount: 0 } nothing
            ? TaxSplit.Of(nothing)[0]
            : Repricing.Scaled(parts, listTotal, remaining ?? listTotal)
                .Aggregate((sum, each) => sum.Plus(each))!;
    }
}

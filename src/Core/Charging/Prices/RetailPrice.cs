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

    /// <summary>What is owed at each tax rate.</summary>
    public ImmutableArray<TaxPart> Parts { get; init; } = [];

    /// <summary>Computes every retail amount: estimates, maximums, live costs, bills and fees.
    /// </summary>
    /// <param name="rule">The plan's rule; null for the list price.</param>
    /// <param name="list">The list amounts with tax, also under reverse charge.</param>
    /// <param name="maximum">The retail maximum that the driver was shown, if any.</param>
    /// <param name="remaining">What remains of the list total, if it was credited.</param>
    /// <param name="lowered">If the CPO asked for less than its tariff gives: both amounts. The
    /// retail price falls by the same share, as after a credit.</param>
    public static RetailPrice Of(
        PriceRule? rule, ImmutableArray<TaxPart> list, Money? maximum = null,
        Money? remaining = null, (ImmutableArray<TaxPart> Full, Money Asked)? lowered = null)
    {
        Money listTotal = Repricing.TotalOf(list);

        // A failed attempt is free, so it must not cost the plan's fee either.
        bool isFailed = listTotal.Amount == 0
            && list.Sum(each => each.EnergyWh) < LedgerLimits.FailedAttemptWh;
        rule = isFailed || rule?.Currency != listTotal.Currency ? null : rule;
        ImmutableArray<TaxPart> retail = Repricing.Apply(rule, list);
        if (lowered is var (full, asked) && asked.Amount < Repricing.TotalOf(full).Amount)
        {
            ImmutableArray<TaxPart> share = WithEnergyOf(
                full,
                Repricing.Scaled(Repricing.Apply(rule, full), Repricing.TotalOf(full), asked));

            // A cap can have lowered the list total further.
            bool isLower = Repricing.TotalOf(share).Amount < Repricing.TotalOf(retail).Amount;
            retail = asked == listTotal || isLower ? share : retail;
        }

        if (maximum is { } most && most.Amount < Repricing.TotalOf(retail).Amount)
        {
            retail = WithEnergyOf(retail, TaxSplit.Reduce(retail, most));
        }

        ImmutableArray<TaxPart> left = Credited(retail);
        TaxPart owed = Sum(left);
        return new(Repricing.TotalOf(retail), owed, owed.Net - Sum(Credited(list)).Net)
        {
            Parts = left,
        };

        // Nothing remains of a withdrawn session, even if its list price was 0.
        ImmutableArray<TaxPart> Credited(ImmutableArray<TaxPart> parts) =>
            remaining is { Amount: 0 } nothing
                ? TaxSplit.Of(nothing)
                : Repricing.Scaled(parts, listTotal, remaining ?? listTotal);

        // Unlike a credit, a lower price still sells all the energy that the CDR states.
        static ImmutableArray<TaxPart> WithEnergyOf(
            ImmutableArray<TaxPart> whole, ImmutableArray<TaxPart> cheaper) =>
            [.. cheaper.Zip(whole, (part, sold) => part with { EnergyWh = sold.EnergyWh })];

        static TaxPart Sum(ImmutableArray<TaxPart> parts) =>
            parts.Aggregate((sum, each) => sum.Plus(each))!;
    }
}

using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>What the same period would take to pay without netting, or netted by pairs.</summary>
internal static class ClearingSavings
{
    public static string Of(ClearingWorld world)
    {
        Claim[] claims = [.. world.Charges.Select(each => PeriodRules.ClaimOf(each.Cdr))];
        long[] pairs =
        [
            .. claims.GroupBy(Pair).Select(pair => Math.Abs(pair.Sum(claim =>
                claim.Debtor < claim.Creditor ? claim.Amount.Amount : -claim.Amount.Amount))),
        ];
        long[] netted =
            [.. Netting.Payments(Netting.Positions(claims)).Select(each => each.Amount.Amount)];
        long[] charges = [.. claims.Select(each => each.Amount.Amount)];
        return $"paid by {Text(netted)}; with bilateral netting: {Text(pairs)}; "
            + $"without netting: {Text(charges)}";
    }

    private static (CompanyId, CompanyId) Pair(Claim claim) => claim.Debtor < claim.Creditor
        ? (claim.Debtor, claim.Creditor)
        : (claim.Creditor, claim.Debtor);

    private static string Text(long[] payments) => string.Create(
        CultureInfo.InvariantCulture,
        $"{payments.Length:N0} payments of {payments.Sum() / 100:N0} BRL");
}

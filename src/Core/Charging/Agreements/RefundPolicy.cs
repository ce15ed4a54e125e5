using Tomada.Ledger;

namespace Tomada.Charging;

/// <summary>Keeps a company from returning money that it never received.</summary>
public static class RefundPolicy
{
    /// <summary>Returns whether the payer of an adjustment may lack the money that it returns.
    /// </summary>
    /// <param name="adjustment">The adjustment.</param>
    /// <param name="payments">The ledger's payments in the period that netted its charges.</param>
    public static bool LacksMoney(Adjustment adjustment, IEnumerable<Payment> payments) =>
        payments.Any(each => IsMissing(adjustment, each)) || ReversesUnpaid(adjustment);

    /// <summary>
    /// If netting sends the money to a third company, the report is enough, so that the third
    /// company cannot delay the adjustment. Without a report, the loss may still come back.
    /// </summary>
    private static bool IsMissing(Adjustment adjustment, Payment payment)
    {
        if (payment.From != adjustment.Payee)
        {
            return false;
        }

        if (payment.Amount.Currency != adjustment.Total.Currency)
        {
            return false;
        }

        // After a default, release 1.2 showed the rebate as not owed. Staff must decide on it.
        if (adjustment.Rebate is not null && payment.State == PaymentState.WrittenOff)
        {
            return true;
        }

        return payment.To == adjustment.Payer
            ? payment.State is not (PaymentState.Confirmed or PaymentState.Returned)
            : payment.State is PaymentState.Instructed or PaymentState.Overdue;
    }

    /// <summary>The totals do not show which earlier rebate a negative one takes back.</summary>
    private static bool ReversesUnpaid(Adjustment reversal) => reversal.Total.Amount < 0
        && Adjustment.ListRebates(reversal.Book).Any(each => each.Seller == reversal.Seller
            && each.Total.Currency == reversal.Total.Currency
            && each.Period < reversal.Period
            && each.Total.Amount > 0
            && each.RecordedBy(each.Payee) != each.Owed);
}

using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Describes rebates and payments as items of the journal. Each has the reference of its
/// bank transfer as its ID.</summary>
internal sealed class Settlements(Digest network, CompanyId self)
{
    public IEnumerable<(JournalAccount, JournalItem)> Of(Period period) =>
        from payment in period.Payments
        where payment.From == self || payment.To == self
        where payment.State is PaymentState.Confirmed or PaymentState.WrittenOff
        select Pay(
            PaymentReference.Of($"{network}", period.Number, payment.Number),
            period.Until ?? period.From, payment.From, payment.To, payment.Amount,
            isWrittenOff: payment.State == PaymentState.WrittenOff);

    public (JournalAccount, JournalItem) Of(OutsideDebt debt) => Pay(
        PaymentReference.OfOutside(network, debt.Period, self, debt.Party, debt.Total.Currency),
        debt.ByHand == 0 ? debt.ClosedAt!.Value : debt.ByHandAt, debt.Party, self, debt.Paid);

    public IEnumerable<(JournalAccount, JournalItem)> Of(Adjustment debt)
    {
        PaymentReference reference = PaymentReference.Of(network, debt);
        Timestamp at = debt.Credit?.At ?? debt.Rebate!.ComputedAt;

        // A rebate that only the partner has computed is a claim that nobody has checked.
        if (debt.Rebate is not { Own: null })
        {
            JournalItem item = JournalItem.Of(
                $"{reference}", ChargeType.Rebate, at, debt.Book.Partner, ChangeOf(debt));
            yield return (
                debt.Seller == self ? JournalAccount.Members : JournalAccount.Purchases,
                item with { IsReverseCharged = IsReverseCharged(debt) ? true : null });
        }

        if (debt.State == AdjustmentState.Paid)
        {
            yield return Pay(reference, at, debt.Payer, debt.Payee, debt.Transfer);
        }
    }

    private static bool IsReverseCharged(Adjustment debt) =>
        debt.Credit?.Terms.IsReverseCharged ?? SumsOf(debt).All(each => each.IsReverseCharged);

    private static IEnumerable<RebateSum> SumsOf(Adjustment debt) =>
        debt.Rebate!.Own!.Sums.Where(each => each.Net.Currency == debt.Total.Currency);

    /// <summary>Returns by how much an adjustment changes what the buyer owes, beyond the lines of
    /// its charge.</summary>
    private ImmutableArray<TaxPart> ChangeOf(Adjustment debt)
    {
        Money zero = Money.Zero(debt.Total.Currency);
        if (debt.Credit?.Terms is not { } credit)
        {
            return
            [
                .. SumsOf(debt).Select(x => new TaxPart(x.RateMicros, 0, zero, -x.Net, -x.Tax))
                    .DefaultIfEmpty(TaxSplit.Of(zero)[0]),
            ];
        }

        // The node cannot check that the credit of a penalty is from its creditor, so it does not
        // lower the charge itself.
        if (credit.IsPenalty && debt.Buyer == self)
        {
            return TaxSplit.Of(-credit.Total);
        }

        // The charge falls by the list amount, of which a rebate has already returned a part.
        Money returned = credit.From - credit.To - credit.Total;
        return credit.Total.Amount == 0
            ? TaxSplit.Of(returned)
            : [.. TaxSplit.Reduce(credit.Parts, returned).Select(x => x with { EnergyWh = 0 })];
    }

    private (JournalAccount, JournalItem) Pay(
        PaymentReference reference, Timestamp at, CompanyId payer, CompanyId payee, Money amount,
        bool isWrittenOff = false)
    {
        JournalItem item = JournalItem.Of(
            $"{reference}", ChargeType.Payment, at, payee == self ? payer : payee,
            TaxSplit.Of(payee == self ? amount : -amount));
        return (JournalAccount.Payments, item with { IsWrittenOff = isWrittenOff ? true : null });
    }
}

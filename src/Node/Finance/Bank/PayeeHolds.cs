using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Statements;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Bank;

/// <summary>
/// Decides which of a company's payments wait because their payee has not paid. Amounts in
/// different currencies are never set off, so only a debt in the same currency holds a payment.
/// </summary>
internal sealed class PayeeHolds
{
    private readonly HashSet<(CompanyId Payee, Currency Currency)> _late;
    private readonly HashSet<PaymentReference> _notReceived;

    public PayeeHolds(
        CompanyId self, LedgerState state, Timestamp now, IReadOnlyList<OwnAdjustment> adjustments,
        Func<int, Period?> findPeriod)
    {
        _notReceived =
            [.. adjustments.Where(x => x.LacksMoney(findPeriod)).Select(x => x.Reference)];
        _late =
        [
            .. from each in MoneyForecast.Open(state)
               where each.Payment.To == self
               where each.Due < now || each.Payment.State == PaymentState.Overdue
               select (each.Payment.From, each.Payment.Amount.Currency),
            .. from debt in state.Of(Tables.WrittenOffDebts).Keys
               where debt.Between.Creditor == self
               select (debt.Between.Debtor, debt.Currency),

            // A partner is not late with an amount that it has not signed, or rightly holds.
            .. from each in adjustments
               where each.IsOverdue && each.Debt.Payee == self
               where each.Debt.PartnersTotal == each.Debt.Total
               where !_notReceived.Contains(each.Reference)
               select (each.Debt.Payer, each.Debt.Total.Currency),
        ];
    }

    /// <summary>Returns the hold of a payment that this company owes, or null.</summary>
    public PaymentHold? Find(PaymentReference reference, CompanyId payee, Currency currency)
    {
        if (_late.Contains((payee, currency)))
        {
            return PaymentHold.PayeeLate;
        }

        return _notReceived.Contains(reference) ? PaymentHold.NotReceived : null;
    }
}

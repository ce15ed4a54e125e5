using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Measures how much of a credit limit a debtor has used.</summary>
internal static class CreditUse
{
    /// <summary>
    /// Returns what a creditor would lose if the debtor paid nothing more, in minor units. Netting
    /// may tell the debtor to pay someone else, but that loss would return to this creditor.
    /// </summary>
    public static long Of(Working state, DebtId debt)
    {
        long used = Debts.SumOf(state, debt);
        if (!state.Edition.CountsCreditByCreditor)
        {
            return used;
        }

        (CompanyId creditor, CompanyId debtor) = debt.Between;
        foreach (Period period in UnpaidPeriods.Of(state, debtor))
        {
            GrossId gross = new(period.Number, debtor, debt.Currency);
            if (GrossDebts.Of(state, gross).IsEmpty)
            {
                continue;
            }

            Payment[] netted =
            [
                .. UnpaidPeriods.PaymentsOf(state, period, debtor, debt.Currency)
                    .Where(each => each.Kind is null or PaymentKind.Cover),
            ];
            long owed = GrossDebts.Owed(state, gross, creditor)
                - GrossDebts.Owed(state, gross with { Debtor = creditor }, debtor);
            used += Math.Clamp(owed, 0, netted.Sum(each => each.Amount.Amount))
                - netted.Where(each => each.To == creditor).Sum(each => each.Amount.Amount);
        }

        return used;
    }

    /// <summary>
    /// Returns what counts against the network's limit: the debts to creditors without a limit of
    /// their own. A disputed amount counts only at its own creditor, so no CPO can lock an eMSP out
    /// at the others.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="debtor">The company that asks for credit.</param>
    /// <param name="currency">The currency of that credit.</param>
    /// <param name="asked">The creditors that it asks.</param>
    public static long OfNetworkLimit(
        Working state, CompanyId debtor, Currency currency, IReadOnlyCollection<CompanyId> asked)
    {
        long used = 0;
        foreach (CompanyId creditor in state.Members.Rows.Keys.Concat(state.Parties.Rows.Keys))
        {
            state.Work.Add(1);
            DebtId debt = new(new DebtorId(creditor, debtor), currency);
            if (creditor == debtor || CreditRules.Find(state, debt) is not null)
            {
                continue;
            }

            state.Of(Tables.Disputed).TryGet(debt, out long disputed);
            used += Math.Max(0, Of(state, debt) - (asked.Contains(creditor) ? 0 : disputed));
        }

        return used;
    }
}

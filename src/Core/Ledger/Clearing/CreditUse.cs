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
        (CompanyId creditor, CompanyId debtor) = debt.Between;
        if (!state.Edition.CountsCreditByCreditor)
        {
            return Debts.SumOf(state, debt);
        }

        if (HasTooManyPeriods(state, debtor))
        {
            return DebtsOf(state, debtor, debt.Currency).Sum(each => OwedOf(state, each));
        }

        return OwedOf(state, debt)
            + Corrections(state, debtor, debt.Currency, creditor).Sum(each => each.Amount);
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
        bool isExact = !HasTooManyPeriods(state, debtor);
        ILookup<CompanyId, long> corrections =
            (isExact ? Corrections(state, debtor, currency, only: null) : [])
            .ToLookup(each => each.Creditor, each => each.Amount);
        long used = 0;
        foreach (DebtId debt in DebtsOf(state, debtor, currency)
            .Where(each => !isExact || CreditRules.Find(state, each) is null))
        {
            CompanyId creditor = debt.Between.Creditor;
            state.Of(Tables.Disputed).TryGet(debt, out long disputed);
            long owed = OwedOf(state, debt) + corrections[creditor].Sum();
            used += Math.Max(0, owed - (asked.Contains(creditor) ? 0 : disputed));
        }

        return used;
    }

    /// <summary>
    /// After a failed dispute, the debts hold the part that was netted a second time, and its
    /// reversal in the other direction. Neither uses credit.
    /// </summary>
    private static long OwedOf(Working state, DebtId debt)
    {
        (CompanyId creditor, CompanyId debtor) = debt.Between;
        WorkingTable<DebtId, long> reversals = state.Of(Tables.Reversals);
        reversals.TryGet(debt, out long again);
        reversals.TryGet(debt with { Between = new DebtorId(debtor, creditor) }, out long back);

        // A cut-off takes the charge out of the debts some steps before its reversal.
        bool isNetting = PeriodClosing.RefuseBetweenSteps(state) is not null;
        return Math.Max(0, Debts.SumOf(state, debt) - (isNetting ? 0 : again) - back);
    }

    private static bool HasTooManyPeriods(Working state, CompanyId debtor) =>
        UnpaidPeriods.CountOf(state, debtor) > ClearingLimits.UnpaidPeriodsMax;

    private static IEnumerable<DebtId> DebtsOf(Working state, CompanyId debtor, Currency currency)
    {
        state.Work.Add(state.Members.Rows.Count + state.Parties.Rows.Count);
        return state.Members.Rows.Keys.Concat(state.Parties.Rows.Keys)
            .Where(creditor => creditor != debtor)
            .Select(creditor => new DebtId(new DebtorId(creditor, debtor), currency));
    }

    /// <summary>
    /// Moves the debtor's netted payments from the companies that netting chose to those that it
    /// owed before.
    /// </summary>
    private static IEnumerable<(CompanyId Creditor, long Amount)> Corrections(
        Working state, CompanyId debtor, Currency currency, CompanyId? only)
    {
        foreach (Period period in UnpaidPeriods.Of(state, debtor))
        {
            GrossId gross = new(period.Number, debtor, currency);
            Payment[] netted =
            [
                .. UnpaidPeriods.PaymentsOf(state, period, debtor, currency)
                    .Where(each => each.Kind is null or PaymentKind.Cover),
            ];
            if (netted.Length == 0 || GrossDebts.Of(state, gross).IsEmpty)
            {
                continue;
            }

            long unpaid = netted.Sum(each => each.Amount.Amount);
            foreach ((CompanyId creditor, long owed) in GrossDebts.Of(state, gross)
                .Where(each => each.Creditor == (only ?? each.Creditor)))
            {
                state.Work.Add(1);
                long back = GrossDebts.Owed(state, gross with { Debtor = creditor }, debtor);
                yield return (creditor, Math.Clamp(owed - back, 0, unpaid));
            }

            foreach (Payment payment in netted.Where(each => each.To == (only ?? each.To)))
            {
                yield return (payment.To, -payment.Amount.Amount);
            }
        }
    }
}

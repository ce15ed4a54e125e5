using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Keeps every sum of money from overflowing, whatever the credit limits and tariffs are. Every
/// penalty, fee and CDR of a trip is bounded by a hold, so it is enough to check holds and the
/// reports of ad hoc sessions. They are the only steps that can still be rejected.
/// </summary>
internal static class DebtBounds
{
    /// <summary>Returns why the new holds are too large, or null.</summary>
    public static Outcome? Refuse(Working state, IEnumerable<(DebtId Debt, long Asked)> holds)
    {
        foreach ((DebtId debt, long asked) in holds)
        {
            if (FullCompany(state, debt, asked) is { } company)
            {
                return Outcome.Refused(
                    ReasonCode.AmountTooLarge, new Money(asked, debt.Currency), company);
            }
        }

        return null;
    }

    private static CompanyId? FullCompany(Working state, DebtId debt, long asked)
    {
        (CompanyId creditor, CompanyId debtor) = debt.Between;
        if (creditor == debtor)
        {
            state.Of(Tables.OwnHeld).TryGet(new HeldBy(debtor, debt.Currency), out long held);
            return held > ClearingLimits.DebtMax - asked ? debtor : null;
        }

        if (IsFull(state, debt, asked))
        {
            return debtor;
        }

        // A penalty flows from the CPO to the eMSP.
        DebtId back = debt with { Between = new DebtorId(debtor, creditor) };
        return IsFull(state, back, 0) ? creditor : null;
    }

    private static bool IsFull(Working state, DebtId debt, long asked)
    {
        state.Of(Tables.Debts).TryGet(debt, out long owed);
        AccountId suspense = new(debt.Between.Debtor, AccountKind.Suspense, debt.Currency);
        Int128 turnover = TurnoverOf(state.AccountOf(suspense))
            + TurnoverOf(state.AccountOf(suspense with { Kind = AccountKind.Clearing }));
        return owed > ClearingLimits.DebtMax - asked || turnover > ClearingLimits.TurnoverMax;
    }

    private static Int128 TurnoverOf(Account account) => (Int128)account.Debits + account.Credits;
}

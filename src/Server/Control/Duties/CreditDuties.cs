using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Control.Duties;

/// <summary>Finds the credit limits that will soon stop drivers, for both companies.</summary>
internal static class CreditDuties
{
    private const string Page = "finance/limits";

    public static IEnumerable<HealthFinding> List(LedgerState state, CompanyId self)
    {
        // After netting, a debt can name another creditor, and still use this one's limit.
        IEnumerable<DebtId> limited =
            from row in state.Of(Tables.CreditLimits)
            from limit in row.Value.Limits
            select new DebtId(row.Key, limit.Currency);
        return state.Of(Tables.Debts).Keys.Concat(limited)
            .Where(each => each.Between.Creditor == self || each.Between.Debtor == self)
            .Distinct()
            .Select(each => Describe(state, self, each))
            .OfType<HealthFinding>();
    }

    private static HealthFinding? Describe(LedgerState state, CompanyId self, DebtId debt)
    {
        (CompanyId creditor, CompanyId debtor) = debt.Between;
        Money limit =
            CreditRules.LimitOf(state, debt) ?? new Money(state.Rules.CreditLimit, debt.Currency);

        // A creditor that has set a limit of 0 wants no roaming with this debtor.
        if (limit.Amount == 0 && creditor == self)
        {
            return null;
        }

        long rest = (long)((Int128)limit.Amount * (1_000 - LedgerLimits.NearLimitPermille) / 1_000);
        if (!state.Members.ContainsKey(creditor) || Fits(rest + 1))
        {
            return null;
        }

        bool isReached = !Fits(1);
        string used = isReached ? "all" : $"{LedgerLimits.NearLimitPermille / 10}% or more";
        (string action, CompanyId partner, string message) = debtor == self
            ? ("askForCredit", creditor,
                $"You have used {used} of your credit limit of {limit} at {creditor}, which "
                + "rejects your drivers at the limit. Pay what is due, or ask for a higher limit.")
            : ("raiseLimit", debtor,
                $"{debtor} has used {used} of its credit limit of {limit}. Your node rejects its "
                + "drivers at the limit. Raise the limit, or ask it to pay.");
        return new(HealthCodes.CreditLimit, $"{creditor}/{debtor}/{debt.Currency}", message)
        {
            Duty = new(isReached ? $"{action}Now" : action, Page, partner, limit),
        };

        // The check that a driver meets, so that the notice and the rejection cannot disagree.
        bool Fits(long amount) =>
            Vouchers.CheckCredit(state, debtor, creditor, new(amount, debt.Currency))?.Reason?.Code
                is not (ReasonCode.CreditExceeded or ReasonCode.CreditorLimitExceeded);
    }
}

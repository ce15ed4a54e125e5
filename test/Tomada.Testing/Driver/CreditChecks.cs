using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Asks the ledger for credit, and compares its response with the model's debts.</summary>
internal static class CreditChecks
{
    /// <summary>A creditor risks no more than its own limit, whoever netting tells to pay it.
    /// </summary>
    public static void CheckOwnLimits(DebtModel model, LedgerState state)
    {
        foreach (((CompanyId creditor, CompanyId debtor), CreditLimits limits) in
            state.Of(Tables.CreditLimits))
        {
            foreach (Money limit in limits.Limits)
            {
                long atRisk = AtRisk(model, debtor, creditor, limit.Currency);
                Money beyond = limit with { Amount = Math.Max(0, limit.Amount - atRisk) + 1 };
                Guarantee.Defaults.Require(
                    Vouchers.CheckCredit(state, debtor, creditor, beyond) is not null,
                    "a debtor gets no credit beyond its creditor's limit",
                    $"{debtor} owes {creditor} {atRisk} of {limit} and gets {beyond} more.");
            }
        }
    }

    /// <summary>Debts under another creditor's own limit, or disputed, use up no credit.</summary>
    public static void CheckNetworkLimit(DebtModel model, LedgerState state)
    {
        foreach (var debts in model.Charges.GroupBy(each => (each.Debtor, each.Currency)))
        {
            (CompanyId debtor, Currency currency) = debts.Key;
            long others = state.Holds.Values
                .Where(each => each.Home == debtor && each.Amount.Currency == currency)
                .Sum(each => each.Amount.Amount)
                + model.Payments.Select(each => each.Payment)
                    .Where(each => each.IsOpen && each.From == debtor)
                    .Where(each => each.Amount.Currency == currency).Sum(each => each.Amount.Amount)
                + model.Charges.Where(each => each.Creditor == debtor && each.Currency == currency)
                    .Sum(each => Math.Max(0, each.NettedMost - each.Asked));
            foreach (CompanyId creditor in state.Members.Keys.Where(
                each => each != debtor && !HasOwnLimit(each)))
            {
                long owed = others + debts.Where(each => !HasOwnLimit(each.Creditor)).Sum(each =>
                    Math.Max(0, (each.Creditor == creditor ? each.Asked : Undisputed(each))
                        - each.NettedLeast));
                Outcome? refusal = owed < state.Rules.CreditLimit
                    ? Vouchers.CheckCredit(state, debtor, creditor, new Money(1, currency))
                    : null;
                Guarantee.ThirdParties.Require(
                    refusal?.Reason?.Code != ReasonCode.CreditExceeded,
                    "a debt that another creditor allowed, or that is disputed, blocks nobody",
                    $"{debtor} owes at most {owed} and gets no credit from {creditor}.");
            }

            bool HasOwnLimit(CompanyId creditor) => state.Of(Tables.CreditLimits)
                .GetValueOrDefault(new DebtorId(creditor, debtor))?.In(currency) is not null;
        }

        static long Undisputed(ModelCharge charge) =>
            charge is { Admitted: { } admitted, IsAccepted: false, HasOldDispute: false }
                ? admitted
                : charge.Asked;
    }

    /// <summary>
    /// Returns what the creditor surely loses if the debtor never pays again: the charges that are
    /// not netted, and its net claims in unpaid periods, as far as no other creditor shares them.
    /// Before edition 4, netting kept no record of those claims, and freed the creditor's limit.
    /// </summary>
    private static long AtRisk(
        DebtModel model, CompanyId debtor, CompanyId creditor, Currency currency)
    {
        ModelCharge[] owed = [.. model.Between(debtor, creditor, currency)];
        long atRisk = owed.Sum(each => Math.Max(0, each.Asked - each.NettedMost));
        foreach (var open in model.Payments
            .Where(each => each.Payment.From == debtor && each.Payment.Amount.Currency == currency)
            .Where(each => each.Payment is { IsOpen: true, Kind: null })
            .Where(each => each.Period > model.LastOldPeriod)
            .GroupBy(each => each.Period, each => each.Payment.Amount.Amount))
        {
            long toOthers = model.Charges
                .Where(each => each.Debtor == debtor && each.Currency == currency)
                .Where(each => each.Creditor != creditor && each.Creditor != debtor)
                .Sum(each => each.MostIn(open.Key));
            long gross = owed.Sum(each => Math.Min(each.Asked, each.LeastIn(open.Key)));
            long back = model.Between(creditor, debtor, currency).Sum(x => x.MostIn(open.Key))
                + owed.Sum(each => each.Refunded.GetValueOrDefault(open.Key));

            // A set-off, or a share of a loss that has ended, is no longer at risk.
            long takenOut = model.Payments.Where(each => each.Period == open.Key)
                .Select(each => each.Payment)
                .Where(each => each is { State: PaymentState.SetOff }
                    or { Kind: PaymentKind.Loss, IsOpen: false })
                .Where(x => x.From == debtor && x.To == creditor && x.Amount.Currency == currency)
                .Sum(each => each.Amount.Amount);
            atRisk += Math.Max(0, Math.Min(gross - back - takenOut, open.Sum() - toOthers));
        }

        return atRisk;
    }
}

using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What must hold of limits, and of the sums that are held against them.</summary>
internal static class DebtInvariants
{
    /// <summary>Checks every row; takes time in proportion to the state.</summary>
    public static void Check(LedgerState state)
    {
        Invariant.Require(
            state.Of(Tables.Debts).SequenceEqual(
                Indexes.Debts(state.Rows).OrderBy(debt => debt.Key)),
            "I3 what each company owes each other one is the sum of its holds and claims");
        Invariant.Require(
            state.Of(Tables.LatePayments).SequenceEqual(
                Indexes.LatePayments(state.Rows).OrderBy(late => late.Key)),
            "late payments are counted for each debtor");
        foreach ((PaymentId id, PaymentContest contest) in state.Of(Tables.PaymentContests))
        {
            bool isOpen = contest.EndedAt is null;
            Invariant.Require(
                state.Periods.TryGetValue(id.Period, out Period? period)
                    && period.State == PeriodState.Closed
                    && isOpen == (period.Payments[id.Number - 1].State == PaymentState.Contested),
                $"payment {id} is contested until that is decided");
            Invariant.Require(
                state.Of(Tables.DeadlineTimes).ContainsKey(new DeadlineSubject(
                    DeadlineKind.PaymentContest, id.ToString())) == isOpen,
                $"payment {id} has a deadline until somebody's word about it counts");
        }

        foreach ((PaymentId id, WriteOffVotes votes) in state.Of(Tables.WriteOffVotes))
        {
            Invariant.Require(
                state.Periods.TryGetValue(id.Period, out Period? period)
                    && period.Payments[id.Number - 1] is { IsOpen: true } payment
                    && !votes.Companies.Contains(payment.From),
                $"members other than its debtor vote to write off payment {id} while it is open");
        }

        foreach ((DebtorId id, CreditLimits row) in state.Of(Tables.CreditLimits))
        {
            Invariant.Require(
                id.Creditor != id.Debtor
                    && state.Members.ContainsKey(id.Creditor)
                    && state.Members.ContainsKey(id.Debtor),
                $"{id.Creditor} limits what {id.Debtor} owes, and both are members");
            Invariant.Require(
                row.Limits.Select(limit => limit.Currency).Distinct().Order()
                    .SequenceEqual(row.Limits.Select(limit => limit.Currency)),
                $"{id.Creditor} has one limit for {id.Debtor} in a currency");
        }
    }
}

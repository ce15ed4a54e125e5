using System.Runtime.InteropServices;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// What each company owes each other one: holds at its EVSEs, claims that no period has netted, and
/// payments that are not confirmed. What is owed the other way lessens nothing: it may be disputed
/// or stay unpaid. Kept as it changes, so that asking costs the same however much there is.
/// </summary>
internal static class Debts
{
    public static void Add(Working state, Claim claim) =>
        Change(state, IdOf(claim), claim.Amount.Amount);

    public static void Remove(Working state, Claim claim) =>
        Change(state, IdOf(claim), -claim.Amount.Amount);

    /// <summary>The same for many, with one change of each sum.</summary>
    public static void Remove(Working state, IEnumerable<Claim> claims)
    {
        Dictionary<DebtId, long> sums = [];
        foreach (Claim claim in claims)
        {
            ref long sum = ref CollectionsMarshal.GetValueRefOrAddDefault(
                sums, IdOf(claim), out _);
            sum += claim.Amount.Amount;
        }

        // Each sum changes alone, so their order means nothing.
        foreach ((DebtId debt, long sum) in sums)
        {
            Change(state, debt, -sum);
        }
    }

    /// <summary>In minor units, without <see cref="HoldRules.Passed"/>.</summary>
    public static long SumOf(Working state, DebtId debt)
    {
        state.Of(Tables.Debts).TryGet(debt, out long sum);
        return sum - HoldRules.Passed(state)
            .Where(hold => IdOf(hold) == debt)
            .Sum(hold => hold.Amount.Amount);
    }

    public static DebtId IdOf(Claim claim) =>
        new(new DebtorId(claim.Creditor, claim.Debtor), claim.Amount.Currency);

    /// <summary>What the leg's home may come to owe for it.</summary>
    public static Claim OfHold(CompanyId home, LegRequest leg) =>
        new(home, leg.Evse.Company, leg.PriceCap);

    public static Claim OfPayment(Payment payment) =>
        new(payment.From, payment.To, payment.Amount);

    /// <summary>Everything that is owed, from the rows that say it.</summary>
    public static IEnumerable<Claim> All(StateRows rows)
    {
        int open = rows.Of(Tables.Periods).Keys.LastOrDefault();
        return HoldRules.All(rows)
            .Concat(rows.Of(Tables.Cdrs).Values
                .Where(cdr => cdr.StandingIn(open).State
                    is not (CdrState.Settled or CdrState.Credited))
                .Select(PeriodRules.ClaimOf))
            .Concat(DueCdrs.Claims(ArchivedDue.Of(rows)))
            .Concat(rows.Of(Tables.Disputes).Values.Select(DisputeBooks.DebtOf))
            .Concat(rows.Of(Tables.BrokenLegs).Values
                .Where(broken => broken.IsOwed).Select(broken => broken.Claim))
            .Concat(rows.Of(Tables.Periods).Values.SelectMany(period => period.Payments)
                .Where(payment => payment.IsOpen).Select(OfPayment));
    }

    private static void Change(Working state, DebtId id, long amount)
    {
        if (id.Between.Debtor == id.Between.Creditor || amount == 0)
        {
            return;
        }

        long sum = Sums.Add(state.Of(Tables.Debts), id, amount);
        if (sum == 0 || sum == amount)
        {
            Obligations.Count(state, id.Between, sum == 0 ? -1 : 1);
        }
    }
}

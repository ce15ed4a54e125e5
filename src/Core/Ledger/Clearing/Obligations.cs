using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What a former member must still finish.</summary>
public static class Obligations
{
    /// <summary>
    /// Returns whether the company is party to a leg that has not ended, to a debt, or to an open
    /// dispute. Before edition 3, charges that are not netted yet count only by their balance.
    /// </summary>
    public static bool Has(LedgerState state, CompanyId company) => state.Edition.CountsOpenMatters
        ? state.Of(Tables.OpenMatters).ContainsKey(company)
        : HasByScan(
            state.Holds, state.Trips, state.Accounts, state.Of(Tables.Disputes),
            state.Edition.ReturnsLosses ? state.Periods.Values : [], company);

    internal static bool Has(Working state, CompanyId company) => state.Edition.CountsOpenMatters
        ? state.Of(Tables.OpenMatters).Contains(company)
        : HasByScan(
            state.Holds.Rows, state.Trips.Rows, state.Accounts.Rows, state.Of(Tables.Disputes).Rows,
            state.Edition.ReturnsLosses ? state.Periods.Rows.Values : [], company);

    /// <summary>Counts a matter that opens (1) or ends (−1) for both of its parties.</summary>
    internal static void Count(Working state, DebtorId parties, int more)
    {
        Sums.Add(state.Of(Tables.OpenMatters), parties.Debtor, more);
        Sums.Add(state.Of(Tables.OpenMatters), parties.Creditor, more);
    }

    /// <summary>Counts each debt, each hold that is part of no debt, and each open dispute.
    /// </summary>
    internal static IEnumerable<KeyValuePair<CompanyId, long>> Derive(StateRows rows) => Sums.Of(
        Indexes.Debts(rows).Select(debt => debt.Key.Between)
            .Concat(HoldRules.All(rows)
                .Where(hold => !hold.MovesMoney).Select(hold => Debts.IdOf(hold).Between))
            .Concat(rows.Of(Tables.Disputes).Values
                .Where(dispute => dispute.IsOpen).Select(DisputeBooks.PartiesOf))
            .SelectMany(parties => new[] { (parties.Debtor, 1L), (parties.Creditor, 1L) }));

    private static bool HasByScan(
        ImmutableSortedDictionary<LegId, Hold> holds,
        ImmutableSortedDictionary<TripId, Trip> trips,
        ImmutableSortedDictionary<AccountId, Account> accounts,
        ImmutableSortedDictionary<ChargeId, Dispute> disputes,
        IEnumerable<Period> periods,
        CompanyId company) =>
        accounts.Any(each => each.Key.Company == company
            && each.Key.Kind != AccountKind.Paid
            && each.Value.Debits != each.Value.Credits)
        || holds.Values.Any(hold => hold.Home == company
            || trips[hold.Leg.Trip].Legs[hold.Leg.Number - 1].Owner == company)
        || disputes.Values.Any(dispute => dispute.IsOpen
            && (dispute.Debtor == company || dispute.Creditor == company))
        || periods.Any(period => period.Payments.Any(payment => payment.IsOpen
            && (payment.From == company || payment.To == company)));
}

using Tomada.Ledger;
using static Tomada.Testing.Driver.CheckFailedException;

namespace Tomada.Testing.Driver;

/// <summary>
/// Checks the state after all deadlines have passed. From edition 3 on, only these may remain:
/// <list type="bullet">
/// <item>Payments that nobody has confirmed, because the ledger cannot see a bank transfer.</item>
/// <item>Accepted CDRs, penalties and credits, if the rules leave closing to the members.</item>
/// <item>From edition 4 on, refunds that wait for a contested payment.</item>
/// <item>Votes for new rules or for a write-off, which bind nobody.</item>
/// </list>
/// </summary>
internal static class SilenceChecks
{
    public static void CheckAfterSilence(LedgerState state)
    {
        None("deadline", state.Of(Tables.Deadlines).Keys);
        None("hold", state.Holds.Values);
        None("booking", state.Calendar.Values.SelectMany(each => each));
        None("waiting list", state.Of(Tables.WaitingAt).Keys);
        None("trip", state.Trips.Values.Where(
            each => each.State is TripState.Waiting or TripState.Held or TripState.Confirmed));
        None("session", state.Sessions.Values.Where(each => each.State == SessionState.Active));
        None("CDR", state.Cdrs.Values.Where(
            each => each.State is CdrState.Issued or CdrState.Acknowledged or CdrState.Disputed));
        None("dispute", state.Of(Tables.Disputes).Values.Where(each => each.IsOpen));
        None("member proposal", state.Proposals.Values);
        None("netting", state.Periods.Values.Where(each => each.State == PeriodState.CutOff));
        None("suspense account", state.Accounts.Where(each =>
            each.Key.Kind == AccountKind.Suspense && each.Value.Debits != each.Value.Credits));
        bool isContested = state.Periods.Values
            .Any(period => period.Payments.Any(each => each.State == PaymentState.Contested));
        if (state.Rules.PeriodMs is not null && !(isContested && state.Edition.CorrectsCharges))
        {
            None("clearing account", state.Accounts.Where(each =>
                each.Key.Kind == AccountKind.Clearing && each.Value.Debits != each.Value.Credits));
        }
    }

    /// <summary>Checks that companies that pay, former members too, leave nothing behind.</summary>
    public static void CheckAfterSettling(LedgerState state)
    {
        // A suspended creditor cannot confirm, and a sole member cannot judge its own payment.
        if (state.Members.Count == 1 && state.Of(Tables.Debts).Keys.Any(each =>
            state.Members.ContainsKey(each.Between.Debtor)
            && state.Parties[each.Between.Creditor].Status == PartyStatus.Suspended))
        {
            return;
        }

        Require(
            state.Of(Tables.Debts).IsEmpty,
            "every debt can be paid",
            state.Of(Tables.Debts).FirstOrDefault());
        Require(
            state.Trips.IsEmpty,
            "every trip leaves the state after it is paid",
            state.Trips.Keys.FirstOrDefault());
        Require(
            state.Of(Tables.Reports).IsEmpty,
            "every ad hoc session leaves the state after it is paid",
            state.Of(Tables.Reports).Keys.FirstOrDefault());
    }

    private static void None<T>(string what, IEnumerable<T> open) =>
        Require(!open.Any(), $"no {what} stays open after a long silence", open.FirstOrDefault());
}

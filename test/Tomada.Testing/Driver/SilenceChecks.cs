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
        if (state.Rules.PeriodMs is not null)
        {
            Claim[] waiting = [.. WaitingClaims(state)];
            None("clearing account", state.Accounts.Where(each =>
                each.Key.Kind == AccountKind.Clearing
                && each.Value.Debits - each.Value.Credits != BalanceOf(each.Key, waiting)));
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

    /// <summary>
    /// Lists the claims of each leg whose refund waits for a contested payment. A new CDR of that
    /// leg waits with the refund.
    /// </summary>
    private static IEnumerable<Claim> WaitingClaims(LedgerState state) =>
        from leg in state.Of(Tables.Disputes).Values.GroupBy(each => each.Session.Leg)
        where state.Edition.CorrectsCharges && state.Rules.PaymentMs is not null
        where leg.Any(each => AwaitsContest(state, each, leg))
        let cdrs = state.Cdrs.Values.Where(each =>
            each.Session.Leg == leg.Key && each is { State: CdrState.Accepted, DueIn: null })
        from claim in leg.Where(each => each.AwaitsNetting).Select(each => each.Claim)
            .Concat(cdrs.Select(each => new Claim(each.Home, each.Owner, each.Total)))
        select claim;

    private static bool AwaitsContest(
        LedgerState state, Dispute refund, IEnumerable<Dispute> ofLeg) =>
        refund.AwaitsNetting && refund.Claim.Creditor == refund.Debtor
        && state.Periods.Values
            .Where(period => ofLeg.SelectMany(each => each.Parts())
                .Any(part => (part.Corrects ?? part.SettledIn) == period.Number))
            .SelectMany(period => period.Payments)
            .Any(each => each.State == PaymentState.Contested && each.From == refund.Debtor
                && each.Amount.Currency == refund.Total.Currency);

    private static long BalanceOf(AccountId account, Claim[] claims) => claims
        .Where(each => each.Amount.Currency == account.Currency)
        .Sum(each => (each.Creditor == account.Company ? each.Amount.Amount : 0)
            - (each.Debtor == account.Company ? each.Amount.Amount : 0));

    private static void None<T>(string what, IEnumerable<T> open) =>
        Require(!open.Any(), $"no {what} stays open after a long silence", open.FirstOrDefault());
}

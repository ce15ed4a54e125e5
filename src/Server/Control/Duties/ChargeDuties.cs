using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Judging;
using Tomada.Primitives;

namespace Tomada.Node.Control.Duties;

/// <summary>Finds the CDRs and disputes that wait for a company, the most urgent first.</summary>
internal static class ChargeDuties
{
    private const string Page = "finance/disputes";

    /// <summary>Leaves out the newest CDRs, which the node is about to accept by itself.</summary>
    public static IEnumerable<SessionId> FindUnaccepted(
        LedgerState state, CompanyId self, Timestamp now)
    {
        long timeMs = state.Rules.AcceptanceMs;
        long waitedMs =
            Math.Min(timeMs / 10, (long)HealthLimits.WaitingReportedAfter.TotalMilliseconds);
        return
            from each in state.Of(Tables.Deadlines).Keys
                .TakeWhile(each => each.At.UnixMs <= now.UnixMs + timeMs - waitedMs)
            where each.Subject.Kind == DeadlineKind.CdrSilence
            let cdr = state.Cdrs[SessionId.Parse(each.Subject.Id)]
            where cdr.Home == self && cdr.Owner != self && cdr.Total.Amount > 0
            select cdr.Session;
    }

    public static HealthFinding? DescribeCdr(LedgerState state, SessionId id) =>
        state.Cdrs.GetValueOrDefault(id) is { State: CdrState.Issued or CdrState.Acknowledged } cdr
        && Deadlines.Find(state, DeadlineKind.CdrSilence, $"{id}") is { } until
            ? new(
                HealthCodes.CdrUnaccepted, $"{id}",
                $"Your company has not accepted CDR {id} of {cdr.Total} from {cdr.Owner}. Accept "
                + $"it, or dispute it by {Display.Time(until)}. Otherwise the ledger accepts it, "
                + "unless your node disputes an unusual price.")
            {
                Duty = new("checkCdr", Page, cdr.Owner, cdr.Total, until),
            }
            : null;

    public static IEnumerable<HealthFinding> ListResponses(LedgerState state, CompanyId self) =>
        from each in OpenDispute.List(state, DisputeState.AwaitsOwner)
        let dispute = each.Dispute
        where dispute.Creditor == self
        let until = each.UpheldAt ?? each.Until
        select new HealthFinding(
            HealthCodes.DisputeWaiting, $"{dispute.Session}",
            $"{dispute.Debtor} disputes your charge of {dispute.Lowered ?? dispute.Total}, and "
            + $"admits {dispute.Admitted}. Credit or uphold it by {Display.Time(until)}. Otherwise "
            + (each.UpheldAt is null ? "the ledger credits it." : "your node upholds it."))
        {
            Duty = new("respond", Page, dispute.Debtor, each.Amount, until),
        };

    public static IEnumerable<HealthFinding> ListVotes(LedgerState state, CompanyId self) =>
        from each in OpenDispute.List(state, DisputeState.AwaitsVotes)
        let dispute = each.Dispute
        where dispute.Debtor != self && dispute.Creditor != self
        where state.Members.ContainsKey(self)
        where !dispute.Votes.Any(vote => vote.Company == self)
        select new HealthFinding(
            HealthCodes.VoteWaiting, $"{dispute.Session}",
            $"{dispute.Debtor} disputes {each.Amount} of a charge from {dispute.Creditor}. Vote on "
            + $"it by {Display.Time(each.Until)}.")
        {
            Duty = new("judgeDispute", Page, dispute.Debtor, each.Amount, each.Until),
        };
}

using System.Globalization;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Statements;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// Finds the CDRs, disputes and payments that wait for this company, and that the ledger decides
/// without it at their deadline. Only for one thread.
/// </summary>
internal sealed class DutyWatch(CompanyId self)
{
    private const int Listed = HealthLimits.ProblemsPerCodeMax - 1;

    // The latest search's results, the most urgent first. Each check reads only these again.
    private readonly List<SessionId> _cdrs = [];
    private readonly List<ChargeId> _responses = [];
    private readonly List<ChargeId> _votes = [];
    private PaymentId[] _payments = [];
    private Timestamp _nextSearch;

    /// <param name="state">The latest state.</param>
    /// <param name="now">The time on the ledger clock.</param>
    public IEnumerable<HealthFinding> Check(LedgerState state, Timestamp now)
    {
        if (now >= _nextSearch)
        {
            _nextSearch = now.Plus(HealthLimits.DeadlineSearchPeriod);
            Search(state, now);
        }

        return
        [
            .. Limit(_responses.Select(id => DescribeResponse(state, id))),
            .. Limit(_votes.Select(id => DescribeVote(state, id))
                .Concat(_payments.Select(id => DescribeVote(state, id)))),
            .. Limit(_cdrs.Select(id => DescribeCdr(state, id))),
            .. Limit(_payments.Select(id => DescribeReport(state, id))),
        ];
    }

    private static IEnumerable<HealthFinding> Limit(IEnumerable<HealthFinding?> all) =>
        all.OfType<HealthFinding>().Take(Listed + 1).Select((each, index) => index < Listed
            ? each
            : new(each.Code, "…", "More are waiting, and are listed once these are done."));

    private static string DescribeDeadline(LedgerState state, DeadlineKind kind, string id) =>
        Deadlines.Find(state, kind, id) is { } until ? $" by {Display.Time(until)}" : "";

    private static Payment? Find(LedgerState state, PaymentId id) =>
        state.Periods.GetValueOrDefault(id.Period)?.Payments[id.Number - 1];

    private void Search(LedgerState state, Timestamp now)
    {
        long timeMs = state.Rules.AcceptanceMs;
        long waitedMs =
            Math.Min(timeMs / 10, (long)HealthLimits.WaitingReportedAfter.TotalMilliseconds);
        _cdrs.Clear();
        _responses.Clear();
        _votes.Clear();
        foreach (Deadline each in state.Of(Tables.Deadlines).Keys
            .TakeWhile(each => each.At.UnixMs <= now.UnixMs + timeMs - waitedMs))
        {
            Note(state, each.Subject);
        }

        _payments =
        [
            .. from each in MoneyForecast.Open(state)
               where each.Payment.ReferenceHash is not null && each.Payment.From != self
               select new PaymentId(each.Period, each.Payment.Number),
        ];
    }

    private void Note(LedgerState state, DeadlineSubject subject)
    {
        if (subject.Kind == DeadlineKind.CdrSilence)
        {
            Cdr cdr = state.Cdrs[SessionId.Parse(subject.Id)];
            if (cdr.Home == self && cdr.Owner != self && cdr.Total.Amount > 0)
            {
                _cdrs.Add(cdr.Session);
            }
        }
        else if (subject.Kind == DeadlineKind.Dispute)
        {
            Dispute dispute = state.Of(Tables.Disputes)[ChargeId.Parse(subject.Id)];
            if (dispute.Debtor != self)
            {
                (dispute.Creditor == self ? _responses : _votes).Add(dispute.Session);
            }
        }
    }

    private static HealthFinding? DescribeCdr(LedgerState state, SessionId id) =>
        state.Cdrs.GetValueOrDefault(id) is { State: CdrState.Issued or CdrState.Acknowledged } cdr
            ? new(
                HealthCodes.CdrUnaccepted,
                id.ToString(),
                $"Your company has not accepted CDR {id} of {cdr.Total} from {cdr.Owner}. If it is "
                + "wrong, run 'tomada company dispute-cdr'"
                + $"{DescribeDeadline(state, DeadlineKind.CdrSilence, id.ToString())}. Otherwise "
                + "the ledger accepts it.")
            : null;

    private static HealthFinding? DescribeResponse(LedgerState state, ChargeId id) =>
        state.Of(Tables.Disputes).GetValueOrDefault(id) is { State: DisputeState.AwaitsOwner } open
            ? new(
                HealthCodes.DisputeWaiting,
                id.ToString(),
                $"{open.Debtor} disputes your charge {id}, and admits {open.Admitted} of "
                + $"{open.Lowered ?? open.Total}. Run 'tomada company uphold-cdr' or 'tomada "
                + $"company credit-cdr'{DescribeDeadline(state, DeadlineKind.Dispute, $"{id}")}. "
                + "Otherwise you can lose the disputed amount.")
            : null;

    private HealthFinding? DescribeVote(LedgerState state, ChargeId id) =>
        state.Of(Tables.Disputes).GetValueOrDefault(id) is { State: DisputeState.AwaitsVotes } open
        && state.Members.ContainsKey(self)
        && !open.Votes.Any(each => each.Company == self)
            ? new(
                HealthCodes.VoteWaiting,
                id.ToString(),
                $"The dispute of {open.Debtor} with {open.Creditor} about charge {id} waits for "
                + "your vote. Run 'tomada company vote-dispute'"
                + $"{DescribeDeadline(state, DeadlineKind.Dispute, id.ToString())}.")
            : null;

    private HealthFinding? DescribeVote(LedgerState state, PaymentId id)
    {
        if (Find(state, id) is not { } payment
            || payment.To == self
            || !state.Members.ContainsKey(self))
        {
            return null;
        }

        PaymentContest? contest = state.Of(Tables.PaymentContests).GetValueOrDefault(id);
        bool isJudged =
            payment.State == PaymentState.Contested || contest?.ReportedAgainAt is not null;
        return isJudged && contest?.Votes.Any(each => each.Company == self) != true
            ? new(
                HealthCodes.VoteWaiting,
                id.ToString(),
                $"{payment.From} reported payment {id.Number} of period {id.Period}, but "
                + $"{payment.To} has not confirmed it. Run 'tomada company vote-payment'"
                + $"{DescribeDeadline(state, DeadlineKind.PaymentContest, id.ToString())}.")
            : null;
    }

    private HealthFinding? DescribeReport(LedgerState state, PaymentId id)
    {
        if (Find(state, id) is not { State: PaymentState.Reported or PaymentState.Contested } paid
            || paid.To != self
            || state.Of(Tables.PaymentContests).GetValueOrDefault(id)?.Denial is not null)
        {
            return null;
        }

        string deadline = paid.State == PaymentState.Contested
            ? DescribeDeadline(state, DeadlineKind.PaymentContest, id.ToString())
            : DescribeDeadline(
                state, DeadlineKind.PeriodPayments,
                id.Period.ToString(CultureInfo.InvariantCulture));
        return new(
            HealthCodes.PaymentUnconfirmed,
            id.ToString(),
            $"{paid.From} reported payment {id.Number} of period {id.Period}, {paid.Amount}. Check "
            + "your bank account, and run 'tomada company confirm-payment' or 'tomada company "
            + $"deny-payment'{deadline}.");
    }
}

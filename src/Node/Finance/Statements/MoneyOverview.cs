using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Statements;

/// <summary>Describes the open settlement period, payments, disputes and CDRs.</summary>
internal static class MoneyOverview
{
    /// <summary>The number of trips and ad hoc sessions that a page of CDRs or claims covers.
    /// </summary>
    public const int TripsPerPage = 500;

    public static MoneyOverviewAnswer Of(LedgerState state, Timestamp now)
    {
        OpenPeriod open = OpenPeriod.Of(state);
        ImmutableArray<Position> running = MoneyForecast.Running(state);
        return new MoneyOverviewAnswer(
            open.Period.Number,
            open.Period.From,
            [.. open.Positions],
            [.. open.Payments],
            [.. open.Unaccepted],
            [.. state.Periods.Values.Where(each => each.State == PeriodState.Closed)],
            [.. running],
            [.. MoneyForecast.Sum([.. open.Positions, .. open.Unaccepted, .. running])],
            [.. MoneyForecast.Open(state).Where(x => x.Due < now).Select(x => Describe(state, x))],
            [.. MoneyForecast.Open(state).Select(each => Describe(state, each))],
            [.. Disputes(state)],
            [.. Limits(state)],
            PeriodSchedule.NextEnd(state.Rules, now));
    }

    public static IEnumerable<CreditLimitAnswer> Limits(LedgerState state) =>
        from row in state.Of(Tables.CreditLimits)
        from limit in row.Value.Limits
        let owed = CreditRules.OwedIn(state, new DebtId(row.Key, limit.Currency))
        select new CreditLimitAnswer(
            row.Key.Creditor.Value, row.Key.Debtor.Value, limit, limit with { Amount = owed },
            CreditRules.IsNear(owed, limit));

    private static IEnumerable<OpenDisputeAnswer> Disputes(LedgerState state) =>
        from charge in state.Of(Tables.DisputedCharges).Keys
        let dispute = state.Of(Tables.Disputes)[charge]
        let until = Deadlines.Find(state, DeadlineKind.Dispute, dispute.Session.ToString())!.Value
        let cdr = dispute.Session.Session is { } id ? state.Cdrs.GetValueOrDefault(id) : null
        orderby until
        select new OpenDisputeAnswer(
            until, dispute, EnergyCheck.IsReasonOf(dispute),
            cdr is null ? null : state.Standing(cdr));

    private static OpenPaymentAnswer Describe(LedgerState state, OpenPayment open)
    {
        PaymentReference reference =
            PaymentReference.Of(state.Network.ToString(), open.Period, open.Payment.Number);
        PaymentId id = new(open.Period, open.Payment.Number);
        ImmutableArray<CompanyId> votes =
            state.Of(Tables.WriteOffVotes).GetValueOrDefault(id)?.Companies ?? [];
        return new OpenPaymentAnswer(
            open.Period,
            open.Due,
            open.Payment,
            reference.ToString(),
            reference.Hash,
            state.Of(Tables.PaymentContests).GetValueOrDefault(id),
            [.. votes.Where(state.Members.ContainsKey).Select(each => each.Value)]);
    }

    /// <summary>
    /// Reads the CDRs of the trips and ad hoc sessions before a log index. The start of an ID, or
    /// else a period, skips those that cannot match it.
    /// </summary>
    public static CdrPageAnswer Cdrs(
        HistoryView history, CompanyId company, long before, string? id = null, int? period = null)
    {
        ChargePage page = id is not null ? ChargePage.ReadOf(history, id, before, TripsPerPage)
            : period is { } number ? ChargePage.ReadOf(history, number, before, TripsPerPage)
            : ChargePage.Read(history, before, TripsPerPage);
        Cdr[] cdrs = [.. page.Cdrs];
        return new CdrPageAnswer(
            cdrs,
            DisputableCharges.List(history, company, cdrs, []),
            history.Index.From(HistoryPart.Retired) <= 1,
            page.Next,
            [.. page.Sources.SelectMany(each => each.Disputes)]);
    }
}

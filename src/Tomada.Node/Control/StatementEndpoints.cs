using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// Serves a company's claims in a settlement period, each with the log entry that proves it.
/// </summary>
internal static class StatementEndpoints
{
    private static readonly ControlParameter s_company =
        new("company", typeof(string), "The company's ID. Default: this company.");

    public static ControlParameter PeriodNumber { get; } =
        new("period", typeof(int), "The number of a settlement period, closed or open.");

    public static void MapStatements(this ControlRoutes routes, NodeStatus status) => routes.Get(
        new("/statements/{period:int}", "getStatement", StaffRole.Look,
            "List a page of a company's claims in a settlement period.",
            PeriodNumber, s_company, ControlParameter.Before),
        context =>
        {
            CompanyId party = status.Company;
            if (s_company.Text(context) is { } named && !CompanyId.TryParse(named, out party))
            {
                throw ControlProblem.Invalid("company", named, CompanyId.Allowed);
            }

            return ReadPageAsync(
                status, party, (int)PeriodNumber.Number(context)!,
                ControlParameter.Before.Number(context), context.RequestAborted);
        });

    internal static Task<StatementPageAnswer> ReadPageAsync(
        NodeStatus status, CompanyId party, int period, long? before, CancellationToken stop) =>
        MoneyEndpoints.ReadHistoryAsync(
            status,
            history => Page(
                history, status.Proofs ?? throw ControlProblem.NotReady(), party, period,
                before ?? long.MaxValue),
            stop);

    /// <summary>Reads the claims of the trips and ad hoc sessions before a log index.</summary>
    internal static StatementPageAnswer Page(
        HistoryView history, MoneyProofs proofs, CompanyId party, int number, long before)
    {
        int open = history.State.Periods.Keys.Last();
        Period period = history.Period(number) ?? throw ControlProblem.NotFound(
            number > 0 && number <= open
                ? $"This node no longer has period {number}. Ask a member that keeps all blocks."
                : $"There is no period {number}. Use a number from 1 to {open}; the open one is "
                    + $"{open}.");
        ChargePage page = ChargePage.Read(history, before, MoneyEndpoints.TripsPerPage);
        return new StatementPageAnswer(
            party.Value,
            period,
            period.Until is null ? [.. OpenPeriod.Of(history.State).Positions] : null,
            proofs.HeadOf(history, period),
            [.. page.Sources.SelectMany(each => Claims(history, each, proofs, party, period))],
            MoneyEndpoints.Disputable(
                history.State, party, page.Cdrs, page.Sources.SelectMany(each => each.Broken)),
            history.Index.From(HistoryPart.Retired) <= 1,
            page.Next);
    }

    private static IEnumerable<StatementItemAnswer> Claims(
        HistoryView history, ChargeSource source, MoneyProofs proofs, CompanyId party,
        Period period)
    {
        Lazy<TripSteps> steps = new(() => history.Steps(source.Trip!.Trip));
        foreach (Cdr cdr in source.Cdrs.Where(each =>
            (each.Home == party || each.Owner == party)
            && IsIn(period, each.SettledIn, each.State == CdrState.Accepted)))
        {
            yield return new(
                cdr, source.PriceOf(cdr),
                Index: source.Trip is null ? source.Index : proofs.IndexOf(cdr, steps.Value));
        }

        foreach (BrokenLeg broken in source.Broken.Where(each =>
            (each.Home == party || each.Owner == party)
            && IsIn(period, each.SettledIn, each.IsOpen)))
        {
            yield return new(Broken: broken, Index: proofs.IndexOf(broken));
        }

        foreach (Dispute credited in source.Disputes.Where(each =>
            (each.Debtor == party || each.Creditor == party)
            && IsIn(period, each.SettledIn, each.AwaitsNetting)))
        {
            Cdr? cdr = source.Cdrs.FirstOrDefault(each => each.Session == credited.Session.Session);
            BrokenLeg? broken = source.Broken.FirstOrDefault(each => each.Leg == credited.Session);
            yield return new(
                Price: cdr is null ? null : source.PriceOf(cdr), Credit: credited,
                Index: proofs.IndexOf(credited), CreditedCdr: cdr, CreditedLeg: broken);
        }
    }

    private static bool IsIn(Period period, int? settledIn, bool waits) =>
        period.State == PeriodState.Open ? waits && settledIn is null : settledIn == period.Number;
}

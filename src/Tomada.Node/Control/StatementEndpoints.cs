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

    /// <summary>Reads the claims from the trips that were proposed before a log index.</summary>
    internal static StatementPageAnswer Page(
        HistoryView history, MoneyProofs proofs, CompanyId party, int number, long before)
    {
        int open = history.State.Periods.Keys.Last();
        Period period = history.Period(number) ?? throw ControlProblem.NotFound(
            number > 0 && number <= open
                ? $"This node no longer has period {number}. Ask a member that keeps all blocks."
                : $"There is no period {number}. Use a number from 1 to {open}; the open one is "
                    + $"{open}.");
        IReadOnlyList<TripPlace> trips = history.Trips(before, MoneyEndpoints.TripsPerPage);
        RetiredTrip[] found =
            [.. trips.Select(each => history.Trip(each.Id)).OfType<RetiredTrip>()];
        return new StatementPageAnswer(
            party.Value,
            period,
            period.Until is null ? [.. OpenPeriod.Of(history.State).Positions] : null,
            proofs.HeadOf(history, period),
            [.. found.SelectMany(trip => Claims(history, trip, proofs, party, period))],
            MoneyEndpoints.Disputable(
                history.State, party, found.SelectMany(each => each.Cdrs),
                found.SelectMany(each => each.Broken)),
            history.Index.From(HistoryPart.Retired) <= 1,
            trips.Count == MoneyEndpoints.TripsPerPage ? trips[^1].Index : null);
    }

    private static IEnumerable<StatementItemAnswer> Claims(
        HistoryView history, RetiredTrip trip, MoneyProofs proofs, CompanyId party, Period period)
    {
        Lazy<TripSteps> steps = new(() => history.Steps(trip.Trip));
        foreach (Cdr cdr in trip.Cdrs.Where(each =>
            (each.Home == party || each.Owner == party)
            && IsIn(period, each.SettledIn, each.State == CdrState.Accepted)))
        {
            yield return new(
                cdr, trip.Prices.FirstOrDefault(each => each.Session == cdr.Session),
                Index: proofs.IndexOf(cdr, steps.Value));
        }

        foreach (BrokenLeg broken in trip.Broken.Where(each =>
            (each.Home == party || each.Owner == party)
            && IsIn(period, each.SettledIn, each.IsOpen)))
        {
            yield return new(Broken: broken, Index: proofs.IndexOf(broken));
        }

        foreach (Dispute credited in (trip.Disputes ?? []).Where(each =>
            (each.Debtor == party || each.Creditor == party)
            && IsIn(period, each.SettledIn, each.AwaitsNetting)))
        {
            yield return new(Credit: credited, Index: proofs.IndexOf(credited));
        }
    }

    private static bool IsIn(Period period, int? settledIn, bool waits) =>
        period.State == PeriodState.Open ? waits && settledIn is null : settledIn == period.Number;
}

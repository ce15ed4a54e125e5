using System.Text.Json;
using Tomada.Ledger;
using Tomada.Node.Control.Staff;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// The control API's part for statements: every claim of a settlement period that a company pays or
/// is paid for, page by page, each with the entry that proves it.
/// </summary>
internal static class MoneyStatements
{
    /// <summary>Trips that one answer looks at.</summary>
    private const int TripsAPage = 500;

    public static void MapStatements(this IEndpointRouteBuilder control, NodeStatus status) =>
        control.MapGet(
            "/statements/{period:int}",
            (int period, string? company, long? before, CancellationToken stop) =>
            {
                CompanyId party = status.Company;
                return company is not null && !CompanyId.TryParse(company, out party)
                    ? Task.FromResult(status.BadInput(
                        "control", $"'{company}' is no company: {CompanyId.Allowed}"))
                    : MoneyControl.ReadAsync(
                        status,
                        history => status.Proofs is { } proofs
                            ? Answer(history, proofs, party, period, before ?? long.MaxValue)
                            : ControlApi.NotFormed(),
                        stop);
            }).Needs(StaffRole.Look);

    /// <summary>One page; the newest trips first.</summary>
    /// <param name="history">The ledger with its past.</param>
    /// <param name="proofs">Where the entries stand.</param>
    /// <param name="party">Whose statement it is.</param>
    /// <param name="number">The period; the open one too.</param>
    /// <param name="before">Log index below which the trips were proposed.</param>
    internal static IResult Answer(
        HistoryView history, MoneyProofs proofs, CompanyId party, int number, long before)
    {
        if (history.Period(number) is not { } period)
        {
            return ControlApi.Problem(
                StatusCodes.Status404NotFound,
                number <= history.State.Periods.Keys.Last() && number > 0
                    ? $"This node does not know period {number} any more; ask another member."
                    : $"There is no period {number}; the open one is "
                        + $"{history.State.Periods.Keys.Last()}.");
        }

        IReadOnlyList<TripPlace> trips = history.Trips(before, TripsAPage);
        List<RetiredTrip> found =
            [.. trips.Select(each => history.Trip(each.Id)).OfType<RetiredTrip>()];
        return MoneyControl.Answer(json =>
        {
            json.WriteStartObject();
            json.WriteString("company", party.Value);
            json.WritePropertyName("period");
            Period.Codec.WriteJson(json, period);
            if (period.Until is null)
            {
                MoneyControl.Array(
                    json, "positions", OpenPeriod.Of(history.State).Positions,
                    Position.Codec.WriteJson);
            }

            if (proofs.HeadOf(history, period) is { } head)
            {
                json.WriteStartObject("head");
                json.WriteNumber("size", head.Size);
                json.WriteString("root", head.Root.ToString());
                json.WriteEndObject();
            }

            json.WriteStartArray("items");
            foreach (RetiredTrip each in found)
            {
                Write(json, history, each, proofs, party, period);
            }

            json.WriteEndArray();
            MoneyControl.WriteDisputable(
                json,
                history.State,
                party,
                found.SelectMany(each => each.Cdrs),
                found.SelectMany(each => each.Broken));
            json.WriteBoolean("complete", history.Index.From(HistoryPart.Retired) <= 1);
            if (trips.Count == TripsAPage)
            {
                json.WriteNumber("before", trips[^1].Index);
            }

            json.WriteEndObject();
        });
    }

    private static void Write(
        Utf8JsonWriter json,
        HistoryView history,
        RetiredTrip trip,
        MoneyProofs proofs,
        CompanyId party,
        Period period)
    {
        Lazy<TripSteps> steps = new(() => history.Steps(trip.Trip));
        foreach (Cdr cdr in trip.Cdrs.Where(each =>
            (each.Home == party || each.Owner == party)
            && IsIn(period, each.SettledIn, each.State == CdrState.Accepted)))
        {
            json.WriteStartObject();
            json.WritePropertyName("cdr");
            Cdr.Codec.WriteJson(json, cdr);
            if (trip.Prices.FirstOrDefault(each => each.Session == cdr.Session) is { } price)
            {
                json.WritePropertyName("price");
                CdrPrice.Codec.WriteJson(json, price);
            }

            End(proofs.IndexOf(cdr, steps.Value));
        }

        foreach (BrokenLeg broken in trip.Broken.Where(each =>
            (each.Home == party || each.Owner == party)
            && IsIn(period, each.SettledIn, each.IsOpen)))
        {
            json.WriteStartObject();
            json.WritePropertyName("broken");
            BrokenLeg.Codec.WriteJson(json, broken);
            End(proofs.IndexOf(broken));
        }

        foreach (Dispute credited in (trip.Disputes ?? []).Where(each =>
            (each.Debtor == party || each.Creditor == party)
            && IsIn(period, each.SettledIn, each.AwaitsNetting)))
        {
            json.WriteStartObject();
            json.WritePropertyName("credit");
            Dispute.Codec.WriteJson(json, credited);
            End(proofs.IndexOf(credited));
        }

        void End(long? index)
        {
            if (index is { } known)
            {
                json.WriteNumber("index", known);
            }

            json.WriteEndObject();
        }
    }

    private static bool IsIn(Period period, int? settledIn, bool waits) =>
        period.State == PeriodState.Open ? waits && settledIn is null : settledIn == period.Number;
}

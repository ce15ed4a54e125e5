using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.AspNetCore.Http.HttpResults;
using Tomada.Ledger;
using Tomada.Node.Control.Staff;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Control;

/// <summary>
/// The control API's part for money and journeys: what an operator compares with its own books.
/// </summary>
internal static class MoneyControl
{
    /// <summary>Trips whose CDRs one answer has.</summary>
    private const int TripsAPage = 500;

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);

    public static void MapMoney(this IEndpointRouteBuilder control, NodeStatus status)
    {
        control.MapGet("/money", IResult () => status.Desk is { } desk
            ? Answer(json => Write(json, desk.State, desk.Now()))
            : ControlApi.NotFormed()).Needs(StaffRole.Look);
        control.MapGet("/cdrs", (long? before, CancellationToken stop) =>
            ReadAsync(
                status, history => Page(history, status.Company, before ?? long.MaxValue), stop))
            .Needs(StaffRole.Look);
        control.MapStatements(status);
        control.MapGet("/cars/{id}/trips", IResult (string id) => status.Devices is { } devices
            ? Answer(json =>
            {
                json.WriteStartArray();
                foreach (TripId each in devices.TripsOf(id))
                {
                    json.WriteStringValue(each.ToString());
                }

                json.WriteEndArray();
            })
            : ControlApi.NotFormed()).Needs(StaffRole.Look);
    }

    private static void Write(Utf8JsonWriter json, LedgerState state, Timestamp now)
    {
        OpenPeriod open = OpenPeriod.Of(state);
        json.WriteStartObject();
        json.WriteNumber("period", open.Period.Number);
        json.WriteString("from", open.Period.From.ToString());
        Array(json, "positions", open.Positions, Position.Codec.WriteJson);
        Array(json, "payments", open.Payments, Payment.Codec.WriteJson);
        Array(json, "unaccepted", open.Unaccepted, Position.Codec.WriteJson);
        Array(
            json,
            "unpaid",
            state.Periods.Values.Where(each => each.State == PeriodState.Closed),
            Period.Codec.WriteJson);
        ImmutableArray<Position> running = MoneyForecast.Running(state);
        Array(json, "running", running, Position.Codec.WriteJson);
        Array(
            json,
            "forecast",
            MoneyForecast.Sum([.. open.Positions, .. open.Unaccepted, .. running]),
            Position.Codec.WriteJson);
        Array(
            json,
            "overdue",
            MoneyForecast.Overdue(state.Periods.Values, state.Rules, now),
            (writer, late) => Write(writer, state, late));
        Array(
            json,
            "open",
            MoneyForecast.Open(state.Periods.Values, state.Rules),
            (writer, each) => Write(writer, state, each));
        Array(json, "disputes", MoneyMatters.Disputes(state), (writer, each) =>
            MoneyMatters.Write(writer, state, each));
        Array(json, "limits", MoneyMatters.Limits(state), MoneyMatters.Write);
        if (MoneyForecast.CutOff(state.Rules, now) is { } end)
        {
            json.WriteString("cutOff", end.ToString());
        }

        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, LedgerState state, OpenPayment late)
    {
        json.WriteStartObject();
        json.WriteNumber("period", late.Period);
        json.WriteString("due", late.Due.ToString());
        json.WritePropertyName("payment");
        Payment.Codec.WriteJson(json, late.Payment);
        PaymentReference reference =
            PaymentReference.Of(state.Network.ToString(), late.Period, late.Payment.Number);
        json.WriteString("reference", reference.ToString());
        json.WriteString("referenceHash", reference.Hash.ToString());
        PaymentId id = new(late.Period, late.Payment.Number);
        if (state.Of(Tables.PaymentContests).TryGetValue(id, out PaymentContest? contest))
        {
            json.WritePropertyName("contest");
            PaymentContest.Codec.WriteJson(json, contest);
        }

        if (state.Edition.WritesOffPayments)
        {
            ImmutableArray<CompanyId> votes =
                state.Of(Tables.WriteOffVotes).GetValueOrDefault(id)?.Companies ?? [];
            Array(
                json, "writeOffVotes", votes.Where(state.Members.ContainsKey),
                CompanyId.Codec.WriteJson);
        }

        json.WriteEndObject();
    }

    /// <summary>Answers from the ledger with its past, as soon as the index has that.</summary>
    internal static async Task<IResult> ReadAsync(
        NodeStatus status, Func<HistoryView, IResult> answer, CancellationToken stop)
    {
        if (status.History is not { } read)
        {
            return ControlApi.NotFormed();
        }

        HistoryView history = read();
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(s_patience);
        try
        {
            await history.Index.ReachAsync(history.State.Height, limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return ControlApi.Problem(
                StatusCodes.Status503ServiceUnavailable,
                "The node still reads its chain; try again in a moment.");
        }

        return await Task.Run(() => answer(history), stop);
    }

    /// <summary>CDRs of trips below a log index, the newest first, of any age.</summary>
    private static FileContentHttpResult Page(
        HistoryView history, CompanyId company, long before)
    {
        IReadOnlyList<TripPlace> trips = history.Trips(before, TripsAPage);
        List<Cdr> cdrs = [];
        foreach (TripPlace each in trips)
        {
            // A refused one never was in the state.
            cdrs.AddRange(history.Trip(each.Id)?.Cdrs ?? []);
        }

        return Answer(json =>
        {
            json.WriteStartObject();
            Array(json, "items", cdrs, Cdr.Codec.WriteJson);
            WriteDisputable(json, history.State, company, cdrs, []);
            json.WriteBoolean("complete", history.Index.From(HistoryPart.Retired) <= 1);
            if (trips.Count == TripsAPage)
            {
                json.WriteNumber("before", trips[^1].Index);
            }

            json.WriteEndObject();
        });
    }

    /// <summary>Names the charges that the company can still dispute.</summary>
    internal static void WriteDisputable(
        Utf8JsonWriter json,
        LedgerState state,
        CompanyId company,
        IEnumerable<Cdr> cdrs,
        IEnumerable<BrokenLeg> broken) =>
        Array(
            json,
            "disputable",
            cdrs.Select(each => (Id: (ChargeId)each.Session, each.Total.Currency))
                .Concat(broken.Select(each => (Id: (ChargeId)each.Leg, each.Penalty.Currency)))
                .Where(each => DisputeOffer.Stands(state, company, each.Id, each.Currency)),
            (writer, each) => writer.WriteStringValue(each.Id.ToString()));

    internal static void Array<T>(
        Utf8JsonWriter json, string name, IEnumerable<T> items, Action<Utf8JsonWriter, T> write)
    {
        json.WriteStartArray(name);
        foreach (T each in items)
        {
            write(json, each);
        }

        json.WriteEndArray();
    }

    internal static FileContentHttpResult Answer(Action<Utf8JsonWriter> write)
    {
        using MemoryStream text = new();
        using (Utf8JsonWriter json = new(text))
        {
            write(json);
        }

        return TypedResults.Bytes(text.ToArray(), "application/json");
    }
}

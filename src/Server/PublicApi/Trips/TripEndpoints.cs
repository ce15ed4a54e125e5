using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Trips;

/// <summary>Trips with their sessions and CDRs, of any age.</summary>
internal sealed class TripEndpoints(PublicHistory chronicle)
{
    /// <summary>All that were asked for, newest first.</summary>
    public async Task<Answer<PageAnswer<TripAnswer>>> ListAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        int limit = query.Limit();
        long? cursor = query.Before(CursorKind.Trips);
        return await chronicle.ReadAsync(
            history => ReadPage(history, cursor ?? long.MaxValue, limit, Visitor.Of(context)),
            context.RequestAborted);
    }

    /// <summary>One trip.</summary>
    public async Task<Answer<TripAnswer>> OneAsync(HttpContext context)
    {
        TripId id = new(ApiQuery.PathId(context, "id", Digest.Codec.Allowed, Digest.Parse));
        TripAnswer trip = await chronicle.ReadAsync(
            history => new TripAnswers(history, chronicle).Find(id), context.RequestAborted)
            ?? throw chronicle.Unknown($"Trip {id}");
        return ShowTo(Visitor.Of(context), trip);
    }

    /// <summary>One session.</summary>
    public Task<Answer<SessionAnswer>> SessionAsync(HttpContext context) => FindAsync(
        context,
        "Session",
        (whole, id) => whole.Sessions.FirstOrDefault(each => each.Id == id),
        (trips, whole, session) => trips.Session(whole, session),
        (trips, report) => trips.Session(report));

    /// <summary>One CDR.</summary>
    public Task<Answer<CdrAnswer>> CdrAsync(HttpContext context) => FindAsync(
        context,
        "CDR",
        (whole, id) => whole.Cdrs.FirstOrDefault(each => each.Session == id),
        (trips, whole, cdr) => trips.Cdr(whole, cdr),
        (trips, report) => trips.Cdr(report));

    private async Task<Answer<TAnswer>> FindAsync<T, TAnswer>(
        HttpContext context,
        string name,
        Func<RetiredTrip, SessionId, T?> find,
        Func<TripAnswers, RetiredTrip, T, TAnswer> answer,
        Func<TripAnswers, RetiredReport, TAnswer> answerAdHoc)
        where T : class
        where TAnswer : class
    {
        SessionId id = ApiQuery.PathId(context, "id", SessionId.Codec.Allowed, SessionId.Parse);
        return await chronicle.ReadAsync(
            history =>
            {
                if (history.Report(id) is { } report)
                {
                    return answerAdHoc(new TripAnswers(history, chronicle), report);
                }

                if (history.Trip(id.Leg.Trip) is not { } whole)
                {
                    chronicle.Require(HistoryPart.Retired, 1);
                    throw chronicle.Unknown($"{name} {id}");
                }

                Visitor.Of(context)?.Require(id.Leg.Trip);
                T found = find(whole, id) ?? throw chronicle.Unknown($"{name} {id}");
                return answer(new TripAnswers(history, chronicle), whole, found);
            },
            context.RequestAborted);
    }

    private static TripAnswer ShowTo(Visitor? visitor, TripAnswer trip) =>
        visitor?.Withholds(trip.Id) == true
            ? trip with
            {
                Reason = null,
                Legs = [],
                Withheld = WithheldAnswer.OfCaps(trip.Legs.Select(leg => leg.PriceCap)),
            }
            : trip;

    private PageAnswer<TripAnswer> ReadPage(
        HistoryView history, long below, int limit, Visitor? visitor)
    {
        (long from, long lowest) = Beginning(history);
        IReadOnlyList<TripPlace> found = history.Trips(below, limit + 1);
        TripPlace[] places = [.. found.Take(limit).TakeWhile(each => each.Index >= lowest)];
        if (places.Length == 0 && lowest > 0)
        {
            chronicle.RequireKept(from - 1);
            chronicle.Require(HistoryPart.Retired, from - 1);
            throw ApiProblem.Unmade(from);
        }

        TripAnswers trips = new(history, chronicle);
        return new(
            [
                .. places.Select(each => trips.Find(each.Id)).OfType<TripAnswer>()
                    .Select(each => ShowTo(visitor, each)),
            ],
            found.Count > places.Length || lowest > 0
                ? ApiQuery.Cursor(CursorKind.Trips, places[^1].Index)
                : null,
            history.State.Size);
    }

    /// <summary>
    /// The block from which on the index has everything that began, and its first entry.
    /// </summary>
    private (long Height, long Index) Beginning(HistoryView history)
    {
        long from = Math.Max(
            history.Index.From(HistoryPart.Entries), history.Index.From(HistoryPart.Retired));
        return from <= chronicle.KeptHeight ? (chronicle.KeptHeight, chronicle.KeptIndex)
            : (from, chronicle.Block(from)?.Seal.FirstIndex ?? history.State.Size);
    }
}

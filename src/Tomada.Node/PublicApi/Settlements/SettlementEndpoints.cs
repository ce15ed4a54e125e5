using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Storage.History;

namespace Tomada.Node.PublicApi.Settlements;

/// <summary>Settlement periods of any age.</summary>
internal sealed class SettlementEndpoints(PublicHistory chronicle)
{
    /// <summary>All, newest first.</summary>
    public async Task<Answer<PageAnswer<SettlementAnswer>>> ListAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        int limit = query.Limit();
        long? cursor = query.Before(CursorKind.Settlements);
        (HistoryView history, Period[] periods) = await chronicle.ReadAsync(
            view => (view, Page(view, cursor, limit)), context.RequestAborted);
        return new PageAnswer<SettlementAnswer>(
            periods.Select(each => SettlementAnswers.Of(history, each)),
            periods is [.., { Number: > 1 and var oldest }]
                ? ApiQuery.Cursor(CursorKind.Settlements, oldest)
                : null,
            history.State.Size);
    }

    /// <summary>One period.</summary>
    public async Task<Answer<SettlementAnswer>> OneAsync(HttpContext context)
    {
        _ = new ApiQuery(context);
        int number = (int)ApiQuery.PathNumber(context, "period", LedgerLimits.PeriodMax);
        (HistoryView history, Period period) = await chronicle.ReadAsync(
            view => (view, Find(view, number)), context.RequestAborted);
        return SettlementAnswers.Whole(history, period);
    }

    private Period[] Page(HistoryView history, long? before, int limit)
    {
        // Periods count from 1 without gap, and the newest is always in the state.
        int last = history.State.Periods.Keys.Last();
        int newest = (int)Math.Min(before ?? int.MaxValue, last + 1L) - 1;
        int oldest = Math.Max(newest - limit + 1, 1);
        return
        [
            .. Enumerable.Range(oldest, Math.Max(newest - oldest + 1, 0)).Reverse()
                .Select(number => Find(history, number)),
        ];
    }

    private Period Find(HistoryView history, int number)
    {
        if (history.Period(number) is { } period)
        {
            return period;
        }

        if (number <= history.State.Periods.Keys.Last())
        {
            // It left the state, and what it was is not here yet.
            chronicle.Require(HistoryPart.Retired, 1);
        }

        throw new ApiProblemException(
            ApiProblem.NotFound($"Period {SettlementAnswers.Name(number)}"));
    }
}

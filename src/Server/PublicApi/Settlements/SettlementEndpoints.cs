using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Storage.History;

namespace Tomada.Node.PublicApi.Settlements;

/// <summary>Settlement periods of any age.</summary>
internal sealed class SettlementEndpoints(PublicHistory chronicle, LongReads reads)
{
    private readonly AddressShares _places =
        new(PublicApiLimits.NarrowedMax, PublicApiLimits.NarrowedPerAddressMax);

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
        int number = (int)ApiQuery.PathNumber(context, "period", LedgerLimits.PeriodMax);
        (HistoryView history, Period period) = await chronicle.ReadAsync(
            view => (view, Find(view, number)), context.RequestAborted);
        return SettlementAnswers.Whole(history, period);
    }

    /// <summary>Lists what a period netted.</summary>
    public async Task<Answer<PageAnswer<SettlementItemAnswer>>> ItemsAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        int limit = query.Limit();
        long below = query.Before(CursorKind.SettlementItems) ?? long.MaxValue;
        int number = (int)ApiQuery.PathNumber(context, "period", LedgerLimits.PeriodMax);
        using IDisposable place = _places.Take(context, "lists of netted items");
        (HistoryView history, Period period) = await chronicle.ReadAsync(
            view => (view, Find(view, number)), context.RequestAborted);
        return await reads.RunAsync(Read, context.RequestAborted);

        PageAnswer<SettlementItemAnswer> Read()
        {
            ChargePage page = period.State == PeriodState.Open
                ? new([], null)
                : ChargePage.ReadOf(history, number, below, limit);
            chronicle.RequireCharges(history, period, page);
            return new(
                SettlementAnswers.Items(history, number, page, Visitor.Of(context)),
                page.Next is { } next ? ApiQuery.Cursor(CursorKind.SettlementItems, next) : null,
                history.State.Size);
        }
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

        throw ApiProblem.NotFound($"Period {SettlementAnswers.Name(number)}");
    }
}

using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;

namespace Tomada.Node.PublicApi.Trips;

/// <summary>Lists the CDRs of trips and ad hoc sessions.</summary>
internal sealed class CdrEndpoints(PublicHistory chronicle, LongReads reads)
{
    private readonly AddressShares _places =
        new(PublicApiLimits.NarrowedMax, PublicApiLimits.NarrowedPerAddressMax);

    public async Task<Answer<PageAnswer<CdrAnswer>>> ListAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        int limit = query.Limit();
        long? below = query.Before(CursorKind.Cdrs);
        long? period = query.Number("period", 1, LedgerLimits.PeriodMax);
        bool onlyDisputed = query.Word("disputed", ["true", "false"]) == "true";
        using IDisposable place = _places.Take(context, "CDR lists");
        HistoryView history = await chronicle.CurrentAsync(context.RequestAborted);
        below ??= ClosingIndex(history, period) ?? long.MaxValue;

        List<CdrAnswer> found = [];
        await ScanAsync();
        if (found.Count == 0 && below is { } rest
            && Listed(history, period, onlyDisputed, rest, 1) is { } listed)
        {
            // Skip the empty pages before the next match.
            below = listed is [var index] ? index + 1 : null;
            await ScanAsync();
        }

        if (below is null && found.Count == 0)
        {
            // An empty result must not stand for history that this node does not have.
            chronicle.Require(HistoryPart.Retired, 1);
        }

        return new PageAnswer<CdrAnswer>(
            found,
            below is { } next ? ApiQuery.Cursor(CursorKind.Cdrs, next) : null,
            history.State.Size);

        async Task ScanAsync()
        {
            bool isFull = false;
            for (int read = 0;
                !isFull && below is { } start && read < PublicApiLimits.CdrScanMax;
                read += limit)
            {
                (below, isFull) = await reads.RunAsync(
                    () => Gather(
                        history, period, onlyDisputed, start, limit, found, Visitor.Of(context)),
                    context.RequestAborted);
            }
        }
    }

    /// <summary>Returns the log indexes that can match, or null if all can.</summary>
    private static List<long>? Listed(
        HistoryView history, long? period, bool onlyDisputed, long below, int max)
    {
        if (period is null && !onlyDisputed)
        {
            return null;
        }

        // A credit stands for a CDR that was lowered before a period netted it.
        ChargeKind[] kinds =
            [onlyDisputed ? ChargeKind.DisputedCdr : ChargeKind.Cdr, ChargeKind.Credit];

        // The open period has not netted its CDRs yet.
        return period >= history.State.OpenPeriodNumber
            ? []
            : history.Charges(connection => ChargeRows.OfKinds(
                connection, kinds, (int)(period ?? 0), Math.Min(below, history.State.Size), max));
    }

    /// <summary>Adds the matching CDRs of the next trips and ad hoc sessions.</summary>
    private (long? Next, bool IsFull) Gather(
        HistoryView history, long? period, bool onlyDisputed, long below, int limit,
        List<CdrAnswer> found, Visitor? visitor)
    {
        TripAnswers answers = new(history, chronicle);
        ChargePage page = ChargePage.Read(
            history, below, limit,
            Listed(history, period, onlyDisputed, below, limit)?.ToHashSet());
        foreach (ChargeSource source in page.Sources.Where(
            each => each.Trip is null || visitor?.Withholds(each.Trip.Trip.Id) != true))
        {
            Cdr[] cdrs = [.. source.Cdrs.Reverse().Where(each => Matches(source, each))];
            // The cursor cannot point into a trip, so its CDRs stay on one page.
            if (found.Count > 0 && found.Count + cdrs.Length > limit)
            {
                return (source.Index + 1, true);
            }

            found.AddRange(cdrs.Select(each => source.Report is { } report
                ? answers.Cdr(report)
                : answers.Cdr(source.Trip!, each)));
        }

        return (page.Next, found.Count >= limit);

        bool Matches(ChargeSource source, Cdr cdr) =>
            (period is not { } number || cdr.SettledIn == number
                || source.DisputeOf(cdr.Session)?.IsChargedIn((int)number) == true)
            && (!onlyDisputed || source.DisputeOf(cdr.Session) is not null);
    }

    /// <summary>Nothing that began after a period was closed can be in that period.</summary>
    private long? ClosingIndex(HistoryView history, long? period) =>
        period is { } number && history.Closing((int)number) is { } closing
            ? chronicle.Transaction(closing)?.Entry.Index
            : null;
}

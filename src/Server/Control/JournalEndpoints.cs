using Tomada.Api.Control;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage;
using Tomada.Settlement.Invoices;

namespace Tomada.Node.Control;

/// <summary>The routes from which a bookkeeper gets a month's journal.</summary>
internal sealed class JournalEndpoints(
    Bookkeeper keeper, SessionRecords records, HistoryReader histories, LedgerClient ledger,
    AgreementStore agreements, NodeStore store)
{
    private const string Route = "/journal";

    private static readonly ControlParameter s_after = new(
        "after", typeof(string), "The `after` field of the last response. Omit it at first.");

    private readonly JournalMonths _months = new(HandlerLedger.Of(ledger), keeper);

    public static void Map(ControlRoutes routes, Func<JournalEndpoints> self)
    {
        routes.Get(
            new(Route, "getJournal", StaffRole.Look,
                "Add up a month's sales, purchases and payments.", MonthFiles.Month),
            context => self().SumAsync(context));
        routes.Get(
            new($"{Route}/lines", "listJournalLines", StaffRole.Look,
                "List the lines that were booked after a cursor, oldest first.", s_after),
            context => self().ListAsync(context));
        routes.Post(
            new($"{Route}/closed", "closeJournal", StaffRole.Money,
                "Close a month of the journal, and all before it. They then get no more lines."),
            (CloseJournalRequest request, HttpContext context) =>
                self().CloseAsync(request, context));
        routes.Map(
            HttpMethods.Get,
            new($"{Route}/file", "getJournalFile", StaffRole.Look,
                "Download a month's lines as CSV or .xlsx.",
                [MonthFiles.Month, MonthFiles.Draft, .. SheetDownload.Parameters]),
            SheetDownload.Bodies,
            context => self().SendFileAsync(context));
    }

    /// <summary>The journal reads up to the start of the next month, which must exist.</summary>
    private static BillMonth ParseMonth(string text) =>
        BillMonth.Parse(text) is { First.Year: < 9999 } month
            ? month
            : throw new FormatException($"The month {text} is too far in the future.");

    private BillMonth MonthOf(HttpContext context) =>
        MonthFiles.MonthOf(context, _months.Current, ParseMonth);

    private async Task<JournalAnswer> SumAsync(HttpContext context)
    {
        await histories.ReadAsync(records.In, context.RequestAborted);
        return await _months.SumAsync(MonthOf(context), context.RequestAborted);
    }

    private async Task<JournalLinesAnswer> ListAsync(HttpContext context)
    {
        SessionSources sources = await histories.ReadAsync(records.In, context.RequestAborted);
        return await new JournalFeed(keeper, sources)
                .ReadAsync(s_after.Text(context) ?? "", context.RequestAborted)
            ?? throw ControlProblem.Unprocessable(
                "The cursor in 'after' is mistyped, from before a restore, or from another node. "
                + "Start again without it, and replace all of your lines.");
    }

    private async Task<JournalAnswer> CloseAsync(CloseJournalRequest request, HttpContext context)
    {
        BillMonth month = MonthFiles.MonthToClose(request.Month, context);
        CancellationToken ct = context.RequestAborted;
        SessionSources sources = await histories.ReadAsync(records.In, ct);
        if (!sources.IsComplete && !_months.IsClosed(month))
        {
            throw ControlProblem.Unprocessable(
                $"Cannot close {month}, because this node lacks a part of the history, which may "
                + "have lines of that month. Wait until it has the history, or export a draft.",
                $"Não é possível fechar {month}, pois este nó não tem parte do histórico. Aguarde "
                + "até que ele o receba ou baixe um rascunho.");
        }

        return await _months.CloseAsync(month, ct)
            ? await _months.SumAsync(month, ct)
            : throw MonthFiles.NotEnded(month);
    }

    private async Task SendFileAsync(HttpContext context)
    {
        (BillMonth month, CancellationToken ct) = (MonthOf(context), context.RequestAborted);
        await histories.ReadAsync(records.In, ct);
        await keeper.CatchUpAsync(ct);
        JournalAnswer sums = await _months.SumAsync(month, ct);
        string marks =
            MonthFiles.Mark(context, Route, month, sums.Ended, sums.Closed, sums.Complete);
        JournalCsv csv = new(
            records.In(histories.Current), new(new InvoiceArchive(store.DataDirectory)),
            agreements.Credits);
        await SheetDownload.SendAsync(
            context, store.DataDirectory, $"{ledger.Self}-journal-{month}{marks}",
            JournalCsv.Columns,
            _months.ReadPages(month).SelectMany(csv.Rows).ToAsyncEnumerable());
    }
}

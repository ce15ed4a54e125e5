using System.Net.Mime;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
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
    private readonly JournalMonths _months = new(HandlerLedger.Of(ledger), keeper);

    public static void Map(ControlRoutes routes, Func<JournalEndpoints> self)
    {
        routes.Get(
            new("/journal", "getJournal", StaffRole.Look,
                "Add up a month's sales, purchases and payments.", DriverBillEndpoints.Month),
            context => self().SumAsync(context));
        routes.Map(
            HttpMethods.Get,
            new("/journal/file", "getJournalFile", StaffRole.Look,
                "Download those lines as CSV. A past month then gets no more lines.",
                DriverBillEndpoints.Month, CsvDownload.Bom),
            new ControlBodies(null, typeof(string), MediaTypeNames.Text.Csv),
            context => self().SendFileAsync(context));
    }

    private static bool IsComplete(SessionSources sources, BillMonth month) => sources.IsComplete
        && !sources.MayLackSales(
            month.Plus(-1).EndIn(sources.History.State), month.EndIn(sources.History.State));

    /// <summary>The journal reads up to the start of the next month, which must exist.</summary>
    private static BillMonth ParseMonth(string text) =>
        BillMonth.Parse(text) is { First.Year: < 9999 } month
            ? month
            : throw new FormatException($"The month {text} is too far in the future.");

    private BillMonth MonthOf(HttpContext context) =>
        DriverBillEndpoints.Month.Parse(context, ParseMonth, "a month such as 2026-12")
        ?? _months.Current.Plus(-1);

    private async Task<JournalAnswer> SumAsync(HttpContext context)
    {
        SessionSources sources = await histories.ReadAsync(records.In, context.RequestAborted);
        BillMonth month = MonthOf(context);
        return await _months.SumAsync(month, IsComplete(sources, month), context.RequestAborted);
    }

    private async Task SendFileAsync(HttpContext context)
    {
        (BillMonth month, CancellationToken ct) = (MonthOf(context), context.RequestAborted);
        SessionSources sources = await histories.ReadAsync(records.In, ct);
        string draft = await _months.CloseAsync(month, sources.IsComplete, ct) ? "" : "-draft";
        string gaps = IsComplete(sources, month) ? "" : "-incomplete";
        JournalCsv csv = new(
            records.In(histories.Current), new(new InvoiceArchive(store.DataDirectory)),
            agreements.Credits);
        await CsvDownload.BeginAsync(
            context, $"{ledger.Self}-journal-{month}{draft}{gaps}.csv", JournalCsv.Header);
        foreach (List<JournalLine> lines in _months.ReadPages(month))
        {
            await context.Response.WriteAsync(string.Concat(lines.Select(csv.Format)), ct);
        }
    }
}

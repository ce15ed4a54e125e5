using Tomada.Api.Control;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage;

namespace Tomada.Node.Control;

/// <summary>The routes from which a company bills its drivers.</summary>
internal sealed class DriverBillEndpoints(DriverBills bills, LedgerClient ledger, NodeStore store)
{
    private const string Route = "/driver-bills";

    private static readonly ControlParameter s_restored = new(
        "restored", typeof(bool),
        "Required while `mayRepeat` is true. It confirms that you check for billed lines.");

    public static void Map(ControlRoutes routes, Func<DriverBillEndpoints> self)
    {
        routes.Get(
            new(Route, "getDriverBills", StaffRole.Look,
                "Add up what was booked for this company's drivers in a month.", MonthFiles.Month),
            context => self().SumAsync(context));
        routes.Post(
            new($"{Route}/closed", "closeDriverBills", StaffRole.Money,
                "Close a month of the drivers' bills. Its lines then never change."),
            (CloseDriverBillsRequest request, HttpContext context) =>
                self().CloseAsync(request, context));
        routes.Map(
            HttpMethods.Get,
            new($"{Route}/file", "getDriverBillFile", StaffRole.Look,
                "Download a month's charges and corrections as CSV or .xlsx.",
                [MonthFiles.Month, MonthFiles.Draft, s_restored, .. SheetDownload.Parameters]),
            SheetDownload.Bodies,
            context => self().SendFileAsync(context));
    }

    private BillMonth MonthOf(HttpContext context) =>
        MonthFiles.MonthOf(context, bills.Current, BillMonth.Parse);

    private Task<DriverBillsAnswer> SumAsync(HttpContext context) =>
        bills.SumAsync(MonthOf(context), context.RequestAborted);

    private async Task<DriverBillsAnswer> CloseAsync(
        CloseDriverBillsRequest request, HttpContext context)
    {
        BillMonth month = MonthFiles.MonthToClose(request.Month, context);
        await BookAsync(month, request.Restored == true, context.RequestAborted);
        return await bills.CloseAsync(month, context.RequestAborted)
            ? await bills.SumAsync(month, context.RequestAborted)
            : throw MonthFiles.NotEnded(month);
    }

    /// <summary>Books the changes that wait, and rejects a month that may repeat billed lines.
    /// </summary>
    private async Task BookAsync(BillMonth month, bool acceptsRepeats, CancellationToken ct)
    {
        await bills.BookAsync(ct);
        if (!acceptsRepeats && bills.MayRepeat(month))
        {
            throw ControlProblem.Unprocessable(
                $"This node was restored or lost data, so the file of {month} can repeat lines "
                + "that you have billed. Add --restored or 'restored=true', and compare their IDs.",
                "Este nó foi restaurado, e o arquivo pode repetir lançamentos já cobrados.");
        }
    }

    private async Task SendFileAsync(HttpContext context)
    {
        BillMonth month = MonthOf(context);
        await BookAsync(month, s_restored.Flag(context), context.RequestAborted);
        DriverBillsAnswer sums = await bills.SumAsync(month, context.RequestAborted);
        string marks =
            MonthFiles.Mark(context, Route, month, sums.Ended, sums.Exported, sums.Complete);
        await SheetDownload.SendAsync(
            context, store.DataDirectory, $"{ledger.Self}-driver-bills-{month}{marks}",
            BillCsv.Columns, bills.List(month).Select(BillCsv.Row).ToAsyncEnumerable());
    }
}

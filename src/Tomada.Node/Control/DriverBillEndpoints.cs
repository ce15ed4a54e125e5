using System.Net.Mime;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.Journal;

namespace Tomada.Node.Control;

/// <summary>The routes from which a company bills its drivers.</summary>
internal sealed class DriverBillEndpoints(DriverBills bills, LedgerClient ledger)
{
    public static ControlParameter Month { get; } = new(
        "month", typeof(string), "A month such as `2026-12`. Default: the last that has ended.");

    private static readonly ControlParameter s_restored = new(
        "restored", typeof(bool),
        "Required while `mayRepeat` is true. It confirms that you check for billed lines.");

    public static void Map(ControlRoutes routes, Func<DriverBillEndpoints> self)
    {
        routes.Get(
            new("/driver-bills", "getDriverBills", StaffRole.Look,
                "Add up what was booked for this company's drivers in a month.", Month),
            context => self().SumAsync(context));
        routes.Map(
            HttpMethods.Get,
            new("/driver-bills/file", "getDriverBillFile", StaffRole.Look,
                "Download those charges and corrections as CSV. A past month never changes.",
                Month, s_restored, CsvDownload.Bom),
            new ControlBodies(null, typeof(string), MediaTypeNames.Text.Csv),
            context => self().SendFileAsync(context));
    }

    private BillMonth MonthOf(HttpContext context) =>
        Month.Parse(context, BillMonth.Parse, "a month such as 2026-12")
        ?? bills.Current.Plus(-1);

    private Task<DriverBillsAnswer> SumAsync(HttpContext context) =>
        bills.SumAsync(MonthOf(context), context.RequestAborted);

    private async Task SendFileAsync(HttpContext context)
    {
        BillMonth month = MonthOf(context);
        if (bills.MayRepeat(month) && !s_restored.Flag(context))
        {
            throw ControlProblem.Unprocessable(
                $"This node was restored or lost data, so the file of {month} can repeat lines "
                + "that you have billed. Get it with --restored or 'restored=true', and compare "
                + "their IDs.",
                "Este nó foi restaurado, e o arquivo pode repetir lançamentos já cobrados.");
        }

        bool isFinal = await bills.CloseAsync(month, context.RequestAborted);
        string name = $"{ledger.Self}-driver-bills-{month}{(isFinal ? "" : "-draft")}.csv";
        await CsvDownload.BeginAsync(context, name, BillCsv.Header);
        foreach (JournalLine[] lines in bills.List(month).Chunk(JournalLimits.PageSize))
        {
            await context.Response.WriteAsync(
                string.Concat(lines.Select(BillCsv.Format)), context.RequestAborted);
        }
    }
}

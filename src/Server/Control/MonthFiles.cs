using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.Journal;

namespace Tomada.Node.Control;

/// <summary>
/// The rule that the drivers' bills and the journal share: a month's file is final only after staff
/// have closed the month, and downloading it closes nothing.
/// </summary>
internal static class MonthFiles
{
    private const string Allowed = "a month such as 2026-12";

    public static ControlParameter Month { get; } = new(
        "month", typeof(string), "A month such as `2026-12`. Default: the last that has ended.");

    public static ControlParameter Draft { get; } = new(
        "draft", typeof(bool),
        "Required for a month that has ended but is not closed. Its lines can still change.");

    /// <summary>Returns the month of a query, or else the last one that has ended.</summary>
    public static BillMonth MonthOf(
        HttpContext context, BillMonth current, Func<string, BillMonth> parse) =>
        Month.Parse(context, parse, Allowed) ?? current.Plus(-1);

    /// <summary>Parses the month that a request closes, and names it in the audit log.</summary>
    public static BillMonth MonthToClose(string text, HttpContext context)
    {
        BillMonth month = ProblemException.Parse(
            text, BillMonth.Parse,
            () => ControlProblem.Invalid("month", text, Allowed, "um mês como 2026-12"));
        StaffGuard.SetLogSubject(context, $"{month}");
        return month;
    }

    public static ControlProblemException NotEnded(BillMonth month) => ControlProblem.Unprocessable(
        $"Cannot close {month}, because it has not ended. Close it after its last day.",
        $"O mês {month} ainda não terminou. Feche-o depois do último dia.");

    /// <summary>
    /// Returns the marks in a file's name. Programs bill from a month that has ended, and ignore
    /// the name, so they get its draft only if they ask for one.
    /// </summary>
    /// <exception cref="ControlProblemException">The request expects a final file.</exception>
    public static string Mark(
        HttpContext context, string route, BillMonth month, bool hasEnded, bool isClosed,
        bool isComplete)
    {
        if (!Draft.Flag(context) && !isClosed && hasEnded)
        {
            throw new ControlProblemException(
                StatusCodes.Status409Conflict,
                $"The month {month} is not closed, so its lines can still change. Close it with "
                + $"--close or 'POST {route}/closed', or get a draft with --draft or 'draft=true'.",
                $"O mês {month} não está fechado, e seus lançamentos ainda podem mudar. Feche-o "
                + "ou baixe um rascunho.");
        }

        return (isClosed ? "" : "-draft") + (isComplete ? "" : "-incomplete");
    }
}

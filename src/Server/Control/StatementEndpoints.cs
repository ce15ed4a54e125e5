using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Statements;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The route that lists a company's claims in a settlement period.</summary>
internal sealed class StatementEndpoints(LedgerClient ledger, StatementPages pages)
{
    public const string TimeForm = "a time such as 2026-12-01T00:00:00-03:00";

    private static readonly ControlParameter s_since = new(
        "since", typeof(string),
        "Also list the claims of the earlier periods that can have lines from this time on.");

    private static readonly ControlParameter s_company =
        new("company", typeof(string), "The company's ID. Default: this company.");

    private static readonly ControlParameter s_export = new(
        "export", typeof(bool),
        "If true, skip other companies and periods, which is much faster. `disputable` is then "
            + "empty, and only the first page has `positions` and `head`.");

    public static ControlParameter PeriodNumber { get; } =
        new("period", typeof(int), "The number of a settlement period, closed or open.");

    public static void Map(ControlRoutes routes, Func<StatementEndpoints> self) => routes.Get(
        new("/statements/{period:int}", "getStatement", StaffRole.Look,
            "List a page of a company's claims in a settlement period.",
            PeriodNumber, s_company, s_since, ControlParameter.Before, s_export),
        context => self().ListAsync(context));

    /// <summary>Returns the number, unless it is that of a roaming partners' month.</summary>
    public static int RequireOnLedger(LedgerState state, int number) =>
        BillMonth.OfNumber(state, number) is null ? number : throw ControlProblem.NotFound(
            $"{number} is a month of your roaming partners, and only a settlement period can be "
            + "reconciled or listed. Compare your books with the file from 'tomada company "
            + $"statement {number}'.",
            $"{number} é um mês dos seus parceiros de roaming, e só um período de liquidação pode "
            + "ser conciliado. Compare seus livros com o extrato desse mês.");

    private Task<StatementPageAnswer> ListAsync(HttpContext context)
    {
        CompanyId party = ledger.Self;
        if (s_company.Text(context) is { } named && !CompanyId.TryParse(named, out party))
        {
            throw ControlProblem.Invalid("company", named, CompanyId.Allowed);
        }

        return pages.ReadPageAsync(
            party, RequireOnLedger(ledger.State, (int)PeriodNumber.Number(context)!),
            s_since.Parse(context, Timestamp.Parse, TimeForm),
            ControlParameter.Before.Number(context), s_export.Flag(context),
            context.RequestAborted);
    }
}

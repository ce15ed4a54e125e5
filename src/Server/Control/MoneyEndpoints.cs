using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;

namespace Tomada.Node.Control;

/// <summary>The routes for the open settlement period, payments, disputes and CDRs.</summary>
internal sealed class MoneyEndpoints(
    LedgerClient ledger, HistoryReader histories, Started<EmspService> emsp)
{
    private static readonly ControlParameter s_id = new(
        "id", typeof(string), "Skip CDRs whose ID cannot start with these 8 to 64 digits.");

    private static readonly ControlParameter s_period = new(
        "period", typeof(int), "Skip trips and sessions without a charge or credit in it.");

    public static void Map(ControlRoutes routes, Func<MoneyEndpoints> self)
    {
        routes.Get(
            new("/money", "getMoney", StaffRole.Look,
                "Get the open period's forecast, unpaid payments, disputes and credit limits."),
            _ => self().Describe());
        routes.Get(
            new("/cdrs", "listCdrs", StaffRole.Look, "List a page of the network's CDRs.",
                ControlParameter.Before, s_id, s_period),
            context => self().ListCdrsAsync(context));
    }

    private MoneyOverviewAnswer Describe() => MoneyOverview.Of(ledger.State, ledger.Now());

    private Task<CdrPageAnswer> ListCdrsAsync(HttpContext context)
    {
        long before = ControlParameter.Before.Number(context) ?? long.MaxValue;
        string? id = s_id.Text(context) is { Length: > 0 } text ? text : null;
        if (id is not null && !(id.Length is >= 8 and <= 64 && id.All(char.IsAsciiHexDigitLower)))
        {
            throw ControlProblem.Invalid(s_id.Name, id, "8 to 64 lowercase hexadecimal digits");
        }

        int? period = s_period.Number(context) is { } number ? int.CreateSaturating(number) : null;
        return histories.ReadAsync(
            view => Adjust(view, MoneyOverview.Cdrs(view, ledger.Self, before, id, period)),
            context.RequestAborted);
    }

    private CdrPageAnswer Adjust(HistoryView history, CdrPageAnswer page)
    {
        ChargeFinder finder = new(new(history, ledger.Self) { Emsp = emsp.Current });
        return page with
        {
            Adjusted =
            [
                .. from cdr in page.Items
                   where cdr.Home == ledger.Self || cdr.Owner == ledger.Self
                   let dispute = Array.Find(page.Disputes ?? [], x => x.Session == cdr.Session)
                   let charge = finder.Adjust(CompanyCharge.Of(cdr, null, dispute, false))
                   where charge.Adjusted > 0
                   select new AdjustedCdrAnswer(charge.Id, charge.Owed!.Value),
            ],
        };
    }
}

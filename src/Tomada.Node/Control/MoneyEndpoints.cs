using Tomada.Api.Control;
using Tomada.Node.Chain;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Statements;

namespace Tomada.Node.Control;

/// <summary>The routes for the open settlement period, payments, disputes and CDRs.</summary>
internal sealed class MoneyEndpoints(LedgerClient ledger, HistoryReader histories)
{
    public static void Map(ControlRoutes routes, Func<MoneyEndpoints> self)
    {
        routes.Get(
            new("/money", "getMoney", StaffRole.Look,
                "Get the open period's forecast, unpaid payments, disputes and credit limits."),
            _ => self().Describe());
        routes.Get(
            new("/cdrs", "listCdrs", StaffRole.Look, "List a page of the network's CDRs.",
                ControlParameter.Before),
            context => self().ListCdrsAsync(context));
    }

    private MoneyOverviewAnswer Describe() => MoneyOverview.Of(ledger.State, ledger.Now());

    private Task<CdrPageAnswer> ListCdrsAsync(HttpContext context)
    {
        long before = ControlParameter.Before.Number(context) ?? long.MaxValue;
        return histories.ReadAsync(
            history => MoneyOverview.Cdrs(history, ledger.Self, before), context.RequestAborted);
    }
}

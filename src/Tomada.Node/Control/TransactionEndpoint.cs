using Tomada.Ledger;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The route that submits any transaction in the company's name.</summary>
internal static class TransactionEndpoint
{
    public static void MapTransactions(this ControlRoutes routes) => routes.Submit(
        new("/transactions", "submitTransaction",
            StaffRole.Operate | StaffRole.Money | StaffRole.Govern,
            "Sign and submit a transaction, and wait for its result. The role depends on `kind`."),
        (Body body, HttpContext context) =>
        {
            StaffGuard.SetLogSubject(context, body.Kind);
            StaffGuard.RequireRole(context, TransactionRoles.Of(body.GetType()));
            return body;
        });
}

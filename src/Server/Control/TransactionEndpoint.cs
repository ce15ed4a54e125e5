using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The route that submits any transaction in the company's name.</summary>
internal sealed class TransactionEndpoint(LedgerClient ledger, EditionGuard edition)
{
    // The ledger's format has no empty list of auditors, so the body cannot express this.
    private static readonly ControlParameter s_noAuditors = new(
        "noAuditors", typeof(bool), "For `SetRules`: whether the vote removes all auditors.");

    private EditionGuard Guard => edition;

    public static void Map(ControlRoutes routes, Func<TransactionEndpoint> self) => routes.Submit(
        new("/transactions", "submitTransaction",
            StaffRole.Operate | StaffRole.Money | StaffRole.Govern,
            "Sign and submit a transaction, and wait for its result. The role depends on `kind`.",
            s_noAuditors)
        { OnlySubmits = true },
        (Body body, HttpContext context) =>
        {
            StaffGuard.SetLogSubject(context, body.Kind);
            StaffGuard.RequireRole(context, TransactionRoles.Of(body.GetType()));
            self().Guard.Require(body);
            return body is SetRules vote
                ? self().KeepOmitted(vote.Rules, s_noAuditors.Flag(context))
                : body;
        });

    /// <summary>
    /// Fills in who may read the ledger, and reverse charge. The ledger takes an omitted rule as
    /// off, so a program that does not know them would vote to publish the history and to add tax.
    /// </summary>
    private SetRules KeepOmitted(Rules asked, bool removesAuditors)
    {
        if (removesAuditors && asked.Auditors is not null)
        {
            throw ControlProblem.BadRequest(
                "The rules list auditors, but noAuditors is true. Send only one of the two.");
        }

        Rules current = ledger.State.Rules;
        bool isRestricted = asked.RestrictedAudit ?? current.RestrictedAudit ?? false;
        return new SetRules(asked with
        {
            RestrictedAudit = isRestricted ? true : null,
            ReverseCharge = (asked.ReverseCharge ?? current.ReverseCharge) == true ? true : null,
            Auditors = removesAuditors ? null : asked.Auditors ?? current.Auditors,
        });
    }
}

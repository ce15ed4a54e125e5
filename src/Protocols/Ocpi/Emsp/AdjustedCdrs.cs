using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>
/// Asks staff to refund a backend's driver whose charge the CPO has lowered outside the ledger. The
/// backend's CDRs follow the ledger, so it gets no credit CDR.
/// </summary>
internal static class AdjustedCdrs
{
    public static Task ListAsync(OcpiContext context, IssuedCredit credit) =>
        context.Database.WriteAsync(db =>
        {
            ChargeCredit terms = credit.Terms;
            if (SessionTables.Find(db, terms.Charge.Leg) is not { } session)
            {
                return;
            }

            List<IssuedCdr> cdrs = SessionTables.CdrsOf(db, terms.Charge.Leg);
            if (cdrs.FindLast(each => !each.IsCredit) is not { } cdr)
            {
                return;
            }

            context.Problems.Raise(db, new OcpiProblem(
                session.Use.Connection, SessionSender.CreditProblem, $"{credit.Id}",
                $"{credit.Seller} lowered the charge of CDR {cdr.Id} from {terms.From} to "
                    + $"{terms.To} outside the ledger. Refund the driver in the backend.")
            {
                IsAboutMoney = true,
            });
        });
}

using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control;

/// <summary>The routes that lower a charge after it has left the ledger.</summary>
internal sealed class AdjustmentEndpoints(
    CreditIssuer issuer, AdjustmentAccounts accounts, InvoiceEndpoints invoices,
    HistoryReader histories)
{
    private static readonly ControlParameter s_id =
        new("id", typeof(string), "The ID of a CDR, penalty or no-show fee.");

    public static void Map(ControlRoutes routes, Func<AdjustmentEndpoints> self)
    {
        routes.Get(
            new("/adjustments/charge", "getChargeBalance", StaffRole.Money,
                "Get what stands of one of this company's charges after all credits.", s_id),
            context => self().DescribeAsync(context));
        routes.Post<AdjustChargeRequest, AdjustedChargeAnswer>(
            new("/adjustments", "adjustCharge", StaffRole.Money,
                "Lower a charge that has left the ledger, and issue its credit note."),
            (request, context) => self().AdjustAsync(request, context));
    }

    private static ChargeId Parse(string field, string text) => ProblemException.Parse(
        text, ChargeId.Parse, () => ControlProblem.Invalid(
            field, text, "the full ID of a charge", "o identificador completo de uma cobrança"));

    private Task<ChargeBalanceAnswer> DescribeAsync(HttpContext context)
    {
        ChargeId id = Parse("id", s_id.Text(context) ?? "");
        return histories.ReadAsync(history => issuer.Describe(history, id), context.RequestAborted);
    }

    private async Task<AdjustedChargeAnswer> AdjustAsync(
        AdjustChargeRequest request, HttpContext context)
    {
        ChargeId id = Parse("charge", request.Charge);
        StaffGuard.SetLogSubject(context, $"{id} {request.Owed}");
        IssuedCredit credit = await histories.ReadAsync(
            history => issuer.Issue(history, id, request.Owed), context.RequestAborted);
        RebateAnswer answer = accounts.List().First(x => x.Debt.Credit?.Id == credit.Id)
            .ToAnswer(histories.Current.Period);
        try
        {
            InvoiceListAnswer list =
                await invoices.IssueCreditNoteAsync(context, answer.Period, answer.Reference);
            return new(answer, [.. list.Items.Where(x => x.Adjustment == answer.Reference)], null);
        }
        catch (ControlProblemException problem)
        {
            return new(answer, [], problem.Message);
        }
    }
}

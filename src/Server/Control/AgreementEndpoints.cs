using System.Text;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes for roaming agreements. They are private, so reading needs the role money.
/// </summary>
internal sealed class AgreementEndpoints(
    AgreementStore store, AgreementExchange exchange, AdjustmentAccounts rebates,
    RebateComparison comparison, LedgerClient ledger, HistoryReader histories)
{
    private static readonly ControlParameter s_reference =
        new("reference", typeof(string), "The reference of a rebate's payment.");

    public static void Map(ControlRoutes routes, Func<AgreementEndpoints> self)
    {
        routes.Get(
            new("/agreements", "listAgreements", StaffRole.Money,
                "List the company's roaming agreements, rebates and credits."),
            _ => self().List());
        routes.Post(
            new("/agreements", "proposeAgreement", StaffRole.Money,
                "Propose a private discount to another member."),
            (ProposeAgreementRequest request, HttpContext context) =>
                self().Propose(request, context));
        routes.Post(
            new("/agreements/accepted", "acceptAgreement", StaffRole.Money,
                "Accept a partner's proposal."),
            (AgreementRequest request, HttpContext context) =>
                self().Decide(request, context, Accept));
        routes.Post(
            new("/agreements/ended", "endAgreement", StaffRole.Money,
                "Withdraw or decline a proposal, or give notice to end an agreement."),
            (AgreementRequest request, HttpContext context) =>
                self().Decide(request, context, End));
        routes.Post(
            new("/rebates/paid", "markRebatePaid", StaffRole.Money,
                "Report a rebate or credit as its payer, or confirm it as its payee."),
            (RebateRequest request, HttpContext context) => self().MarkPaid(request, context));
        routes.Get(
            new("/rebates/{reference}/differences", "listRebateDifferences", StaffRole.Money,
                "List charges for which the partner computes another rebate.", s_reference),
            context => self().CompareAsync(context));
    }

    private static AgreementStep? Accept(AgreementStatus agreement, AgreementStep step) =>
        agreement switch
        {
            { IsSigned: true, Ending: null } => null,
            _ when agreement.Terms.ProposedBy == step.Signer => throw ControlProblem.Unprocessable(
                $"This is your own proposal. Only {step.Partner} can accept it.",
                $"Esta proposta é sua. Só {step.Partner} pode aceitá-la."),
            _ when agreement.Ending is not null || agreement.End <= step.At =>
                throw ControlProblem.Unprocessable(
                    "This proposal was withdrawn or declined, or has expired.",
                    "Esta proposta foi retirada ou recusada, ou expirou."),
            _ => step with { Agrees = agreement.Terms },
        };

    private static AgreementStep? End(AgreementStatus agreement, AgreementStep step) =>
        agreement.Ending?.At <= step.At ? null : step with { Ends = agreement.Id };

    private static string StateOf(AgreementStatus agreement, Timestamp now) => agreement switch
    {
        { AcceptedAt: null, Ending: { } ending } =>
            ending.Signer == agreement.Terms.ProposedBy ? "WITHDRAWN" : "DECLINED",
        _ when agreement.End <= now => "ENDED",
        { AcceptedAt: null } => agreement.IsSigned ? "ACCEPTED" : "PROPOSED",
        { EverApplies: false } => "ENDED",
        _ => agreement.Start > now ? "ACCEPTED" : "ACTIVE",
    };

    private static CompanyId CompanyOf(string field, string text) =>
        CompanyId.TryParse(text, out CompanyId company)
            ? company
            : throw ControlProblem.Invalid(field, text, CompanyId.Allowed);

    private static void CheckTerms(ProposeAgreementRequest request, Timestamp now)
    {
        const int days = PriceLimits.DaysMax;
        const int bytes = PriceLimits.ReasonBytesMax;
        (bool IsWrong, string Field, object? Value, string English, string Portuguese)[] checks =
        [
            (request.From < now, "from", request.From,
                "a time in the future, or omit it", "uma data futura"),
            (request.Until <= (request.From ?? now), "until", request.Until,
                "a time after the start", "uma data depois do início"),
            (request.NoticeDays is < 0 or > days, "noticeDays", request.NoticeDays,
                $"0 to {days}", $"de 0 a {days} dias"),
            (request.PaymentDays is < 1 or > days, "paymentDays", request.PaymentDays,
                $"1 to {days}", $"de 1 a {days} dias"),
            (Encoding.UTF8.GetByteCount(request.Reason.Trim()) is 0 or > bytes
                || request.Reason.Any(char.IsControl), "reason", request.Reason,
                $"one line of up to {bytes} bytes",
                $"um motivo de uma linha, com até {bytes} bytes"),
        ];
        if (Array.Find(checks, each => each.IsWrong) is { IsWrong: true } wrong)
        {
            throw ControlProblem.Invalid(
                wrong.Field, $"{wrong.Value}", wrong.English, wrong.Portuguese);
        }
    }

    private AgreementListAnswer List()
    {
        Timestamp now = ledger.Now();
        return new(
            [
                .. from book in store.Books
                   from each in book.Agreements
                   orderby each.Terms.ProposedAt descending
                   let notice = store.Of(book.Partner).Steps.Find(x => x.Step == each.Ending)
                   select new AgreementAnswer(
                       each.Id, book.Partner.Value, each.Terms, StateOf(each, now), each.Start,
                       each.End, each.Ending?.Signer.Value, each.Ending?.At, notice?.ReceivedAt),
            ],
            [.. rebates.List().Select(each => each.ToAnswer(histories.Current.Period)).Reverse()],
            [.. store.Books.Select(x => x.Partner).Where(exchange.Unreachable.Contains)
                .Select(each => each.Value)]);
    }

    private AgreementListAnswer Propose(ProposeAgreementRequest request, HttpContext context)
    {
        LedgerState state = ledger.State;
        (CompanyId cpo, CompanyId emsp) =
            (CompanyOf("cpo", request.Cpo), CompanyOf("emsp", request.Emsp));
        CompanyId partner = cpo == store.Self ? emsp : cpo;
        if (cpo == emsp || (cpo != store.Self && emsp != store.Self)
            || !state.Members.ContainsKey(partner))
        {
            throw ControlProblem.BadRequest(
                $"One of 'cpo' and 'emsp' must be {store.Self}, and the other another member.",
                "O acordo deve ser entre a sua empresa e outro membro da rede.");
        }

        store.Sign(partner, (_, step) =>
        {
            CheckTerms(request, step.At);
            Agreement terms = new(
                cpo, emsp, store.Self, step.At, request.From ?? step.At, request.Until,
                request.NoticeDays, request.PaymentDays,
                PriceRuleInput.Check(request.Rules, state, cpo), request.Reason.Trim(),
                request.ContractHash);
            StaffGuard.SetLogSubject(context, $"{partner} {terms.Hash()}");
            return step with { Agrees = terms };
        });
        return List();
    }

    private AgreementListAnswer Decide(
        AgreementRequest request, HttpContext context,
        Func<AgreementStatus, AgreementStep, AgreementStep?> decide)
    {
        CompanyId partner = store.Books.FirstOrDefault(x => x.Find(request.Id) is not null)?.Partner
            ?? throw ControlProblem.NotFound($"This company has no agreement {request.Id}.");
        StaffGuard.SetLogSubject(context, $"{partner} {request.Id}");
        store.Sign(partner, (book, step) => decide(book.Find(request.Id)!, step));
        return List();
    }

    private AgreementListAnswer MarkPaid(RebateRequest request, HttpContext context)
    {
        StaffGuard.SetLogSubject(context, ControlProblem.Shorten(request.Reference));
        rebates.MarkPaid(request.Reference, request.Amount);
        return List();
    }

    private async Task<RebateDifferenceAnswer[]> CompareAsync(HttpContext context)
    {
        Adjustment debt = rebates.Require(s_reference.Text(context)!).Debt;
        return debt.Rebate is { AgreedAt: null, Own: { } own, Partners: not null }
            ? await comparison.ListAsync(debt.Book, own, context.RequestAborted)
            : [];
    }
}

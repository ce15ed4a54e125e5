using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Bank;

/// <summary>The journal, the bank accounts and one state of the ledger, for one request.</summary>
internal sealed class BankSession(BankJournal journal, BankLedger ledger, PaymentAccounts accounts)
{
    public BankJournal Journal => journal;

    public BankLedger Ledger => ledger;

    public PaymentAccounts Accounts => accounts;

    public BankMatches Match()
    {
        BankMatches matches = PaymentMatching.Match(Input(), journal);
        foreach (PaymentMatch closed in matches.Payments
            .Where(each => each.Own is { Payment.IsOpen: false, Reference.IsRebate: false }))
        {
            journal.KeepClosed(closed.Own);
        }

        return matches;
    }

    public BankReviewAnswer Review()
    {
        BankMatches matches = Match();
        PaymentMatch[] payments =
            [.. matches.Payments.Where(each => each.Own.Payment.IsOpen || each.NeedsReview)];
        const int max = BankJournalLimits.ListedMax;
        return new BankReviewAnswer(
            [.. payments.Take(max).Select(Describe)],
            [.. matches.Unmatched.Take(max).Select(each => BankViews.Of(each, ledger.Network))],
            [.. journal.Decided().Select(each => BankViews.Of(each, null, ledger.Network))],
            Math.Max(0, payments.Length - max) + Math.Max(0, matches.Unmatched.Length - max),
            Input().ChecksAccount,
            CanWithdraw: true);
    }

    /// <summary>
    /// Remembers the transfers that are reported, also by hand. They must not cause another report
    /// after a person has withdrawn it.
    /// </summary>
    public void NoteReports(IEnumerable<PaymentMatch> submitted)
    {
        IEnumerable<PaymentMatch> reported = Match().Payments.Where(each =>
            each.Own.IsReported && each.Booked.Amount >= each.Own.Payment.Amount.Amount);
        foreach (PaymentMatch match in reported.Concat(submitted).Where(each => each.IsOwed))
        {
            PaymentId id = match.Own.Id;
            journal.SetNotes(id, journal.NotesOf(id) with { Reported = match.Transfers });
        }
    }

    public BankPaymentAnswer Describe(PaymentMatch match) => BankViews.Of(match, accounts);

    /// <summary>Finds one of the company's payments, open or closed.</summary>
    public OwnPayment? Find(PaymentId id) => journal.FindClosed(id) is var (payment, closedOn)
        ? ledger.Own(id.Period, payment, closedOn)
        : ledger.Find(id);

    /// <exception cref="ControlProblemException">The company has no such payment.</exception>
    public OwnPayment Require(string? reference) =>
        PaymentReference.TryFind(reference ?? "", out PaymentReference? typed)
        && Find(new PaymentId(typed.Period, typed.Number)) is { } own
        && own.Reference == typed
            ? own
            : throw ControlProblem.NotFound(
                $"'{ControlProblem.Shorten(reference ?? "")}' is not the reference of a payment "
                + "that you make or receive. List them with 'tomada company payments'.",
                "Sua empresa não faz nem recebe um pagamento com essa referência.");

    /// <exception cref="ControlProblemException">The company does not owe the payment.</exception>
    public PaymentMatch RequireOwed(string? reference)
    {
        OwnPayment own = Require(reference);
        return Match().Payments.FirstOrDefault(each => each.Own.Id == own.Id && each.IsOwed)
            ?? throw ControlProblem.Unprocessable(
                $"You do not owe {own.Reference}: it is closed, or you are its payee. List your "
                + "open payments with 'tomada company payments'.",
                $"Sua empresa não deve {own.Reference}: o pagamento já foi encerrado ou é a "
                + "receber.");
    }

    private MatchInput Input() => new(
        ledger.Network, ledger.Company, accounts, [.. ledger.Open()], Find)
    {
        Sellers =
            [.. ledger.Rebates.SelectMany(x => new[] { x.Payment.From, x.Payment.To }).Distinct()],
    };
}

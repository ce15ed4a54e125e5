using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Agreements;

/// <summary>An adjustment with the reference of its payment.</summary>
internal sealed record OwnAdjustment(Adjustment Debt, PaymentReference Reference, bool IsOverdue)
{
    /// <summary>Above every number on the ledger, so that no transaction can name it.</summary>
    public const int PaymentNumber = 1_000;

    /// <summary>Whether a bank entry can belong to it.</summary>
    public bool IsKnownToBank => Debt.Total.Amount != 0
        && (Debt.Transfer.Amount != 0 || Debt.State == AdjustmentState.Paid);

    /// <summary>The start of a sentence about it.</summary>
    public string Name => Debt.Credit is null
        ? $"The rebate of period {Debt.Period} with {Debt.Book.Partner}"
        : $"The credit {Reference} with {Debt.Book.Partner}";

    /// <summary>Gives it the form of a ledger payment, which bank matching works with.</summary>
    public Payment ToPayment() => new(
        PaymentNumber, Debt.Payer, Debt.Payee, Debt.Transfer,
        Debt.State switch
        {
            AdjustmentState.Paid => PaymentState.Confirmed,
            AdjustmentState.Reported => PaymentState.Reported,
            _ => IsOverdue ? PaymentState.Overdue : PaymentState.Instructed,
        },
        Debt.State == AdjustmentState.Due ? null : Reference.Hash);

    public RebateAnswer ToAnswer() => new(
        Reference.ToString(), Debt.Credit?.Terms.BookedIn ?? Debt.Period, Debt.Seller.Value,
        Debt.Buyer.Value, Debt.Net, Debt.Total, Debt.PartnersTotal,
        IsOverdue ? "OVERDUE" : EnumNames.UpperSnake(Debt.State.ToString()), Debt.Due,
        Debt.RecordedBy(Debt.Book.Self), Debt.RecordedBy(Debt.Book.Partner),
        Debt.Credit?.Terms.Charge.ToString());

    /// <summary>A program may pay whatever is listed as due, so a held refund must not be.
    /// </summary>
    public RebateAnswer ToAnswer(Func<int, Period?> findPeriod) =>
        LacksMoney(findPeriod) ? ToAnswer() with { State = "WAITING" } : ToAnswer();

    /// <summary>Returns whether it is unpaid, and would return money that has not arrived.
    /// </summary>
    public bool LacksMoney(Func<int, Period?> findPeriod) => Debt.State == AdjustmentState.Due
        && RefundPolicy.LacksMoney(Debt, findPeriod(Debt.Period)?.Payments ?? []);
}

/// <summary>Lists the company's adjustments, and records their payments.</summary>
internal sealed class AdjustmentAccounts(AgreementStore store, LedgerClient ledger)
{
    /// <summary>Lists them by the period of their charges. It reads only memory.</summary>
    public List<OwnAdjustment> List()
    {
        (Digest network, Timestamp now) = (ledger.State.Network, ledger.Now());
        ILookup<bool, OwnAdjustment> isReceivedCredit = store.Books.SelectMany(Adjustment.List)
            .Select(x => new OwnAdjustment(x, PaymentReference.Of(network, x), x.IsOverdue(now)))
            .ToLookup(each => each.Debt.Credit?.Buyer == store.Self);

        // A partner chooses the content of its credits, and must not take over another reference.
        IEnumerable<OwnAdjustment> received = isReceivedCredit[true]
            .ExceptBy(isReceivedCredit[false].Select(x => x.Reference), x => x.Reference);
        return [.. isReceivedCredit[false].Concat(received).OrderBy(each => each.Debt.Period)];
    }

    /// <exception cref="ControlProblemException">The company has no such adjustment.</exception>
    public OwnAdjustment Require(string reference) =>
        List().Find(each => each.Reference.ToString() == reference)
        ?? throw ControlProblem.NotFound(
            "This company has no rebate or credit with the reference "
            + $"'{ControlProblem.Shorten(reference)}'.",
            "Sua empresa não tem uma devolução com essa referência.");

    /// <summary>Reports the payment as its payer, or confirms it as its payee.</summary>
    /// <param name="reference">The reference of its payment.</param>
    /// <param name="amount">What was transferred. Null means all of it, unless that is in doubt.
    /// </param>
    /// <exception cref="ControlProblemException">The adjustment is unknown, or the amount is
    /// missing or wrong.</exception>
    public void MarkPaid(string reference, Money? amount)
    {
        Adjustment debt = Require(reference).Debt;
        if (debt.Total.Amount == 0 && debt.Differs)
        {
            throw ControlProblem.Unprocessable(
                $"By this node's result, nothing is owed for {reference}. Compare the two results.",
                "Pelo resultado deste nó, não há valor devido. Compare os dois resultados.");
        }

        bool isInDoubt = debt.RecordedBy(debt.Book.Partner)?.Amount < debt.Owed.Amount
            || (debt.Differs && debt.Payee == store.Self);
        if (amount is null && isInDoubt)
        {
            throw ControlProblem.Unprocessable(
                $"{debt.Book.Partner} has another amount for {reference}. State the amount that "
                + "was transferred.",
                "O parceiro tem outro valor para essa devolução. Informe o valor transferido.");
        }

        Money sent = amount ?? debt.Owed;
        RebatePayment paid = PaymentOf(debt, sent);
        store.Sign(debt.Book.Partner, (book, step) =>
        {
            if (!book.SaysPaid(book.Self, paid))
            {
                return step with { Paid = paid };
            }

            return (book.FindAgreed(book.Self, paid) ?? debt.Owed.Amount) == sent.Amount
                ? null
                : throw ControlProblem.Unprocessable(
                    $"You have already recorded another amount for {reference}.",
                    "Sua empresa já registrou outro valor para essa devolução.");
        });
    }

    private static RebatePayment PaymentOf(Adjustment debt, Money amount)
    {
        Money owed = debt.Owed;
        if (amount.Currency != owed.Currency || amount.Amount < 0 || amount.Amount > owed.Amount)
        {
            throw ControlProblem.Unprocessable(
                $"The amount must be between zero and {owed}, but is {amount}.",
                $"O valor deve estar entre zero e {owed}, mas é {amount}.");
        }

        if (amount != owed && debt.Total.Amount > 0)
        {
            return debt.Payment with { Settled = amount.Amount };
        }

        // Without an amount, the partner assumes its own result.
        bool isClear = amount == owed && debt.Rebate is not { AgreedAt: null };
        return isClear ? debt.Payment : debt.Payment with { Agreed = amount.Amount };
    }
}

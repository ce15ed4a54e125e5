using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Agreements;

/// <summary>A rebate with its payment reference and its state.</summary>
internal sealed record OwnRebate(RebateDebt Debt, PaymentReference Reference, RebateState State)
{
    /// <summary>Above every number on the ledger, so that no transaction can name it.</summary>
    private const int PaymentNumber = 1_000;

    /// <summary>
    /// Whether a bank entry can belong to it. A payee accepts an early transfer, and a rebate can
    /// lapse or become unclear while its transfer is under way.
    /// </summary>
    public bool IsKnownToBank => Debt.Total.Amount != 0
        && (Debt.Transfer.Amount != 0 || State == RebateState.Paid)
        && (State is RebateState.Lapsed or >= RebateState.Unclear
            || (State >= RebateState.Waiting && Debt.Payee == Debt.Book.Self));

    /// <summary>Gives it the form of a ledger payment, which bank matching works with.</summary>
    public Payment ToPayment() => new(
        PaymentNumber, Debt.Payer, Debt.Payee, Debt.Transfer,
        State switch
        {
            RebateState.Paid => PaymentState.Confirmed,
            RebateState.Reported => PaymentState.Reported,
            RebateState.Overdue => PaymentState.Overdue,
            RebateState.Lapsed => PaymentState.WrittenOff,

            // An open payment would go into the next payment file.
            RebateState.Unclear when Debt.Payer == Debt.Book.Self => PaymentState.WrittenOff,
            _ => PaymentState.Instructed,
        },
        State >= RebateState.Reported ? Reference.Hash : null);

    public RebateAnswer ToAnswer() => new(
        Reference.ToString(), Debt.Status.Period, Debt.Rebate.Cpo.Value, Debt.Rebate.Emsp.Value,
        Sum(Debt.Status.Own, each => each.Net), Debt.Total,
        Debt.Status.Partners is { } partners ? Sum(partners, each => each.Net + each.Tax) : null,
        EnumNames.UpperSnake(State.ToString()), Debt.Due, Debt.RecordedBy(Debt.Book.Self),
        Debt.RecordedBy(Debt.Book.Partner));

    private Money Sum(Rebate? rebate, Func<RebateSum, Money> amountOf) => Debt.Total with
    {
        Amount = (rebate?.Sums ?? []).Select(amountOf)
            .Where(each => each.Currency == Debt.Total.Currency).Sum(each => each.Amount),
    };
}

/// <summary>Lists the company's rebates, and records their payments.</summary>
internal sealed class RebateAccounts(
    AgreementStore store, RebateCalculator calculator, LedgerClient ledger, HistoryReader histories)
{
    /// <summary>Lists the rebates, the oldest first.</summary>
    public List<OwnRebate> List() => List(histories.Current.Period);

    /// <exception cref="ControlProblemException">The company has no such rebate.</exception>
    public OwnRebate Require(string reference) =>
        List().Find(each => each.Reference.ToString() == reference)
        ?? throw ControlProblem.NotFound(
            $"This company has no rebate with the reference '{ControlProblem.Shorten(reference)}'.",
            "Sua empresa não tem um desconto com essa referência.");

    /// <summary>Reports the payment as its payer, or confirms it as its payee.</summary>
    /// <param name="reference">The reference of its payment.</param>
    /// <param name="amount">What was transferred. Null means all of it, unless that is in doubt.
    /// </param>
    /// <exception cref="ControlProblemException">The rebate is unknown or not agreed, or the amount
    /// is missing or wrong.</exception>
    public void MarkPaid(string reference, Money? amount)
    {
        (RebateDebt debt, _, RebateState state) = Require(reference);
        if (debt.Status.AgreedAt is null)
        {
            throw ControlProblem.Unprocessable(
                $"Rebate {reference} cannot be paid until both nodes have the same result.",
                "O desconto só pode ser pago quando os dois nós tiverem o mesmo resultado.");
        }

        bool isPartnersLower = debt.RecordedBy(debt.Book.Partner)?.Amount < debt.Owed.Amount;
        if (amount is null && (state == RebateState.Unclear || isPartnersLower))
        {
            throw ControlProblem.Unprocessable(
                $"The amount of rebate {reference} depends on what you agreed on with "
                + $"{debt.Book.Partner}. State the amount that was transferred.",
                "O valor depende do que foi combinado com o parceiro. Informe o valor "
                + "transferido.");
        }

        RebatePayment paid = debt.Payment with { Agreed = LowerAmount(debt, amount ?? debt.Owed) };
        store.Sign(debt.Book.Partner, (book, step) =>
        {
            if (!book.SaysPaid(book.Self, paid))
            {
                return step with { Paid = paid };
            }

            return book.FindAgreed(book.Self, paid) == paid.Agreed
                ? null
                : throw ControlProblem.Unprocessable(
                    $"You have already recorded another amount for rebate {reference}.",
                    "Sua empresa já registrou outro valor para essa devolução.");
        });
    }

    /// <summary>Finds what waits for staff. It reads the disk only for an overdue rebate or an
    /// unpaid negative one.</summary>
    public IEnumerable<HealthFinding> Check()
    {
        Timestamp now = ledger.Now();
        IEnumerable<HealthFinding> proposals =
            from book in store.Books
            from each in book.Agreements
            where each is { IsSigned: false, Ending: null } && each.Terms.ProposedBy != book.Self
            where !(each.End <= now)
            select new HealthFinding(
                HealthCodes.AgreementWaiting, each.Id.ToShortString(),
                $"{book.Partner} proposes a roaming agreement. Accept or decline it in the staff "
                + "app, under Finance.");
        IEnumerable<HealthFinding> notices =
            from book in store.Books
            from each in book.Agreements
            where each.AcceptedAt is not null && each.Ending?.Signer == book.Partner
            let notice = store.Of(book.Partner).Steps.Find(x => x.Step == each.Ending)!
            where now.Since(notice.ReceivedAt) < AgreementLimits.NoticeReportedFor
            select new HealthFinding(
                HealthCodes.AgreementWaiting, each.Id.ToShortString(),
                $"{book.Partner} has given notice, dated {Display.Time(notice.Step.At)}. Your "
                + $"roaming agreement ends on {Display.Time(each.End!.Value)}.");
        IEnumerable<HealthFinding> missing =
            from each in calculator.Open
            where now.Since(each.Period.Until!.Value) > AgreementLimits.MissingAfter
            let status = store.Of(each.Book.Partner).Book.Find(each.Cpo, each.Period.Number)
            where status is not { Own: not null, Partners: not null }
            where status?.Own?.Sums is not []
            select new HealthFinding(
                HealthCodes.RebateOpen, $"{each.Book.Partner}/{each.Cpo}/{each.Period.Number}",
                status?.Own is null
                    ? $"This node cannot compute the rebate of period {each.Period.Number} with "
                        + $"{each.Book.Partner}, because its history lacks charges of that period."
                    : $"{each.Book.Partner} has not sent its result for the rebate of period "
                        + $"{each.Period.Number}. Ask that company to check its node.");

        // Only the history shows whether a period that left the state was paid or written off.
        IEnumerable<OwnRebate> rebates = List(FindInState).Select(
            each => each.State == RebateState.Overdue || each.Debt.Total.Amount < 0
                ? each with { State = each.Debt.StateAt(histories.Current.Period, now) }
                : each);
        return [.. proposals, .. notices, .. missing, .. rebates.SelectMany(Describe)];
    }

    /// <summary>Returns null for the whole amount.</summary>
    private static long? LowerAmount(RebateDebt debt, Money amount)
    {
        if (amount == debt.Owed)
        {
            return null;
        }

        if (debt.AllowsLower(amount))
        {
            return amount.Amount;
        }

        throw debt.Total.Amount >= 0
            ? ControlProblem.Unprocessable(
                $"This rebate must be paid with exactly {debt.Owed}, not {amount}.",
                $"Esta devolução deve ser paga com exatamente {debt.Owed}, não {amount}.")
            : ControlProblem.Unprocessable(
                $"The amount must be between zero and {debt.Owed}, but is {amount}.",
                $"O valor deve estar entre zero e {debt.Owed}, mas é {amount}.");
    }

    private static IEnumerable<HealthFinding> Describe(OwnRebate rebate)
    {
        (RebateDebt debt, string reference) = (rebate.Debt, rebate.Reference.ToString());
        string name = $"The rebate of period {debt.Status.Period} with {debt.Book.Partner}";
        string? text = rebate.State switch
        {
            RebateState.Differs => $"{name} differs between the two nodes. Compare their lines in "
                + "the staff app, under Finance.",
            RebateState.Unclear => $"{name} may take back a rebate that was never paid. Agree on "
                + "the amount with that company.",
            RebateState.Overdue => $"{name}, {rebate.ToPayment().Amount}, was due from "
                + $"{debt.Payer} on {Display.Time(debt.Due!.Value)}.",
            RebateState.Reported when debt.Payee == debt.Book.Self =>
                $"{name} was reported as paid, with {debt.RecordedBy(debt.Payer)}. Check your "
                + "bank account, and confirm it.",
            _ => null,
        };
        return text is null ? [] : [new(HealthCodes.RebateOpen, reference, text)];
    }

    /// <summary>A period leaves the state only when it has no open payment.</summary>
    private Period FindInState(int number) => ledger.State.Periods.GetValueOrDefault(number)
        ?? new Period(number, PeriodState.Final, default, null, [], []);

    private List<OwnRebate> List(Func<int, Period?> findPeriod) =>
    [
        .. from debt in store.Books.SelectMany(RebateDebt.List)
           orderby debt.Status.Period
           select new OwnRebate(
               debt,
               PaymentReference.OfRebate(ledger.State.Network, debt.Rebate, debt.Total.Currency),
               debt.StateAt(findPeriod, ledger.Now())),
    ];
}

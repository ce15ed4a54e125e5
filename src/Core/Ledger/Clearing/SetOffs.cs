using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// An unpaid payment was set off against what its creditor owed the debtor. If only a part was,
/// that part is a new payment, and the unpaid one is smaller.
/// </summary>
/// <param name="Period">The period of the payment.</param>
/// <param name="Against">The period of the other debt, or the same one for a written-off debt.
/// </param>
/// <param name="Payments">The payments that were changed or added, with their new values.</param>
public sealed record PaymentSetOff(int Period, int Against, ImmutableArray<Payment> Payments)
    : Effect
{
    public static new Codec<PaymentSetOff> Codec { get; } = RecordCodec<PaymentSetOff>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "against", x => x.Against, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(3, "payments", x => x.Payments, Codecs.List(Payment.Codec, 1, 2));
}

/// <summary>A part of an unpaid debt that a new claim of its debtor cancels.</summary>
/// <param name="Debt">The unpaid debt, with the amount that is canceled.</param>
/// <param name="Overdue">Its payment. Null for a debt that was written off.</param>
internal sealed record SetOff(Claim Debt, PaymentId? Overdue);

/// <summary>
/// Finds and books set-offs, so that nobody pays a company that has not paid it. Only debts between
/// the same two companies are set off.
/// </summary>
internal sealed class SetOffs
{
    private const int PaymentsPerStep = 4;

    /// <summary>The unpaid debts that are not used up yet, largest first.</summary>
    private readonly Dictionary<DebtId, List<SetOff>> _unpaid = [];

    /// <summary>Reads the overdue payments of other periods, and the written-off debts.</summary>
    public SetOffs(Working state, int period)
    {
        state.Work.Add(state.Of(Tables.WrittenOffDebts).Rows.Count / PaymentsPerStep);
        IEnumerable<SetOff> writtenOff =
            from row in state.Of(Tables.WrittenOffDebts).Rows
            let amount = new Money(Math.Min(row.Value, Money.AmountMax), row.Key.Currency)
            select new SetOff(new(row.Key.Between.Debtor, row.Key.Between.Creditor, amount), null);
        foreach (var debts in writtenOff.Concat(Overdue(state, period))
            .GroupBy(each => Debts.IdOf(each.Debt)))
        {
            _unpaid[debts.Key] = [.. debts.OrderByDescending(each => each.Debt.Amount.Amount)];
        }
    }

    /// <summary>Takes the set-offs for what one company owes another.</summary>
    public List<SetOff> Take(Claim claim)
    {
        List<SetOff> taken = [];
        Money left = claim.Amount;
        _unpaid.TryGetValue(Debts.IdOf(new(claim.Creditor, claim.Debtor, left)), out var debts);
        while (left.Amount > 0
            && debts is [var debt, ..]
            && taken.Count < ClearingLimits.SetOffsMax)
        {
            Money amount = left with { Amount = Math.Min(left.Amount, debt.Debt.Amount.Amount) };
            taken.Add(debt with { Debt = debt.Debt with { Amount = amount } });
            left -= amount;
            debts[0] = debt with { Debt = debt.Debt with { Amount = debt.Debt.Amount - amount } };
            debts.RemoveAll(each => each.Debt.Amount.Amount == 0);
        }

        return taken;
    }

    /// <summary>
    /// Sets off a period's unreported payments at their deadline. The other debt may have become
    /// overdue only after this period closed.
    /// </summary>
    public static void BeforeOverdue(Working state, int number)
    {
        Period period = state.Periods.Get(number);
        if (!state.Edition.SettlesDefaultsDirectly || !HasRoom(period))
        {
            return;
        }

        SetOffs unpaid = new(state, number);
        (PaymentId Id, SetOff Old)[] found =
        [
            .. from payment in period.Payments
               where payment.State == PaymentState.Instructed
               from old in unpaid.Take(Debts.OfPayment(payment))
               orderby old.Debt.Amount.Amount descending
               select (new PaymentId(number, payment.Number), old),
        ];

        // Each one changes two periods.
        foreach ((PaymentId id, SetOff old) in found.Take(ClearingLimits.SetOffsMax / 2))
        {
            Claim own = new(old.Debt.Creditor, old.Debt.Debtor, old.Debt.Amount);
            Book(state, old, number);
            Book(state, new SetOff(own, id), old.Overdue?.Period ?? number);
        }
    }

    /// <summary>Lowers the unpaid debt.</summary>
    public static void Book(Working state, SetOff setOff, int against)
    {
        Money amount = setOff.Debt.Amount;
        if (setOff.Overdue is not { } id)
        {
            Sums.Add(state.Of(Tables.WrittenOffDebts), Debts.IdOf(setOff.Debt), -amount.Amount);
            return;
        }

        Period period = state.Periods.Get(id.Period);
        Payment payment = period.Payments[id.Number - 1];
        ImmutableArray<Payment> changed = [];
        if (amount != payment.Amount)
        {
            Payment rest = payment with { Amount = payment.Amount - amount };
            payment = payment with
            {
                Number = period.Payments.Length + 1,
                Amount = amount,
                ReferenceHash = null,
            };
            period = period with
            {
                Payments = period.Payments.SetItem(id.Number - 1, rest).Add(payment),
            };
            changed = [rest];
            Debts.Remove(state, setOff.Debt);
            PaymentWindow.Replace(state, null, payment);
        }

        payment = payment with { State = PaymentState.SetOff };
        PeriodRules.Finish(
            state, period, payment, new PaymentSetOff(id.Period, against, changed.Add(payment)));
    }

    /// <summary>Keeps a written-off debt, because its period will leave the state.</summary>
    public static void RememberWriteOff(Working state, Payment payment)
    {
        if (state.Edition.SettlesDefaultsDirectly)
        {
            DebtId debt = Debts.IdOf(Debts.OfPayment(payment));
            Sums.Add(state.Of(Tables.WrittenOffDebts), debt, payment.Amount.Amount);
        }
    }

    /// <summary>Keeps the debts that earlier editions wrote off in periods of the state.</summary>
    public static void RememberEarlierWriteOffs(Working state)
    {
        foreach (Payment payment in state.Periods.Rows.Values.SelectMany(each => each.Payments)
            .Where(each => each.State == PaymentState.WrittenOff))
        {
            RememberWriteOff(state, payment);
        }
    }

    // A set-off can add a payment.
    private static bool HasRoom(Period period) =>
        period.Payments.Length + ClearingLimits.SetOffsMax <= LedgerLimits.PeriodPaymentsMax;

    private static IEnumerable<SetOff> Overdue(Working state, int except)
    {
        long end = state.Work.Steps + ClearingLimits.SetOffSearchStepsMax;

        // One debtor's many periods must not use up the search before it reaches the others.
        IEnumerable<CompanyId> debtors = state.Of(Tables.LatePayments).Rows.Keys;
        foreach (Period period in UnpaidPeriods.InTurns(state, debtors)
            .Where(each => each.Number != except && HasRoom(each))
            .TakeWhile(_ => state.Work.Steps < end))
        {
            state.Work.Add(1 + period.Payments.Length);

            // A set-off is final, so it waits while the judges may still find the payment made.
            foreach (Payment each in period.Payments.Where(each =>
                each.State == PaymentState.Overdue
                && !ContestRules.MayBeOverturned(state, period, each)))
            {
                yield return new SetOff(Debts.OfPayment(each), new(period.Number, each.Number));
            }
        }
    }
}

using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// An overdue payment was set off against what its creditor owed the debtor in a later period. If
/// only a part was, that part is a new payment, and the overdue one is smaller.
/// </summary>
/// <param name="Period">The period of the overdue payment.</param>
/// <param name="Against">The later period.</param>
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
internal static class SetOffs
{
    /// <summary>Lists the set-offs for what one company owes another in a new period.</summary>
    public static IEnumerable<SetOff> Against(Working state, Claim claim)
    {
        long left = claim.Amount.Amount;
        foreach (SetOff each in Unpaid(state, claim).OrderByDescending(x => x.Debt.Amount.Amount))
        {
            if (left == 0)
            {
                yield break;
            }

            long amount = Math.Min(left, each.Debt.Amount.Amount);
            left -= amount;
            yield return each with
            {
                Debt = each.Debt with { Amount = claim.Amount with { Amount = amount } },
            };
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

    private static IEnumerable<SetOff> Unpaid(Working state, Claim claim)
    {
        Claim back = new(claim.Creditor, claim.Debtor, claim.Amount);
        if (state.Of(Tables.WrittenOffDebts).TryGet(Debts.IdOf(back), out long lost))
        {
            Money amount = back.Amount with { Amount = Math.Min(lost, Money.AmountMax) };
            yield return new SetOff(back with { Amount = amount }, null);
        }

        if (!state.Of(Tables.LatePayments).Contains(back.Debtor))
        {
            yield break;
        }

        // A set-off can add a payment, so the period needs room.
        foreach (Period period in UnpaidPeriods.Of(state, back.Debtor)
            .Take(ClearingLimits.UnpaidPeriodsMax)
            .Where(each =>
                each.Payments.Length + ClearingLimits.SetOffsMax <= LedgerLimits.PeriodPaymentsMax))
        {
            foreach (Payment payment in UnpaidPeriods
                .PaymentsOf(state, period, back.Debtor, back.Amount.Currency)
                .Where(each => each.State == PaymentState.Overdue && each.To == back.Creditor))
            {
                yield return new SetOff(
                    Debts.OfPayment(payment), new PaymentId(period.Number, payment.Number));
            }
        }
    }
}

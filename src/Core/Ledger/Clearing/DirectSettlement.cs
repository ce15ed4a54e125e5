using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Takes companies that may not pay out of a period's netting. Their new claims are set off against
/// their unpaid debts, and they pay their own creditors instead of whoever netting would choose.
/// No position changes.
/// </summary>
internal sealed class DirectSettlement(Working state, Period period)
{
    private readonly SortedDictionary<(Currency Currency, CompanyId Company), long> _open = [];
    private readonly List<Payment> _payments = [];
    private SetOff[] _setOffs = [];

    /// <summary>Returns the period's payments: its own if no company needs this.</summary>
    public ImmutableArray<Payment> Plan()
    {
        if (!state.Edition.SettlesDefaultsDirectly
            || period.Positions.Length > ClearingLimits.DirectPositionsMax)
        {
            return period.Payments;
        }

        Position[] doubtful = [.. period.Positions.Where(each => IsDoubtful(each.Company))];
        if (doubtful.Length == 0 && state.Of(Tables.WrittenOffDebts).Rows.IsEmpty)
        {
            return period.Payments;
        }

        foreach (Position each in period.Positions)
        {
            _open[(each.Net.Currency, each.Company)] = each.Net.Amount;
        }

        PlanSetOffs();
        foreach (Position each in doubtful)
        {
            PlanDirectPayments(GrossOf(each));
        }

        ImmutableArray<Payment> netted = Netting.Payments(
        [
            .. _open.Select(
                each => new Position(each.Key.Company, new Money(each.Value, each.Key.Currency))),
        ]);
        return [.. netted.Concat(_payments).Select((each, i) => each with { Number = i + 1 })];
    }

    /// <summary>Books the set-offs, once the period is closed.</summary>
    public void Book()
    {
        foreach (Payment payment in _payments.Where(each => !each.IsOpen))
        {
            PeriodRules.PostEnd(state, payment);
        }

        foreach (SetOff each in _setOffs)
        {
            SetOffs.Book(state, each, period.Number);
        }
    }

    private bool IsDoubtful(CompanyId company) =>
        !state.Members.Contains(company) || state.Of(Tables.LatePayments).Contains(company);

    private GrossId GrossOf(Position position) =>
        new(period.Number, position.Company, position.Net.Currency);

    private void PlanSetOffs()
    {
        SetOffs unpaid = new(state, period.Number);
        IEnumerable<SetOff> possible =
            from position in period.Positions
            from owed in GrossDebts.Exposed(state, GrossOf(position))
            let amount = position.Net with { Amount = Math.Min(owed.Amount, Money.AmountMax) }
            from setOff in unpaid.Take(new(position.Company, owed.Creditor, amount))
            orderby setOff.Debt.Amount.Amount descending
            select setOff;
        state.Work.Add(2 * period.Positions.Sum(x => GrossDebts.Of(state, GrossOf(x)).Length));
        _setOffs = [.. possible.Take(ClearingLimits.SetOffsMax)];
        foreach ((Claim debt, _) in _setOffs)
        {
            Add(new Payment(0, debt.Creditor, debt.Debtor, debt.Amount, PaymentState.SetOff, null));
        }
    }

    private void PlanDirectPayments(GrossId debtor)
    {
        long amount = -_open[(debtor.Currency, debtor.Debtor)];
        ImmutableArray<GrossDebt> owed = GrossDebts.Exposed(state, debtor);
        if (amount <= 0
            || LossReturning.SumOf(owed.Select(each => each.Amount)) < amount
            || _payments.Count + owed.Length > ClearingLimits.DirectPositionsMax)
        {
            return;
        }

        ImmutableArray<long> shares = LossReturning.Split(amount, [.. owed.Select(x => x.Amount)]);
        foreach ((GrossDebt debt, long share) in owed.Zip(shares).Where(each => each.Second > 0))
        {
            Add(new Payment(
                0, debtor.Debtor, debt.Creditor, new Money(share, debtor.Currency),
                PaymentState.Instructed, null, PaymentKind.Direct));
        }
    }

    private void Add(Payment payment)
    {
        (long amount, Currency currency) = (payment.Amount.Amount, payment.Amount.Currency);
        _payments.Add(payment);
        _open[(currency, payment.From)] += amount;
        _open[(currency, payment.To)] -= amount;
        GrossDebts.Change(
            state, new GrossId(period.Number, payment.From, currency), [(payment.To, -amount)]);
    }
}

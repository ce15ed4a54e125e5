using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The losses from a period's unpaid payments were shared among the companies that the debtors owed
/// before netting.
/// </summary>
/// <param name="Period">The number of the period.</param>
/// <param name="Payments">The payments that were changed or added, with their new values.</param>
public sealed record LossesReturned(int Period, ImmutableArray<Payment> Payments) : Effect
{
    public static new Codec<LossesReturned> Codec { get; } = RecordCodec<LossesReturned>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(
            2,
            "payments",
            x => x.Payments,
            Codecs.List(Payment.Codec, 1, LedgerLimits.PeriodPaymentsMax));
}

/// <summary>
/// The complementary cycle of a period. Netting pairs a debtor with whoever is owed most, perhaps a
/// company that it never dealt with. What it does not pay is the loss of those whom it owed before
/// netting, in proportion to that: it owes each of them its share, and they make whole whom netting
/// had paired with it. Nobody's position changes by it, so the books stay as they are.
/// </summary>
internal sealed class LossReturning
{
    private readonly Working _state;
    private readonly int _period;
    private readonly List<Payment> _payments;
    private readonly SortedSet<int> _changed = [];

    /// <summary>What each company is to get (positive) or to give.</summary>
    private readonly SortedDictionary<(Currency Currency, CompanyId Company), long> _covers = [];

    private LossReturning(Working state, Period period)
    {
        _state = state;
        _period = period.Number;
        _payments = [.. period.Payments];
    }

    /// <summary>Whether the payment's loss can still return.</summary>
    public static bool MayReturn(Payment payment) =>
        payment.State == PaymentState.Overdue
        && payment.Kind is null or PaymentKind.Cover;

    /// <summary>
    /// Returns every loss that the period has now. A pure function of the period and of who owed
    /// whom: debtors go by currency and id.
    /// </summary>
    /// <returns>The period's payments; as they were when there is no loss.</returns>
    public static ImmutableArray<Payment> Run(Working state, Period period)
    {
        LossReturning cycle = new(state, period);
        foreach (var debtor in period.Payments
            .Where(each => MayReturn(each) && !ContestRules.MayBeOverturned(state, period, each))
            .GroupBy(payment => (payment.Amount.Currency, payment.From))
            .OrderBy(group => group.Key))
        {
            cycle.Return(new GrossId(period.Number, debtor.Key.From, debtor.Key.Currency),
                [.. debtor]);
        }

        return cycle.Finish();
    }

    /// <summary>
    /// Shares the loss of one open payment now. Returns the period's payments, or null if the loss
    /// is already where it belongs.
    /// </summary>
    public static ImmutableArray<Payment>? TryShare(Working state, Period period, Payment payment)
    {
        if (payment.Kind is not (null or PaymentKind.Cover))
        {
            return null;
        }

        LossReturning cycle = new(state, period);
        cycle.Return(new GrossId(period.Number, payment.From, payment.Amount.Currency), [payment]);
        return cycle._payments[payment.Number - 1].IsOpen ? null : cycle.Finish();
    }

    /// <summary>
    /// An amount in proportion to weights, in whole minor units: each gets its part rounded down,
    /// and what is left goes one by one to the largest remainders, of equal ones to the first.
    /// </summary>
    /// <param name="amount">At most the sum of the weights, so that nobody gets more than its own.
    /// </param>
    /// <param name="weights">Above zero.</param>
    internal static ImmutableArray<long> Split(long amount, ImmutableArray<long> weights)
    {
        Int128 sum = SumOf(weights);
        long[] parts = [.. weights.Select(weight => (long)((Int128)amount * weight / sum))];
        int left = (int)(amount - parts.Sum());
        foreach (int i in Enumerable.Range(0, parts.Length)
            .OrderByDescending(i => (Int128)amount * weights[i] % sum).ThenBy(i => i).Take(left))
        {
            parts[i]++;
        }

        return [.. parts];
    }

    internal static Int128 SumOf(IEnumerable<long> amounts) =>
        amounts.Aggregate(Int128.Zero, (all, amount) => all + amount);

    private ImmutableArray<Payment> Finish()
    {
        Cover();
        if (_changed.Count > 0)
        {
            _state.Emit(new LossesReturned(
                _period, [.. _changed.Select(number => _payments[number - 1])]));
        }

        return [.. _payments];
    }

    private void Return(GrossId debtor, ImmutableArray<Payment> lost)
    {
        ImmutableArray<GrossDebt> owed = GrossDebts.Exposed(_state, debtor);
        _state.Work.Add(owed.Length + lost.Length);
        long amount = lost.Sum(payment => payment.Amount.Amount);
        if (SumOf(owed.Select(each => each.Amount)) < amount || !HasRoom(debtor, owed, lost))
        {
            Keep(lost);
            return;
        }

        ImmutableArray<long> shares =
            Split(amount, [.. owed.Select(each => each.Amount)]);
        (CompanyId Creditor, long Amount)[] losers =
        [
            .. owed.Select((each, i) => (each.Creditor, Amount: shares[i]))
                .Where(each => each.Amount > 0),
        ];
        if (lost.GroupBy(payment => payment.To, payment => payment.Amount.Amount)
            .Select(each => (each.Key, each.Sum())).Order().SequenceEqual(losers))
        {
            // Netting had left the loss where it belongs.
            Keep(lost);
            return;
        }

        GrossDebts.Change(_state, debtor, losers.Select(each => (each.Creditor, -each.Amount)));
        foreach (Payment payment in lost)
        {
            Set(payment with { State = PaymentState.Returned });
            AddCover(payment.To, payment.Amount.Amount);
            ForgetWriteOffVotes(new PaymentId(_period, payment.Number));
            ContestRules.Forget(_state, new PaymentId(_period, payment.Number));
        }

        foreach ((CompanyId creditor, long share) in losers)
        {
            Set(new Payment(
                _payments.Count + 1, debtor.Debtor, creditor, new Money(share, debtor.Currency),
                PaymentState.Overdue, null, PaymentKind.Loss));
            AddCover(creditor, -share);
        }

        void AddCover(CompanyId company, long more) =>
            _covers[(debtor.Currency, company)] =
                _covers.GetValueOrDefault((debtor.Currency, company)) + more;
    }

    /// <summary>Votes remain from the time before the debtor withdrew its report.</summary>
    private void ForgetWriteOffVotes(PaymentId id)
    {
        if (_state.Edition.WithdrawsPaymentReports)
        {
            _state.Of(Tables.WriteOffVotes).Remove(id);
        }
    }

    /// <summary>Whoever gives and whoever gets are netted as a period is.</summary>
    private void Cover()
    {
        ImmutableArray<Payment> covers = Netting.Payments(
        [
            .. _covers.Where(each => each.Value != 0).Select(each =>
                new Position(each.Key.Company, new Money(each.Value, each.Key.Currency))),
        ]);
        foreach (Payment cover in covers)
        {
            Set(cover with { Number = _payments.Count + 1, Kind = PaymentKind.Cover });
        }

        // Who does not pay a cover either leaves a loss to whom it owed, this one among them.
        GrossDebts.Add(_state, _period, covers.Select(Debts.OfPayment));
    }

    /// <summary>Covers take fewer payments than there are companies.</summary>
    private bool HasRoom(
        GrossId debtor, ImmutableArray<GrossDebt> owed, ImmutableArray<Payment> lost)
    {
        int covers = _covers.Count + owed.Select(each => each.Creditor)
            .Union(lost.Select(payment => payment.To))
            .Count(company => !_covers.ContainsKey((debtor.Currency, company)));
        return _payments.Count + owed.Length + covers <= LedgerLimits.PeriodPaymentsMax;
    }

    private void Keep(ImmutableArray<Payment> payments)
    {
        foreach (Payment payment in payments)
        {
            Set(payment with { Kind = PaymentKind.Kept });
        }
    }

    private void Set(Payment payment)
    {
        if (payment.Number > _payments.Count)
        {
            _payments.Add(payment);
        }
        else
        {
            _payments[payment.Number - 1] = payment;
        }

        _changed.Add(payment.Number);
    }
}

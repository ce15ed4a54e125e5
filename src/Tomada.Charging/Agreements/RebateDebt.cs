using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>How far a rebate has come.</summary>
public enum RebateState
{
    /// <summary>One of the two results is missing.</summary>
    Comparing = 1,

    Differs,

    /// <summary>The money that it returns was never paid, so nobody owes it.</summary>
    Lapsed,

    /// <summary>The money that it returns has not been paid yet.</summary>
    Waiting,

    /// <summary>It may take back a rebate that lapsed, so the staff must agree on it.</summary>
    Unclear,

    Due,
    Overdue,

    /// <summary>The payer has reported the transfer.</summary>
    Reported,

    /// <summary>The payee has confirmed it, or it is zero.</summary>
    Paid,
}

/// <summary>One period's rebate in one currency.</summary>
/// <param name="Book">The two companies' records.</param>
/// <param name="Status">Their results.</param>
/// <param name="Total">This company's result. The eMSP owes a negative one.</param>
public sealed record RebateDebt(AgreementBook Book, RebateStatus Status, Money Total)
{
    public Rebate Rebate => Status.Own ?? Status.Partners!;

    public RebatePayment Payment => new(Status.Cpo, Status.Period, Total.Currency);

    public CompanyId Payer => Total.Amount < 0 ? Rebate.Emsp : Rebate.Cpo;

    public CompanyId Payee => Total.Amount < 0 ? Rebate.Cpo : Rebate.Emsp;

    /// <summary>What the payer owes by the computed result.</summary>
    public Money Owed => Total with { Amount = Math.Abs(Total.Amount) };

    /// <summary>What this company's bank should show. A payer's report does not lower what the
    /// payee expects, or a bank import would confirm whatever the payer chose to send.</summary>
    public Money Transfer => RecordedBy(Book.Self) ?? RecordedBy(Payee) ?? Owed;

    /// <summary>The end of the newest agreement's time to pay; null until it is agreed.</summary>
    public Timestamp? Due => Status.AgreedAt?.Plus(TimeSpan.FromDays(
        Rebate.Spans.Select(each => Book.Find(each.Agreement)?.Terms.PaymentDays).LastOrDefault()
        ?? PriceLimits.DaysMax));

    /// <summary>Lists the rebates in which either company has found an amount, oldest first.
    /// </summary>
    public static IEnumerable<RebateDebt> List(AgreementBook book) =>
        from status in book.Rebates
        let own = status.Own?.Totals ?? []
        from currency in own.Concat(status.Partners?.Totals ?? [])
            .Select(each => each.Currency).Distinct()
        select new RebateDebt(
            book, status, own.FirstOrDefault(x => x.Currency == currency, Money.Zero(currency)));

    /// <summary>Returns whether the staff may agree on this lower amount. Only a negative rebate
    /// can be settled with less.</summary>
    public bool AllowsLower(Money amount) =>
        amount.Currency == Total.Currency && amount.Amount >= 0 && amount.Amount < -Total.Amount;

    /// <summary>Returns what a company says was transferred, or null if it has not said so.
    /// </summary>
    public Money? RecordedBy(CompanyId company)
    {
        if (!Book.SaysPaid(company, Payment))
        {
            return null;
        }

        Money agreed = Total with { Amount = Book.FindAgreed(company, Payment) ?? Owed.Amount };
        return AllowsLower(agreed) ? agreed : Owed;
    }

    /// <param name="findPeriod">Finds a period on the ledger.</param>
    /// <param name="now">The ledger's time.</param>
    public RebateState StateAt(Func<int, Period?> findPeriod, Timestamp now)
    {
        if (Status.AgreedAt is null)
        {
            return Status is { Own: not null, Partners: not null }
                ? RebateState.Differs
                : RebateState.Comparing;
        }

        if (IsPaid())
        {
            return RebateState.Paid;
        }

        if (Book.SaysPaid(Payer, Payment))
        {
            return RebateState.Reported;
        }

        HashSet<int> canceled = FindCanceled(findPeriod);
        if (canceled.Contains(Status.Period) || HasUnpaid(findPeriod, PaymentState.WrittenOff))
        {
            return RebateState.Lapsed;
        }

        // Nobody returns money that they did not get.
        RebateDebt[] earlier =
        [
            .. Series().Where(each =>
                each.Status.Period < Status.Period && !canceled.Contains(each.Status.Period)),
        ];
        if (PaymentsOf(findPeriod)?.Any(each => each.IsOpen) != false)
        {
            return RebateState.Waiting;
        }

        // The totals do not show which rebate a negative one takes back. A period that the
        // history lacks may have had a write-off.
        if (Total.Amount < 0 && earlier.Any(each => each.Total.Amount > 0 && each.IsUnpaid()
            && each.PaymentsOf(findPeriod)?.Any(x => x.State == PaymentState.WrittenOff) != false))
        {
            return RebateState.Unclear;
        }

        if (Total.Amount < 0 && !AreEnough(earlier))
        {
            return RebateState.Waiting;
        }

        return now > Due ? RebateState.Overdue : RebateState.Due;
    }

    private bool IsPaid() => Total.Amount == 0 || Book.SaysPaid(Payee, Payment);

    private bool IsUnpaid() => !IsPaid() && !Book.SaysPaid(Payer, Payment);

    /// <summary>The eMSP pays for a rebate's charges, and the CPO for the credits that reverse one.
    /// </summary>
    /// <returns>Null on a node that is catching up, and has not netted the period yet.</returns>
    private IEnumerable<Payment>? PaymentsOf(Func<int, Period?> findPeriod) =>
        findPeriod(Status.Period) is { State: PeriodState.Closed or PeriodState.Final } period
            ? period.Payments.Where(each => each.From == Payee)
            : null;

    /// <summary>Returns whether nobody has paid this rebate, and its charges ended so.</summary>
    private bool HasUnpaid(Func<int, Period?> findPeriod, params PaymentState[] ends) =>
        IsUnpaid() && PaymentsOf(findPeriod)?.Any(each => ends.Contains(each.State)) == true;

    /// <summary>
    /// Pairs each rebate on charges that were never paid with a later one that reverses it exactly,
    /// and returns the periods of both.
    /// </summary>
    private HashSet<int> FindCanceled(Func<int, Period?> findPeriod)
    {
        HashSet<int> periods = [];
        RebateDebt[] unpaid =
            [.. Series().Where(x => x.Status.AgreedAt is not null && x.IsUnpaid())];
        foreach (RebateDebt reversal in unpaid.Where(each => each.Total.Amount < 0))
        {
            RebateDebt? reversed = unpaid.FirstOrDefault(each => each.Total == -reversal.Total
                && each.Status.Period < reversal.Status.Period
                && !periods.Contains(each.Status.Period)
                && each.HasUnpaid(findPeriod, PaymentState.WrittenOff, PaymentState.SetOff));
            if (reversed is not null)
            {
                periods.UnionWith([reversed.Status.Period, reversal.Status.Period]);
            }
        }

        return periods;
    }

    private IEnumerable<RebateDebt> Series() => List(Book)
        .Where(each => each.Status.Cpo == Status.Cpo && each.Total.Currency == Total.Currency);

    /// <summary>One rebate that stays unpaid must not block the return of all later ones.</summary>
    private bool AreEnough(RebateDebt[] earlier)
    {
        RebateDebt[] counted = Array.FindAll(earlier, x => x.Total.Amount < 0 || x.IsPaid());
        return counted.Length == earlier.Length
            || counted.Sum(each => each.Total.Amount) >= -Total.Amount;
    }
}

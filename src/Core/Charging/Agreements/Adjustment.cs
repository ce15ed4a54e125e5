using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>How far the payment of an adjustment has come.</summary>
public enum AdjustmentState
{
    Due = 1,

    /// <summary>The payer has reported the transfer.</summary>
    Reported,

    /// <summary>The payee has confirmed it, or it is zero.</summary>
    Paid,
}

/// <summary>
/// An amount that two companies settle outside the ledger: one period's rebate in one currency, or
/// the credit of one charge. Its state follows from their signed steps alone.
/// </summary>
/// <param name="Book">The two companies' records.</param>
/// <param name="Seller">The company that made the charges.</param>
/// <param name="Period">The period that netted them.</param>
/// <param name="Total">What the seller returns. The buyer owes a negative rebate.</param>
/// <param name="Net">The same without tax.</param>
/// <param name="Due">The end of the time to pay.</param>
public sealed record Adjustment(
    AgreementBook Book, CompanyId Seller, int Period, Money Total, Money Net, Timestamp Due)
{
    /// <summary>The results of a rebate; null for a credit.</summary>
    public RebateStatus? Rebate { get; init; }

    /// <summary>Null for a rebate.</summary>
    public IssuedCredit? Credit { get; init; }

    public CompanyId Buyer => Seller == Book.Self ? Book.Partner : Book.Self;

    public CompanyId Payer => Total.Amount < 0 ? Buyer : Seller;

    public CompanyId Payee => Total.Amount < 0 ? Seller : Buyer;

    public RebatePayment Payment => new(Seller, Period, Total.Currency, Credit: Credit?.Id);

    /// <summary>The total without its sign.</summary>
    public Money Owed => Total with { Amount = Math.Abs(Total.Amount) };

    /// <summary>What this company's bank should show. A payer's report does not lower what the
    /// payee expects, or a bank import would confirm whatever the payer chose to send.</summary>
    public Money Transfer => RecordedBy(Book.Self) ?? RecordedBy(Payee) ?? Owed;

    /// <summary>The partner's result; null until it has sent one. A credit has only one total.
    /// </summary>
    public Money? PartnersTotal =>
        Rebate is null ? Total : Rebate.Partners?.TotalIn(Total.Currency);

    /// <summary>Whether the two results differ, and the payee has not accepted a payment.</summary>
    public bool Differs => (PartnersTotal ?? Total) != Total && !Book.SaysPaid(Payee, Payment);

    public AdjustmentState State => Total.Amount switch
    {
        0 => AdjustmentState.Paid,
        _ when Book.SaysPaid(Payee, Payment) => AdjustmentState.Paid,
        _ when Book.SaysPaid(Payer, Payment) => AdjustmentState.Reported,
        _ => AdjustmentState.Due,
    };

    /// <summary>Lists the rebates and then the credits, each with the oldest first.</summary>
    public static IEnumerable<Adjustment> List(AgreementBook book) => ListRebates(book).Concat(
        from each in book.Credits
        let due = each.At.Plus(TimeSpan.FromDays(PriceLimits.CreditPaymentDays))
        select new Adjustment(
            book, each.Seller, each.Terms.NettedIn, each.Terms.Total, each.Terms.Net, due)
        {
            Credit = each,
        });

    /// <summary>A company never owes a rebate that only its partner has computed.</summary>
    public static IEnumerable<Adjustment> ListRebates(AgreementBook book) =>
        from status in book.Rebates
        from currency in (status.Own?.Totals ?? []).Concat(status.Partners?.Totals ?? [])
            .Select(each => each.Currency).Distinct()
        let rebate = Of(book, status, currency)
        where status.Own is not null || rebate.Payer == book.Partner
        select rebate;

    public bool IsOverdue(Timestamp now) => State == AdjustmentState.Due && now > Due;

    /// <summary>Returns what a company has recorded as transferred, or null.</summary>
    public Money? RecordedBy(CompanyId company) => Book.SaysPaid(company, Payment)
        ? Owed with
        {
            Amount = Math.Min(Book.FindAgreed(company, Payment) ?? Owed.Amount, Owed.Amount),
        }
        : null;

    private static Adjustment Of(AgreementBook book, RebateStatus status, Currency currency)
    {
        Rebate result = status.Own ?? status.Partners!;
        long net = result.Sums.Where(x => x.Net.Currency == currency).Sum(x => x.Net.Amount);
        int days = result.Spans.Select(each => book.Find(each.Agreement)?.Terms.PaymentDays)
            .LastOrDefault() ?? PriceLimits.DaysMax;
        return new(
            book, status.Cpo, status.Period, result.TotalIn(currency), new(net, currency),
            (status.AgreedAt ?? status.ComputedAt).Plus(TimeSpan.FromDays(days)))
        {
            Rebate = status,
        };
    }
}

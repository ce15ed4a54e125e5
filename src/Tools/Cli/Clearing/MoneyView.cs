using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary>A payment of a closed period that is still owed.</summary>
/// <param name="Period">Its period.</param>
/// <param name="Payment">Its parties, amount and state.</param>
/// <param name="OverdueSince">Null while it is not overdue.</param>
/// <param name="Contest">The denial and the votes, if there are any.</param>
/// <param name="WriteOffVotes">The members that voted to write it off.</param>
internal sealed record UnpaidPayment(
    int Period,
    Payment Payment,
    Timestamp? OverdueSince,
    PaymentContest? Contest,
    CompanyId[] WriteOffVotes);

/// <summary>Reads the control API's response about money.</summary>
internal sealed class MoneyView(MoneyOverviewAnswer money)
{
    public MoneyOverviewAnswer Overview => money;

    public int OpenPeriod => money.Period;

    public IEnumerable<UnpaidPayment> Unpaid =>
        from period in money.Unpaid
        from payment in period.Payments
        where payment.IsOpen
        let open = Find(money.Open, period.Number, payment.Number)
        select new UnpaidPayment(
            period.Number,
            payment,
            Find(money.Overdue, period.Number, payment.Number)?.Due,
            open?.Contest,
            [.. (open?.WriteOffVotes ?? []).Select(CompanyId.Parse)]);

    /// <summary>The open disputes with their deadlines, the earliest first.</summary>
    public IEnumerable<(Dispute Dispute, Timestamp Until)> Disputes =>
        from open in money.Disputes
        select (open.Dispute, open.Until);

    public IEnumerable<(CompanyId Debtor, CompanyId Creditor, Money Owed, Money Limit)> Limits =>
        from limit in money.Limits
        select (
            CompanyId.Parse(limit.Debtor), CompanyId.Parse(limit.Creditor), limit.Owed,
            limit.Limit);

    public static async Task<MoneyView> ReadAsync(CompanyNode node) =>
        new(await node.Control.MoneyAsync(node.Stop));

    private static OpenPaymentAnswer? Find(OpenPaymentAnswer[] list, int period, int payment) =>
        list.FirstOrDefault(each => each.Period == period && each.Payment.Number == payment);
}

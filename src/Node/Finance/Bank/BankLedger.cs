using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Bank;

/// <summary>Reads the company's payments from the ledger.</summary>
/// <param name="Network">The network's ID.</param>
/// <param name="Company">This company.</param>
/// <param name="Now">The wall clock's time.</param>
/// <param name="Unpaid">The periods that have open payments.</param>
/// <param name="FindPeriod">Finds a period of any age.</param>
internal sealed record BankLedger(
    string Network,
    CompanyId Company,
    Timestamp Now,
    IEnumerable<Period> Unpaid,
    Func<int, Period?> FindPeriod)
{
    /// <summary>Adds what other tables of the ledger have about a payment.</summary>
    public Func<OwnPayment, Period, OwnPayment> Complete { get; init; } = (own, _) => own;

    /// <summary>The rebates and credits that a bank entry can belong to.</summary>
    public IReadOnlyList<(PaymentReference Reference, Payment Payment)> Rebates { get; init; } = [];

    /// <summary>The invoices of eMSPs outside the network, which have months for periods.</summary>
    public Dictionary<PaymentId, OwnPayment> Outside { get; init; } = [];

    public DateOnly Today => DayOf(Now);

    public IEnumerable<OwnPayment> Open() => (
        from period in Unpaid
        from payment in period.Payments
        where payment.IsOpen && IsParty(payment)
        select Own(period, payment, payment.Number)).Concat(
        Rebates.Where(each => each.Payment.IsOpen)
            .Select(each => Find(new PaymentId(each.Reference.Period, each.Reference.Number)))
            .OfType<OwnPayment>()).Concat(Outside.Values.Where(each => each.Payment.IsOpen));

    public OwnPayment? Find(PaymentId id) =>
        id.Period is > 0 and <= LedgerLimits.PeriodMax
        && FindPeriod(id.Period) is { State: PeriodState.Closed or PeriodState.Final } period
        && (period.Payments.ElementAtOrDefault(id.Number - 1) ?? FindRebate(id)) is { } payment
        && IsParty(payment)
            ? Own(period, payment, id.Number)
            : Outside.GetValueOrDefault(id);

    public OwnPayment Own(int period, Payment payment, DateOnly closedOn) => new(
        PaymentReference.Of(Network, period, payment.Number), payment, payment.To == Company,
        closedOn);

    /// <summary>Two rebates with the same number would be confused, so neither is found.</summary>
    private Payment? FindRebate(PaymentId id) =>
        Rebates.Where(x => (x.Reference.Period, x.Reference.Number) == (id.Period, id.Number))
            .ToArray() is [var only] ? only.Payment : null;

    private OwnPayment Own(Period period, Payment payment, int number)
    {
        OwnPayment own = new(
            PaymentReference.Of(Network, period.Number, number), payment, payment.To == Company,
            DayOf(period.Until!.Value));
        return payment.IsOpen ? Complete(own, period) : own;
    }

    private bool IsParty(Payment payment) => payment.From == Company || payment.To == Company;

    private static DateOnly DayOf(Timestamp time) =>
        DateOnly.FromDateTime(time.ToDateTimeOffset().UtcDateTime);
}

using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Statements;

/// <summary>A payment that its payee has not confirmed.</summary>
/// <param name="Period">Its settlement period.</param>
/// <param name="Payment">As it stands.</param>
/// <param name="Due">Until when it is awaited.</param>
internal sealed record OpenPayment(int Period, Payment Payment, Timestamp Due);

/// <summary>What the open period may come to, and what is late of those before it.</summary>
internal static class MoneyForecast
{
    /// <summary>
    /// After so long a payment is overdue where the rules name no time: a transfer waits for a
    /// weekend at most.
    /// </summary>
    public static readonly TimeSpan PaymentTime = TimeSpan.FromDays(3);

    /// <summary>What the sessions that run now would add if they ended as they stand.</summary>
    public static ImmutableArray<Position> Running(LedgerState state) => Netting.Positions(
        from id in state.Of(Tables.ActiveSessions).Keys
        let session = state.Sessions[id]
        where session.LastAt > session.Start.At
        select new Claim(session.Home, session.Evse.Company, CdrCheck.OwedFor(state, session)));

    /// <summary>Positions of several kinds together, ordered as each of them is.</summary>
    public static ImmutableArray<Position> Sum(IEnumerable<Position> all) =>
    [
        .. from position in all
           group position.Net.Amount by (position.Net.Currency, position.Company) into same
           orderby same.Key
           select new Position(same.Key.Company, new Money(same.Sum(), same.Key.Currency)),
    ];

    /// <summary>Lists the open payments, whose due times outages have extended.</summary>
    public static ImmutableArray<OpenPayment> Open(LedgerState state) =>
    [
        .. from each in Open(state.Periods.Values, state.Rules)
           let closed = state.Periods[each.Period].Until!.Value
           select each with { Due = Outages.Extend(state, closed, each.Due) },
    ];

    /// <summary>Payments that their payees have not confirmed, the oldest first.</summary>
    public static ImmutableArray<OpenPayment> Open(IEnumerable<Period> periods, Rules rules)
    {
        TimeSpan time = rules.PaymentMs is { } length
            ? TimeSpan.FromMilliseconds(length, 0)
            : PaymentTime;
        return
        [
            .. from period in periods
               where period.Until is not null
               from payment in period.Payments
               where payment.IsOpen
               select new OpenPayment(
                   period.Number, payment, period.Until!.Value.Plus(time * Windows(payment))),
        ];
    }

    /// <summary>
    /// A payment may be late for a window before others stand for its loss, and those have one of
    /// their own.
    /// </summary>
    private static int Windows(Payment payment) => payment is
    {
        Kind: PaymentKind.Cover,
        State: PaymentState.Instructed or PaymentState.Reported,
    } ? 3 : 1;
}

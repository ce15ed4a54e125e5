using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Banks;

namespace Tomada.Settlement.Statements;

/// <summary>
/// Shows which open items a period's netted payments clear. A company's receivable and payable with
/// the same partner are offset first. Each payment then clears the items of its other party, and
/// after that those of other partners. The rest adds up to zero, and is cleared by netting.
/// </summary>
public sealed class RemittanceAdvice
{
    private readonly List<(Item Item, AdviceRowAnswer Row)> _rows = [];
    private readonly Item[] _items;

    private RemittanceAdvice(IEnumerable<PartnerTotalAnswer> totals) => _items =
    [
        .. from total in totals
           where total.Side != PartnerTotals.Own
           group total.Position by (total.Total.Currency, total.Partner, total.Side) into item
           select new Item(item.Key.Partner, item.Key.Side, item.Aggregate((a, b) => a + b)),
    ];

    /// <summary>Lists the rows for a statement whose lines were all read.</summary>
    /// <returns>No rows unless <see cref="Statement.HasAdvice"/>.</returns>
    public static AdviceRowAnswer[] Of(Statement statement, string network) => statement.HasAdvice
        ? Of(statement.Company, statement.Period, statement.Partners.List(), network)
        : [];

    internal static AdviceRowAnswer[] Of(
        CompanyId company, Period period, PartnerTotalAnswer[] totals, string network)
    {
        RemittanceAdvice advice = new(totals);
        advice.Offset();
        List<AdviceRowAnswer> added = [];
        List<(Money Amount, AdvicePaymentAnswer Payment, string Party)> payments = [];
        foreach (Payment each in period.Payments.Where(x => x.From == company || x.To == company))
        {
            PaymentReference reference = PaymentReference.Of(network, period.Number, each.Number);
            AdvicePaymentAnswer payment = new(
                reference.ToString(), reference.Short, each.From.Value, each.To.Value, each.Amount,
                EnumNames.UpperSnake(each.State.ToString()));
            (Money amount, string party, string side) = each.To == company
                ? (each.Amount, payment.From, PartnerTotals.Receivable)
                : (-each.Amount, payment.To, PartnerTotals.Payable);
            if (SharesLoss(period, each))
            {
                added.Add(new(party, side, null, "LOSS_SHARING", amount, payment));
            }
            else
            {
                payments.Add((advice.Apply(amount, payment, party), payment, party));
            }
        }

        foreach ((Money rest, AdvicePaymentAnswer payment, _) in payments)
        {
            advice.Apply(rest, payment, partner: null);
        }

        return [.. advice.Finish(), .. added];
    }

    /// <summary>Returns whether a payment was added when a loss was shared.</summary>
    private static bool SharesLoss(Period period, Payment payment)
    {
        if (payment.Kind != PaymentKind.Kept)
        {
            return payment.Kind is PaymentKind.Loss or PaymentKind.Cover;
        }

        // An unpaid cover follows the shares of its loss. A set-off splits an earlier payment.
        Payment whole = payment.State != PaymentState.SetOff ? payment : period.Payments.First(
            each => (each.From, each.To, each.Kind, each.Amount.Currency)
                == (payment.From, payment.To, payment.Kind, payment.Amount.Currency));
        return period.Payments.Take(whole.Number).Any(each => each.Kind == PaymentKind.Loss);
    }

    private void Offset()
    {
        foreach (var pair in _items.GroupBy(each => (each.Total.Currency, each.Partner)))
        {
            if (pair.ToArray() is [var one, var other]
                && Math.Sign(one.Open) * Math.Sign(other.Open) < 0)
            {
                long amount = Math.Min(Math.Abs(one.Open), Math.Abs(other.Open));
                Clear(one, amount, "OFFSET", null);
                Clear(other, amount, "OFFSET", null);
            }
        }
    }

    /// <summary>Clears the items of one partner or of all, and returns the unused amount.</summary>
    private Money Apply(Money amount, AdvicePaymentAnswer payment, string? partner)
    {
        foreach (Item each in _items)
        {
            if (each.Total.Currency == amount.Currency
                && (partner ?? each.Partner) == each.Partner
                && Math.Sign(each.Open) * Math.Sign(amount.Amount) > 0)
            {
                long part = Math.Min(Math.Abs(each.Open), Math.Abs(amount.Amount));
                amount -= Clear(each, part, "PAYMENT", payment);
            }
        }

        return amount;
    }

    private IEnumerable<AdviceRowAnswer> Finish()
    {
        foreach (Item each in _items.Where(each => each.Open != 0))
        {
            Clear(each, Math.Abs(each.Open), "NETTING", null);
        }

        ILookup<Item, AdviceRowAnswer> rows = _rows.ToLookup(each => each.Item, each => each.Row);
        return _items.SelectMany(each => rows[each]);
    }

    private Money Clear(Item item, long amount, string clearedBy, AdvicePaymentAnswer? payment)
    {
        Money part = item.Total with { Amount = Math.Sign(item.Open) * amount };
        item.Open -= part.Amount;
        _rows.Add((item, new(item.Partner, item.Side, item.Total, clearedBy, part, payment)));
        return part;
    }

    private sealed class Item(string partner, string side, Money total)
    {
        public string Partner => partner;

        public string Side => side;

        public Money Total { get; } = total;

        /// <summary>The part that is not cleared yet, in minor units.</summary>
        public long Open { get; set; } = total.Amount;
    }
}

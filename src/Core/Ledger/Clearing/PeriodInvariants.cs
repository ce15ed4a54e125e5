using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What must hold of a period by itself, and of what it has settled: I2 and I5.</summary>
internal static class PeriodInvariants
{
    public static void Check(ClearingRows rows, Period period)
    {
        bool isOpen = period.State == PeriodState.Open;
        Invariant.Require(
            isOpen == (period.Until is null)
                && (!isOpen || !rows.Periods.ContainsKey(period.Number + 1)),
            $"period {period.Number} is open until the next one is");
        Invariant.Require(
            period.Positions.GroupBy(x => x.Net.Currency)
                .All(group => group.Sum(x => x.Net.Amount) == 0),
            $"I2 positions of period {period.Number} sum to zero");
        Invariant.Require(
            Netting.Positions(period.Payments
                .Where(payment => payment.State != PaymentState.Returned)
                .Select(payment => new Claim(payment.To, payment.From, payment.Amount)))
                .Where(x => x.Net.Amount != 0)
                .SequenceEqual(period.Positions.Where(x => x.Net.Amount != 0).Select(
                    x => x with { Net = -x.Net })),
            $"I2 payments of period {period.Number} come to its positions, whoever does not pay");
        Invariant.Require(
            isOpen || period.State == PeriodState.CutOff || (period.State == PeriodState.Final)
                == !period.Payments.Any(each => each.IsOpen),
            $"period {period.Number} is final when no payment is open");
        Invariant.Require(
            (period.State == PeriodState.Closed && period.Payments.Any(PaymentWindow.MayChange))
                || !rows.Deadlines.ContainsKey(new DeadlineSubject(
                    DeadlineKind.PeriodPayments, PeriodClosing.IdOf(period.Number))),
            $"payments of period {period.Number} have a deadline only while it changes some");
        Invariant.Require(
            rows.Deadlines.ContainsKey(new DeadlineSubject(
                DeadlineKind.PeriodNetting, PeriodClosing.IdOf(period.Number)))
                    == (period.State == PeriodState.CutOff),
            $"netting of period {period.Number} goes on until it is closed");
    }

    /// <summary>What came after them when losses returned is no part of the netting.</summary>
    public static void CheckNetting(
        Period period, ImmutableArray<Position> before, IEnumerable<Claim> settled)
    {
        ImmutableArray<Position> positions =
            Netting.Positions(Netting.WithPosition(period, settled), before);
        ImmutableArray<Payment> payments = Netting.Payments(positions);
        Invariant.Require(
            positions.SequenceEqual(period.Positions),
            $"I5 period {period.Number} settles its CDRs and penalties, and nothing else");
        if (IsSettledDirectly(period))
        {
            return;
        }

        Invariant.Require(
            payments.SequenceEqual(period.Payments.Take(payments.Length).Select(payment =>
                    payment with
                    {
                        State = PaymentState.Instructed,
                        ReferenceHash = null,
                        Kind = null,
                    }))
                && period.Payments.Skip(payments.Length).All(payment =>
                    payment.Kind is PaymentKind.Loss or PaymentKind.Cover or PaymentKind.Kept),
            $"I5 period {period.Number} settles its CDRs and penalties, and nothing else");
    }

    /// <summary>
    /// Who owed whom before netting, and what is left of it when losses have returned.
    /// </summary>
    public static void CheckGross(
        ImmutableSortedDictionary<GrossId, GrossDebts> gross,
        Period period,
        IEnumerable<Claim> settled)
    {
        GrossId[] known = [.. gross.Keys.Where(id => id.Period == period.Number)];
        if (known.Length == 0)
        {
            // All is paid, nobody owed anything, or it was closed in edition 1.
            return;
        }

        Invariant.Require(
            period.State != PeriodState.Final,
            $"I5 who owed whom in period {period.Number} is forgotten when all is paid");
        if (IsSettledDirectly(period))
        {
            return;
        }

        int netted = Netting.Payments(period.Positions).Length;
        IEnumerable<Claim> covers = period.Payments
            .Where(payment => payment.Number > netted
                && payment.Kind != PaymentKind.Loss)
            .Select(Debts.OfPayment);
        IEnumerable<Claim> losses = period.Payments
            .Where(payment => payment.Kind == PaymentKind.Loss)
            .Select(Debts.OfPayment);
        SortedDictionary<(GrossId, CompanyId), long> expected = [];
        Add(settled.Concat(covers), 1);
        Add(losses, -1);
        Invariant.Require(
            expected.Where(each => each.Value != 0).SequenceEqual(
                known.SelectMany(id => gross[id].Creditors.Select(each =>
                    KeyValuePair.Create((id, each.Creditor), each.Amount)))),
            $"I5 who owed whom in period {period.Number} is kept until all is paid");

        void Add(IEnumerable<Claim> claims, int sign)
        {
            foreach (Claim claim in claims.Where(each => each.Debtor != each.Creditor))
            {
                var key = (
                    new GrossId(period.Number, claim.Debtor, claim.Amount.Currency),
                    claim.Creditor);
                expected[key] =
                    expected.GetValueOrDefault(key) + (sign * claim.Amount.Amount);
            }
        }
    }

    // Its payments depend on earlier periods. They still have to add up to its positions.
    private static bool IsSettledDirectly(Period period) => period.Payments.Any(
        each => each.State == PaymentState.SetOff || each.Kind == PaymentKind.Direct);
}

using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>
/// What honest members do in time: they accept or dispute, pay, confirm, deny false reports and
/// vote truthfully. The selfish member does the same while it is on duty.
/// </summary>
internal static class HonestMoves
{
    public static void Respond(Turn turn)
    {
        foreach (Cdr cdr in turn.State.Cdrs.Values.Where(
            each => each.State is CdrState.Issued or CdrState.Acknowledged))
        {
            Review(turn, cdr);
        }

        foreach (var open in turn.State.Of(Tables.Disputes).Values.Where(each => each.IsOpen)
            .GroupBy(each => (each.Debtor, each.Creditor)))
        {
            // Judges' nodes vote on proven disputes, so those hide no other one from their staff.
            bool isFlood = open.Count(each => !each.IsProven) > GuaranteeChecks.ReadableMax;
            if (open.Count() > GuaranteeChecks.ReadableMax)
            {
                turn.Market.Unread.UnionWith(
                    open.Where(each => isFlood || each.IsProven).Select(each => each.Session));
            }

            foreach (Dispute dispute in open.Where(x => !turn.Market.Unread.Contains(x.Session)))
            {
                Answer(turn, dispute);
            }
        }

        foreach (Period period in turn.State.Periods.Values.Where(
            each => each.State == PeriodState.Closed))
        {
            foreach (Payment payment in period.Payments.Where(each => each.IsOpen))
            {
                Settle(turn, period.Number, payment);
            }
        }
    }

    /// <summary>Lets the honest members write off all that the selfish member has not paid.
    /// </summary>
    public static void WriteOffDefaults(Turn turn) => turn.Sent.AddRange(
        from period in turn.State.Periods.Values
        from payment in period.Payments
        where payment.IsOpen && payment.From == turn.Selfish
        where payment.ReferenceHash != Market.Transfer
        from voter in turn.State.Members.Keys
        where voter != turn.Selfish
        select (voter, (Body)new VoteWriteOff(period.Number, payment.Number, true)));

    private static void Review(Turn turn, Cdr cdr)
    {
        if (turn.Market.Sales.TryGetValue(cdr.Session.Leg, out Sale? sale)
            && cdr.Total.Amount > sale.Fair && turn.Market.IsOnDuty(cdr.Home))
        {
            // A node admits all that the EVSE could have delivered, because it knows no better.
            DisputeCdr dispute = EnergyCheck.DisputeOf(
                    turn.State, cdr, EnergyCheck.PowerOf(turn.State, cdr.Evse))
                ?? new DisputeCdr(
                    cdr.Session,
                    turn.State.Edition.ChecksDisputes
                        ? DisputeReason.WrongPrice
                        : DisputeReason.LessEnergy,
                    Digest.Zero,
                    cdr.Total with { Amount = sale.Fair });
            sale.Fair = dispute.Admitted.Amount;
            Send(turn, cdr.Home, dispute);
        }
        else if (cdr.IssuedAt.UnixMs % 4 != 0)
        {
            // The other CDRs are accepted by silence.
            Send(turn, cdr.Home, cdr.State == CdrState.Issued
                ? new AcknowledgeCdr(cdr.Session)
                : new AcceptCdr(cdr.Session));
        }
    }

    private static void Answer(Turn turn, Dispute dispute)
    {
        bool isRight = !turn.Market.Sales.TryGetValue(dispute.Session.Leg, out Sale? sale)
            || dispute.Admitted.Amount < sale.Fair;
        if (dispute.State == DisputeState.AwaitsOwner)
        {
            Send(turn, dispute.Creditor, isRight
                ? new UpholdCdr(dispute.Session, Digest.Zero)
                : new CreditCdr(dispute.Session), dispute.At);
            return;
        }

        foreach (CompanyId judge in Judges(turn, dispute.Debtor, dispute.Creditor))
        {
            Send(turn, judge, new VoteDispute(dispute.Session, isRight), dispute.At);
        }
    }

    private static void Settle(Turn turn, int period, Payment payment)
    {
        if (payment.ReferenceHash is not { } reference)
        {
            Send(turn, payment.From, new ReportPayment(period, payment.Number, Market.Transfer));
            return;
        }

        bool isPaid = reference == Market.Transfer;
        Send(turn, payment.To, isPaid
            ? new ConfirmPayment(period, payment.Number, reference)
            : new DenyPayment(period, payment.Number, reference));
        if (payment.State == PaymentState.Contested)
        {
            foreach (CompanyId judge in Judges(turn, payment.From, payment.To))
            {
                Send(turn, judge, new VotePayment(period, payment.Number, isPaid), reference);
            }
        }
    }

    private static IEnumerable<CompanyId> Judges(Turn turn, CompanyId one, CompanyId other) =>
        turn.State.Members.Keys.Except([one, other]);

    /// <summary>Sends each response once for each occasion, even if it is rejected.</summary>
    private static void Send(Turn turn, CompanyId sender, Body body, object? occasion = null)
    {
        if (turn.Market.IsOnDuty(sender) && turn.Market.Once((sender, body, occasion)))
        {
            turn.Sent.Add((sender, body));
        }
    }
}

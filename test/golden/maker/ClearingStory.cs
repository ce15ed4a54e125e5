using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>A period that is paid to its end, one that is half paid, and an empty one.</summary>
internal static class ClearingStory
{
    private static readonly Digest s_reference = Digest.Of("reference of the bank"u8);

    /// <summary>Everything that silence does has been done, and the first period is paid.</summary>
    public static void First(Chain chain)
    {
        chain.At("2026-10-26T12:00:00Z");
        chain.Seal();
        chain.At("2026-10-28T12:00:00Z");
        chain.No(A, new ClosePeriod(2), "period: 2 is not on the ledger");
        chain.No(A, new ReportPayment(2, 1, s_reference), "period: 2 is not on the ledger");
        chain.No(A, new ReportPayment(1, 1, s_reference), "number: period 1 has 0 payments");
        chain.Seal();
        chain.Ok(C, new ClosePeriod(1));
        chain.Seal();
        chain.No(A, new ClosePeriod(1), "period: it is Closed");
        Payment payment = chain.State.Periods[1].Payments[0];
        int number = payment.Number;
        chain.No(
            payment.To, new ReportPayment(1, number, s_reference), "number: that word is");
        chain.Seal();
        chain.Ok(payment.From, new ReportPayment(1, number, s_reference));
        chain.Seal();
        chain.No(
            payment.From,
            new ReportPayment(1, number, s_reference),
            "number: the payment is Reported, not Instructed");
        chain.Seal();
        Pay(chain, 1);
        chain.No(A, new ClosePeriod(1), "period: it is Final");
        chain.Seal();
    }

    /// <summary>
    /// Only the first payment of this one is confirmed: a company that is no member any more pays.
    /// </summary>
    public static void Second(Chain chain)
    {
        SessionId session = ChargingStory.Charge(
            chain, B, Evse(C), Window("2026-11-12T10:00"));
        chain.Ok(B, new AcknowledgeCdr(session));
        chain.Seal();
        chain.Ok(B, new AcceptCdr(session));
        chain.Seal();
        chain.Ok(B, new ClosePeriod(2));
        chain.Seal();
        Payment payment = chain.State.Periods[2].Payments.First(each => each.From == D);
        chain.Ok(D, new ReportPayment(2, payment.Number, s_reference));
        chain.Seal();
        chain.Ok(payment.To, new ConfirmPayment(2, payment.Number, s_reference));
        chain.Seal();
        Invariant.Require(
            chain.State.Periods[2].State == PeriodState.Closed, "period 2 is not paid");
        chain.Ok(A, new ClosePeriod(3));
        chain.Seal();
        Invariant.Require(
            chain.State.Periods[3].State == PeriodState.Final, "period 3 is empty");
    }

    private static void Pay(Chain chain, int period)
    {
        foreach (Payment each in chain.State.Periods[period].Payments)
        {
            if (each.State == PaymentState.Instructed)
            {
                chain.Ok(each.From, new ReportPayment(period, each.Number, s_reference));
            }
        }

        chain.Seal();
        foreach (Payment each in chain.State.Periods[period].Payments)
        {
            chain.Ok(each.To, new ConfirmPayment(period, each.Number, s_reference));
        }

        chain.Seal();
    }
}

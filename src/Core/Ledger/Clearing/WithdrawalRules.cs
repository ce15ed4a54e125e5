using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The debtor withdraws its report of a payment, for example because the bank returned the
/// transfer. It can report the payment again.
/// </summary>
/// <param name="Period">The number of a closed period.</param>
/// <param name="Number">The payment's number in that period.</param>
public sealed record WithdrawPaymentReport(int Period, int Number) : Body
{
    public static new Codec<WithdrawPaymentReport> Codec { get; } =
        RecordCodec<WithdrawPaymentReport>.Versioned(1)
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10));
}

/// <summary>
/// Withdraws payment reports. A payment that is neither late nor denied becomes unreported again
/// and keeps its deadline. Any other payment counts as found unpaid, so a new report does not lift
/// the debtor's block. The debtor could otherwise report, reserve and withdraw in one block, again
/// and again, and the creditor would never find a report to deny.
/// </summary>
internal static class WithdrawalRules
{
    public static Outcome Apply(
        Working state, TransactionContext context, WithdrawPaymentReport body)
    {
        if (PeriodRules.Find(state, body.Period, body.Number, out var period, out var payment)
            is { } refusal)
        {
            return refusal;
        }

        if (context.Sender != payment!.From)
        {
            return Outcome.Refused(ReasonCode.PaymentOfOther, payment.From);
        }

        if (PeriodRules.RefuseUnlessOpen(payment) is { } ended)
        {
            return ended;
        }

        if (payment.ReferenceHash is null)
        {
            return Outcome.Refused(ReasonCode.NoPaymentReport, body.Number, body.Period);
        }

        Payment unreported = payment with { ReferenceHash = null };
        if (payment.State != PaymentState.Reported)
        {
            return ContestRules.Concede(state, period!, unreported);
        }

        PeriodRules.Replace(state, period!, unreported with { State = PaymentState.Instructed });
        return Outcome.Applied;
    }
}

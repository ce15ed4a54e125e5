using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>A payment was not completed by its deadline, or was found unpaid.</summary>
/// <param name="Period">The period that the payment settles.</param>
/// <param name="Number">The payment's number in that period.</param>
/// <param name="State">The new state. OVERDUE blocks the debtor's new reservations at other
/// companies. CONTESTED means that the debtor has reported the payment.</param>
public sealed record PaymentLate(int Period, int Number, PaymentState State) : Effect
{
    public static new Codec<PaymentLate> Codec { get; } = RecordCodec<PaymentLate>.Part()
        .Field(1, "period", x => x.Period, Codecs.Int(1, LedgerLimits.PeriodMax))
        .Field(2, "number", x => x.Number, Codecs.Int(1, LedgerLimits.MembersMax * 10))
        .Field(3, "state", x => x.State, Codecs.Enum<PaymentState>());
}

/// <summary>
/// How long payments may take, where the rules say it. What was not reported by then is overdue,
/// and keeps its debtor from reserving at other companies. What was reported and not confirmed is
/// contested (<see cref="ContestRules"/>): silence neither confirms a payment nor bars its debtor.
/// What is still overdue when as much time has passed again is a loss, and returns to whom the
/// debtor had owed.
/// </summary>
internal static class PaymentWindow
{
    public static void Open(Working state, Period closed)
    {
        if (state.Rules.PaymentMs is { } length && closed.Payments.Any(MayChange))
        {
            Deadlines.Set(
                state, DeadlineKind.PeriodPayments, PeriodClosing.IdOf(closed.Number),
                new Timestamp(state.Time.UnixMs + length));
        }
    }

    /// <summary>
    /// A payment of the period has changed: a deadline at which nothing would happen is none, for a
    /// block without entries is never decided.
    /// </summary>
    public static void Keep(Working state, Period period)
    {
        if (!period.Payments.Any(MayChange))
        {
            Deadlines.Clear(
                state, DeadlineKind.PeriodPayments, PeriodClosing.IdOf(period.Number));
        }
    }

    /// <summary>The time is over, for the first time or once more.</summary>
    public static void End(Working state, int number)
    {
        SetOffs.BeforeOverdue(state, number);
        Period before = state.Periods.Get(number);
        Payment[] payments = [.. LossReturning.Run(state, before)];
        for (int i = 0; i < before.Payments.Length; i++)
        {
            if (After(payments[i].State) is var now && now != payments[i].State)
            {
                payments[i] = payments[i] with { State = now };
                state.Emit(new PaymentLate(number, i + 1, now));
            }
        }

        Store(state, before, [.. payments]);
    }

    /// <summary>Stores a period's changed and added payments, and starts a new payment time.
    /// </summary>
    public static void Store(Working state, Period before, ImmutableArray<Payment> payments)
    {
        Period after = before with { Payments = payments };
        PeriodClosing.Put(state, after);
        for (int i = 0; i < payments.Length; i++)
        {
            Replace(state, i < before.Payments.Length ? before.Payments[i] : null, payments[i]);
        }

        Open(state, after);
    }

    /// <summary>Keeps what is counted of payments in step with one that changed.</summary>
    /// <param name="state">The state.</param>
    /// <param name="before">Null when it is new.</param>
    /// <param name="now">The same payment.</param>
    public static void Replace(Working state, Payment? before, Payment now)
    {
        Count(state, now, (IsLate(now) ? 1 : 0) - (before is not null && IsLate(before) ? 1 : 0));
        bool wasOpen = before?.IsOpen == true;
        if (wasOpen && !now.IsOpen)
        {
            Debts.Remove(state, Debts.OfPayment(now));
        }
        else if (!wasOpen && now.IsOpen)
        {
            Debts.Add(state, Debts.OfPayment(now));
        }
    }

    /// <summary>Why a company gets no holds at others; null when it has paid in time.</summary>
    public static Outcome? Refuse(Working state, CompanyId home, Claim[] claims) =>
        state.Rules.PaymentMs is not null
            && state.Of(Tables.LatePayments).TryGet(home, out int late)
            && claims.Any(claim => claim.Creditor != home)
                ? Outcome.Refused(ReasonCode.PaymentsLate, home, late)
                : null;

    /// <summary>Whether it keeps its debtor from reserving.</summary>
    public static bool IsLate(Payment payment) => payment.State == PaymentState.Overdue;

    /// <summary>Whether the end of the time would change the payment.</summary>
    public static bool MayChange(Payment payment) =>
        After(payment.State) != payment.State || LossReturning.MayReturn(payment);

    private static PaymentState After(PaymentState state) => state switch
    {
        PaymentState.Instructed => PaymentState.Overdue,
        PaymentState.Reported => PaymentState.Contested,
        _ => state,
    };

    private static void Count(Working state, Payment payment, int more)
    {
        if (more == 0)
        {
            return;
        }

        WorkingTable<CompanyId, int> late = state.Of(Tables.LatePayments);
        late.TryGet(payment.From, out int count);
        if (count + more == 0)
        {
            late.Remove(payment.From);
        }
        else
        {
            late.Put(payment.From, count + more);
        }
    }
}

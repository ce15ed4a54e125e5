using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// ClosePeriod, ReportPayment and ConfirmPayment: accepted CDRs and the penalties of broken legs
/// become net positions, positions become payments, and a payment counts when its creditor says so.
/// Silence never confirms one.
/// </summary>
internal static class PeriodRules
{
    public static Outcome Apply(Working state, TransactionContext context, ClosePeriod body)
    {
        if (!state.Members.Contains(context.Sender))
        {
            return Outcome.Refused(ReasonCode.OnlyMembersClose);
        }

        if (Find(state, body.Period, out Period? open) is { } refusal)
        {
            return refusal;
        }

        if (open!.State != PeriodState.Open)
        {
            return Outcome.Refused(ReasonCode.PeriodNotOpen, open.State.ToString());
        }

        if (body.Period == LedgerLimits.PeriodMax)
        {
            return Outcome.Refused(ReasonCode.LastPeriod);
        }

        if (PeriodClosing.RefuseWhileNetted(state, body.Period - 1) is { } busy)
        {
            return busy;
        }

        Timestamp from = ClosableFrom(state, body.Period);
        if (state.Time < from)
        {
            return Outcome.Refused(ReasonCode.PeriodTooSoon, body.Period, from);
        }

        if (RefuseByPace(state, context.Sender, open) is { } early)
        {
            return early;
        }

        PeriodClosing.Begin(state, open);
        return Outcome.Applied;
    }

    /// <summary>
    /// Each period costs its debtors a bank transfer, and a late one bars them. So one member must
    /// not be able to close a period after every CDR.
    /// </summary>
    private static Outcome? RefuseByPace(Working state, CompanyId sender, Period open)
    {
        if (!state.Edition.PacesManualClosing)
        {
            return null;
        }

        if (state.Rules.PeriodTimeZone is { } zone)
        {
            return Outcome.Refused(ReasonCode.PeriodEndsWithMonth, open.Number, zone);
        }

        if (state.Rules.PeriodMs is { } length)
        {
            return RefuseBefore(open.From.UnixMs + length, ReasonCode.PeriodTooShort);
        }

        // A new network has these rules without a vote, so programs must still close at any pace.
        if (state.Rules.MonthEnd == true)
        {
            return RefuseWhileUnpaid(state, sender);
        }

        if (state.Rules.PaymentMs is not { } paymentMs)
        {
            return null;
        }

        long spanMs = Math.Min(paymentMs, ClearingLimits.ManualClosingsMs);
        return state.Periods.TryGet(open.Number - ClearingLimits.ManualClosingsMax, out Period? old)
            ? RefuseBefore(old.Until!.Value.UnixMs + spanMs, ReasonCode.PeriodTooSoon)
            : null;

        Outcome? RefuseBefore(long unixMs, ReasonCode reason) => state.Time.UnixMs < unixMs
            ? Outcome.Refused(reason, open.Number, new Timestamp(unixMs))
            : null;
    }

    /// <summary>A member must not push a rival past the periods that a credit check reads.
    /// </summary>
    private static Outcome? RefuseWhileUnpaid(Working state, CompanyId sender)
    {
        foreach (CompanyId member in state.Members.Rows.Keys.Where(each => each != sender))
        {
            int unpaid = UnpaidPeriods.CountOf(state, member);
            if (unpaid >= ClearingLimits.ManualUnpaidPeriodsMax)
            {
                return Outcome.Refused(ReasonCode.PeriodsUnpaid, member, unpaid);
            }
        }

        return null;
    }

    /// <summary>
    /// Anybody may close a period, also an empty one: without a pace one member could use up all
    /// numbers, and nothing would ever be settled again.
    /// </summary>
    public static Timestamp ClosableFrom(Working state, int period)
    {
        long paced = Math.Max(0, period - LedgerLimits.PeriodsAheadMax);
        return new Timestamp(
            state.Genesis.Draft.Time.UnixMs + (paced * LedgerLimits.PeriodPaceMs));
    }

    public static Outcome Apply(Working state, TransactionContext context, ReportPayment body)
    {
        Outcome? refusal = Find(state, body.Period, body.Number, out var period, out var payment)
            ?? Refuse(
                context.Sender, payment!.From, payment.State,
                PaymentState.Instructed, PaymentState.Overdue);
        if (refusal is not null)
        {
            return refusal;
        }

        // The period may have netted a refund that it will set off against this payment.
        if (payment!.State == PaymentState.Overdue
            && PeriodClosing.RefuseBetweenSteps(state) is { } busy)
        {
            return busy;
        }

        PaymentId id = new(body.Period, body.Number);

        // A suspended creditor cannot confirm, so the judges may do that at once.
        PaymentState next =
            payment.State == PaymentState.Overdue || FormerMembers.IsFrozen(state, payment.To)
                ? PaymentState.Contested
                : PaymentState.Reported;
        if (ContestRules.HasEnded(state, id))
        {
            // A debtor that was found not to have paid stays barred until somebody agrees.
            next = PaymentState.Overdue;
            ContestRules.Reopen(state, id);
        }

        Replace(state, period!, payment with { State = next, ReferenceHash = body.ReferenceHash });
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, ConfirmPayment body)
    {
        if (Find(state, body.Period, body.Number, out var period, out var payment) is { } unknown)
        {
            return unknown;
        }

        if (context.Sender != payment!.To)
        {
            return Outcome.Refused(ReasonCode.PaymentOfOther, payment.To);
        }

        // A confirmation only gives up the creditor's own claim, so it needs no report.
        Outcome? refusal = state.Edition.ConfirmsWithoutReport
            ? RefuseUnlessOpen(payment)
            : RefuseUnlessReported(payment, body.ReferenceHash);
        if (refusal is not null)
        {
            return refusal;
        }

        Confirm(state, period!, payment);
        return Outcome.Applied;
    }

    internal static Outcome? RefuseUnlessOpen(Payment payment) => payment.IsOpen
        ? null
        : Outcome.Refused(ReasonCode.PaymentInOtherState, payment.State.ToString(), "Open");

    private static Outcome? RefuseUnlessReported(Payment payment, Digest referenceHash)
    {
        if (payment is not { IsOpen: true, ReferenceHash: { } reported })
        {
            return Outcome.Refused(
                ReasonCode.PaymentInOtherState,
                payment.State.ToString(), PaymentState.Reported.ToString());
        }

        return reported == referenceHash
            ? null
            : Outcome.Refused(ReasonCode.OtherReference, reported.ToShortString());
    }

    /// <summary>What a CDR contributes to netting.</summary>
    internal static Claim ClaimOf(Cdr cdr) => new(cdr.Home, cdr.Owner, cdr.Total);

    /// <summary>What a penalty contributes to netting.</summary>
    internal static Claim ClaimOf(BrokenLeg broken) => broken.Claim;

    /// <summary>What a credit contributes to netting.</summary>
    internal static Claim ClaimOf(Dispute credited) => credited.Claim;

    /// <summary>The money has come, by the creditor's word or by the members'.</summary>
    internal static void Confirm(Working state, Period period, Payment payment) => Finish(
        state,
        period,
        payment with { State = PaymentState.Confirmed },
        new PaymentConfirmed(period.Number, payment.Number));

    /// <summary>Books a confirmed or written-off payment; the last one makes its period final.
    /// </summary>
    internal static void Finish(Working state, Period period, Payment payment, Effect effect)
    {
        PaymentId id = new(period.Number, payment.Number);
        Period after = Replace(state, period, payment);
        ContestRules.Forget(state, id);
        state.Of(Tables.WriteOffVotes).Remove(id);
        state.Emit(effect);
        PostEnd(state, payment);
        if (!after.Payments.Any(each => each.IsOpen))
        {
            state.Periods.Put(period.Number, after with { State = PeriodState.Final });
            GrossDebts.Forget(state, after);
            state.Emit(new PeriodFinal(period.Number));
        }
    }

    /// <summary>Moves the amount of an ended payment out of the settlement accounts.</summary>
    internal static void PostEnd(Working state, Payment payment)
    {
        Money amount = payment.Amount;
        AccountKind end = Books.KindOf(payment);
        state.Post(
        [
            new Posting(
                Books.Of(payment.From, AccountKind.Settlement, amount),
                Books.Of(payment.From, end, amount),
                amount),
            new Posting(
                Books.Of(payment.To, end, amount),
                Books.Of(payment.To, AccountKind.Settlement, amount),
                amount),
        ]);
    }

    internal static Period Replace(Working state, Period period, Payment payment)
    {
        Period after = period with
        {
            Payments = period.Payments.SetItem(payment.Number - 1, payment),
        };
        PeriodClosing.Put(state, after);
        PaymentWindow.Replace(state, period.Payments[payment.Number - 1], payment);
        PaymentWindow.Keep(state, after);
        return after;
    }

    private static Outcome? Find(Working state, int number, out Period? period) =>
        state.Periods.TryGet(number, out period)
            ? null
            : Outcome.Refused(ReasonCode.PeriodUnknown, number);

    internal static Outcome? Find(
        Working state, int number, int paymentNumber, out Period? period, out Payment? payment)
    {
        payment = null;
        if (Find(state, number, out period) is { } refusal)
        {
            return refusal;
        }

        if (PeriodClosing.RefuseWhileNetted(state, number) is { } busy)
        {
            return busy;
        }

        if (paymentNumber > period!.Payments.Length)
        {
            return Outcome.Refused(ReasonCode.PaymentUnknown, number, period.Payments.Length);
        }

        payment = period.Payments[paymentNumber - 1];
        return null;
    }

    internal static Outcome? Refuse(
        CompanyId sender,
        CompanyId allowed,
        PaymentState state,
        PaymentState needed,
        PaymentState orLate)
    {
        if (sender != allowed)
        {
            return Outcome.Refused(ReasonCode.PaymentOfOther, allowed);
        }

        return state == needed || state == orLate
            ? null
            : Outcome.Refused(ReasonCode.PaymentInOtherState, state.ToString(), needed.ToString());
    }
}

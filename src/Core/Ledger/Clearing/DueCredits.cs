namespace Tomada.Ledger;

/// <summary>Decides whether a period that was cut off nets a change of a disputed charge.</summary>
internal static class DueCredits
{
    /// <summary>Every block reads this many. More count as due, at worst for an empty period.
    /// </summary>
    private const int CheckedMax = 16;

    /// <summary>Returns whether a cut-off now would net a credit, or a CDR without a period.
    /// </summary>
    public static bool IsAnyDue(Working state)
    {
        var cdrs = state.Of(Tables.AcceptedCdrs).Rows;
        var credits = state.Of(Tables.OpenCredits).Rows;
        int count = cdrs.Count + credits.Count;
        if (!state.Edition.CorrectsCharges || count is 0 or > CheckedMax)
        {
            return count > 0;
        }

        state.Work.Add(count);
        Period cut = state.Periods.Get(DueCdrs.OpenNumber(state)) with { Until = state.Time };
        return cdrs.Keys.Any(id => !Replacements.IsHeld(state, id))
            || credits.Keys.Any(id => IsDue(state, state.Of(Tables.Disputes).Get(id), cut));
    }

    public static bool IsDue(Working state, Dispute dispute, Period period)
    {
        if ((dispute.EndedAt ?? dispute.At) > period.Until!.Value)
        {
            return false;
        }

        // What this very period has netted is corrected by the next.
        if (dispute.Corrects == period.Number || dispute.Earlier?[^1].Period == period.Number)
        {
            return false;
        }

        if (!state.Edition.CorrectsCharges)
        {
            return true;
        }

        // A dispute can fail in the block of the cut-off, too late for its charge.
        if (dispute.AwaitsReversal
            && period.State == PeriodState.CutOff
            && Charge.Of(state, dispute.Session)!.SettledIn is null)
        {
            return false;
        }

        // Netted earlier, the refund could stay unpaid while the CPO collects the new CDR. Netted
        // later, the debtor would be billed for both.
        if (dispute is { Revoked: true, Session.Session: { } revoked }
            && Replacements.IsReportedAgain(state, revoked))
        {
            return Replacements.IsNettedBy(state, revoked, period);
        }

        if (dispute.Session.Session is { } session && Replacements.IsHeld(state, session))
        {
            return false;
        }

        bool isCredit = dispute is { State: DisputeState.Credited } or { Lowered: not null };
        return !isCredit || !AwaitsPayment(state, dispute);
    }

    /// <summary>
    /// A refund waits until its receiver has paid for the charge, or until that debt can be set
    /// off. A contested payment has no deadline, so the judges decide if its creditor is silent.
    /// </summary>
    public static bool AwaitsPayment(Working state, Dispute dispute) =>
        PeriodsToPay(state, dispute).Any(each => IsPaymentOpen(state, dispute, each));

    /// <summary>A payment that can be set off now is in doubt again once it is reported.</summary>
    public static bool MayAwaitPayment(Working state, Dispute dispute) =>
        PeriodsToPay(state, dispute).Any(each => each.State == PeriodState.CutOff
            || UnpaidPeriods.PaymentsOf(state, each, dispute.Debtor, dispute.Total.Currency).Any());

    /// <summary>Lists the periods that netted any part of a charge, and are not final.</summary>
    public static IEnumerable<Period> UnfinishedPeriods(Working state, Dispute dispute)
    {
        foreach (Dispute part in dispute.Parts())
        {
            if ((part.Corrects ?? part.SettledIn) is { } number
                && state.Periods.TryGet(number, out Period? period)
                && period.State != PeriodState.Final)
            {
                yield return period;
            }
        }
    }

    private static IEnumerable<Period> PeriodsToPay(Working state, Dispute dispute)
    {
        if (state.Rules.PaymentMs is null || dispute.Parts().LastOrDefault()?.Corrects is null)
        {
            return [];
        }

        // A new CDR at the same price is netted against its refund, so the payment for it is that
        // of an earlier attempt.
        return Replacements.RevokedBefore(state, dispute.Session).Prepend(dispute)
            .SelectMany(each => UnfinishedPeriods(state, each))
            .DistinctBy(each => each.Number);
    }

    private static bool IsPaymentOpen(Working state, Dispute dispute, Period corrected)
    {
        // Its payments have no deadlines yet.
        if (corrected.State == PeriodState.CutOff)
        {
            return true;
        }

        string id = PeriodClosing.IdOf(corrected.Number);
        bool isRunning = Deadlines.Find(state, DeadlineKind.PeriodPayments, id) is not null;
        return UnpaidPeriods.PaymentsOf(state, corrected, dispute.Debtor, dispute.Total.Currency)
            .Any(each => each.State == PaymentState.Contested
                || (isRunning && PaymentWindow.MayChange(each))
                || ContestRules.MayBeOverturned(state, corrected, each));
    }
}

using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Limits what a CPO can gain by revoking a CDR and reporting its session again.
/// </summary>
internal static class Corrections
{
    /// <summary>Payments that are searched in one step of work.</summary>
    private const int PaymentsPerStep = 16;

    /// <summary>Records a revocation, and credits the whole CDR if it moves money.</summary>
    public static Outcome Credit(Working state, SessionId id, bool isReplaced)
    {
        if (PeriodClosing.RefuseBetweenSteps(state) is { } busy)
        {
            return busy;
        }

        state.Emit(new ChargeRevoked(id));
        return Books.Moves(state.Cdrs.Get(id))
            ? ChargeCredits.Revoke(state, id, isReplaced)
            : Outcome.Applied;
    }

    /// <summary>
    /// Returns the dispute that a revocation leaves unanswered: the open one, or an earlier one if
    /// this CDR was never disputed.
    /// </summary>
    public static DisputeCdr? UnansweredDispute(Working state, SessionId id)
    {
        if (!state.Of(Tables.Disputes).TryGet(id, out Dispute? dispute)
            || dispute is { IsOpen: false, Lowered: not null })
        {
            return DisputeBefore(state, id);
        }

        return dispute.IsOpen
            ? new DisputeCdr(id, dispute.Reason, dispute.Evidence, dispute.Admitted)
            : null;
    }

    /// <summary>
    /// Disputes a new CDR for the eMSP if it asks for more than an unanswered dispute admits. The
    /// CPO could otherwise end any dispute by reporting the same session again.
    /// </summary>
    public static void ContinueDispute(Working state, TransactionContext context, Cdr cdr)
    {
        if (DisputeBefore(state, cdr.Session) is { } dispute
            && dispute.Admitted.Currency == cdr.Total.Currency
            && AdmittedFor(state, dispute, cdr) is var admitted
            && admitted.Amount < cdr.Total.Amount)
        {
            Outcome outcome = DisputeRules.Apply(
                state,
                context with { Sender = cdr.Home },
                dispute with { Session = cdr.Session, Admitted = admitted });
            Invariant.Require(outcome.IsApplied, $"the new CDR {cdr.Session} can be disputed");
        }
    }

    /// <summary>
    /// Rejects a report while the CPO has not paid a period that netted the refund of an earlier
    /// attempt. It could otherwise collect every attempt and pay none of the refunds. A replacement
    /// is checked once its price is known.
    /// </summary>
    public static Outcome? RefuseUnpaidRefund(Working state, SessionId id, bool? replaces)
    {
        if (replaces == true)
        {
            return null;
        }

        for (int attempt = 1; attempt < id.Attempt; attempt++)
        {
            SessionId earlier = id with { Attempt = attempt };
            if (state.Of(Tables.Disputes).TryGet(earlier, out Dispute? credit)
                && FindUnpaidRefund(state, credit) is { } period)
            {
                return Outcome.Refused(ReasonCode.RefundUnpaid, period);
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the admitted amount with or without tax, like the new CDR's total. The reverse
    /// charge rule can change between two reports.
    /// </summary>
    private static Money AdmittedFor(Working state, DisputeCdr dispute, Cdr cdr)
    {
        if (!state.Cdrs.TryGet(dispute.Session.Session!.Value, out Cdr? disputed)
            || (disputed.ReverseChargedTax is null) == (cdr.ReverseChargedTax is null))
        {
            return dispute.Admitted;
        }

        return disputed.ReverseChargedTax is { } tax
            ? ReverseCharging.WithTax(dispute.Admitted, disputed.Total, tax)
            : ReverseCharging.Scale(dispute.Admitted, cdr.Total, cdr.DriverTotal);
    }

    /// <summary>Returns the first unpaid period that netted a refund of a revoked CDR.</summary>
    private static int? FindUnpaidRefund(Working state, Dispute credit) => (credit.Earlier ?? [])
        .Where(each => each.To < each.From)
        .Select(each => (int?)each.Period)
        .Append(credit.SettledIn)
        .FirstOrDefault(each => each is { } period && HasUnpaid(state, credit, period));

    private static bool HasUnpaid(Working state, Dispute credit, int number)
    {
        // A period leaves the state when no payment is open, but a written-off debt is kept.
        if (!state.Periods.TryGet(number, out Period? period))
        {
            Claim refund = new(credit.Creditor, credit.Debtor, credit.Total);
            return state.Of(Tables.WrittenOffDebts).Contains(Debts.IdOf(refund));
        }

        // A later netting step can still make the CPO a debtor.
        if (state.Edition.CorrectsCharges && period.State == PeriodState.CutOff)
        {
            return true;
        }

        state.Work.Add(period.Payments.Length / PaymentsPerStep);
        return period.Payments.Any(each =>
            each.From == credit.Creditor && (each.IsOpen || each.State == PaymentState.WrittenOff));
    }

    private static DisputeCdr? DisputeBefore(Working state, SessionId id)
    {
        if (id.Attempt == 1)
        {
            return null;
        }

        // A leg's earlier attempt has no session if it failed at a charging station.
        SessionId earlier = id with { Attempt = id.Attempt - 1 };
        state.Of(Tables.Reports).TryGet(earlier, out ReportedSession? reported);
        state.Sessions.TryGet(earlier, out Session? session);
        return reported?.Dispute ?? session?.Backend?.Dispute;
    }
}

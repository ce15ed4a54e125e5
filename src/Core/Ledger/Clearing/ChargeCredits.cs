using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// CreditCdr and revocations: a creditor lowers its own charge. The credit is stored as an ended
/// dispute, so everything that reads charges knows one kind of correction.
/// </summary>
internal static class ChargeCredits
{
    public static Outcome Apply(Working state, TransactionContext context, CreditCdr body)
    {
        state.Of(Tables.Disputes).TryGet(body.Session, out Dispute? known);

        // A repeated or late response to a dispute must not give away the rest of the charge.
        if (!state.Edition.CorrectsCharges || known?.IsOpen == true
            || (known is not null && body.Owed is null))
        {
            return CreditDisputed(state, context, body);
        }

        if (Charge.Of(state, body.Session) is not { Claim.MovesMoney: true } charge)
        {
            return Outcome.Refused(ReasonCode.NothingToCredit);
        }

        if (charge.Claim.Creditor != context.Sender)
        {
            return Outcome.Refused(ReasonCode.DisputeOfOther, charge.Claim.Creditor);
        }

        Money now = known?.State == DisputeState.Credited ? known.Admitted : charge.Claim.Amount;
        if (now.Amount == 0)
        {
            return Outcome.Refused(ReasonCode.NothingToCredit);
        }

        Money owed = body.Owed ?? now with { Amount = 0 };
        Outcome? refusal = RefuseAmount(owed, now with { Amount = now.Amount - 1 })
            ?? RefuseUnaccepted(state, body.Session, owed)
            ?? PeriodClosing.RefuseBetweenSteps(state)
            ?? RefuseChange(state, known, charge);
        if (refusal is not null)
        {
            return refusal;
        }

        // The debtor can still dispute the rest, unless a dispute has already decided it.
        bool wasDecided = known is { State: DisputeState.Credited, Lowered: null };
        Dispute credit = CreditOf(state, body.Session, charge, known) with
        {
            Admitted = owed,
            Lowered = wasDecided ? null : owed,
        };
        DisputeRules.End(state, credit, DisputeState.Credited);
        return Outcome.Applied;
    }

    /// <summary>
    /// Credits a whole CDR for its CPO. A revocation allows a new report, so the CPO cannot use it
    /// to escape a vote or the result of a dispute.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="id">A CDR that moves money.</param>
    /// <param name="isReplaced">Whether the same transaction reports the session again.</param>
    public static Outcome Revoke(Working state, SessionId id, bool isReplaced)
    {
        Charge charge = Charge.Of(state, id)!;
        state.Of(Tables.Disputes).TryGet(id, out Dispute? known);
        bool isUndecided = known is null or { State: DisputeState.Withdrawn or DisputeState.Upheld }
            or { IsOpen: false, Lowered: not null };
        Outcome? refusal = isUndecided
            ? RefuseChange(state, known, charge)
            : DisputeRules.Find(state, id, out _)
                ?? DisputeRules.RefuseState(known!, DisputeState.AwaitsOwner);
        if (refusal is not null)
        {
            return refusal;
        }

        Money? accepted = isReplaced ? Replacements.Accepted(state, id) : null;
        Dispute credit = CreditOf(state, id, charge, known) with
        {
            Admitted = charge.Claim.Amount with { Amount = 0 },
            Revoked = true,
            Lowered = null,
            Replaced = accepted,
        };
        DisputeRules.End(state, credit, DisputeState.Credited);
        return Outcome.Applied;
    }

    private static Outcome CreditDisputed(Working state, TransactionContext context, CreditCdr body)
    {
        Outcome? refusal = DisputeRules.Find(state, body.Session, out Dispute? dispute)
            ?? DisputeRules.RefuseOther(context, dispute!.Creditor)
            ?? RefuseAmount(body.Owed ?? dispute!.Admitted, dispute!.Admitted);
        if (refusal is not null)
        {
            return refusal;
        }

        DisputeRules.End(
            state,
            dispute! with { Admitted = body.Owed ?? dispute.Admitted, Lowered = null },
            DisputeState.Credited);
        return Outcome.Applied;
    }

    /// <summary>Returns the dispute to end. If none is open or credited, it starts one.</summary>
    private static Dispute CreditOf(Working state, ChargeId id, Charge charge, Dispute? known)
    {
        if (known is { IsOpen: true } or { State: DisputeState.Credited })
        {
            return known;
        }

        Charge.Suspend(state, id);
        (CompanyId debtor, CompanyId creditor, Money total) = charge.Claim;
        return new Dispute(
            id, debtor, creditor, DisputeReason.OtherSide, Evidence: default, total, total,
            DisputeState.AwaitsOwner, state.Time, charge.SettledIn, null, [], null, null);
    }

    private static Outcome? RefuseAmount(Money owed, Money most) =>
        owed.Currency == most.Currency && owed.Amount >= 0 && owed.Amount <= most.Amount
            ? null
            : Outcome.Refused(ReasonCode.OwedOutOfRange, owed, most);

    // The rest of a credited CDR is netted at once, which would skip the eMSP's check of it.
    private static Outcome? RefuseUnaccepted(Working state, ChargeId id, Money owed) =>
        owed.Amount > 0 && id.Session is { } session
        && state.Cdrs.Get(session).State is CdrState.Issued or CdrState.Acknowledged
            ? Outcome.Refused(ReasonCode.CreditBeforeAcceptance)
            : null;

    private static Outcome? RefuseChange(Working state, Dispute? known, Charge charge)
    {
        if (known is null)
        {
            return null;
        }

        if (DisputeBooks.IsFull(known))
        {
            return Outcome.Refused(ReasonCode.ChangedTooOften, ClearingLimits.NettedChangesMax);
        }

        // The charge was netted again, and the reversal of its undisputed part is still to come.
        return known is { AwaitsNetting: true, State: not DisputeState.Credited }
            && charge.SettledIn is not null
            ? Outcome.Refused(ReasonCode.PeriodStillNetted, DueCdrs.OpenNumber(state) - 1)
            : null;
    }
}

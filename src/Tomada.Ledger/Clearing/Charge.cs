namespace Tomada.Ledger;

/// <summary>
/// What a dispute is about, and where it stands in the books: a CDR, or the penalty or fee for a
/// leg that was not kept.
/// </summary>
/// <param name="Claim">Who owes whom.</param>
/// <param name="SettledIn">The period that has netted it; null when none has.</param>
internal sealed record Charge(Claim Claim, int? SettledIn)
{
    /// <summary>Why the sender has nothing to say against it; null for its debtor.</summary>
    public static Outcome? Find(
        Working state, TransactionContext context, ChargeId id, out Charge? charge)
    {
        charge = null;
        if (id.Session is { } session)
        {
            if (CdrRules.Refuse(state, context, session, out Cdr? cdr) is { } refusal)
            {
                return refusal;
            }

            charge = new Charge(PeriodRules.ClaimOf(cdr!), cdr!.SettledIn);
        }
        else if (state.Of(Tables.BrokenLegs).TryGet(id.Leg, out BrokenLeg? broken))
        {
            charge = new Charge(broken.Claim, broken.SettledIn);
        }

        return charge is not { Claim: { Amount.Amount: > 0 } claim }
            || claim.Debtor == claim.Creditor
            ? Outcome.Refused(ReasonCode.NothingToDispute)
            : claim.Debtor != context.Sender
            ? Outcome.Refused(ReasonCode.DisputeOfOther, claim.Debtor)
            : null;
    }

    /// <summary>Nothing nets it while it is disputed; what was netted stays so.</summary>
    public static void Suspend(Working state, ChargeId id)
    {
        if (id.Session is { } session)
        {
            CdrRules.Suspend(state, session);
        }
        else if (state.Of(Tables.BrokenLegs).Get(id.Leg) is { IsOpen: true } broken)
        {
            state.Of(Tables.OpenPenalties).Remove(id.Leg);
            Put(state, broken with { State = PenaltyState.Disputed });
            Move(state, broken.Claim, AccountKind.Clearing, AccountKind.Suspense);
        }
    }

    /// <summary>The dispute came to nothing: the whole amount can be netted.</summary>
    public static void Stand(Working state, ChargeId id)
    {
        if (id.Session is { } session)
        {
            CdrRules.Accept(state, session);
            return;
        }

        BrokenLeg broken = state.Of(Tables.BrokenLegs).Get(id.Leg);
        state.Of(Tables.OpenPenalties).Put(id.Leg, true);
        Put(state, broken with { State = null, StoodAt = state.Time });
        Move(state, broken.Claim, AccountKind.Suspense, AccountKind.Clearing);
    }

    /// <summary>It is owed no more. Its postings are the dispute's.</summary>
    public static void TakeBack(Working state, ChargeId id)
    {
        if (id.Session is { } session)
        {
            Cdr cdr = state.Cdrs.Get(session);
            state.Cdrs.Put(session, cdr with { State = CdrState.Credited });
            Debts.Remove(state, PeriodRules.ClaimOf(cdr));
            return;
        }

        BrokenLeg broken = state.Of(Tables.BrokenLegs).Get(id.Leg);
        Put(state, broken with { State = PenaltyState.Credited });
        Debts.Remove(state, broken.Claim);
    }

    private static void Put(Working state, BrokenLeg broken) =>
        state.Of(Tables.BrokenLegs).Put(broken.Leg, broken);

    private static void Move(Working state, Claim claim, AccountKind from, AccountKind to) =>
        state.Post(
        [
            new Posting(
                Books.Of(claim.Creditor, to, claim.Amount),
                Books.Of(claim.Creditor, from, claim.Amount),
                claim.Amount),
            new Posting(
                Books.Of(claim.Debtor, from, claim.Amount),
                Books.Of(claim.Debtor, to, claim.Amount),
                claim.Amount),
        ]);
}

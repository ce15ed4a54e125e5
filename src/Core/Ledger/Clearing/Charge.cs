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
        charge = Of(state, id);
        if (id.Session is { } session
            && CdrRules.Refuse(state, context, session, out _) is { } refusal)
        {
            return refusal;
        }

        if (charge is not { Claim.MovesMoney: true })
        {
            return Outcome.Refused(ReasonCode.NothingToDispute);
        }

        return charge.Claim.Debtor == context.Sender
            ? null
            : Outcome.Refused(ReasonCode.DisputeOfOther, charge.Claim.Debtor);
    }

    /// <summary>Returns the charge, or null if the state has none with this id.</summary>
    public static Charge? Of(Working state, ChargeId id)
    {
        if (id.Session is not { } session)
        {
            return state.Of(Tables.BrokenLegs).TryGet(id.Leg, out BrokenLeg? broken)
                ? new Charge(broken.Claim, broken.SettledIn)
                : null;
        }

        return state.Cdrs.TryGet(session, out Cdr? cdr)
            ? new Charge(PeriodRules.ClaimOf(cdr), CdrRules.Standing(state, cdr).SettledIn)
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

    /// <summary>Moves an amount between two kinds of account, for both companies.</summary>
    public static void Move(Working state, Claim claim, AccountKind from, AccountKind to) =>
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

using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Disputes about CDRs, and about what is owed for legs that were not kept. The creditor answers
/// within the rules' acceptance time, and its silence credits, as a home company's silence accepts.
/// If it stands by the charge, the members that are no party vote for as long again: more than half
/// of them decide at once, most votes at the deadline if they are more than may lie. Else, and
/// where there is nobody to vote, the charge stands: the rules made it of what is on the ledger.
/// A debtor with a flood of open disputes gets no credit by silence: the members vote instead.
/// </summary>
internal static class DisputeRules
{
    public static Outcome Apply(Working state, TransactionContext context, DisputeCdr body)
    {
        if (Charge.Find(state, context, body.Session, out Charge? charge) is { } refusal)
        {
            return refusal;
        }

        Money total = charge!.Claim.Amount;
        if (body.Admitted.Currency != total.Currency
            || body.Admitted.Amount < 0 || body.Admitted.Amount >= total.Amount)
        {
            return Outcome.Refused(ReasonCode.AdmittedOutOfRange, body.Admitted, total);
        }

        if (state.Of(Tables.Disputes).TryGet(body.Session, out Dispute? known))
        {
            return AdmitMore(state, known, body);
        }

        if (charge.SettledIn is { } period && LastTimeFor(state.Periods.Get(period)) is var last
            && state.Time >= last)
        {
            return Outcome.Refused(ReasonCode.DisputedTooLate, period, last);
        }

        Charge.Suspend(state, body.Session);
        Count(state, Debts.IdOf(charge.Claim).Between, 1);
        Wait(state, new Dispute(
            body.Session, charge.Claim.Debtor, charge.Claim.Creditor, body.Reason, body.Evidence,
            total, body.Admitted, DisputeState.AwaitsOwner, state.Time, charge.SettledIn, null, [],
            null, null));
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, WithdrawDispute body)
    {
        Outcome? refusal = Find(state, body.Session, out Dispute? dispute)
            ?? RefuseOther(context, dispute!.Debtor);
        if (refusal is null)
        {
            End(state, dispute!, DisputeState.Withdrawn);
        }

        return refusal ?? Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, CreditCdr body)
    {
        Outcome? refusal = Find(state, body.Session, out Dispute? dispute)
            ?? RefuseOther(context, dispute!.Creditor);
        if (refusal is null)
        {
            End(state, dispute!, DisputeState.Credited);
        }

        return refusal ?? Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, UpholdCdr body)
    {
        Outcome? refusal = Find(state, body.Session, out Dispute? dispute)
            ?? RefuseOther(context, dispute!.Creditor)
            ?? RefuseState(dispute, DisputeState.AwaitsOwner);
        if (refusal is not null)
        {
            return refusal;
        }

        PutToVote(state, dispute! with { Answer = body.Answer });
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, VoteDispute body)
    {
        Outcome? refusal = Find(state, body.Session, out Dispute? dispute)
            ?? RefuseState(dispute!, DisputeState.AwaitsVotes);
        if (refusal is not null)
        {
            return refusal;
        }

        Jury jury = JuryOf(state, dispute!);
        if (!jury.Has(context.Sender))
        {
            return Outcome.Refused(ReasonCode.PartyToDispute, context.Sender);
        }

        dispute = dispute! with
        {
            Votes = jury.With(dispute.Votes, new DisputeVote(context.Sender, body.Upholds)),
        };
        state.Of(Tables.Disputes).Put(dispute.Session, dispute);
        if (jury.IsMajority(dispute.Votes.Count(vote => vote.Upholds == body.Upholds)))
        {
            End(state, dispute, body.Upholds ? DisputeState.Upheld : DisputeState.Credited);
        }

        return Outcome.Applied;
    }

    /// <summary>
    /// Credits a whole CDR for its CPO. A revocation allows a new report, so the CPO cannot use it
    /// to escape a vote or a credit.
    /// </summary>
    public static Outcome Revoke(Working state, Cdr cdr)
    {
        Money nothing = cdr.Total with { Amount = 0 };
        state.Of(Tables.Disputes).TryGet(cdr.Session, out Dispute? dispute);
        if (dispute is null or { State: DisputeState.Withdrawn or DisputeState.Upheld })
        {
            dispute = new Dispute(
                cdr.Session, cdr.Home, cdr.Owner, DisputeReason.OtherSide, Evidence: default,
                cdr.Total, nothing, DisputeState.AwaitsOwner, state.Time, cdr.SettledIn, null, [],
                null, null);
            Charge.Suspend(state, cdr.Session);
            Count(state, PartiesOf(dispute), 1);
        }
        else if ((Find(state, cdr.Session, out _)
            ?? RefuseState(dispute, DisputeState.AwaitsOwner)) is { } refusal)
        {
            return refusal;
        }

        End(state, dispute with { Admitted = nothing, Revoked = true }, DisputeState.Credited);
        return Outcome.Applied;
    }

    /// <summary>The deadline of a dispute has passed.</summary>
    public static void Decide(Working state, ChargeId session)
    {
        Dispute dispute = state.Of(Tables.Disputes).Get(session);
        if (dispute.State == DisputeState.AwaitsOwner && IsFlood(state, dispute))
        {
            PutToVote(state, dispute);
            return;
        }

        Jury jury = JuryOf(state, dispute);
        DisputeVote[] votes = [.. jury.Heard(dispute.Votes)];
        int upheld = votes.Count(vote => vote.Upholds);
        bool isCredited = dispute.State == DisputeState.AwaitsOwner
            || jury.Carries(votes.Length - upheld, upheld);
        End(state, dispute, isCredited ? DisputeState.Credited : DisputeState.Upheld);
    }

    public static DebtorId PartiesOf(Dispute dispute) => new(dispute.Creditor, dispute.Debtor);

    public static IEnumerable<KeyValuePair<DebtorId, long>> DeriveOpen(StateRows rows) => Sums.Of(
        from dispute in rows.Of(Tables.Disputes).Values
        where dispute.IsOpen
        select (PartiesOf(dispute), 1L));

    // People answer disputes, so a debtor could win by sending more than they can read.
    private static bool IsFlood(Working state, Dispute dispute) =>
        state.Edition.VotesOnDisputeFloods
        && state.Of(Tables.OpenDisputes).Get(PartiesOf(dispute))
            > ClearingLimits.DisputesByDefaultMax;

    private static void Count(Working state, DebtorId parties, int more)
    {
        Sums.Add(state.Of(Tables.OpenDisputes), parties, more);
        Obligations.Count(state, parties, more);
    }

    private static void PutToVote(Working state, Dispute dispute)
    {
        dispute = dispute with { State = DisputeState.AwaitsVotes };
        if (JuryOf(state, dispute).IsEmpty)
        {
            End(state, dispute, DisputeState.Upheld);
        }
        else
        {
            Wait(state, dispute);
        }
    }

    /// <summary>From when on a period's CDRs can be disputed no more.</summary>
    private static Timestamp LastTimeFor(Period settled) =>
        new(settled.Until!.Value.UnixMs + LedgerLimits.EndedStaysMs);

    private static Outcome AdmitMore(Working state, Dispute known, DisputeCdr body)
    {
        Outcome? refusal = Find(state, known.Session, out _)
            ?? RefuseState(known, DisputeState.AwaitsOwner);
        if (refusal is not null)
        {
            return refusal;
        }

        if (body.Admitted.Amount <= known.Admitted.Amount)
        {
            return Outcome.Refused(ReasonCode.AdmittedBefore, known.Admitted);
        }

        state.Of(Tables.Disputes).Put(known.Session, known with
        {
            Reason = body.Reason,
            Evidence = body.Evidence,
            Admitted = body.Admitted,
        });
        return Outcome.Applied;
    }

    private static Jury JuryOf(Working state, Dispute dispute) =>
        new(state, dispute.Debtor, dispute.Creditor);

    private static void Wait(Working state, Dispute dispute)
    {
        Timestamp until = new(state.Time.UnixMs + state.Rules.AcceptanceMs);
        state.Of(Tables.Disputes).Put(dispute.Session, dispute);
        Deadlines.Set(state, DeadlineKind.Dispute, dispute.Session.ToString(), until);
        state.Emit(new DisputeWaits(dispute.Session, dispute.State, until));
    }

    private static void End(Working state, Dispute dispute, DisputeState end)
    {
        dispute = dispute with { State = end, EndedAt = state.Time };
        state.Of(Tables.Disputes).Put(dispute.Session, dispute);
        Deadlines.Clear(state, DeadlineKind.Dispute, dispute.Session.ToString());
        Count(state, PartiesOf(dispute), -1);
        bool isCredited = end == DisputeState.Credited;
        state.Emit(new DisputeEnded(
            dispute.Session, end, isCredited ? dispute.Admitted : dispute.Total));
        if (isCredited)
        {
            Credit(state, dispute);
        }
        else if (dispute.Corrects is null)
        {
            Charge.Stand(state, dispute.Session);
        }
    }

    /// <summary>
    /// The charge's whole amount goes back where it stands, and the admitted part is owed anew.
    /// What a period has netted stays as it is: the difference goes into the next.
    /// </summary>
    private static void Credit(Working state, Dispute dispute)
    {
        Money total = dispute.Total;
        AccountKind kind = AccountKind.Clearing;
        if (dispute.Corrects is null)
        {
            kind = AccountKind.Suspense;
            Charge.TakeBack(state, dispute.Session);
        }

        Debts.Add(state, dispute.Claim);
        if (dispute.AwaitsNetting)
        {
            state.Of(Tables.OpenCredits).Put(dispute.Session, true);
        }

        ImmutableArray<Posting> credit =
        [
            new Posting(
                Books.Of(dispute.Debtor, kind, total),
                Books.Of(dispute.Creditor, kind, total),
                total),
        ];
        state.Post(dispute.Admitted.Amount == 0 ? credit : credit.Add(new Posting(
            Books.Of(dispute.Creditor, AccountKind.Clearing, total),
            Books.Of(dispute.Debtor, AccountKind.Clearing, total),
            dispute.Admitted)));
    }

    /// <summary>A dispute that has not ended; its deadline counts, not the sweep.</summary>
    private static Outcome? Find(Working state, ChargeId session, out Dispute? dispute) =>
        !state.Of(Tables.Disputes).TryGet(session, out dispute)
            ? Outcome.Refused(ReasonCode.NoDispute)
            : !dispute.IsOpen
            ? Outcome.Refused(ReasonCode.DisputeHasEnded, dispute.State.ToString())
            : Deadlines.Find(state, DeadlineKind.Dispute, session.ToString()) is { } until
                && until <= state.Time
            ? Outcome.Refused(ReasonCode.DisputeDecided, until)
            : null;

    private static Outcome? RefuseOther(TransactionContext context, CompanyId allowed) =>
        context.Sender == allowed ? null : Outcome.Refused(ReasonCode.DisputeOfOther, allowed);

    private static Outcome? RefuseState(Dispute dispute, DisputeState needed) =>
        dispute.State == needed
            ? null
            : Outcome.Refused(
                ReasonCode.DisputeInOtherState, dispute.State.ToString(), needed.ToString());
}

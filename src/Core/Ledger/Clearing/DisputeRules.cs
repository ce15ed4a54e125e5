using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Disputes about CDRs, penalties and no-show fees. The creditor responds within the acceptance
/// time, and otherwise the charge is credited. If it upholds the charge, the other members vote for
/// as long again. Without enough votes the charge stands, except for energy that the EVSE cannot
/// have delivered. Silence credits nothing in a flood of disputes or against a suspended creditor.
/// </summary>
internal static class DisputeRules
{
    public static Outcome Apply(Working state, TransactionContext context, DisputeCdr body)
    {
        if (Charge.Find(state, context, body.Session, out Charge? charge) is { } refusal)
        {
            return refusal;
        }

        state.Of(Tables.Disputes).TryGet(body.Session, out Dispute? known);
        Money owed = known?.Lowered ?? charge!.Claim.Amount;
        if (body.Admitted.Currency != owed.Currency
            || body.Admitted.Amount < 0 || body.Admitted.Amount >= owed.Amount)
        {
            return Outcome.Refused(ReasonCode.AdmittedOutOfRange, body.Admitted, owed);
        }

        if (known is not (null or { IsOpen: false, Lowered: not null }))
        {
            return AdmitMore(state, known, body);
        }

        if ((RefuseLate(state, charge!.SettledIn ?? known?.SettledIn)
            ?? RefuseWhileNetted(state, known)) is { } late)
        {
            return late;
        }

        Open(state, body, charge, known);
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, WithdrawDispute body)
    {
        Outcome? refusal = Find(state, body.Session, out Dispute? dispute)
            ?? RefuseOther(context, dispute!.Debtor)
            ?? RefuseWhileNetted(state, dispute);
        if (refusal is null)
        {
            Conclude(state, dispute!, DisputeState.Withdrawn);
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
        DisputeBooks.Put(state, dispute);
        if (jury.IsMajority(dispute.Votes.Count(vote => vote.Upholds == body.Upholds)))
        {
            Conclude(state, dispute, body.Upholds ? DisputeState.Upheld : DisputeState.Credited);
        }

        return Outcome.Applied;
    }

    /// <summary>The deadline of a dispute has passed.</summary>
    public static void Decide(Working state, ChargeId session)
    {
        Dispute dispute = state.Of(Tables.Disputes).Get(session);
        if (dispute.State == DisputeState.AwaitsOwner && NeedsVote(state, dispute))
        {
            PutToVote(state, dispute);
            return;
        }

        Jury jury = JuryOf(state, dispute);
        DisputeVote[] votes = [.. jury.Heard(dispute.Votes)];
        int upheld = votes.Count(vote => vote.Upholds);
        if (dispute.State == DisputeState.AwaitsOwner
            || jury.Carries(votes.Length - upheld, upheld))
        {
            Conclude(state, dispute, DisputeState.Credited);
        }
        else if (jury.Carries(upheld, votes.Length - upheld))
        {
            Conclude(state, dispute, DisputeState.Upheld);
        }
        else
        {
            ConcludeWithoutVotes(state, dispute);
        }
    }

    /// <summary>
    /// Ends a dispute and books the result. If it is credited, the admitted amount is owed. What a
    /// period has netted stays as it is, and the difference goes into the next.
    /// </summary>
    public static void End(Working state, Dispute dispute, DisputeState end)
    {
        state.Of(Tables.Disputes).TryGet(dispute.Session, out Dispute? before);
        Money? lowered = before?.State == DisputeState.Credited ? before.Admitted : before?.Lowered;
        if (before is { Suspends: true, Undisputed: { } undisputed })
        {
            DisputeBooks.Release(state, before, -undisputed.Amount);
        }

        // A charge that its creditor had lowered stays lowered.
        dispute = dispute with { State = end, EndedAt = state.Time };
        if (end != DisputeState.Credited && lowered is { } stays)
        {
            dispute = dispute with { State = DisputeState.Credited, Admitted = stays };
        }

        DisputeBooks.Put(state, dispute);
        Deadlines.Clear(state, DeadlineKind.Dispute, dispute.Session.ToString());
        if (!state.Of(Tables.OpenDisputes).Contains(DisputeBooks.PartiesOf(dispute)))
        {
            state.Of(Tables.DisputeFloods).Remove(DisputeBooks.PartiesOf(dispute));
        }

        Money owed = dispute.State == DisputeState.Credited ? dispute.Admitted : dispute.Total;
        state.Emit(new DisputeEnded(dispute.Session, end, owed));
        bool isSuspended = dispute.Corrects is null && lowered is null;
        if (end == DisputeState.Credited)
        {
            Credit(state, dispute, lowered ?? dispute.Total, isSuspended);
        }
        else if (isSuspended)
        {
            Charge.Stand(state, dispute.Session);
        }
    }

    /// <summary>A dispute that has not ended; its deadline counts, not the sweep.</summary>
    public static Outcome? Find(Working state, ChargeId session, out Dispute? dispute) =>
        !state.Of(Tables.Disputes).TryGet(session, out dispute)
            ? Outcome.Refused(ReasonCode.NoDispute)
        : !dispute.IsOpen
            ? Outcome.Refused(ReasonCode.DisputeHasEnded, dispute.State.ToString())
        : Deadlines.Find(state, DeadlineKind.Dispute, session.ToString()) is { } until
            && until <= state.Time
            ? Outcome.Refused(ReasonCode.DisputeDecided, until)
        : null;

    public static Outcome? RefuseOther(TransactionContext context, CompanyId allowed) =>
        context.Sender == allowed ? null : Outcome.Refused(ReasonCode.DisputeOfOther, allowed);

    public static Outcome? RefuseState(Dispute dispute, DisputeState needed) =>
        dispute.State == needed
            ? null
            : Outcome.Refused(
                ReasonCode.DisputeInOtherState, dispute.State.ToString(), needed.ToString());

    private static void Open(Working state, DisputeCdr body, Charge charge, Dispute? lowered)
    {
        (CompanyId debtor, CompanyId creditor, Money total) = charge.Claim;
        Dispute dispute = new(
            body.Session, debtor, creditor, body.Reason, body.Evidence, total, body.Admitted,
            DisputeState.AwaitsOwner, state.Time, charge.SettledIn, null, [], null, null,
            Lowered: lowered?.Lowered);
        if (state.Edition.ChecksDisputes && body.Session.Session is { } session)
        {
            Money? plausible = EnergyCheck.PlausibleCost(state, state.Cdrs.Get(session));
            bool isLess = plausible?.Amount < (dispute.Lowered ?? total).Amount;
            dispute = dispute with { Plausible = isLess ? plausible : null };
        }

        if (dispute.Suspends)
        {
            dispute = dispute with { Undisputed = UndisputedOf(state, dispute) };
            Charge.Suspend(state, body.Session);
            DisputeBooks.Release(state, dispute, dispute.Undisputed?.Amount ?? 0);
        }

        Wait(state, dispute);
        if (state.Edition.ChecksDisputes && IsFloodNow(state, dispute))
        {
            state.Of(Tables.DisputeFloods).Put(DisputeBooks.PartiesOf(dispute), state.Time);
        }
    }

    /// <summary>
    /// A debtor could otherwise move a whole month's CDRs into the next period, by disputing them
    /// just before the cut-off and withdrawing just after it.
    /// </summary>
    private static Money? UndisputedOf(Working state, Dispute dispute)
    {
        if (!state.Edition.NetsUndisputedPart)
        {
            return null;
        }

        long accepted = dispute.Session.Session is { } session
            ? Replacements.Accepted(state, session).Amount
            : 0;
        long amount = Math.Max(accepted, dispute.Admitted.Amount);
        return amount == 0 ? null : dispute.Total with { Amount = amount };
    }

    /// <summary>Returns whether the judges decide if the creditor does not respond.</summary>
    internal static bool NeedsVote(Working state, Dispute dispute)
    {
        if (dispute.IsProven)
        {
            return false;
        }

        bool wasFlood = state.Of(Tables.DisputeFloods)
            .TryGet(DisputeBooks.PartiesOf(dispute), out Timestamp at) && at >= dispute.At;
        return wasFlood
            || IsFloodNow(state, dispute)
            || FormerMembers.IsFrozen(state, dispute.Creditor);
    }

    // People answer disputes, so a debtor could win by sending more than they can read.
    private static bool IsFloodNow(Working state, Dispute dispute) =>
        state.Edition.VotesOnDisputeFloods
        && state.Of(Tables.OpenDisputes).TryGet(DisputeBooks.PartiesOf(dispute), out long open)
        && open > ClearingLimits.DisputesByDefaultMax;

    private static void PutToVote(Working state, Dispute dispute)
    {
        dispute = dispute with { State = DisputeState.AwaitsVotes };
        if (JuryOf(state, dispute).IsEmpty)
        {
            ConcludeWithoutVotes(state, dispute);
        }
        else
        {
            Wait(state, dispute);
        }
    }

    private static void ConcludeWithoutVotes(Working state, Dispute dispute)
    {
        if (dispute.Plausible is { } most)
        {
            Money owed = dispute.IsProven ? dispute.Admitted : most;
            Conclude(state, dispute with { Admitted = owed }, DisputeState.Credited);
        }
        else
        {
            Conclude(state, dispute, DisputeState.Upheld);
        }
    }

    /// <summary>Ends a dispute for good, and counts it in public if it failed.</summary>
    private static void Conclude(Working state, Dispute dispute, DisputeState end)
    {
        End(state, dispute with { Lowered = null }, end);
        if (state.Edition.ChecksDisputes && end != DisputeState.Credited)
        {
            ConductRules.Count(
                state,
                dispute.Debtor,
                day => day with { FailedDisputes = (day.FailedDisputes ?? 0) + 1 });
        }
    }

    private static void Credit(Working state, Dispute dispute, Money reversed, bool isSuspended)
    {
        if (isSuspended)
        {
            Charge.TakeBack(state, dispute.Session);
        }

        // A charge that was credited in full can still be revoked, and then nothing moves.
        if (reversed.Amount > 0)
        {
            DisputeBooks.PostCredit(
                state, dispute, reversed,
                isSuspended ? AccountKind.Suspense : AccountKind.Clearing);
        }
    }

    /// <summary>
    /// A change between two netting steps could take the undisputed part out of the period, or
    /// separate it from the refund of an earlier attempt.
    /// </summary>
    private static Outcome? RefuseWhileNetted(Working state, Dispute? dispute) =>
        dispute is null ? null : PeriodClosing.RefuseBetweenSteps(state);

    /// <summary>A netted charge can be disputed for some days after its period ended.</summary>
    private static Outcome? RefuseLate(Working state, int? settledIn)
    {
        if (settledIn is not { } period)
        {
            return null;
        }

        Timestamp end = state.Periods.Get(period).Until!.Value;
        Timestamp last =
            Outages.Extend(state, end, new Timestamp(end.UnixMs + LedgerLimits.EndedStaysMs));
        return state.Time >= last
            ? Outcome.Refused(ReasonCode.DisputedTooLate, period, last)
            : null;
    }

    private static Outcome AdmitMore(Working state, Dispute known, DisputeCdr body)
    {
        Outcome? refusal = Find(state, known.Session, out _)
            ?? RefuseState(known, DisputeState.AwaitsOwner)
            ?? RefuseWhileNetted(state, known);
        if (refusal is not null)
        {
            return refusal;
        }

        if (body.Admitted.Amount <= known.Admitted.Amount)
        {
            return Outcome.Refused(ReasonCode.AdmittedBefore, known.Admitted);
        }

        long more = body.Admitted.Amount - (known.Undisputed?.Amount ?? 0);
        bool releases = state.Edition.NetsUndisputedPart
            && known.Suspends && more > 0 && !DisputeBooks.IsFull(known);
        DisputeBooks.Put(state, known with
        {
            Reason = body.Reason,
            Evidence = body.Evidence,
            Admitted = body.Admitted,
            Undisputed = releases ? body.Admitted : known.Undisputed,
        });
        DisputeBooks.Release(state, known, releases ? more : 0);
        return Outcome.Applied;
    }

    private static Jury JuryOf(Working state, Dispute dispute) =>
        new(state, dispute.Debtor, dispute.Creditor);

    private static void Wait(Working state, Dispute dispute)
    {
        Timestamp until = new(state.Time.UnixMs + state.Rules.AcceptanceMs);
        DisputeBooks.Put(state, dispute);
        Deadlines.Set(state, DeadlineKind.Dispute, dispute.Session.ToString(), until);
        state.Emit(new DisputeWaits(dispute.Session, dispute.State, until));
    }
}

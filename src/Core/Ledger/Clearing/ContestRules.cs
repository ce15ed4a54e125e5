using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Payments that their debtors reported and their creditors did not confirm. The ledger sees no
/// bank, so one word stands against the other, or against silence: the members that are no party
/// decide. A creditor that denies a payment sets it a deadline, and so does the first vote about
/// one that is silent, so that it is heard. After a denial more than half of the judges decide at
/// once. At the deadline most votes count, if they are more than may lie; without them the
/// creditor's word does, and where it gave none nothing has changed: silence condemns nobody.
/// Before edition 4, the loss of a payment that was found unpaid stays with its creditor.
/// <para>
/// If the debtor reports such a payment again, it stays overdue and the judges can vote again.
/// Earlier votes stand, there is no deadline, and only more than half of the judges can overturn
/// the decision. So further reports gain the debtor nothing.
/// </para>
/// </summary>
internal static class ContestRules
{
    public static Outcome Apply(Working state, TransactionContext context, DenyPayment body)
    {
        Outcome? refusal =
            PeriodRules.Find(state, body.Period, body.Number, out var period, out var payment)
            ?? PeriodRules.Refuse(
                context.Sender, payment!.To, payment.State,
                PaymentState.Reported, PaymentState.Contested);
        if (refusal is not null)
        {
            return refusal;
        }

        PaymentId id = new(body.Period, body.Number);
        PaymentContest contest = Of(state, id);
        if (contest.Denial is not null)
        {
            return Outcome.Refused(
                ReasonCode.PaymentInOtherState, "Denied", PaymentState.Reported.ToString());
        }

        if (RefuseLate(state, id) is { } late)
        {
            return late;
        }

        contest = contest with { Denial = body.Evidence };
        state.Of(Tables.PaymentContests).Put(id, contest);
        payment = payment! with { State = PaymentState.Contested };
        period = PeriodRules.Replace(state, period!, payment);
        if (JuryOf(state, payment).IsEmpty)
        {
            End(state, period, payment, contest, isPaid: false);
        }
        else
        {
            state.Emit(new PaymentDenied(body.Period, body.Number, Wait(state, id)));
        }

        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, VotePayment body)
    {
        if (PeriodRules.Find(state, body.Period, body.Number, out var period, out var payment)
            is { } refusal)
        {
            return refusal;
        }

        Jury jury = JuryOf(state, payment!);
        if (!jury.Has(context.Sender))
        {
            return Outcome.Refused(ReasonCode.PartyToDispute, context.Sender);
        }

        PaymentId id = new(body.Period, body.Number);
        PaymentContest contest = Of(state, id);
        if (payment!.State != PaymentState.Contested && contest.ReportedAgainAt is null)
        {
            return Outcome.Refused(
                ReasonCode.PaymentInOtherState,
                payment.State.ToString(), PaymentState.Contested.ToString());
        }

        if (RefuseLate(state, id) is { } late)
        {
            return late;
        }

        contest = contest with
        {
            Votes = jury.With(contest.Votes, new PaymentVote(context.Sender, body.IsPaid)),
        };
        state.Of(Tables.PaymentContests).Put(id, contest);
        if (contest.ReportedAgainAt is not null)
        {
            if (jury.IsMajority(contest.Votes.Count(vote => vote.IsPaid)))
            {
                End(state, period!, payment, contest, isPaid: true);
            }
        }
        else if (contest.Denial is null)
        {
            // The first vote sets it, and later ones do not move it.
            _ = DeadlineOf(state, id) ?? Wait(state, id);
        }
        else if (jury.IsMajority(contest.Votes.Count(vote => vote.IsPaid == body.IsPaid)))
        {
            End(state, period!, payment, contest, body.IsPaid);
        }

        return Outcome.Applied;
    }

    /// <summary>The deadline has passed.</summary>
    public static void Decide(Working state, PaymentId id)
    {
        Period period = state.Periods.Get(id.Period);
        Payment payment = period.Payments[id.Number - 1];
        PaymentContest contest = Of(state, id);
        Jury jury = JuryOf(state, payment);
        PaymentVote[] votes = [.. jury.Heard(contest.Votes)];
        int paid = votes.Count(vote => vote.IsPaid);
        bool isPaid = jury.Carries(paid, votes.Length - paid);
        if (!isPaid && contest.Denial is null)
        {
            Forget(state, id);
            state.Emit(new PaymentLate(id.Period, id.Number, payment.State));
            return;
        }

        End(state, period, payment, contest, isPaid);
    }

    /// <summary>Whether it was decided that the payment had not been done.</summary>
    public static bool HasEnded(Working state, PaymentId id) => Of(state, id).EndedAt is not null;

    /// <summary>
    /// Returns whether a payment that was denied or reported again was found unpaid less than a
    /// payment time ago. Sharing its loss is final, so the debtor gets that long for the judges.
    /// </summary>
    public static bool MayBeOverturned(Working state, Period period, Payment payment) =>
        Of(state, new PaymentId(period.Number, payment.Number))
            is { EndedAt: { } at } and not { Denial: null, ReportedAgainAt: null }
        && state.Rules.PaymentMs is { } length
        && state.Time < Outages.Extend(state, at, new Timestamp(at.UnixMs + length));

    /// <summary>Lets the judges vote again about a payment that was found unpaid.</summary>
    public static void Reopen(Working state, PaymentId id)
    {
        if (state.Edition.JudgesPaymentsAgain)
        {
            state.Of(Tables.PaymentContests).Put(
                id, Of(state, id) with { ReportedAgainAt = state.Time });
        }
    }

    /// <summary>
    /// Marks a contested or overdue payment as unpaid, because its debtor withdrew the report.
    /// Votes that it was paid are dropped, so that they do not count for a later report.
    /// </summary>
    public static Outcome Concede(Working state, Period period, Payment payment)
    {
        PaymentId id = new(period.Number, payment.Number);
        if (RefuseLate(state, id) is { } late)
        {
            return late;
        }

        PaymentContest contest = Of(state, id);
        state.Work.Add(contest.Votes.Length);
        contest = contest with
        {
            Votes = contest.Votes.RemoveAll(vote => vote.IsPaid),
            ReportedAgainAt = null,
        };
        End(state, period, payment, contest, isPaid: false);
        return Outcome.Applied;
    }

    /// <summary>The payment is confirmed or written off: nobody decides it now.</summary>
    public static void Forget(Working state, PaymentId id)
    {
        if (state.Of(Tables.PaymentContests).Contains(id))
        {
            Deadlines.Clear(state, DeadlineKind.PaymentContest, id.ToString());
            state.Of(Tables.PaymentContests).Remove(id);
        }
    }

    private static void End(
        Working state, Period period, Payment payment, PaymentContest contest, bool isPaid)
    {
        if (isPaid)
        {
            PeriodRules.Confirm(state, period, payment);
            return;
        }

        PaymentId id = new(period.Number, payment.Number);
        Deadlines.Clear(state, DeadlineKind.PaymentContest, id.ToString());

        // Otherwise the debtor could choose who bears its loss, by reporting a payment falsely.
        bool isShared = state.Edition.SharesEveryLoss;
        Timestamp endedAt = isShared ? contest.EndedAt ?? state.Time : state.Time;
        state.Of(Tables.PaymentContests).Put(id, contest with { EndedAt = endedAt });
        period = PeriodRules.Replace(state, period, payment with
        {
            State = PaymentState.Overdue,
            Kind = isShared || payment.Kind == PaymentKind.Loss ? payment.Kind : PaymentKind.Kept,
        });
        if (isShared
            && Deadlines.Find(state, DeadlineKind.PeriodPayments, PeriodClosing.IdOf(id.Period))
                is null)
        {
            PaymentWindow.Open(state, period);
        }

        state.Emit(new PaymentLate(id.Period, id.Number, PaymentState.Overdue));
    }

    private static PaymentContest Of(Working state, PaymentId id) =>
        state.Of(Tables.PaymentContests).TryGet(id, out PaymentContest? contest)
            ? contest
            : new PaymentContest(null, [], null);

    private static Jury JuryOf(Working state, Payment payment) =>
        new(state, payment.From, payment.To);

    private static Timestamp? DeadlineOf(Working state, PaymentId id) =>
        Deadlines.Find(state, DeadlineKind.PaymentContest, id.ToString());

    private static Timestamp Wait(Working state, PaymentId id)
    {
        Timestamp until = new(state.Time.UnixMs + state.Rules.AcceptanceMs);
        Deadlines.Set(state, DeadlineKind.PaymentContest, id.ToString(), until);
        return until;
    }

    /// <summary>The deadline counts, and not the block that has room to act on it.</summary>
    private static Outcome? RefuseLate(Working state, PaymentId id) =>
        DeadlineOf(state, id) is { } until && until <= state.Time
            ? Outcome.Refused(ReasonCode.DisputeDecided, until)
            : null;
}

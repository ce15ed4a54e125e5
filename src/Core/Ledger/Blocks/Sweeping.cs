using System.Diagnostics;
using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Does what is due at the beginning of a block. Entries are bounded in number, bytes and steps
/// of work, so what a sweep leaves is done by the next blocks; meanwhile the rules treat a passed
/// deadline as passed.
/// </summary>
internal static class Sweeping
{
    public static void Run(Working state, BlockParts parts)
    {
        List<Entry> entries = parts.Entries;
        Deadline[] due = [.. Deadlines.Due(state).Take(LedgerLimits.SweepMax)];
        long end = state.Edition.BoundsWork
            ? state.Work.Steps + LedgerLimits.SweepStepsMax
            : long.MaxValue;
        int bytes = 0;
        foreach (Deadline deadline in due)
        {
            if (bytes >= LedgerLimits.SweepBytesMax || state.Work.Steps >= end)
            {
                return;
            }

            if (parts.IsFull(TimerKind.Deadline))
            {
                return;
            }

            // An earlier deadline of this sweep may have ended the matter.
            if (Deadlines.Find(state, deadline.Subject.Kind, deadline.Subject.Id) is null)
            {
                continue;
            }

            if (!parts.Begin(state, TimerWork.Of(deadline.Subject)))
            {
                continue;
            }

            int before = entries.Count;
            state.Work.BeginUnit();
            if (!Deadlines.TryExtend(state, deadline.Subject))
            {
                Deadlines.Clear(state, deadline.Subject.Kind, deadline.Subject.Id);
                Act(state, parts, deadline.Subject);
            }

            if (state.Edition.BoundsWork && state.EffectCount == 0 && entries.Count == before)
            {
                state.Emit(new DeadlineRan(deadline.Subject));
            }

            if (state.EffectCount > 0)
            {
                RuleEntry entry = new(state.TakeEffects());
                bytes += Entry.Codec.Encode(entry).Length;
                entries.Add(entry);
            }

            parts.End();
        }
    }

    private static int NumberOf(DeadlineSubject subject) =>
        int.Parse(subject.Id, CultureInfo.InvariantCulture);

    private static void Act(Working state, BlockParts parts, DeadlineSubject subject)
    {
        switch (subject.Kind)
        {
            case DeadlineKind.TripDecision:
                TripRules.Expire(state, new TripId(Digest.Parse(subject.Id)));
                break;
            case DeadlineKind.LegUnused:
                NoShowRules.End(state, LegId.Parse(subject.Id));
                break;
            case DeadlineKind.CdrSilence:
                CdrRules.Accept(state, SessionId.Parse(subject.Id));
                break;
            case DeadlineKind.SessionSilence:
                SessionRules.EndBySilence(state, SessionId.Parse(subject.Id));
                break;
            case DeadlineKind.MemberProposal:
                MembershipConclusion.End(state, Digest.Parse(subject.Id), ProposalEnd.Expired);
                break;
            case DeadlineKind.MemberChange:
                MembershipConclusion.TakeTurn(state, Digest.Parse(subject.Id));
                break;
            case DeadlineKind.Snooze:
                WaitRules.Wake(state, new TripId(Digest.Parse(subject.Id)));
                break;
            case DeadlineKind.WaitingOffer:
                WaitOffers.Resume(state, parts, EvseId.Parse(subject.Id));
                break;
            case DeadlineKind.FormerMemberTrips:
                FormerMembers.EndTrips(state, parts.Entries, subject.Id);
                break;
            case DeadlineKind.FormerMemberEvses:
                FormerMembers.WithdrawEvses(state, CompanyId.Parse(subject.Id));
                break;
            case DeadlineKind.ParkedWork:
                ParkedWork.ReleaseSome(state);
                break;
            default:
                ActOnClearingOrRules(state, subject);
                break;
        }
    }

    private static void ActOnClearingOrRules(Working state, DeadlineSubject subject)
    {
        switch (subject.Kind)
        {
            case DeadlineKind.RulesVote:
                RulesVoting.Forget(state, CompanyId.Parse(subject.Id));
                break;
            case DeadlineKind.PublicAudit:
                RulesVoting.MakeAuditPublic(state);
                break;
            case DeadlineKind.Dispute:
                DisputeRules.Decide(state, ChargeId.Parse(subject.Id));
                break;
            case DeadlineKind.PeriodEnd:
                PeriodSchedule.End(state);
                break;
            case DeadlineKind.PeriodNetting:
                PeriodClosing.GoOn(state, NumberOf(subject));
                break;
            case DeadlineKind.PeriodPayments:
                PaymentWindow.End(state, NumberOf(subject));
                break;
            case DeadlineKind.UndatedCdrs:
                UndatedCdrs.AcceptSome(state);
                break;
            case DeadlineKind.PaymentContest:
                ContestRules.Decide(state, PaymentId.Parse(subject.Id));
                break;
            default:
                throw new UnreachableException(subject.ToString());
        }
    }
}

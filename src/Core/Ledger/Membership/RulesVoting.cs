using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Members change the network's rules together.</summary>
internal static class RulesVoting
{
    public static Outcome Apply(Working state, TransactionContext context, SetRules body)
    {
        // A vote that omits the edition keeps it. "False" and "absent" count as the same vote.
        Rules asked = body.Rules with
        {
            Edition = body.Rules.Edition ?? state.Rules.Edition,
            ReverseCharge = body.Rules.ReverseCharge == true ? true : null,
            RestrictedAudit = body.Rules.RestrictedAudit == true ? true : null,
            HeartbeatMs = body.Rules.HeartbeatMs ?? state.Rules.HeartbeatMs,
            ArchiveThreshold = body.Rules.ArchiveThreshold ?? state.Rules.ArchiveThreshold,
            MonthEnd = (body.Rules.MonthEnd ?? state.Rules.MonthEnd) == true ? true : null,
        };
        if (asked.Version != state.Rules.Version + 1)
        {
            return Outcome.Refused(ReasonCode.RulesVersion, asked.Version, state.Rules.Version);
        }

        if (asked.ClockFactor != 1 && !state.Simulated)
        {
            return Outcome.Refused(ReasonCode.ClockOnlySimulated);
        }

        Edition next = Edition.Of(asked);
        if (next != state.Edition && next.Number != state.Edition.Number + 1)
        {
            return Outcome.Refused(
                ReasonCode.EditionSkipped, next.Number, state.Edition.Number);
        }

        if (asked is { PeriodTimeZone: not null, PeriodMs: not null })
        {
            return Outcome.Refused(ReasonCode.TwoPeriodRules);
        }

        if (asked.PeriodTimeZone is { } zone && !LocalClock.IsZone(next, zone))
        {
            return Outcome.Refused(ReasonCode.TimeZoneUnknown, zone);
        }

        state.RulesVotes.Put(context.Sender, asked);
        if (state.Edition.GuardsRulesVotes)
        {
            Timestamp expiry = new(state.Time.UnixMs + LedgerLimits.RulesVoteMs);
            Deadlines.Set(state, DeadlineKind.RulesVote, context.Sender.ToString(), expiry);
        }

        int votes = state.RulesVotes.Rows.Values.Count(vote => vote == asked);
        if (votes >= Governance.QuorumOf(state.Members.Rows.Count))
        {
            TakeEffect(state, DelayPublicAudit(state, asked));
        }

        return Outcome.Applied;
    }

    /// <summary>Removes a member's vote.</summary>
    public static void Forget(Working state, CompanyId voter)
    {
        state.RulesVotes.Remove(voter);
        Deadlines.Clear(state, DeadlineKind.RulesVote, voter.ToString());
    }

    /// <summary>Ends the restricted audit, once the delay after the vote has passed.</summary>
    public static void MakeAuditPublic(Working state) => TakeEffect(
        state, state.Rules with { Version = state.Rules.Version + 1, RestrictedAudit = null });

    /// <summary>
    /// Publishing the history cannot be undone, so it waits, and any vote for restricted rules
    /// cancels it.
    /// </summary>
    private static Rules DelayPublicAudit(Working state, Rules asked)
    {
        if (!state.Edition.GuardsRulesVotes || state.Rules.RestrictedAudit is null)
        {
            return asked;
        }

        Deadlines.Clear(state, DeadlineKind.PublicAudit, Deadlines.All);
        if (asked.RestrictedAudit is null)
        {
            Timestamp at = new(state.Time.UnixMs + asked.KeyDelayTimeMs);
            Deadlines.Set(state, DeadlineKind.PublicAudit, Deadlines.All, at);
        }

        return asked with { RestrictedAudit = true };
    }

    private static void TakeEffect(Working state, Rules rules)
    {
        // A month end that is due but still waits for room in a block must not be skipped.
        bool keepsMonths = PeriodSchedule.MonthZone(rules) is { } zone
            && zone == PeriodSchedule.MonthZone(state.Rules);
        ReportTimes.Remember(state, rules);
        state.Rules = rules;
        if (rules.ClockFactor != state.Clock.Factor)
        {
            state.Clock = state.Clock.ChangeAt(state.Time, rules.ClockFactor);
        }

        foreach (CompanyId voter in state.RulesVotes.Rows.Keys)
        {
            Forget(state, voter);
        }

        if (!keepsMonths)
        {
            PeriodSchedule.Forget(state);
        }

        ParkedWork.ScheduleRelease(state);
        state.Emit(new RulesChanged(rules, state.Clock));
    }
}

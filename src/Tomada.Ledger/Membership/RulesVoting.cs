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
        int votes = state.RulesVotes.Rows.Values.Count(vote => vote == asked);
        if (votes >= Governance.QuorumOf(state.Members.Rows.Count))
        {
            TakeEffect(state, asked);
        }

        return Outcome.Applied;
    }

    private static void TakeEffect(Working state, Rules rules)
    {
        // A month end that is due but still waits for room in a block must not be skipped.
        bool keepsMonths =
            rules.PeriodTimeZone is not null && rules.PeriodTimeZone == state.Rules.PeriodTimeZone;
        state.Rules = rules;
        if (rules.ClockFactor != state.Clock.Factor)
        {
            state.Clock = state.Clock.ChangeAt(state.Time, rules.ClockFactor);
        }

        foreach (Primitives.CompanyId voter in state.RulesVotes.Rows.Keys)
        {
            state.RulesVotes.Remove(voter);
        }

        if (!keepsMonths)
        {
            PeriodSchedule.Forget(state);
        }

        ParkedWork.ScheduleRelease(state);
        state.Emit(new RulesChanged(rules, state.Clock));
    }
}

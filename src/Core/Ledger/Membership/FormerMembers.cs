using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Ends the future reservations of a company that is no longer a member, and later withdraws its
/// EVSEs. Both are deadlines that do a bounded amount of work and then set themselves again.
/// </summary>
internal static class FormerMembers
{
    /// <summary>Schedules both for a company that has left.</summary>
    public static void Schedule(Working state, CompanyId company)
    {
        if (!state.Edition.FreesBlockedEvses)
        {
            return;
        }

        Deadlines.Set(state, DeadlineKind.FormerMemberTrips, company.ToString(), state.Time);
        if (state.Parties.Get(company).Status != PartyStatus.Suspended)
        {
            Timestamp later = new(state.Time.UnixMs + LedgerLimits.FormerEvsesStayMs);
            Deadlines.Set(state, DeadlineKind.FormerMemberEvses, company.ToString(), later);
        }
    }

    /// <summary>
    /// Returns whether a company is suspended and still has the keys of that time. A thief may
    /// hold them, so the company gives up no claim, neither by a transaction nor by silence.
    /// </summary>
    public static bool IsFrozen(Working state, CompanyId company) =>
        state.Edition.LimitsFormerMembers
        && state.Parties.TryGet(company, out Party? party)
        && party.Status == PartyStatus.Suspended
        && !state.MemberHistory.Rows.Values.Any(each => each.At > party.Since
            && each.Change is MemberChange.ReplaceKeys keys && keys.Company == company);

    /// <summary>Keeps the EVSEs of a company that has joined again.</summary>
    public static void Readmit(Working state, CompanyId company) =>
        Deadlines.Clear(state, DeadlineKind.FormerMemberEvses, company.ToString());

    /// <param name="state">The ledger.</param>
    /// <param name="entries">Gets one entry for each trip that changes.</param>
    /// <param name="subject">The company, or "company/trip" to continue at that trip.</param>
    public static void EndTrips(Working state, List<Entry> entries, string subject)
    {
        string[] parts = subject.Split('/');
        CompanyId company = CompanyId.Parse(parts[0]);
        if (!state.Parties.TryGet(company, out Party? party))
        {
            return;
        }

        ImmutableSortedSet<TripId> trips = Footprints.Of(state, company).OpenTrips;
        int found = parts.Length == 1 ? 0 : trips.IndexOf(new TripId(Digest.Parse(parts[1])));
        for (int i = found >= 0 ? found : ~found; i < trips.Count; i++)
        {
            if (state.Work.UnitSteps >= LedgerLimits.TimerStepMax)
            {
                Deadlines.Set(
                    state, DeadlineKind.FormerMemberTrips, $"{company}/{trips[i]}", state.Time);
                return;
            }

            state.Work.Add(WorkMeter.LegSteps);
            End(state, state.Trips.Get(trips[i]), company, party.Status);
            if (state.EffectCount > 0)
            {
                entries.Add(new RuleEntry(state.TakeEffects()));
            }
        }
    }

    public static void WithdrawEvses(Working state, CompanyId company)
    {
        foreach (EvseId evse in Footprints.Of(state, company).Published)
        {
            if (state.Work.UnitSteps >= LedgerLimits.TimerStepMax)
            {
                Deadlines.Set(
                    state, DeadlineKind.FormerMemberEvses, company.ToString(), state.Time);
                return;
            }

            WithdrawRules.Withdraw(state, state.Evses.Get(evse));
        }
    }

    private static void End(Working state, Trip trip, CompanyId company, PartyStatus status)
    {
        // A CPO that chose to leave still owes what it promised, or leaving would save penalties.
        if (trip.Home != company && status == PartyStatus.Left)
        {
            return;
        }

        if (trip.State is TripState.Held or TripState.Waiting)
        {
            CancelRules.CancelUndecided(state, trip);
        }
        else if (trip.Home == company)
        {
            CancelRules.TryCancelConfirmed(state, trip, number: null);
        }
        else
        {
            // As a broken leg, so that the driver is offered a replacement.
            foreach (Leg leg in trip.Legs.Where(leg => leg.Owner == company
                && leg.State == LegState.Confirmed && state.Time < leg.Request.Window.From))
            {
                BreakRules.Break(
                    state, TripRules.IdOf(trip, leg), BreakReason.Inoperative, isSigned: false,
                    permille: 0);
            }
        }
    }
}

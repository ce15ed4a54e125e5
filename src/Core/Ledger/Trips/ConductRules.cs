using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Counts how companies keep their word, and how often they may claim an emergency.
/// </summary>
public static class ConductRules
{
    /// <summary>What a company did in the days that are kept, the present one included.</summary>
    public static Conduct Of(LedgerState state, CompanyId company)
    {
        ConductId today = ConductId.Of(company, state.Time);
        Conduct sum = new();
        for (int back = 0; back < LedgerLimits.ConductDays; back++)
        {
            sum = state.Of(Tables.Conducts).TryGetValue(
                today with { Day = today.Day - back }, out Conduct? day)
                ? sum.Plus(day)
                : sum;
        }

        return sum;
    }

    /// <summary>
    /// Emergencies that a company may still claim today: one for each hundred trips that it had
    /// confirmed the day before, and one in any case. Who claims them falsely lacks them when they
    /// are needed.
    /// </summary>
    public static long EmergenciesLeft(LedgerState state, CompanyId company) => Left(
        state.Of(Tables.Conducts).GetValueOrDefault, ConductId.Of(company, state.Time));

    /// <summary>The same while a block runs; it is claimed when there is one.</summary>
    internal static bool TryClaimEmergency(Working state, CompanyId home)
    {
        bool isLeft = Left(
            id => state.Of(Tables.Conducts).TryGet(id, out Conduct? day) ? day : null,
            ConductId.Of(home, state.Time)) > 0;
        if (isLeft)
        {
            Count(state, home, day => day with { Emergencies = day.Emergencies + 1 });
        }

        return isLeft;
    }

    /// <summary>A confirmed leg came to its end.</summary>
    internal static void CountEnd(Working state, Trip trip, Leg leg, LegState end)
    {
        switch (end)
        {
            case LegState.Fulfilled:
                Count(state, leg.Owner, day => day with { Served = day.Served + 1 });
                Count(state, trip.Home, day => day with { Used = day.Used + 1 });
                break;
            case LegState.Unused when leg.Faulted != true:
                Count(state, trip.Home, day => day with { Unused = day.Unused + 1 });
                break;
            case LegState.Broken:
                Count(state, leg.Owner, day => day with { Broken = day.Broken + 1 });
                break;
        }
    }

    internal static void Count(Working state, CompanyId company, Func<Conduct, Conduct> more)
    {
        if (!state.Edition.CountsConduct)
        {
            return;
        }

        WorkingTable<ConductId, Conduct> days = state.Of(Tables.Conducts);
        ConductId today = ConductId.Of(company, state.Time);
        if (!days.TryGet(today, out Conduct? day))
        {
            // Once a day and company, so that what is older goes with the first of a new one.
            foreach (ConductId old in days.Rows.Keys.Where(each => each.Company == company
                && each.Day <= today.Day - LedgerLimits.ConductDays).ToArray())
            {
                days.Remove(old);
            }

            day = new Conduct();
        }

        days.Put(today, more(day));
    }

    private static long Left(Func<ConductId, Conduct?> dayOf, ConductId today)
    {
        long trips = dayOf(today with { Day = today.Day - 1 })?.Trips ?? 0;
        return Math.Max(1, trips / LedgerLimits.TripsPerEmergency)
            - (dayOf(today)?.Emergencies ?? 0);
    }
}

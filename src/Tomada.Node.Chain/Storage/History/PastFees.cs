using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Finds the trips whose fees have left the ledger, and are only in the history.</summary>
internal static class PastFees
{
    /// <summary>Returns whether a fee of a time, or of a later one, can have left the ledger.
    /// </summary>
    public static bool MayExist(LedgerState state, Timestamp from) =>
        from.UnixMs + LedgerLimits.EndedStaysMs <= state.Time.UnixMs;

    /// <summary>Lists such trips with a fee of a CPO, for a leg that overlaps a time.</summary>
    public static IEnumerable<RetiredTrip> List(HistoryView history, CompanyId cpo, TimeWindow time)
    {
        return ListPeriods(history, time)
            .SelectMany(period => history.Read(db => ChargeRows.OfFees(db, cpo, period)))
            .Distinct()
            .SelectMany(source => history.Trips(source + 1, 1))
            .Where(place => !history.State.Trips.ContainsKey(place.Id))
            .Where(place => Archive.Find(history.State, place.Id).Count == 0)
            .Select(place => history.Trip(place.Id)).OfType<RetiredTrip>()
            .Where(past => past.Trip.Legs.Any(IsWanted));

        bool IsWanted(Leg leg) => leg.Owner == cpo && leg.Request.Window.Overlaps(time);
    }

    /// <summary>A fee is booked after its window and the grace period, which an outage extends.
    /// </summary>
    private static IEnumerable<int> ListPeriods(HistoryView history, TimeWindow time)
    {
        long lastMs = time.Until.UnixMs + history.State.Rules.SessionGraceMs
            + LedgerLimits.EndedStaysMs;
        for (int number = history.State.OpenPeriodNumber - 1; number > 0; number--)
        {
            if (history.Period(number) is not { Until: { } until } period)
            {
                continue;
            }

            if (until < time.From)
            {
                yield break;
            }

            if (period.From.UnixMs <= lastMs && MayExist(history.State, until))
            {
                yield return number;
            }
        }
    }
}

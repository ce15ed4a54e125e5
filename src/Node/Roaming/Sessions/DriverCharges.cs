using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Finds a driver's sessions and no-show fees in the records, without booking anything.
/// </summary>
internal static class DriverCharges
{
    /// <summary>Lists those that started in a range, with at most so many ad hoc ones.</summary>
    public static IEnumerable<CompanyCharge> List(
        SessionSources sources, string driver, Timestamp from, Timestamp until, int adHocMax)
    {
        // A charge can be a fee for another leg of the session's trip, before or after the session.
        long marginMs = Math.Max(sources.History.State.Rules.HorizonMs, Rules.Default.HorizonMs);
        long untilMs = Math.Min(until.UnixMs, long.MaxValue - marginMs) + marginMs;

        // The eMSP's records reach further back than a car's list of trips.
        IEnumerable<TripId> trips = sources.TripsOf(driver).Union(sources.Emsp!
            .Reserved(driver, from.UnixMs - marginMs, untilMs).Select(each => each.Leg.Trip));

        // A CPO records the time of plugging in, and the billed start can be later.
        Timestamp earliest = new(Math.Max(0, from.UnixMs - LedgerLimits.SessionMsMax));
        ChargeFinder finder = new(sources);
        return trips.Select(sources.History.Trip).OfType<RetiredTrip>().SelectMany(finder.Of)
            .Concat(sources.Emsp.List(new(driver, null, earliest, until, null, adHocMax))
                .Select(finder.Of))
            .Where(each => sources.Name(each).Driver == driver
                && each is { Type: not ChargeType.Penalty, Partner: null }
                && each.StartedAt >= from && each.StartedAt < until);
    }
}

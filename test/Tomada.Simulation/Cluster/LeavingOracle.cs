using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Cluster;

/// <summary>
/// Watches what leaves the ledger's state, by comparing whole states: only what ended long ago, all
/// that hangs on it and nothing else, and each row as it is said to have been.
/// </summary>
internal sealed class LeavingOracle(LedgerState founded, FaultTable faults)
{
    private LedgerState _before = founded;

    /// <summary>Judges the next block of the chain.</summary>
    public void Grew(AppliedBlock applied)
    {
        (LedgerState before, LedgerState after) = (_before, applied.After);
        _before = after;
        RetiredRows left = applied.Retired;
        RequireSame("trips", before.Trips, after.Trips, left.Trips.Select(each => each.Trip.Id));
        RequireSame(
            "sessions", before.Sessions, after.Sessions,
            left.Trips.SelectMany(each => each.Sessions).Select(each => each.Id));
        RequireSame(
            "CDRs", before.Cdrs, after.Cdrs,
            left.Trips.SelectMany(each => each.Cdrs).Select(each => each.Session));
        RequireSame(
            "broken legs", before.Of(Tables.BrokenLegs), after.Of(Tables.BrokenLegs),
            left.Trips.SelectMany(each => each.Broken).Select(each => each.Leg));
        RequireSame(
            "disputes", before.Of(Tables.Disputes), after.Of(Tables.Disputes),
            left.Trips.SelectMany(each => each.Disputes ?? []).Select(each => each.Session));
        RequireSame(
            "periods", before.Periods, after.Periods, left.Periods.Select(each => each.Number));
        foreach (RetiredTrip each in left.Trips)
        {
            faults.Met(ClusterFaults.TripLeft);
            Judge(each, after);
        }

        foreach (Period each in left.Periods)
        {
            Require(
                each.State == PeriodState.Final
                    && each.Payments.All(payment => !payment.IsOpen)
                    && IsLongAgo(each.Until!.Value, after)
                    && !after.Cdrs.Values.Any(cdr => cdr.NettedBy == each.Number),
                $"period {each.Number} left while somebody needs it");
            Require(
                each.Positions.GroupBy(position => position.Net.Currency)
                    .All(group => group.Sum(position => position.Net.Amount) == 0),
                "net positions sum to zero");
        }

        foreach (Digest tariff in after.Trips.Values.SelectMany(trip => trip.Legs)
            .Select(leg => leg.Request.Tariff).Concat(after.TariffHashes.Values))
        {
            Require(
                after.Tariffs.ContainsKey(tariff) || after.OcpiTariffs.ContainsKey(tariff),
                $"tariff {tariff} left while it is named");
        }
    }

    private static void Judge(RetiredTrip left, LedgerState after)
    {
        Trip trip = left.Trip;
        Require(
            !Duties.IsRunning(trip) && IsLongAgo(trip.DecideBy, after)
                && left.Sessions.Length == trip.Legs.Sum(leg => leg.Attempt)
                && left.Sessions.All(each => each.State == SessionState.Completed
                    && IsLongAgo(each.LastAt, after)),
            $"trip {trip.Id} left while it lived");
        Require(
            left.Cdrs.Length == left.Sessions.Count(each => each.LastAt > each.Start.At)
                && left.Cdrs.All(each => each.State is CdrState.Settled or CdrState.Credited)
                && (left.Disputes ?? []).All(each => !each.IsOpen && !each.AwaitsNetting)
                && left.Broken.All(each => !each.IsOpen),
            $"trip {trip.Id} left with money that nobody has netted");
        Require(
            !after.Holds.Keys.Any(leg => leg.Trip == trip.Id)
                && !after.Calendar.Values.Any(row => row.Any(each => each.Leg.Trip == trip.Id)),
            $"trip {trip.Id} left and still has time or money");
    }

    private static bool IsLongAgo(Timestamp at, LedgerState state) =>
        at.UnixMs + LedgerLimits.EndedStaysMs <= state.Time.UnixMs;

    private static void RequireSame<TKey, TValue>(
        string what,
        IReadOnlyDictionary<TKey, TValue> before,
        IReadOnlyDictionary<TKey, TValue> after,
        IEnumerable<TKey> said)
        where TKey : notnull
    {
        // What came into being and left in one block stands in neither state.
        HashSet<TKey> gone = [.. before.Keys.Where(key => !after.ContainsKey(key))];
        HashSet<TKey> told = [.. said];
        Require(
            gone.IsSubsetOf(told) && !told.Any(after.ContainsKey),
            $"{what} left the state that the block does not name, or the other way round");
    }

    private static void Require(bool condition, string violation)
    {
        if (!condition)
        {
            throw new ViolationException(violation);
        }
    }
}

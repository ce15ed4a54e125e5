using System.Collections.Concurrent;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Finds the trips whose fees have left the ledger. Thread-safe.</summary>
internal sealed class PastFees
{
    /// <summary>Trips whose windows stay in memory. At the limit, all are forgotten.</summary>
    private const int KnownMax = 200_000;

    // A backlog of late CDRs searches the same periods many times.
    private readonly ConcurrentDictionary<long, (TripId Id, TimeWindow[] Windows)> _known = [];

    /// <summary>Returns whether a fee of a time, or of a later one, can have left the ledger.
    /// </summary>
    public static bool MayExist(LedgerState state, Timestamp from) =>
        from.UnixMs + LedgerLimits.EndedStaysMs <= state.Time.UnixMs;

    /// <summary>Returns whether a gap in the history can hide such a fee of a CPO.</summary>
    public static bool MayBeMissing(
        HistoryView history, ChainStore? chain, CompanyId cpo, Timestamp from)
    {
        // A fee is found through the proposal of its trip, which can be a horizon older.
        long proposedMs = from.UnixMs - history.State.Rules.HorizonMs;
        return MayExist(history.State, from)
            && (history.Holes(HistoryPart.Charges).Count > 0
                || HasGapSince(HistoryPart.Retired, from.UnixMs + LedgerLimits.EndedStaysMs)
                || HasGapSince(HistoryPart.Entries, proposedMs));

        bool HasGapSince(HistoryPart part, long ms) =>
            history.Holes(part, cpo).Exists(gap => MayEndAfter(chain, gap, ms));
    }

    /// <summary>Returns whether a gap can have a block of a time, or a later one.</summary>
    public static bool MayEndAfter(ChainStore? chain, MissingBlocks gap, long ms)
    {
        try
        {
            return chain?.ReadBlocks(gap.To, 1) is not [var next]
                || BlockView.Of(next).Seal.Time.UnixMs >= ms;
        }
        catch (StoreCorruptException)
        {
            // The block is now queued for repair.
            return true;
        }
    }

    public static bool HasLeft(LedgerState state, TripId id) =>
        !state.Trips.ContainsKey(id) && Archive.Find(state, id).Count == 0;

    /// <summary>Lists such trips with a fee of a CPO, and a leg that overlaps a time.</summary>
    public IEnumerable<RetiredTrip> List(HistoryView history, CompanyId cpo, TimeWindow time) =>
        ListPeriods(history, time)
            .SelectMany(period => history.Read(db => ChargeRows.OfFees(db, cpo, period)))
            .Distinct()
            .Select(source => Find(history, source))
            .Where(each => each?.Windows.Any(window => window.Overlaps(time)) == true)
            .Select(each => history.Trip(each!.Value.Id)).OfType<RetiredTrip>();

    /// <summary>Returns null if the ledger still has the trip, or the history lacks it.</summary>
    private (TripId Id, TimeWindow[] Windows)? Find(HistoryView history, long source)
    {
        if (_known.TryGetValue(source, out (TripId, TimeWindow[]) known))
        {
            return known;
        }

        if (history.Trips(source + 1, 1) is not [var place] || place.Index != source)
        {
            return null;
        }

        if (!HasLeft(history.State, place.Id) || history.Trip(place.Id) is not { } past)
        {
            return null;
        }

        if (_known.Count >= KnownMax)
        {
            _known.Clear();
        }

        return _known[source] = (place.Id, [.. past.Trip.Legs.Select(leg => leg.Request.Window)]);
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

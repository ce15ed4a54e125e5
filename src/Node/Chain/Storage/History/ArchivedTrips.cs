using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Finds archived trips by their time, without reading the whole archive.</summary>
internal static class ArchivedTrips
{
    private const int PageSize = 1_000;

    /// <summary>Lists those that were proposed between two times, newest first.</summary>
    public static IEnumerable<Trip> ProposedBetween(
        HistoryView history, ChainStore chain, Timestamp after, Timestamp before)
    {
        long below = history.State.Of(Tables.Archive).IsEmpty
            ? 0
            : FindEntryFrom(history.State, chain, before);
        while (history.Trips(below, PageSize) is [.., var last] page)
        {
            foreach (Trip trip in page.Select(each => history.Trip(each.Id)?.Trip).OfType<Trip>())
            {
                if (trip.ProposedAt <= after)
                {
                    yield break;
                }

                if (trip.ProposedAt < before && Archive.Find(history.State, trip.Id).Count > 0)
                {
                    yield return trip;
                }
            }

            below = last.Index;
        }
    }

    /// <summary>Returns a log index from which on no entry is earlier than a time.</summary>
    private static long FindEntryFrom(LedgerState state, ChainStore chain, Timestamp time)
    {
        long index = state.Size;
        for ((long low, long high) = (1, state.Height); low <= high;)
        {
            long middle = (low + high) / 2;
            if (chain.ReadBlock(middle) is { } block && BlockView.Of(block).Seal is var seal
                && seal.Time >= time)
            {
                (index, high) = (seal.FirstIndex, middle - 1);
            }
            else
            {
                low = middle + 1;
            }
        }

        return index;
    }
}

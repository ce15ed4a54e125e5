using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Privacy;

/// <summary>The part of the log that ends with a block.</summary>
/// <param name="Height">The height of that block, or 0.</param>
/// <param name="Size">The number of entries.</param>
/// <param name="Tip">The digest of that block.</param>
internal sealed record LogPrefix(long Height, long Size, Digest Tip)
{
    public static LogPrefix Of(LedgerState state) => new(state.Height, state.Size, state.Tip);

    public static LogPrefix Before(Seal seal) =>
        new(seal.Height - 1, seal.FirstIndex, seal.Previous);
}

/// <summary>
/// Decides which trips are still withheld from readers without a token, and how much of the log
/// precedes the oldest of them. Thread-safe.
/// </summary>
internal sealed class AuditDelay(
    LedgerClient ledger, PublicHistory history, HistoryIndex index, LongReads reads)
{
    private const int TripsPerStep = 64;
    private const long AgeValidMs = 3_600_000;

    private volatile LogPrefix _released = new(0, 0, ledger.State.Network);
    private volatile Age? _age;

    // Only the steps use these, and they run one at a time.
    private long _checkedSize;
    private Age? _searched;

    /// <summary>A prefix that is known to have no withheld trip. It only grows.</summary>
    public LogPrefix Released => _released;

    /// <summary>A trip that ended before this time is public.</summary>
    private long CutoffMs =>
        ledger.Now().UnixMs - (long)ReaderLimits.TripDelay.TotalMilliseconds;

    /// <summary>Returns whether a block is too old to mention a withheld trip.</summary>
    public bool IsReleased(Seal block) =>
        block.Height <= _released.Height || block.Time.UnixMs < FindAge().BeforeMs;

    /// <summary>Returns false for an ID that is not a trip's.</summary>
    public bool Withholds(TripId id)
    {
        HistoryView view = new(ledger.State, index);
        return !view.State.Of(Tables.Reports).ContainsKey(new SessionId(new LegId(id, 1), 1))
            && (EndOf(view, id) is { } end
                ? end.UnixMs > CutoffMs
                : view.Archive.ListVersions(view.State, id) is null);
    }

    /// <summary>Returns the longest prefix of the log that has no withheld trip.</summary>
    /// <exception cref="ApiProblemException">It takes longer. The next call continues.</exception>
    public async Task<LogPrefix> AdvanceAsync(CancellationToken stop)
    {
        HistoryView view = await history.CurrentAsync(stop);
        using TimeLimit limit = new(PublicApiLimits.HistoryWait, ledger.Wall, stop);
        while (await reads.RunAsync(() => Step(view), stop))
        {
            if (limit.Token.IsCancellationRequested)
            {
                throw ApiProblem.Busy(
                    "The node is still checking which trips have ended. Retry later.");
            }
        }

        return _released;
    }

    /// <summary>Finds a time that precedes the proposal of every withheld trip.</summary>
    private Age FindAge()
    {
        (LedgerState state, long cutoffMs) = (ledger.State, CutoffMs);
        return _age is { } known && cutoffMs < known.CutoffMs + AgeValidMs
            ? known
            : _age = new Age(
                cutoffMs,
                Math.Min(
                    TripEnd.FirstProposedMs(state, cutoffMs), cutoffMs - TripEnd.LongestMs(state)));
    }

    private Timestamp? EndOf(HistoryView view, TripId id) => view.Trip(id) is { } whole
        ? TripEnd.Of(whole.Trip, whole.Sessions)
        : history.Transaction(new TransactionId(id.Digest)) is var (block, entry)
            && entry.Transaction!.Content.Body is ProposeTrip proposal
            ? TripEnd.Of(proposal, block.Seal.Time, view.State)
            : null;

    /// <summary>Checks the next trips in log order, and returns whether more are left.</summary>
    private bool Step(HistoryView view)
    {
        SkipOldBlocks(view.State);
        if (_released.Height >= view.State.Height
            || index.Hole(HistoryPart.Entries, view.State.Height, _released.Height + 1) is not null)
        {
            // A gap in the index can hide a trip.
            return false;
        }

        List<TripPlace> trips = view.Read(connection => HistoryRows.ReadTripsFrom(
            connection, Math.Max(_checkedSize, _released.Size), view.State.Size, TripsPerStep));
        foreach (TripPlace trip in trips)
        {
            // Nothing is left of a rejected proposal once its block is pruned.
            bool isKept = trip.Index >= history.KeptIndex;
            if (EndOf(view, trip.Id) is { } end
                ? end.UnixMs > CutoffMs
                : isKept || Withholds(trip.Id))
            {
                if (isKept)
                {
                    Release(LogPrefix.Before(history.BlockOfEntry(trip.Index)!.Seal));
                }

                return false;
            }

            _checkedSize = trip.Index + 1;
        }

        if (trips.Count < TripsPerStep)
        {
            Release(LogPrefix.Of(view.State));
        }

        return trips.Count == TripsPerStep;
    }

    /// <summary>Spares a start the older trips, and passes gaps once they are old enough.</summary>
    private void SkipOldBlocks(LedgerState state)
    {
        if (FindAge() is var age && age == _searched)
        {
            return;
        }

        _searched = age;
        (long low, long high) = (Math.Max(_released.Height + 1, history.KeptHeight), state.Height);
        while (low <= high)
        {
            long middle = low + ((high - low) / 2);
            if (history.FindBlock(middle) is { } block && IsReleased(block.Seal))
            {
                Release(new(middle, block.Entries[^1].Index + 1, block.Digest));
                low = middle + 1;
            }
            else
            {
                high = middle - 1;
            }
        }
    }

    private void Release(LogPrefix prefix) =>
        _released = prefix.Height > _released.Height ? prefix : _released;

    private sealed record Age(long CutoffMs, long BeforeMs);
}

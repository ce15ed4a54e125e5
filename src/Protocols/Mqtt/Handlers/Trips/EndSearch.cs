using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Devices;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// Reads in the blocks how trips ended that left the ledger's state while nobody here looked: the
/// node was away, or took up a snapshot. Beside the desks; one search at a time.
/// </summary>
internal sealed class EndSearch(
    NodeStore blocks, Func<HandlerInput, CancellationToken, ValueTask> tell)
{
    private volatile bool _runs;

    /// <summary>Whether no search runs, and its result has been taken. Thread-safe.</summary>
    public bool IsIdle => !_runs;

    /// <summary>
    /// Looks for the ends of trips; results arrive as <see cref="HandlerInput.EndsFound"/>. While
    /// one search runs no other begins.
    /// </summary>
    public void Begin(IReadOnlyList<KeptReservation> lost, CancellationToken stop)
    {
        if (lost.Count > 0 && !_runs)
        {
            _runs = true;
            _ = RunAsync(lost, stop);
        }
    }

    /// <summary>The desks took what was found.</summary>
    public void End() => _runs = false;

    private async Task RunAsync(IReadOnlyList<KeptReservation> lost, CancellationToken stop)
    {
        try
        {
            ImmutableArray<ReservationBody> ends =
                await Task.Run(() => Find(lost, stop), stop).ConfigureAwait(false);
            await tell(new HandlerInput.EndsFound(ends), stop).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The node is stopping; they are looked for again at its next start.
        }
        catch (Exception defect)
        {
            await tell(new HandlerInput.Failed(defect), stop).ConfigureAwait(false);
        }
    }

    private ImmutableArray<ReservationBody> Find(
        IReadOnlyList<KeptReservation> lost, CancellationToken stop)
    {
        SortedDictionary<TripId, TripFold> open = [];
        long height = long.MaxValue;
        foreach (KeptReservation kept in lost)
        {
            TripId trip = kept.Trip!.Value;
            if (blocks.Chain.FindTransaction(new TransactionId(trip.Digest)) is { } place)
            {
                open[trip] = new TripFold(trip, ReservationMaking.DecodeCodes(kept.Legs).Length);
                height = Math.Min(height, place.Height);
            }
        }

        List<ReservationBody> found = [];
        while (open.Count > 0)
        {
            stop.ThrowIfCancellationRequested();
            IReadOnlyList<StoredBlock> read =
                blocks.Chain.ReadBlocks(height, ChainStore.BlocksPerReadMax);
            foreach (StoredBlock block in read.TakeWhile(each => each.Height == height))
            {
                Take(block, open, found);
                height++;
            }

            // The tip, or blocks that are still to be filled in below a snapshot.
            if (read.Count == 0 || read[^1].Height != height - 1)
            {
                break;
            }
        }

        return [.. found];
    }

    private static void Take(
        StoredBlock block, SortedDictionary<TripId, TripFold> open, List<ReservationBody> found)
    {
        foreach (Effect effect in EffectsOf(block))
        {
            if (TripFold.TripOf(effect) is { } trip && open.TryGetValue(trip, out TripFold? fold))
            {
                fold.On(effect);
                if (fold.HasEnded)
                {
                    open.Remove(trip);
                    found.Add(fold.Body);
                }
            }
        }
    }

    private static IEnumerable<Effect> EffectsOf(StoredBlock block) =>
        block.Decode().Entries
            .SelectMany(bytes => Entry.EffectsOf(Entry.Codec.Decode(bytes)));
}

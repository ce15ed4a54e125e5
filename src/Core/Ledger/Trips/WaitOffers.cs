using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Free time of an EVSE that some waiting trips have not been offered yet.</summary>
/// <param name="Window">The time that became free.</param>
/// <param name="Next">The first place that has not had its turn.</param>
/// <param name="Later">Time that became free meanwhile. It is offered to the whole list
/// afterwards; starting again each time would let a member keep the last places from their turn.
/// </param>
public sealed record PendingOffer(TimeWindow Window, WaitPlace Next, TimeWindow? Later = null)
{
    public static Codec<PendingOffer> Codec { get; } = RecordCodec<PendingOffer>.Versioned(1)
        .Field(1, "window", x => x.Window, TimeWindow.Codec)
        .Field(2, "next", x => x.Next, WaitPlace.Codec)
        .OptionalValue(3, "later", x => x.Later, TimeWindow.Codec);
}

/// <summary>
/// Offers free time to the waiting list within a limit of steps. An offer that is not finished
/// becomes a deadline, so it continues in a later block and takes turns with other timer work.
/// </summary>
internal static class WaitOffers
{
    /// <summary>Offers the time that became free since the last call.</summary>
    public static void Run(Working state, BlockParts parts)
    {
        WorkingTable<EvseId, TimeWindow> offers = state.Of(Tables.FreeForWaiting);
        ImmutableSortedDictionary<EvseId, TimeWindow> free = offers.Rows;
        if (free.IsEmpty)
        {
            return;
        }

        SortedSet<(WaitPlace Place, EvseId Evse)> turns = [];
        foreach (EvseId evse in free.Keys)
        {
            offers.Remove(evse);
            if (WaitingList.At(state, evse) is [var first, ..])
            {
                turns.Add((first, evse));
            }
        }

        Serve(state, parts, free, turns);
    }

    /// <summary>Continues an offer that an earlier block did not finish.</summary>
    public static void Resume(Working state, BlockParts parts, EvseId evse)
    {
        PendingOffer offer = state.Of(Tables.PendingOffers).Get(evse);
        state.Of(Tables.PendingOffers).Remove(evse);
        Serve(
            state,
            parts,
            ImmutableSortedDictionary<EvseId, TimeWindow>.Empty.Add(evse, offer.Window),
            [(offer.Next, evse)]);
        if (offer.Later is { } later && WaitingList.At(state, evse) is [var first, ..])
        {
            Postpone(state, evse, new PendingOffer(later, first));
        }
    }

    /// <summary>Goes through the lists of all offered EVSEs together, in the order of places.
    /// </summary>
    private static void Serve(
        Working state,
        BlockParts parts,
        ImmutableSortedDictionary<EvseId, TimeWindow> free,
        SortedSet<(WaitPlace Place, EvseId Evse)> turns)
    {
        // It stays out of the steps that are reserved for each member's transactions.
        long end = Math.Min(
            state.Work.Steps + LedgerLimits.TimerStepMax, LedgerLimits.SharedStepsMax);
        WaitPlace? tried = null;
        while (turns.Count > 0 && state.Work.Steps < end && !parts.IsFull(TimerKind.WaitingTrip))
        {
            (WaitPlace place, EvseId evse) = turns.Min;
            turns.Remove((place, evse));
            state.Work.Add(WorkMeter.LegSteps);
            if (!CalendarRules.HasGap(state, evse, free[evse]))
            {
                continue;
            }

            if (place != tried && state.Trips.TryGet(place.Trip, out Trip? trip)
                && trip.State == TripState.Waiting)
            {
                Offer(state, parts, trip, free);
            }

            tried = place;
            if (After(WaitingList.At(state, evse), place) is { } next)
            {
                turns.Add((next, evse));
            }
        }

        foreach ((WaitPlace place, EvseId evse) in turns)
        {
            Postpone(state, evse, new PendingOffer(free[evse], place));
        }
    }

    private static void Offer(
        Working state, BlockParts parts, Trip trip,
        ImmutableSortedDictionary<EvseId, TimeWindow> free)
    {
        if (!parts.Begin(state, new TimerWork(TimerKind.WaitingTrip, trip.Id.ToString())))
        {
            return;
        }

        if (WaitServing.TryServe(state, trip, free))
        {
            parts.Entries.Add(new RuleEntry(state.TakeEffects()));
        }

        parts.End();
    }

    private static WaitPlace? After(ImmutableArray<WaitPlace> places, WaitPlace place)
    {
        int found = places.BinarySearch(place);
        int next = found >= 0 ? found + 1 : ~found;
        return next < places.Length ? places[next] : null;
    }

    private static void Postpone(Working state, EvseId evse, PendingOffer offer)
    {
        WorkingTable<EvseId, PendingOffer> pending = state.Of(Tables.PendingOffers);
        if (pending.TryGet(evse, out PendingOffer? older))
        {
            TimeWindow later = WaitingList.Spanning(older.Later ?? offer.Window, offer.Window);
            pending.Put(evse, older with { Later = later });
            return;
        }

        pending.Put(evse, offer);
        Deadlines.Set(state, DeadlineKind.WaitingOffer, evse.ToString(), state.Time);
    }
}

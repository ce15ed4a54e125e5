using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Offers what became free to the waiting list, before the next transaction of the block can ask
/// for it.
/// </summary>
internal sealed class WaitServing(Working state, BlockParts parts)
{
    private int _served;

    /// <summary>
    /// Holds each trip that is whole now, in the order of their places. What the limit leaves is
    /// offered by the next block.
    /// </summary>
    public void Run()
    {
        if (state.Edition.BoundsWork)
        {
            WaitOffers.Run(state, parts);
            return;
        }

        WorkingTable<EvseId, TimeWindow> offers = state.Of(Tables.FreeForWaiting);
        while (!offers.Rows.IsEmpty)
        {
            ImmutableSortedDictionary<EvseId, TimeWindow> free = offers.Rows;
            foreach (WaitPlace place in free.Keys
                .SelectMany(evse => WaitingList.At(state, evse)).Distinct().Order().ToArray())
            {
                if (_served == LedgerLimits.ServedMax)
                {
                    return;
                }

                // Somebody before it may have taken all that there was.
                if (!free.Any(each => CalendarRules.HasGap(state, each.Key, each.Value)))
                {
                    break;
                }

                if (TryServe(state, state.Trips.Get(place.Trip), free))
                {
                    parts.Entries.Add(new RuleEntry(state.TakeEffects()));
                    _served++;
                }
            }

            // Holds that had expired may have gone out of somebody's way, and freed more.
            foreach ((EvseId evse, TimeWindow offered) in free)
            {
                if (offers.TryGet(evse, out TimeWindow now) && now == offered)
                {
                    offers.Remove(evse);
                }
            }
        }
    }

    /// <summary>Holds the trip's first choice that uses free time and can be booked.</summary>
    public static bool TryServe(
        Working state, Trip trip, ImmutableSortedDictionary<EvseId, TimeWindow> free)
    {
        // The deadline counts, not the sweep.
        if (trip.Waiting!.SnoozedUntil is not null || trip.DecideBy <= state.Time
            || !state.Members.Contains(trip.Home))
        {
            return false;
        }

        state.Work.BeginUnit();
        int before = state.Writes;
        int choice = -1;
        foreach (ImmutableArray<LegRequest> legs in WaitingList.Choices(trip))
        {
            choice++;
            state.Work.Add(legs.Length);
            if (!legs.Any(leg => free.TryGetValue(leg.Evse, out TimeWindow offered)
                && leg.Window.Overlaps(offered)))
            {
                continue;
            }

            // The calendar is far cheaper to ask than opening hours and prices.
            if (state.Edition.BoundsWork
                && legs.Any(leg => CalendarRules.IsTaken(state, leg.Evse, leg.Window)))
            {
                continue;
            }

            if (TripProposals.Book(state, trip.Id, trip.Home, legs) is null)
            {
                state.Emit(new TripServed(trip.Id, choice));
                TripProposals.Hold(
                    state,
                    WaitRules.Leave(state, trip) with
                    {
                        State = TripState.Held,
                        Legs = TripProposals.Held(legs),
                    },
                    trip.Waiting.DecideWithinMs);
                return true;
            }

            state.RollBackTo(before);
        }

        return false;
    }
}

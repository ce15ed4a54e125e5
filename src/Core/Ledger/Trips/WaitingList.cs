using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Who waits for which EVSE, and which of them have free time that nobody was offered yet.
/// </summary>
internal static class WaitingList
{
    /// <summary>Places of a list that are copied in one step of work.</summary>
    private const int PlacesPerStep = 8;

    /// <summary>An EVSE's row: its trips by their places.</summary>
    public static Codec<ImmutableArray<WaitPlace>> RowCodec { get; } =
        RecordCodec<Row>.Versioned(1)
            .Field(1, "places", x => x.Places, Codecs.List(
                WaitPlace.Codec, 1, LedgerLimits.MembersMax * LedgerLimits.WaitingPerCompanyMax))
            .Convert(row => row.Places, places => new Row(places));

    /// <summary>The EVSEs that would do for a trip, each once.</summary>
    public static IEnumerable<EvseId> EvsesOf(Trip trip) => Choices(trip)
        .SelectMany(legs => legs.Select(leg => leg.Evse)).Distinct();

    /// <summary>What a waiting trip could get: its legs, then the others.</summary>
    public static IEnumerable<ImmutableArray<LegRequest>> Choices(Trip trip) =>
        trip.Waiting!.Others.Prepend([.. trip.Legs.Select(leg => leg.Request)]);

    public static void Join(Working state, Trip trip)
    {
        foreach (EvseId evse in EvsesOf(trip))
        {
            ImmutableArray<WaitPlace> row = At(state, evse);
            WaitPlace place = trip.Waiting!.Place;
            state.Of(Tables.WaitingAt).Put(evse, row.Insert(~row.BinarySearch(place), place));
        }
    }

    public static void Leave(Working state, Trip trip)
    {
        foreach (EvseId evse in EvsesOf(trip))
        {
            ImmutableArray<WaitPlace> left = At(state, evse).Remove(trip.Waiting!.Place);
            state.Work.Add(WorkMeter.LegSteps + (left.Length / PlacesPerStep));
            if (left.IsEmpty)
            {
                state.Of(Tables.WaitingAt).Remove(evse);
                state.Of(Tables.FreeForWaiting).Remove(evse);
            }
            else
            {
                state.Of(Tables.WaitingAt).Put(evse, left);
            }
        }
    }

    /// <summary>An EVSE's waiting trips, who is next first.</summary>
    public static ImmutableArray<WaitPlace> At(Working state, EvseId evse) =>
        state.Of(Tables.WaitingAt).TryGet(evse, out ImmutableArray<WaitPlace> row) ? row : [];

    /// <summary>
    /// The EVSE has time that it did not have before; nothing happens where nobody waits.
    /// </summary>
    public static void Offer(Working state, EvseId evse, TimeWindow free)
    {
        if (state.Of(Tables.WaitingAt).Contains(evse))
        {
            WorkingTable<EvseId, TimeWindow> offers = state.Of(Tables.FreeForWaiting);
            offers.Put(evse, offers.TryGet(evse, out TimeWindow before)
                ? Spanning(before, free)
                : free);
        }
    }

    public static TimeWindow Spanning(TimeWindow one, TimeWindow other) => new(
        one.From < other.From ? one.From : other.From,
        one.Until > other.Until ? one.Until : other.Until);

    /// <summary>The same for all of its time, as when its owner offers it again.</summary>
    public static void OfferAll(Working state, EvseId evse) => Offer(
        state,
        evse,
        new TimeWindow(
            state.Time, new Timestamp(state.Time.UnixMs + state.Rules.HorizonMs + 1)));

    private sealed record Row(ImmutableArray<WaitPlace> Places);
}

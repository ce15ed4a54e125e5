using System.Collections.Immutable;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What holds between trips, calendars, holds and deadlines.</summary>
internal static class TripInvariants
{
    private delegate bool Find<TKey, TValue>(TKey key, [MaybeNullWhen(false)] out TValue value);

    public static void Check(LedgerState state)
    {
        Rows rows = new(
            state.Trips.TryGetValue,
            state.Calendar.TryGetValue,
            state.Holds.TryGetValue,
            state.Of(Tables.DeadlineTimes).TryGetValue,
            state.Of(Tables.BrokenLegs).TryGetValue);
        foreach (Trip trip in state.Trips.Values)
        {
            CheckTrip(rows, trip);
        }

        foreach ((EvseId evse, ImmutableArray<Booking> row) in state.Calendar)
        {
            CheckCalendar(rows, evse, row, before: []);
        }

        foreach (Hold hold in state.Holds.Values)
        {
            Invariant.Require(
                IsPending(rows, hold.Leg),
                $"I4 hold of {hold.Leg} belongs to a leg that has not ended");
        }
    }

    public static void CheckChanged(Working state)
    {
        // Most rows that are looked for were just written, and are found without a search.
        Rows rows = new(
            state.Trips.TryGet,
            state.Calendar.TryGet,
            state.Holds.TryGet,
            state.Of(Tables.DeadlineTimes).TryGet,
            state.Of(Tables.BrokenLegs).TryGet);
        foreach (RowChange<TripId, Trip> row in state.Trips.Changes)
        {
            if (row.Now is { } trip)
            {
                CheckTrip(rows, trip);
            }
            else if (row.Before is { } gone)
            {
                Invariant.Require(
                    !gone.Legs.Any(IsPending),
                    $"I10 trip {gone.Id} stays until its legs have ended");
            }
        }

        foreach (RowChange<EvseId, ImmutableArray<Booking>> row in state.Calendar.Changes)
        {
            if (row.IsNow)
            {
                CheckCalendar(rows, row.Key, row.Now, row.Was ? row.Before : []);
            }
        }
    }

    private static void CheckTrip(Rows rows, Trip trip)
    {
        foreach (Leg leg in trip.Legs)
        {
            Invariant.Require(
                MayStand(trip.State, leg.State),
                $"I10 legs of {trip.State} trip {trip.Id} stand all or none");
        }

        bool waits = rows.Deadlines(
            new DeadlineSubject(DeadlineKind.TripDecision, trip.Id.ToString()),
            out Timestamp decideBy);
        Invariant.Require(
            trip.State is TripState.Held or TripState.Waiting
                ? waits && decideBy == trip.DecideBy
                : !waits,
            $"I4 trip {trip.Id} has a deadline while it is undecided");
        Invariant.Require(
            trip.Waiting is not null == (trip.State == TripState.Waiting),
            $"I4 trip {trip.Id} has a place while it waits");
        foreach (Leg leg in trip.Legs)
        {
            CheckLeg(rows, trip, leg);
        }
    }

    private static void CheckLeg(Rows rows, Trip trip, Leg leg)
    {
        LegId id = TripRules.IdOf(trip, leg);
        bool booked = rows.Calendar(leg.Request.Evse, out ImmutableArray<Booking> row)
            && Has(row, id, leg.Request.Window);
        Invariant.Require(booked == IsPending(leg), $"I10 leg {id} has its window until it ends");
        Invariant.Require(
            rows.Holds(id, out Hold? hold)
                ? IsPending(leg) && hold.Home == trip.Home && hold.Amount == leg.Request.PriceCap
                : !IsPending(leg),
            $"I3 leg {id} has its hold until it ends");
        Invariant.Require(
            rows.Deadlines(new DeadlineSubject(DeadlineKind.LegUnused, id.ToString()), out _)
                == (leg.State == LegState.Confirmed),
            $"I10 leg {id} lapses only while it is confirmed");
        Invariant.Require(
            leg.State == LegState.Unused
                || rows.Broken(id, out _) == (leg.State == LegState.Broken),
            $"I10 a broken leg of trip {trip.Id} has its record, and no other leg but unused ones");
    }

    private static bool Has(ImmutableArray<Booking> row, LegId leg, TimeWindow window)
    {
        // By halving, as the rules do: the calendar's own check finds one that is out of order.
        int at = CalendarRules.FirstEndingAfter(row, window.From);
        return at < row.Length && row[at].Window == window && row[at].Leg == leg;
    }

    // A booking that was there before is checked with its trip, when that changes.
    private static void CheckCalendar(
        Rows rows, EvseId evse, ImmutableArray<Booking> row, ImmutableArray<Booking> before)
    {
        int old = 0;
        for (int i = 0; i < row.Length; i++)
        {
            Invariant.Require(
                i == 0 || row[i - 1].Window.Until <= row[i].Window.From,
                $"windows of {evse} never overlap");
            while (old < before.Length && before[old].Window.From < row[i].Window.From)
            {
                old++;
            }

            Invariant.Require(
                (old < before.Length && ReferenceEquals(before[old], row[i]))
                    || IsPending(rows, row[i].Leg),
                $"I10 a booking of {evse} belongs to a leg that has not ended");
        }
    }

    private static bool IsPending(Rows rows, LegId leg) =>
        rows.Trips(leg.Trip, out Trip? trip) && IsPending(trip.Legs[leg.Number - 1]);

    private static bool IsPending(Leg leg) =>
        leg.State is LegState.Held or LegState.Accepted or LegState.Confirmed or LegState.Charging;

    private static bool MayStand(TripState trip, LegState leg) => trip switch
    {
        TripState.Waiting => leg == LegState.Waiting,
        TripState.Held => leg is LegState.Held or LegState.Accepted,
        TripState.Confirmed => leg is LegState.Confirmed or LegState.Charging
            || TripRules.HasEnded(leg),
        TripState.Refused or TripState.Expired => leg == LegState.Released,
        TripState.Completed => leg == LegState.Fulfilled,
        TripState.Partial => TripRules.HasEnded(leg),
        TripState.Canceled => leg == LegState.Released || TripRules.IsTakenBack(leg),
        _ => throw new UnreachableException(trip.ToString()),
    };

    private sealed record Rows(
        Find<TripId, Trip> Trips,
        Find<EvseId, ImmutableArray<Booking>> Calendar,
        Find<LegId, Hold> Holds,
        Find<DeadlineSubject, Timestamp> Deadlines,
        Find<LegId, BrokenLeg> Broken);
}

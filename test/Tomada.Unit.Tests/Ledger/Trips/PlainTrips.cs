namespace Tomada.Ledger.Tests.Trips;

/// <summary>
/// What should become of trips, said as plainly as it can be: one list that is searched from the
/// beginning each time. There is no calendar, no index, no table of deadlines and no undoing.
/// Each deed answers whether it is allowed, and changes nothing when it is not.
/// </summary>
internal sealed class PlainTrips(long leadMs, long graceMs, long gridMs, long capCents)
{
    /// <summary>A broken leg costs a fifth of its price cap.</summary>
    private const int PenaltyPart = 5;

    // Every leg is proposed for 20 kWh at 2.00, and extensions do not raise the penalty.
    private const long PriceCents = 4_000;

    private const long NoShowMs = 15 * 60_000;

    private readonly HashSet<string> _emergencies = [];
    private int _places;

    private enum Obstacle
    {
        None,
        Taken,
        NotToBeHad,
    }

    public List<PlainTrip> All { get; } = [];

    /// <summary>EVSEs that their owners do not offer.</summary>
    public HashSet<string> Closed { get; } = [];

    public long Now { get; private set; }

    /// <summary>A block begins: all that was due until now has happened.</summary>
    public void Begin(long now)
    {
        Now = now;
        foreach (PlainTrip trip in All)
        {
            if (trip.State is TripState.Held or TripState.Waiting && trip.DecideBy <= now)
            {
                Release(trip, TripState.Expired);
            }

            foreach (PlainLeg leg in trip.Legs.Where(leg => leg.Until + graceMs <= now))
            {
                End(trip, leg, LegState.Confirmed, LegState.Unused);
                End(trip, leg, LegState.Charging, LegState.Fulfilled);
            }
        }

        Serve();
    }

    public bool Ask(PlainTrip trip)
    {
        if ((trip.Replaces is { } old && !MayReplace(trip, old))
            || (trip.Priority == PriorityClass.Emergency && _emergencies.Contains(trip.Home)))
        {
            return false;
        }

        if (!Hold(trip))
        {
            long last = trip.Choices.Max(legs => legs[0].From);
            trip.DecideBy = Math.Min(trip.WaitsUntil, last);
            if (trip.DecideBy <= Now
                || !trip.Choices.Any(legs => ObstacleOf(legs) == Obstacle.Taken))
            {
                return false;
            }

            trip.State = TripState.Waiting;
            trip.Place = _places++;
            trip.Legs = trip.Choices[0];
            Mark(trip, LegState.Waiting);
        }

        if (trip.Priority == PriorityClass.Emergency)
        {
            // All happens on one day, on which a company has one.
            _emergencies.Add(trip.Home);
        }

        All.Add(trip);
        return Done();
    }

    public bool Answer(PlainTrip trip, int number, string sender, bool accepts)
    {
        PlainLeg leg = trip.Legs[number - 1];
        if (leg.Owner != sender || leg.State != LegState.Held)
        {
            return false;
        }

        leg.State = LegState.Accepted;
        if (!accepts)
        {
            Release(trip, TripState.Refused);
        }
        else if (trip.Legs.All(each => each.State == LegState.Accepted))
        {
            trip.State = TripState.Confirmed;
            Mark(trip, LegState.Confirmed);
            if (trip.Replaces is { } old)
            {
                Array.ForEach(
                    Replaceable(old, trip.ReplacedLeg), each => each.ReplacedBy = trip.Name);
                GiveUp(old, trip.ReplacedLeg);
                TakeBack(old, trip.ReplacedLeg, LegState.Replaced);
            }
        }

        return Done();
    }

    public bool Cancel(PlainTrip trip, int leg, string sender)
    {
        bool isUndecided = trip.State is TripState.Held or TripState.Waiting;
        if (trip.Home != sender || leg > trip.Legs.Length || (isUndecided && leg > 0))
        {
            return false;
        }

        if (isUndecided)
        {
            Release(trip, TripState.Canceled);
            return Done();
        }

        bool isLate = GiveUp(trip, leg);
        return (TakeBack(trip, leg, LegState.Canceled) || isLate) && Done();
    }

    /// <summary>The owner lets nobody in for a leg that was given up, or whose driver is late.
    /// </summary>
    public bool Free(PlainTrip trip, int number, string sender)
    {
        PlainLeg leg = trip.Legs[number - 1];
        bool isLate = Now >= Math.Max(leg.From, trip.DecideBy) + NoShowMs;
        if (leg.Owner != sender || !(leg.IsGivenUp || isLate)
            || !End(trip, leg, LegState.Confirmed, LegState.Unused))
        {
            return false;
        }

        leg.IsGivenUp = true;
        return Done();
    }

    public bool Extend(PlainTrip trip, int number, string sender, long until)
    {
        PlainLeg leg = trip.Legs[number - 1];
        bool isHis = trip.Home == sender && Now < leg.Until && (leg.State == LegState.Charging
            || (leg.State == LegState.Confirmed && !leg.IsGivenUp));
        if (!isHis || until <= leg.Until || Closed.Contains(leg.Evse)
            || trip.Legs.Skip(number).Any(next => next.Takes && next.From < until)
            || All.SelectMany(each => each.Legs).Any(other => other != leg && other.Takes
                && other.Evse == leg.Evse && other.From >= leg.Until && other.From < until))
        {
            return false;
        }

        leg.Until = until;
        return Done();
    }

    public bool Snooze(PlainTrip trip, long until, string sender)
    {
        if (trip.Home != sender || trip.State != TripState.Waiting || trip.DecideBy <= until)
        {
            return false;
        }

        trip.SnoozesUntil = until;
        return Done();
    }

    public bool Break(PlainTrip trip, int number, string sender)
    {
        PlainLeg leg = trip.Legs[number - 1];
        if (leg.Owner != sender || !End(trip, leg, LegState.Confirmed, LegState.Broken))
        {
            return false;
        }

        leg.Owes = trip.Home == leg.Owner ? 0 : -PriceCents / PenaltyPart;
        return Done();
    }

    public bool Start(PlainTrip trip, int number, string sender, long at)
    {
        PlainLeg leg = trip.Legs[number - 1];
        bool isFree = All.SelectMany(each => each.Legs).All(other =>
            other.Evse != leg.Evse || other.State != LegState.Charging);
        if (leg.Owner != sender || leg.State != LegState.Confirmed || !isFree
            || at < leg.From || at >= leg.Until)
        {
            return false;
        }

        leg.State = LegState.Charging;
        leg.ChargesFrom = at;
        return Done();
    }

    public bool End(PlainTrip trip, int number, string sender, long at, long cents)
    {
        PlainLeg leg = trip.Legs[number - 1];
        if (leg.Owner != sender || at <= leg.ChargesFrom
            || !End(trip, leg, LegState.Charging, LegState.Fulfilled))
        {
            return false;
        }

        leg.Owes = Math.Min(cents, capCents);
        return Done();
    }

    public bool Offer(string evse, bool isOffered)
    {
        _ = isOffered ? Closed.Remove(evse) : Closed.Add(evse);
        return Done();
    }

    private static bool MayReplace(PlainTrip trip, PlainTrip old) =>
        old.Home == trip.Home
        && ((trip.ReplacedLeg == 0 && old.State == TripState.Confirmed)
            || Replaceable(old, trip.ReplacedLeg).Length > 0);

    private static PlainLeg[] Replaceable(PlainTrip trip, int number) =>
    [
        .. trip.Legs.Where((leg, i) => (number == 0 || number == i + 1)
            && leg.State is LegState.Confirmed or LegState.Broken && leg.ReplacedBy.Length == 0),
    ];

    private static void Mark(PlainTrip trip, LegState state) =>
        Array.ForEach(trip.Legs, leg => leg.State = state);

    private static void Release(PlainTrip trip, TripState end)
    {
        trip.State = end;
        Mark(trip, LegState.Released);
    }

    private static bool End(PlainTrip trip, PlainLeg leg, LegState from, LegState end)
    {
        if (leg.State != from)
        {
            return false;
        }

        leg.State = end;
        if (!trip.Legs.Any(each => each.Takes))
        {
            trip.State = trip.Legs.All(each => each.State == LegState.Fulfilled)
                ? TripState.Completed
                : trip.Legs.All(each => each.State is LegState.Canceled or LegState.Replaced)
                ? TripState.Canceled
                : TripState.Partial;
        }

        return true;
    }

    /// <summary>Confirmed legs whose lead has begun; whether there was one.</summary>
    private bool GiveUp(PlainTrip trip, int number)
    {
        PlainLeg[] late = [.. trip.Legs.Where((leg, i) => (number == 0 || number == i + 1)
            && leg.State == LegState.Confirmed && !leg.IsGivenUp
            && Now >= leg.From - leadMs && Now < leg.Until)];
        Array.ForEach(late, leg => leg.IsGivenUp = true);
        return late.Length > 0;
    }

    /// <summary>Confirmed legs whose lead has not begun; whether there was one.</summary>
    private bool TakeBack(PlainTrip trip, int number, LegState end)
    {
        PlainLeg[] legs = [.. trip.Legs.Where((leg, i) => (number == 0 || number == i + 1)
            && leg.State == LegState.Confirmed && Now < leg.From - leadMs)];
        Array.ForEach(legs, leg => End(trip, leg, LegState.Confirmed, end));
        return legs.Length > 0;
    }

    /// <summary>Who has waited longest gets what it wants, when all of it is free.</summary>
    private void Serve()
    {
        foreach (PlainTrip trip in All.Where(trip => trip.State == TripState.Waiting)
            .OrderBy(trip => trip.Priority).ThenBy(trip => trip.Place))
        {
            _ = trip.SnoozesUntil <= Now && Hold(trip);
        }
    }

    private bool Done()
    {
        Serve();
        return true;
    }

    private bool Hold(PlainTrip trip)
    {
        if (trip.Choices.FirstOrDefault(legs => ObstacleOf(legs) == Obstacle.None)
            is not { } legs)
        {
            return false;
        }

        trip.Legs = legs;
        trip.State = TripState.Held;
        trip.DecideBy = Now + trip.AnswerWithin;
        Mark(trip, LegState.Held);
        return true;
    }

    /// <summary>The first that is in the way of these legs.</summary>
    private Obstacle ObstacleOf(PlainLeg[] legs)
    {
        for (int i = 0; i < legs.Length; i++)
        {
            PlainLeg leg = legs[i];
            long earliest = legs.Length == 1 && leg.Until > Now ? Now - gridMs : Now;
            if (leg.From <= earliest || (i > 0 && leg.From < legs[i - 1].Until)
                || Closed.Contains(leg.Evse))
            {
                return Obstacle.NotToBeHad;
            }

            if (All.Any(trip => trip.Legs.Any(other => other.Takes && other.Evse == leg.Evse
                && other.From < leg.Until && leg.From < other.Until)))
            {
                return Obstacle.Taken;
            }
        }

        return Obstacle.None;
    }
}

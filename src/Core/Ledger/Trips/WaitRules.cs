using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// A trip whose time is taken may wait for it. Nothing of it is held meanwhile, so waiting costs
/// nobody anything; the first whose legs are all free gets them, before anybody who asks later.
/// </summary>
internal static class WaitRules
{
    /// <summary>
    /// The first choice of a proposal was refused: another is held, or the trip waits.
    /// </summary>
    /// <param name="state">As it was before the first choice was tried.</param>
    /// <param name="id">Of the trip.</param>
    /// <param name="home">Its company.</param>
    /// <param name="body">Its proposal, which may wait.</param>
    /// <param name="refusal">Of the first choice.</param>
    public static Outcome Apply(
        Working state, TripId id, CompanyId home, ProposeTrip body, Outcome refusal)
    {
        WaitRequest wait = body.Wait!;
        if (wait.Others.FirstOrDefault(each => each.Length != body.Legs.Length)
            is { IsDefault: false } wrong)
        {
            return Outcome.Refused(ReasonCode.ChoicesDiffer, wrong.Length, body.Legs.Length);
        }

        bool waits = refusal.Code == OutcomeCode.WindowTaken;
        int before = state.Writes;
        for (int i = 0; i < wait.Others.Length; i++)
        {
            Outcome? other = TripProposals.Book(state, id, home, wait.Others[i]);
            if (other is null)
            {
                state.Emit(new TripServed(id, i + 1));
                TripProposals.Hold(
                    state, TripProposals.Make(state, id, home, body, wait.Others[i]),
                    body.DecideWithinMs);
                return Outcome.Applied;
            }

            state.RollBackTo(before);
            waits |= other.Code == OutcomeCode.WindowTaken;
        }

        return waits ? Join(state, id, home, body, refusal) : refusal;
    }

    public static Outcome Apply(Working state, TransactionContext context, SnoozeTrip body)
    {
        if (!state.Trips.TryGet(body.Trip, out Trip? trip))
        {
            return Outcome.Refused(ReasonCode.TripUnknown);
        }

        if (trip.Home != context.Sender)
        {
            return Outcome.Refused(ReasonCode.TripOfOther, trip.Home);
        }

        if (trip.State != TripState.Waiting || trip.DecideBy <= body.Until)
        {
            return Outcome.Refused(
                ReasonCode.CannotSnooze, trip.State.ToString(), trip.DecideBy);
        }

        Snooze(state, trip, body.Until);
        if (body.Until <= state.Time)
        {
            Wake(state, trip.Id);
        }

        return Outcome.Applied;
    }

    /// <summary>A snooze is over: what is free meanwhile is offered to the trip.</summary>
    public static void Wake(Working state, TripId id)
    {
        Trip trip = state.Trips.Get(id);
        Snooze(state, trip, null);
        foreach (EvseId evse in WaitingList.EvsesOf(trip))
        {
            WaitingList.OfferAll(state, evse);
        }

        // Also where nothing is free: a block without entries is never decided.
        state.Emit(new TripWaits(id, trip.DecideBy));
    }

    /// <summary>The trip waits no more.</summary>
    public static Trip Leave(Working state, Trip trip)
    {
        Deadlines.Clear(state, DeadlineKind.Snooze, trip.Id.ToString());
        WaitingList.Leave(state, trip);
        return trip with { Waiting = null };
    }

    private static void Snooze(Working state, Trip trip, Timestamp? until)
    {
        if (until is { } at)
        {
            Deadlines.Set(state, DeadlineKind.Snooze, trip.Id.ToString(), at);
        }
        else
        {
            Deadlines.Clear(state, DeadlineKind.Snooze, trip.Id.ToString());
        }

        state.Trips.Put(
            trip.Id, trip with { Waiting = trip.Waiting! with { SnoozedUntil = until } });
    }

    private static Outcome Join(
        Working state, TripId id, CompanyId home, ProposeTrip body, Outcome refusal)
    {
        WaitRequest wait = body.Wait!;
        Timestamp last = wait.Others.Select(legs => legs[0].Window.From)
            .Append(body.Legs[0].Window.From).Max();

        // What lies beyond the horizon is refused until then, and no wait outlasts it.
        Timestamp until = new(Math.Min(
            Math.Min(wait.Until.UnixMs, last.UnixMs), state.Time.UnixMs + state.Rules.HorizonMs));
        if (until <= state.Time)
        {
            return refusal;
        }

        if (state.Edition.ChecksPriceCaps && RefuseChoices(state, body) is { } invalid)
        {
            return invalid;
        }

        WaitPlace place = new(body.Priority, state.Time, state.CountWaiting(), id);
        Trip trip = TripProposals.Make(state, id, home, body, body.Legs) with
        {
            State = TripState.Waiting,
            DecideBy = until,
            Waiting = new WaitingTrip(place, body.DecideWithinMs, wait.Others),
        };
        trip = trip with
        {
            Legs = [.. trip.Legs.Select(leg => leg with { State = LegState.Waiting })],
        };
        foreach (EvseId evse in WaitingList.EvsesOf(trip))
        {
            ImmutableArray<WaitPlace> places = WaitingList.At(state, evse);
            state.Work.Add(WorkMeter.LegSteps + (places.Length / 2));
            if (TripProposals.RefuseWork(state) is { } complex)
            {
                return complex;
            }

            int own = places.Count(each => state.Trips.Get(each.Trip).Home == home);
            if (own >= LedgerLimits.WaitingPerCompanyMax)
            {
                return Outcome.Refused(ReasonCode.WaitingExceeded, home, own, evse);
            }
        }

        state.Trips.Put(id, trip);
        WaitingList.Join(state, trip);
        Deadlines.Set(state, DeadlineKind.TripDecision, id.ToString(), until);
        state.Emit(new TripWaits(id, until));
        return Outcome.Applied;
    }

    /// <summary>
    /// Checks what enters the state unbooked. Booking stops at the first leg that is taken, so it
    /// may not have seen the others.
    /// </summary>
    private static Outcome? RefuseChoices(Working state, ProposeTrip body)
    {
        for (int i = 0; i < body.Legs.Length; i++)
        {
            if (TripProposals.RefuseTerms(state, body.Legs[i], i + 1) is { } refusal)
            {
                return refusal;
            }

            foreach (ImmutableArray<LegRequest> other in body.Wait!.Others)
            {
                if (!state.Evses.Contains(other[i].Evse))
                {
                    return Outcome.Refused(ReasonCode.EvseUnknown, i + 1, other[i].Evse);
                }
            }
        }

        return null;
    }
}

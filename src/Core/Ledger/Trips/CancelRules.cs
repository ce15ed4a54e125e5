using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// CancelTrip, and the legs that a newer trip replaces. A leg is taken back before its lead begins
/// and not later: a station that was told too late could have let the car charge already, and the
/// ledger would refuse its session. What is canceled later is given up: its owner frees it once the
/// station lets nobody in for it.
/// </summary>
internal static class CancelRules
{
    public static Outcome Apply(Working state, TransactionContext context, CancelTrip body)
    {
        if (!state.Trips.TryGet(body.Trip, out Trip? trip)
            || body.Leg > trip.Legs.Length)
        {
            return Outcome.Refused(ReasonCode.TripUnknown);
        }

        if (trip.Home != context.Sender)
        {
            return Outcome.Refused(ReasonCode.TripOfOther, trip.Home);
        }

        return trip.State is TripState.Held or TripState.Waiting
            ? ApplyHeld(state, trip, body)
            : ApplyConfirmed(state, trip, body);
    }

    /// <summary>
    /// A trip that was confirmed just now takes the place of the leg of that number, or of every
    /// one. Each ends as replaced where it may still be taken back, and is given up where it is
    /// too late for that. A broken one stays broken, with what its owner owes for it.
    /// </summary>
    public static void Replace(Working state, TripId id, int? number, TripId by)
    {
        if (!state.Trips.TryGet(id, out Trip? trip))
        {
            return;
        }

        if (state.Edition.ReplacesBrokenLegs)
        {
            trip = trip with
            {
                Legs =
                [
                    .. trip.Legs.Select(leg =>
                        (number is null || leg.Number == number) && leg.IsReplaceable
                            ? leg with { ReplacedBy = by }
                            : leg),
                ],
            };
            state.Trips.Put(id, trip);
        }

        GiveUp(state, trip, number);
        End(state, Cancelable(state, trip, number), LegState.Replaced);
    }

    /// <summary>Cancels a trip that is held or waits.</summary>
    public static void CancelUndecided(Working state, Trip trip)
    {
        TripRules.Release(state, trip, TripState.Canceled);
        state.Emit(new TripEnded(trip.Id, TripState.Canceled));
    }

    /// <summary>Cancels one leg or all, late where necessary; false if none is left.</summary>
    public static bool TryCancelConfirmed(Working state, Trip trip, int? number)
    {
        ImmutableArray<LegId> legs = Cancelable(state, trip, number);
        bool isLate = GiveUp(state, trip, number);
        End(state, legs, LegState.Canceled);
        return isLate || !legs.IsEmpty;
    }

    private static Outcome ApplyHeld(Working state, Trip trip, CancelTrip body)
    {
        if (body.Leg is not null)
        {
            return Outcome.Refused(ReasonCode.CanceledAsWhole);
        }

        if (trip.DecideBy <= state.Time)
        {
            return Outcome.Refused(ReasonCode.CanceledTooLate, trip.DecideBy);
        }

        CancelUndecided(state, trip);
        return Outcome.Applied;
    }

    private static Outcome ApplyConfirmed(Working state, Trip trip, CancelTrip body)
    {
        if (TryCancelConfirmed(state, trip, body.Leg))
        {
            return Outcome.Applied;
        }

        return body.Leg is { } number
            ? Outcome.Refused(
                ReasonCode.LegNotCancelable, number, trip.Legs[number - 1].State.ToString())
            : Outcome.Refused(ReasonCode.TripNotCancelable, trip.State.ToString());
    }

    /// <summary>Marks what cannot be taken back any more; false when there is nothing.</summary>
    private static bool GiveUp(Working state, Trip trip, int? number)
    {
        if (!state.Edition.LetsDriversGiveUp)
        {
            return false;
        }

        bool isAny = false;
        foreach (Leg leg in trip.Legs.Where(leg => (number is null || leg.Number == number)
            && leg is { State: LegState.Confirmed, GivenUpAt: null }
            && state.Time < leg.Request.Window.Until
            && !IsBeforeLead(state, leg)))
        {
            LegId id = TripRules.IdOf(trip, leg);
            TripRules.Replace(state, id, leg with { GivenUpAt = state.Time });
            state.Emit(new LegGivenUp(id));
            isAny = true;
        }

        return isAny;
    }

    private static bool IsBeforeLead(Working state, Leg leg) =>
        state.Time.UnixMs < leg.Request.Window.From.UnixMs - state.Rules.LeadMs;

    private static ImmutableArray<LegId> Cancelable(Working state, Trip trip, int? number) =>
    [
        .. trip.Legs.Where(leg => (number is null || leg.Number == number)
            && leg.State == LegState.Confirmed
            && IsBeforeLead(state, leg))
            .Select(leg => TripRules.IdOf(trip, leg)),
    ];

    private static void End(Working state, ImmutableArray<LegId> legs, LegState end)
    {
        foreach (LegId leg in legs)
        {
            TripRules.EndLeg(state, leg, end);
        }
    }
}

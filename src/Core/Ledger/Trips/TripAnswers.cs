using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// AnswerLeg and AcceptLegs: the last acceptance confirms the trip, one refusal releases it.
/// </summary>
internal static class TripAnswers
{
    public static Outcome Apply(Working state, TransactionContext context, AnswerLeg body)
    {
        if (TripRules.FindLeg(state, body.Leg) is not { } leg)
        {
            return Outcome.Refused(ReasonCode.LegUnknown);
        }

        Trip trip = state.Trips.Get(body.Leg.Trip);
        if (leg.Owner != context.Sender)
        {
            return Outcome.Refused(ReasonCode.LegOfOther, leg.Number, leg.Owner);
        }

        if (trip.State != TripState.Held || leg.State != LegState.Held)
        {
            return Outcome.Refused(
                ReasonCode.LegDecided, leg.Number, trip.State.ToString(), leg.State.ToString());
        }

        // The deadline counts, not the sweep.
        if (trip.DecideBy <= state.Time)
        {
            return Outcome.Refused(ReasonCode.AnsweredTooLate, leg.Number, trip.DecideBy);
        }

        if (body.Refused is { } reason)
        {
            ConductRules.Count(
                state, leg.Owner, day => day with { Refused = day.Refused + 1 });
            TripRules.Release(state, trip, TripState.Refused);
            state.Emit(new TripRefused(body.Leg, reason));
        }
        else
        {
            ConductRules.Count(
                state, leg.Owner, day => day with { Accepted = day.Accepted + 1 });
            Accept(state, body.Leg, leg);
        }

        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, AcceptLegs body)
    {
        HashSet<LegId> named = [];
        foreach (LegId id in body.Legs)
        {
            if (RestoreRules.Find(state, id.Trip).Count > 0)
            {
                state.Emit(new LegPassedOver(id));
                continue;
            }

            // What the sender could have known refuses all; what happened meanwhile does not.
            if (TripRules.FindLeg(state, id) is not { } leg)
            {
                return Outcome.Refused(ReasonCode.LegUnknown);
            }

            Outcome? wrong = leg.Owner != context.Sender
                ? Outcome.Refused(ReasonCode.LegOfOther, leg.Number, leg.Owner)
                : !named.Add(id) ? Outcome.Refused(ReasonCode.LegNamedTwice, id.ToString())
                : state.Trips.Get(id.Trip).Replaces is not null
                ? Outcome.Refused(ReasonCode.ReplacementAcceptedAlone, id.ToString())
                : null;
            if (wrong is not null)
            {
                return wrong;
            }

            if (!Apply(state, context, new AnswerLeg(id, Refused: null)).IsApplied)
            {
                state.Emit(new LegPassedOver(id));
            }
        }

        return Outcome.Applied;
    }

    private static void Accept(Working state, LegId id, Leg leg)
    {
        TripRules.Replace(state, id, leg with { State = LegState.Accepted });
        Trip trip = state.Trips.Get(id.Trip);
        if (trip.Legs.All(each => each.State == LegState.Accepted))
        {
            TripRules.Confirm(state, trip);
        }
    }
}

using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// MoveLeg: the CPO honors a reservation at another EVSE of the same location. The eMSP is not
/// asked, so the new EVSE must be at least as good for the driver as the old one.
/// </summary>
public static class LegMoves
{
    /// <summary>
    /// Returns the rejection that the next block would record if the leg's CPO sent the move, or
    /// null.
    /// </summary>
    public static Outcome? Check(LedgerState state, MoveLeg move, Timestamp now)
    {
        Working working = new(state, now);
        return TripRules.FindLeg(working, move.Leg) is { } leg
            ? Refuse(working, leg.Owner, move)
            : Outcome.Refused(ReasonCode.LegUnknown);
    }

    /// <summary>Returns the move to the first candidate that the rules accept, or null.</summary>
    public static MoveLeg? Find(
        LedgerState state, LegId leg, IEnumerable<EvseId> candidates, Timestamp now) => candidates
        .Select(evse => new MoveLeg(leg, evse))
        .FirstOrDefault(move => Check(state, move, now) is null);

    internal static Outcome Apply(Working state, TransactionContext context, MoveLeg body)
    {
        state.Work.Add(WorkMeter.LegSteps);
        if (Refuse(state, context.Sender, body) is { } refusal)
        {
            return refusal;
        }

        Trip trip = state.Trips.Get(body.Leg.Trip);
        Leg leg = TripProposals.WithPrice(state, trip, trip.Legs[body.Leg.Number - 1]);
        LegRequest before = leg.Request;
        if (!CalendarRules.TryInsert(state, body.Evse, new Booking(before.Window, body.Leg)))
        {
            return Outcome.Refused(ReasonCode.WindowTaken, leg.Number, body.Evse, before.Window);
        }

        CalendarRules.Remove(state, before.Evse, body.Leg);
        int? connector = before.Connector is null
            ? body.Connector
            : Matches(state, before, body).First()!.Number;
        TripRules.Replace(state, body.Leg, leg with
        {
            Request = before with { Evse = body.Evse, Connector = connector },
            MovedFrom = leg.MovedFrom ?? before.Evse,
            Moves = (leg.Moves ?? 0) + 1,

            // The driver may be waiting at the old EVSE, which must not earn the CPO a no-show fee.
            Faulted = state.Time >= before.Window.From ? true : leg.Faulted,
        });
        state.Emit(new LegMoved(body.Leg, before.Evse, body.Evse));
        return Outcome.Applied;
    }

    private static Outcome? Refuse(Working state, CompanyId sender, MoveLeg body)
    {
        if (TripRules.FindLeg(state, body.Leg) is not { } leg)
        {
            return Outcome.Refused(ReasonCode.LegUnknown);
        }

        if (leg.Owner != sender)
        {
            return Outcome.Refused(ReasonCode.LegOfOther, leg.Number, leg.Owner);
        }

        if (leg.State != LegState.Confirmed)
        {
            return Outcome.Refused(ReasonCode.LegNotMovable, leg.Number, leg.State.ToString());
        }

        if (state.Time >= leg.Request.Window.Until)
        {
            return Outcome.Refused(ReasonCode.MovedTooLate, leg.Number, leg.Request.Window.Until);
        }

        return leg.Moves >= LedgerLimits.LegMovesMax
            ? Outcome.Refused(ReasonCode.MovedTooOften, leg.Number, LedgerLimits.LegMovesMax)
            : RefuseEvse(state, leg, body);
    }

    private static Outcome? RefuseEvse(Working state, Leg leg, MoveLeg body)
    {
        if (!state.Evses.TryGet(body.Evse, out Evse? target))
        {
            return Outcome.Refused(ReasonCode.EvseUnknown, leg.Number, body.Evse);
        }

        if (DifferenceOf(state, leg.Request, body) is { } field)
        {
            return Outcome.Refused(ReasonCode.EvseNotEquivalent, leg.Number, body.Evse, field);
        }

        if (TripProposals.RefuseNotOffered(state, target, leg.Number) is { } refusal)
        {
            return refusal;
        }

        return CalendarRules.IsTaken(state, body.Evse, leg.Request.Window)
            ? Outcome.Refused(ReasonCode.WindowTaken, leg.Number, body.Evse, leg.Request.Window)
            : null;
    }

    /// <summary>Returns the field in which the new EVSE falls short of the old one, or null.
    /// </summary>
    private static string? DifferenceOf(Working state, LegRequest leg, MoveLeg body)
    {
        PutEvse from = state.Evses.Get(leg.Evse).Published;
        PutEvse to = state.Evses.Get(body.Evse).Published;
        if (to.Location != from.Location)
        {
            return "location";
        }

        if (to.Guarantee > from.Guarantee)
        {
            return "keeps";
        }

        return Matches(state, leg, body).Any(each => each is null) ? "connectors" : null;
    }

    /// <summary>
    /// Finds a match at the new EVSE for each connector that the driver may need: the leg's own,
    /// or all of them if the leg names none. The match is null where there is none.
    /// </summary>
    private static IEnumerable<Connector?> Matches(Working state, LegRequest leg, MoveLeg body)
    {
        ImmutableArray<Connector> old = state.Evses.Get(leg.Evse).Published.Connectors;
        ImmutableArray<Connector> offered = state.Evses.Get(body.Evse).Published.Connectors;
        ImmutableArray<Connector> needed =
            old.FirstOrDefault(each => each.Number == leg.Connector) is { } named ? [named] : old;
        return needed.Select(need => offered.FirstOrDefault(each =>
            (body.Connector is null || each.Number == body.Connector)
            && each.Standard == need.Standard
            && each.PowerType == need.PowerType
            && each.MaxPowerW >= need.MaxPowerW));
    }
}

using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves that reserve, change and end legs.</summary>
internal static class TripMoves
{
    public static void Propose(Turn turn) => turn.Send(turn.AnyMember, AnyTrip(turn));

    /// <summary>Asks for a window that is taken, and joins the waiting list.</summary>
    public static void ProposeWaiting(Turn turn)
    {
        Dice dice = turn.Dice;
        foreach (TripLeg taken in turn.PickLeg(LegState.Held, LegState.Confirmed))
        {
            ImmutableArray<LegRequest> same =
                [LegRequests.At(turn, taken.Request.Evse, taken.Request.Window)];
            ImmutableArray<LegRequest> other = LegRequests.Route(turn, turn.Or(1, 2));
            ImmutableArray<ImmutableArray<LegRequest>> choices =
                dice.Of<ImmutableArray<ImmutableArray<LegRequest>>>(
                    [same], [same], [same, same], [same, other], [other, same]);
            Timestamp until = turn.In(dice.Mostly(Turn.DayMs, 0, 1, Turn.MinuteMs));
            turn.Send(turn.AnyMember, TripOf(turn, choices[0]) with
            {
                Wait = new WaitRequest(until, choices[1..]),
                Replaces = dice.Maybe(10, taken.Trip.Id),
            });
        }
    }

    public static void ProposeReplacement(Turn turn)
    {
        foreach (TripLeg old in turn.PickLeg(LegState.Confirmed, LegState.Broken))
        {
            turn.Send(old.Trip.Home, AnyTrip(turn) with
            {
                Replaces = old.Trip.Id,
                ReplacedLeg = turn.Dice.Maybe(2, turn.Or(old.Leg.Number, LegId.NumberMax)),
            });
        }
    }

    /// <summary>Lets the CPOs of a held trip accept their legs, one by one or together.</summary>
    public static void Accept(Turn turn)
    {
        foreach ((Trip trip, _) in turn.PickLeg(LegState.Held))
        {
            foreach (IGrouping<CompanyId, LegId> legs in
                trip.Legs.GroupBy(leg => leg.Owner, leg => new LegId(trip.Id, leg.Number)))
            {
                if (turn.Dice.OneIn(3) && StationMoves.Allows(
                    turn, edition => edition.AcceptsLegsTogether && trip.Replaces is null))
                {
                    turn.Send(legs.Key, new AcceptLegs([.. legs.Concat(legs.Take(turn.Or(0, 1)))]));
                    continue;
                }

                foreach (LegId leg in legs)
                {
                    turn.Send(legs.Key, new AnswerLeg(leg, null));
                }
            }
        }
    }

    public static void Reject(Turn turn)
    {
        foreach (TripLeg held in turn.PickLeg(LegState.Held))
        {
            turn.Send(held.Leg.Owner, new AnswerLeg(held.Id, turn.Dice.Any<RefusalReason>()));
        }
    }

    public static void Cancel(Turn turn)
    {
        LegState also = turn.Dice.Mostly(LegState.Held, LegState.Waiting);
        foreach (TripLeg leg in turn.PickLeg(LegState.Confirmed, also))
        {
            int? number = turn.Dice.Maybe(4, turn.Or(leg.Leg.Number, LegId.NumberMax));
            turn.Send(leg.Trip.Home, new CancelTrip(leg.Trip.Id, number));
        }
    }

    public static void Snooze(Turn turn)
    {
        foreach ((Trip trip, _) in turn.PickLeg(LegState.Waiting))
        {
            long last = trip.DecideBy.UnixMs - turn.Now.UnixMs - 1;
            long forMs = turn.Dice.Of(0, 1, 10_000, last, turn.Or(last / 2, last + 1));
            turn.Send(trip.Home, new SnoozeTrip(trip.Id, turn.In(forMs)));
        }
    }

    public static void Extend(Turn turn)
    {
        Dice dice = turn.Dice;
        long gridMs = turn.State.Rules.GridMs;
        foreach (TripLeg leg in turn.PickLeg(LegState.Confirmed, LegState.Charging))
        {
            LegRequest before = leg.Request;
            long slots = dice.Mostly(dice.Int(0, 4), Turn.DayMs / gridMs, 20 * Turn.DayMs / gridMs);
            long until = ((before.Window.Until.UnixMs + gridMs - 1) / gridMs) + slots;
            TimeWindow window = before.Window with { Until = new Timestamp(until * gridMs) };
            long moreWh = dice.Mostly(dice.Of(0, 1, 10_000), LedgerLimits.EnergyWhMax);
            long wh = Math.Min(before.EnergyWh + moreWh, LedgerLimits.EnergyWhMax);
            Money cap = LegRequests.Cap(turn, before with { Window = window, EnergyWh = wh });
            turn.Send(leg.Trip.Home, new ExtendLeg(
                leg.Id,
                turn.Or(window.Until, window.From, turn.Now),
                turn.Or(wh, 1),
                dice.Mostly(cap, before.PriceCap)));
        }
    }

    public static void Break(Turn turn) => Break(turn, turn.Dice.Of(
        BreakReason.Faulted, BreakReason.Inoperative, BreakReason.Occupied,
        BreakReason.StationUnreachable));

    public static void FreeNoShow(Turn turn) => Break(turn, BreakReason.NotUsed);

    private static void Break(Turn turn, BreakReason reason)
    {
        foreach (TripLeg leg in turn.PickLeg(LegState.Confirmed))
        {
            Timestamp at = turn.Or(turn.Now, turn.In(Turn.DayMs), LedgerWorld.Start);
            LegBreak broken = new(leg.Id, leg.Request.Evse, reason, at);
            byte[]? signature = turn.Dice.OneIn(3)
                ? turn.SignAt(broken.Evse, broken.SignedMessage(turn.State.Network))
                : null;
            turn.Send(leg.Leg.Owner, new BreakLeg(broken, signature));
        }
    }

    private static ProposeTrip AnyTrip(Turn turn) => TripOf(
        turn, LegRequests.Route(turn, turn.Dice.Mostly(turn.Dice.Of(1, 1, 2), 3, 4, 16)));

    private static ProposeTrip TripOf(Turn turn, ImmutableArray<LegRequest> legs) => new(
        turn.Driver,
        turn.Dice.Mostly(PriorityClass.Normal, PriorityClass.Emergency, PriorityClass.Flexible),
        turn.Or(turn.State.Rules.DecisionMaxMs, 1_000, Rules.DecisionMostMs),
        legs);
}

using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>ProposeTrip: every leg is held in this block, or none.</summary>
internal static class TripProposals
{
    public static Outcome Apply(Working state, TransactionContext context, ProposeTrip body)
    {
        if (body.DecideWithinMs > state.Rules.DecisionMaxMs)
        {
            return Outcome.Refused(
                ReasonCode.DecisionTooLong, body.DecideWithinMs, state.Rules.DecisionMaxMs);
        }

        if (RefuseReplaced(state, context.Sender, body) is { } wrong)
        {
            return wrong;
        }

        if (body.Priority == PriorityClass.Emergency && state.Edition.CountsConduct
            && !ConductRules.TryClaimEmergency(state, context.Sender))
        {
            return Outcome.Refused(ReasonCode.EmergenciesExceeded, context.Sender);
        }

        TripId id = new(context.Id.Digest);
        Invariant.Require(!state.Trips.Contains(id), "a ProposeTrip is executed once");
        int before = state.Writes;
        if (Book(state, id, context.Sender, body.Legs) is { } refusal)
        {
            if (body.Wait is null)
            {
                return refusal;
            }

            state.RollBackTo(before);
            return WaitRules.Apply(state, id, context.Sender, body, refusal);
        }

        Hold(state, Make(state, id, context.Sender, body, body.Legs), body.DecideWithinMs);
        return Outcome.Applied;
    }

    /// <summary>
    /// Books every leg, if the rules allow them; after a refusal the caller rolls back.
    /// </summary>
    public static Outcome? Book(
        Working state, TripId id, CompanyId home, ImmutableArray<LegRequest> legs)
    {
        for (int i = 0; i < legs.Length; i++)
        {
            Outcome? refusal = RefuseWork(state)
                ?? RefuseWindow(state, legs, i)
                ?? RefuseOffer(state, legs[i], i + 1)
                ?? Book(state, new LegId(id, i + 1), legs[i]);
            if (refusal is not null)
            {
                return refusal;
            }
        }

        return CreditRules.Refuse(state, home, legs);
    }

    public static Trip Make(
        Working state,
        TripId id,
        CompanyId home,
        ProposeTrip body,
        ImmutableArray<LegRequest> legs) => new(
        id, home, body.Driver, TripState.Held, state.Time, state.Time, Held(legs), body.Replaces,
        ReplacedLeg: body.ReplacedLeg);

    public static ImmutableArray<Leg> Held(ImmutableArray<LegRequest> legs) =>
        [.. legs.Select((request, i) => new Leg(i + 1, request, LegState.Held, 0))];

    /// <summary>Asks the owners of a trip whose legs are booked.</summary>
    public static void Hold(Working state, Trip trip, long decideWithinMs)
    {
        Timestamp decideBy = new(state.Time.UnixMs + decideWithinMs);
        ImmutableArray<Leg> legs = [.. trip.Legs.Select(leg => WithPrice(state, trip, leg))];
        state.Trips.Put(trip.Id, trip with { DecideBy = decideBy, Legs = legs });
        foreach (Leg leg in trip.Legs)
        {
            HoldRules.Put(
                state, new Hold(TripRules.IdOf(trip, leg), trip.Home, leg.Request.PriceCap));
        }

        Deadlines.Set(state, DeadlineKind.TripDecision, trip.Id.ToString(), decideBy);
        state.Emit(new TripHeld(trip.Id, decideBy));
        CreditRules.TellIfNear(state, trip);
    }

    /// <summary>Fixes the price that a penalty is computed from, unless the leg has one.</summary>
    public static Leg WithPrice(Working state, Trip trip, Leg leg) =>
        state.Edition.ChecksPriceCaps && leg.Price is null && leg.Owner != trip.Home
            ? leg with { Price = LegPrice.ForPenalty(state, leg.Request) }
            : leg;

    public static Outcome? RefuseWork(Working state) =>
        state.Edition.BoundsWork && state.Work.UnitSteps > LedgerLimits.TripStepsMax
            ? Outcome.Refused(ReasonCode.TripTooComplex)
            : null;

    private static Outcome? RefuseReplaced(Working state, CompanyId home, ProposeTrip body)
    {
        if (body.Replaces is not { } id)
        {
            return body.ReplacedLeg is null ? null : Outcome.Refused(ReasonCode.ReplacedUnknown);
        }

        if (!state.Trips.TryGet(id, out Trip? trip))
        {
            return Outcome.Refused(ReasonCode.ReplacedUnknown);
        }

        // A trip ends with its last leg, also where that broke and its driver still has to charge.
        bool isOpen = trip.State == TripState.Confirmed
            || (state.Edition.ReplacesBrokenLegs && trip.Legs.Any(
                each => each is { State: LegState.Broken, ReplacedBy: null }));
        Leg? named = trip.Legs.FirstOrDefault(each => each.Number == body.ReplacedLeg);
        return trip.Home != home
            ? Outcome.Refused(ReasonCode.ReplacedOfOther, trip.Home)
            : named?.ReplacedBy is not null
            ? Outcome.Refused(ReasonCode.LegNotCancelable, named.Number, nameof(LegState.Replaced))
            : !isOpen ? Outcome.Refused(ReasonCode.ReplacedNotConfirmed, trip.State.ToString())
            : body.ReplacedLeg is null ? null
            : named is null ? Outcome.Refused(ReasonCode.LegUnknown)
            : named.IsReplaceable ? null
            : Outcome.Refused(ReasonCode.LegNotCancelable, named.Number, named.State.ToString());
    }

    private static Outcome? RefuseWindow(Working state, ImmutableArray<LegRequest> legs, int index)
    {
        TimeWindow window = legs[index].Window;
        long gridMs = state.Rules.GridMs;
        int leg = index + 1;
        if (window.From.UnixMs % gridMs != 0 || window.Until.UnixMs % gridMs != 0)
        {
            return Outcome.Refused(ReasonCode.WindowOffGrid, leg, window, gridMs / 60_000);
        }

        if (window.From <= state.Time && !IsNow(state, legs, window))
        {
            return Outcome.Refused(ReasonCode.WindowBegan, leg, window, state.Time);
        }

        if (window.Until.UnixMs > state.Time.UnixMs + state.Rules.HorizonMs)
        {
            return Outcome.Refused(
                ReasonCode.WindowTooFar, leg, window, state.Rules.HorizonMs / 86_400_000);
        }

        return index > 0 && window.From < legs[index - 1].Window.Until
            ? Outcome.Refused(ReasonCode.LegsOverlap, leg, window, index)
            : null;
    }

    // A driver who stands at the plug asks for the step of the grid that has begun.
    private static bool IsNow(
        Working state, ImmutableArray<LegRequest> legs, TimeWindow window) =>
        state.Edition.ChargesNow && legs.Length == 1
        && window.From.UnixMs > state.Time.UnixMs - state.Rules.GridMs
        && window.Until > state.Time;

    internal static Outcome? RefuseOffer(Working state, LegRequest leg, int number)
    {
        state.Work.Add(WorkMeter.LegSteps);
        if (!state.Evses.TryGet(leg.Evse, out Evse? evse))
        {
            return Outcome.Refused(ReasonCode.EvseUnknown, number, leg.Evse);
        }

        if (!state.Members.Contains(leg.Evse.Company))
        {
            return Outcome.Refused(ReasonCode.OwnerLeft, number, leg.Evse.Company);
        }

        return RefuseNotOffered(state, evse, number)
            ?? RefuseLength(state, leg.Window, number)
            ?? RefuseHours(state, state.Locations.Get(evse.Published.Location), leg.Window, number)
            ?? RefusePrice(state, evse, leg, number);
    }

    internal static Outcome? RefuseNotOffered(Working state, Evse evse, int number) =>
        evse.IsOffered(state.Time)
            ? null
            : RefuseNoGuarantee(evse, number) ?? Outcome.Refused(
                ReasonCode.EvseNotOffered, number, evse.Published.Evse, evse.AvailableUntil);

    /// <summary>Checks a leg without regard to whether its EVSE is available at that time.
    /// </summary>
    internal static Outcome? RefuseTerms(Working state, LegRequest leg, int number)
    {
        if (!state.Evses.TryGet(leg.Evse, out Evse? evse))
        {
            return Outcome.Refused(ReasonCode.EvseUnknown, number, leg.Evse);
        }

        // No wait outlasts the horizon, so this could never be booked, and may have no local time.
        long horizonMs = state.Rules.HorizonMs;
        if (leg.Window.Until.UnixMs > state.Time.UnixMs + (2 * horizonMs))
        {
            return Outcome.Refused(
                ReasonCode.WindowTooFar, number, leg.Window, horizonMs / 86_400_000);
        }

        return RefuseWork(state)
            ?? RefuseNoGuarantee(evse, number)
            ?? RefuseLength(state, leg.Window, number)
            ?? RefusePrice(state, evse, leg, number);
    }

    private static Outcome? RefuseNoGuarantee(Evse evse, int number) =>
        evse.Published.Keeps == ReservationGuarantee.None
            ? Outcome.Refused(ReasonCode.EvseTakesNoReservations, number, evse.Published.Evse)
            : null;

    private static Outcome? RefuseLength(Working state, TimeWindow window, int number) =>
        state.Edition.FreesBlockedEvses
        && window.Until.UnixMs - window.From.UnixMs > LedgerLimits.WindowMaxMs
            ? Outcome.Refused(
                ReasonCode.WindowTooLong, number, window, LedgerLimits.WindowMaxMs / 3_600_000)
            : null;

    private static Outcome? RefuseHours(
        Working state, PutLocation site, TimeWindow window, int number)
    {
        if (site.Hours is not { } hours)
        {
            return null;
        }

        state.Work.Add(10 + (2 * (hours.Week.Length + hours.Opened.Length + hours.Closed.Length)));
        return hours.FirstClosed(window, site.TimeZone, LocalClock.VersionOf(state.Edition))
            is { } closed
            ? Outcome.Refused(ReasonCode.SiteClosed, number, site.Location.ToString(), closed)
            : null;
    }

    private static Outcome? RefusePrice(Working state, Evse evse, LegRequest leg, int number)
    {
        Connector? plug = evse.Published.Connectors.FirstOrDefault(
            each => each.Number == leg.Connector);
        if (leg.Connector is { } asked && plug is null)
        {
            return Outcome.Refused(ReasonCode.ConnectorUnknown, number, leg.Evse, asked);
        }

        Digest tariff = state.TariffHashes.Get(plug?.Tariff ?? evse.Published.Tariff);
        if (tariff != leg.Tariff)
        {
            return Outcome.Refused(
                ReasonCode.TariffChanged, number, leg.Evse, tariff.ToShortString());
        }

        Currency currency = state.Tariffs.TryGet(tariff, out Tariff? simple)
            ? simple.Currency
            : state.OcpiTariffs.Get(tariff).Currency;
        if (leg.PriceCap.Currency != currency || leg.PriceCap.Amount < 0)
        {
            return Outcome.Refused(ReasonCode.PriceCapWrong, number, leg.PriceCap, currency);
        }

        if (!state.Edition.ChecksPriceCaps)
        {
            return null;
        }

        Money price = LegPrice.Of(state, leg);
        return leg.PriceCap.Amount < price.Amount
            ? Outcome.Refused(ReasonCode.PriceCapTooLow, number, leg.PriceCap, price)
            : null;
    }

    private static Outcome? Book(Working state, LegId id, LegRequest leg) =>
        CalendarRules.TryInsert(state, leg.Evse, new Booking(leg.Window, id))
            ? null
            : Outcome.Refused(ReasonCode.WindowTaken, id.Number, leg.Evse, leg.Window);
}

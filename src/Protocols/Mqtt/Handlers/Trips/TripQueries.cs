using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices;
using Tomada.Node.Handlers.Conflicts;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Handlers.Trips;

/// <summary>Replies to the requests about trips that change no reservation.</summary>
internal sealed class TripQueries(
    HandlerLedger ledger, DeviceStore store, OwnTrips own, LegDelays delays,
    Func<DeviceAddress, RetailPlan?>? planOf)
{
    /// <summary>Prices legs with the same code that prices a reservation.</summary>
    public Reply Preview(MessageId id, DeviceAddress car, PreviewRequest request)
    {
        LedgerState state = ledger.State();
        RetailPlan? plan = planOf?.Invoke(car);
        return ReservationMaking.Reject(id, state, new ReserveRequest(request.Legs), plan)
            ?? request.Legs.Select(leg => RejectWindow(id, state, leg.Window))
                .FirstOrDefault(rejection => rejection is not null)
            ?? Reply.Done(id, new PreviewReply([.. request.Legs.Select(leg =>
                TripCosts.Preview(state, ledger.Self, leg, plan) with
                {
                    Estimate = Estimate(state, leg, plan),
                    TakenUntil = TakenUntil(state, leg),
                })]));
    }

    /// <summary>Finds the changes for a car's own legs after a delay, and their costs.</summary>
    public Reply Postpone(MessageId id, DeviceAddress car, LateRequest request)
    {
        if (FindOwn(id, car, "legs", request.Legs, out var plans) is { } rejection)
        {
            return rejection;
        }

        PlanWorld world = new(
            ledger.State(), ledger.Now(), ledger.Self,
            ImmutableSortedDictionary<EvseId, EvseStatus>.Empty)
        {
            Retail = planOf?.Invoke(car),
            OwnLegs = plans,
        };
        Dictionary<LegId, Timestamp> arrivals = [];
        Reply reply = ReportedDelay.Answer(id, request, world, arrivals);
        delays.Report(arrivals.Select(each => (each.Key, each.Value)));
        return reply;
    }

    /// <summary>Finds the retail plans of legs. Returns a rejection if one is another car's.
    /// </summary>
    public Reply? FindOwn(
        MessageId id, DeviceAddress car, string field, IEnumerable<LegId> legs,
        out ImmutableDictionary<LegId, PinnedPlan?> plans)
    {
        plans = [];
        foreach (LegId each in legs)
        {
            if (store.FindReservation(each.Trip) is not { } kept || kept.Device != car.User)
            {
                return Reply.Refused(
                    id, ReplyCode.NotFound, $"body.{field}: {each} does not belong to this car");
            }

            plans = plans.SetItem(each, kept.Plan);
        }

        return null;
    }

    /// <summary>Returns a trip with its codes, but only to the car that reserved it.</summary>
    public Reply Describe(MessageId id, DeviceAddress car, TripRequest request)
    {
        TripId asked = request.Trip;
        if (store.FindReservation(asked) is not { } kept || kept.Device != car.User)
        {
            return Reply.Refused(
                id, ReplyCode.NotFound, $"body.trip: {asked} does not belong to this car");
        }

        kept = request.Itinerary is { } itinerary ? store.PutItinerary(kept, itinerary) : kept;
        LedgerState state = ledger.State();
        if (state.Trips.TryGetValue(asked, out Trip? trip))
        {
            var codes = kept.Codes;
            PinnedPlan? plan = kept.Plan;
            return Done(
                (ReservationState)trip.State,
                [.. trip.Legs.Select(
                    (leg, i) => Describe(state, car, trip, leg, codes[i].Code, plan))]);
        }

        return own.FindEnd(kept) is { } end
            ? Done(end.State, [])
            : Reply.Refused(
                id, ReplyCode.Busy, "the node is catching up with the ledger; retry later",
                (long)HandlerLimits.BehindRetry.TotalMilliseconds);

        Reply Done(ReservationState now, ImmutableArray<TripLegBody> legs) => Reply.Done(
            id,
            new TripReply(
                asked, now, kept.Request, legs, kept.Itinerary,
                trip?.Waiting?.SnoozedUntil));
    }

    private static Money? Estimate(LedgerState state, LegBody leg, RetailPlan? plan)
    {
        const long HourMs = 3_600_000;
        ImmutableArray<Connector> all = state.Evses[leg.Evse].Published.Connectors;
        Connector? named = all.FirstOrDefault(each => each.Number == leg.Connector);
        long powerW = named?.MaxPowerW ?? all.Max(each => each.MaxPowerW);
        long fromMs = leg.Window.From.UnixMs;
        long lengthMs = leg.Window.Until.UnixMs - fromMs;
        long energyWh = Math.Min(leg.EnergyWh, powerW * lengthMs / HourMs);
        Timestamp until = new(fromMs + Math.Max(1_000, energyWh * HourMs / powerW));
        return new Estimates(state, plan).At(
            leg.Evse, leg.Window with { Until = until }, energyWh, named?.Tariff);
    }

    private static Timestamp? TakenUntil(LedgerState state, LegBody leg)
    {
        TimeWindow free = leg.Window;
        foreach (Booking booking in state.Calendar.GetValueOrDefault(leg.Evse, []))
        {
            if (booking.Window.Overlaps(free))
            {
                free = new TimeWindow(booking.Window.Until, booking.Window.Until.Plus(free.Length));
            }
        }

        return free == leg.Window ? null : free.From;
    }

    private Reply? RejectWindow(MessageId id, LedgerState state, TimeWindow window)
    {
        Timestamp now = ledger.Now();
        Timestamp horizon = new(now.UnixMs + state.Rules.HorizonMs);
        return window.Until > now && window.Until <= horizon ? null : new Reply(
            id, Ok: false, ReplyCode.Invalid,
            Why: $"body.legs: the window {window} must end between {now} and {horizon}",
            Reason: window.Until > now ? "WINDOW_TOO_FAR" : "WINDOW_BEGAN");
    }

    private TripLegBody Describe(
        LedgerState state, DeviceAddress car, Trip trip, Leg leg, string? code, PinnedPlan? plan)
    {
        Timestamp now = ledger.Now();
        LegId id = new(trip.Id, leg.Number);
        LegRequest request = leg.Request;
        bool isUsable =
            leg is { State: LegState.Charging } or { State: LegState.Confirmed, GivenUpAt: null };
        BrokenLeg? ended = state.Of(Tables.BrokenLegs).GetValueOrDefault(id);
        bool hasFee = ended?.Reason == BreakReason.NotUsed && !delays.IsLost(id);
        bool isFreed = delays.IsFreed(id) || (leg.ReplacedBy is null && ended?.At == leg.GivenUpAt);
        return new TripLegBody(
            id, request.Evse, request.Window, request.EnergyWh, request.Tariff,
            TripCosts.CapOf(state, leg, plan),
            leg.State.ToString().ToUpperInvariant(),
            request.Connector,
            isUsable ? code : null,
            isFreed ? null : leg.GivenUpAt,
            TripCosts.IsOpen(leg) ? TripCosts.Of(state, now, trip, leg, plan) : null,
            NeedsAlternative(state, leg, now)
                || (delays.NeedsReplacement(id) && now < request.Window.Until)
                ? Offers.Of(ledger, state, id, now, planOf?.Invoke(car))
                : null,
            TripCosts.FeeOf(state, leg, plan, hasFee ? ended!.DriverTotal : null),
            leg.MovedFrom,
            plan?.Version,
            delays.Find(id) is var arrival && arrival > request.Window.From ? arrival : null,
            leg.State == LegState.Broken ? EnumNames.UpperSnake($"{ended?.Reason}")
                : delays.IsLost(id) ? "NOT_USED"
                : delays.IsFreed(id) ? "NO_SHOW"
                : null);
    }

    private static bool NeedsAlternative(LedgerState state, Leg leg, Timestamp now) =>
        leg is { IsReplaceable: true, GivenUpAt: null }
        && now < leg.Request.Window.Until
        && state.Evses.TryGetValue(leg.Request.Evse, out Evse? evse)
        && (leg.State == LegState.Broken
            || evse is { Availability: not Availability.Available, IsWithdrawn: false });
}

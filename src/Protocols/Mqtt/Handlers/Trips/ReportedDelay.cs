using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Trips;

/// <summary>
/// Replies to request/late, which has no plan. So the legs' energy gives the charging times, and
/// their windows give the drives. It does no I/O.
/// </summary>
internal sealed class ReportedDelay(
    PlanWorld world, IReadOnlyList<HeldStop> stops, Dictionary<LegId, Timestamp>? arrivals)
{
    private readonly LedgerState _state = world.State;
    private readonly HeldStops _held = new(world.State, world.Now, world.Retail);
    private readonly BusyWindows _busy = world.View().Busy;
    private readonly ILookup<LocationId, Evse> _offered = ListOffered(world, stops);

    /// <summary>Replies, and adds the arrivals that the request reports to a table.</summary>
    public static Reply Answer(
        MessageId id, LateRequest request, PlanWorld world,
        Dictionary<LegId, Timestamp>? arrivals = null)
    {
        List<HeldStop> stops = [];
        foreach (LegId each in request.Legs.Distinct())
        {
            if (HeldStop.Find(world, each) is not { IsReserved: true } stop)
            {
                return Reply.Refused(
                    id, ReplyCode.Conflict, $"body.legs: {each} is not reserved; leave it out");
            }

            stops.Add(stop);
        }

        return new ReportedDelay(world, stops, request.Preview == true ? null : arrivals)
            .Answer(id, request.Arrival, request.StayMs);
    }

    /// <summary>Lists the arrivals that a check reports, also at the stops after a delay.</summary>
    public static IEnumerable<(LegId, Timestamp)> ListArrivals(
        CheckRequest request, Reply reply, Timestamp now)
    {
        bool isReport = request.Preview != true && request.Stops.All(each => each.Instead is null)
            && (request.EndedAt is not null || request.Stops.Any(each => each.Arrival is not null));
        if (!isReport || !reply.Ok || !reply.TryRead(out CheckReply? rest, out _))
        {
            return [];
        }

        // A window begins a little before the planned arrival, which is no delay. A computed
        // arrival at the present time shows only that the driver is overdue.
        TimeSpan onTime = RoutingLimits.SlackBefore + RoutingLimits.Grid;
        return
            from each in request.Stops.Index().Skip(request.Started == true ? 1 : 0)
            let stop = each.Item
            let arrival = stop.Arrival ?? rest.Stops.ElementAtOrDefault(each.Index)?.Arrival
            where stop.Leg is not null
            where stop.Arrival is not null
                || (arrival > stop.Window.From.Plus(onTime) && arrival > now)
            select (stop.Leg!.Value, arrival!.Value);
    }

    private Reply Answer(MessageId id, Timestamp arrival, long? stayMs)
    {
        Timestamp planned = stops[0].Leg.Request.Window.From;
        Timestamp horizon = new(world.Now.UnixMs + _state.Rules.HorizonMs);
        if (arrival <= planned || arrival > horizon)
        {
            return Reply.Refused(
                id, ReplyCode.Invalid,
                $"body.arrival: {arrival}; expected a time after {planned}, up to {horizon}");
        }

        TimeSpan delay = (arrival > world.Now ? arrival : world.Now).Since(planned);
        List<StopChoice> choices = Follow(delay, stayMs, movesAll: false);
        int late = choices.Append(null).ToList().FindIndex(each => each?.IsShort != false);
        LateReply offer = new(
            [], Changes: Describe(choices),
            Problem: late < stops.Count ? new(CheckProblem.Late, late) : null);
        if (choices is [{ Change: not StopChange.Move, IsShort: false }, ..])
        {
            return Reply.Done(id, WithExtension(offer));
        }

        // A client without changes replaces all legs in one request, so each one needs a move.
        ImmutableArray<StopChangeBody> moves = Describe(Follow(delay, stayMs, movesAll: true));
        if (moves.Length == stops.Count)
        {
            IEnumerable<LateMoveBody> all = moves.Select(x => new LateMoveBody(x.To!, x.Fee));
            return Reply.Done(id, offer with { Moves = [.. all] });
        }

        LocationId taken = _state.Evses[stops[moves.Length].Leg.Request.Evse].Published.Location;
        string why = $"no suitable EVSE at {taken} is free soon enough; plan the rest of the trip "
            + "again";
        return Reply.Refused(id, ReplyCode.Occupied, why, offer) with { Reason = "NO_LATER_TIME" };
    }

    private static ILookup<LocationId, Evse> ListOffered(
        PlanWorld world, IReadOnlyList<HeldStop> stops)
    {
        HashSet<LocationId> visited =
            [.. stops.Select(each => world.State.Evses[each.Leg.Request.Evse].Published.Location)];
        return world.State.Evses.Values
            .Where(each => visited.Contains(each.Published.Location))
            .Where(each => world.State.IsOffered(each, world.Now))
            .ToLookup(each => each.Published.Location);
    }

    /// <summary>Returns the connectors that serve the driver as well as the reserved ones.
    /// </summary>
    private static IEnumerable<int?> MatchConnectors(LegRequest old, PutEvse from, PutEvse to)
    {
        if (from.Connectors.FirstOrDefault(each => each.Number == old.Connector) is { } named)
        {
            return Matches(named).OrderBy(number => number != named.Number);
        }

        return from.Connectors.All(each => Matches(each).Any()) ? [null] : [];

        IEnumerable<int?> Matches(Connector needed) => to.Connectors
            .Where(each => each.Standard == needed.Standard && each.PowerType == needed.PowerType
                && each.MaxPowerW >= needed.MaxPowerW)
            .Select(each => (int?)each.Number);
    }

    /// <summary>Chooses for each stop, up to the first one that has no window.</summary>
    private List<StopChoice> Follow(TimeSpan delay, long? firstStayMs, bool movesAll)
    {
        List<StopChoice> choices = [];
        Timestamp reported = stops[0].Leg.Request.Window.From.Plus(delay);
        foreach (HeldStop stop in stops)
        {
            LegRequest old = stop.Leg.Request;
            long heldMs = old.Window.Until.UnixMs - old.Window.From.UnixMs;
            TimeSpan stay = TimeSpan.FromMilliseconds(
                Math.Min(choices.Count == 0 ? firstStayMs ?? heldMs : heldMs, heldMs));
            TimeSpan needed =
                ChargingNow.TimeFor(old.EnergyWh, old.Connector, _state.Evses[old.Evse]);

            // The car may charge more slowly than assumed, so the stay keeps its length if it can.
            TimeSpan charging = (needed < stay ? needed : stay) - RoutingLimits.PlugIn;
            TimeSpan slack = needed < stay ? stay - needed : TimeSpan.Zero;
            Timestamp arrival = old.Window.From.Plus(delay);
            arrivals?.TryAdd(stop.Id, arrival);
            Approach car = new(
                arrival, choices.Count == 0 ? reported : old.Window.From, slack, slack,
                HandlerLimits.LateWaitMax);
            ChangeTerms terms =
                StopChanges.Limit(_held.TermsOf(stop), old.Window, Chosen(old.Evse));
            if (movesAll && choices is [.., var last])
            {
                terms = terms with { MoveFrom = last.Window.Until };
            }

            StopEvse[] offered = [.. ListSuitable(old, arrival.Plus(stay)).Select(each =>
                new StopEvse(each.Evse, charging, Busy(each.Evse), each.Tariff == old.Tariff))];
            StopChoice? choice = movesAll
                ? StopChanges.ListMoves(terms, car, offered).FirstOrDefault()
                : StopChanges.Choose(
                    new(old.Evse, charging, Busy(old.Evse)), old.Window, terms, car, offered);
            if (choice is null)
            {
                break;
            }

            // A wait at this stop delays all later ones.
            choices.Add(choice);
            delay = choice.ChargeUntil.Since(old.Window.From) - charging - RoutingLimits.PlugIn;
        }

        return choices;

        IEnumerable<TimeWindow> Chosen(EvseId evse) =>
            choices.Where(each => each.Evse.Id == evse).Select(each => each.Window);

        TimeWindow[] Busy(EvseId evse) => [.. _busy(evse), .. Chosen(evse)];
    }

    private IEnumerable<(EvseId Evse, int? Connector, Digest Tariff)> ListSuitable(
        LegRequest old, Timestamp until)
    {
        PutEvse reserved = _state.Evses[old.Evse].Published;
        return (
            from evse in _offered[reserved.Location].Select(each => each.Published)
            where evse.Guarantee <= reserved.Guarantee
            orderby evse.Evse != old.Evse
            from connector in MatchConnectors(old, reserved, evse)
            let tariff = Vouchers.TariffOf(_state, evse.Evse, connector)!.Value
            where world.Retail?.At(_state, evse.Evse, tariff, until).IsAllowed != false
            select (evse.Evse, connector, tariff)).DistinctBy(each => each.Evse);
    }

    private ImmutableArray<StopChangeBody> Describe(List<StopChoice> choices) =>
    [
        .. stops.Zip(choices, (stop, choice) => _held.Describe(stop, choice.Change, new LegBody(
            choice.Evse.Id, choice.Window, stop.Leg.Request.EnergyWh,
            ListSuitable(stop.Leg.Request, choice.Window.Until)
                .FirstOrDefault(each => each.Evse == choice.Evse.Id).Connector)))
            .OfType<StopChangeBody>(),
    ];

    /// <summary>Adds the first leg as it would be, even if it already covers the delay.</summary>
    private LateReply WithExtension(LateReply offer)
    {
        HeldStop first = stops[0];
        if (offer.Changes is [{ To: { } to } change, ..] && change.Leg == first.Id)
        {
            return offer with
            {
                Extension = new(first.Id, to.Window, to.EnergyWh, change.PriceCap!.Value),
                NoShowFee = change.NoShowFee,
            };
        }

        return offer with
        {
            Extension = Extending.Body(_state, first.Id, first.Leg, first.Plan),
            NoShowFee = TripCosts.Of(_state, world.Now, first.Trip, first.Leg, first.Plan).NotCome,
        };
    }
}

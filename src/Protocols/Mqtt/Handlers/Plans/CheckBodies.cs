using Tomada.DeviceApi;
using Tomada.Node.Handlers.Trips;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>Converts between request/check and the planner's check of a changed trip.</summary>
internal static class CheckBodies
{
    /// <summary>Returns why the request's times cannot belong to a trip, or null.</summary>
    public static string? RejectTimes(CheckRequest request, PlanWorld world)
    {
        Timestamp horizon = new(world.Now.UnixMs + world.State.Rules.HorizonMs);
        if (request.Plan.Departure > horizon)
        {
            return $"body.plan.departure: {request.Plan.Departure}; expected at most {horizon}";
        }

        if (request.EndedAt > horizon)
        {
            return $"body.endedAt: {request.EndedAt}; expected at most {horizon}";
        }

        return request.Stops.Any(stop =>
            stop.Window.Until > horizon || stop.StayUntil > horizon || stop.Arrival > horizon)
            ? $"body.stops: every window, arrival and stay must end by {horizon}"
            : null;
    }

    public static RestQuery Read(CheckRequest request, TripQuery trip, PlanWorld world) => new(
        trip with { Departure = request.Plan.Departure ?? world.Now },
        [.. request.Stops.Select(stop => Read(stop, world))],
        world.Now)
    {
        IsStarted = request.Started == true,
        EndedAt = request.EndedAt,
        MayMove = request.Move == true,
    };

    public static CheckReply Of(CheckRequest request, RestOfTrip rest, PlanWorld world) => new(
        [.. rest.Stops.Select(stop => new CheckedStopBody(
            stop.Evse, stop.Window, stop.ArrivalSocPermille, stop.Departure,
            stop.DepartureSocPermille, stop.EnergyWh, stop.Price,
            PlannedPlug.NumberOf(world.State, stop.Evse, stop.Connector), stop.Arrival))],
        rest.Arrival,
        rest.ArrivalSocPermille,
        rest.Problem is { } problem
            ? new CheckProblemBody((CheckProblem)problem.Kind, problem.Stop, problem.SocPermille)
            : null,
        request.Stops.Any(stop => stop.Leg is not null)
            ? [.. ListChanges(request, rest, world)]
            : null);

    private static ReservedStop Read(CheckStopBody stop, PlanWorld world)
    {
        ReservedStop read = new(
            stop.Evse, stop.Window, (int)stop.EnergyWh, stop.DepartureSocPermille,
            stop.ViasBefore ?? 0, (int)(stop.ExtraWh ?? 0), stop.StayUntil, stop.Instead)
        {
            Arrival = stop.Arrival,
            IsUnreserved = stop.Unreserved == true,
        };
        if (FindChangeable(stop, world) is not { Leg.Request: var leg } held)
        {
            return read;
        }

        // The client asks about an extension that it has not made yet.
        if (stop.Instead is null && (stop.Window.Until > leg.Window.Until
            || stop.EnergyWh > leg.EnergyWh))
        {
            return read;
        }

        // The client may not have learned yet that the leg was moved or extended.
        return read with
        {
            Evse = leg.Evse,
            Window = leg.Window,
            LimitWh = (int)leg.EnergyWh,
            Terms = new HeldStops(world.State, world.Now, world.Retail).TermsOf(held),
        };
    }

    /// <summary>A failed leg can only be replaced by the charger that the driver chose.</summary>
    private static HeldStop? FindChangeable(CheckStopBody stop, PlanWorld world) =>
        stop.Leg is { } id && HeldStop.Find(world, id) is { } held
        && (held.IsReserved || (stop.Instead is not null && held.Leg.IsReplaceable))
            ? held
            : null;

    private static IEnumerable<StopChangeBody> ListChanges(
        CheckRequest request, RestOfTrip rest, PlanWorld world)
    {
        HeldStops legs = new(world.State, world.Now, world.Retail);
        foreach ((int index, RestStop stop) in rest.Stops.Index())
        {
            LegBody to = new(
                stop.Evse, stop.Window, stop.LimitWh,
                PlannedPlug.NumberOf(world.State, stop.Evse, stop.Connector));
            if (FindChangeable(request.Stops[index], world) is { } held
                && legs.Describe(held, stop.Change, to) is { } change)
            {
                bool isUsed = index == 0 && request.EndedAt is not null;
                yield return isUsed ? change with { Used = true } : change;
            }
        }
    }
}

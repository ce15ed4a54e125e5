using Tomada.DeviceApi;
using Tomada.Ledger;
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

        return request.Stops.Any(stop => stop.Window.Until > horizon || stop.StayUntil > horizon)
            ? $"body.stops: every window and stay must end by {horizon}"
            : null;
    }

    public static RestQuery Read(CheckRequest request, TripQuery trip, PlanWorld world) => new(
        trip with { Departure = request.Plan.Departure ?? world.Now },
        [.. request.Stops.Select(stop => new ReservedStop(
            stop.Evse, stop.Window, (int)stop.EnergyWh, stop.DepartureSocPermille,
            stop.ViasBefore ?? 0, (int)(stop.ExtraWh ?? 0), stop.StayUntil, stop.Instead))],
        world.Now)
    {
        IsStarted = request.Started == true,
        MayMove = request.Move == true,
        MayHaveBegun = world.State.Edition.ChargesNow,
    };

    public static CheckReply Of(RestOfTrip rest, LedgerState state) => new(
        [.. rest.Stops.Select(stop => new CheckedStopBody(
            stop.Evse, stop.Window, stop.ArrivalSocPermille, stop.Departure,
            stop.DepartureSocPermille, stop.EnergyWh, stop.Price,
            PlannedPlug.NumberOf(state, stop.Evse, stop.Connector)))],
        rest.Arrival,
        rest.ArrivalSocPermille,
        rest.Problem is { } problem
            ? new CheckProblemBody((CheckProblem)problem.Kind, problem.Stop, problem.SocPermille)
            : null);
}

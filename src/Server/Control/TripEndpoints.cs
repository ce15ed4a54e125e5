using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes for active charging sessions and for the history of trips.</summary>
internal sealed class TripEndpoints(Started<CompanyDevices> started, LedgerClient ledger)
{
    private static readonly ControlParameter s_car = new("id", typeof(string), "The car's ID.");
    private static readonly ControlParameter s_trip = new("id", typeof(Digest), "The trip ID.");

    public static void Map(ControlRoutes routes, Func<TripEndpoints> self)
    {
        routes.Get(
            new("/sessions", "listSessions", StaffRole.Look,
                "List active sessions at this company's EVSEs and of its drivers, newest first."),
            _ => self().ListActive());
        routes.Get(
            new("/cars/{id}/trips", "listCarTrips", StaffRole.Look,
                "List the IDs of a car's latest trips, newest first.", s_car),
            context => self().ListTrips(s_car.Text(context)!));
        routes.Get(
            new("/trips/{id}/timeline", "getTimeline", StaffRole.Look,
                "Get the ledger events and device messages of a trip.", s_trip),
            context => self().TimelineAsync(s_trip.Text(context)!, context.RequestAborted));
    }

    internal static ActiveSessionAnswer[] ActiveSessions(LedgerState state, CompanyId company) =>
    [
        .. from session in state.Sessions.Values
           where session.State == SessionState.Active
           where session.Home == company || session.Evse.Company == company
           orderby session.Start.At descending
           select new ActiveSessionAnswer(
               session, session.LastAt > session.Start.At ? CdrCheck.CostOf(state, session) : null),
    ];

    private ActiveSessionAnswer[] ListActive() => ActiveSessions(ledger.State, ledger.Self);

    private string[] ListTrips(string car) =>
        [.. started.Require().TripsOf(car).Select(each => each.ToString())];

    /// <summary>Reads every block since the trip was proposed, on the thread pool.</summary>
    private async Task<TimelineAnswer> TimelineAsync(string id, CancellationToken stop)
    {
        if (!Digest.TryParse(id, out Digest digest))
        {
            throw ControlProblem.Invalid("trip ID", id, "64 lower-case hexadecimal digits");
        }

        CompanyDevices devices = started.Require();
        return await Task.Run(() => devices.Timeline(new TripId(digest), stop), stop)
            ?? throw ControlProblem.NotFound(
                $"Trip {id} is in no block of this node. Check the ID. If this node has pruned "
                + "the trip's blocks, ask a member that keeps them.");
    }
}

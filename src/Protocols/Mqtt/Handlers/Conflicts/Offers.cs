using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Locations;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Conflicts;

/// <summary>What the ledger offers a driver instead of a broken leg.</summary>
internal static class Offers
{
    /// <summary>Free now; nothing is held by showing it.</summary>
    public static ImmutableArray<AlternativeBody> Of(
        HandlerLedger ledger, LedgerState state, LegId broken, Timestamp now, RetailPlan? plan)
    {
        Trip trip = state.Trips[broken.Trip];
        LegRequest request = trip.Legs[broken.Number - 1].Request;

        // An EVSE that was only freed still works, so the driver can reserve it again.
        EvseId? failed =
            trip.Legs[broken.Number - 1].State == LegState.Unused ? null : request.Evse;
        AlternativeQuery query = new()
        {
            From = PlaceOf(state, state.Evses[request.Evse].Published),
            Plugs = PlugsOf(state.Evses[request.Evse].Published),
            Window = request.Window,
            Now = now,
            Until = trip.Legs.Skip(broken.Number)
                .Where(leg => leg.State == LegState.Confirmed)
                .Select(leg => (Timestamp?)leg.Request.Window.From).FirstOrDefault(),
        };
        Estimates prices = new(state, plan);
        bool isOnMap = HasRoad(state.Evses[request.Evse]);
        IEnumerable<AlternativeEvse> all = ledger.Locations(state).Tree.Within(Around(query.From))
            .SelectMany(location => location.Evses)
            .Select(each => state.Evses.GetValueOrDefault(each.Evse)).OfType<Evse>()
            .Where(evse => state.IsOffered(evse, now) && evse.Published.Evse != failed)
            .Where(evse => prices.RetailAt(evse.Published.Evse)?.IsAllowed != false)
            .Where(evse => !isOnMap || HasRoad(evse))
            .Select(evse => new AlternativeEvse(
                evse.Published.Evse, evse.Published.Location, PlaceOf(state, evse.Published),
                PlugsOf(evse.Published)));
        return
        [
            .. AlternativeFinder.Find(query, all, Busy).Select(
                each => new AlternativeBody(
                    each.Evse, each.Location, each.DistanceM, each.Window, request.EnergyWh,
                    prices.At(each.Evse, each.Charging, request.EnergyWh)!.Value)),
        ];

        IReadOnlyList<TimeWindow> Busy(EvseId evse) =>
        [
            .. state.Calendar.GetValueOrDefault(evse, []).Select(booking => booking.Window),
            .. prices.ListUnpriced(evse, now),
        ];

        bool HasRoad(Evse evse) => ledger.HasRoad(state.Locations[evse.Published.Location]);
    }

    /// <summary>Returns a rectangle that contains every alternative for a position.</summary>
    private static GeoBox Around(GeoPoint at)
    {
        // A degree of latitude has a little more than 110 km.
        const int High = (int)(RoutingLimits.AlternativeDistanceMaxM * 1e6 / 110_000);
        (int latitude, int longitude) = at;
        double wide = High / Math.Cos(double.DegreesToRadians((Math.Abs(latitude) + High) / 1e6));
        GeoBox band = GeoBox.World with { South = latitude - High, North = latitude + High };
        return wide < 0 || Math.Abs(longitude) + wide >= band.East
            ? band
            : band with { West = longitude - (int)wide, East = longitude + (int)wide };
    }

    private static GeoPoint PlaceOf(LedgerState state, PutEvse evse)
    {
        PutLocation location = state.Locations[evse.Location];
        return new GeoPoint(location.LatitudeE6, location.LongitudeE6);
    }

    private static ImmutableArray<PlannerConnector> PlugsOf(PutEvse evse) =>
        [.. evse.Connectors.Select(plug => new PlannerConnector(
            plug.Standard, plug.PowerType, plug.MaxPowerW))];
}

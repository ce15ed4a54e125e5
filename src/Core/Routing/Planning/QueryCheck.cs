using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// Whether a query makes sense: every refusal names the field and what is allowed.
/// </summary>
internal static class QueryCheck
{
    private static readonly TimeSpan s_waitMax = TimeSpan.FromHours(24);

    public static PlanResult.InvalidQuery? Refuse(TripQuery query, RoadGraph roads)
    {
        if (roads.Find(query.From) is null)
        {
            return new("from", $"'{query.From}' is not a place on the road map");
        }

        if (roads.Find(query.To) is null)
        {
            return new("to", $"'{query.To}' is not a place on the road map");
        }

        Spot[] ends = Spot.EndsOf(roads, query);
        if (query.Vias.IsEmpty && IsSame(ends[0], ends[1]))
        {
            return Same("to", $"'{query.To}' is also the start; choose another place or add a via");
        }

        if (RefuseVias(query, roads, ends) is { } via)
        {
            return via;
        }

        return OutOfRange("startSocPermille", query.StartSocPermille, 0, 1000)
            ?? OutOfRange("reserveSocPermille", query.ReserveSocPermille, 0, 900)
            ?? OutOfRange("arrivalSocPermille", query.ArrivalSocPermille ?? 0, 0, 1000)
            ?? OutOfRange("chargeMaxPermille", query.ChargeMaxPermille, 100, 1000)
            ?? OutOfRange("payloadKg", query.PayloadKg ?? 0, 0, RoutingLimits.PayloadMaxKg)
            ?? OutOfRange(
                "temperatureC",
                query.TemperatureC ?? 0,
                RoutingLimits.TemperatureMinC,
                RoutingLimits.TemperatureMaxC)
            ?? OutOfRange("gapPermille", query.GapPermille, 0, 100)
            ?? OutOfRange("plansMax", query.PlansMax, 1, RoutingLimits.PlansMax)
            ?? OutOfRange("stopsMax", query.StopsMax, 0, RoutingLimits.StopsMax)
            ?? OutOfRange("speedMaxKmh", query.SpeedMaxKmh, 20, RoutingLimits.SpeedMaxKmh)
            ?? RefuseWait(query.WaitMax)
            ?? RefusePrice("priceMax", query.PriceMax, query)
            ?? RefusePrice("pricePerKwhMax", query.PricePerKwhMax, query);
    }

    /// <summary>Returns whether no road of the map lies between two positions.</summary>
    private static bool IsSame(Spot one, Spot other) => one == other || (one.Node == other.Node
        && one.Access?.Lanes.IsEmpty != false && other.Access?.Lanes.IsEmpty != false);

    private static PlanResult.InvalidQuery Same(string field, string why) =>
        new(field, why, IsSamePlace: true);

    private static PlanResult.InvalidQuery? OutOfRange(string field, int value, int min, int max) =>
        value >= min && value <= max ? null : new(field, $"{value} is not between {min} and {max}");

    private static PlanResult.InvalidQuery? RefuseWait(TimeSpan wait) =>
        wait >= TimeSpan.Zero && wait <= s_waitMax
            ? null
            : new("waitMax", $"{wait} is not between 0 and 24 hours");

    private static PlanResult.InvalidQuery? RefusePrice(
        string field, Money? given, TripQuery query) =>
        given is not { } cap || (cap.Currency == query.Currency && cap.Amount >= 0)
            ? null
            : new(field, $"{cap} must be zero or more, in {query.Currency}");

    private static PlanResult.InvalidQuery? RefuseVias(
        TripQuery query, RoadGraph roads, Spot[] ends)
    {
        if (query.Vias.Length > RoutingLimits.ViasMax)
        {
            return new("via", $"{query.Vias.Length} places; the limit is {RoutingLimits.ViasMax}");
        }

        foreach ((int index, ViaPlace via) in query.Vias.Index())
        {
            if (roads.Find(via.Place) is null)
            {
                return new("via", $"'{via.Place}' is not a place on the road map");
            }

            if (IsSame(ends[index], ends[index + 1]))
            {
                return Same("via", $"'{via.Place}' is the same as the place before it");
            }

            if (via.Stay < TimeSpan.Zero || via.Stay > RoutingLimits.StayMax)
            {
                return new("via", $"a stay of {via.Stay} is not between 0 and 48 hours");
            }
        }

        return query.Vias.IsEmpty || !IsSame(ends[^2], ends[^1])
            ? null
            : Same("via", $"'{query.To}' is already the destination");
    }
}

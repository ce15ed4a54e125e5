using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>Turns the planner's failures into reasons that an app can translate.</summary>
internal static class NoPlanBodies
{
    /// <summary>Returns null for a plan, and for a failure that the driver cannot fix.</summary>
    public static NoPlanBody? Of(PlanResult result, RoadGraph roads) => result switch
    {
        PlanResult.InvalidQuery { IsSamePlace: true } invalid =>
            new NoPlanBody(NoPlanReason.SamePlace, invalid.Field),
        PlanResult.NoRoad none => Between(NoPlanReason.NoRoad, none.From, none.To, roads),
        PlanResult.NoPlan { Failing: var leg } none => none.Changes.Aggregate(
            Between(NoPlanReason.OutOfRange, leg.From, leg.To, roads) with
            {
                NeedWh = leg.NeedWh,
                HaveWh = leg.HaveWh,
            },
            With),
        PlanResult.SearchTooLarge => new NoPlanBody(NoPlanReason.TooComplex),
        _ => null,
    };

    private static NoPlanBody Between(
        NoPlanReason reason, PlaceId from, PlaceId to, RoadGraph roads) =>
        new(reason, From: roads.Find(from)?.Name, To: roads.Find(to)?.Name);

    private static NoPlanBody With(NoPlanBody body, PlanChange change) => change switch
    {
        PlanChange.StartSoc soc => body with { StartSocPermille = soc.SocPermille },
        PlanChange.ReserveSoc soc => body with { ReserveSocPermille = soc.SocPermille },
        PlanChange.ArrivalSoc soc => body with { ArrivalSocPermille = soc.SocPermille },
        PlanChange.Speed speed => body with { SpeedMaxKmh = speed.SpeedMaxKmh },
        PlanChange.Wait wait => body with { WaitMaxMs = (long)wait.Longest.TotalMilliseconds },
        PlanChange.PriceCap cap => body with { PriceMax = cap.Price },
        PlanChange.PricePerKwhCap cap => body with { PricePerKwhMax = cap.Price },
        PlanChange.AnyConnector any => body with
        {
            Connectors = [.. any.Connectors.Select(each => ConnectorStandards.OcpiName(each))],
        },
        PlanChange.AllowAvoided allow => body with
        {
            Companies = [.. allow.Companies.Select(each => each.Value)],
        },
        // A request cannot limit the number of stops.
        PlanChange.Stops => body,
        _ => throw new System.Diagnostics.UnreachableException(change.GetType().Name),
    };
}

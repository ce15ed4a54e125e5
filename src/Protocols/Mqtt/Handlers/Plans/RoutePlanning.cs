using System.Diagnostics.Metrics;
using Tomada.DeviceApi;
using Tomada.Node.Common;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Evses;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>
/// Plans over what the ledger offers at this moment and what this company's EVSEs show. Several
/// requests can run at once.
/// </summary>
public sealed class RoutePlanning
{
    private static readonly Meter s_meter = new(BrokerMetrics.MeterName);

    private static readonly Counter<long> s_lookups = s_meter.CreateCounter<long>(
        "tomada.route.lookups",
        description: "Tables of drives that the planner needed, by whether they were cached.");

    private readonly Lock _caching = new();
    private readonly RoadGraph _roads;
    private readonly SiteCatalog _sites;

    public RoutePlanning(LocationRoads roads)
    {
        _roads = roads.Graph;
        LegCache legs = new(_roads)
        {
            RunAlone = run =>
            {
                lock (_caching)
                {
                    run();
                }
            },
            OnLookup = isHit => s_lookups.Add(
                1, new KeyValuePair<string, object?>("result", isHit ? "hit" : "miss")),
        };
        _sites = new SiteCatalog(legs, roads);
    }

    /// <summary>How many tables of drives were made.</summary>
    public int LegTablesMade => _sites.LegTablesMade;

    /// <summary>Reports the EVSEs that the latest plan had to ignore.</summary>
    internal IEnumerable<HealthFinding> CheckHealth() => _sites.Findings;

    /// <summary>
    /// Answers a plan request; a refusal names the field or says what would help.
    /// </summary>
    public Reply Plan(
        MessageId re, PlanRequest request, PlanWorld world, PlanBudget? budget = null)
    {
        PlanPositions positions = new(_roads);
        request = positions.Resolve(request);
        if (positions.OffMap is var (field, text))
        {
            string far = $"body.{field}: {text} is more than "
                + $"{RoutingLimits.OffMapMaxM / 1000} km from this node's road map; "
                + "choose a position that the map covers";
            return Reply.Refused(re, ReplyCode.NotFound, far) with
            {
                NoPlan = new NoPlanBody(NoPlanReason.OffMap, field),
            };
        }

        if (!PlanReading.TryRead(
            request, world.Now, world.Currencies(), out TripQuery? query, out string? why))
        {
            return Reply.Refused(re, ReplyCode.Invalid, why);
        }

        PlanResult result = Plan(positions.AddWays(query), world, budget);
        if (result is not PlanResult.Found found)
        {
            return Reject(re, result) with { NoPlan = NoPlanBodies.Of(result, _roads) };
        }

        PlanReply plans = PlanBodies.Fit(
            found.Plans, stop => PlannedPlug.NumberOf(world.State, stop.Evse, stop.Connector),
            _roads, world.IsLocked, evse => EvseZones.Of(world.State, evse));
        return Reply.Done(
            re, positions.Snapped.IsEmpty ? plans : plans with { Snapped = positions.Snapped });
    }

    /// <summary>Checks whether the car can drive the rest of a trip.</summary>
    public Reply Check(MessageId re, CheckRequest request, PlanWorld world)
    {
        PlanPositions positions = new(_roads);
        PlanRequest plan = positions.Resolve(request.Plan);
        if (!PlanReading.TryRead(
            plan, world.Now, world.Currencies(), out TripQuery? trip, out string? why))
        {
            return Reply.Refused(re, ReplyCode.Invalid, $"body.plan{why["body".Length..]}");
        }

        if (CheckBodies.RejectTimes(request, world) is { } tooFar)
        {
            return Reply.Refused(re, ReplyCode.Invalid, tooFar);
        }

        RestOfTrip? rest = _sites.PlannerOf(world.State).Check(
            CheckBodies.Read(request, positions.AddWays(trip), world), world.View(),
            out PlanResult.InvalidQuery? invalid);
        return rest is null
            ? Reject(re, invalid!)
            : Reply.Done(re, CheckBodies.Of(request, rest, world));
    }

    /// <summary>Plans a query within a budget, by default a whole one.</summary>
    public PlanResult Plan(TripQuery query, PlanWorld world, PlanBudget? budget = null) =>
        _sites.PlannerOf(world.State).Plan(query, world.View(), budget);

    private static Reply Reject(MessageId re, PlanResult result) => result switch
    {
        PlanResult.InvalidQuery invalid =>
            Reply.Refused(re, ReplyCode.Invalid, $"body.{invalid.Field}: {invalid.Why}"),
        PlanResult.NoRoad none => Reply.Refused(
            re, ReplyCode.NotFound, $"no road leads from {none.From} to {none.To}"),
        PlanResult.NoPlan none => Reply.Refused(re, ReplyCode.NotFound, Explain(none)),
        PlanResult.SearchTooLarge => Reply.Refused(
            re, ReplyCode.Unavailable,
            "the journey has too many possible plans; split it into shorter ones"),
        _ => throw new System.Diagnostics.UnreachableException(result.GetType().Name),
    };

    /// <summary>Which drive fails and what would help, in at most the characters of a reason.
    /// </summary>
    public static string Explain(PlanResult.NoPlan none)
    {
        FailingLeg at = none.Failing;
        string drive =
            at.From == at.To ? $"to a charger near {at.To}" : $"from {at.From} to {at.To}";
        string problem = at.NeedWh <= at.HaveWh
            ? "no plan stays within the limits of the request"
            : $"driving {drive} needs {at.NeedWh} Wh with the reserve at {none.TemperatureC} °C, "
                + $"but at most {at.HaveWh} Wh are left";
        string changes = string.Join(", or ", none.Changes);
        string whole = changes.Length == 0 ? problem : $"{problem}; it would help to {changes}";
        return whole[..Math.Min(DeviceLimits.TextMax, whole.Length)];
    }
}

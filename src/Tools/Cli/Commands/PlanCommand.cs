using System.Collections.Immutable;
using System.CommandLine;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Node.Handlers.Plans;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada plan</c>: plans a trip from files, without a node.</summary>
internal static class PlanCommand
{
    private const string Help =
        """
        Plan a trip offline, from files of roads and stations.

        The command contacts no node, so it treats every EVSE as free while its location is open,
        and it cannot reserve. Without --roads and --stations, it uses the demo's region. To plan
        with live availability, use 'tomada car'. It exits with code 1 if there is no plan.

        Examples:
          tomada plan salvador recife
          tomada plan salvador recife --objective cheapest --start 60% --plans 5
          tomada plan salvador recife --via maceio --arrival 40% --price-max 150
          tomada plan -22.91,-43.17 -22.51,-43.18 --roads roads.graph --stations ocpi
        """;

    private static readonly Argument<string> s_from = new("from")
    {
        Description = "The origin: a town, a place's ID or name, or LAT,LON.",
    };

    private static readonly Argument<string> s_to =
        new("to") { Description = "The destination, in the same form." };

    private static readonly Option<FileInfo?> s_roads = new("--roads")
    {
        Description = "A road graph from 'tomada import osm'. Default: the demo's roads.",
    };

    private static readonly Option<string?> s_stations = new("--stations")
    {
        Description = "A station folder from 'tomada import', or a file of OCPI locations. "
            + "Default: the demo's stations.",
    };

    private static readonly Option<decimal?> s_price = PlanOptions.Decimal(
        "--price", "The price per kWh for EVSEs without a tariff. Without it, they are skipped.");

    private static readonly Option<string> s_car = new("--car")
    {
        Description = "The car: an ID from 'tomada cars', or a JSON file with a car model.",
        DefaultValueFactory = _ => "byd-dolphin",
    };

    private static readonly PlanOptions s_wishes = new();

    private static readonly Option<int?> s_start =
        PlanOptions.Percent("--start", "State of charge at the start, in percent. Default: 90.");

    private static readonly Option<FileInfo?> s_json =
        new("--json") { Description = "Also write the plans to this file as JSON." };

    public static Command Create()
    {
        Command command = new("plan", Help)
        {
            s_from, s_to, s_car, s_start, s_roads, s_stations, s_price, s_json,
        };
        s_wishes.AddTo(command);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        RoadGraph roads = OfflineWorld.ReadRoads(parsed.GetValue(s_roads));
        OfflineWorld world = parsed.GetValue(s_stations) is { } stations
            ? FileStations.Read(
                roads, stations, parsed.GetValue(s_price), s_wishes.Departure(parsed) ?? Now())
            : OfflineWorld.OfDemo(roads);
        if (!TripPlanner.TryCreate(roads, world.Sites, out TripPlanner? planner, out string? why))
        {
            throw UserException.Configuration(why);
        }

        PlanResult result = planner.Plan(Query(parsed, world), world.View());
        if (result is PlanResult.NoPlan && world.Sites.IsEmpty
            && parsed.GetValue(s_stations) is { } path)
        {
            throw UserException.Configuration(
                $"{path}: no usable EVSE is left: "
                + string.Join("; ", world.LeftOut.Select(each => $"{each.Value} {each.Key}"))
                + (parsed.GetValue(s_price) is null
                    ? "; use --price to include unpriced connectors"
                    : ""));
        }

        ImmutableArray<PlanBody> plans = result is PlanResult.Found found
            ? [.. found.Plans.Select(plan => PlanBodies.Of(plan, world.ZoneOf))]
            : [];
        PlanOutput.Show(world, plans);
        if (parsed.GetValue(s_json) is { } target)
        {
            PlanOutput.Write(target, plans, PlanOutput.WhyNot(result), world.LeftOut);
        }

        return PlanOutput.WhyNot(result) is not { } reason ? ExitCodes.Passed
            : throw new UserException(
                result is PlanResult.InvalidQuery ? ExitCodes.Usage : ExitCodes.Failed, reason);
    }

    private static Timestamp Now() =>
        new(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());

    private static TripQuery Query(ParseResult parsed, OfflineWorld world)
    {
        PlanPlaces places = new(world.Roads);
        PlanRequest request = s_wishes.Read(
            parsed,
            places.Find("from", parsed.GetRequiredValue(s_from)),
            places.Find("to", parsed.GetRequiredValue(s_to)),
            parsed.GetValue(s_start) ?? 900,
            CarLibrary.Find("--car", parsed.GetRequiredValue(s_car)),
            world.Currency,
            via => places.Find("--via", via));
        PlanPositions positions = new(world.Roads);
        request = positions.Resolve(request);
        return PlanReading.TryRead(
            request, Now(), world.Currencies, out TripQuery? query, out string? why)
            ? positions.AddWays(query) with
            {
                Currency = world.Currency,
                WindowsFrom = default,
                Departure = request.Departure ?? query.Departure,
            }
            : throw UserException.Usage(why);
    }
}

using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Plans and reserves Alice's trip across all three companies. Bruno, a customer of company B,
/// competes for the same charge points.
/// </summary>
internal sealed class DemoTrip(DemoWorld world, DemoCar alice, DemoCar bruno)
{
    /// <summary>Trips that are timed, one per day, within the rules' horizon of 30 days.</summary>
    private const int MeasuredTrips = 20;

    private const double ConfirmationLimitMs = 3_000;

    /// <summary>The time in which a node's forecast follows a change at a station.</summary>
    private static readonly TimeSpan s_forecastDelay = TimeSpan.FromSeconds(1);

    private readonly Latencies _confirmations = new();

    /// <summary>The last day after Alice's trip on which its stops are reserved.</summary>
    private int _lastDay = MeasuredTrips + 1;

    /// <summary>The id of Alice's trip, once it is confirmed.</summary>
    public string Id { get; private set; } = "";

    /// <summary>The id of Bruno's rejected trip.</summary>
    public string RefusedId { get; private set; } = "";

    /// <summary>The stops of Alice's trip, once it is planned.</summary>
    public ImmutableArray<StopBody> Stops { get; private set; } = [];

    public DemoCar Alice => alice;

    public static async Task<DemoTrip> PrepareAsync(DemoWorld world, CancellationToken stop)
    {
        DemoCar[] cars = await Task.WhenAll(
            DemoCar.StartAsync(world, world.A, "car-1", "Alice", stop),
            DemoCar.StartAsync(world, world.B, "car-2", "Bruno", stop));
        if (world.Backends is not null)
        {
            await world.A.Control.AddCardAsync(
                new AddCardRequest(DemoBackendStop.Card, Label: "Alice", Driver: "car-1"), stop);
        }

        return new DemoTrip(world, cars[0], cars[1]);
    }

    /// <summary>Returns the trip id of a reservation that must have succeeded.</summary>
    public static string RequireConfirmed(JsonElement answer) =>
        Text(DemoCar.Require(answer, "The reservation"), "trip");

    /// <summary>
    /// Plans Alice's trip. The planner avoids stations that have just connected, until their CPO's
    /// next forecast arrives.
    /// </summary>
    public async Task<PlanBody> PlanAsync(CancellationToken stop)
    {
        for (int attempt = 1; ; attempt++)
        {
            PlanBody plan = await alice.PlanAsync([], stop);
            int owners = plan.Stops.DistinctBy(each => each.Evse.Company).Count();
            if (owners == world.Founders.Count || attempt == DemoWorld.AttemptsMax)
            {
                return plan;
            }

            await Task.Delay(s_forecastDelay, stop);
        }
    }

    public async Task ReserveAsync(CancellationToken stop)
    {
        world.Display.Chapter(
            $"Alice reserves a trip from {world.Data.NameOf(world.Data.Trip.From.Value)} to "
            + world.Data.NameOf(world.Data.Trip.To.Value));
        world.Display.Step($"Alice is a customer of {world.A.Name}, which plans the trip for her:");
        PlanBody plan = await PlanAsync(stop);
        world.Display.Route(plan, world);
        Stops = plan.Stops;
        Id = RequireConfirmed(await _confirmations.MeasureAsync(() => alice.ReserveAsync(stop)));
        world.Prove(
            Criterion.Exactly(
                "route-across-owners",
                Stops.Select(each => each.Evse.Company).Distinct().Count(),
                world.Founders.Count,
                "owners",
                "The route needs a charging stop at each of the three companies."),
            ["trips", Id]);
        world.Alice.Begin(Id, plan, world.Data.Trip.StartSocPermille);
        int confirmed = 0;
        foreach (DemoCompany company in world.Companies)
        {
            TripAnswer trip = await world.ConfirmedAsync(company, Id, stop);
            confirmed += trip.Legs.Count(leg => leg.State == LegState.Confirmed);
        }

        world.Prove(
            Criterion.Exactly(
                "atomic-reservation",
                confirmed,
                Stops.Length * world.Companies.Count,
                "legs",
                $"One transaction reserves all {Stops.Length} stops. Paxos decides it, and every "
                + "company sees them confirmed."),
            ["trips", Id],
            ("ms", _confirmations.Percentile(50)));
        await AcknowledgedAsync(stop);
    }

    /// <summary>Bruno asks for free charge points, and for Alice's at the last stop.</summary>
    public async Task RefuseSecondAsync(CancellationToken stop)
    {
        StopBody last = Stops[^1];
        List<EvseId> booked = await world.A.Public.Trips()
            .SelectMany(trip => trip.Legs).Select(leg => leg.Evse).ToListAsync(stop);
        string[] legs =
        [
            .. Stops[..^1].Select(each => LegOf(each, NeighbourOf(each.Evse, booked))),
            LegOf(last, last.Evse),
        ];
        JsonElement answer = await bruno.ReserveLegsAsync(legs, stop);
        bool isExplained = Text(answer, "code") == "OCCUPIED"
            && Text(answer, "why").Contains(last.Evse.ToString(), StringComparison.Ordinal);
        TransactionAnswer? rejected = await world.UntilAsync(
            "the rejection to reach every company",
            () => world.C.Public.Transactions(nameof(ProposeTrip))
                .FirstOrDefaultAsync(each => each.Outcome.Code == OutcomeCode.WindowTaken, stop)
                .AsTask(),
            found => found is not null,
            stop);
        RefusedId = rejected!.Id.ToString();
        int stillHeld = await world.C.Public.Trips()
            .Where(trip => trip.Home == world.B.Id && trip.Legs.Count() == legs.Length)
            .SelectMany(trip => trip.Legs)
            .CountAsync(leg => leg.State is LegState.Held or LegState.Accepted, stop);
        world.Prove(
            Criterion.Exactly(
                "all-or-nothing-on-refusal",
                stillHeld + (isExplained ? 0 : 1),
                0,
                "legs held",
                $"Bruno, a customer of {world.B.Name}, asks for {legs.Length} stops. The last is "
                + $"Alice's charge point in {world.Data.TownOf(last.Evse)} at "
                + $"{Display.Clock(last.Window.From)}, so the ledger rejects his whole trip and "
                + "holds none of the stops."),
            ["trips", RefusedId],
            ("count", legs.Length));
    }

    /// <summary>Times reservations of the same stops on the following days.</summary>
    public async Task MeasureAsync(CancellationToken stop)
    {
        if (!world.Options.RunsEveryCheck)
        {
            world.Record(world.Target(
                "trip-p95",
                "Reserve a trip at three companies",
                _confirmations.Percentile(95),
                ConfirmationLimitMs));
            return;
        }

        for (int day = 1; day <= MeasuredTrips; day++)
        {
            string[] legs = [.. Stops.Select(each => LegOf(each, each.Evse, day))];
            RequireConfirmed(
                await _confirmations.MeasureAsync(() => bruno.ReserveLegsAsync(legs, stop)));
        }

        world.Prove(
            world.Target(
                "trip-p95",
                "Reserve a trip at three companies (p95)",
                _confirmations.Percentile(95),
                ConfirmationLimitMs,
                $"Bruno reserves the same route on each of the next {MeasuredTrips} days. The "
                + $"median reservation takes {_confirmations.Percentile(50):F0} ms."),
            [],
            ("count", _confirmations.Count));
    }

    /// <summary>
    /// Uses the last stop on a day that no other step needs. Alice cancels it, so that her first
    /// trip is the one that she drives.
    /// </summary>
    public Task PassOnAsync(CancellationToken stop) => new DemoWaiting(world, alice, bruno)
        .RunAsync(LegOf(Stops[^1], Stops[^1].Evse, MeasuredTrips + 1), stop);

    /// <summary>Reserves the route's stops at the running companies, on a day that is still free.
    /// </summary>
    public async Task<string> ReserveAtRunningAsync(CancellationToken stop)
    {
        int day = ++_lastDay;
        return RequireConfirmed(await (world.B.IsUp ? bruno : alice).ReserveLegsAsync(
            Stops.Where(each => world.Company(each.Evse.Company).IsUp)
                .Select(each => LegOf(each, each.Evse, day)),
            stop));
    }

    /// <summary>Has Alice ask for another company's charge point, and returns the answer.</summary>
    public Task<JsonElement> AskOnceMoreAsync(CancellationToken stop)
    {
        StopBody other = Stops.First(each => each.Evse.Company != world.A.Id);
        EvseId free = NeighbourOf(other.Evse, [other.Evse]);
        return alice.ReserveLegsAsync([LegOf(other, free, daysLater: 2)], stop);
    }

    private async Task AcknowledgedAsync(CancellationToken stop)
    {
        string[] legs =
        [
            .. Stops.Index().Where(each => !world.IsAtBackend(each.Item.Evse))
                .Select(each => $"{Id}/{each.Index + 1}"),
        ];
        StationAnswer[][] stations = await world.UntilAsync(
            "the charging stations to acknowledge the reservation",
            () => Task.WhenAll(
                world.Companies.Select(company => company.Control.StationsAsync(stop))),
            all => legs.All(leg => Acknowledged(all).Contains(leg)),
            stop);
        world.Prove(Criterion.Exactly(
            "stations-acknowledged",
            legs.Count(leg => Acknowledged(stations).Contains(leg)),
            legs.Length,
            "windows",
            world.Backends is null
                ? "Each charging station acknowledges its reservation."
                : $"The charging stations of {world.A.Name} and {world.B.Name} acknowledge "
                    + "their reservations."));
    }

    private static IEnumerable<string> Acknowledged(StationAnswer[][] stations) =>
        stations.SelectMany(each => each).SelectMany(
            station => station.Evses).SelectMany(evse => evse.Acknowledged);

    private static string LegOf(StopBody stop, EvseId evse, int daysLater = 0)
    {
        TimeSpan later = TimeSpan.FromDays(daysLater);
        return $"{evse},{stop.Window.From.Plus(later)},{stop.Window.Until.Plus(later)},"
            + $"{stop.EnergyWh}";
    }

    /// <summary>Finds an EVSE at the same location that no trip has asked for.</summary>
    private EvseId NeighbourOf(EvseId evse, List<EvseId> booked) =>
        world.Data.SiteOf(evse).Evses.First(other => !booked.Contains(other.Id)).Id;

    private static string Text(JsonElement element, string name) =>
        element.GetProperty(name).GetString() ?? "";
}

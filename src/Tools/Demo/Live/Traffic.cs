using System.Collections.Concurrent;
using Tomada.Demo.Scenario;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Live;

/// <summary>The simulated cars, which plan, reserve and charge through their companies' nodes.
/// </summary>
internal sealed class Traffic(DemoWorld world, LiveTasks tasks)
{
    /// <summary>How many of the clock's reaction times pass from planning to leaving.</summary>
    private const int LeadReactions = 3;

    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_requestMax = TimeSpan.FromMinutes(1);

    // The low batteries make each car stop soon, and at other companies.
    private static readonly Tour[] s_tours =
    [
        new("Bia", "aracaju", "recife", 150),
        new("Caio", "recife", "aracaju", 550),
        new("Duda", "salvador", "maceio", 200),
        new("Enzo", "maceio", "feira-de-santana", 350),
        new("Flora", "esplanada", "caruaru", 400),
        new("Gil", "propria", "salvador", 500),
    ];

    private readonly ConcurrentQueue<CarTrack> _tracks = [];

    /// <summary>1 while a car plans and reserves, so that no other one picks the same stop.
    /// </summary>
    private int _isReserving;

    public IEnumerable<CarTrack> Tracks => _tracks;

    /// <summary>Whether cars begin new trips. They always finish the current one.</summary>
    public bool MayDepart { get; set; }

    /// <summary>The start of the trip that is being reserved, for which the clock waits.</summary>
    public Timestamp? Departure { get; private set; }

    public void Start()
    {
        foreach ((int index, Tour tour) in s_tours.Index())
        {
            DemoCompany home = world.Founders[index % world.Founders.Count];
            CarTrack track = new(tour.Driver, home.Id, world.Data);
            _tracks.Enqueue(track);
            tasks.Start(stop => ShuttleAsync(home, tour, track, stop));
        }
    }

    /// <summary>Enrolls a car, and keeps it connected until the demo ends.</summary>
    public async Task<CarClient> ConnectAsync(
        DemoCompany home, string driver, IProgress<CarEvent> events, CancellationToken stop)
    {
        (CarConfig config, _) = await DemoCar.ConfigureAsync(
            home, $"car-{driver.ToLowerInvariant()}", driver, world.Data, world.Cables, stop);
        CarClient car = new(config.ToOptions(), events);
        world.Clock.Add(home, car.Clock);
        tasks.Start(async ending =>
        {
            await using (car)
            {
                await car.RunAsync(ending);
            }
        });
        return car;
    }

    /// <summary>Charges a car that is not on the map, unless the station rejects it.</summary>
    public Task PlugInAsync(Presented presented, PlannedCharge charge, CancellationToken stop)
    {
        LedgerClock clock = world.Stations.Find(presented.Evse)?.Clock ?? world.Clock.Ledger;
        return LiveTasks.TryAsync(
            ending => new TypedPlug(world.Cables, clock, new Progress<CarEvent>()).ChargeAsync(
                presented, charge.Vehicle, charge.ArrivalSocPermille, charge.EnergyWh, ending),
            Timeout.InfiniteTimeSpan,
            stop);
    }

    private async Task ShuttleAsync(
        DemoCompany home, Tour tour, CarTrack track, CancellationToken stop)
    {
        CarClient? car = null;
        for (; ; await Task.Delay(s_pause * Random.Shared.NextDouble(), stop))
        {
            if (!MayDepart || !home.IsUp || Interlocked.Exchange(ref _isReserving, 1) == 1)
            {
                continue;
            }

            KeptTrip? trip = null;
            try
            {
                await LiveTasks.TryAsync(
                    async ending => trip = await ReserveAsync(
                        car ??= await ConnectAsync(home, tour.Driver, track, ending), tour, ending),
                    s_requestMax,
                    stop);
            }
            finally
            {
                (Departure, _isReserving) = (null, 0);
            }

            if (trip is not null)
            {
                track.Begin($"{trip.Trip}", trip.Plan!, car!.SocPermille);
                await DriveAsync(car, trip, stop);
            }
        }
    }

    /// <summary>Returns null if no trip is possible now, as when a company is down.</summary>
    private async Task<KeptTrip?> ReserveAsync(CarClient car, Tour tour, CancellationToken stop)
    {
        await car.WaitForNetworkAsync(stop);

        // The driver has charged a little at home.
        car.ShowCharge(tour.StartSocPermille);
        string from = car.Place ?? tour.From;
        foreach (string to in new[] { tour.To, tour.From }.Where(each => each != from))
        {
            if (await PlanAsync(car, from, to, stop) is not { Stops.Length: > 0 } plan)
            {
                continue;
            }

            // The ledger would reject a window that begins before the request arrives.
            if (plan.Departure < After(world.Clock.Reaction))
            {
                return null;
            }

            Reply reply = await car.ReserveAsync(plan, stop);
            return reply.Ok && reply.TryRead(out ReserveReply? reserved, out _)
                ? car.FindTrip(reserved.Trip!.Value)
                : null;
        }

        return null;
    }

    private async Task<PlanBody?> PlanAsync(
        CarClient car, string from, string to, CancellationToken stop)
    {
        // The simulated cables do not reach the EVSEs of an OCPI backend.
        IEnumerable<DemoCompany> avoided =
            world.Founders.Except(world.StationOperators.Where(each => each.IsUp));
        Departure = After(world.Clock.Reaction * LeadReactions);
        PlanRequest request = new(
            from, to, car.SocPermille, CarClient.DescribeVehicle(world.Data.Car), Departure,
            AvoidCompanies: [.. avoided.Select(each => each.Id.Value)],
            PayloadKg: 0, TemperatureC: DemoCar.TemperatureC, PlansMax: 1);
        Reply reply = await car.PlanAsync(request, stop);
        return reply.Ok && reply.TryRead(out PlanReply? plans, out _) ? plans.Plans[0] : null;
    }

    private Timestamp After(TimeSpan wall) =>
        world.Clock.Ledger.Now.Plus(wall * world.Clock.Ledger.Factor);

    private static async Task DriveAsync(CarClient car, KeptTrip trip, CancellationToken stop)
    {
        string? failure = await LiveTasks.TryAsync(
            ending => car.DriveAsync(trip, ending), Timeout.InfiniteTimeSpan, stop);
        if (failure is not null)
        {
            await LiveTasks.TryAsync(
                limited => car.CancelAsync(trip.Trip, null, limited), s_requestMax, stop);
        }
    }

    /// <summary>A driver who goes back and forth between two towns.</summary>
    private sealed record Tour(string Driver, string From, string To, int StartSocPermille);
}

using Tomada.Api.Public;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>
/// A reserved EVSE fails. Its operator owes a penalty, and the driver reserves another one. The
/// operator first waits to see whether the fault clears, so this runs alongside the rest of the
/// demo with its own station and car.
/// </summary>
internal sealed class DemoPlug(DemoWorld world, Station station, CarClient car)
{
    private const double ReplacedLimitMs = 5_000;
    private const int EnergyWh = 20_000;

    /// <summary>A location of company A, next to one of company B.</summary>
    private static readonly LocationId s_site = LocationId.Parse("br-aaa/estancia-centro");

    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/estancia-centro-1");

    public static async Task<DemoCheck?> RunAsync(DemoWorld world, CancellationToken stop)
    {
        await new DemoStations(world).AddAsync(world.A, SiteOf(world.Data), stop);

        // She never arrives. Her replacement is at her own company, which books no no-show fee.
        (CarConfig config, _) =
            await DemoCar.ConfigureAsync(world.B, "car-3", "Carla", world.Data, world.Cables, stop);
        TaskCompletionSource<LegBrokenBody> broken = new();
        Station station = world.Stations.Find(s_evse)!;
        await using CarClient car = new(config.ToOptions(), new Progress<CarEvent>(happened =>
        {
            if (happened is CarEvent.LegBroken told)
            {
                broken.TrySetResult(told.Broken);
            }
        }));
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task running = car.RunAsync(ending.Token);
        try
        {
            return await new DemoPlug(world, station, car).BreakAsync(broken.Task, stop);
        }
        finally
        {
            station.SetFault(s_evse, null);
            await ending.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public static ChargingSite SiteOf(DemoData data)
    {
        PlannerEvse like = data.SitesOf(s_site.Company).SelectMany(site => site.Evses)
            .First(evse => evse.Connectors.Any(each => each.PowerType == PowerType.Dc));
        return data.Sites.Sites.Single(site => site.Id.Name == "estancia-br-101") with
        {
            Id = s_site,
            Name = "Estância Centro",
            Evses = [like with { Id = s_evse }],
        };
    }

    private async Task<DemoCheck> BreakAsync(Task<LegBrokenBody> broken, CancellationToken stop)
    {
        await Task.WhenAll(
            car.WaitForNetworkAsync(stop),
            world.UntilAsync(
                "one more charging station to connect",
                () => world.A.Control.StationsAsync(stop),
                all => all.Any(each => each.Online && each.Id == s_site.Name),
                stop));

        // Skip one slot, so that the lead time has begun but the driver can still arrive.
        long gridMs = Rules.Default.GridMs;
        Timestamp from = new(((car.Clock.Now.UnixMs / gridMs) + 2) * gridMs);
        TimeWindow window = new(from, from.Plus(TimeSpan.FromHours(1)));
        await ReserveAsync(s_evse, window, null, stop);
        station.SetFault(s_evse, "the plug is broken");

        // The driver takes the best alternative at once.
        LegBrokenBody lost = await world.Watchdog.WaitAsync(
            "the operator to report a faulty charge point", broken.WaitAsync(stop));
        AlternativeBody best = lost.Alternatives.FirstOrDefault()
            ?? throw DemoWorld.Failure($"The driver was offered no alternative to {lost.Evse}.");
        TripId instead = await ReserveAsync(best.Evse, best.Window, ReplacedTrip.Of(lost), stop);
        Criterion replaced = world.Target(
            "leg-replaced",
            "Replace a faulty charge point",
            await ReplacedAfterMsAsync(instead, stop),
            ReplacedLimitMs,
            $"A charge point that Carla has reserved in {world.Data.TownOf(best.Evse)} breaks "
            + $"down. She gets another one from {world.Company(best.Evse.Company).Name}, and "
            + $"{world.A.Name} owes a penalty of {lost.Penalty}.");
        return new(replaced, ["trips", $"{lost.Leg.Trip}"], ("amount", lost.Penalty.Amount));
    }

    private async Task<TripId> ReserveAsync(
        EvseId evse, TimeWindow window, ReplacedTrip? replaces, CancellationToken stop)
    {
        ReserveRequest request = new([new LegBody(evse, window, EnergyWh)]);
        Reply reply;
        int attempts = 0;
        do
        {
            reply = await car.ReserveAsync(request, stop, replaces: replaces);
        }
        while (DemoCar.IsTimeout(reply.Code) && ++attempts < DemoWorld.AttemptsMax);
        return reply.Ok && reply.TryRead(out ReserveReply? reserved, out _)
            ? reserved.Trip!.Value
            : throw DemoWorld.Failure($"The reservation of {evse} failed ({reply.Why}).");
    }

    /// <summary>Measures the time to the replacement in block time.</summary>
    private async Task<long> ReplacedAfterMsAsync(TripId instead, CancellationToken stop)
    {
        TripAnswer trip = await world.ConfirmedAsync(world.B, instead.ToString(), stop);
        TransactionAnswer failure =
            await world.B.Public.Transactions(nameof(BreakLeg), max: 1).FirstAsync(stop);
        TransactionAnswer confirmation =
            await world.B.Public.TransactionAsync(trip.Legs.First().Transactions.Last(), stop);
        return confirmation.Time.UnixMs - failure.Time.UnixMs;
    }
}

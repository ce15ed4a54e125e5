using System.Text.Json;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>
/// A plug breaks under a reservation: its owner says so on the ledger and owes for it, and the
/// driver charges elsewhere. An owner gives a plug some time to be mended, so this goes on beside
/// the rest of the demo, with a station and a car of its own.
/// </summary>
internal sealed class DemoPlug(DemoWorld world, Station station, CarClient car)
{
    private const double ReplacedLimitMs = 5_000;
    private const int EnergyWh = 20_000;

    /// <summary>Company A opens it where B has a charger, and a driver of C wants to charge.
    /// </summary>
    private static readonly LocationId s_site = LocationId.Parse("br-aaa/estancia-centro");

    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/estancia-centro-1");

    public static async Task<Criterion?> RunAsync(DemoWorld world, CancellationToken stop)
    {
        DemoStations stations = new(world.Data, world.Cables, world.Decisions);
        FleetConfig fleet = await stations.AddAsync(world.A, SiteOf(world.Data), stop);
        (CarConfig config, _) =
            await DemoCar.ConfigureAsync(world.C, "car-3", world.Data, world.Cables, stop);
        TaskCompletionSource<LegBrokenBody> broken = new();
        await using Station station = new(fleet.ToOptions()[0], new Progress<StationEvent>());
        await using CarClient car = new(config.ToOptions(), new Progress<CarEvent>(happened =>
        {
            if (happened is CarEvent.LegBroken told)
            {
                broken.TrySetResult(told.Broken);
            }
        }));
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task running = Task.WhenAll(station.RunAsync(ending.Token), car.RunAsync(ending.Token));
        try
        {
            return await new DemoPlug(world, station, car).BreakAsync(broken.Task, stop);
        }
        finally
        {
            await ending.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static ChargingSite SiteOf(DemoData data)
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

    private async Task<Criterion> BreakAsync(Task<LegBrokenBody> broken, CancellationToken stop)
    {
        await Task.WhenAll(
            car.WaitForNetworkAsync(stop),
            world.UntilAsync(
                $"the station of {s_evse}",
                () => world.A.Control.StationsAsync(stop),
                all => all.Any(each => each.Online && each.Id == s_site.Name),
                stop));

        // The next window but one: its lead has begun, and the driver can still come.
        long gridMs = Rules.Default.GridMs;
        Timestamp from = new(((car.Clock.Now.UnixMs / gridMs) + 2) * gridMs);
        TimeWindow window = new(from, from.Plus(TimeSpan.FromHours(1)));
        await ReserveAsync(s_evse, window, null, stop);
        station.SetFault(s_evse, "the plug is broken");
        world.Display.Step(
            $"meanwhile {s_evse} fails, which a driver of {world.C.Name} has reserved; its owner "
            + "waits a little whether it is mended");

        // The driver takes the best of what he is offered, at once.
        LegBrokenBody lost = await broken.WaitAsync(stop);
        AlternativeBody best = lost.Alternatives.FirstOrDefault()
            ?? throw UserException.Failed($"nothing was offered instead of {lost.Leg}");
        TripId instead = await ReserveAsync(best.Evse, best.Window, ReplacedTrip.Of(lost), stop);
        return Criterion.Within(
            "leg-replaced",
            await ReplacedAfterMsAsync(instead, stop),
            ReplacedLimitMs,
            $"from the owner's BreakLeg of {lost.Evse} until the driver had {best.Evse} instead; "
            + $"{world.A.Name} owes {lost.Penalty} for it");
    }

    private async Task<TripId> ReserveAsync(
        EvseId evse, TimeWindow window, ReplacedTrip? replaces, CancellationToken stop)
    {
        Reply reply = await car.ReserveAsync(
            new ReserveRequest([new LegBody(evse, window, EnergyWh)]), stop, replaces: replaces);
        return reply.Ok && reply.TryRead(out ReserveReply? reserved, out _)
            ? reserved.Trip!.Value
            : throw UserException.Failed($"{evse} was not confirmed: {reply.Why}");
    }

    /// <summary>In block time, as the third company's ledger has it.</summary>
    private async Task<long> ReplacedAfterMsAsync(TripId instead, CancellationToken stop)
    {
        JsonElement trip = await world.UntilAsync(
            $"{world.B.Id} to have the driver's other stop",
            () => world.B.Public.GetAsync($"/v1/trips/{instead}", stop),
            each => each?.GetProperty("state").GetString() == "CONFIRMED",
            stop) ?? default;
        string confirming = trip.GetProperty("legs")[0].GetProperty("transactions")
            .EnumerateArray().Last().GetString()!;
        JsonElement breaks = await GetAsync("/v1/transactions?kind=BreakLeg&limit=1", stop);
        JsonElement confirms = await GetAsync($"/v1/transactions/{confirming}", stop);
        return TimeOf(confirms).UnixMs - TimeOf(breaks.GetProperty("items")[0]).UnixMs;
    }

    private async Task<JsonElement> GetAsync(string path, CancellationToken stop) =>
        await world.B.Public.GetAsync(path, stop)
        ?? throw UserException.Failed($"{world.B.Id} does not know {path}");

    private static Timestamp TimeOf(JsonElement transaction) =>
        Timestamp.Parse(transaction.GetProperty("time").GetString()!);
}

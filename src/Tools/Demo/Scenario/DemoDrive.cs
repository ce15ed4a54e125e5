using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>Alice drives her trip on a fast ledger clock, and charges at each stop.</summary>
internal sealed class DemoDrive(DemoWorld world, DemoTrip trip)
{
    /// <summary>The part of a window's spare time in which the clock runs in real time.</summary>
    private static readonly TimeSpan s_lastCall = TimeSpan.FromMinutes(5);

    private readonly TaskCompletionSource _departed =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The number of stops at which she has plugged in.</summary>
    private volatile int _plugged;

    /// <summary>The number of stops at which she has finished charging.</summary>
    private volatile int _charged;

    public async Task RunAsync(CancellationToken stop)
    {
        world.Display.Chapter("Alice drives and charges");
        world.Display.Step(
            "The companies vote to speed up the ledger clock, and to slow it down for each stop.");
        DemoBackendStop? backendStop = world.Backends is { } backends
            ? new DemoBackendStop(
                world, backends.Cpo, trip.Stops.Single(each => world.IsAtBackend(each.Evse)))
            : null;
        await foreach (Task part in Task.WhenEach(DriveAsync(stop), PaceAsync(backendStop, stop)))
        {
            await part;
        }

        await world.Clock.SetAsync(DemoCharge.ClockFactor, stop);
        TripAnswer ended = await world.TripAsync(
            world.A, trip.Id, seen => seen.State is TripState.Completed or TripState.Partial, stop);
        Prove([.. ended.Legs]);
        backendStop?.Prove(ended.Legs.Single(leg => world.IsAtBackend(leg.Evse)));
        await new DemoCharge(world).RunAsync(stop);
        if (world.Backends is not null)
        {
            await world.Backends.RoamAsync(stop);
        }

        await world.Clock.SetAsync(1, stop);
    }

    /// <summary>Runs the clock so that it waits for her to plug in, and to finish charging.
    /// </summary>
    private async Task PaceAsync(DemoBackendStop? backendStop, CancellationToken stop)
    {
        // The car counts each step from the one before, so it must leave at normal speed.
        await _departed.Task.WaitAsync(stop);
        foreach ((int i, StopBody next) in trip.Stops.Index())
        {
            if (world.IsAtBackend(next.Evse))
            {
                await backendStop!.ServeAsync(trip.Id, stop);
                continue;
            }

            Timestamp until = next.Window.Until;
            TimeSpan charging = next.ChargeUntil.Since(next.ChargeFrom ?? next.Arrival);
            await world.Clock.RunAsync(
                until.Plus(-charging - s_lastCall), () => _plugged > i || IsPast(until), stop);
            await world.Clock.RunAsync(until, () => _charged > i || IsPast(until), stop);
        }

        await world.Clock.SetAsync(world.Options.ClockFactor, stop);

        bool IsPast(Timestamp time) => world.Clock.Ledger.Now >= time;
    }

    private async Task DriveAsync(CancellationToken stop)
    {
        await foreach (JsonElement next in trip.Alice.DriveAsync(stop))
        {
            string name = Text(next, "event");
            if (name == "Charging")
            {
                _plugged = _charged + 1;
                continue;
            }

            CarEvent happened = Read(next);
            world.Alice.Report(happened);
            if (name == "Charged")
            {
                _plugged = ++_charged;
            }

            if (name != "Departed" || _departed.TrySetResult())
            {
                world.Display.Copyable(Describe(happened));
            }
        }
    }

    private static CarEvent Read(JsonElement next)
    {
        string car = Text(next, "car");
        Timestamp at = Timestamp.Parse(Text(next, "at"));
        if (Text(next, "event") == "Departed")
        {
            return new CarEvent.Departed(car, Text(next, "from"), Text(next, "to"), at);
        }

        int soc = next.GetProperty("socPermille").GetInt32();
        return Text(next, "event") == "Arrived"
            ? new CarEvent.Arrived(car, Text(next, "place"), soc, at)
            : new CarEvent.Charged(
                car, EvseId.Parse(Text(next, "evse")), Text(next, "session"), soc,
                next.GetProperty("energyWh").GetInt64(), at);
    }

    private string Describe(CarEvent happened) => happened switch
    {
        CarEvent.Departed left =>
            $"{Display.Clock(left.At)}  Leaves {world.Data.NameOf(left.From)}",
        CarEvent.Arrived came => $"{Display.Clock(came.At)}  Arrives in "
            + $"{world.Data.NameOf(came.Place)} with {came.SocPermille / 10}% battery",
        CarEvent.Charged done => $"{Display.Clock(done.At)}  Finishes charging at "
            + $"{world.Company(done.Evse.Company).Name}: {CarText.Energy(done.EnergyWh)}, battery "
            + $"at {done.SocPermille / 10}%",
        _ => "",
    };

    private void Prove(LegAnswer[] legs)
    {
        LegAnswer[] atStations = [.. legs.Where(leg => !world.IsAtBackend(leg.Evse))];
        long energyWh = legs.Sum(leg => leg.Session?.EnergyWh ?? 0);
        bool areAll = atStations.Length == legs.Length;
        world.Prove(Criterion.Exactly(
            "station-state-over-mqtt",
            atStations.Count(ShowedItsStates),
            atStations.Length,
            "stations",
            (areAll ? "Each charge point" : $"The first {atStations.Length} charge points")
            + " showed RESERVED shortly before her arrival, and then CHARGING."));
        world.Prove(
            Criterion.Exactly(
                "sessions",
                legs.Count(leg => leg.State == LegState.Fulfilled),
                legs.Length,
                "sessions",
                $"All {legs.Length} sessions are on the ledger"
                + (areAll ? " with meter readings signed by the stations" : "")
                + $": {CarText.Energy(energyWh)}."),
            ["trips", trip.Id],
            ("wh", energyWh));
        if (world.Options.Ocpp)
        {
            DemoChargers.Prove(world);
        }
    }

    /// <summary>
    /// Checks that the station showed RESERVED, no earlier than the lead time, and CHARGING.
    /// </summary>
    private bool ShowedItsStates(LegAnswer leg)
    {
        Timestamp earliest = leg.Window.From.Plus(-TimeSpan.FromMilliseconds(Rules.Default.LeadMs));
        ILookup<string, Timestamp> times = world.Stations.Events
            .Where(each => Text(each, "event") == "StatusChanged"
                && each.TryGetProperty("reservation", out JsonElement reservation)
                && $"{reservation}" == $"{trip.Id}/{leg.Number}")
            .ToLookup(
                each => Text(each, "status").ToUpperInvariant(),
                each => Timestamp.Parse(Text(each, "at")));
        return times["RESERVED"].FirstOrDefault() >= earliest && times.Contains("CHARGING");
    }

    private static string Text(JsonElement element, string name) =>
        element.GetProperty(name).GetString() ?? "";
}

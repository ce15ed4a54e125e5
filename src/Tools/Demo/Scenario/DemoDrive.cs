using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>Alice drives her trip on a fast ledger clock, and charges at each stop.</summary>
internal sealed class DemoDrive(DemoWorld world, DemoTrip trip)
{
    public async Task RunAsync(CancellationToken stop)
    {
        world.Display.Chapter("Alice drives and charges");
        world.Display.Step(
            "The companies vote to speed up the ledger clock "
            + $"{Display.Count(world.Options.DriveFactor, "time")}.");
        DemoBackendStop? backendStop = world.Backends is { } backends
            ? new DemoBackendStop(
                world, backends.Cpo, trip.Stops.Single(each => world.IsAtBackend(each.Evse)))
            : null;
        await (backendStop?.ServeDuringAsync(DriveAsync, stop) ?? DriveAsync(stop));
        await world.Clock.SetAsync(DemoCharge.ClockFactor, stop);
        TripAnswer ended = await world.TripAsync(
            world.A, trip.Id, seen => seen.State is TripState.Completed or TripState.Partial, stop);
        Prove([.. ended.Legs]);
        backendStop?.Prove(trip.Id, ended.Legs.Single(leg => world.IsAtBackend(leg.Evse)));
        await new DemoCharge(world, trip.Bruno).RunAsync(stop);
        if (world.Options.Ocpp)
        {
            await new DemoCard(world).RunAsync(stop);
        }

        if (world.Backends is not null)
        {
            await world.Backends.RoamAsync(stop);
        }

        await world.Clock.SetAsync(1, stop);
    }

    private async Task DriveAsync(CancellationToken stop)
    {
        int factor = 0;
        int charged = 0;
        await foreach (JsonElement next in trip.Alice.DriveAsync(stop))
        {
            string name = Text(next, "event");
            world.Alice.Report(Read(next));
            bool isShown = factor == 0 || name != "Departed";
            charged += name == "Charged" ? 1 : 0;

            // The clock speeds up only once the car has left. The car counts each step from the
            // one before, but at this speed a late start of one second would be half an hour.
            int wanted = charged < trip.Stops.Length && world.IsAtBackend(trip.Stops[charged].Evse)
                ? DemoBackendStop.ClockFactorOf(world.Options)
                : world.Options.DriveFactor;
            if (wanted != factor)
            {
                await world.Clock.SetAsync(factor = wanted, stop);
            }

            if (isShown)
            {
                world.Display.Copyable(
                    $"{Display.Clock(Timestamp.Parse(Text(next, "at")))}  {Describe(next)}");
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

    private string Describe(JsonElement next)
    {
        string name = Text(next, "event");
        if (name == "Departed")
        {
            return $"Leaves {world.Data.NameOf(Text(next, "from"))}";
        }

        string battery = $"{next.GetProperty("socPermille").GetInt32() / 10}%";
        if (name == "Arrived")
        {
            return $"Arrives in {world.Data.NameOf(Text(next, "place"))} with {battery} battery";
        }

        CompanyId cpo = EvseId.Parse(Text(next, "evse")).Company;
        return $"Finishes charging at {world.Company(cpo).Name}: "
            + $"{CarText.Energy(next.GetProperty("energyWh").GetInt64())}, battery at {battery}";
    }

    private void Prove(LegAnswer[] legs)
    {
        LegAnswer[] atStations = [.. legs.Where(leg => !world.IsAtBackend(leg.Evse))];
        bool areAll = atStations.Length == legs.Length;
        world.Prove(
            Criterion.Exactly(
                "station-state-over-mqtt",
                atStations.Count(ShowedItsStates),
                atStations.Length,
                "stations",
                (areAll ? "Each charge point" : $"The first {atStations.Length} charge points")
                + " showed RESERVED shortly before her arrival, and then CHARGING."),
            EvidenceLink.Trip(trip.Id));
        world.Prove(
            Criterion.Exactly(
                "sessions",
                legs.Count(leg => leg.State == LegState.Fulfilled),
                legs.Length,
                "sessions",
                $"All {legs.Length} sessions are on the ledger"
                + (areAll ? " with meter readings signed by the stations" : "")
                + $": {CarText.Energy(legs.Sum(leg => leg.Session?.EnergyWh ?? 0))}."),
            EvidenceLink.Trip(trip.Id));
        if (world.Options.Ocpp)
        {
            DemoChargers.Prove(world, trip.Id);
        }
    }

    /// <summary>
    /// Checks that the station showed RESERVED, no earlier than the lead time, and CHARGING.
    /// </summary>
    private bool ShowedItsStates(LegAnswer leg)
    {
        string id = $"{trip.Id}/{leg.Number}";
        Timestamp from = leg.Window.From;
        Timestamp earliest = from.Plus(TimeSpan.FromMilliseconds(-Rules.Default.LeadMs, 0));
        return FindStatus("RESERVED", id) is { } reserved
            && Timestamp.Parse(Text(reserved, "at")) >= earliest
            && FindStatus("CHARGING", id) is not null;
    }

    private JsonElement? FindStatus(string status, string leg) =>
        world.Stations.Events.Where(each => Text(each, "event") == "StatusChanged"
            && string.Equals(Text(each, "status"), status, StringComparison.OrdinalIgnoreCase)
            && each.TryGetProperty("reservation", out JsonElement reservation)
            && reservation.ValueKind == JsonValueKind.String && reservation.GetString() == leg)
            .Cast<JsonElement?>().FirstOrDefault();

    private static string Text(JsonElement element, string name) =>
        element.GetProperty(name).GetString() ?? "";
}

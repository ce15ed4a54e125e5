using System.Diagnostics;
using System.Text.Json;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>Bruno charges at another company without a reservation.</summary>
internal sealed class DemoCharge(DemoWorld world, DemoCar car)
{
    /// <summary>
    /// The operator must accept within one ledger hour. That is a minute at this speed, but only
    /// two seconds at the speed of the drive.
    /// </summary>
    public const int ClockFactor = 60;

    private const double OpenLimitMs = 5_000;
    private const int EnergyKwh = 2;

    public async Task RunAsync(CancellationToken stop)
    {
        EvseId unused = await UnusedAsync(stop);
        string evse = unused.ToString();
        long asked = Stopwatch.GetTimestamp();
        Task<JsonElement> charge = car.ChargeAsync(unused, EnergyKwh, stop);
        await world.UntilAsync(
            "Bruno's session to start",
            () => Task.FromResult(charge.IsCompleted || IsCharging(evse)),
            isStarted => isStarted,
            stop);
        double openMs = Stopwatch.GetElapsedTime(asked).TotalMilliseconds;
        DemoCar.Require(await charge, "Charging without a reservation");
        JsonElement cdr = await world.UntilAsync(
            "Bruno's session to be billed",
            () => CdrAsync(evse, stop),
            found => found.ValueKind == JsonValueKind.Object
                && found.GetProperty("state").GetString() == "ACCEPTED",
            stop);
        long total = cdr.GetProperty("total").GetProperty("amount").GetInt64();
        world.Prove(world.Target(
            "charge-now",
            "Start charging without a reservation",
            openMs,
            OpenLimitMs,
            $"Bruno plugs in at {world.C.Name} without a reservation, and charges {EnergyKwh} kWh "
            + $"for {new Money(total, Currency.Brl)}."));
    }

    /// <summary>Finds an EVSE of the third company that no trip has asked for.</summary>
    private async Task<EvseId> UnusedAsync(CancellationToken stop)
    {
        List<JsonElement> trips = await world.A.Public.ListAsync("/v1/trips", stop);
        HashSet<string> used =
            [.. trips.SelectMany(Legs).Select(leg => leg.GetProperty("evse").GetString()!)];
        return world.Data.Sites.Sites.SelectMany(site => site.Evses)
            .Where(evse => evse.Id.Company == world.C.Id)
            .Select(evse => evse.Id)
            .First(evse => !used.Contains(evse.ToString()));
    }

    private bool IsCharging(string evse)
    {
        lock (world.StationEvents)
        {
            return world.StationEvents.Exists(each =>
                each.GetProperty("event").GetString() == "SessionStarted"
                && each.GetProperty("evse").GetString() == evse);
        }
    }

    private async Task<JsonElement> CdrAsync(string evse, CancellationToken stop) =>
        (await world.B.Public.ListAsync("/v1/trips", stop)).SelectMany(Legs)
            .Where(leg => leg.GetProperty("evse").GetString() == evse)
            .Select(leg => leg.TryGetProperty("cdr", out JsonElement cdr) ? cdr : default)
            .FirstOrDefault(cdr => cdr.ValueKind == JsonValueKind.Object);

    private static IEnumerable<JsonElement> Legs(JsonElement trip) =>
        trip.GetProperty("legs").EnumerateArray();
}

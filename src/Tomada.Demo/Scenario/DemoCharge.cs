using System.Diagnostics;
using System.Text.Json;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>A driver who has reserved nothing stands at another company's plug.</summary>
internal sealed class DemoCharge(DemoWorld world, DemoCar car)
{
    private const double OpenLimitMs = 5_000;
    private const int EnergyKwh = 2;

    public async Task RunAsync(CancellationToken stop)
    {
        string evse = await UnusedAsync(stop);
        long asked = Stopwatch.GetTimestamp();
        Task<JsonElement> charge = car.ChargeAsync(evse, EnergyKwh, stop);
        await world.UntilAsync(
            $"{evse} to let the driver charge",
            () => Task.FromResult(charge.IsCompleted || IsCharging(evse)),
            isSo => isSo,
            stop);
        double openMs = Stopwatch.GetElapsedTime(asked).TotalMilliseconds;
        JsonElement answer = await charge;
        if (!answer.GetProperty("ok").GetBoolean())
        {
            throw UserException.Failed($"nobody let the driver charge: {answer}");
        }

        JsonElement cdr = await world.UntilAsync(
            "its CDR to be accepted",
            () => CdrAsync(evse, stop),
            found => found.ValueKind == JsonValueKind.Object
                && found.GetProperty("state").GetString() == "ACCEPTED",
            stop);
        long total = cdr.GetProperty("total").GetProperty("amount").GetInt64();
        world.Prove(Criterion.Within(
            "charge-now",
            openMs,
            OpenLimitMs,
            $"from a driver's wish until {evse} let him charge, without a reservation; "
            + $"{EnergyKwh} kWh for {new Money(total, Currency.Brl)}"));
    }

    /// <summary>A charger of the third company that no trip has asked for.</summary>
    private async Task<string> UnusedAsync(CancellationToken stop)
    {
        List<JsonElement> trips = await world.A.Public.ListAsync("/v1/trips", stop);
        HashSet<string> used =
            [.. trips.SelectMany(Legs).Select(leg => leg.GetProperty("evse").GetString()!)];
        return world.Data.Sites.Sites.SelectMany(site => site.Evses)
            .Where(evse => evse.Id.Company == world.C.Id)
            .Select(evse => evse.Id.ToString())
            .First(evse => !used.Contains(evse));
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
            .FirstOrDefault();

    private static IEnumerable<JsonElement> Legs(JsonElement trip) =>
        trip.GetProperty("legs").EnumerateArray();
}

using System.Diagnostics;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>A driver charges at another company without a reservation.</summary>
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
        DemoCompany cpo = world.StationOperators.Last(each => each != world.B);
        (LegCdrAnswer cdr, double openMs) = await ChargeAsync(cpo, stop);
        world.Prove(
            world.Target(
                "charge-now",
                "Start charging without a reservation",
                openMs,
                OpenLimitMs,
                $"Bruno plugs in at {cpo.Name} without a reservation, and charges {EnergyKwh} kWh "
                + $"for {cdr.Total}."),
            ["bills", $"{cdr.Id}"],
            ("amount", cdr.Total.Amount));
    }

    /// <summary>Charges at an unused EVSE, and waits until the CDR is accepted.</summary>
    /// <returns>The CDR, and the time until the session started.</returns>
    public async Task<(LegCdrAnswer Cdr, double OpenMs)> ChargeAsync(
        DemoCompany cpo, CancellationToken stop)
    {
        EvseId unused = (await world.UnusedEvsesAsync(cpo, stop))[0].Id;
        string evse = unused.ToString();
        long asked = Stopwatch.GetTimestamp();
        Task<JsonElement> charge = car.ChargeAsync(unused, EnergyKwh, stop);
        await world.UntilAsync(
            "the session to start",
            () => Task.FromResult(charge.IsCompleted || IsCharging(evse)),
            isStarted => isStarted,
            stop);
        double openMs = Stopwatch.GetElapsedTime(asked).TotalMilliseconds;
        DemoCar.Require(await charge, "Charging without a reservation");
        LegCdrAnswer? cdr = await world.UntilAsync(
            "the session to be billed",
            () => CdrAsync(unused, stop),
            found => found?.State == CdrState.Accepted,
            stop);
        return (cdr!, openMs);
    }

    private bool IsCharging(string evse) => world.Stations.Events.Any(each =>
        each.GetProperty("event").GetString() == "SessionStarted"
        && each.GetProperty("evse").GetString() == evse);

    private async Task<LegCdrAnswer?> CdrAsync(EvseId evse, CancellationToken stop) =>
        (await world.Up[0].Public.Trips().SelectMany(trip => trip.Legs)
            .FirstOrDefaultAsync(leg => leg.Evse == evse && leg.Cdr is not null, stop))?.Cdr;
}

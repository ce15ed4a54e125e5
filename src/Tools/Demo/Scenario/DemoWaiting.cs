using System.Diagnostics;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Ledger;

namespace Tomada.Demo.Scenario;

/// <summary>
/// A driver joins the waiting list for a reserved charge point, and gets it when the first driver
/// cancels.
/// </summary>
internal sealed class DemoWaiting(DemoWorld world, DemoCar first, DemoCar second)
{
    private const double ServedLimitMs = 3_000;
    private const int WaitMinutes = 30;

    /// <param name="leg">What both want, as EVSE,FROM,UNTIL,WH.</param>
    /// <param name="stop">Stops waiting.</param>
    public async Task RunAsync(string leg, CancellationToken stop)
    {
        string canceled = DemoTrip.RequireConfirmed(await first.ReserveLegsAsync([leg], stop));
        Task<JsonElement> waiting = second.ReserveLegsAsync([leg], stop, $" --wait {WaitMinutes}");
        await world.UntilAsync(
            "Bruno to join the waiting list",
            () => world.C.Public.Trips().ToListAsync(stop).AsTask(),
            all => waiting.IsCompleted || all.Exists(each => each.State == TripState.Waiting),
            stop);

        long asked = Stopwatch.GetTimestamp();
        DemoCar.Require(await first.CancelAsync(stop), "The cancellation");
        string served = DemoTrip.RequireConfirmed(await waiting);
        double servedMs = Stopwatch.GetElapsedTime(asked).TotalMilliseconds;
        LegAnswer before = await LegAsync(canceled, LegState.Canceled, stop);
        LegAnswer after = await LegAsync(served, LegState.Confirmed, stop);
        string town = world.Data.TownOf(after.Evse);
        Criterion criterion = world.Target(
            "waiting-list",
            "Pass a canceled stop to the waiting list",
            servedMs,
            ServedLimitMs,
            $"Alice reserves a stop in {town} three weeks ahead, and Bruno joins its waiting list. "
            + "When she cancels, the stop goes to him.");
        bool isSameStop = before.Evse == after.Evse && before.Window == after.Window;
        world.Prove(
            isSameStop ? criterion : criterion with { Passed = false, IsAdvisory = false },
            ["trips", served]);
    }

    /// <summary>Waits until the third company's ledger shows a trip's leg in a state.</summary>
    private async Task<LegAnswer> LegAsync(string trip, LegState state, CancellationToken stop) =>
        (await world.TripAsync(world.C, trip, seen => seen.Legs.First().State == state, stop))
            .Legs.First();
}

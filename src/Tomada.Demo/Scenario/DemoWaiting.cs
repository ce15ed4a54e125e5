using System.Diagnostics;
using System.Text.Json;
using Tomada.Primitives;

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
            () => world.C.Public.ListAsync("/v1/trips", stop),
            all => waiting.IsCompleted || all.Exists(each => StateOf(each) == "WAITING"),
            stop);

        long asked = Stopwatch.GetTimestamp();
        DemoCar.Require(await first.CancelAsync(stop), "The cancellation");
        string served = DemoTrip.RequireConfirmed(await waiting);
        double servedMs = Stopwatch.GetElapsedTime(asked).TotalMilliseconds;
        JsonElement before = await LegAsync(canceled, "CANCELED", stop);
        JsonElement after = await LegAsync(served, "CONFIRMED", stop);
        string town = world.Data.TownOf(EvseId.Parse(after.GetProperty("evse").GetString()!));
        Criterion criterion = world.Target(
            "waiting-list",
            "Pass a canceled stop to the waiting list",
            servedMs,
            ServedLimitMs,
            $"Alice reserves a stop in {town} three weeks ahead, and Bruno joins its waiting list. "
            + "When she cancels, the stop goes to him.");
        bool isSameStop = IsSame("evse") && IsSame("window");
        world.Prove(isSameStop ? criterion : criterion with { Passed = false, IsAdvisory = false });

        bool IsSame(string name) =>
            JsonElement.DeepEquals(before.GetProperty(name), after.GetProperty(name));
    }

    /// <summary>Waits until the third company's ledger shows a trip's leg in a state.</summary>
    private async Task<JsonElement> LegAsync(string trip, string state, CancellationToken stop) =>
        LegOf(await world.TripAsync(world.C, trip, seen => StateOf(LegOf(seen)) == state, stop));

    private static JsonElement LegOf(JsonElement trip) => trip.GetProperty("legs")[0];

    private static string StateOf(JsonElement each) => each.GetProperty("state").GetString()!;
}

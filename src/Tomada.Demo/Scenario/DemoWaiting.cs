using System.Diagnostics;
using System.Text.Json;
using Tomada.Common;

namespace Tomada.Demo.Scenario;

/// <summary>
/// A charger is taken, so a driver of another company waits for it, and has it as soon as the first
/// one gives it back.
/// </summary>
internal sealed class DemoWaiting(DemoWorld world, DemoCar first, DemoCar second)
{
    private const double ServedLimitMs = 3_000;
    private const int PatienceMin = 30;

    /// <param name="leg">What both want, as EVSE,FROM,UNTIL,WH.</param>
    /// <param name="stop">Stops waiting.</param>
    public async Task RunAsync(string leg, CancellationToken stop)
    {
        string given = DemoTrip.RequireConfirmed(await first.ReserveLegsAsync([leg], stop));
        Task<JsonElement> wish = second.ReserveLegsAsync([leg], stop, $" --wait {PatienceMin}");
        await world.UntilAsync(
            "the second driver to be on the waiting list",
            () => world.C.Public.ListAsync("/v1/trips", stop),
            all => wish.IsCompleted || all.Exists(each => StateOf(each) == "WAITING"),
            stop);

        long asked = Stopwatch.GetTimestamp();
        JsonElement cancelled = await first.CancelAsync(stop);
        if (!cancelled.GetProperty("ok").GetBoolean())
        {
            throw UserException.Failed($"the first driver could not cancel: {cancelled}");
        }

        string served = DemoTrip.RequireConfirmed(await wish);
        double servedMs = Stopwatch.GetElapsedTime(asked).TotalMilliseconds;
        (string State, string What) before = await LegAsync(given, stop);
        (string State, string What) after = await LegAsync(served, stop);
        Criterion criterion = Criterion.Within(
            "waiting-list",
            servedMs,
            ServedLimitMs,
            $"from a driver's cancelling until {after.What} was confirmed to the one of "
            + $"{world.B.Name} who waited for it");
        world.Prove(criterion with
        {
            Passed = criterion.Passed && before == ("CANCELED", after.What)
                && after.State == "CONFIRMED",
        });
    }

    /// <summary>As the third company's ledger has it.</summary>
    private async Task<(string State, string What)> LegAsync(string trip, CancellationToken stop)
    {
        JsonElement leg =
            (await DemoWorld.TripAsync(world.C, trip, stop)).GetProperty("legs")[0];
        JsonElement window = leg.GetProperty("window");
        return (
            StateOf(leg),
            $"{leg.GetProperty("evse")} from {window.GetProperty("from")} "
            + $"until {window.GetProperty("until")}");
    }

    private static string StateOf(JsonElement each) => each.GetProperty("state").GetString()!;
}

using System.Runtime.InteropServices;
using System.Text.Json;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using TripAnswer = Tomada.Api.Public.TripAnswer;

namespace Tomada.Demo.Scenario;

/// <summary>Kills company C's node during a reservation, and restarts it later.</summary>
internal sealed class DemoFailure(DemoWorld world, DemoTrip trip)
{
    /// <summary>
    /// The deadline of the trip that C will not answer. C rejects the trip by itself after half of
    /// it, so the demo has that long to kill C.
    /// </summary>
    private const int DecideWithinS = 10;

    public async Task RunAsync(CancellationToken stop)
    {
        world.Display.Chapter($"{world.C.Name} crashes during a reservation");
        await trip.PlanAsync(stop);
        // With its stations frozen, C cannot accept the trip before it is killed.
        Freeze(world.C.Stations);
        (string id, Task<JsonElement> answer) = await HoldAsync(stop);
        await world.C.KillNodeAsync();
        Thaw(world.C.Stations);
        world.Display.Step(
            $"Alice asks for a stop at each company. The node of {world.C.Name} is killed "
            + "(SIGKILL) while the stops are held.");
        bool isConfirmed = (await answer).GetProperty("ok").GetBoolean();
        TripAnswer expired =
            await world.TripAsync(world.A, id, seen => seen.State != TripState.Held, stop);
        int free = expired.Legs.Count(leg => leg.State == LegState.Released);
        world.Prove(Criterion.Exactly(
            "killed-trip-expires",
            expired.State == TripState.Expired && !isConfirmed ? free : -1,
            expired.Legs.Count(),
            "legs free",
            "At the deadline the ledger releases every stop, and her car is notified."));
        await WithoutCAsync(stop);
        await ReturnAsync(stop);
    }

    /// <summary>Starts a reservation, and returns while its stops are held.</summary>
    private async Task<(string Id, Task<JsonElement> Answer)> HoldAsync(CancellationToken stop)
    {
        for (int attempt = 0; attempt < DemoWorld.AttemptsMax; attempt++)
        {
            Task<JsonElement> answer = trip.Alice.ReserveOnceAsync(DecideWithinS, stop);
            TripAnswer? held = await world.UntilAsync(
                "the stops to be held",
                () => world.A.Public.Trips(max: 1).FirstOrDefaultAsync(stop).AsTask(),
                seen => answer.IsCompleted || seen?.State == TripState.Held,
                stop);
            if (!answer.IsCompleted)
            {
                return (held!.Id.ToString(), answer);
            }
        }

        throw DemoWorld.Failure("Each reservation ended before the node could be killed.");
    }

    private async Task WithoutCAsync(CancellationToken stop)
    {
        PlanBody plan = await trip.Alice.PlanAsync([world.C.Id], stop);
        string id = DemoTrip.RequireConfirmed(await trip.Alice.ReserveAsync(stop));
        await world.ConfirmedAsync(world.B, id, stop);
        world.Prove(Criterion.Exactly(
            "trip-without-c",
            plan.Stops.Select(each => each.Evse.Company).Distinct().Count(),
            2,
            "owners",
            "The other two companies carry on, and confirm a trip that uses only their stations."));
    }

    private async Task ReturnAsync(CancellationToken stop)
    {
        world.C.StartNode();
        await world.UntilAsync(
            "the node to restart",
            () => Task.FromResult(NodeEndpoints.TryLoad(world.C.DataDirectory)),
            endpoints => endpoints is { Http: not null, Mqtt: not null },
            stop);
        StatusAnswer[] statuses = await world.UntilAsync(
            "the restarted node to catch up",
            () => world.StatusesAsync(stop),
            all => all.Select(each => (each.Height, each.StateRoot)).Distinct().Count() == 1,
            stop);
        world.Prove(Criterion.Exactly(
            "caught-up",
            statuses.Select(each => each.StateRoot).Distinct().Count(),
            1,
            "state root",
            $"{world.C.Name} restarts and catches up with the others at block "
            + $"{statuses[2].Height}."));
        int stations = world.Data.SitesOf(world.C.Id).Count();
        await world.UntilAsync(
            "its charging stations to reconnect",
            () => world.C.Control.StationsAsync(stop),
            all => all.Count(each => each.Online) == stations,
            stop);
    }

    private static void Freeze(ChildProcess process) => Signals.Send(process.Id, Signals.Stop);

    private static void Thaw(ChildProcess process) => Signals.Send(process.Id, Signals.Continue);
}

/// <summary>Sends signals to child processes.</summary>
internal static class Signals
{
    public const int Terminate = 15;

    // macOS and the BSDs number SIGCONT and SIGSTOP differently from Linux.
    public static int Continue => OperatingSystem.IsLinux() ? 18 : 19;

    public static int Stop => OperatingSystem.IsLinux() ? 19 : 17;

    public static void Send(int processId, int signal) => _ = Kill(processId, signal);

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Kill(int processId, int signal);
}

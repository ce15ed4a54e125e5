using System.Text.Json;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Ledger;
using BlockSummaryAnswer = Tomada.Api.Public.BlockSummaryAnswer;
using TripAnswer = Tomada.Api.Public.TripAnswer;

namespace Tomada.Demo.Scenario;

/// <summary>Kills a company's node, reserves a trip without it, and restarts it.</summary>
internal sealed class DemoFailure(DemoWorld world, DemoTrip trip)
{
    /// <summary>
    /// The deadline of the trip that C will not answer. C rejects the trip by itself after half of
    /// it, so the demo has that long to kill C.
    /// </summary>
    private const int DecideWithinS = 10;

    public async Task KillLeaderAsync(CancellationToken stop)
    {
        world.Display.Chapter("A company fails");
        BlockSummaryAnswer last = await world.A.Public.Blocks(max: 1).FirstAsync(stop);
        DemoCompany leader = world.Company(last.Proposer);
        await leader.KillNodeAsync();
        world.Display.Step(
            $"{leader.Name} is the Paxos leader, and has proposed block {last.Height}. Its node is "
            + "killed (SIGKILL).");
        Latencies reservation = new();
        string id = await reservation.MeasureAsync(() => trip.ReserveAtRunningAsync(stop));
        TripAnswer[] seen =
            await Task.WhenAll(world.Up.Select(each => world.ConfirmedAsync(each, id, stop)));
        BlockSummaryAnswer next = await world.Up[0].Public.Blocks(max: 1).FirstAsync(stop);
        world.Prove(
            Criterion.Exactly(
                "trip-without-leader",
                seen.Min(each => each.Legs.Count(leg => leg.State == LegState.Confirmed)),
                trip.Stops.Count(each => each.Evse.Company != leader.Id),
                "legs",
                $"Two of three are a quorum. {world.Company(next.Proposer).Name} takes the lead, "
                + "and the two reserve a trip with a stop at each."),
            [],
            ("ms", reservation.Percentile(50)));
        await RestartAsync(leader, "leader-caught-up", stop);
    }

    /// <summary>Kills company C while it is asked to accept a stop.</summary>
    public async Task KillDuringReservationAsync(CancellationToken stop)
    {
        world.Display.Chapter($"{world.C.Name} crashes during a reservation");
        await trip.PlanAsync(stop);
        // With its stations frozen, C cannot accept the trip before it is killed.
        world.Stations.Freeze(world.C);
        (string id, Task<JsonElement> answer) = await HoldAsync(stop);
        await world.C.KillNodeAsync();
        world.Stations.Thaw();
        world.Display.Step(
            $"Alice asks for a stop at each company. The node of {world.C.Name} is killed "
            + "(SIGKILL) while the stops are held.");
        bool isConfirmed = (await answer).GetProperty("ok").GetBoolean();
        TripAnswer expired =
            await world.TripAsync(world.A, id, seen => seen.State != TripState.Held, stop);
        int free = expired.Legs.Count(leg => leg.State == LegState.Released);
        world.Prove(
            Criterion.Exactly(
                "killed-trip-expires",
                expired.State == TripState.Expired && !isConfirmed ? free : -1,
                expired.Legs.Count(),
                "legs free",
                "At the deadline the ledger releases every stop, and her car is notified."),
            ["trips", id]);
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
        world.Prove(
            Criterion.Exactly(
                "trip-without-c",
                plan.Stops.Select(each => each.Evse.Company).Distinct().Count(),
                2,
                "owners",
                "The other two companies carry on, and confirm a trip that uses only their "
                + "stations."),
            ["trips", id]);
    }

    private async Task RestartAsync(DemoCompany company, string check, CancellationToken stop)
    {
        StatusAnswer[] statuses = await new DemoNetwork(world).RestartAsync(company, stop);
        world.Prove(
            Criterion.Exactly(
                check,
                statuses.DistinctBy(each => each.StateRoot).Count(),
                1,
                "state root",
                $"{company.Name} restarts, fetches what it missed, and reaches the same state at "
                + $"block {statuses[0].Height}."),
            [],
            ("count", statuses.Length), ("height", statuses[0].Height));
    }

    private async Task ReturnAsync(CancellationToken stop)
    {
        await RestartAsync(world.C, "caught-up", stop);
        int stations = world.Data.SitesOf(world.C.Id).Count();
        await world.UntilAsync(
            "its charging stations to reconnect",
            () => world.C.Control.StationsAsync(stop),
            all => all.Count(each => each.Online) == stations,
            stop);
    }
}

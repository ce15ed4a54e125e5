using System.Net;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Whose node dies.</summary>
public enum Dying
{
    Home,
    Owner,
    Leader,
}

/// <summary>
/// kill -9 at each step of a trip, while the ledger decides it. The other two go on; afterwards the
/// trip is on all legs with one end, its money is the same for everybody, and nothing is lost that
/// somebody was told.
/// </summary>
[Collection(nameof(SharedNetwork))]
public sealed class StepKillTests(OutsideNetwork network)
{
    private const int PriceCents = 209;

    /// <summary>The trip becomes; whose node dies; whether every check tries it.</summary>
    public static TheoryData<TripStep, Dying, bool> Steps => new()
    {
        { TripStep.Held, Dying.Home, true },
        { TripStep.Held, Dying.Owner, false },
        { TripStep.Held, Dying.Leader, false },
        { TripStep.Answered, Dying.Home, false },
        { TripStep.Answered, Dying.Owner, false },
        { TripStep.Answered, Dying.Leader, false },
        { TripStep.Confirmed, Dying.Home, false },
        { TripStep.Confirmed, Dying.Owner, false },
        { TripStep.Confirmed, Dying.Leader, true },
        { TripStep.Charging, Dying.Home, false },
        { TripStep.Charging, Dying.Owner, false },
        { TripStep.Charging, Dying.Leader, false },
        { TripStep.Ended, Dying.Home, false },
        { TripStep.Ended, Dying.Owner, true },
        { TripStep.Ended, Dying.Leader, false },
        { TripStep.Accepted, Dying.Home, false },
        { TripStep.Accepted, Dying.Owner, false },
        { TripStep.Accepted, Dying.Leader, false },
    };

    [Theory(Timeout = Waiting.TestMs)]
    [MemberData(nameof(Steps))]
    public async Task A_node_that_dies_at_a_step_leaves_the_trip_whole_and_stops_nobody(
        TripStep step, Dying dying, bool isUsual)
    {
        CheckLevel.RequireLong(unless: isUsual);
        CancellationToken stop = TestContext.Current.CancellationToken;
        await network.UpAsync();

        // Cars charge at one stop: only a single one may begin at once.
        bool charges = step > TripStep.Confirmed;
        string name = $"{step}-{dying}".ToLowerInvariant();
        using AskedTrip trip = await AskedTrip.AtAsync(
            network, name, charges ? [network.B] : [network.B, network.C], stop);
        Company victim = dying switch
        {
            Dying.Home => network.A,
            Dying.Owner => network.B,
            _ => await LeaderAsync(stop),
        };
        Company other = network.All.First(each => each != victim);
        await trip.ReachAsync(step - 1, other, stop);

        Task reaching = trip.ReachAsync(step, other, stop);
        await victim.KillAsync();
        Site another = OutsideNetwork.SiteOf(0) with { Name = name };
        await other.PublishAsync("PutLocation", another.LocationOf(other), stop);
        await victim.StartAsync(stop);
        await reaching;

        await trip.ReachAsync(charges ? TripStep.Accepted : TripStep.Confirmed, other, stop);
        await network.OneRootAsync(stop);
        foreach (Company company in network.All)
        {
            await WholeAsync(trip, company, charges, stop);
        }
    }

    /// <summary>Who proposed the newest block proposes the next one, too.</summary>
    private async Task<Company> LeaderAsync(CancellationToken stop)
    {
        Answer newest = await network.A.GetAsync("/v1/blocks?limit=1", stop);
        return network.All.Single(
            each => each.Id == (string?)newest.Json["items"]![0]!["proposer"]);
    }

    private static async Task WholeAsync(
        AskedTrip trip, Company at, bool charges, CancellationToken stop)
    {
        // An owner whose node was away may have refused a first wish; then all of it is free.
        ILookup<bool, JsonNode> wishes =
            (await trip.FindAsync(at, stop)).ToLookup(AskedTrip.IsAlive);
        Assert.All(wishes[false].SelectMany(StatesOf), state => Assert.Equal("RELEASED", state));
        JsonNode whole = Assert.Single(wishes[true]);
        Assert.Equal(charges ? "COMPLETED" : "CONFIRMED", (string?)whole["state"]);
        Assert.All(
            StatesOf(whole), state => Assert.Equal(charges ? "FULFILLED" : "CONFIRMED", state));
        Assert.Equal(
            charges ? PriceCents : null,
            (int?)whole["legs"]![0]!["cdr"]?["total"]!["amount"]);
        foreach (Acknowledged told in trip.Answers)
        {
            Answer kept = await at.GetAsync($"/v1/transactions/{told.Id}", stop);
            Assert.Equal(HttpStatusCode.OK, kept.Status);
            Assert.Equal(told.Height, (long)kept.Json["height"]!);
        }
    }

    private static IEnumerable<string?> StatesOf(JsonNode trip) =>
        trip["legs"]!.AsArray().Select(leg => (string?)leg!["state"]);
}

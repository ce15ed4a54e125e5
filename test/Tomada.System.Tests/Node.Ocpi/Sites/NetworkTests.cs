using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Handlers;
using Tomada.Node.Ocpi.Sites;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using Tomada.Replication;
using static Tomada.Node.Ocpi.Tests.OcpiWorld;

namespace Tomada.Node.Ocpi.Tests.Sites;

public sealed class NetworkTests
{
    [Fact]
    public async Task A_backends_evses_reach_the_network_with_their_statuses()
    {
        int locations = CheckLevel.IsLong ? 2_500 : 3;
        await using OcpiWorld world = await StartAsync();
        SimulatedBackend backend = await world.StartBackendAsync(new BackendOptions
        {
            Party = "BR-AAA",
            Roles = BackendRoles.Cpo,
            Locations = locations,
            EvsesPerLocation = 4,
            PageSize = 500,
            Quirks = Quirks.ChangingLastUpdated | Quirks.TimesWithOffsets,
        });
        Stopwatch watch = Stopwatch.StartNew();
        await ConnectAsync(
            world.A, backend, request => request with { Settings = [new("keeps", "promised")] });
        await Eventually.UntilAsync(
            () => world.B.State.Evses is var all && all.Count == 4 * locations
                && all.Values.All(each => each.Availability == Availability.Available));
        TestContext.Current.TestOutputHelper!.WriteLine($"Published in {watch.Elapsed}");

        watch.Restart();
        await Parallel.ForAsync(
            1, locations + 1, new ParallelOptions { MaxDegreeOfParallelism = 32 },
            async (n, _) => await backend.Cpo.SetStatusAsync($"LOC{n}", $"LOC{n}-2", "CHARGING"));
        TestContext.Current.TestOutputHelper.WriteLine($"{locations} statuses in {watch.Elapsed}");
        Assert.Equal(
            locations,
            world.A.Services.GetRequiredService<DeviceHandlers>().Statuses.ForPlans()
                .Count(each => each.Value == DeviceApi.EvseStatus.Charging));

        EvseId evse = new(world.A.Company, "loc1-1");
        await backend.Cpo.SetStatusAsync("LOC1", "LOC1-1", "OUTOFORDER");
        StationAnswer station = Assert.Single(await world.A.Control.StationsAsync(Stop));
        Assert.Equal("ocpi:backend", station.Id);
        Assert.Equal("OUTOFORDER", station.Evses.Single(each => each.Uid == evse.Name).Status);
        await Eventually.UntilAsync(
            () => world.B.Services.GetRequiredService<ReplicationLoop>().Outlooks
                .View.Of(evse).Condition == EvseCondition.Unusable);

        long submitted = Submitted();
        await world.A.RestartAsync();
        Assert.Null(await world.A.Context.Pulls.PullAsync(world.A.Partner(), null, true, Stop));
        Assert.True(await world.A.Bridge.Module<SitesModule>().Publisher.PublishAsync(Stop));
        Assert.Equal(submitted, Submitted());

        await backend.Cpo.RemoveEvseAsync("LOC1", "LOC1-1");
        await Eventually.UntilAsync(
            () => world.B.State.Evses.GetValueOrDefault(evse)?.IsWithdrawn != false);
        await world.A.Control.RemoveOcpiAsync(Connection, false, Stop);
        await Eventually.UntilAsync(() => world.B.State.Evses.Values.All(each => each.IsWithdrawn));
        Assert.Empty(backend.Violations);

        long Submitted() => world.A.State.Lanes[new LaneId(world.A.Company, 0)].Highest;
    }

    [Fact]
    public async Task A_connection_that_is_added_again_publishes_without_a_delay()
    {
        await using OcpiWorld world = await StartAsync();
        for (int round = 0; round < 2; round++)
        {
            await world.ConnectAsync(world.A, BackendRoles.Cpo);
            Assert.Null(await world.A.Context.Pulls.PullAsync(world.A.Partner(), null, true, Stop));
            await world.A.Bridge.Module<SitesModule>().Publisher.PublishAsync(Stop);
            Assert.Equal(
                4, world.A.State.Evses.Values.Count(x => x.IsInService(world.A.Ledger.Now())));
            Assert.Empty(world.A.Context.Problems.List());
            await world.A.Control.RemoveOcpiAsync(Connection, false, Stop);
            await Eventually.UntilAsync(() => world.A.Context.Partners.Find(Connection) is null);
        }
    }
}

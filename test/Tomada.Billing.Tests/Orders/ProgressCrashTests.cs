using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;
using static Tomada.Billing.Tests.Orders.Message;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Orders;

/// <summary>A reading is synced once, and no crash takes it from a bill.</summary>
public sealed class ProgressCrashTests
{
    private static readonly Message[] s_session =
    [
        Active("S1", 0), Active("S1", 0) with { End = 1, Kwh = 0.1m },
        Active("S1", 0) with { End = 2, Kwh = 0.2m }, Completed("S1", 0, 4, 0.4m),
        Cdr("C1", 0, 4, 0.4m, "S1"),
    ];

    [Fact]
    public Task A_backends_update_costs_one_sync() => PlayAsync(async world =>
    {
        await UpdateAsync(world, 1);
        (_, int cpo, int emsp) = CountSyncs(world);
        for (int minute = 2; minute <= 4; minute++)
        {
            // The bridge's periodic work also writes.
            await world.PassUntilAsync(minute);
            int ocpi = CountSyncs(world).Ocpi;

            await UpdateAsync(world, minute);

            Assert.Equal((ocpi + 1, cpo, emsp), CountSyncs(world));
        }

        Assert.Equal(400, world.Sessions.Single().Last.EnergyWh);
        Assert.Equal(400, AtEmsp(world).Progress!.EnergyWh);
    });

    [Fact]
    public Task A_backends_session_is_synced_only_when_it_must_be() => PlayAsync(async world =>
    {
        await world.PassUntilAsync(4);
        (int ocpi, int cpo, _) = CountSyncs(world);

        foreach (Message each in s_session)
        {
            await world.PushAsync(each);
            await world.Network.Time.PassAsync(2);
        }

        Assert.Equal(CpoState.Billed, world.Sessions.Single().State);
        Assert.Equal((8, 7), (CountSyncs(world).Ocpi - ocpi, CountSyncs(world).Cpo - cpo));
    });

    /// <summary>The crash takes the last message's mark, and the note that the end was sent.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(4)]
    [InlineData(5)]
    public Task A_crash_after_an_answer_leaves_the_bill(int answered) => PlayAsync(async world =>
    {
        await world.PassUntilAsync(4);
        await world.PushAsync(s_session[..answered]);

        await world.CrashAsync();
        await world.SendAsync(s_session[answered..]);

        Assert.Equal((1, 400), (world.Cdrs.Single().Session.Attempt, world.Cdrs[0].EnergyWh));
        Assert.Equal(40, world.Cdrs[0].DriverTotal.Amount);
        Assert.True(world.Sessions is [{ State: CpoState.Billed, IsOpen: false }]);
        Assert.Empty(world.Problems);
    });

    [Fact]
    public Task A_backends_totals_outlast_crashes_and_are_billed() => PlayAsync(async world =>
    {
        await UpdateAsync(world, 1, 2, 3, 4);
        EnergyReading[] acknowledged = [.. world.Sessions.Single().Report.Readings];

        await world.CrashAsync(downSeconds: 2 * 3_600);
        await world.CrashAsync();

        Assert.Equal([100, 200, 300, 400], acknowledged.Select(each => each.EnergyWh));
        Assert.Equal(acknowledged, world.Sessions.Single().Report.Readings);
        await world.PassUntilAsync(24 * 60);
        await world.SendAsync(Completed("S1", 0, 5, 0.4m));
        await world.PassUntilAsync(2 * OrderWorld.AfterCdrWaitMinutes);
        await world.SendAsync();
        Assert.Equal(400, Assert.Single(world.Cdrs).EnergyWh);
    });

    [Theory]
    [InlineData(true, 0, 100)]
    [InlineData(null, 3, 400)]
    public Task Only_the_first_copy_of_a_stations_reading_is_synced(
        bool? isGateway, int syncs, long keptWh) => PlayAsync(async world =>
    {
        ReportRequest report = await ReadAsync(world, await StartAsync(world, isGateway), 1);
        (_, int cpo, int emsp) = CountSyncs(world);

        report = await ReadAsync(world, report, 2, 3, 4);

        Assert.Equal((cpo + syncs, emsp), (CountSyncs(world).Cpo, CountSyncs(world).Emsp));
        await world.CrashAsync();
        Assert.Equal(keptWh, world.Sessions.Single().Last.EnergyWh);
        await world.Network.Time.RunAsync(world.Network.Cpo.Reports.ReportAsync(report));
        Assert.Equal(400, world.Sessions.Single().Last.EnergyWh);

        await ReadAsync(world, report with { Reason = SessionEndReason.Driver }, 5);
        await world.CrashAsync();
        await world.SendAsync();
        Assert.Equal(500, Assert.Single(world.Cdrs).EnergyWh);
    });

    [Fact]
    public Task A_gateways_report_that_it_will_not_repeat_is_synced() => PlayAsync(async world =>
    {
        ReportRequest report = await ReadAsync(world, await StartAsync(world, true), 1, 2, 3);

        await world.Network.Time.RunAsync(
            world.Network.Cpo.Reports.ReportAsync(report with { WillRepeat = null }));

        await world.CrashAsync();
        Assert.Equal(300, world.Sessions.Single().Last.EnergyWh);
    });

    [Fact]
    public Task Progress_is_saved_after_its_interval() => PlayAsync(async world =>
    {
        await ReadAsync(world, await StartAsync(world, true), 1, 2, 3);
        (_, int cpo, int emsp) = CountSyncs(world);

        await world.Network.Time.PassAsync(2 * (int)CpoLimits.ProgressSaveInterval.TotalSeconds);

        Assert.Equal((cpo + 1, emsp + 1), (CountSyncs(world).Cpo, CountSyncs(world).Emsp));
        await world.Network.CrashAsync(EmspId);
        Assert.Equal(300, AtEmsp(world).Progress!.EnergyWh);
        await world.CrashAsync();
        Assert.Equal(300, world.Sessions.Single().Last.EnergyWh);
    });

    [Fact]
    public Task Progress_is_saved_when_a_node_stops() => PlayAsync(async world =>
    {
        await ReadAsync(world, await StartAsync(world, true), 1, 2, 3);

        await world.Network.RestartAsync(EmspId);
        Assert.Equal(300, AtEmsp(world).Progress!.EnergyWh);
        await world.RestartAsync("SELECT 1");
        Assert.Equal(300, world.Sessions.Single().Last.EnergyWh);
    });

    [Fact]
    public Task A_raised_cap_and_a_stop_order_outlast_a_crash() => PlayAsync(async world =>
    {
        ReportRequest report = await StartAsync(world, true);
        Money first = world.Sessions.Single().Voucher!.Cap;
        for (int minute = 1; world.Sessions.Single().Voucher!.Cap == first; minute++)
        {
            Assert.InRange(minute, 1, 1_000);
            report = await ReadAsync(world, report, minute);
        }

        Money raised = world.Sessions.Single().Voucher!.Cap;
        await world.Network.CrashAsync(EmspId);
        Assert.Equal(raised, AtEmsp(world).Voucher!.Voucher.Cap);
        await world.Network.Time.RunAsync(world.Network.EmspNode.Emsp.StopAsync(
            AtEmsp(world), "enough", CancellationToken.None));
        await world.Network.StopAsync(EmspId);
        await world.CrashAsync();

        CpoSession kept = world.Sessions.Single();
        Assert.Equal(raised, kept.Voucher!.Cap);
        Assert.NotNull(kept.Stop);
    });

    private static Task PlayAsync(Func<OrderWorld, Task> play) =>
        OrderWorld.RunAsync(1, async world =>
        {
            await world.BeginAsync(0);
            await play(world);
        });

    private static (int Ocpi, int Cpo, int Emsp) CountSyncs(OrderWorld world) => (
        world.Network.CpoNode.CountSyncs("ocpi.db"), world.Network.CpoNode.CountSyncs("node.db"),
        world.Network.EmspNode.CountSyncs("drivers.db"));

    private static DriverSession AtEmsp(OrderWorld world) =>
        world.Network.EmspNode.Emsp.Find(world.Sessions.Single().Voucher!.Leg)!;

    /// <summary>Sends a backend's totals, which grow by 100 Wh a minute.</summary>
    private static async Task UpdateAsync(OrderWorld world, params int[] minutes)
    {
        foreach (int minute in minutes)
        {
            await world.PassUntilAsync(minute);
            await world.PushAsync(Active("S1", 0) with { End = minute, Kwh = minute / 10m });
        }
    }

    private static async Task<ReportRequest> StartAsync(OrderWorld world, bool? isGateway)
    {
        SimulatedNetwork network = world.Network;
        EvseId evse = network.Ledger.State.Evses.Keys.First();
        CardVerdict verdict = await network.Time.RunAsync(network.Cpo.Cards.AuthorizeAsync(
            "one", [evse], new(world.CardOf(1)), CancellationToken.None));
        ReportRequest report = new(
            new(Guid.CreateVersion7()), evse, ToLedger(network.Time.Now), [],
            verdict.Reply!.Authorization, Gateway: isGateway, WillRepeat: isGateway);
        await network.Time.RunAsync(network.Cpo.Reports.ReportAsync(report));
        return report;
    }

    /// <summary>Sends a station's readings, which grow by 100 Wh a minute.</summary>
    private static async Task<ReportRequest> ReadAsync(
        OrderWorld world, ReportRequest report, params int[] minutes)
    {
        foreach (int minute in minutes)
        {
            await world.PassUntilAsync(minute);
            EnergyReading reading = new(ToLedger(world.Network.Time.Now), 100 * minute);
            report = report with { Readings = report.Readings.Add(reading) };
            await world.Network.Time.RunAsync(world.Network.Cpo.Reports.ReportAsync(report));
        }

        return report;
    }
}

using Microsoft.Extensions.DependencyInjection;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Handlers;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Hosting;

/// <summary>What whole nodes do over hours and days, on a clock that the test advances.</summary>
public sealed class TestClockTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    private readonly TestClock _clock = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Three_members_close_a_period_with_a_charge_when_it_ends_and_not_before()
    {
        await using TestNetwork network = new(founders: 3, _clock);
        InProcessNode[] nodes = [network.Add(), network.Add(), network.Add()];
        (InProcessNode emsp, InProcessNode cpo) = (nodes[0], nodes[1]);
        await network.StartAsync(Stop);
        long dayMs = (long)s_day.TotalMilliseconds;
        SetRules daily = new(emsp.Ledger.State.Rules with { Version = 2, PeriodMs = dayMs });
        await SubmitAsync(network, emsp, daily);
        await SubmitAsync(network, cpo, daily);

        // Periods end at midnight, and last at least a day.
        Timestamp midnight = new(((emsp.Ledger.Now().UnixMs / dayMs) + 2) * dayMs);
        await network.AdvanceAsync(midnight.Since(emsp.Ledger.Now()) + s_minute);
        await using InProcessStations station = await OpenStationAsync(network, cpo, _clock);
        await ChargeAsync(network, cpo, await ReserveAsync(network, emsp, slotsAhead: 1));
        await network.TickDuringAsync(Eventually.UntilAsync(
            () => emsp.Ledger.State.Cdrs.Values.Single().State == CdrState.Accepted));

        await network.AdvanceAsync(midnight.Plus(s_day - s_minute).Since(emsp.Ledger.Now()));
        Assert.All(nodes, each => Assert.Equal(1, each.Ledger.State.OpenPeriodNumber));
        await network.AdvanceAsync(2 * s_minute);
        Assert.All(nodes, each => Assert.Single(each.Ledger.State.Periods[1].Payments));
    }

    [Fact]
    public async Task A_reservation_without_a_car_ends_unused_after_its_window_and_grace()
    {
        await using TestNetwork network = new(founders: 2, _clock);
        (InProcessNode emsp, InProcessNode cpo) = (network.Add(), network.Add());
        await network.StartAsync(Stop);
        await using InProcessStations station = await OpenStationAsync(network, cpo, _clock);
        LegId id = await ReserveAsync(network, emsp, slotsAhead: 24);
        Timestamp from = emsp.Ledger.State.FindLeg(id)!.Request.Window.From;
        TimeSpan grace = TimeSpan.FromMilliseconds(emsp.Ledger.State.Rules.SessionGraceMs);

        await network.AdvanceAsync(from.Since(emsp.Ledger.Now()) - (20 * s_minute));
        Assert.Equal(LegState.Confirmed, emsp.Ledger.State.FindLeg(id)!.State);
        await network.AdvanceAsync((60 * s_minute) + grace);
        Assert.Equal(LegState.Unused, emsp.Ledger.State.FindLeg(id)!.State);
    }

    [Fact]
    public async Task A_node_without_a_backup_reports_that_after_a_day()
    {
        await using TestNetwork network = new(founders: 1, _clock);
        InProcessNode node = network.Add();
        await network.StartAsync(Stop);

        await network.AdvanceAsync(BackupLimits.UsualMaxAge - (10 * s_minute));
        Assert.DoesNotContain(HealthCodes.BackupOld, CodesOf(node));
        await network.AdvanceAsync(20 * s_minute);
        Assert.Contains(HealthCodes.BackupOld, CodesOf(node));
    }

    [Fact]
    public async Task A_failing_worker_is_retried_for_hours_and_reported_until_it_works()
    {
        await using TestNetwork network = new(founders: 1, _clock);
        InProcessNode node = network.Add();
        await network.StartAsync(Stop);
        TimeSpan hour = TimeSpan.FromHours(1);
        int tries = 0;
        node.Tasks.Add(new Worker(
            "upload", () => ++tries <= 3 ? throw new IOException() : Due.WhenWoken)
        {
            Retry = new(hour, hour),
        });

        await network.AdvanceAsync(hour - s_minute);
        Assert.Equal(1, tries);
        await network.AdvanceAsync(s_minute);
        Assert.DoesNotContain(HealthCodes.TaskFailing, CodesOf(node));
        await network.AdvanceAsync(hour);
        Assert.Contains(HealthCodes.TaskFailing, CodesOf(node));
        await network.AdvanceAsync(hour);
        Assert.DoesNotContain(HealthCodes.TaskFailing, CodesOf(node));
        Assert.Equal(4, tries);
    }

    [Fact]
    public async Task A_network_does_not_settle_while_a_transaction_is_pending()
    {
        await using TestNetwork network = new(founders: 2, _clock);
        (InProcessNode first, InProcessNode second) = (network.Add(), network.Add());
        await network.StartAsync(Stop);
        await network.SettleAsync();
        await network.TickDuringAsync(second.StopAsync());

        // A caller that waits for the result would keep the node busy by itself.
        using CancellationTokenSource caller = new();
        Task result = first.Ledger.SubmitAsync(LedgerWorld.Site(first.Ledger.Self), caller.Token);
        ReplicationLoop loop = first.Services.GetRequiredService<ReplicationLoop>();
        await network.TickDuringAsync(Eventually.UntilAsync(() => loop.HasWork));
        await caller.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => result);

        // Settling moves the clock only while a node is busy and makes no progress.
        DateTimeOffset later = _clock.GetUtcNow() + (3 * ReplicationLoop.TickPeriod);
        Task settling = network.SettleAsync();
        await Eventually.UntilAsync(() => settling.IsCompleted || _clock.GetUtcNow() >= later);
        Assert.False(settling.IsCompleted);

        second.Launch();
        await network.TickDuringAsync(settling);
        Assert.Single(first.Ledger.State.Locations);
    }

    [Fact]
    public async Task A_settled_node_has_shipped_the_events_that_were_due()
    {
        await using TestNetwork network = new(founders: 1, _clock);
        string target = Directory.CreateDirectory(Path.Combine(network.Folder, "shipped")).FullName;
        InProcessNode node = network.Add(config => config with { Backup = new(ShipTo: target) });
        await network.StartAsync(Stop);
        DateTimeOffset due = _clock.GetUtcNow() + s_minute;

        await network.AdvanceAsync(s_minute);

        Assert.True(node.Services.GetRequiredService<EventShipper>().ShippedUntil >= due);
    }

    private static IEnumerable<string> CodesOf(InProcessNode node) =>
        node.Services.GetRequiredService<HealthSources>().Read().Select(each => each.Code);

    internal static async Task SubmitAsync(TestNetwork network, InProcessNode node, Body body)
    {
        Task<TransactionResult> result = node.Ledger.SubmitAsync(body, Stop);
        await network.SettleAsync();
        Assert.True(result.IsCompleted, "A settled node has no pending transaction.");
        Assert.True((await result).IsApplied, (await result).Explain());
    }

    /// <summary>Reserves half an hour, and waits until the station has accepted it.</summary>
    internal static async Task<LegId> ReserveAsync(
        TestNetwork network, InProcessNode emsp, int slotsAhead)
    {
        long gridMs = emsp.Ledger.State.Rules.GridMs;
        Timestamp from = new(((emsp.Ledger.Now().UnixMs / gridMs) + slotsAhead) * gridMs);
        await SubmitAsync(network, emsp, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 0) with
        {
            Window = new TimeWindow(from, from.Plus(30 * s_minute)),
        }));
        LegId id = new(emsp.Ledger.State.Trips.Keys.Single(), 1);
        await network.TickDuringAsync(
            Eventually.UntilAsync(() => emsp.Ledger.State.FindLeg(id)!.State != LegState.Held));
        Assert.Equal(LegState.Confirmed, emsp.Ledger.State.FindLeg(id)!.State);
        return id;
    }

    /// <summary>Signs a session of five minutes with the station's key.</summary>
    internal static async Task ChargeAsync(TestNetwork network, InProcessNode cpo, LegId leg)
    {
        using StationKey key = StationKey.LoadOrCreate(Path.Combine(network.Folder, "station"));
        (Digest id, SessionId session) = (cpo.Ledger.State.Network, new(leg, 1));
        await network.AdvanceAsync(5 * s_minute);
        SessionStart start = new(session, s_evse, LedgerWorld.Secret(0), cpo.Ledger.Now(), 0);
        await SubmitAsync(network, cpo, new StartSession(start, key.Sign(start.SignedMessage(id))));
        await network.AdvanceAsync(5 * s_minute);
        SessionEnd end = new(session, 1, cpo.Ledger.Now(), 5_000, EndReason.Complete);
        await SubmitAsync(network, cpo, new EndSession(end, key.Sign(end.SignedMessage(id))));
    }

    internal static async Task<InProcessStations> OpenStationAsync(
        TestNetwork network, InProcessNode cpo, TestClock clock)
    {
        EvseId evse = s_evse;
        string folder = Path.Combine(network.Folder, "station");
        using StationKey key = StationKey.LoadOrCreate(folder);
        Body[] site =
        [
            LedgerWorld.Site(evse.Company),
            new PutTariff(LedgerWorld.TariffOf(evse.Company), LedgerWorld.Price),
            LedgerWorld.Plug(evse) with { StationKey = key.Public },
            new SetEvseAvailability(evse, Availability.Available, cpo.Ledger.Now().Plus(5 * s_day)),
        ];
        foreach (Body each in site)
        {
            await SubmitAsync(network, cpo, each);
        }

        DeviceHandlers devices = cpo.Services.GetRequiredService<DeviceHandlers>();
        InProcessStations station = new([
            new StationOptions
            {
                Link = new LinkOptions
                {
                    Address = new DeviceAddress(evse.Company, DeviceKind.Station, "one"),
                    Secret = devices.Registry.Enroll(DeviceKind.Station, "one"),
                    Broker = devices.Embedded.EndPoint,
                    Folder = folder,
                    Wall = clock,
                },
                Evses = [new StationEvse(evse, 150_000)],
                CableFolder = Path.Combine(network.Folder, "cables"),
            },
        ]);
        await network.TickDuringAsync(Eventually.UntilAsync(
            () => devices.StationsAsync(Stop),
            all => all is [{ Evses: [{ Shown.Status: EvseStatus.Available }] }]));
        return station;
    }
}

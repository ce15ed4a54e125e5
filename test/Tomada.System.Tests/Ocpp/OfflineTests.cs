using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;

namespace Tomada.Ocpp.Tests;

/// <summary>What happened while the charger, the gateway or both were alone.</summary>
public class OfflineTests
{
    private const int Seed = 25;

    private static readonly Patience s_soonOld = new() { LiveFor = TimeSpan.FromSeconds(2) };

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_charger_without_network_takes_the_code_and_tells_it_afterwards(
        string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(patience: s_soonOld);
        await using (SpokenCharger before = await SpokenCharger.ConnectAsync(world, version))
        {
            await before.BootAsync();
            await world.ShownAsync(EvseStatus.Available);
        }

        BookedLeg leg = await world.BookAsync(steps: 3);
        await world.UntilAsync(leg.Window.Until.Plus(s_soonOld.LiveFor * GatewayWorld.Factor));

        // Its clock is a little slow: by that it began before its window.
        Told told = new(
            leg.Code, 100, world.WallOf(leg.Window.From.Plus(TimeSpan.FromSeconds(-30))));
        string middle = world.WallOf(leg.Window.From.Plus(TimeSpan.FromMinutes(5)));
        string end = world.WallOf(leg.Window.From.Plus(TimeSpan.FromMinutes(10)));

        int known = world.Heard.All.Count;
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.MeterAsync(told, 4_100, middle);
        await charger.StopAsync(told, 7_100, end);

        Cdr cdr = await world.CdrAsync(leg.Leg);
        Assert.Equal(7_000, cdr.EnergyWh);
        Assert.True(leg.Window.Contains(cdr.Period.From));
        Assert.InRange(cdr.Period.Until.Since(cdr.Period.From).TotalMinutes, 8, 14);
        Assert.DoesNotContain(
            world.Heard.All.Skip(known).OfType<ChargerEvent.Station>(),
            each => each.Said is StationEvent.StatusChanged { Status: EvseStatus.Charging });
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_car_goes_on_charging_while_the_gateway_starts_anew(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        BookedLeg leg;
        Told told;
        await using (SpokenCharger before = await SpokenCharger.ConnectAsync(world, version))
        {
            leg = await world.BookAsync();
            await world.UntilAsync(leg.Window.From);
            told = Told.Now(leg.Code);
            Assert.Equal("Accepted", await before.StartAsync(told));
            await before.MeterAsync(told, 1_000);
        }

        await world.RestartGatewayAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        await world.ShownAsync(EvseStatus.Charging);
        await charger.MeterAsync(told, 2_000);
        await charger.StopAsync(told, 3_000);
        Assert.Equal(3_000, (await world.CdrAsync(leg.Leg)).EnergyWh);
        Assert.Single(world.Ledger.State.Sessions);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_day_of_kept_messages_in_any_order_changes_nothing_for_who_charges_now(
        string version)
    {
        // However slow this machine is, no old word is taken for the newest in between.
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { OldStatusWaits = TimeSpan.FromHours(1) });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        Told now = Told.Now(leg.Code, 50_000);
        await charger.StartAsync(now);
        await charger.MeterAsync(now, 51_000);
        await world.ShownAsync(EvseStatus.Charging);

        int known = world.Heard.All.Count;
        Func<Task>[] day = [.. Enumerable.Range(1, 24).SelectMany(hour => Hour(charger, hour))];
        new Random(Seed).Shuffle(day);
        foreach (Func<Task> say in day)
        {
            await say();
        }

        await charger.MeterAsync(now, 52_000);
        await charger.StopAsync(now, 53_000);
        Assert.Equal(3_000, (await world.CdrAsync(leg.Leg)).EnergyWh);
        Assert.Single(world.Ledger.State.Sessions);
        Assert.DoesNotContain(
            world.Heard.All.Skip(known).OfType<ChargerEvent.Station>()
                .TakeWhile(each => each.Said is not StationEvent.SessionEnded),
            each => each.Said is StationEvent.StatusChanged
            { Status: not (EvseStatus.Charging or EvseStatus.Blocked) });
    }

    [Fact]
    public async Task A_plug_that_has_been_broken_for_hours_is_shown_so()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { OldStatusWaits = TimeSpan.FromMilliseconds(10) });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, "ocpp1.6");
        await charger.ShowAsync("Faulted", QuirkCharger.At(TimeSpan.FromHours(3)));
        await world.ShownAsync(EvseStatus.OUTOFORDER);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_charger_that_forgot_its_session_in_a_reset_is_paid_for_what_it_said(
        string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { QuietMax = TimeSpan.FromSeconds(1) });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        // Else it is soon asked for a boot, and the later one would be taken for the answer.
        await charger.BootAsync();
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);
        Told told = Told.Now(leg.Code);
        await charger.StartAsync(told);
        await charger.MeterAsync(told, 700);
        await charger.BootAsync();
        Assert.Equal(700, (await world.CdrAsync(leg.Leg)).EnergyWh);
        StationEvent.SessionEnded ended =
            await world.Heard.StationAsync<StationEvent.SessionEnded>();
        Assert.Equal(SessionEndReason.Fault, ended.Reason);
    }

    [Fact]
    public async Task A_silent_charger_is_asked_for_a_word_and_then_shown_as_unknown()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using TestCharger charger = await TestCharger.ConnectAsync(
            world.AddressOf(GatewayWorld.Charger), answer: (_, _) => null);
        await charger.CallAsync("Heartbeat", "{}");
        await world.ShownAsync(EvseStatus.Available);
        world.Wall.Skip(OcppLimits.SilenceAsked);
        while ((await charger.CalledAsync("TriggerMessage"))["requestedMessage"]!
            .GetValue<string>() != "Heartbeat")
        {
            // It is asked for a boot too.
        }

        world.Wall.Skip(OcppLimits.SilenceMax);
        await world.ShownAsync(EvseStatus.Unknown);
    }

    /// <summary>What a charger without network kept of one hour: a session, and its plug.</summary>
    private static Func<Task>[] Hour(SpokenCharger charger, int hour)
    {
        Told told = new($"CARD-{hour}", hour * 100, At(50));
        return
        [
            () => charger.ShowAsync(hour % 3 == 0 ? "Faulted" : "Available", At(55)),
            () => charger.StartAsync(told),
            () => charger.MeterAsync(told, told.RegisterWh + 40, At(40)),
            () => charger.MeterAsync(told, told.RegisterWh + 70, At(20)),
            () => charger.StopAsync(told, told.RegisterWh + 90, At(10)),
        ];

        string At(int minutes) => QuirkCharger.At(
            TimeSpan.FromHours(hour - 1) + TimeSpan.FromMinutes(minutes));
    }
}

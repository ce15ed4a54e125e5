using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;

namespace Tomada.Ocpp.Tests;

/// <summary>Sessions from a reservation to their price on the ledger.</summary>
public class SessionTests
{
    private const int TimesSaid = 3;

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_code_typed_at_the_page_is_one_session_however_often_it_is_told(
        string version)
    {
        await using GatewayWorld world =
            await GatewayWorld.StartAsync(patience: new() { StartMax = Eventually.Timeout });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        await charger.BootAsync();
        await charger.ShowAsync("Available");
        await world.ShownAsync(EvseStatus.Available);
        BookedLeg leg = await world.BookAsync();
        await world.UntilAsync(leg.Window.From);

        Task<JsonNode> shown = world.ShowAsync(leg);
        Told told = Told.Now(await charger.ToldToStartAsync(), registerWh: 50_000);
        HashSet<string> ids = [];
        for (int i = 0; i < TimesSaid; i++)
        {
            Assert.Equal("Accepted", await charger.StartAsync(told));
            ids.Add(told.Id);
        }

        Assert.Single(ids);
        Assert.Equal("STARTED", (await shown)["state"]!.GetValue<string>());
        await world.ShownAsync(EvseStatus.Charging);
        await charger.MeterAsync(told, 50_200);
        for (int i = 0; i < TimesSaid; i++)
        {
            await charger.StopAsync(told, 50_490);
        }

        Cdr cdr = await world.CdrAsync(leg.Leg);
        Assert.True(world.Ledger.Now() < leg.Window.Until, "its price waited for the window's end");
        Assert.Equal((490, 98), (cdr.EnergyWh, cdr.Total.Amount));
        Assert.Single(world.Ledger.State.Sessions);
        Assert.Single(world.Ledger.State.Cdrs);
        await world.ShownAsync(EvseStatus.Available);
    }

    [Fact]
    public async Task A_code_that_is_shown_before_its_station_has_heard_of_it_starts_the_charger()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, "ocpp1.6");
        await charger.BootAsync();
        await charger.ShowAsync("Available");
        await world.ShownAsync(EvseStatus.Available);
        await world.PostAsync(new JsonObject { ["code"] = "none" });
        TaskCompletionSource isHeld = new(TaskCreationOptions.RunContinuationsAsynchronously);
        TaskCompletionSource mayAccept = new(TaskCreationOptions.RunContinuationsAsynchronously);
        world.Ledger.Delay = _ =>
        {
            isHeld.TrySetResult();
            return mayAccept.Task;
        };
        using IDisposable pause = world.Wall.Pause();
        BookedLeg leg = world.Propose(GatewayWorld.Evse, stepsAhead: 1);
        await world.UntilAsync(leg.Window.From);
        await isHeld.Task;

        Task<JsonNode> shown = world.ShowAsync(leg);
        // The code has arrived by the time that a later request has its answer.
        await world.PostAsync(new JsonObject { ["code"] = "none" });
        await charger.ShowAsync("Available");
        mayAccept.SetResult();

        Task<string> told = charger.ToldToStartAsync();
        Assert.Same(told, await Task.WhenAny(told, shown));
        Assert.Equal("Accepted", await charger.StartAsync(new(await told, 0, world.Now)));
        Assert.NotEqual("REFUSED", (await shown)["state"]!.GetValue<string>());
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task What_was_promised_has_flowed_and_the_charger_is_stopped(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        BookedLeg leg = await world.BookAsync(energyWh: 20_000);
        await world.UntilAsync(leg.Window.From);
        Told told = Told.Now(leg.Code);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.MeterAsync(told, 21_000);
        Assert.Equal(told.Id, await charger.ToldToStopAsync());
        await charger.StopAsync(told, 21_100);
        Assert.Equal(21_100, (await world.CdrAsync(leg.Leg)).EnergyWh);
        StationEvent.SessionEnded ended =
            await world.Heard.StationAsync<StationEvent.SessionEnded>();
        Assert.Equal(SessionEndReason.Complete, ended.Reason);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task The_window_ends_and_the_charger_is_stopped_with_what_flowed(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        (BookedLeg leg, Told told) = await StartInTimeAsync(world, charger);
        Assert.Equal(told.Id, await charger.ToldToStopAsync());
        await charger.StopAsync(told, 9_000);
        Cdr cdr = await world.CdrAsync(leg.Leg);
        Assert.Equal(9_000, cdr.EnergyWh);

        // The session lasts until the stop. A millisecond of rounding is 0.3 s of ledger time.
        Assert.InRange(
            cdr.Period.Until.UnixMs, leg.Window.Until.UnixMs - 1_000, world.Ledger.Now().UnixMs);
    }

    [Fact]
    public async Task A_charger_that_does_not_stop_is_told_again_and_shown_as_broken()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(
            patience: new Patience { LastWordMax = TimeSpan.FromSeconds(3) });
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(
            world, "ocpp1.6", (action, _) => new JsonObject
            {
                ["status"] = action == "RemoteStopTransaction" ? "Rejected" : "Accepted",
            });
        (BookedLeg leg, Told told) = await StartInTimeAsync(world, charger);
        await charger.ShowAsync("Charging");
        Assert.Equal(told.Id, await charger.ToldToStopAsync());
        Assert.Equal(told.Id, await charger.ToldToStopAsync());
        await world.ShownAsync(EvseStatus.OUTOFORDER);

        // The energy that it delivers meanwhile is billed.
        await charger.StopAsync(told, 4_000);
        await charger.ShowAsync("Available");
        Assert.Equal(4_000, (await world.CdrAsync(leg.Leg)).EnergyWh);
        await world.ShownAsync(EvseStatus.Available);
    }

    /// <summary>Starts a session in a window that ends soon.</summary>
    private static async Task<(BookedLeg Leg, Told Told)> StartInTimeAsync(
        GatewayWorld world, SpokenCharger charger)
    {
        using IDisposable pause = world.Wall.Pause();
        BookedLeg leg = await world.BookAsync(steps: 2);
        await world.UntilAsync(leg.Window.From);
        Told told = new(leg.Code, 0, world.WallOf(world.Ledger.Now()));
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await world.Heard.StationAsync<StationEvent.SessionStarted>(
            each => each.Session.Leg == leg.Leg);
        return (leg, told);
    }
}

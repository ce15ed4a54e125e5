using System.Net;
using Tomada.DeviceApi;

namespace Tomada.Ocpp.Tests;

/// <summary>A reservation keeps strangers out, whether the charger knows what one is.</summary>
public class ReservationTests
{
    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task Who_reserved_types_his_code_at_the_charger_itself(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        BookedLeg leg = await world.BookAsync();
        string group = (await charger.ToldToReserveAsync()).Group;
        await world.UntilAsync(leg.Window.From);

        // By the group a charger knows that another tag is meant with the reservation.
        Assert.Equal(
            ("Accepted", group), await charger.AuthorizeAsync(leg.Code.ToLowerInvariant()));
        Told told = Told.Now(leg.Code, 10);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await charger.StopAsync(told, 310);
        Assert.Equal(300, (await world.CdrAsync(leg.Leg)).EnergyWh);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task Who_comes_early_plugs_in_and_is_started_when_his_window_begins(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, version);
        using IDisposable pause = world.Wall.Pause();
        BookedLeg leg = await world.BookAsync(stepsAhead: 2);
        await world.ShownAsync(EvseStatus.Reserved);
        JsonNode shown = await world.ShowAsync(leg);
        Assert.Equal("WAITS", shown["state"]!.GetValue<string>());
        Task<string> started = charger.ToldToStartAsync();
        await world.UntilAsync(leg.Window.From.Plus(TimeSpan.FromMinutes(-1)));
        Assert.False(started.IsCompleted);
        await world.UntilAsync(leg.Window.From);
        await started;
    }

    [Fact]
    public async Task A_wrong_code_starts_nothing_and_says_why()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using TestCharger charger =
            await TestCharger.ConnectAsync(world.AddressOf(GatewayWorld.Charger));
        await charger.CallAsync("Heartbeat", "{}");
        (_, JsonNode wrong) = await world.PostAsync(
            new JsonObject { ["code"] = "00000000000000000000" });
        Assert.Equal("REFUSED", wrong["state"]!.GetValue<string>());
        Assert.Contains(
            "no reservation", wrong["why"]!.GetValue<string>(), StringComparison.Ordinal);
        foreach (JsonNode body in (JsonNode[])["text", new JsonObject { ["code"] = "short" }])
        {
            (_, JsonNode unreadable) = await world.PostAsync(body);
            Assert.Contains(
                "Enter a code of 20", unreadable["why"]!.GetValue<string>(),
                StringComparison.Ordinal);
        }

        JsonObject large = new() { ["code"] = new string('0', OcppLimits.PlugBytesMax) };
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, (await world.PostAsync(large)).Status);
    }
}

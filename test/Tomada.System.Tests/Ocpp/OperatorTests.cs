using System.Text;
using Microsoft.Extensions.Time.Testing;

namespace Tomada.Ocpp.Tests;

/// <summary>What people do with a charger while its gateway runs.</summary>
public class OperatorTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_reset_waits_for_who_charges_unless_it_is_forced()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ConnectAsync(world, "ocpp1.6");
        await charger.BootAsync();
        Assert.True((await world.OrderAsync(new(OperatorOrderKind.Reset))).IsDone);
        Assert.Equal(
            "Soft", (await charger.Line.CalledAsync("Reset"))["type"]!.GetValue<string>());
        Assert.True((await world.OrderAsync(new(OperatorOrderKind.Unlock, 1))).IsDone);
        Assert.Equal(
            1,
            (await charger.Line.CalledAsync("UnlockConnector"))["connectorId"]!.GetValue<int>());

        await charger.StartAsync(Told.Now("ANYBODY"));
        OperatorAnswer refused = await world.OrderAsync(new(OperatorOrderKind.Reset));
        Assert.False(refused.IsDone);
        Assert.Contains("--force", refused.Why, StringComparison.Ordinal);
        Assert.True((await world.OrderAsync(new(OperatorOrderKind.Reset, IsForced: true))).IsDone);
        JsonObject reset = await charger.Line.CalledAsync("Reset");
        Assert.Equal("Hard", reset["type"]!.GetValue<string>());
    }

    [Fact]
    public async Task Two_gateways_do_not_serve_the_same_chargers()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        Gateway second = new(
            new GatewayOptions
            {
                ConfigFile = Path.Combine(world.GatewayFolder, GatewayConfig.FileName),
            },
            new Heard());
        GatewayConfigException refused =
            await Assert.ThrowsAsync<GatewayConfigException>(() => second.RunAsync(Ct));
        Assert.Contains("another gateway", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void What_a_price_was_made_of_is_kept_for_ninety_days()
    {
        const string Start = """[2,"1","StartTransaction",{"connectorId":1}]""";
        const string Heartbeat = """[2,"2","Heartbeat",{}]""";
        FakeTimeProvider wall = new(new DateTimeOffset(2026, 5, 4, 12, 0, 0, TimeSpan.Zero));
        string folder = Directory.CreateTempSubdirectory("tomada-").FullName;
        MessageFile messages = new(folder, wall);
        string first = messages.Today;
        Keep(Start);
        Keep(Heartbeat);
        Assert.Equal([$"2026-05-04T12:00:00.000Z < {Start}"], File.ReadAllLines(first));

        // Whoever traces sees everything, until he has gone for a while.
        messages.Trace();
        Keep(Heartbeat);
        wall.Advance(2 * OcppLimits.TraceMax);
        Keep(Heartbeat);
        Assert.Equal(2, File.ReadAllLines(first).Length);

        wall.Advance(OcppLimits.MessagesKept);
        Keep(Start);
        Assert.True(File.Exists(first));
        wall.Advance(TimeSpan.FromDays(1));
        Keep(Start);
        Assert.False(File.Exists(first));
        Directory.Delete(folder, recursive: true);

        void Keep(string message) =>
            messages.Keep(isFromCharger: true, Encoding.ASCII.GetBytes(message));
    }
}

using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

/// <summary>One odd way of chargers, and a charger that has it.</summary>
internal sealed record Quirk(string Name, Func<QuirkCharger, Task> TryAsync);

/// <summary>The charger of one row: connects when it first says something.</summary>
internal sealed class QuirkCharger(GatewayWorld world, int row) : IAsyncDisposable
{
    private TestCharger? _line;
    private int _left;

    public GatewayWorld World => world;

    public string Id => $"CP-{row}";

    public EvseId Evse => EvseId.Parse($"br-aaa/dc-{row}");

    public TestCharger Line =>
        _line ?? throw new InvalidOperationException("the row has not connected");

    public static string Now => At(TimeSpan.Zero);

    public static string At(TimeSpan ago) => Format(DateTimeOffset.UtcNow - ago);

    public static string Format(DateTimeOffset time) => time.UtcDateTime.ToString(
        "yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);

    public async Task<TestCharger> ConnectAsync(
        string? path = null, string? subprotocol = "ocpp1.6", string? password = null,
        Func<string, JsonObject, JsonObject?>? answer = null) =>
        _line = await TestCharger.ConnectAsync(
            path is null
                ? world.AddressOf(Id)
                : new Uri($"ws://{world.AddressOf(Id).Authority}{path}"),
            subprotocol,
            password,
            answer);

    /// <summary>What its station has told of this kind.</summary>
    public IEnumerable<T> Said<T>()
        where T : Devices.StationEvent => world.Heard.All.OfType<ChargerEvent.Station>()
        .Where(each => each.Charger == Id).Select(each => each.Said).OfType<T>();

    /// <summary>Somebody without a reservation starts; the transaction's id.</summary>
    public async Task<int> StartAsync(string? more = null, string? timestamp = null)
    {
        JsonObject answer = await Line.CallAsync("StartTransaction", $$"""
            {"connectorId":1,"idTag":"ANYBODY","meterStart":1000,
             "timestamp":"{{timestamp ?? Now}}"{{more}}}
            """);
        ChargerEvent.Odd? why = world.Heard.All.OfType<ChargerEvent.Odd>()
            .LastOrDefault(each => each.Charger == Id);
        Assert.True(
            answer["idTagInfo"]!["status"]!.GetValue<string>() == "Accepted", $"{why}");
        return answer["transactionId"]!.GetValue<int>();
    }

    /// <summary>Ends it; what the station says had flowed.</summary>
    public async Task<long> StopAsync(string transaction, string meterStop = "1500")
    {
        JsonObject answer = await Line.CallAsync("StopTransaction", $$"""
            {"transactionId":{{transaction}},"meterStop":{{meterStop}},"timestamp":"{{Now}}"}
            """);
        Assert.Empty(answer);
        long energyWh = (await LeftAsync()).EnergyWh;

        // No driver is as quick as a test: the company has heard of it before the next one comes.
        await world.ShownAsync(
            all => all.GetValueOrDefault(Evse) != DeviceApi.EvseStatus.Charging);
        return energyWh;
    }

    /// <summary>Waits until one more has left than this was asked before.</summary>
    public async Task<Devices.StationEvent.WalkInLeft> LeftAsync()
    {
        int before = _left++;
        await world.Heard.StationAsync<Devices.StationEvent.WalkInLeft>(
            each => each.Evse == Evse && before-- == 0);
        return Said<Devices.StationEvent.WalkInLeft>().ElementAt(_left - 1);
    }

    public async ValueTask DisposeAsync()
    {
        if (_line is not null)
        {
            await _line.DisposeAsync();
        }
    }
}

using Tomada.Primitives;

namespace Tomada.Golden;

/// <summary>An MQTT charging station that reports sessions which it has finished offline.</summary>
internal sealed class MqttStation(string secret, params EvseId[] evses) : IDisposable
{
    public const string Name = "mqtt-1";

    private readonly MqttDevice _device = new(World.A, $"station/{Name}", secret);

    public async Task ConnectAsync(RunningNode node)
    {
        await _device.ConnectAsync(node);
        await _device.RequestAsync(
            "boot",
            new { model = "One", firmware = "1", evses = evses.Select(x => $"{x}"), adHoc = true });
    }

    /// <summary>Reports a session of ten minutes. Without a card, nobody pays for it.</summary>
    public async Task ReportAsync(
        EvseId evse, string? card, Timestamp start, int energyWh, string? doubt = null)
    {
        JsonObject report = new()
        {
            ["session"] = MqttDevice.NewId(),
            ["evse"] = $"{evse}",
            ["connector"] = 1,
            ["startedAt"] = $"{start}",
            ["readings"] = new JsonArray(new JsonObject
            {
                ["at"] = $"{start.Plus(TimeSpan.FromMinutes(10))}",
                ["energyWh"] = energyWh,
            }),
            ["reason"] = "DRIVER",
        };
        if (card is not null)
        {
            JsonNode? granted = await _device.RequestAsync(
                "authorize", new { card, evse = $"{evse}", startedAt = $"{start}" });
            report["authorization"] = $"{granted!["authorization"]}";
        }

        if (doubt is not null)
        {
            report["doubt"] = new JsonObject { ["why"] = doubt, ["claimedWh"] = 612_300 };
        }

        await _device.RequestAsync("report", report);
    }

    public void Dispose() => _device.Dispose();
}

using System.Net;
using System.Text.Json;
using System.Threading.Channels;
using MQTTnet;
using MQTTnet.Protocol;
using Tomada.Primitives;

namespace Tomada.Golden;

/// <summary>An MQTT charging station that reports sessions which it has finished offline.</summary>
internal sealed class MqttStation(string secret, params EvseId[] evses) : IDisposable
{
    public const string Name = "mqtt-1";

    private const string Topic = $"tomada/1/br-aaa/station/{Name}";

    private readonly Channel<JsonNode> _replies = Channel.CreateUnbounded<JsonNode>();
    private IMqttClient? _client;
    private int _boots;
    private int _sent;

    public async Task ConnectAsync(RunningNode node)
    {
        _client?.Dispose();
        _client = new MqttClientFactory().CreateMqttClient();
        _client.ApplicationMessageReceivedAsync += message => _replies.Writer.WriteAsync(
            JsonNode.Parse(message.ApplicationMessage.ConvertPayloadToString())!["body"]!).AsTask();
        await _client.ConnectAsync(new MqttClientOptionsBuilder()
            .WithEndPoint(IPEndPoint.Parse(node.Broker)).WithClientId($"station/{Name}")
            .WithCredentials($"station/{Name}", secret).Build());
        await _client.SubscribeAsync($"{Topic}/dn/reply/#");
        (_boots, _sent) = (_boots + 1, 0);
        await RequestAsync(
            "boot",
            new { model = "One", firmware = "1", evses = evses.Select(x => $"{x}"), adHoc = true });
    }

    /// <summary>Reports a session of ten minutes. Without a card, nobody pays for it.</summary>
    public async Task ReportAsync(
        EvseId evse, string? card, Timestamp start, int energyWh, string? doubt = null)
    {
        JsonObject report = new()
        {
            ["session"] = NewId(),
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
            JsonNode? granted = await RequestAsync(
                "authorize", new { card, evse = $"{evse}", startedAt = $"{start}" });
            report["authorization"] = $"{granted!["authorization"]}";
        }

        if (doubt is not null)
        {
            report["doubt"] = new JsonObject { ["why"] = doubt, ["claimedWh"] = 612_300 };
        }

        await RequestAsync("report", report);
    }

    public void Dispose() => _client?.Dispose();

    private static Guid NewId() => Guid.CreateVersion7(TimeProvider.System.GetUtcNow());

    private async Task<JsonNode?> RequestAsync(string op, object body)
    {
        return (await Eventually.UntilAsync(SendAsync, each => $"{each["code"]}" == "OK"))["body"];

        async Task<JsonNode> SendAsync()
        {
            string ts = OcppCharger.Now;
            string message = JsonSerializer.Serialize(
                new { v = 1, id = NewId(), ts, bs = _boots, seq = ++_sent, body });
            await _client!.PublishStringAsync(
                $"{Topic}/up/request/{op}", message, MqttQualityOfServiceLevel.AtLeastOnce);
            return await _replies.Reader.ReadAsync().AsTask().WaitAsync(Eventually.Timeout);
        }
    }
}

using System.Net;
using System.Text.Json;
using System.Threading.Channels;
using MQTTnet;
using MQTTnet.Protocol;
using Tomada.Primitives;

namespace Tomada.Golden;

/// <summary>Sends the requests of a car or a charging station over MQTT.</summary>
/// <param name="company">The device's company.</param>
/// <param name="name">Its kind and ID, such as <c>car/ana</c>.</param>
/// <param name="secret">Its password.</param>
internal sealed class MqttDevice(CompanyId company, string name, string secret) : IDisposable
{
    private readonly string _topic = $"tomada/1/{company}/{name}";
    private readonly Channel<JsonNode> _replies = Channel.CreateUnbounded<JsonNode>();
    private IMqttClient? _client;
    private int _boots;
    private int _sent;

    public bool IsConnected => _client?.IsConnected == true;

    public static Guid NewId() => Guid.CreateVersion7(TimeProvider.System.GetUtcNow());

    public async Task ConnectAsync(RunningNode node)
    {
        _client?.Dispose();
        _client = new MqttClientFactory().CreateMqttClient();
        _client.ApplicationMessageReceivedAsync += message => _replies.Writer.WriteAsync(
            JsonNode.Parse(message.ApplicationMessage.ConvertPayloadToString())!["body"]!).AsTask();
        await _client.ConnectAsync(new MqttClientOptionsBuilder()
            .WithEndPoint(IPEndPoint.Parse(node.Broker)).WithClientId(name)
            .WithCredentials(name, secret).Build());
        await _client.SubscribeAsync($"{_topic}/dn/reply/#");
        (_boots, _sent) = (_boots + 1, 0);
    }

    /// <summary>Repeats a request until it succeeds, and returns the body of the reply.</summary>
    public async Task<JsonNode?> RequestAsync(string op, object body) =>
        (await Eventually.UntilAsync(() => SendAsync(op, body), each => $"{each["code"]}" == "OK"))
            ["body"];

    /// <summary>Sends a request once, and returns its final reply.</summary>
    public async Task<JsonNode> SendAsync(string op, object body)
    {
        (Guid id, string ts) = (NewId(), OcppCharger.Now);
        string message =
            JsonSerializer.Serialize(new { v = 1, id, ts, bs = _boots, seq = ++_sent, body });
        await _client!.PublishStringAsync(
            $"{_topic}/up/request/{op}", message, MqttQualityOfServiceLevel.AtLeastOnce);
        return await Eventually.UntilAsync(
            () => _replies.Reader.ReadAsync().AsTask().WaitAsync(Eventually.Timeout),
            reply => $"{reply["re"]}" == $"{id}" && $"{reply["code"]}" != "PENDING");
    }

    public void Dispose() => _client?.Dispose();
}

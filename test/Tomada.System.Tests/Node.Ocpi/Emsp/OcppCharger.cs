using System.Collections.Concurrent;
using System.Globalization;
using System.Net.WebSockets;
using System.Text;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>An OCPP 1.6 charging station with one connector.</summary>
internal sealed class OcppCharger : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, TaskCompletionSource<JsonNode>> _calls = [];
    private readonly ConcurrentDictionary<string, JsonNode> _commands = [];
    private readonly ClientWebSocket _socket = new();
    private Task _reading = Task.CompletedTask;
    private int _meterWh = 1_000;

    /// <summary>The status of its responses to commands. If null, it accepts them.</summary>
    public string? Rejection { get; set; }

    /// <summary>When the card of the last response leaves the station's cache.</summary>
    public DateTimeOffset? CachedUntil { get; private set; }

    private static string Now => DateTime.UtcNow.ToString("O", CultureInfo.InvariantCulture);

    public async Task ConnectAsync(Uri url)
    {
        _socket.Options.AddSubProtocol("ocpp1.6");
        await _socket.ConnectAsync(url, OcpiWorld.Stop);
        _reading = ReadAsync();
        await CallAsync(
            "BootNotification", new() { ["chargePointVendor"] = "A", ["chargePointModel"] = "B" });
        await ShowAsync("Available");
    }

    /// <summary>Waits for a command of the gateway, and returns its payload.</summary>
    public async Task<JsonNode> TakeAsync(string action)
    {
        JsonNode? payload = null;
        await Eventually.UntilAsync(() => _commands.TryRemove(action, out payload), action);
        return payload!;
    }

    public async Task<string?> AuthorizeAsync(string tag) =>
        (string?)(await CallAsync("Authorize", new() { ["idTag"] = tag }))["idTagInfo"]!["status"];

    /// <summary>Starts a transaction, and returns its ID.</summary>
    public async Task<int> StartAsync(string tag)
    {
        await ShowAsync("Preparing");
        JsonNode started = await CallAsync("StartTransaction", new()
        {
            ["connectorId"] = 1,
            ["idTag"] = tag,
            ["meterStart"] = _meterWh,
            ["timestamp"] = Now,
        });
        Assert.Equal("Accepted", (string?)started["idTagInfo"]!["status"]);
        await ShowAsync("Charging");
        return (int)started["transactionId"]!;
    }

    /// <summary>Reports the energy since the start of a transaction.</summary>
    public Task MeterAsync(int transaction, int energyWh) => CallAsync("MeterValues", new()
    {
        ["connectorId"] = 1,
        ["transactionId"] = transaction,
        ["meterValue"] = new JsonArray(new JsonObject
        {
            ["timestamp"] = Now,
            ["sampledValue"] =
                new JsonArray(new JsonObject { ["value"] = $"{_meterWh + energyWh}" }),
        }),
    });

    public async Task StopAsync(int transaction, int energyWh)
    {
        await CallAsync("StopTransaction", new()
        {
            ["transactionId"] = transaction,
            ["meterStop"] = _meterWh += energyWh,
            ["timestamp"] = Now,
            ["reason"] = "Remote",
        });
        await ShowAsync("Available");
    }

    public async ValueTask DisposeAsync()
    {
        _socket.Dispose();
        await _reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private Task<JsonNode> ShowAsync(string status) => CallAsync(
        "StatusNotification",
        new() { ["connectorId"] = 1, ["errorCode"] = "NoError", ["status"] = status });

    private async Task<JsonNode> CallAsync(string action, JsonObject payload)
    {
        string id = Guid.NewGuid().ToString();
        _calls[id] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await SendAsync(new JsonArray(2, id, action, payload));
        JsonNode result = await _calls[id].Task.WaitAsync(Eventually.Timeout, OcpiWorld.Stop);
        CachedUntil = (DateTimeOffset?)(result as JsonObject)?["idTagInfo"]?["expiryDate"]
            ?? CachedUntil;
        return result;
    }

    private Task SendAsync(JsonArray frame) => _socket.SendAsync(
        Encoding.UTF8.GetBytes(frame.ToJsonString()), WebSocketMessageType.Text, true,
        OcpiWorld.Stop);

    private async Task ReadAsync()
    {
        byte[] buffer = new byte[16_384];
        while (true)
        {
            int length = (await _socket.ReceiveAsync(buffer, OcpiWorld.Stop)).Count;
            JsonNode frame = JsonNode.Parse(buffer.AsSpan(0, length))!;
            string id = (string)frame[1]!;
            if ((int)frame[0]! != 2)
            {
                _calls[id].SetResult(frame[2]!);
                continue;
            }

            string action = (string)frame[2]!;
            string status = Rejection ?? (action == "UnlockConnector" ? "Unlocked" : "Accepted");
            await SendAsync(new JsonArray(3, id, new JsonObject { ["status"] = status }));
            _commands[action] = frame[3]!;
        }
    }
}

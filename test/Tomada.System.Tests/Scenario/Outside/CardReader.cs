using System.Net.WebSockets;
using System.Text;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>
/// An OCPP 1.6 charging station with one connector and a card reader. Like real firmware, it
/// repeats a message until it has a response, over as many connections as that takes.
/// </summary>
internal sealed class CardReader(string name, Uri address, string password) : IDisposable
{
    private static readonly TimeSpan s_retry = TimeSpan.FromMilliseconds(200);

    private readonly Pacing _pause = new(s_retry);
    private readonly byte[] _buffer = new byte[16_384];
    private ClientWebSocket? _socket;
    private int _messages;
    private long _registerWh = 1_234_000;

    /// <summary>Runs in the middle of a charge, before the charging station stops it.</summary>
    public Func<Task> Midway { get; set; } = () => Task.CompletedTask;

    public async Task BootAsync(CancellationToken stop)
    {
        await CallAsync(
            "BootNotification",
            new JsonObject { ["chargePointVendor"] = "Vendor", ["chargePointModel"] = "Model" },
            stop);
        await StatusAsync("Available", stop);
    }

    /// <summary>Taps a card once, and returns whether it is accepted.</summary>
    public async Task<bool> AuthorizeAsync(string card, CancellationToken stop) =>
        IsAccepted(await CallAsync("Authorize", new JsonObject { ["idTag"] = card }, stop));

    /// <summary>Taps the card until it is accepted, charges, and unplugs.</summary>
    /// <returns>False if the start was rejected. No energy has flowed then.</returns>
    public async Task<bool> ChargeAsync(string card, int energyWh, CancellationToken stop)
    {
        await StatusAsync("Preparing", stop);
        while (!await AuthorizeAsync(card, stop))
        {
            await _pause.NextAsync(stop);
        }

        JsonNode started = await CallAsync(
            "StartTransaction",
            new JsonObject
            {
                ["connectorId"] = 1,
                ["idTag"] = card,
                ["meterStart"] = _registerWh,
                ["timestamp"] = Now,
            },
            stop);
        int transaction = started["transactionId"]!.GetValue<int>();
        if (IsAccepted(started))
        {
            await StatusAsync("Charging", stop);
            await _pause.NextAsync(stop);
            JsonObject halfway = Reading(transaction, _registerWh + (energyWh / 2));
            await CallAsync("MeterValues", halfway, stop);
            await Midway();
            await _pause.NextAsync(stop);
            _registerWh += energyWh;
        }

        await CallAsync(
            "StopTransaction",
            new JsonObject
            {
                ["transactionId"] = transaction,
                ["meterStop"] = _registerWh,
                ["timestamp"] = Now,
                ["reason"] = IsAccepted(started) ? "EVDisconnected" : "DeAuthorized",
            },
            stop);
        await StatusAsync("Available", stop);
        return IsAccepted(started);
    }

    public void Dispose()
    {
        _socket?.Dispose();
        _pause.Dispose();
    }

    private static string Now => Moment.Text(DateTimeOffset.UtcNow);

    private static bool IsAccepted(JsonNode answer) =>
        (string?)answer["idTagInfo"]?["status"] == "Accepted";

    private static JsonObject Reading(int transaction, long registerWh) => new()
    {
        ["connectorId"] = 1,
        ["transactionId"] = transaction,
        ["meterValue"] = new JsonArray(new JsonObject
        {
            ["timestamp"] = Now,
            ["sampledValue"] = new JsonArray(new JsonObject { ["value"] = $"{registerWh}" }),
        }),
    };

    private Task<JsonNode> StatusAsync(string status, CancellationToken stop) => CallAsync(
        "StatusNotification",
        new JsonObject { ["connectorId"] = 1, ["errorCode"] = "NoError", ["status"] = status },
        stop);

    private async Task<JsonNode> CallAsync(
        string action, JsonObject payload, CancellationToken stop)
    {
        string id = $"{++_messages}";
        while (true)
        {
            try
            {
                _socket ??= await ConnectAsync(stop);
                await SendAsync([2, id, action, payload.DeepClone()], stop);
                return await ResponseAsync(id, stop);
            }
            catch (Exception lost) when (lost is WebSocketException or IOException)
            {
                _socket?.Dispose();
                _socket = null;
                await _pause.NextAsync(stop);
            }
        }
    }

    private async Task<JsonNode> ResponseAsync(string id, CancellationToken stop)
    {
        while (true)
        {
            WebSocketReceiveResult read = await _socket!.ReceiveAsync(_buffer, stop);
            if (read.MessageType == WebSocketMessageType.Close)
            {
                throw new IOException("The gateway closed the connection.");
            }

            JsonNode message = JsonNode.Parse(_buffer.AsSpan(0, read.Count))!;
            int type = message[0]!.GetValue<int>();
            Assert.True(type != 4, message.ToJsonString());
            if (type == 2)
            {
                await SendAsync(
                    [3, message[1]!.DeepClone(), new JsonObject { ["status"] = "Accepted" }], stop);
            }
            else if ((string?)message[1] == id)
            {
                return message[2]!;
            }
        }
    }

    private Task SendAsync(JsonArray message, CancellationToken stop) => _socket!.SendAsync(
        Encoding.UTF8.GetBytes(message.ToJsonString()), WebSocketMessageType.Text, true, stop);

    private async Task<ClientWebSocket> ConnectAsync(CancellationToken stop)
    {
        ClientWebSocket socket = new();
        socket.Options.AddSubProtocol("ocpp1.6");
        socket.Options.SetRequestHeader(
            "Authorization",
            "Basic " + Convert.ToBase64String(Encoding.ASCII.GetBytes($"{name}:{password}")));
        try
        {
            await socket.ConnectAsync(address, stop);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

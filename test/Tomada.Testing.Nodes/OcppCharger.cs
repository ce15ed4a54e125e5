using System.Net.WebSockets;
using System.Security.Cryptography;
using System.Text;
using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>
/// A minimal charging station that accepts every request of the gateway. The maker and the golden
/// tests share it. Its messages are those of OCPP 1.6, unless a member names 2.0.1.
/// </summary>
internal sealed class OcppCharger : IAsyncDisposable
{
    public const string Version16 = "ocpp1.6";
    public const string Version201 = "ocpp2.0.1";

    private const int Call = 2;
    private const int Result = 3;

    private readonly ClientWebSocket _socket = new();
    private readonly Channel<JsonNode> _responses = Channel.CreateUnbounded<JsonNode>();
    private readonly SemaphoreSlim _sending = new(1);
    private readonly SemaphoreSlim _calling = new(1);
    private Task _reading = Task.CompletedTask;
    private int _calls;

    public static string Now => $"{TimeOf(null)}";

    /// <summary>The clock that dates a stop; null for the system's.</summary>
    public TimeProvider? Clock { get; set; }

    public static Timestamp TimeOf(TimeProvider? clock) =>
        new((clock ?? TimeProvider.System).GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>Connects and boots. Returns null if the gateway rejects the connection.</summary>
    public static Task<OcppCharger?> ConnectAsync(
        Uri gateway, string name, string password, CancellationToken stop) =>
        ConnectAsync(gateway, name, password, Version16, stop);

    /// <summary>The same for OCPP 1.6 or 2.0.1.</summary>
    public static Task<OcppCharger?> ConnectAsync(
        Uri gateway, string name, string password, string version, CancellationToken stop) =>
        ConnectAtAsync(new Uri(gateway, $"/ocpp/{name}"), name, password, version, stop);

    /// <summary>The same at a station's complete URL.</summary>
    public static async Task<OcppCharger?> ConnectAtAsync(
        Uri address, string name, string password, string version, CancellationToken stop)
    {
        OcppCharger charger = new();
        charger._socket.Options.AddSubProtocol(version);
        charger._socket.Options.SetRequestHeader(
            "Authorization",
            "Basic " + Convert.ToBase64String(Encoding.ASCII.GetBytes($"{name}:{password}")));
        try
        {
            await charger._socket.ConnectAsync(address, stop);
        }
        catch (WebSocketException)
        {
            await charger.DisposeAsync();
            return null;
        }

        charger._reading = charger.ReadAsync();
        JsonObject boot = version == Version16
            ? new() { ["chargePointVendor"] = "Golden", ["chargePointModel"] = "One" }
            : new()
            {
                ["reason"] = "PowerUp",
                ["chargingStation"] = new JsonObject { ["vendorName"] = "Golden", ["model"] = "2" },
            };
        await charger.CallAsync("BootNotification", boot, stop);
        return charger;
    }

    /// <summary>Returns a new plug code.</summary>
    public static string NewCode() => PlugCode.Of(RandomNumberGenerator.GetBytes(PlugCode.Length));

    /// <summary>Returns a trip that starts in the current minute and that the code opens.</summary>
    public static ProposeTrip TripNow(
        EvseId evse, Digest tariff, string code, int minutes, TimeProvider? clock = null)
    {
        long now = TimeOf(clock).UnixMs;
        Timestamp from = new(now - (now % 60_000));
        LegRequest leg = new(
            evse,
            new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(minutes))),
            20_000,
            tariff,
            new Money(9_000, Currency.Brl),
            LegRequest.HashSecret(PlugCode.SecretOf(code)));
        return new ProposeTrip(Digest.Of("driver"u8), PriorityClass.Normal, 60_000, [leg]);
    }

    /// <summary>Returns the payload of a StartTransaction that happens now.</summary>
    public static JsonObject Start(
        int connector, string code, long meterWh, TimeProvider? clock = null) =>
        new()
        {
            ["connectorId"] = connector,
            ["idTag"] = code,
            ["meterStart"] = meterWh,
            ["timestamp"] = $"{TimeOf(clock)}",
        };

    /// <summary>Returns a TransactionEvent of OCPP 2.0.1 for the station's one transaction.
    /// </summary>
    public static JsonObject Event(string type, int number, long meterWh, string time) => new()
    {
        ["eventType"] = type,
        ["timestamp"] = time,
        ["triggerReason"] = "ChargingStateChanged",
        ["seqNo"] = number,
        ["evse"] = new JsonObject { ["id"] = 1, ["connectorId"] = 1 },
        ["transactionInfo"] = new JsonObject
        {
            ["transactionId"] = "golden-1",
            ["chargingState"] = type == "Ended" ? "Idle" : "Charging",
        },
        ["meterValue"] = new JsonArray(new JsonObject
        {
            ["timestamp"] = time,
            ["sampledValue"] = new JsonArray(new JsonObject { ["value"] = meterWh }),
        }),
    };

    public Task ReportAsync(int connector, string status, CancellationToken stop) => CallAsync(
        "StatusNotification",
        new JsonObject
        {
            ["connectorId"] = connector,
            ["errorCode"] = "NoError",
            ["status"] = status,
        },
        stop);

    public async Task<bool> IsAuthorizedAsync(string code, CancellationToken stop) =>
        (string?)(await CallAsync("Authorize", new JsonObject { ["idTag"] = code }, stop))
            ["idTagInfo"]!["status"] == "Accepted";

    /// <summary>Sends a StartTransaction and returns the transaction ID.</summary>
    public async Task<int> StartAsync(JsonNode start, CancellationToken stop) =>
        (int)(await CallAsync("StartTransaction", start.DeepClone(), stop))["transactionId"]!;

    public Task StopAsync(int transaction, long meterWh, CancellationToken stop) => CallAsync(
        "StopTransaction",
        new JsonObject
        {
            ["transactionId"] = transaction,
            ["meterStop"] = meterWh,
            ["timestamp"] = $"{TimeOf(Clock)}",
        },
        stop);

    /// <summary>Sends a request and returns the payload of its response.</summary>
    public async Task<JsonNode> CallAsync(string action, JsonNode payload, CancellationToken stop)
    {
        // OCPP allows one open request.
        await _calling.WaitAsync(stop);
        JsonNode response;
        try
        {
            await SendAsync([Call, $"{++_calls}", action, payload], stop);
            response = await _responses.Reader.ReadAsync(stop);
        }
        finally
        {
            _calling.Release();
        }

        return (int)response[0]! == Result
            ? response[2]!
            : throw new InvalidOperationException($"{action} failed: {response.ToJsonString()}");
    }

    public async ValueTask DisposeAsync()
    {
        _socket.Abort();
        await _reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _socket.Dispose();
        _sending.Dispose();
        _calling.Dispose();
    }

    private async Task SendAsync(JsonArray message, CancellationToken stop)
    {
        await _sending.WaitAsync(stop);
        try
        {
            await _socket.SendAsync(
                Encoding.UTF8.GetBytes(message.ToJsonString()),
                WebSocketMessageType.Text,
                endOfMessage: true,
                stop);
        }
        finally
        {
            _sending.Release();
        }
    }

    private async Task ReadAsync()
    {
        byte[] buffer = new byte[1 << 16];
        try
        {
            while (await _socket.ReceiveAsync(buffer, CancellationToken.None)
                is { MessageType: WebSocketMessageType.Text } read)
            {
                JsonNode message = JsonNode.Parse(buffer.AsSpan(0, read.Count))!;
                if ((int)message[0]! == Call)
                {
                    JsonObject accepted = new() { ["status"] = "Accepted" };
                    await SendAsync([Result, message[1]!.DeepClone(), accepted], default);
                }
                else
                {
                    _responses.Writer.TryWrite(message);
                }
            }
        }
        finally
        {
            _responses.Writer.Complete();
        }
    }
}

using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;

namespace Tomada.Billing.Tests;

/// <summary>
/// An OCPP 1.6 station that sends exactly the steps of a script, in virtual time. A second of
/// parking costs one cent, and nothing else has a price.
/// </summary>
internal sealed class ScriptedStation(SimulatedNetwork network) : IAsyncDisposable
{
    private const int HeartbeatSeconds = 30;

    private readonly OcppLine _line = new(network, "ocpp1.6");
    private MemorySocket? _socket;
    private string _status = "Available";
    private string _error = "NoError";
    private bool _leavesWhenAsked;
    private int _registerWh = 100_000;
    private int _driver;
    private int _transaction;

    /// <summary>Plays steps that are separated by commas, and returns the bills in order.</summary>
    public static async Task<Bill[]> PlayAsync(string script)
    {
        await using SimulatedNetwork network = new(VirtualTime.ForTest(), [1, 2]);
        await using MqttTeller publisher = new(network);
        await publisher.OpenAsync(new Prices(0, 0, 3_600, 0));
        await using ScriptedStation station = new(network);
        station._line.Start();
        foreach (string step in $"connect, boot, Available, wait 20, {script}, wait 5".Split(", "))
        {
            await network.Time.PassUntilAsync(network.Time.Now.AddMilliseconds(1));
            await station.PlayAsync(step.Split(' '));
        }

        return [.. network.ReadBills(_ => null).OrderBy(each => each.Start)];
    }

    public async ValueTask DisposeAsync()
    {
        await network.Time.RunAsync(_line.DisposeAsync().AsTask());
        _socket?.Dispose();
    }

    private async Task PlayAsync(string[] step)
    {
        int number = int.TryParse(step[^1], out int given) ? given : 0;
        switch (step[0])
        {
            case "connect":
                _line.Connect(_socket = new MemorySocket(network.Time.Traffic, Respond));
                await CallAsync("Heartbeat", []);
                break;
            case "drop":
                _socket!.Dispose();

                // The gateway can ask for a status that changed in the gap before it is sent.
                _status = step.Length > 2 ? step[1] : _status;
                await network.Time.PassAsync(number);
                await PlayAsync(["connect"]);
                await (step.Length > 2 ? PlayAsync([_status]) : Task.CompletedTask);
                break;
            case "boot":
                await CallAsync("BootNotification", new() { ["chargePointModel"] = "M" });
                break;
            case "wait":
                await WaitAsync(number);
                break;
            case "start":
                await StartAsync(number);
                break;
            case "read":
                await ReadAsync(number);
                break;
            case "stop":
                await CallAsync("StopTransaction", new()
                {
                    ["transactionId"] = _transaction,
                    ["meterStop"] = step[1] == "PowerLoss" ? number : _registerWh + number,
                    ["reason"] = step[1],
                    ["timestamp"] = Ago(0),
                });
                break;
            case "leave":
                _leavesWhenAsked = step[1] == "when-asked";
                _status = "Available";
                break;
            default:
                (_status, _error) = (step[0], step.ElementAtOrDefault(1) ?? "NoError");
                await network.Time.RunAsync(SendStatusAsync());
                break;
        }
    }

    private async Task WaitAsync(int seconds)
    {
        for (int second = 1; second <= seconds; second++)
        {
            await network.Time.PassAsync(1);
            if (second % HeartbeatSeconds == 0)
            {
                await CallAsync("Heartbeat", []);
            }
        }
    }

    private async Task StartAsync(int secondsAgo)
    {
        string card = SimulatedNetwork.CardOf(++_driver);
        if (secondsAgo == 0)
        {
            JsonNode? answer = await CallAsync("Authorize", new() { ["idTag"] = card });
            Assert.Equal("Accepted", $"{answer!["idTagInfo"]!["status"]}");
        }

        JsonNode? started = await CallAsync("StartTransaction", new()
        {
            ["connectorId"] = 1,
            ["idTag"] = card,
            ["meterStart"] = _registerWh,
            ["timestamp"] = Ago(secondsAgo),
        });
        _transaction = (int)started!["transactionId"]!;
    }

    private Task<JsonNode?> ReadAsync(int moreWh)
    {
        _registerWh += moreWh;
        return CallAsync("MeterValues", new()
        {
            ["connectorId"] = 1,
            ["transactionId"] = _transaction,
            ["meterValue"] = new JsonArray(new JsonObject
            {
                ["timestamp"] = Ago(0),
                ["sampledValue"] = new JsonArray(new JsonObject { ["value"] = $"{_registerWh}" }),
            }),
        });
    }

    private string Ago(int seconds) => OcpiObjects.Time(network.Time.Now.AddSeconds(-seconds));

    private Task<JsonNode?> CallAsync(string action, JsonObject payload) =>
        network.Time.RunAsync(_socket!.CallAsync(action, payload));

    private Task<JsonNode?> SendStatusAsync() => _socket!.CallAsync(
        "StatusNotification",
        new()
        {
            ["connectorId"] = 1,
            ["status"] = _status,
            ["errorCode"] = _error,
            ["timestamp"] = Ago(0),
        });

    private JsonObject? Respond(string action, JsonNode payload)
    {
        if (action != "TriggerMessage" || $"{payload["requestedMessage"]}" != "StatusNotification"
            || (int?)payload["connectorId"] != 1)
        {
            return null;
        }

        _ = _leavesWhenAsked ? SendStatusAsync() : null;
        _ = SendStatusAsync();
        return new JsonObject { ["status"] = "Accepted" };
    }
}

using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.World;

namespace Tomada.Billing.Tests.Driving;

/// <summary>
/// An OCPP station that obeys rejections, stops, reservations and power limits. It has all cards in
/// its cache, and queues transaction messages while it is offline.
/// </summary>
internal sealed class OcppPost(SimulatedNetwork network, Protocol protocol, int? onlyEvse)
    : IAsyncDisposable
{
    private static readonly TimeSpan s_heartbeat = TimeSpan.FromSeconds(30);

    private readonly PostMessages _messages = new(protocol == Protocol.Ocpp16, network.Time);
    private readonly Dictionary<int, PostTransaction> _running = [];
    private readonly Dictionary<int, JsonNode> _locks = [];
    private readonly Queue<Func<Task>> _queue = [];
    private readonly long[] _registers = [0, 100_000, 200_000];
    private MemorySocket? _socket;
    private JsonNode? _invitation;
    private DateTimeOffset? _sentAt;

    public OcppLine Line { get; } =
        new(network, protocol == Protocol.Ocpp16 ? "ocpp1.6" : "ocpp2.0.1", onlyEvse);

    public int LimitW { get; private set; } = int.MaxValue;

    public Func<(bool Accepts, TimeSpan? Delay)> RemoteStart { get; set; } = null!;

    public async Task ConnectAsync()
    {
        Line.Start();
        Line.Connect(_socket = new(network.Time.Traffic, Respond) { Wait = WaitAsync });
        await CallAsync(_sentAt is null ? _messages.Boot() : new("Heartbeat", []));
        await SendAsync(() => Task.CompletedTask);
        for (int connector = 1; connector <= (onlyEvse is null ? Story.Evses : 1); connector++)
        {
            await CallAsync(StatusOf(connector));
        }
    }

    public Task KeepAliveAsync() => network.Time.Now - _sentAt >= s_heartbeat
        ? CallAsync(new("Heartbeat", []))
        : Task.CompletedTask;

    public async Task StartAsync(Car car)
    {
        int connector = ConnectorOf(car);
        JsonNode? invitation = car.By == StartBy.App ? _invitation : null;
        string? tag = car.By == StartBy.App ? PostMessages.TagOf(invitation) : car.Card;
        _invitation = null;
        await CallAsync(_messages.Status(connector, "Preparing"));
        car.Denied = tag is null ? "no remote start came" : await WhyNotAsync(car, connector, tag);
        if (car.Denied is not null)
        {
            return;
        }

        _locks.Remove(connector);
        PostTransaction started = _running[connector] = new(car, connector, _registers[connector]);
        PostCall call = _messages.Start(started, tag!, (int?)invitation?["remoteStartId"]);
        await SendAsync(started, call);
        await CallAsync(StatusOf(connector));
    }

    public Task ReadAsync(Car car, int powerW)
    {
        PostTransaction running = _running[ConnectorOf(car)];
        return SendAsync(running, _messages.Reading(running, powerW));
    }

    public async Task StopAsync(Car car)
    {
        _running.Remove(ConnectorOf(car), out PostTransaction? ended);
        _registers[ended!.Connector] = ended.RegisterWh;
        await SendAsync(ended, _messages.Stop(ended));
        await CallAsync(StatusOf(ended.Connector));
    }

    /// <summary>Stops the gateway. It can then be connected again.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_socket is not null)
        {
            _socket.Dispose();
            _socket = null;
            await network.Time.RunAsync(Line.DisposeAsync().AsTask());
        }
    }

    private static string? WhyRejected(JsonNode? result) =>
        PostMessages.InfoOf(result) is { } info && $"{info["status"]}" != "Accepted"
            ? $"the card is {info["status"]}"
            : null;

    private int ConnectorOf(Car car) => onlyEvse is null ? car.Evse : 1;

    private PostCall StatusOf(int connector) =>
        _messages.Status(connector, _running.ContainsKey(connector) ? "Charging" : "Available");

    /// <summary>A reserved connector takes only its own tag, and the others of its group.</summary>
    private async Task<string?> WhyNotAsync(Car car, int connector, string tag)
    {
        if (car.By != StartBy.Card && !IsLocked())
        {
            return null;
        }

        JsonNode? result = await CallAsync(_messages.Authorize(tag));
        string? group = PostMessages.GroupOf(PostMessages.InfoOf(result));
        bool isLockedOut = IsLocked() && PostMessages.GroupOf(_locks[connector]) != group;
        return WhyRejected(result) ?? (isLockedOut ? "the connector is reserved" : null);

        bool IsLocked() => _locks.TryGetValue(connector, out JsonNode? held)
            && (DateTimeOffset)(held["expiryDate"] ?? held["expiryDateTime"])! > network.Time.Now
            && PostMessages.TagOf(held) != tag;
    }

    private Task SendAsync(PostTransaction transaction, PostCall call)
    {
        bool isOffline = _socket is null;
        return SendAsync(async () =>
        {
            JsonNode? result = await CallAsync(_messages.Address(call, transaction, isOffline));
            transaction.Id = result?["transactionId"] ?? transaction.Id;
            transaction.Car.Denied ??= WhyRejected(result);
        });
    }

    private async Task SendAsync(Func<Task> deliver)
    {
        _queue.Enqueue(deliver);
        while (_socket is not null && _queue.TryDequeue(out Func<Task>? next))
        {
            await next();
        }
    }

    private async Task<JsonNode?> CallAsync(PostCall call)
    {
        if (_socket is null)
        {
            return null;
        }

        _sentAt = network.Time.Now;
        Note(call.Action, call.Payload);
        return await network.Time.RunAsync(_socket.CallAsync(call.Action, call.Payload));
    }

    private void Note(string action, JsonNode payload) =>
        network.Messages.Add((network.Time.Now, $"{onlyEvse} {action}", payload));

    private Task WaitAsync(string action) =>
        action is "RemoteStartTransaction" or "RequestStartTransaction"
            ? Pacing.HoldVirtuallyAsync(RemoteStart().Delay, network.Time.Clock)
            : Task.CompletedTask;

    private JsonObject? Respond(string action, JsonNode payload)
    {
        Note($"< {action}", payload);
        int connector =
            (int?)(payload["connectorId"] ?? payload["evseId"] ?? payload["evse"]?["id"]) ?? 0;
        switch (action)
        {
            case "RemoteStartTransaction" or "RequestStartTransaction":
                _invitation = RemoteStart().Accepts ? payload : null;
                return new() { ["status"] = _invitation is null ? "Rejected" : "Accepted" };
            case "RemoteStopTransaction" or "RequestStopTransaction":
                _running.Values.FirstOrDefault(x => $"{x.Id}" == $"{payload["transactionId"]}")
                    ?.Car.Denied = "the gateway stopped it";
                break;
            case "ReserveNow" when _running.ContainsKey(connector):
                return new() { ["status"] = "Occupied" };
            case "ReserveNow":
                _locks[connector] = payload;
                break;
            case "CancelReservation":
                _locks.Remove(_locks.FirstOrDefault(each => JsonNode.DeepEquals(
                    each.Value["reservationId"] ?? each.Value["id"],
                    payload["reservationId"])).Key);
                break;
            case "SetChargingProfile":
                LimitW = PostMessages.LimitOf(payload);
                break;
            case "TriggerMessage" when $"{payload["requestedMessage"]}" == "StatusNotification":
                _ = _socket?.CallAsync("StatusNotification", StatusOf(connector).Payload);
                break;
            default:
                return null;
        }

        return new() { ["status"] = "Accepted" };
    }
}

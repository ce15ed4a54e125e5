using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Driving;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.Devices;

namespace Tomada.Billing.Tests.Stations;

/// <summary>An OCPP station whose messages a test sends one by one, with its gateway and nodes.
/// </summary>
internal sealed class ChargerWorld : IAsyncDisposable
{
    private const int TickSeconds = 10;

    private readonly CheckCounter _clock;
    private readonly OcppLine _line;
    private MemorySocket? _socket;

    public ChargerWorld(string version)
    {
        _clock = new(Network.Time.Clock);
        _line = new(Network, version, onlyEvse: 1) { Wall = _clock };
        Messages = new(version == "ocpp1.6", Network.Time);
        Transaction = new(new Car(1, 1, StartBy.Card, Network.Time.Now), 1, 70_000);
    }

    public SimulatedNetwork Network { get; } =
        new(VirtualTime.ForTest(), [1], hasDeviceHandlers: true);

    public PostMessages Messages { get; }

    public PostTransaction Transaction { get; }

    public string Folder => _line.Folder;

    /// <summary>How often the gateway has checked the station.</summary>
    public int Checks => _clock.Checks;

    /// <summary>The gateway's calls.</summary>
    public List<(string Action, JsonNode Payload)> Received { get; } = [];

    /// <summary>The status with which the station responds to a reservation.</summary>
    public string ReserveStatus { get; init; } = "Accepted";

    /// <summary>The price of an hour of parking, in cents.</summary>
    public int PerParkingHour { get; init; }

    public async Task OpenAsync()
    {
        using StationKey key = StationKey.LoadOrCreate(Folder);
        await using MqttTeller publisher = new(Network) { KeyOf = _ => key.Public };
        await publisher.OpenAsync(new(200, 0, PerParkingHour, 0));
        Connect();
        await CallAsync(Messages.Boot());
        await CallAsync(Messages.Status(1, "Available"));
        await PassAsync(TimeSpan.FromSeconds(TickSeconds));
    }

    public void Disconnect() => _socket!.Abort();

    public void Reconnect()
    {
        _socket?.Dispose();
        _line.Connect(_socket = new MemorySocket(Network.Time.Traffic, (action, payload) =>
        {
            Received.Add((action, payload));
            return new() { ["status"] = action == "ReserveNow" ? ReserveStatus : "Accepted" };
        }));
    }

    public async Task RestartGatewayAsync()
    {
        await StopGatewayAsync();
        Connect();
    }

    public Task<JsonNode?> CallAsync(PostCall call) =>
        Network.Time.RunAsync(_socket!.CallAsync(call.Action, call.Payload));

    /// <summary>Sends a message of the transaction.</summary>
    public Task<JsonNode?> SendAsync(PostCall call) =>
        CallAsync(Messages.Address(call, Transaction, isOffline: false));

    /// <summary>Starts the transaction, and returns the status of its card.</summary>
    public async Task<string?> StartAsync(string? card = null)
    {
        JsonNode? result =
            await SendAsync(Messages.Start(Transaction, card ?? Transaction.Car.Card, null));
        Transaction.Id = result!["transactionId"] ?? Transaction.Id;
        return (string?)PostMessages.InfoOf(result)!["status"];
    }

    /// <summary>Lets time pass in which the station stays online.</summary>
    public async Task PassAsync(TimeSpan time)
    {
        for (int tick = 0; tick < time.TotalSeconds / TickSeconds; tick++)
        {
            await Network.Time.PassAsync(TickSeconds);
            await CallAsync(new("Heartbeat", []));
        }
    }

    /// <summary>Waits until the node has the end of its only session.</summary>
    public async Task<CpoSession> WaitForEndAsync()
    {
        await Network.Time.RunUntilAsync(() => Find() is { State: not CpoState.Charging });
        return Find()!;

        CpoSession? Find() => Network.Cpo.Store.List(new(), long.MaxValue, 2)
            .Select(each => each.Session).SingleOrDefault();
    }

    public async ValueTask DisposeAsync()
    {
        await StopGatewayAsync();
        await Network.DisposeAsync();
    }

    private void Connect()
    {
        _line.Start();
        Reconnect();
    }

    private async Task StopGatewayAsync()
    {
        await Network.Time.RunAsync(_line.DisposeAsync().AsTask());
        _socket?.Dispose();
        _socket = null;
    }

    /// <summary>Each check of a station starts one pause of a known length.</summary>
    private sealed class CheckCounter(TimeProvider clock) : TimeProvider
    {
        public int Checks { get; private set; }

        public override long TimestampFrequency => clock.TimestampFrequency;

        public override long GetTimestamp() => clock.GetTimestamp();

        public override DateTimeOffset GetUtcNow() => clock.GetUtcNow();

        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Checks += dueTime == Ocpp.OcppLimits.WatchInterval ? 1 : 0;
            return clock.CreateTimer(callback, state, dueTime, period);
        }
    }
}

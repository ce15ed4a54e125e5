using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;
using Tomada.Charging;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>
/// An OCPP charging station with one connector for each EVSE. It queues transaction messages while
/// it is offline, and sends only the present statuses when it returns.
/// </summary>
internal abstract class OcppTeller(SimulatedNetwork network, string subprotocol) : Teller(network)
{
    private const int HeartbeatSeconds = 30;

    private readonly OcppLine _line = new(network, subprotocol);
    private readonly string[] _statuses = [.. Enumerable.Repeat("Available", Story.Evses + 1)];
    private readonly long[] _registers = [.. Enumerable.Repeat(100_000L, Story.Evses + 1)];
    private readonly Dictionary<string, int> _origins = [];
    private MemorySocket _socket = null!;
    private DateTimeOffset _sentAt;
    private bool _hasRebooted = true;

    protected abstract JsonObject Boot { get; }

    public override async Task OpenAsync(Prices prices)
    {
        await base.OpenAsync(prices);
        _line.Start();
        await ReconnectAsync();
    }

    public override async Task BeginAsync(Episode episode)
    {
        TimeSpan before = ClockError;
        await base.BeginAsync(episode);
        if (episode.Has(Distortion.ClockResets))
        {
            ClockError = DateTimeOffset.UnixEpoch - Network.Time.Now;
        }

        // A clock changes between sessions when the charging station restarts.
        _hasRebooted = ClockError != before || episode.Has(Distortion.ReusesIds);
        if (_hasRebooted)
        {
            Disconnect();
            bool staysOffline = episode.Has(Distortion.Offline) && episode.DiceFor("boot").OneIn(2);
            await (staysOffline ? Task.CompletedTask : ReconnectAsync());
        }
    }

    public override async Task ReportAsync(TrueSession session, int phases)
    {
        Visit visit = session.Visit;
        _registers[visit.Evse] += phases == 0 ? 0 : visit.Phases[phases - 1].Wh;
        if (phases == visit.Phases.Length)
        {
            await StopAsync(session);
            return;
        }

        string status = visit.Phases[phases].Use switch
        {
            Use.Charging => "Charging",
            Use.Declining => "SuspendedEV",
            _ => "SuspendedEVSE",
        };
        if (phases == 0)
        {
            await ShowAsync(visit.Evse, "Preparing");
            await AuthorizeAsync(SimulatedNetwork.CardOf(visit.Driver));
            await SendStartAsync(session, _registers[visit.Evse], status);
        }
        else
        {
            bool isChange = status != _statuses[visit.Evse];
            await SendReadingAsync(session, _registers[visit.Evse], isChange ? status : null);
        }

        await ShowAsync(visit.Evse, status);
    }

    public override int? FindOrigin(CpoSession session) =>
        _origins.TryGetValue($"{session.Report.Session}", out int number) ? number : null;

    public override Task LeaveAsync(TrueSession session)
    {
        if (Episode.Has(Distortion.LeavesSilently))
        {
            _statuses[session.Visit.Evse] = "Available";
        }

        return ShowAsync(session.Visit.Evse, "Available");
    }

    public override async Task WaitUntilAsync(DateTimeOffset time)
    {
        int step = 1;
        while (IsOnline && _sentAt.AddSeconds(HeartbeatSeconds) is var due && due < time)
        {
            await Network.Time.PassUntilAsync(due, step);
            await Network.Time.RunAsync(CallAsync("Heartbeat", []));
            step = HeartbeatSeconds;
        }

        await Network.Time.PassUntilAsync(time, step);
    }

    public override async Task RestartGatewayAsync()
    {
        bool wasOnline = IsOnline;
        Disconnect();
        await Network.Time.RunAsync(_line.DisposeAsync().AsTask());
        _line.Start();
        await (wasOnline ? ReconnectAsync() : Task.CompletedTask);
    }

    public override void Disconnect()
    {
        _socket.Abort();
        base.Disconnect();
    }

    public override async Task ReconnectAsync()
    {
        if (IsOnline && !_hasRebooted)
        {
            return;
        }

        await PassMomentAsync();
        _socket = new MemorySocket(Network.Time.Traffic, Respond);
        _line.Connect(_socket);
        await Network.Time.RunAsync(
            _hasRebooted ? CallAsync("BootNotification", Boot) : CallAsync("Heartbeat", []));
        _hasRebooted = false;
        await base.ReconnectAsync();
        await PassMomentAsync();
        for (int evse = 1; evse <= Story.Evses; evse++)
        {
            await Network.Time.RunAsync(SendStatusAsync(evse));
        }
    }

    public override async ValueTask DisposeAsync()
    {
        await Network.Time.RunAsync(_line.DisposeAsync().AsTask());
        _socket.Dispose();
        await base.DisposeAsync();
    }

    protected Task<JsonNode?> CallAsync(string action, JsonObject payload)
    {
        _sentAt = Network.Time.Now;
        Network.Messages.Add((_sentAt, action, payload));
        return _socket.CallAsync(action, payload);
    }

    /// <summary>Sends a session's message, and notes the transactions that it creates.</summary>
    protected async Task<JsonNode?> CallAsync(
        TrueSession session, string action, JsonObject payload)
    {
        JsonNode? result = await CallAsync(action, payload);
        _line.ReadSessions().ForEach(id => _origins.TryAdd(id, session.Number));
        return result;
    }

    protected abstract JsonObject DescribeCard(string card);

    /// <summary>Writes a StatusNotification. Statuses have their names of OCPP 1.6.</summary>
    protected abstract JsonObject DescribeStatus(int evse, string status);

    protected abstract Task SendStartAsync(TrueSession session, long registerWh, string status);

    /// <summary>Sends a reading, with the new status if that changes now.</summary>
    protected abstract Task SendReadingAsync(TrueSession session, long registerWh, string? status);

    protected abstract Task SendStopAsync(TrueSession session, long registerWh, string reason);

    /// <summary>The gateway orders messages by their arrival, which is never at one instant.
    /// </summary>
    private Task PassMomentAsync() =>
        Network.Time.PassUntilAsync(Network.Time.Now.AddMilliseconds(1));

    private async Task AuthorizeAsync(string card)
    {
        if (Asks())
        {
            JsonNode? result =
                await Network.Time.RunAsync(CallAsync("Authorize", DescribeCard(card)));
            JsonNode? info = result?["idTagInfo"] ?? result?["idTokenInfo"];
            Assert.Equal("Accepted", $"{info?["status"]}");
        }
    }

    private async Task StopAsync(TrueSession session)
    {
        int evse = session.Visit.Evse;
        if (!Episode.Has(Distortion.PowerCut))
        {
            await SendStopAsync(session, _registers[evse], "Local");
            await ShowAsync(evse, "Finishing");
            return;
        }

        // The stop gets the time of the restart.
        bool wasOnline = IsOnline;
        Disconnect();
        await Network.Time.PassAsync(Episode.DiceFor("power").Of(20, 120, 900));
        (_hasRebooted, _statuses[evse]) = (true, "Available");
        if (!Episode.Has(Distortion.LosesStop))
        {
            await SendStopAsync(session, _registers[evse], "PowerLoss");
        }

        await (wasOnline ? ReconnectAsync() : Task.CompletedTask);
    }

    private async Task ShowAsync(int evse, string status)
    {
        string before = DescribeStatus(evse, _statuses[evse]).ToJsonString();
        _statuses[evse] = status;
        if (IsOnline && before != DescribeStatus(evse, status).ToJsonString())
        {
            await Network.Time.RunAsync(SendStatusAsync(evse));
        }
    }

    private Task<JsonNode?> SendStatusAsync(int evse) =>
        CallAsync("StatusNotification", DescribeStatus(evse, _statuses[evse]));

    private JsonObject? Respond(string action, JsonNode payload)
    {
        if (action != "TriggerMessage" || $"{payload["requestedMessage"]}" != "StatusNotification")
        {
            return null;
        }

        _ = SendStatusAsync((int?)(payload["connectorId"] ?? payload["evse"]?["id"]) ?? 0);
        return new JsonObject { ["status"] = "Accepted" };
    }
}

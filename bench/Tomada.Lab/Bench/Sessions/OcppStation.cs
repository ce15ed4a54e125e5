using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>An OCPP 1.6 charging station with one EVSE. Its name is also its password.</summary>
internal sealed class OcppStation(Uri gateway, EvseId evse, long meterWh) : IAsyncDisposable
{
    private const int Connector = 1;

    private long _meterWh = meterWh;
    private OcppCharger? _charger;

    public EvseId Evse => evse;

    /// <summary>The readings that got a response.</summary>
    public int Readings { get; private set; }

    /// <summary>Boots the station. Returns false if the gateway does not accept it yet.</summary>
    public async Task<bool> ConnectAsync(CancellationToken stop)
    {
        _charger = await OcppCharger.ConnectAtAsync(
            new Uri($"{gateway.AbsoluteUri.TrimEnd('/')}/{evse.Name}"), evse.Name, evse.Name,
            OcppCharger.Version16, stop);
        await (_charger?.ReportAsync(Connector, "Available", stop) ?? Task.CompletedTask);
        return _charger is not null;
    }

    public Task SendHeartbeatAsync(CancellationToken stop) =>
        _charger?.CallAsync("Heartbeat", new JsonObject(), stop) ?? Task.CompletedTask;

    public Task<bool> IsAuthorizedAsync(string tag, CancellationToken stop) =>
        _charger!.IsAuthorizedAsync(tag, stop);

    public async Task ChargeAsync(string tag, SessionPlan plan, CancellationToken stop)
    {
        OcppCharger charger = _charger!;
        await charger.ReportAsync(Connector, "Preparing", stop);
        JsonNode started = await charger.CallAsync(
            "StartTransaction", OcppCharger.Start(Connector, tag, _meterWh), stop);
        if ((string?)started["idTagInfo"]?["status"] is not "Accepted" and var status)
        {
            throw UserException.Failed($"StartTransaction got {status}.");
        }

        int id = (int)started["transactionId"]!;
        await charger.ReportAsync(Connector, "Charging", stop);
        await plan.MeterAsync(
            async wh =>
            {
                await charger.CallAsync("MeterValues", CreateReading(id, _meterWh += wh), stop);
                Readings++;
            },
            stop);
        await charger.StopAsync(id, _meterWh, stop);
        await charger.ReportAsync(Connector, "Available", stop);
    }

    /// <summary>Disconnects. The station can connect again.</summary>
    public ValueTask DisposeAsync() =>
        Interlocked.Exchange(ref _charger, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static JsonObject CreateReading(int transaction, long meterWh) => new()
    {
        ["connectorId"] = Connector,
        ["transactionId"] = transaction,
        ["meterValue"] = new JsonArray(new JsonObject
        {
            ["timestamp"] = OcppCharger.Now,
            ["sampledValue"] = new JsonArray(new JsonObject
            {
                ["value"] = $"{meterWh}",
                ["context"] = "Sample.Periodic",
                ["measurand"] = "Energy.Active.Import.Register",
                ["unit"] = "Wh",
            }),
        }),
    };
}

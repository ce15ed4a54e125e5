using System.Net;
using Tomada.Demo.Scenario;
using Tomada.Devices;
using Tomada.Ocpp;
using Tomada.Testing;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>The charging stations at one company's embedded gateway.</summary>
internal sealed class GatewayFleet(TomadaSystem system, DemoCompany cpo) : OcppFleet
{
    public IPEndPoint Listen { get; } = Ports.ReserveAddress();

    /// <summary>Publishes and ages the stations. The gateway starts when its file exists.</summary>
    /// <param name="count">The stations at the gateway.</param>
    /// <param name="agedTransactions">The earlier transactions of each.</param>
    /// <param name="stop">Cancels the work.</param>
    /// <param name="total">If it is higher, further stations are enrolled for MQTT.</param>
    public async Task AddAsync(
        int count, int agedTransactions, CancellationToken stop, int total = 0)
    {
        BenchRun.Say($"{cpo.Id}: adding {count} stations with {agedTransactions} transactions");
        string folder = Path.GetDirectoryName(GatewayFile.PathOf(cpo.DataDirectory))!;
        StationConfig[] all = await BenchStations.PublishAsync(
            cpo, count, name => Gateway.FolderOf(folder, name), stop, total);
        foreach (StationConfig each in all)
        {
            stop.ThrowIfCancellationRequested();
            AgedStation.Write(each.Folder, each.Evses[0].Id, agedTransactions);
        }

        GatewayFile.Save(
            cpo.DataDirectory, new(cpo.Id, $"{Listen}", cpo.Endpoints.Mqtt!, null, null, []),
            [.. all.Select(each => new ChargerConfig(
                each.Id, each.Id, each.Secret,
                [new(each.Evses[0].Id, each.Evses[0].PowerMaxW, [1])],
                ChargerPassword.HashOf(each.Id)))]);
        Use(count, agedTransactions * AgedStation.SessionWh);
    }

    /// <summary>Simulates the first stations that the gateway has.</summary>
    public void Use(int count, long meterWh) => Start(
        Enumerable.Range(0, count).Select(each => new OcppStation(
            new Uri($"ws://{Listen}/ocpp"), BenchStations.EvseOf(cpo.Id, each), meterWh)),
        OcppLimits.HeartbeatInterval);

    /// <summary>Connects the first stations, and waits until the node shows them.</summary>
    public async Task ConnectAsync(int count, CancellationToken stop)
    {
        await ForEachAsync(count, each => system.WaitAsync(
            $"the gateway to accept {each.Evse}", () => each.ConnectAsync(stop), stop));
        await system.WaitAsync(
            "the stations to be available",
            async () => (await cpo.Control.StationsAsync(stop))
                .Count(each => each is { Online: true, Evses: [{ Status: "AVAILABLE" }] }) >= count,
            stop);
    }

    public async Task<int> CountOfflineAsync(CancellationToken stop) =>
        Stations.Count - (await cpo.Control.StationsAsync(stop)).Count(each => each.Online);
}

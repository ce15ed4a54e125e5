using System.Net;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Handlers;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Storage;
using Tomada.Node.Telemetry;
using Tomada.Routing;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves the company's cars and stations, and shares availability with peers.</summary>
internal sealed class DeviceFeature(
    NodeSettings settings,
    NodeStore store,
    NodeStatus status,
    HealthSources health,
    PeerFeature peers,
    LedgerFeature ledger,
    CardFeature cards,
    SignedValueFeature signed,
    EmspFeature emsp,
    NodeTasks tasks,
    ILoggerFactory logs,
    ILogger<DeviceHandlers> logger) : NodeFeature
{
    /// <summary>The road graph for trip planning.</summary>
    public RoadGraph Roads { get; private set; } = null!;

    public DeviceHandlers Handlers { get; private set; } = null!;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        MqttConfig mqtt = settings.Config.Mqtt;
        ReplicationLoop loop = ledger.Loop;
        Roads = LoadRoads(settings.DataDirectory);
        Handlers = Own(await DeviceHandlers.StartAsync(
            new DeviceHandlersOptions
            {
                Ledger = HandlerLedger.Of(ledger.Client),
                Store = store,
                DataDirectory = settings.DataDirectory,
                Listen = mqtt.Listen ?? new(IPAddress.Loopback, 0),
                External = mqtt.External?.Read(settings.DataDirectory),
                ListenTls = mqtt.Tls,
                ListenWebSocket = mqtt.WebSocket,
                Names = settings.Config.DeviceNames,
                Logger = logger,
                OnBlock = new LedgerLog(settings.Config.Company, logs).Write,
                Receipts = new TripReceipts(ledger.Client, loop.Log, store).FindAsync,
                Owners = LiveAvailability.Of(loop.Outlooks),
                Roads = Roads,
                Cpo = CreateCpo,
                Emsp = emsp.Service,
                SignedValues = signed.Service,
            },
            tasks.Stopping));
        health.Add(Handlers.Broker.CheckHealth);
        health.Add(Handlers.Plans.CheckHealth);
        status.Cpo = Handlers.Cpo;
        tasks.Add(Handlers.RunAsync);
        tasks.Add(stop => loop.Outlooks.RunAsync(Handlers.StationsAsync, stop));
    }

    private CpoService CreateCpo(ICpoStations stations) => new(
        new CpoParts(
            HandlerLedger.Of(ledger.Client), peers.Network.Calls, cards.Cards, stations,
            TimeProvider.System, logger)
        {
            CheckSigned = (evse, wh, values) => signed.Service.Check(evse, wh, values).Failure,
            KeepSigned = signed.Service.Keep,
        },
        store);

    /// <summary>Reads the road graph of a folder, or else returns the built-in one.</summary>
    public static RoadGraph LoadRoads(string folder)
    {
        string file = Path.Combine(folder, RoadGraphFile.Name);
        if (!File.Exists(file))
        {
            return RegionData.BuildRoads();
        }

        return RoadGraphFile.TryRead(File.ReadAllBytes(file), out RoadGraph? graph, out string? why)
            ? graph
            : throw new DataDirectoryException($"{file}: {why}");
    }
}

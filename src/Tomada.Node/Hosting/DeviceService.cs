using System.Net;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers;
using Tomada.Node.Storage;
using Tomada.Routing;

namespace Tomada.Node.Hosting;

/// <summary>The device side of the node, joined to the ledger's desk.</summary>
internal sealed class DeviceService : IAsyncDisposable
{
    private readonly DeviceHandlers _desks;

    private DeviceService(DeviceHandlers desks, RoadGraph roads) =>
        (_desks, Roads) = (desks, roads);

    /// <summary>What trips are planned on.</summary>
    public RoadGraph Roads { get; }

    /// <summary>The tables that the store keeps for it.</summary>
    public static StoreExtension StoreExtension => DeviceStore.Extension;

    /// <summary>Where devices connect, or the node does when the broker is run elsewhere.</summary>
    public string Address => _desks.Broker.Address;

    public static async Task<DeviceService> StartAsync(
        Configuration.NodeConfig config,
        string dataDirectory,
        ReplicationLoop loop,
        NodeStore store,
        ILogger logger,
        CancellationToken stop)
    {
        Configuration.MqttConfig mqtt = config.Mqtt;
        RoadGraph roads = ReadGraph(dataDirectory) ?? RegionData.BuildRoads();
        DeviceHandlers desks = await DeviceHandlers.StartAsync(
            new DeviceHandlersOptions
            {
                Ledger = HandlerLedger.Of(loop.Desk),
                Store = store,
                DataDirectory = dataDirectory,
                Listen = mqtt.Listen ?? new(IPAddress.Loopback, 0),
                External = mqtt.External?.Read(dataDirectory),
                ListenTls = mqtt.Tls,
                ListenWebSocket = mqtt.WebSocket,
                Names = config.DeviceNames,
                Logger = logger,
                Receipts = new TripReceipts(loop.Desk, loop.Log, store).FindAsync,
                Owners = LiveAvailability.Of(loop.Outlooks),
                Roads = roads,
            },
            stop);
        return new(desks, roads);
    }

    /// <summary>
    /// Takes cars on the public listener too, for the driver's page. A broker that is run elsewhere
    /// is reached there by whatever stands in front of both.
    /// </summary>
    public void ServeOn(IEndpointRouteBuilder routes)
    {
        if (_desks.Broker is EmbeddedBroker own)
        {
            own.ServeOn(routes);
        }
    }

    public Task RunAsync(CancellationToken stop) => _desks.RunAsync(stop);

    /// <summary>What the operator can ask of them.</summary>
    public CompanyDevices ForOperator => new(
        _desks.Registry, _desks.StationsAsync, _desks.Timeline.TripsOf, _desks.Timeline.Find);

    /// <summary>What the company's stations show now.</summary>
    public Task<IReadOnlyList<StationShown>> ShownAsync(CancellationToken stop) =>
        _desks.StationsAsync(stop);

    public ValueTask DisposeAsync() => _desks.DisposeAsync();

    /// <summary>The sealed road graph of a folder; null when it has none.</summary>
    private static RoadGraph? ReadGraph(string folder)
    {
        string file = Path.Combine(folder, RoadGraphFile.Name);
        return !File.Exists(file) ? null
            : RoadGraphFile.TryRead(
                File.ReadAllBytes(file), out RoadGraph? read, out string? damaged)
                ? read
                : throw new DataDirectoryException($"{file}: {damaged}");
    }
}

using System.Net;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Chargers;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Setup;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Storage;
using Tomada.Node.Telemetry;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves the company's cars and stations, and shares availability with peers.</summary>
internal sealed class DeviceFeature(
    NodeSettings settings,
    NodeStore store,
    ReplicationLoop loop,
    LedgerClient ledger,
    BusinessServices business,
    CurrentRoads roads,
    DailyWork daily,
    ILoggerFactory logs) : NodeFeature<DeviceHandlers>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<DeviceFeature, DeviceHandlers>()
        .AddSingleton(DeviceStore.Extension)
        .AddRoutes<DeviceEndpoints>(DeviceEndpoints.Map)
        .AddRoutes<TripEndpoints>(TripEndpoints.Map)
        .AddRoutes<CarRequestEndpoint>(CarRequestEndpoint.Map)
        .AddRoutes<NoShowEndpoint>(NoShowEndpoint.Map)
        .AddRoutes(MapChargers);

    public override async Task<DeviceHandlers> StartAsync(CancellationToken cancellationToken)
    {
        MqttConfig mqtt = settings.Config.Mqtt;
        DeviceHandlers handlers = await business.ServeDevicesAsync(
            wired => wired with
            {
                Listen = mqtt.Listen ?? new(IPAddress.Loopback, 0),
                External = mqtt.External?.Read(settings.DataDirectory),
                ListenTls = mqtt.Tls,
                ListenWebSocket = mqtt.WebSocket,
                Names = settings.Config.DeviceNames,
                OnBlock = new LedgerLog(settings.Config.Company, logs).Write,
                Receipts = new TripReceipts(loop.Desk, loop.Log, store).FindAsync,
                Owners = LiveAvailability.Of(loop.Outlooks),
                Roads = roads,
                CreateBroker =
                    daily.IsHeld ? (_, node) => new ClosedBroker(node, settings.Clock) : null,
            });
        daily.Tasks.Add(loop.Outlooks.CreateWorker(handlers.StationsAsync));
        daily.Tasks.Add(new CarRetention(store.Database).CreateWorker(ledger.Now, settings.Clock));
        return handlers;
    }

    private static void MapChargers(ControlRoutes routes, IServiceProvider node)
    {
        NodeSettings settings = node.GetRequiredService<NodeSettings>();
        ChargerAdmission chargers =
            ActivatorUtilities.CreateInstance<ChargerAdmission>(node, settings.DataDirectory);
        ChargerEndpoints.Map(routes, chargers);
        GatewayEndpoints.Map(routes, chargers, settings.Config);
        routes.Add<EvseRemoval>((group, self) => EvseRemoval.Map(group, self, chargers));
    }
}

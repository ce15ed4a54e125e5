using Tomada.Node.Chain;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Handlers;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Hub;
using Tomada.Node.Ocpi.Reservations;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Hosting.Features;

/// <summary>Connects the company's own backends by OCPI.</summary>
internal sealed class OcpiFeature(
    NodeSettings settings,
    NodeStore store,
    PeerNetwork peers,
    LedgerClient ledger,
    BusinessServices business,
    DeviceHandlers devices,
    DailyWork daily,
    ILogger<OcpiService> logger) : NodeFeature<OcpiService>
{
    private readonly HandlerLedger _chain = HandlerLedger.Of(ledger);

    private bool IsFeedPublic => settings.Config.PublicOcpiFeed == true;

    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<OcpiFeature, OcpiService>()
        .AddFeature<OcpiListenerFeature>()
        .AddRoutes<OcpiEndpoints>(OcpiEndpoints.Map)
        .AddRoutes<OcpiService>(OcpiViews.Map)
        .AddRoutes<OcpiService>(OcpiCheck.Map);

    public override Task<OcpiService> StartAsync(CancellationToken cancellationToken)
    {
        // Other members' backends need this company's statuses, even while its OCPI is off.
        FeedSource.Serve(_chain, peers.Calls, devices.StationsAsync, null);
        OcpiService service = new(settings.DataDirectory, IsFeedPublic, daily.Tasks, CreateBridge);
        daily.Health.Add(service.CheckHealth);
        return Task.FromResult(service);
    }

    /// <summary>Constructs the modules. A module may use those before it.</summary>
    private OcpiBridge CreateBridge(Database database)
    {
        OcpiContext context = new(database, _chain, daily.Tasks, logger)
        {
            Plans = business.Emsp.Plans,
            Loss = store.Gaps.Last,
        };
        (SitesModule sites, ChargingModule charging, ReservationsModule reservations) =
            business.CreateCpoModules(context, IsConnected);
        FeedModule feed =
            new(context, peers.Calls, devices.StationsAsync, IsFeedPublic, sites.Evses.Owns);
        EmspModule drivers = business.CreateEmspModule(context, feed.Directory);
        BookingsModule bookings = BookingsModule.Create(
            context, drivers, business.Emsp, business.Trips, devices.PlanAsync,
            business.ReadHistory);
        HubModule hub = new(context, IsConnected);
        return new OcpiBridge(
            context, [feed, sites, charging, reservations, drivers, bookings, hub],
            business.AreCardsHeld, settings.Config.Ocpi?.Listen, settings.Config.OnePortUrl);
    }

    private bool IsConnected(CompanyId company) =>
        company == _chain.Self || peers.Reachable.Contains(company);
}

/// <summary>Opens the OCPI listener if it has an address.</summary>
internal sealed class OcpiListenerFeature(NodeSettings settings, OcpiService ocpi, DailyWork daily)
    : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (daily.IsHeld)
        {
            return Task.CompletedTask;
        }

        if (settings.Port is { ServesAll: true } port)
        {
            Own(port.Ocpi.Attach(ServePublicAsync));
        }

        // The bridge reports a failure and keeps trying, so that the node still starts.
        return ocpi.Bridge?.Listener is { Listen: not null } listener
            ? listener.StartAsync(null, null, cancellationToken)
            : Task.CompletedTask;
    }

    private Task ServePublicAsync(HttpContext http) =>
        ocpi.Bridge?.Listener is { Listen: not null } listener
            ? listener.ServePublicAsync(http)
            : TypedResults.NotFound().ExecuteAsync(http);
}

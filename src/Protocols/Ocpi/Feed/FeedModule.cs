using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Gives eMSP backends the network's locations, statuses and tariffs, by push and by pull. It does
/// no work unless the node has such a backend or a public feed.
/// </summary>
internal sealed class FeedModule : OcpiModule
{
    private readonly OcpiContext _context;
    private readonly IPeerCalls _calls;
    private readonly bool _isPublic;
    private readonly Func<TariffId, bool> _isBackendTariff;
    private readonly FeedPusher _pusher;
    private readonly Wakeup _partnersChanged = new();
    private readonly TaskCompletionSource _networkFilled = Signal.New();

    private readonly TaskCompletionSource _ownFilled = Signal.New();

    public FeedModule(
        OcpiContext context, IPeerCalls calls, ReadStations stations, bool isPublic,
        Func<TariffId, bool> isBackendTariff)
    {
        (_context, _calls, _isPublic) = (context, calls, isPublic);
        _isBackendTariff = isBackendTariff;
        _pusher = new FeedPusher(context);
        Directory = new FeedDirectory(context);
        context.Partners.Changed += (_, _) => _partnersChanged.Set();
        FeedSource.Serve(context.Ledger, calls, stations, context.Database);
        MapList(ModuleIds.Locations, ObjectKind.Location, view => view.ListLocations);
        MapList(ModuleIds.Tariffs, ObjectKind.Tariff, view => view.ListTariffs);
        MapObject("{location_id}", ObjectKind.Location);
        MapObject("{location_id}/{evse_uid}", ObjectKind.Evse);
        MapObject("{location_id}/{evse_uid}/{connector_id}", ObjectKind.Connector);
    }

    /// <summary>The companies whose objects are needed.</summary>
    private enum Scope
    {
        None,
        Own,
        Network,
    }

    public static StoreExtension Tables { get; } =
        new("feed", [SiteDetails.Schema + FeedRows.Schema + FeedPusher.Schema]);

    public FeedDirectory Directory { get; }

    /// <summary>A roaming partner must cost the other members nothing.</summary>
    private Scope Needed => _context.Partners.All.FindAll(each => each.IsEmsp) switch
    {
        [] => _isPublic ? Scope.Own : Scope.None,
        var emsps => emsps.All(each => each.Connection.IsOutside) ? Scope.Own : Scope.Network,
    };

    public override async Task RunAsync(CancellationToken ct)
    {
        await using ChildWork updater = new();
        Scope running = Scope.None;
        await _context.Work.RunAsync("feed", StepAsync, _partnersChanged, ct);

        async Task<Due> StepAsync(CancellationToken stop)
        {
            if (Needed == running)
            {
                return Due.WhenWoken;
            }

            bool hadNetwork = running == Scope.Network;
            running = Scope.None;
            await updater.StopAsync();

            // A backend that has unregistered may come back.
            if (hadNetwork && _context.Partners.All.All(each =>
                each is { IsRegistered: true, IsEmsp: false } or { Connection.IsOutside: true }))
            {
                await _context.Database.WriteAsync(DeleteNetwork);
            }

            running = Needed;
            updater.Start(run => UpdateAsync(running, run), stop);
            return Due.WhenWoken;
        }
    }

    public override Task RunAsync(OcpiPartner partner, CancellationToken ct) =>
        partner.IsEmsp
            ? _context.Work.RunOnceAsync(
                $"feed for {partner.Name}", stop => _pusher.StartAsync(partner, stop), ct)
            : Task.CompletedTask;

    public override Task RemoveAsync(OcpiPartner partner, CancellationToken ct) =>
        _context.Database.WriteAsync(db => FeedPusher.Forget(db, partner));

    /// <summary>Deletes the other members' data, which only an eMSP backend needs.</summary>
    private void DeleteNetwork(SqliteConnection db)
    {
        string self = _context.Ledger.Self.Value;
        db.Execute(
            """
            DELETE FROM feed_evses
            WHERE location IN (SELECT number FROM feed_locations WHERE company != ?1)
            """,
            self);
        db.Execute("DELETE FROM feed_locations WHERE company != ?1", self);
        db.Execute("DELETE FROM feed_tariffs WHERE company != ?1", self);
        db.Execute("DELETE FROM feed_details WHERE company != ?1", self);
    }

    private Task UpdateAsync(Scope scope, CancellationToken ct) => scope switch
    {
        Scope.Network => new FeedUpdater(_context, _calls, _pusher, null, _isBackendTariff)
            .RunAsync(() => _networkFilled.TrySetResult(), ct),
        Scope.Own =>
            new FeedUpdater(_context, _calls, _pusher, _context.Ledger.Self, _isBackendTariff)
                .RunAsync(() => _ownFilled.TrySetResult(), ct),
        _ => Task.CompletedTask,
    };

    private void MapList(
        string module, ObjectKind kind,
        Func<FeedView, Func<SqliteConnection, PageQuery, long, OcpiReply>> list) =>
        Map(module, "", kind, (request, view, db) =>
            list(view)(db, request.ReadPage(), request.ReadCursorNumber()));

    private void MapObject(string template, ObjectKind kind) =>
        Map(ModuleIds.Locations, template, kind, (request, view, db) => view.Get(
            db, request.Path["location_id"], request.Path.GetValueOrDefault("evse_uid"),
            request.Path.GetValueOrDefault("connector_id")));

    private void Map(
        string module, string template, ObjectKind kind,
        Func<OcpiRequest, FeedView, SqliteConnection, OcpiReply> read) => _context.Routes.Map(
            new OcpiRoute(HttpMethod.Get, module, OcpiSide.Sender, template, DataKind: kind),
            async (request, ct) =>
            {
                // Many backends pull right after the handshake, while the feed is being filled.
                Task filled = request.Partner.Connection.IsOutside
                    ? Task.WhenAny(_ownFilled.Task, _networkFilled.Task)
                    : _networkFilled.Task;
                await filled.WaitAsync(2 * FeedLimits.StartWaitMax, _context.Clock, ct)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                OcpiConnection connection = request.Partner.Connection;
                FeedView view = new(
                    connection, only: connection.MemberOf(request.To),
                    plan: _context.FindPlan(connection, request.From),
                    state: _context.Ledger.State());
                return _context.Database.Read(db => read(request, view, db));
            });
}

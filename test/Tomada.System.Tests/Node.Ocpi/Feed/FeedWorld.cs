using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Feed;

/// <summary>
/// Aratu's feed with an eMSP backend, and Baobá's source, on one ledger and a fake clock.
/// </summary>
internal sealed class FeedWorld : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-feed-");
    private readonly ConcurrentDictionary<EvseId, EvseStatus> _statuses = [];
    private readonly ConcurrentDictionary<CompanyId, LocalCalls> _nodes = [];
    private readonly FeedBackend _backend = new();
    private CancellationTokenSource? _stop;
    private Task _running = Task.CompletedTask;

    public FeedWorld(bool skipsBlocks = false)
    {
        Ledger = new LocalLedger(Aratu, Rules.Default, Clock, Baoba) { IsTooFast = skipsBlocks };
        BaobaDatabase =
            OcpiDatabase.Open(_folder.CreateSubdirectory("baoba").FullName, FeedModule.Tables);
        RestartBaoba();
    }

    public static CompanyId Aratu { get; } = CompanyId.Parse("br-aaa");

    public static CompanyId Baoba { get; } = CompanyId.Parse("br-bbb");

    public FakeTimeProvider Clock { get; } = new(new(2027, 3, 1, 12, 0, 0, TimeSpan.Zero));

    public LocalLedger Ledger { get; }

    public FeedBackend Backend => _backend;

    public Database BaobaDatabase { get; }

    public bool IsBaobaDown { get; set; }

    public OcpiContext Context { get; private set; } = null!;

    public FeedModule Feed { get; private set; } = null!;

    public OcpiPartner Partner => Context.Partners.All[0];

    public static Tariff TariffOf(long micros) =>
        new(Currency.Brl, [new([new PriceComponent(TariffDimension.Energy, micros, 1)])]);

    /// <summary>Publishes and offers an available EVSE, with its location and the tariff day.
    /// </summary>
    public EvseId Publish(CompanyId cpo, string location, string name)
    {
        EvseId evse = new(cpo, name);
        Submit(cpo, new PutTariff(new(cpo, "day"), TariffOf(2_000_000)));
        Submit(cpo, new PutLocation(
            new(cpo, location), "Posto", "BR-101", "Salvador", -12_970_000, -38_500_000,
            "America/Bahia"));
        Submit(cpo, new PutEvse(
            evse, new(cpo, location), new PublicKey(Digest.Of([9])),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 60_000)],
            new(cpo, "day")));
        Submit(cpo, new SetEvseAvailability(
            evse, Availability.Available, Ledger.Now().Plus(TimeSpan.FromDays(20))));
        Report(evse, EvseStatus.Available);
        return evse;
    }

    public void Submit(CompanyId sender, Body body) =>
        Assert.Equal(Outcome.Applied, Ledger.Submit(sender, body).Outcome);

    public void Report(EvseId evse, EvseStatus status) => _statuses[evse] = status;

    public void Unplug(EvseId evse) => _statuses.TryRemove(evse, out _);

    public void RestartBaoba() => FeedSource.Serve(
        Ledger.Desk with { Self = Baoba }, Connect(Baoba), StationsOf(Baoba), BaobaDatabase);

    /// <summary>Starts Aratu's bridge, or restarts it without any orderly shutdown work.</summary>
    public async Task StartAsync(
        Func<OcpiConnection, OcpiConnection>? change = null, TariffId? backendTariff = null)
    {
        await StopAsync();
        Context = TestContexts.Create(
            OcpiDatabase.Open(_folder.FullName, FeedModule.Tables), Ledger.Desk, _backend);
        if (Context.Partners.All.IsEmpty)
        {
            await Context.Partners.AddAsync(CreateConnection());
        }

        await Context.Partners.UpdateAsync(Partner, change ?? (same => same));
        Feed = new FeedModule(
            Context, Connect(Aratu), StationsOf(Aratu), isPublic: false, id => id == backendTariff);
        _stop = new CancellationTokenSource();
        await Feed.RunAsync(Partner, _stop.Token);
        _running = Task.WhenAll(
            Feed.RunAsync(_stop.Token), Partner.WatchAsync(_stop.Token),
            Context.Outbox.RunAsync(Partner, _stop.Token));
    }

    public async Task StopAsync()
    {
        if (_stop is not null)
        {
            await _stop.CancelAsync();
            await _running.ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
                | ConfigureAwaitOptions.ContinueOnCapturedContext);
            Assert.Null(_running.Exception);
            _stop.Dispose();
            Context.Dispose();
            _stop = null;
        }
    }

    /// <summary>Advances the clock in small steps until a condition holds.</summary>
    public async Task UntilAsync(Func<bool> holds)
    {
        using Pacing steps = new(TimeSpan.FromMilliseconds(1));
        await Eventually.UntilAsync(AdvanceAsync, requests => requests is null, "the feed");

        // Returns null once the condition holds, or else the requests for the error message.
        async Task<string?> AdvanceAsync()
        {
            for (int step = 0; step < 100; step++)
            {
                if (holds())
                {
                    return null;
                }

                Clock.Advance(TimeSpan.FromMilliseconds(50));
                await steps.NextAsync(TestContext.Current.CancellationToken);
            }

            return string.Join('\n', _backend.Requests);
        }
    }

    /// <summary>Waits until the backend has a status, and has confirmed everything.</summary>
    public Task UntilStatusAsync(string location, string uid, string status) => UntilAsync(() =>
        _backend.StatusOf(location, uid) == status && Context.Outbox.Count(Partner.Name) == 0);

    /// <summary>Requests a path such as locations?limit=2 as the backend.</summary>
    public Task<OcpiReply> GetAsync(string url)
    {
        string[] parts = url.Split('?');
        string[] path = parts[0].Split('/');
        (OcpiRoute route, OcpiHandler handler) =
            Context.Routes.Match(Partner.Connection, path[0], OcpiSide.Sender, path[1..]).Single();
        return handler(
            new OcpiRequest(Partner, OcpiParty.Parse("BR-SIM"))
            {
                Path = OcpiRoutes.ValuesOf(route, path[1..]),
                Query = new QueryCollection(QueryHelpers.ParseQuery(parts.ElementAtOrDefault(1))),
            },
            TestContext.Current.CancellationToken);
    }

    public async Task<string[]> ListAsync(string url) =>
        [.. (await GetAsync(url)).Data!.AsArray().Select(each => (string)each!["id"]!)];

    /// <summary>Asserts that the backend has exactly what it would get by pulling.</summary>
    public async Task AssertCopyAsync()
    {
        foreach (string module in (string[])["locations", "tariffs"])
        {
            JsonArray ours = (await GetAsync(module)).Data!.AsArray();
            Assert.NotEmpty(ours);
            Assert.All(ours, each => Assert.Equal(
                each!.ToJsonString(), _backend.Find(module, (string)each["id"]!)?.ToJsonString()));
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        BaobaDatabase.Dispose();
        Ledger.Dispose();
        _backend.Dispose();
        _folder.Delete(recursive: true);
    }

    private static OcpiConnection CreateConnection() =>
        new("app", OcpiParty.Parse("BR-TOM"), [OcpiParty.Parse("BR-SIM")])
        {
            State = ConnectionState.Registered,
            VersionsUrl = "http://127.0.0.1/versions",
            Roles = [new(OcpiParty.Parse("BR-SIM"), OcpiRole.Emsp)],
            Endpoints =
            [
                new(ModuleIds.Locations, OcpiSide.Receiver, "http://127.0.0.1/locations"),
                new(ModuleIds.Tariffs, OcpiSide.Receiver, "http://127.0.0.1/tariffs"),
            ],
            Tokens = new ConnectionTokens { Outgoing = "first" },
        };

    private LocalCalls Connect(CompanyId company) => _nodes[company] = new Calls(this, company);

    private ReadStations StationsOf(CompanyId company) =>
        _ => Task.FromResult<IReadOnlyList<StationShown>>(
        [
            new("station", true, [.. _statuses.Where(each => each.Key.Company == company)
                .Select(each => new StationEvseShown(
                    each.Key, new(each.Value, null, default, default, StatusSource.Station), []))]),
        ]);

    // The timeouts use the real clock, so that the fake one cannot outrun a call.
    private sealed class Calls(FeedWorld world, CompanyId company)
        : LocalCalls(company, new StallProofClock(), NullLogger.Instance, CancellationToken.None)
    {
        protected override async Task<byte[]?> SendAsync(
            CompanyId to, int kind, byte[] request, CancellationToken ct)
        {
            byte[]? reply =
                world.IsBaobaDown ? null : await world._nodes[to].RunAsync(Self, kind, request);
            return world.IsBaobaDown ? null : reply;
        }
    }
}

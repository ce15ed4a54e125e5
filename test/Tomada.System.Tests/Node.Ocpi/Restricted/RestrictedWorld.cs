using System.Net;
using System.Text;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Ocpi.Tests.Cpo;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Ocpi.Tests.Restricted;

/// <summary>
/// A public network in which ana, a driver of br-bbb, has charged by card at br-aaa and has a trip
/// in 20 days. The driver bia has neither.
/// </summary>
internal sealed class RestrictedWorld(OcpiWorld world) : IAsyncDisposable
{
    public const long EnergyWh = 13_579;

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseCookies = false });

    public OcpiWorld Network => world;

    public Ed25519Key Auditor { get; } = new(Digest.Of("auditor"u8).ToArray());

    /// <summary>The listener that requests go to; null for that of br-bbb.</summary>
    public string? Address { get; set; }

    public Trip Trip { get; private set; } = null!;

    public Cdr Cdr { get; private set; } = null!;

    /// <summary>The drivers' credentials for the driver app.</summary>
    public (string Ana, string Bia) Drivers { get; private set; }

    private static CancellationToken Stop => OcpiWorld.Stop;

    public async Task PlantAsync()
    {
        SimulatedBackend backend =
            await world.ConnectAsync(world.A, BackendRoles.Cpo, ("keeps", "promised"));
        string ana = (await world.B.Control.EnrolAsync("car", "ana", Stop)).Secret;
        string bia = (await world.B.Control.EnrolAsync("car", "bia", Stop)).Secret;
        Drivers = ($"ana:{ana}", $"bia:{bia}");
        await world.B.Control.AddCardAsync(
            new AddCardRequest(ChargingWorld.Card, Driver: "ana"), Stop);
        await backend.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == ChargingWorld.Card);
        await ChargingWorld.WaitForEvsesAsync(world);

        SimulatedSession session = await backend.Cpo.StartOfflineAsync(
            ChargingWorld.Card, "LOC1", "LOC1-1", TimeProvider.System.GetUtcNow().AddHours(-3));
        await session.ChargeAsync(EnergyWh / 1_000m, TimeSpan.FromHours(1));
        await session.StopAsync();
        await ReserveAsync(ana);
        await Eventually.UntilAsync(() => !world.B.State.Cdrs.IsEmpty);
        Cdr = world.B.State.Cdrs.Values.Single();
    }

    /// <summary>Calls the public listener, and reads the response unless it is a stream.</summary>
    public async Task<Page> SendAsync(
        string path, string? bearer = null, string method = "GET", string? cookie = null)
    {
        using HttpResponseMessage response = await OpenAsync(path, bearer, method, cookie);
        bool isStream = response.Content.Headers.ContentType?.MediaType == "text/event-stream";
        return new(
            response.StatusCode,
            response.Headers.CacheControl?.ToString(),
            isStream ? [] : await response.Content.ReadAsByteArrayAsync(Stop));
    }

    /// <summary>Calls the public listener, and waits at its rate limit.</summary>
    public async Task<HttpResponseMessage> OpenAsync(
        string path, string? bearer = null, string method = "GET", string? cookie = null)
    {
        HttpResponseMessage? response = null;
        await Eventually.UntilAsync(async () =>
        {
            response?.Dispose();
            using HttpRequestMessage request =
                new(new HttpMethod(method), $"http://{Address ?? world.B.Endpoints.Http}{path}");
            request.Headers.Authorization = bearer is null ? null : new("Bearer", bearer);
            if (cookie is not null)
            {
                request.Headers.Add("Cookie", cookie);
            }

            response =
                await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Stop);
            return response.StatusCode != HttpStatusCode.TooManyRequests;
        });
        return response!;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        Auditor.Dispose();
        await world.DisposeAsync();
    }

    private async Task ReserveAsync(string secret)
    {
        string folder = Directory.CreateDirectory($"{world.B.DataDirectory}-car").FullName;
        CarOptions options = new()
        {
            Link = new LinkOptions
            {
                Address = new DeviceAddress(world.B.Company, DeviceKind.Car, "ana"),
                Secret = secret,
                Broker = IPEndPoint.Parse(world.B.Endpoints.Mqtt!),
                Folder = folder,
            },
            Vehicle = new VehicleModel(
                "car", "Car", 60_000, new Consumption(80, 70, 500),
                [new CurvePoint(0, 100_000), new CurvePoint(1000, 50_000)], 11_000,
                [ConnectorStandard.Iec62196T2Combo]),
            StartSocPermille = 300,
            CableFolder = folder,
        };
        await using CarClient car = new(options, new Progress<CarEvent>());
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        Task running = car.RunAsync(stop.Token);
        await car.WaitForNetworkAsync(Stop);
        long gridMs = world.B.State.Rules.GridMs;
        Timestamp from =
            new(world.B.Ledger.Now().Plus(TimeSpan.FromDays(20)).UnixMs / gridMs * gridMs);
        TimeWindow window = new(from, from.Plus(TimeSpan.FromHours(1)));
        Reply reply = await car.ReserveAsync(
            new ReserveRequest([new LegBody(ChargingWorld.Evse, window, 20_000)]), Stop);
        Assert.True(reply.Ok, reply.ToString());
        Trip = world.B.State.Trips.Values.Single(each => each.Legs[0].Request.Window == window);
        await stop.CancelAsync();
        await Task.WhenAny(running);
    }

    public sealed record Page(HttpStatusCode Status, string? Caching, byte[] Body)
    {
        public string Text => Encoding.Latin1.GetString(Body);
    }
}

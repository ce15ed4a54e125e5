using System.Net;
using System.Net.NetworkInformation;
using System.Text;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.OcpiWorld;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>Guests who pay through a payment provider at the company's OCPP station.</summary>
public sealed class PaymentProviderTests : IAsyncDisposable
{
    private const string Guest = "GUEST-1";
    private const string Location = "BRAAA-site";
    private const string Uid = "BRAAA-dc-1";
    private const string OnlyDc = "\"current\":\"DC\",";
    private const string Assignment = """{"plan":"Guests","driver":"ocpi:backend"}""";

    private readonly HttpClient _http = new();
    private readonly IPEndPoint _gateway = Ports.ReserveAddress();
    private OcpiWorld _world = null!;
    private SimulatedBackend _provider = null!;

    private WorldNode Own => _world.A;

    private SimulatedEmsp Emsp => _provider.Emsp;

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await (_world?.DisposeAsync() ?? default);
    }

    [Fact]
    public async Task The_tariff_the_session_the_CDR_and_the_export_have_the_guest_price()
    {
        await ConnectAsync("2.2.1");
        await using OcppCharger charger = new();
        await Own.Control.AddChargerAsync(new("CP", ["br-aaa/dc-1"], NoPassword: true), Stop);
        await Eventually.UntilAsync(() =>
            IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Contains(_gateway));
        await charger.ConnectAsync(new Uri($"ws://{_gateway}/ocpp/CP"));
        await Emsp.WaitForEvseAsync((_, evse) => evse.Text("status") == "AVAILABLE");
        await SellAsync(perKwhMicros: 30_000_000);
        await ControlAsync("plans/assigned", Assignment);
        JsonObject tariff = await Emsp.Tariffs.WaitForAsync(x => Prices(x) == "ENERGY 30, FLAT 1");
        Assert.Equal("AD_HOC_PAYMENT", tariff.Text("type"));

        await Emsp.StartSessionAsync(Guest, Location, Uid, "1");
        int transaction = await charger.StartAsync(
            (string)(await charger.TakeAsync("RemoteStartTransaction"))["idTag"]!);
        JsonObject live = await Emsp.Sessions.WaitForAsync(x => x.Text("status") == "ACTIVE");
        Assert.Equal((1m, 1.1m), Cost(live));
        await ControlAsync("evse-removals", """{"location":"br-aaa/site"}""", 422);

        await SellAsync(perKwhMicros: 50_000_000);
        await Emsp.Tariffs.WaitForAsync(each => Prices(each) == "ENERGY 50, FLAT 1");
        await charger.StopAsync(transaction, 40);

        JsonObject cdr = await Emsp.Cdrs.WaitForAsync(_ => true);
        JsonObject ended = await Emsp.Sessions.WaitForAsync(x => x.Text("status") == "COMPLETED");
        Assert.Equal([(2.2m, 2.42m), (2.2m, 2.42m)], [Cost(ended), Cost(cdr)]);
        Assert.Equal("ENERGY 30, FLAT 1", Prices(cdr["tariffs"]![0]!));
        Assert.NotEqual(tariff.Text("id"), cdr["tariffs"]![0].Text("id"));
        await Eventually.UntilAsync(async () => (await ControlAsync("session-history/file"))
            .EndsWith(",Guests,2.20,0.22,2.42,1.62\r\n", StringComparison.Ordinal));

        string id = Own.Cpo.Store.FindLatest(EvseId.Parse("br-aaa/dc-1"))!.Id.ToString();
        await Own.Control.DecideSessionAsync(id, "write-off", new(), Stop);
        await _provider.WaitAsync(() => Emsp.Cdrs.Count == 3);
        Assert.Equal(0, Emsp.Cdrs.All().Sum(each => Cost(each).Total));
        Assert.Empty(_provider.Violations);
        Assert.Empty(Own.Context.Problems.List());
    }

    [Fact]
    public async Task A_provider_reaches_no_other_CPO_and_has_no_cards_or_reservations()
    {
        await ConnectAsync("2.3.0");
        await Eventually.UntilAsync(() =>
            Own.Context.Database.Read(db => FeedRows.FindLocation(db, "BRBBB-site")) is not null);
        Assert.Equal(1, await _provider.PullAsync("locations"));
        Assert.Equal(1, await _provider.PullAsync("tariffs"));

        SimulatedCommand start = await Emsp.StartSessionAsync(Guest, "BRBBB-site", "BRBBB-dc-1");
        SimulatedCommand mixed = await Emsp.StartSessionAsync(Guest, Location, "BRBBB-dc-1");
        SimulatedCommand reserve =
            await Emsp.ReserveNowAsync(Guest, Location, Uid, DateTimeOffset.UtcNow.AddMinutes(20));
        Assert.Equal(
            ["REJECTED", "REJECTED", "NOT_SUPPORTED"],
            [start.Response, mixed.Response, reserve.Response]);
        Assert.False((await Emsp.PutCardAsync("04A1B2C3")).IsSuccess);
        await Own.Control.SetOcpiAsync(Connection, new(Settings: [new("trips", "true")]), Stop);
        Assert.DoesNotContain(
            Own.Context.Routes.Of(Own.Partner().Connection, Own.Partner().Connection.Version),
            each => each.Route.Module is "bookings" or "tomada-trips");

        // The simulator also offers cards in its token list, which the node pulls.
        await Eventually.UntilAsync(() =>
            Own.Context.Problems.List(Connection, BackendTokens.TokenProblem).Count > 0);
        Assert.Null(Own.Cards.Cards.Find(Emsp.CardUid(1)));

        await Own.RestartAsync();
        Assert.True(Own.Partner().Connection.LeavesOut(_world.B.Company));
        Assert.Equal([Location], Emsp.Locations.All().Select(each => each.Text("id")));
        Assert.Equal(
            """{"url":"https://pay.example/BRAAA-dc-1"}""", await LinkAsync("br-aaa/dc-1"));
        Assert.Equal(["{}", "{}"], [await LinkAsync("br-bbb/dc-1"), await LinkAsync("br-aaa/x y")]);
    }

    [Fact]
    public async Task A_plan_that_gives_no_exact_tariff_is_rejected_or_stops_the_starts()
    {
        await ConnectAsync("2.2.1");
        await SellAsync(30_000_000, more: OnlyDc);
        Assert.Contains("both AC and DC", await ControlAsync("plans/assigned", Assignment, 422));
        await SellAsync(30_000_000);
        await ControlAsync("plans/assigned", Assignment);
        await SellAsync(30_000_000, more: OnlyDc, status: 422);
        await Emsp.Tariffs.WaitForAsync(each => Prices(each) == "ENERGY 30, FLAT 1");

        await Own.SubmitAsync(new PutOcpiTariff(
            new(Own.Company, "day"), Tariff() with { MinPrice = new(5_000_000, null) }));
        await _provider.WaitAsync(() => Emsp.Tariffs.Count == 0);
        Assert.Equal(0, await _provider.PullAsync("tariffs"));
        Assert.Contains(
            "minimum", Own.Context.Problems.List(Connection, GuestPrices.Problem).Single().Text);
        Assert.Equal("REJECTED", (await Emsp.StartSessionAsync(Guest, Location, Uid)).Response);

        await ControlAsync("plans/removed", """{"name":"Guests"}""");
        await Emsp.Tariffs.WaitForAsync(each => Prices(each) == "ENERGY 2, FLAT 0.5");
        Assert.Empty(Own.Context.Problems.List(Connection, GuestPrices.Problem));
    }

    [Theory]
    [InlineData("https://pay.example/{evse_uid}", true)]
    [InlineData("https://pay.example/#/start?evse={evse_id}&at={location_id}", true)]
    [InlineData("https://pay.example/{location_id}", false)]
    [InlineData("http://pay.example/{evse_uid}", false)]
    [InlineData("javascript:pay('{evse_uid}')", false)]
    [InlineData("https://{evse_uid}.example/", false)]
    [InlineData("https://name@pay.example/{evse_uid}", false)]
    [InlineData("https://pay.example/{evse_uid}/{price}", false)]
    [InlineData("https://pay.example/a b/{evse_uid}", false)]
    public void A_link_is_HTTPS_with_a_fixed_host_and_names_the_EVSE(string url, bool isValid) =>
        Assert.Equal(isValid, GuestLinks.Template.WhyInvalid(url) is null);

    /// <summary>2.00 for each kWh and 0.50 for the session, both plus 10 % tax.</summary>
    private static OcpiTariff Tariff() => EmspNode.Tariff with
    {
        Elements =
        [
            EmspNode.Tariff.Elements[0], EmspNode.Tariff.Elements[1],
            new([new(PriceDimension.Flat, 500_000, 100_000, 1)]),
        ],
    };

    private static string Prices(JsonNode tariff) => string.Join(
        ", ",
        tariff["elements"]!.AsArray().SelectMany(each => each!["price_components"]!.AsArray())
            .Select(each => FormattableString.Invariant(
                $"{each.Text("type")} {(decimal)each!["price"]!:0.##}")));

    private static (decimal Net, decimal Total) Cost(JsonObject json) =>
        ((decimal)json["total_cost"]!["excl_vat"]!, (decimal)json["total_cost"]!["incl_vat"]!);

    private static async Task PublishAsync(WorldNode cpo)
    {
        (LocationId site, TariffId day) = (new(cpo.Company, "site"), new(cpo.Company, "day"));
        EvseId evse = new(cpo.Company, "dc-1");
        await cpo.SubmitAsync(new PutLocation(
            site, "Posto", "BR-101", "Salvador", -12_970_000, -38_500_000, "America/Bahia"));
        await cpo.SubmitAsync(new PutOcpiTariff(day, Tariff()));
        await cpo.SubmitAsync(new PutEvse(
            evse, site, new PublicKey(Digest.Of([9])),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)], day));
        await cpo.SubmitAsync(new SetEvseAvailability(
            evse, Availability.Available, cpo.Ledger.Now().Plus(TimeSpan.FromDays(1))));
    }

    private async Task ConnectAsync(string version)
    {
        _world = await StartAsync(configure: config =>
            config with { Ocpp = config.Company == EmspNode.Home ? new(_gateway) : null });
        await Task.WhenAll(_world.Nodes.Select(PublishAsync));
        _provider = await _world.StartBackendAsync(new BackendOptions
        {
            Party = "BR-PAY",
            Roles = BackendRoles.Emsp,
            Version = version,
            Cards = version == "2.3.0" ? 1 : 0,
        });
        await OcpiWorld.ConnectAsync(Own, _provider, request => request with
        {
            PaymentProvider = true,
            Settings = [new OcpiSettingValue("guest-url", "https://pay.example/{evse_uid}")],
        });
        (await Emsp.PutCardAsync(Guest, "NEVER", type: "AD_HOC_USER")).EnsureSuccess();
        await Emsp.Locations.WaitForAsync(each => each.Text("id") == Location);
    }

    private Task<string> SellAsync(long perKwhMicros, string more = "", int status = 200) =>
        ControlAsync(
            "plans",
            $$"""
            {"name":"Guests","rules":[{"currency":"BRL",{{more}}
              "energyPriceMicros":{{perKwhMicros}},"listMaxPerKwhMicros":2500000,
              "otherBasisPoints":10000,"plusPerSessionMicros":500000}]}
            """,
            status);

    private Task<string> LinkAsync(string evse) => _http.GetStringAsync(
        new Uri($"http://{Own.Endpoints.Http}/drive/api/guest?evse={evse}"), Stop);

    private async Task<string> ControlAsync(string path, string? body = null, int status = 200)
    {
        using HttpRequestMessage request = new(
            body is null ? HttpMethod.Get : HttpMethod.Post,
            $"http://{Own.Endpoints.Control}/control/v1/{path}");
        request.Headers.Authorization = new("Bearer", ControlToken.LoadOrCreate(Own.DataDirectory));
        request.Content =
            body is null ? null : new StringContent(body, Encoding.UTF8, "application/json");
        using HttpResponseMessage response = await _http.SendAsync(request, Stop);
        string text = await response.Content.ReadAsStringAsync(Stop);
        Assert.True(status == (int)response.StatusCode, $"{path}: {response.StatusCode} {text}");
        return text;
    }
}

using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Text;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Tests.Core;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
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

    private CpoSession Latest => Own.Cpo.Store.FindLatest(EvseId.Parse("br-aaa/dc-1"))!;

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
        await OpenAsync(charger);
        JsonObject tariff = await Emsp.Tariffs.WaitForAsync(x => Prices(x) == "ENERGY 30, FLAT 1");
        Assert.Equal("AD_HOC_PAYMENT", tariff.Text("type"));

        int transaction = await StartGuestAsync(charger);
        JsonObject live = await Emsp.Sessions.WaitForAsync(x => x.Text("status") == "ACTIVE");
        Assert.Equal((1m, 1.1m), Cost(live));
        await ControlAsync("evse-removals", """{"location":"br-aaa/site"}""", 422);

        await SellAsync(perKwhMicros: 50_000_000);
        await Emsp.Tariffs.WaitForAsync(each => Prices(each) == "ENERGY 50, FLAT 1");
        await charger.StopAsync(transaction, 140);

        JsonObject cdr = await Emsp.Cdrs.WaitForAsync(_ => true);
        JsonObject ended = await Emsp.Sessions.WaitForAsync(x => x.Text("status") == "COMPLETED");
        Assert.Equal([(5.2m, 5.72m), (5.2m, 5.72m)], [Cost(ended), Cost(cdr)]);
        Assert.Equal("ENERGY 30, FLAT 1", Prices(cdr["tariffs"]![0]!));
        Assert.NotEqual(tariff.Text("id"), cdr["tariffs"]![0].Text("id"));
        await Eventually.UntilAsync(async () => (await ControlAsync("session-history/file"))
            .EndsWith(",Guests,5.20,0.52,5.72,4.42\r\n", StringComparison.Ordinal));
        await WaitForBillAsync(",140,5.20,0.52,5.72,BRL");

        await DecideAsync(null);
        await _provider.WaitAsync(() => Emsp.Cdrs.Count == 3);
        Assert.Equal(0, Emsp.Cdrs.All().Sum(each => Cost(each).Total));
        await WaitForBillAsync(",-140,-5.20,-0.52,-5.72,BRL");
        Assert.Empty(_provider.Violations);
        Assert.Empty(Own.Context.Problems.List());
    }

    [Fact]
    public async Task The_CDRs_add_up_to_the_listed_amount_after_any_two_decisions()
    {
        DriverSession session = await HoldAsync();
        Assert.Empty(Emsp.Cdrs.All());
        Assert.Equal([null], await ListedAsync());

        // This decision changes nothing in the progress.
        await DecideAsync(new());
        await Emsp.Cdrs.WaitForAsync(each => Cost(each).Total == 5.72m);

        // 40 Wh cost 0.64 at the list price, and 20 Wh cost 0.59. Null is a write-off.
        (BillSessionRequest? Decision, decimal Total)[] all =
        [
            (new(40, Amount: Brl(64)), 2.42m), (new(40, Amount: Brl(32)), 1.21m),
            (new(20, Amount: Brl(59)), 1.76m), (new(40, Amount: Brl(0)), 0), (null, 0),
        ];
        foreach ((BillSessionRequest? decision, decimal total) in
            all.SelectMany(first => all.SelectMany(second => new[] { first, second })))
        {
            await DecideAsync(decision);
            await Eventually.UntilAsync(() => Emsp.Cdrs.All().Sum(x => Cost(x).Total) == total);
            Assert.Equal([total], await ListedAsync());
            Assert.Equal(total * 100, Own.Emsp.Find(session.Leg)!.Retail!.Value.Amount);
        }

        await DecideAsync(new(40, Amount: Brl(32), Payer: "br-aaa"));
        await Eventually.UntilAsync(() => Emsp.Cdrs.All().Sum(x => Cost(x).Total) == 1.21m);
        Assert.Equal([1.21m], await ListedAsync());
        Assert.Empty(_provider.Violations);
    }

    [Fact]
    public async Task Another_payer_takes_one_decision_and_the_guest_then_owes_nothing()
    {
        await HoldAsync();
        await Own.Control.AddCardAsync(new("0A11CE01"), Stop);
        await DecideAsync(new(40));
        await Emsp.Cdrs.WaitForAsync(each => Cost(each).Total == 2.42m);
        await ControlAsync($"cpo-sessions/{Latest.Id}/bill", """{"cardNumber":99}""", 400);

        await DecideAsync(new(40, Card: "0A11CE01"));

        await Eventually.UntilAsync(() => Emsp.Cdrs.All().Sum(x => Cost(x).Total) == 0);
        Assert.Equal([0.64m], await ListedAsync());
    }

    [Fact]
    public async Task After_a_restore_the_provider_gets_the_reverted_plan_with_a_later_time()
    {
        using TempDirectory folder = new();
        await ConnectAsync("2.2.1");
        await SellAsync(30_000_000);
        await ControlAsync("plans/assigned", Assignment);
        await Emsp.Tariffs.WaitForAsync(each => Prices(each) == "ENERGY 30, FLAT 1");
        await Eventually.UntilAsync(() => Own.Context.Database.Read(
            db => db.Number("SELECT count(*) FROM outbox")) == 0);
        string backup = Path.Combine(folder.Path, "early");
        new BackupMaker(Own.DataDirectory, (_, _, _) => { }, TimeProvider.System).Run(backup, null);
        await SellAsync(50_000_000);
        JsonObject lost = await Emsp.Tariffs.WaitForAsync(x => Prices(x) == "ENERGY 50, FLAT 1");

        await Own.StopAsync();
        RestoreTests.Restore(Own, backup, null);
        await Own.StartAsync();
        await Own.Control.ConfirmRestoreAsync(new(Cards: true), Stop);

        await Emsp.Tariffs.WaitForAsync(each => Prices(each) == "ENERGY 30, FLAT 1"
            && string.CompareOrdinal(each.Text("last_updated"), lost.Text("last_updated")) > 0);
        Assert.Equal(1, await _provider.PullAsync("tariffs"));
    }

    [Fact]
    public async Task Staff_are_asked_to_compare_a_CDR_that_may_repeat_one_that_a_restore_lost()
    {
        using TempDirectory folder = new();
        await HoldAsync();
        string backup = Path.Combine(folder.Path, "held");
        new BackupMaker(Own.DataDirectory, (_, _, _) => { }, TimeProvider.System).Run(backup, null);
        await DecideAsync(new());
        await Emsp.Cdrs.WaitForAsync(each => Cost(each).Total == 5.72m);
        Assert.Empty(Doubts());

        await Own.StopAsync();
        RestoreTests.Restore(Own, backup, null);
        await Own.StartAsync();
        await DecideAsync(new(40, Amount: Brl(32)));

        await Eventually.UntilAsync(() => Doubts().Count > 0);
        Assert.Contains("1.21 BRL", Assert.Single(Doubts()).Text, StringComparison.Ordinal);

        List<OcpiProblem> Doubts() =>
            [.. Own.Context.Problems.List(Connection, SessionFollower.RestoredProblem)];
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
        await Own.SubmitAsync(new PutEvse(
            new(Own.Company, "ac-1"), new(Own.Company, "site"), new PublicKey(Digest.Of([8])),
            [new Connector(1, ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, 22_000)],
            new(Own.Company, "day")));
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

    private static Money Brl(long centavos) => new(centavos, Currency.Brl);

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

        // The simulator's list lacks this token, so it must not be stored before the first pull.
        await Eventually.UntilAsync(() => Own.Context.Database.Read(
            db => db.Number("SELECT count(*) FROM pulls WHERE module = 'tokens'")) > 0);
        (await Emsp.PutCardAsync(Guest, "NEVER", type: "AD_HOC_USER")).EnsureSuccess();
        await Emsp.Locations.WaitForAsync(each => each.Text("id") == Location);
    }

    private async Task OpenAsync(OcppCharger charger)
    {
        await Own.Control.AddChargerAsync(new("CP", ["br-aaa/dc-1"], NoPassword: true), Stop);
        await Eventually.UntilAsync(() =>
            IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Contains(_gateway));
        await charger.ConnectAsync(new Uri($"ws://{_gateway}/ocpp/CP"));
        await Emsp.WaitForEvseAsync((_, evse) => evse.Text("status") == "AVAILABLE");
        await SellAsync(perKwhMicros: 30_000_000);
        await ControlAsync("plans/assigned", Assignment);
    }

    private async Task<int> StartGuestAsync(OcppCharger charger)
    {
        await Emsp.StartSessionAsync(Guest, Location, Uid, "1");
        return await charger.StartAsync(
            (string)(await charger.TakeAsync("RemoteStartTransaction"))["idTag"]!);
    }

    /// <summary>Lets a guest charge 140 Wh, and ends with a lower reading.</summary>
    private async Task<DriverSession> HoldAsync()
    {
        await ConnectAsync("2.2.1");
        await using OcppCharger charger = new();
        await OpenAsync(charger);
        int transaction = await StartGuestAsync(charger);
        await Emsp.Sessions.WaitForAsync(each => each.Text("status") == "ACTIVE");
        await Eventually.UntilAsync(
            () => Own.Ledger.Now() > Latest.Start.Plus(TimeSpan.FromSeconds(2)));
        await charger.MeterAsync(transaction, 140);
        await charger.StopAsync(transaction, 40);
        JsonObject ended = await Emsp.Sessions.WaitForAsync(x => x.Text("status") == "COMPLETED");
        await Eventually.UntilAsync(() => Latest is { State: CpoState.Held, IsOpen: false });
        Assert.Equal(Brl(86), Latest.Cost);
        Assert.Null(ended["total_cost"]);
        Assert.Equal(0, await _provider.PullAsync("cdrs"));
        return Own.Emsp.Find(Latest.Voucher!.Leg)!;
    }

    /// <summary>Bills the latest session, or without a request writes it off.</summary>
    private async Task DecideAsync(BillSessionRequest? bill)
    {
        await (bill is null
            ? Own.Control.DecideSessionAsync($"{Latest.Id}", "write-off", new(), Stop)
            : Own.Control.BillSessionAsync($"{Latest.Id}", bill, Stop));
        await Eventually.UntilAsync(() => !Latest.IsOpen);
    }

    private async Task WaitForBillAsync(string amounts) => await Eventually.UntilAsync(async () =>
    {
        string last = JsonNode.Parse(await ControlAsync("driver-bills")).Text("month")!;
        string files = await ControlAsync("driver-bills/file?draft=true")
            + await ControlAsync(
                $"driver-bills/file?draft=true&month={BillMonth.Parse(last).Plus(1)}");
        return files.Contains(amounts, StringComparison.Ordinal);
    });

    /// <summary>Returns the export's column retailTotal.</summary>
    private async Task<decimal?[]> ListedAsync() =>
    [
        .. from line in (await ControlAsync("session-history/file")).Split("\r\n")[1..^1]
           let total = line.Split(',')[^2]
           select total == "" ? (decimal?)null : decimal.Parse(total, CultureInfo.InvariantCulture),
    ];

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

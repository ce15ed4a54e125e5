using System.Globalization;
using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Control;
using Tomada.Node.Handlers;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
using Tomada.Node.Statements;
using Tomada.Node.Storage;
using Tomada.Primitives;
using static Tomada.Node.Tests.Hosting.TestClockTests;

namespace Tomada.Node.Tests.Finance;

/// <summary>A driver with a retail plan charges at another of three whole nodes.</summary>
public sealed class RetailPlanTests : IAsyncDisposable
{
    private const string Name = "plan-of-the-night-owls";

    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl, TaxIncluded.No,
        [
            new([new(PriceDimension.Flat, 10_000_000, 170_000, 1)],
                new() { Reservation = ReservationKind.ReservationExpires }),
            new([new(PriceDimension.Energy, 2_000_000, 170_000, 1)]),
        ],
        null, null, ZoneData.Newest);

    private readonly TestClock _clock = new();
    private readonly CancellationTokenSource _driving = new();
    private readonly TestNetwork _network;
    private readonly InProcessNode _emsp;
    private readonly InProcessNode _cpo;
    private readonly InProcessNode _other;
    private DeviceLink _car = null!;
    private Task _link = Task.CompletedTask;
    private string _secret = "";

    public RetailPlanTests()
    {
        _network = new(founders: 3, _clock);
        (_emsp, _cpo, _other) = (_network.Add(), _network.Add(), _network.Add());
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _driving.CancelAsync();
        await _link.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (_car?.DisposeAsync() ?? default);
        _driving.Dispose();
        await _network.DisposeAsync();
    }

    [Fact]
    public async Task The_driver_and_staff_see_the_same_retail_amounts_and_nobody_else_does()
    {
        await _network.StartAsync(Stop);
        await using InProcessStations station = await OpenStationAsync(_network, _cpo, _clock);
        await SubmitAsync(
            _network, _cpo, new PutOcpiTariff(LedgerWorld.TariffOf(LedgerWorld.B), s_tariff));
        await SignInAsync();
        JsonNode prices = (await DriveAsync("prices"))["items"]![0]!["dc"]!["ocpi"]!;
        Assert.Equal(2_200_000, (long)prices["elements"]![0]!["components"]![0]!["priceMicros"]!);

        // One credit comes before netting, and the other after it.
        SessionId adHoc = await ChargeAdHocAsync();
        await CreditHalfAsync(adHoc);
        SessionId reserved = await ChargeReservedAndCancelLateAsync();
        await SubmitAsync(_network, _cpo, new ClosePeriod(1));
        await CreditHalfAsync(reserved);
        await AssertReadyInvoicesAreADutyAsync();

        // A CDR whose voucher this node does not have, as after a restore, gets no price.
        await ReportAsync(SignUnknownVoucher(), _emsp.Ledger.Now().Plus(-13 * s_minute));
        string[] export = await ExportAsync();
        Assert.Equal(
            [
                "AD_HOC,,?,,,,",
                $"AD_HOC,ana,{Name},33.00,5.61,38.61,3.00",
                $"NO_SHOW,ana,{Name},15.00,2.55,17.55,5.00",
                $"RESERVED,ana,{Name},33.00,5.61,38.61,3.00",
            ],
            export);
        await CreditFeeAsync();
        export = await ExportAsync();

        // The trip's page reads its amounts from these receipts.
        TripId trip = reserved.Leg.Trip;
        JsonNode stops = await DriveAsync($"receipts?ids={trip}/1,{trip}/2,{trip}/3,zz");
        Assert.Equal(
            [(3_861, 3_861, 561, null), (1_170, 0, 170, "CANCELED")],
            stops["items"]!.AsArray().Select(x => (
                (int)AmountOf(x!["cost"]), (int)x["details"]!["energy"]!,
                (int)x["details"]!["tax"]!, (string?)x["details"]!["feeReason"])));

        // The fee keeps its driver and its plan when the car's older trips are deleted.
        _emsp.Services.GetRequiredService<NodeStore>()
            .Write(db => db.Execute("DELETE FROM device_reservations"));
        Assert.Equal(export, await ExportAsync());
        long untilMs = _emsp.Ledger.Now().Plus(TimeSpan.FromDays(1)).UnixMs;
        JsonNode month = await DriveAsync($"receipts?from=0&until={untilMs}");
        long[] billed = [.. export[1..].Select(each => CentsOf(each.Split(',')[^2])).Order()];
        Assert.Equal(billed, month["items"]!.AsArray().Select(x => AmountOf(x!["cost"])).Order());
        Assert.Equal(billed.Sum(), AmountOf(month["totals"]![0]));

        await SendAsync($"{_emsp.Addresses!.Http}/drive/api/prices", "", null, 401);
        await ControlAsync("devices/revoked", """{"kind":"car","id":"ana"}""");
        await ControlAsync("devices/erased", """{"kind":"car","id":"ana"}""");
        Assert.Equal(
            export.Select(each => each.Replace(",ana,", ",,", StringComparison.Ordinal)),
            await ExportAsync());
        await Task.WhenAll(_emsp.StopAsync(), _cpo.StopAsync(), _other.StopAsync());
        Assert.Equal([true, false, false], [HasName(_emsp), HasName(_cpo), HasName(_other)]);
    }

    private static long AmountOf(JsonNode? money) => (long)money!["amount"]!;

    private static long CentsOf(string amount) =>
        (long)(100 * decimal.Parse(amount, CultureInfo.InvariantCulture));

    private static bool HasName(InProcessNode node) =>
        Directory.GetFiles(node.Data, "*", SearchOption.AllDirectories).Any(
            each => File.ReadAllBytes(each).AsSpan().IndexOf(Encoding.UTF8.GetBytes(Name)) >= 0);

    private static async Task<string> SendAsync(string url, string token, string? body, int status)
    {
        using HttpClient http = new();
        using HttpRequestMessage request =
            new(body is null ? HttpMethod.Get : HttpMethod.Post, $"http://{url}");
        request.Headers.Authorization = new("Bearer", token);
        request.Content = body is null ? null : new StringContent(body);
        using HttpResponseMessage response = await http.SendAsync(request, Stop);
        string text = await response.Content.ReadAsStringAsync(Stop);
        Assert.True(response.StatusCode == (HttpStatusCode)status, $"{url}: {text}");
        return text;
    }

    private Task<string> ControlAsync(string path, string? body = null, int status = 200) =>
        SendAsync(
            $"{_emsp.Addresses!.Control}/control/v1/{path}", ControlToken.LoadOrCreate(_emsp.Data),
            body, status);

    private async Task<JsonNode> DriveAsync(string path) => JsonNode.Parse(await SendAsync(
        $"{_emsp.Addresses!.Http}/drive/api/{path}", $"ana:{_secret}", null, 200))!;

    /// <summary>Returns the kind, the driver and the retail columns of each row.</summary>
    private async Task<string[]> ExportAsync() =>
    [
        .. (await ControlAsync("session-history/file")).Trim().Split("\r\n").Skip(1)
            .Select(line => line.Split(','))
            .Select(cells => string.Join(',', [cells[0], cells[5], .. cells[^5..]]))
            .Order(StringComparer.Ordinal),
    ];

    private Task<string> SellAsync(long price, long listMax = 2_500_000) =>
        ControlAsync(
            "plans",
            $$"""
            {"name":"{{Name}}","rules":[{"currency":"BRL","energyPriceMicros":{{price}},
             "otherBasisPoints":15000,"listMaxPerKwhMicros":{{listMax}} }]}
            """);

    private async Task SignInAsync()
    {
        DeviceHandlers devices = _emsp.Services.GetRequiredService<DeviceHandlers>();
        _secret = devices.Registry.Enroll(DeviceKind.Car, "ana");
        string assign = $$"""{"plan":"{{Name}}","driver":"ana"}""";
        await ControlAsync("plans/assigned", assign, 404);
        const string Unlimited = """
            {"name":"A","rules":[{"currency":"BRL","energyPriceMicros":1,"otherBasisPoints":0}]}
            """;
        Assert.Contains("listMaxPerKwhMicros", await ControlAsync("plans", Unlimited, 400));
        JsonNode samples = JsonNode.Parse(await ControlAsync(
            "prices/samples",
            """{"rule":{"currency":"BRL","energyPriceMicros":2200000,"otherBasisPoints":0}}"""))!;
        JsonNode sample = samples["samples"]![1]!;
        Assert.Equal(
            (170_000, 7_020, 7_722),
            ((int)samples["taxRateMicros"]!, AmountOf(sample["list"]), AmountOf(sample["total"])));
        await SellAsync(2_200_000);
        await ControlAsync("plans/assigned", $$"""{"plan":"{{Name}}","driver":"bia"}""", 400);
        await ControlAsync("plans/assigned", assign);
        _car = new(new LinkOptions
        {
            Address = new DeviceAddress(LedgerWorld.A, DeviceKind.Car, "ana"),
            Secret = _secret,
            Broker = devices.Embedded.EndPoint,
            Folder = Path.Combine(_network.Folder, "car"),
            Wall = _clock,
        });
        _link = _car.RunAsync(_driving.Token);
        await _network.TickDuringAsync(_car.WaitForNetworkAsync(Stop));
    }

    private async Task<Reply> SendAsync<T>(RequestOp op, T body)
        where T : class, IDeviceBody<T>
    {
        Task<Reply> reply = _car.RequestAsync(op, body, Stop);
        await _network.TickDuringAsync(reply);
        return await reply;
    }

    private async Task<TReply> AskAsync<T, TReply>(RequestOp op, T body)
        where T : class, IDeviceBody<T>
        where TReply : class, IDeviceBody<TReply>
    {
        Reply reply = await SendAsync(op, body);
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out TReply? read, out _));
        return read;
    }

    private async Task AssertCostAsync(LegId leg, long amount)
    {
        await _network.SettleAsync();
        SessionsReply all =
            await AskAsync<SessionsRequest, SessionsReply>(RequestOp.Sessions, new());
        Assert.Equal(amount, all.Sessions[0].Cost.Amount);
        Assert.Equal(amount, AmountOf((await DriveAsync($"receipt?id={leg}"))["cost"]));
    }

    private async Task<SessionId> ChargeAdHocAsync()
    {
        QuoteReply offer =
            await AskAsync<QuoteRequest, QuoteReply>(RequestOp.Quote, new(s_evse, 1, 30_000));
        Assert.Equal(7_722, offer.Estimate.Amount);
        StartReply started = await AskAsync<StartRequest, StartReply>(
            RequestOp.Start, new(s_evse, 1, Quote: offer.Quote));
        Timestamp start = _emsp.Ledger.Now();
        await SellAsync(3_000_000);
        await _network.AdvanceAsync(13 * s_minute);

        // The test reports for the CPO, because a simulated car does not stop at exactly 30 kWh.
        ProgressCall live = new(
            started.Authorization, null, s_evse, start, _cpo.Ledger.Now(), 30_000,
            new(7_020, Currency.Brl), false, null, null);
        Task<ProgressResult?> call = _cpo.Services.GetRequiredService<PeerNetwork>().Calls
            .CallAsync(LedgerWorld.A, RoamingCalls.Progress, live, s_minute, Stop);
        await _network.TickDuringAsync(call);
        SignedVoucher voucher = (await call)!.Voucher!;
        await AssertCostAsync(voucher.Voucher.Leg, 7_722);

        SessionId session = await ReportAsync(voucher, start);
        await AssertCostAsync(session.Leg, 7_722);
        Assert.Equal($"AD_HOC,ana,{Name},66.00,11.22,77.22,6.00", (await ExportAsync()).Single());
        return session;
    }

    private async Task<SessionId> ChargeReservedAndCancelLateAsync()
    {
        await SellAsync(2_200_000);
        long gridMs = _emsp.Ledger.State.Rules.GridMs;
        Timestamp from = new(((_emsp.Ledger.Now().UnixMs / gridMs) + 1) * gridMs);
        LegBody first = new(s_evse, new(from, from.Plus(30 * s_minute)), 30_000);
        LegBody second = first with { Window = new(first.Window.Until, from.Plus(60 * s_minute)) };
        LegTermsBody terms = (await AskAsync<PreviewRequest, PreviewReply>(
            RequestOp.Preview, new([first]))).Legs[0];
        Assert.Equal((7_722, 1_755), (terms.Estimate?.Amount, terms.NoShowFee.Amount));
        ReserveRequest stale = new([first with { Plan = Digest.Zero }]);
        Assert.Equal("PRICE_CHANGED", (await SendAsync(RequestOp.Reserve, stale)).Reason);
        ReservedLegBody leg = (await AskAsync<ReserveRequest, ReserveReply>(
            RequestOp.Reserve, new([first with { Plan = terms.Plan }, second]))).Legs!.Value[0];

        await SellAsync(2_200_000, 1_000_000);
        Assert.Equal(
            "NOT_IN_PLAN",
            (await SendAsync(RequestOp.Preview, new PreviewRequest([first]))).Reason);
        await ControlAsync("plans/removed", $$"""{"name":"{{Name}}"}""");
        TripLegBody shown =
            (await AskAsync<TripRequest, TripReply>(RequestOp.Trip, new(leg.Leg.Trip))).Legs[0];
        Assert.Equal(
            (terms.PriceCap, terms.PriceCap, terms.NoShowFee),
            (leg.PriceCap, shown.PriceCap, shown.Costs!.NotCome));
        Assert.Equal(
            TariffBook.Most(s_tariff, first.Window, 30_000),
            _emsp.Ledger.State.FindLeg(leg.Leg)!.Request.PriceCap);

        using StationKey key = StationKey.LoadOrCreate(Path.Combine(_network.Folder, "station"));
        (Digest id, SessionId session) = (_cpo.Ledger.State.Network, new(leg.Leg, 1));
        await _network.AdvanceAsync(5 * s_minute);
        SessionStart start = new(session, s_evse, leg.Secret, _cpo.Ledger.Now(), 0);
        await SubmitAsync(
            _network, _cpo, new StartSession(start, key.Sign(start.SignedMessage(id))));
        await _network.AdvanceAsync(13 * s_minute);
        SessionEnd end = new(session, 1, _cpo.Ledger.Now(), 30_000, EndReason.Complete);
        await SubmitAsync(_network, _cpo, new EndSession(end, key.Sign(end.SignedMessage(id))));
        await AssertCostAsync(leg.Leg, 7_722);

        await _network.AdvanceAsync(second.Window.From.Since(_emsp.Ledger.Now()) - s_minute);
        Assert.True((await SendAsync(RequestOp.Cancel, new CancelRequest(leg.Leg.Trip, 2))).Ok);
        await _network.TickDuringAsync(
            Eventually.UntilAsync(() => !_emsp.Ledger.State.Of(Tables.BrokenLegs).IsEmpty));
        await _network.SettleAsync();
        return session;
    }

    private async Task CreditHalfAsync(SessionId session)
    {
        await _network.TickDuringAsync(Eventually.UntilAsync(() =>
            _cpo.Ledger.State.Cdrs[session].State is CdrState.Accepted or CdrState.Settled));
        await SubmitAsync(_network, _cpo, new CreditCdr(session, new Money(3_510, Currency.Brl)));
        await AssertCostAsync(session.Leg, 3_861);
        Assert.Equal(7_722, AmountOf((await DriveAsync($"receipt?id={session.Leg}"))["original"]));
    }

    /// <summary>The node follows the credit of a fee by itself, and books it for the driver.
    /// </summary>
    private async Task CreditFeeAsync()
    {
        DriverBills bills = _emsp.Services.GetRequiredService<DriverBills>();
        await _emsp.Services.GetRequiredService<Bookkeeper>().CatchUpAsync(Stop);
        LegId fee = _cpo.Ledger.State.Of(Tables.BrokenLegs).Keys.Single();
        await SubmitAsync(_network, _cpo, new CreditCdr(fee, new Money(780, Currency.Brl)));
        await _network.SettleAsync();
        string file = await ControlAsync("driver-bills/file?draft=true")
            + await ControlAsync($"driver-bills/file?month={bills.Current}");
        Assert.Contains(",0,-5.00,-0.85,-5.85,BRL", file, StringComparison.Ordinal);
        Assert.Equal(
            3_861 + 3_861 + 1_170,
            file.Split("\r\n").Select(line => line.Split(','))
                .Sum(cells => cells is [.., var total, "BRL"] ? CentsOf(total) : 0));
    }

    private async Task AssertReadyInvoicesAreADutyAsync()
    {
        InvoiceWatch watch = _cpo.Services.GetRequiredService<InvoiceEndpoints>().Watch;
        Assert.Equal([new(1, Outside: false, Drafts: 1)], (await watch.RefreshAsync(Stop)).Items);
        Assert.Empty(watch.CheckHealth());

        await File.WriteAllTextAsync(
            Path.Combine(_cpo.Data, "accounts.json"),
            $$"""{"accounts":[{"company":"{{LedgerWorld.B}}","name":"B","taxId":"1"}]}""", Stop);
        await watch.RefreshAsync(Stop);
        Assert.Equal(11_700, Assert.Single(watch.CheckHealth()).Duty?.Amount?.Amount);
        Assert.Contains("statement 202803", await ControlAsync("statements/202803", status: 404));
    }

    private SignedVoucher SignUnknownVoucher()
    {
        (LedgerState state, Timestamp now) = (_emsp.Ledger.State, _emsp.Ledger.Now());
        Voucher voucher = new(
            Digest.Zero, LedgerWorld.A, LedgerWorld.Location(LedgerWorld.B), "America/Bahia",
            [s_tariff.Hash()], new(now.Plus(-20 * s_minute), now), new(10_000, Currency.Brl), now,
            Vouchers.ReportBy(state.Rules, now));
        NodeKeys keys = _emsp.Services.GetRequiredService<NodeKeys>();
        return new(voucher, keys.SignIdentity(voucher.SignedMessage(state.Network)));
    }

    private async Task<SessionId> ReportAsync(SignedVoucher voucher, Timestamp start)
    {
        ReportCharge report = new(
            voucher, 1, s_evse, s_tariff.Hash(), [new(start, Activity.Charging, 30_000)],
            _cpo.Ledger.Now(), ChargeWitness.Gateway);
        await SubmitAsync(_network, _cpo, report);
        await _network.SettleAsync();
        return report.Session;
    }
}

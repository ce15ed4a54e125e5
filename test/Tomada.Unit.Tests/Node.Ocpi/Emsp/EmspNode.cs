using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>The eMSP's side of a node on a fake clock. The test plays the CPO and the backend.
/// </summary>
internal sealed class EmspNode : IAsyncDisposable
{
    public const string Card = "04A1B2C3";
    public const string Location = "BRBBB-site";
    public const string Uid = "BRBBB-dc-1";

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly NodeStore _store;
    private readonly Calls _calls;
    private readonly BusinessNode _node;
    private int _ids;

    private EmspNode(int cardsMax)
    {
        Ledger = new LocalLedger(Home, Rules.Default, Wall, Operator);
        Ledger.Offer(Evse, new PublicKey(Digest.Of([9])), Ledger.Now().Plus(TimeSpan.FromDays(20)));
        Assert.Equal(
            Outcome.Applied,
            Ledger.Submit(Operator, new PutOcpiTariff(new(Operator, "day"), Tariff)).Outcome);
        _calls = new Calls(this);
        _store = BusinessNode.OpenStore(_folder);
        _node = new BusinessNode(_store, Ledger.Desk, Ledger.Sign, Wall)
        {
            Calls = _calls,
            RunsOnlyEmsp = true,
            Adjust = wired => wired with { CardsMax = cardsMax },
        }.Start();
        Open();
    }

    public static CompanyId Home { get; } = CompanyId.Parse("br-aaa");

    public static CompanyId Operator { get; } = CompanyId.Parse("br-bbb");

    public static EvseId Evse { get; } = EvseId.Parse("br-bbb/dc-1");

    /// <summary>2.00 for each kWh and 5.00 for a no-show, both plus 10 % tax.</summary>
    public static OcpiTariff Tariff { get; } = new(
        Currency.Brl, TaxIncluded.No,
        [
            new OcpiElement(
                [new(PriceDimension.Flat, 5_000_000, 100_000, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement([new(PriceDimension.Energy, 2_000_000, 100_000, 1)], null),
        ],
        null, null, LocalClock.Version);

    public static CancellationToken Stop => TestContext.Current.CancellationToken;

    public FakeTimeProvider Wall { get; } = new(DateTimeOffset.Parse("2026-11-23T12:00:00Z", null));

    public LocalLedger Ledger { get; }

    public CardService Cards => _node.Services.Cards;

    public EmspService Service => _node.Services.Emsp;

    public SignedValueService Signed => _node.Services.SignedValues;

    public OcpiContext Context { get; private set; } = null!;

    public EmspModule Module { get; private set; } = null!;

    public OcpiPartner Partner => Context.Partners.All[0];

    /// <summary>The requests that the backend received.</summary>
    public ConcurrentQueue<(string Path, JsonNode? Body)> Requests { get; } = [];

    /// <summary>The backend's HTTP status, OCPI status and data for a path.</summary>
    public Func<string, CancellationToken, Task<(int Http, int Status, JsonNode? Data)>> Respond
    { get; set; } = (_, _) => Task.FromResult<(int, int, JsonNode?)>((200, 1000, null));

    public ConcurrentQueue<StartCall> Starts { get; } = [];

    /// <summary>The CPO's reply to a command; null if it is unreachable.</summary>
    public OrderResult? Order { get; set; } = new(ReplyCode.Ok, null, null, null);

    public HistoryView ReadHistory() => _node.Services.ReadHistory();

    public static async Task<EmspNode> StartAsync(int cardsMax = CardLimits.CardsMax)
    {
        EmspNode node = new(cardsMax);
        await node.ConnectAsync();
        return node;
    }

    public static JsonObject Token(
        string uid = Card, string whitelist = "ALWAYS", bool isValid = true, string type = "RFID",
        string updated = "2026-11-23T11:00:00Z") => new()
        {
            ["country_code"] = "BR",
            ["party_id"] = "AAA",
            ["uid"] = uid,
            ["type"] = type,
            ["contract_id"] = "BR-AAA-C1",
            ["issuer"] = "Aratu",
            ["valid"] = isValid,
            ["whitelist"] = whitelist,
            ["last_updated"] = updated,
        };

    /// <summary>Adds the connection "hub", with the enabled eMSP FR-ABC.</summary>
    public async Task<OcpiPartner> ConnectHubAsync(OcpiVersion version = OcpiVersion.V221)
    {
        OcpiParty hub = OcpiParty.Parse("NL-HUB");
        await Service.Outside.AddAsync("hub", [CompanyId.Parse("fr-abc")], isOn: true);
        return await Context.Partners.AddAsync(new OcpiConnection("hub", OcpiParty.Of(Home), [hub])
        {
            State = ConnectionState.Registered,
            Version = version,
            GuestsOf = Home,
            Outside = OutsideKind.Hub,
            Roles = [new(hub, OcpiRole.Emsp)],
            Endpoints = [new(ModuleIds.Tokens, OcpiSide.Sender, "https://hub.example/tokens")],
        });
    }

    public void Answer(JsonNode? data, int http = 200, int status = 1000) =>
        Respond = (_, _) => Task.FromResult((http, status, data?.DeepClone()));

    public Task<OcpiReply> PutAsync(JsonObject token) =>
        SendAsync(HttpMethod.Put, $"tokens/BR/AAA/{token["uid"]}", token);

    /// <summary>Sends a request of the backend, such as GET cdrs?limit=1.</summary>
    public Task<OcpiReply> SendAsync(HttpMethod method, string url, JsonObject? body = null)
    {
        string[] path = url.Split('?')[0].Split('/');
        OcpiSide side = path[0] is "cdrs" or "sessions" ? OcpiSide.Sender : OcpiSide.Receiver;
        (OcpiRoute route, OcpiHandler handler) = Context.Routes
            .Match(Partner.Connection, path[0], side, path[1..])
            .First(x => x.Route.Method == method);
        OcpiRequest request = new(Partner, OcpiParty.Of(Home))
        {
            Body = (JsonObject?)body?.DeepClone(),
            Path = OcpiRoutes.ValuesOf(route, path[1..]),
            Query =
                new QueryCollection(QueryHelpers.ParseQuery(url.Split('?').ElementAtOrDefault(1))),
        };
        return handler(request, Stop);
    }

    /// <summary>Brings the sessions and CDRs up to date, and pulls one of the lists.</summary>
    public async Task<List<JsonObject>> PullAsync(string module)
    {
        while (await Module.Follower.StepAsync() is null)
        {
            Stop.ThrowIfCancellationRequested();
        }

        List<JsonObject> all = [];
        for (string? cursor = "0"; cursor is not null;)
        {
            OcpiReply page = await SendAsync(HttpMethod.Get, $"{module}?limit=7&cursor={cursor}");
            all.AddRange(page.Data!.AsArray().Cast<JsonObject>());
            cursor = page.NextCursor;
        }

        Assert.All(all, each => Assert.Null(OcpiSimulator.CdrRepricing.FindMismatch(each, null)));
        return all;
    }

    /// <summary>Returns a card as the CPO's list has it.</summary>
    public ListEntry? Listed(string card = Card) => Cards.Sent
        .NextPage(
            Operator, Cards.Sent.Open(Operator), 100).Cards.LastOrDefault(each => each.Id == card);

    public Task<AuthorizeResult> TapAsync(
        Timestamp? startedAt = null, Digest? id = null, params EvseId[] before) =>
        CallAsync(RoamingCalls.Authorize, new AuthorizeCall(
            id ?? Digest.Of(BitConverter.GetBytes(++_ids)), CardAliases.ToText(Listed()!.Alias),
            [.. before, Evse], startedAt));

    public Task<ProgressResult> ProgressAsync(
        SignedVoucher voucher, long energyWh, bool isEnded = false,
        CdrDetails? details = null) => CallAsync(
        RoamingCalls.Progress,
        new ProgressCall(
            voucher.Voucher.Id, null, Evse, voucher.Voucher.IssuedAt, Ledger.Now(), energyWh,
            new Money(energyWh * 22 / 100, Currency.Brl), isEnded, null, null, null, details));

    /// <summary>Lets the CPO report a session of ten minutes.</summary>
    public async Task<SessionId> ReportAsync(
        SignedVoucher voucher, long energyWh, int attempt = 1, Digest? signed = null)
    {
        Timestamp start = voucher.Voucher.IssuedAt;
        ReportedPeriods periods = ReportedPeriods.Of(
            start,
            [new(start.Plus(TimeSpan.FromMinutes(6)), energyWh),
                new(start.Plus(TimeSpan.FromMinutes(9)), energyWh)]);
        ReportCharge report = Vouchers.Report(
            Ledger.State, voucher, Evse, new(null, Tariff), periods, ChargeWitness.Station, signed);
        report = report with { Attempt = attempt };
        await SubmitAsync(Operator, report, report.Session);
        return report.Session;
    }

    /// <summary>Applies a transaction, and notes its CDR as the node's handlers do.</summary>
    public Task SubmitAsync(CompanyId sender, Body body, SessionId session)
    {
        Assert.Equal(Outcome.Applied, Ledger.Submit(sender, body).Outcome);
        return Service.NoteCdrsAsync([session], Stop);
    }

    public async Task<TReply> CallAsync<TRequest, TReply>(
        PeerCall<TRequest, TReply> call, TRequest request, CompanyId? from = null) => call.Reply
        .Decode(await _calls.RunAsync(from ?? Operator, call.Kind, call.Request.Encode(request)));

    /// <summary>Restarts the bridge, and optionally changes its database file in between.</summary>
    public void Restart(Action<string>? change = null)
    {
        Module.Dispose();
        Context.Dispose();
        change?.Invoke(Path.Combine(_folder, OcpiDatabase.FileName));
        Open();
    }

    /// <summary>Writes all blocks to the history.</summary>
    public void WriteHistory()
    {
        Ledger.Blocks.ToList().ForEach(block => _store.History.Offer(block, isPatient: true));
        _store.History.WaitUntilWritten();
    }

    public long SizeOfCards() =>
        new DirectoryInfo(_folder).GetFiles("cards.db*").Sum(x => x.Length);

    public async ValueTask DisposeAsync()
    {
        await _node.StopAsync();
        Module.Dispose();
        Context.Dispose();
        await _node.DisposeAsync();
        _store.Dispose();
        Ledger.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private Task<OcpiPartner> ConnectAsync() => Context.Partners.AddAsync(
        new OcpiConnection("backend", OcpiParty.Parse("BR-TOM"), [OcpiParty.Of(Home)])
        {
            State = ConnectionState.Registered,
            Roles = [new(OcpiParty.Of(Home), OcpiRole.Emsp)],
            Endpoints =
            [
                new(ModuleIds.Tokens, OcpiSide.Sender, "https://backend.example/tokens"),
                new(ModuleIds.Cdrs, OcpiSide.Receiver, "https://backend.example/cdrs"),
            ],
        });

    private void Open()
    {
        Context = TestContexts.Create(
            OcpiDatabase.Open(_folder, OcpiModules.Tables), Ledger.Desk, new Backend(this),
            new FailingLogger(), Service.Plans);
        Module = _node.Services.CreateEmspModule(Context, new FeedDirectory(Context));
    }

    private sealed class FailingLogger : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Error;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => Assert.Fail(formatter(state, exception));
    }

    private sealed class Backend(EmspNode node) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            string path = request.RequestUri!.PathAndQuery;
            node.Requests.Enqueue((path, request.Content is null
                ? null
                : JsonNode.Parse(await request.Content.ReadAsStringAsync(cancellationToken))));
            (int http, int status, JsonNode? data) = await node.Respond(path, cancellationToken);
            JsonObject envelope = new() { ["status_code"] = status, ["data"] = data };
            return new((HttpStatusCode)http) { Content = new StringContent($"{envelope}") };
        }
    }

    private sealed class Calls(EmspNode node)
        : LocalCalls(Home, node.Wall, NullLogger.Instance, CancellationToken.None)
    {
        protected override Task<byte[]?> SendAsync(
            CompanyId to, int kind, byte[] request, CancellationToken ct)
        {
            if (kind == RoamingCalls.Start.Kind)
            {
                node.Starts.Enqueue(StartCall.Codec.Decode(request));
            }

            return Task.FromResult(
                node.Order is { } order ? OrderResult.Codec.Encode(order) : null);
        }
    }
}

using System.Net;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Time.Testing;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Sites;

/// <summary>The sites module with a fake clock, a local ledger and a backend's lists.</summary>
internal sealed class SiteRig : IDisposable
{
    public const string Name = "backend";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-sites-");

    private SiteRig(Rules rules)
    {
        Ledger = new LocalLedger(Company, rules, Clock);
        Open();
    }

    public static CompanyId Company { get; } = CompanyId.Parse("br-aaa");

    public static OcpiParty Party { get; } = OcpiParty.Parse("BR-CPO");

    public static CancellationToken Stop => TestContext.Current.CancellationToken;

    public FakeTimeProvider Clock { get; } = new(new(2027, 3, 1, 12, 0, 0, TimeSpan.Zero));

    public LocalLedger Ledger { get; }

    public OcpiContext Context { get; private set; } = null!;

    public SitesModule Module { get; private set; } = null!;

    public OcpiPartner Partner => Context.Partners.Find(Name)!;

    /// <summary>What a pull returns.</summary>
    public List<JsonObject> Locations { get; } = [];

    public List<JsonObject> Tariffs { get; } = [];

    public bool IsDown { get; set; }

    public static async Task<SiteRig> StartAsync(Rules? rules = null)
    {
        SiteRig rig = new(rules ?? Rules.Default);
        await rig.ConnectAsync();
        rig.Tariffs.Add(rig.Tariff("T1", 2));
        return rig;
    }

    public static EvseId Id(string name) => new(Company, name);

    public static JsonObject Json(string text) => JsonNode.Parse(text)!.AsObject();

    public static JsonObject Connector(string id, params string[] tariffs) => new()
    {
        ["id"] = id,
        ["standard"] = "IEC_62196_T2_COMBO",
        ["format"] = "CABLE",
        ["power_type"] = "DC",
        ["max_voltage"] = 500,
        ["max_amperage"] = 100,
        ["tariff_ids"] = new JsonArray([.. tariffs.Select(each => (JsonNode)each)]),
    };

    /// <summary>Returns the time so many minutes from now.</summary>
    public string Time(double minutes = 0) => OcpiJson.Time(Clock.GetUtcNow().AddMinutes(minutes));

    public JsonObject Tariff(string id, int price) => Json($$"""
        { "id": "{{id}}", "currency": "BRL", "last_updated": "{{Time()}}", "elements": [
            { "price_components": [{ "type": "ENERGY", "price": {{price}}, "step_size": 1 }] }] }
        """);

    public JsonObject Evse(string uid) => new()
    {
        ["uid"] = uid,
        ["status"] = "AVAILABLE",
        ["connectors"] = new JsonArray(Connector("1", "T1")),
        ["last_updated"] = Time(),
    };

    public JsonObject Location(string id, params string[] uids)
    {
        JsonObject location = Json($$"""
            { "id": "{{id}}", "publish": true, "address": "BR-101", "city": "Salvador",
              "country": "BRA", "time_zone": "America/Bahia", "last_updated": "{{Time()}}",
              "coordinates": { "latitude": "-12.970000", "longitude": "-38.500000" } }
            """);
        location["evses"] = new JsonArray([.. uids.Select(Evse)]);
        return location;
    }

    /// <summary>Adds a location to the backend, and pulls everything.</summary>
    public Task AddAsync(JsonObject location)
    {
        Locations.Add(location);
        return PullAsync();
    }

    public async Task PullAsync()
    {
        Assert.Null(await Context.Pulls.PullAsync(Partner, null, isFull: true, Stop));
        await PassAsync(TimeSpan.Zero);
    }

    /// <summary>Lets time pass, and then publishes what is due.</summary>
    public Task<bool> PassAsync(TimeSpan time)
    {
        Clock.Advance(time);
        return Module.Publisher.PublishAsync(Stop);
    }

    /// <summary>Sends a request to a path such as locations/L1/E1, and then publishes.</summary>
    public async Task<OcpiReply> SendAsync(HttpMethod method, string path, JsonObject? body = null)
    {
        string[] parts = path.Split('/');
        string[] segments = [Party.CountryCode, Party.PartyId, .. parts[1..]];
        (OcpiRoute route, OcpiHandler handler) = Context.Routes
            .Match(Partner.Connection, parts[0], OcpiSide.Receiver, segments)
            .Single(each => each.Route.Method == method);
        OcpiReply reply = await handler(
            new(Partner, Party) { Body = body, Path = OcpiRoutes.ValuesOf(route, segments) }, Stop);
        await (reply.Afterwards?.Invoke(Stop) ?? Task.CompletedTask);
        await PassAsync(TimeSpan.Zero);
        return reply;
    }

    public Task<OcpiReply> SetStatusAsync(string evse, string status, double minutes = 0) =>
        SendAsync(
            HttpMethod.Patch, $"locations/{evse}",
            new JsonObject { ["status"] = status, ["last_updated"] = Time(minutes) });

    public async Task SetAsync(OcpiSetting setting, string value)
    {
        await Context.Partners.UpdateAsync(
            Partner, each => each with { Settings = each.Settings.SetItem(setting.Name, value) });
        Context.Partners.Announce(Partner, PartnerChange.Configured);
        await PassAsync(TimeSpan.Zero);
    }

    /// <summary>Returns an EVSE of the ledger; null if it is withdrawn or unknown.</summary>
    public Evse? Published(string name) =>
        Ledger.State.Evses.GetValueOrDefault(Id(name)) is { IsWithdrawn: false } evse ? evse : null;

    /// <summary>Returns the price of one kWh at an EVSE, in whole reais.</summary>
    public long PriceAt(string name) => Ledger.State
        .OcpiTariffs[Ledger.State.TariffHashes[Published(name)!.Published.Tariff]]
        .Elements[0].Components[0].PriceMicros / 1_000_000;

    public List<OcpiProblem> Problems(string? kind = null) => Context.Problems.List(Name, kind);

    /// <summary>Restarts the module, with or without its database.</summary>
    public async Task RestartAsync(bool losesData = false)
    {
        Close();
        Array.ForEach(losesData ? _folder.GetFiles() : [], each => each.Delete());
        Open();
        await (losesData ? ConnectAsync() : Task.CompletedTask);
        Module.Evses.SetReachable(Name, true);
    }

    public void Dispose()
    {
        Close();
        Ledger.Dispose();
        _folder.Delete(recursive: true);
    }

    private async Task ConnectAsync()
    {
        const string Url = "https://backend.test/";
        await Context.Partners.AddAsync(new OcpiConnection(Name, OcpiParty.Parse("BR-TMD"), [Party])
        {
            State = ConnectionState.Registered,
            VersionsUrl = Url + "versions",
            Tokens = new ConnectionTokens { Outgoing = "token" },
            Roles = [new BackendRole(Party, OcpiRole.Cpo)],
            Endpoints =
            [
                new BackendEndpoint(ModuleIds.Locations, OcpiSide.Sender, Url + "locations"),
                new BackendEndpoint(ModuleIds.Tariffs, OcpiSide.Sender, Url + "tariffs"),
            ],
        });
        Module.Evses.SetReachable(Name, true);
    }

    private void Open()
    {
        Context = TestContexts.Create(
            OcpiDatabase.Open(_folder.FullName, OcpiModules.Tables), Ledger.Desk,
            new Backend(this));
        Module = new SitesModule(Context, _ => { });
    }

    private void Close()
    {
        Module.Dispose();
        Context.Dispose();
    }

    private sealed class Backend(SiteRig rig) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            IEnumerable<JsonObject> objects = request.RequestUri!.AbsolutePath.Split('/') switch
            {
                [_, "locations"] => rig.Locations,
                [_, "locations", var id] => rig.Locations.Where(each => each.IdOf("id") == id),
                [_, "tariffs"] => rig.Tariffs,
                _ => [],
            };
            JsonArray data = [.. objects.Select(each => each.DeepClone())];
            return Task.FromResult(
                new HttpResponseMessage(
                    rig.IsDown ? HttpStatusCode.ServiceUnavailable : HttpStatusCode.OK)
                {
                    Content = new StringContent(
                        $$"""{ "status_code": 1000, "data": {{data.ToJsonString()}} }"""),
                    Headers = { { "X-Total-Count", $"{data.Count}" } },
                });
        }
    }
}

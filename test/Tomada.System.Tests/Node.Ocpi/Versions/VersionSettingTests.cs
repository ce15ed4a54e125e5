using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;

namespace Tomada.Node.Ocpi.Tests.Versions;

public class VersionSettingTests
{
    [Fact]
    public async Task A_CPO_with_211_needs_its_tax_and_a_changed_tax_reaches_the_ledger()
    {
        await using OcpiWorld world = await OcpiWorld.StartAsync(
            configure: config => config with { PublicOcpiFeed = true });
        SimulatedBackend cpo = await world.StartBackendAsync(
            new() { Party = "BR-AAA", Roles = BackendRoles.Cpo, Version = "2.1.1", Locations = 0 });
        JsonObject location = cpo.Cpo.CreateLocation(1);
        location["id"] = new string('L', 39);
        location["evses"]![0]!["uid"] = new string('E', 39);
        await cpo.Cpo.PutLocationAsync(location);

        Exception refused = await Assert.ThrowsAnyAsync<UserException>(
            () => OcpiWorld.ConnectAsync(world.A, cpo, x => x with { Version = "2.1.1" }));
        Assert.Contains("--role cpo --vat PERCENT", refused.Message, StringComparison.Ordinal);
        await OcpiWorld.ConnectAsync(world.A, cpo, x => x with { Settings = [new("vat", "none")] });
        await Eventually.UntilAsync(() => world.A.State.Evses.Count == 2);
        await SetAsync(world.A, "vat", "17");

        await WaitForPublicTariffAsync(
            world.A, each => each["elements"]![0]!["price_components"]![0].Number("vat") == 17);
        OcpiReply invalid = await cpo.SendAsync(
            HttpMethod.Post, "cdrs", "",
            new JsonObject { ["id"] = "C1", ["stop_date_time"] = "2027-01-05T11:00:00Z" });
        Assert.Equal((2001, "location is missing"), (invalid.StatusCode, invalid.Message));
        Assert.Contains(
            world.A.Context.Problems.List(),
            each => each.Text.Contains(": location is missing", StringComparison.Ordinal));
        await Assert.ThrowsAnyAsync<UserException>(() => SetAsync(world.A, "vat", "unknown"));
        Assert.Empty(cpo.Violations);
    }

    [Fact]
    public async Task A_hub_lists_its_members_and_reports_those_that_it_cannot_reach()
    {
        await using OcpiWorld world = await OcpiWorld.StartAsync(
            configure: config => config with { PublicOcpiFeed = true });
        SimulatedBackend backend =
            await world.StartBackendAsync(new() { Party = "BR-AAA", Version = "2.3.0" });
        JsonObject tariff = backend.Cpo.Tariffs.Find("STANDARD")!;
        tariff["max_price"] = new JsonObject { ["excl_vat"] = 100, ["incl_vat"] = 110 };
        await backend.Cpo.PutTariffAsync(tariff);
        await OcpiWorld.ConnectAsync(world.A, backend, x => x with { Hub = true });
        SimulatedBackend older = await world.StartBackendAsync(new() { Party = "BR-OLD" });
        await OcpiWorld.ConnectAsync(world.B, older, x => x with { Hub = true });

        // The company's own objects have the hub's party if the backend has the company's.
        Assert.Equal(["BR-BBB", "BR-TOM"], backend.PartnerParties.Order());
        Assert.Equal(["BR-TOM"], older.PartnerParties);
        await older.WaitAsync(() => older.HubClients.Count == 4);
        Assert.Equal(4, await older.PullAsync("hubclientinfo", "limit=3"));
        await older.Emsp.WaitForEvseAsync((location, _) => location.Text("party_id") == "AAA");
        Assert.NotEmpty((await ListAsync(older, "BR-AAA")).Data!.AsArray());
        Assert.Empty((await ListAsync(older, "BR-BBB")).Data!.AsArray());
        Assert.Equal(4001, (await ListAsync(older, "BR-ZZZ")).StatusCode);

        await older.Emsp.Tariffs.WaitForAsync(each => each["max_price"].Number("incl_vat") == 110);
        await WaitForPublicTariffAsync(world.A, each => each["max_price"] is var limit
            && (limit.Number("before_taxes"), limit.Number("after_taxes")) == (100, 110));

        await SetAsync(world.A, "leave-out", "br-bbb");
        await backend.HubClients.WaitForAsync(each => each.Text("status") == "SUSPENDED");
        await Eventually.UntilAsync(() => backend.PartnerParties is ["BR-TOM"]);

        (await backend.Emsp.PutCardAsync("04AB12CD", "NEVER")).EnsureSuccess();
        await older.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == "04AB12CD");
        await Eventually.UntilAsync(() => world.B.State.Evses.Values.Count(
            each => each.IsInService(world.B.Ledger.Now())) == 8);
        await world.A.StopAsync();
        await Eventually.UntilAsync(() => !world.B.Peers.Reachable.Contains(world.A.Company));
        SimulatedCommand start = await older.Emsp.StartSessionAsync(
            older.Emsp.CardUid(1), older.Emsp.Locations.All()[0].Text("id")!);
        OcpiReply tap = await older.SendAsync(
            HttpMethod.Post, "tokens", "04AB12CD/authorize",
            new JsonObject { ["location_id"] = "LOC1" });
        Assert.Equal((4003, 4003), (start.Reply.StatusCode, tap.StatusCode));
        Assert.Empty(backend.Violations.Concat(older.Violations));
    }

    private static async Task WaitForPublicTariffAsync(
        WorldNode node, Func<JsonObject, bool> matches)
    {
        using HttpClient http = new();
        Uri url = new($"http://{node.Endpoints.Http}/ocpi/2.3.0/tariffs");

        // The feed may reject a request because of its rate limit.
        await Eventually.UntilAsync(async () =>
        {
            using HttpResponseMessage response = await http.GetAsync(url, OcpiWorld.Stop);
            return response.IsSuccessStatusCode
                && JsonNode.Parse(await response.Content.ReadAsStringAsync(OcpiWorld.Stop))
                    .Items("data").Any(matches);
        });
    }

    private static Task<OcpiReply> ListAsync(SimulatedBackend backend, string party) =>
        backend.SendAsync(HttpMethod.Get, "locations", "", to: party);

    private static async Task SetAsync(WorldNode node, string name, string value) =>
        await node.Control.SetOcpiAsync(
            OcpiWorld.Connection, new SetOcpiRequest(Settings: [new(name, value)]), OcpiWorld.Stop);
}

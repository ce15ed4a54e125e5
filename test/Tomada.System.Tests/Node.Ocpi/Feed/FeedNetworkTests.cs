using System.Net;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Feed;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Feed;

public sealed class FeedNetworkTests
{
    [Fact]
    public async Task Locations_statuses_and_tariffs_reach_another_members_backend()
    {
        await using OcpiWorld world = await OcpiWorld.StartAsync(2, config =>
            config.Company == FeedWorld.Baoba ? config with { PublicOcpiFeed = true } : config);
        LocationId native = new(world.B.Company, "posto");
        TariffId tariff = new(world.B.Company, "day");
        await world.B.SubmitAsync(new PutTariff(tariff, FeedWorld.TariffOf(1_990_000)));
        await world.B.SubmitAsync(new PutLocation(
            native, "Posto", "BR-101", "Salvador", -12_970_000, -38_500_000, "America/Bahia"));
        await world.B.SubmitAsync(new PutEvse(
            new(world.B.Company, "e1"), native, new PublicKey(Digest.Of([9])),
            [new Connector(1, ConnectorStandard.Chademo, PowerType.Dc, 50_000)], tariff));

        SimulatedBackend emsp = await world.ConnectAsync(world.A, BackendRoles.Emsp);
        await emsp.Emsp.Locations.WaitForAsync(each => each.Text("id") == OutgoingIds.Of(native));
        await emsp.Emsp.Tariffs.WaitForAsync(each => each.Text("id") == OutgoingIds.Of(tariff));

        SimulatedBackend cpo = await world.ConnectAsync(world.B, BackendRoles.Both);
        await emsp.Emsp.WaitForEvseAsync((_, evse) => evse.Text("status") == "AVAILABLE");
        JsonObject original = cpo.Cpo.Locations.Find("LOC1")!;
        string? printed = original.Items("evses").First().Text("evse_id");
        await cpo.Cpo.SetStatusAsync("LOC1", "LOC1-1", "BLOCKED");
        (JsonObject copy, _) = await emsp.Emsp.WaitForEvseAsync(
            (_, evse) => evse.Text("evse_id") == printed && evse.Text("status") == "BLOCKED");
        Assert.Equal(original.Text("postal_code"), copy.Text("postal_code"));
        await emsp.WaitAsync(() => emsp.Emsp.Locations.Count == 3);

        // Its own company's backend gets only the native location and tariff.
        await Eventually.UntilAsync(() => world.B.Context.Database.Read(
            db => world.B.State.Locations.Keys.All(
                each => FeedRows.FindLocation(db, OutgoingIds.Of(each)) is not null)));
        Assert.Equal((1, 1), (await cpo.PullAsync("locations"), await cpo.PullAsync("tariffs")));
        Assert.Equal(emsp.Emsp.Locations.Count, await emsp.PullAsync("locations", "limit=1"));
        Assert.Equal(emsp.Emsp.Tariffs.Count, await emsp.PullAsync("tariffs"));
        Assert.Empty(emsp.Violations);

        using HttpClient http = new();
        JsonNode page = JsonNode.Parse(await http.GetStringAsync(
            new Uri($"http://{world.B.Endpoints.Http}/ocpi/2.3.0/locations"), OcpiWorld.Stop))!;
        Assert.Equal(emsp.Emsp.Locations.Count, page["data"]!.AsArray().Count);
        using HttpResponseMessage off = await http.GetAsync(
            new Uri($"http://{world.A.Endpoints.Http}/ocpi/2.3.0/locations"), OcpiWorld.Stop);
        Assert.Equal(HttpStatusCode.NotFound, off.StatusCode);
    }
}

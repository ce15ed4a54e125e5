using Tomada.Api.Control;
using Tomada.OcpiSimulator;

namespace Tomada.Node.Ocpi.Tests.Cpo;

public sealed class ReadinessTests
{
    [Fact]
    public async Task A_dry_run_prices_by_the_connector_and_fails_if_drivers_could_not_charge()
    {
        await using OcpiWorld world = await OcpiWorld.StartAsync();
        SimulatedBackend backend =
            await world.ConnectAsync(world.A, BackendRoles.Cpo, ("publish", "false"));
        await world.A.Control.AddCardAsync(new(ChargingWorld.Card), OcpiWorld.Stop);
        await backend.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == ChargingWorld.Card);
        SimulatedSession session = await backend.Cpo.StartOfflineAsync(
            ChargingWorld.Card, "LOC1", "LOC1-1", TimeProvider.System.GetUtcNow().AddHours(-3));
        await session.ChargeAsync(5, TimeSpan.FromHours(1));
        JsonObject cdr = await session.StopAsync(sendCdr: false);
        cdr.Remove("tariffs");
        foreach (JsonNode? period in cdr["charging_periods"]!.AsArray())
        {
            period!.AsObject().Remove("tariff_id");
        }

        await backend.Cpo.SendCdrAsync(cdr);
        Assert.Contains(
            await CheckAsync(), each => each is { Subject: "cdrs", Result: "OK" });

        JsonObject tariff = backend.Cpo.Tariffs.Find("STANDARD")!.DeepClone().AsObject();
        tariff["type"] = "AD_HOC_PAYMENT";
        await backend.Cpo.PutTariffAsync(tariff);
        Assert.Contains(
            await CheckAsync(), each => each is { Subject: "locations", Result: "FAILED" });

        // The public port responds, but is not the listener.
        await world.A.Control.ListenOcpiAsync(
            new(PublicUrl: $"http://{world.A.Endpoints.Http}/ocpi"), OcpiWorld.Stop);
        Assert.Contains(
            await CheckAsync(), each => each is { Subject: "public URL", Result: "FAILED" });

        async Task<OcpiFindingAnswer[]> CheckAsync() =>
            (await world.A.Control.CheckOcpiAsync(OcpiWorld.Connection, 1, OcpiWorld.Stop))
            .Findings;
    }
}

using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

public class BackendPayerTests
{
    [Fact]
    public async Task Only_the_right_card_pays_and_only_where_the_tariff_can_be_priced()
    {
        await using ChargingWorld world = await ChargingWorld.StartAsync();

        await TapToStopAsync(world);
        await NameAnotherCardAsync(world);
        await PullCreditOfUnknownCardAsync(world);
        await UseUnpricedConnectorAsync(world);
        await KeepUnsentRemovalAsync(world);
        await LoseTariffAsync(world);
    }

    [Fact]
    public async Task Card_IDs_are_pruned_after_the_last_connection_is_removed()
    {
        await using ChargingWorld world = await ChargingWorld.StartAsync();
        await world.ChargeOfflineAsync(3);
        await world.WaitForAsync(3_000);
        await world.A.Control.RemoveOcpiAsync(OcpiWorld.Connection, true, OcpiWorld.Stop);
        await Eventually.UntilAsync(() => world.A.Context.Partners.All.IsEmpty);
        Assert.True(world.A.Context.Database.Read(ChargingModule.HasCardIds));

        await world.A.Context.Database.WriteAsync(db =>
            db.Execute("UPDATE cpo_charges SET changed_at = 0")
            + db.Execute("UPDATE cpo_objects SET changed_at = 0"));
        await world.A.RestartAsync();

        await Eventually.UntilAsync(
            () => !world.A.Context.Database.Read(ChargingModule.HasCardIds));
    }

    /// <summary>The voucher of the tap begins too late to pay for the offline session.</summary>
    private static async Task TapToStopAsync(ChargingWorld world)
    {
        world.Backend.Quirks = Quirks.CdrWithoutSession;
        SimulatedSession session = await world.Cpo.StartOfflineAsync(
            ChargingWorld.Card, "LOC2", "LOC2-1", TimeProvider.System.GetUtcNow().AddHours(-1));
        OcpiReply tap = await world.Backend.SendAsync(
            HttpMethod.Post, "tokens", $"{ChargingWorld.Card}/authorize",
            new JsonObject { ["location_id"] = "LOC2" });
        Assert.Equal("ALLOWED", tap.Data.Text("allowed"));

        await session.ChargeAsync(30, TimeSpan.FromHours(1));
        await session.StopAsync();

        CpoSession billed = await world.WaitForAsync(30_000);
        Assert.Equal(billed.Report.StartedAt, billed.Start);
        world.Backend.Quirks = Quirks.None;
    }

    private static async Task NameAnotherCardAsync(ChargingWorld world)
    {
        const string Other = "0A11CE02";
        await world.B.Control.AddCardAsync(new(Other), OcpiWorld.Stop);
        JsonObject token = await world.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == Other);
        JsonObject cdr = await world.ChargeOfflineAsync(4, sendCdr: false);
        cdr["cdr_token"]!["uid"] = Other;
        cdr["cdr_token"]!["contract_id"] = token.Text("contract_id");

        (await world.Cpo.SendCdrAsync(cdr)).EnsureSuccess();

        Assert.Contains(
            "another card", (await world.WaitForAsync(4_000, CpoState.Held)).Review,
            StringComparison.Ordinal);
    }

    private static async Task PullCreditOfUnknownCardAsync(ChargingWorld world)
    {
        JsonObject cdr = await world.ChargeOfflineAsync(5);
        await world.WaitForAsync(5_000);
        JsonNode token = cdr["cdr_token"]!;
        (token["uid"], token["contract_id"], token["party_id"]) = ("0A0B", "REMOVED", "AAA");
        world.Backend.Quirks = Quirks.NoPush;
        await world.Cpo.CreditAsync(cdr);

        Assert.Null(await world.A.Context.Pulls.PullAsync(
            world.A.Partner(), "cdrs", isFull: true, OcpiWorld.Stop));

        await world.WaitForAsync(5_000, CpoState.WrittenOff);
        world.Backend.Quirks = Quirks.None;
    }

    private static async Task UseUnpricedConnectorAsync(ChargingWorld world)
    {
        JsonObject tariff = world.Cpo.Tariffs.Find("STANDARD")!.DeepClone().AsObject();
        tariff["id"] = "BY-CURRENT";
        tariff["elements"]![0]!["restrictions"] = new JsonObject { ["min_current"] = 16 };
        (await world.Cpo.PutTariffAsync(tariff)).EnsureSuccess();
        JsonObject location = world.Cpo.Locations.Find("LOC1")!.DeepClone().AsObject();
        JsonArray connectors = location["evses"]![0]!["connectors"]!.AsArray();
        JsonNode second = connectors[0]!.DeepClone();
        (second["id"], second["tariff_ids"]) = ("2", new JsonArray("BY-CURRENT"));
        connectors.Add(second);
        (await world.Cpo.PutLocationAsync(location)).EnsureSuccess();

        JsonObject cdr = await world.ChargeOfflineAsync(6, sendCdr: false);
        cdr["cdr_location"]!["connector_id"] = "2";
        (await world.Cpo.SendCdrAsync(cdr)).EnsureSuccess();

        Assert.StartsWith(
            "connector 2 had no tariff", (await world.WaitForAsync(6_000, CpoState.Held)).Review,
            StringComparison.Ordinal);
        await world.ChargeOfflineAsync(7);
        await world.WaitForAsync(7_000);
        Assert.DoesNotContain(world.Cdrs, each => each.EnergyWh == 6_000);
    }

    /// <summary>Two removed cards are due for erasure, and the backend has yet to get one.
    /// </summary>
    private static async Task KeepUnsentRemovalAsync(ChargingWorld world)
    {
        await world.A.Context.Database.WriteAsync(db =>
        {
            db.Execute(
                """
                INSERT INTO cpo_tokens
                SELECT 900 + column1, column2, home, column2, type, whitelist, 1, 1, 0, 0, 0
                FROM cpo_tokens, (VALUES (1, 'UNSENT'), (2, 'SENT')) WHERE id = ?1
                """,
                ChargingWorld.Card);
            db.Execute(
                "INSERT INTO outbox VALUES (?1, ?2, '901', 0, 0, ?3, 0, 0)",
                OcpiWorld.Connection, TokenCopy.Kind, world.A.Context.Clock.GetUtcNow().AddDays(1)
                    .ToUnixTimeMilliseconds());
        });

        await world.B.Control.AddCardAsync(new("0A11CE03"), OcpiWorld.Stop);

        await Eventually.UntilAsync(() => Count("SENT") == 0);
        Assert.Equal(1, Count("UNSENT"));

        long Count(string id) => world.A.Context.Database.Read(db => db.Select(
            "SELECT 1 FROM cpo_tokens WHERE id = ?1", _ => true, id).Count);
    }

    private static async Task LoseTariffAsync(ChargingWorld world)
    {
        (await world.Cpo.DeleteTariffAsync("STANDARD")).EnsureSuccess();
        await Eventually.UntilAsync(
            () => !world.A.State.Evses[ChargingWorld.Evse].IsInService(world.A.Ledger.Now()));

        TapResult tap = await world.Cpo.TapAsync(ChargingWorld.Card, "LOC1", "LOC1-1");
        Assert.Equal("NOT_ALLOWED", tap.Allowed);
        StartCommand start = new(ChargingWorld.Evse, Authorization: Digest.Zero);
        ChargingModule module = world.A.Bridge.Module<ChargingModule>();
        Assert.Equal(
            ReplyCode.Unavailable, (await module.Stations.StartAsync(start, OcpiWorld.Stop)).Code);

        SimulatedSession unasked = await world.StartOfflineAsync();
        await world.Backend.WaitAsync(() => unasked.IsStopped);
    }
}

using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Roaming.Cpo;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Ocpi.Tests.Cpo;

public class BackendPayerTests
{
    [Fact]
    public async Task Only_the_right_card_pays_and_only_where_the_tariff_can_be_priced()
    {
        await using ChargingWorld world = await ChargingWorld.StartAsync();

        await TapToStopAsync(world);
        await NameAnotherCardAsync(world);
        await PullCreditOfUnknownCardAsync(world);
        await LoseTariffAsync(world);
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
            "another card", Assert.Single(world.Problems(ChargeIntake.WaitingProblem)).Text,
            StringComparison.Ordinal);
        Assert.True((await world.WaitForAsync(4_000, CpoState.Reporting)).AwaitsCdr);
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

    private static async Task LoseTariffAsync(ChargingWorld world)
    {
        (await world.Cpo.DeleteTariffAsync("STANDARD")).EnsureSuccess();
        await OcpiWorld.UntilAsync(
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

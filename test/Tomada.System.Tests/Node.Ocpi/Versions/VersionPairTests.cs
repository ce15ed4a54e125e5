using Tomada.Api.Control;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Versions;

/// <summary>A CPO backend of br-aaa and an eMSP backend of br-bbb, each in its own version.
/// </summary>
public class VersionPairTests
{
    private const string V211 = "2.1.1";
    private const string V221 = "2.2.1";
    private const string V230 = "2.3.0";

    private static readonly bool[] s_hubModes = [false, true];

    public static TheoryData<string, string, bool> Pairs =>
        !CheckLevel.IsLong
            ? new() { { V211, V230, false }, { V221, V211, false }, { V230, V221, true } }
            : new(
                from cpo in new[] { V211, V221, V230 }
                from emsp in new[] { V211, V221, V230 }
                from isHub in s_hubModes
                where !isHub || (cpo != V211 && emsp != V211)
                select (cpo, emsp, isHub));

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task Backends_roam_across_versions(
        string cpoVersion, string emspVersion, bool isHub)
    {
        await using OcpiWorld world = await OcpiWorld.StartAsync();
        SimulatedBackend cpo = await world.StartBackendAsync(
            new() { Party = "BR-AAA", Roles = BackendRoles.Cpo, Version = cpoVersion });
        SimulatedBackend emsp = await world.StartBackendAsync(
            new() { Party = "BR-BBB", Roles = BackendRoles.Emsp, Version = emspVersion });

        // A kWh costs 2.00 and 10% tax. In 2.1.1, only the operator's setting has the tax.
        JsonObject tariff = cpo.Cpo.Tariffs.Find("STANDARD")!;
        tariff["elements"]![0]!["price_components"]![0]!["vat"] = 10;
        await cpo.Cpo.PutTariffAsync(tariff);
        OcpiSettingValue[] settings =
            [new("keeps", "locked"), new("vat", cpoVersion == V211 ? "10" : "50")];
        await Task.WhenAll(
            OcpiWorld.ConnectAsync(world.A, cpo, x => x with { Hub = isHub, Settings = settings }),
            OcpiWorld.ConnectAsync(world.B, emsp, x => x with { Hub = isHub }));
        await Cpo.ChargingWorld.WaitForEvsesAsync(world);

        await CheckFeedAsync(cpo, emsp, isHub);
        await ChargeByCardAsync(world, cpo, emsp);
        await ChargeByAppAsync(cpo, emsp);
        await ReserveAsync(world, cpo, emsp);

        Assert.Equal(3, await emsp.PullAsync("cdrs"));
        Assert.Equal(3, await emsp.PullAsync("sessions", "date_from=2020-01-01T00:00:00Z"));
        Assert.Equal(2, await emsp.PullAsync("locations"));
        Assert.Equal(emsp.Emsp.Tokens.Count, await cpo.PullAsync("tokens"));
        Assert.Null(await world.A.Context.Pulls.PullAsync(
            world.A.Partner(), null, isFull: true, OcpiWorld.Stop));
        Assert.Equal((3, 3), (world.A.State.Cdrs.Count, emsp.Emsp.Cdrs.Count));
        Assert.Empty(world.Nodes.SelectMany(each => each.Context.Problems.List()));
        Assert.Empty(cpo.Violations.Concat(emsp.Violations));
    }

    private static async Task CheckFeedAsync(
        SimulatedBackend cpo, SimulatedBackend emsp, bool isHub)
    {
        (await cpo.Cpo.SetStatusAsync("LOC2", "LOC2-2", "BLOCKED")).EnsureSuccess();

        // The postal code shows that the location's details have arrived.
        (JsonObject location, JsonObject evse) = await emsp.Emsp.WaitForEvseAsync((at, each) =>
            each.Text("status") == "BLOCKED" && at.Text("postal_code") == "13010-000");
        JsonObject connector = evse.Items("connectors").Single();
        JsonObject tariff = await emsp.Emsp.Tariffs.WaitForAsync(each => each.Text("id")
            == (connector.Text("tariff_id") ?? (string?)connector["tariff_ids"]![0]));
        JsonNode component = tariff["elements"]![0]!["price_components"]![0]!;

        string version = emsp.Options.Version;
        Assert.Equal(
            (500, 300),
            (connector.Number("voltage") ?? connector.Number("max_voltage"),
                connector.Number("amperage") ?? connector.Number("max_amperage")));
        Assert.Equal(2.00m, component.Number("price"));
        Assert.Equal(version == V211 ? null : 10, component.Number("vat"));
        Assert.Equal(version == V230 ? "NO" : null, tariff.Text("tax_included"));
        Assert.Equal(isHub, location.Text("party_id") == "AAA");
    }

    private static async Task ChargeByCardAsync(
        OcpiWorld world, SimulatedBackend cpo, SimulatedBackend emsp)
    {
        string card = emsp.Emsp.CardUid(1);
        await cpo.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == card);
        TapResult tap = await cpo.Cpo.TapAsync(
            card, startedAt: TimeProvider.System.GetUtcNow().AddSeconds(-20));
        Assert.Equal("ALLOWED", tap.Allowed);
        await tap.Session!.ChargeAsync(0.55m, TimeSpan.FromSeconds(15));
        JsonObject sent = await tap.Session.StopAsync();

        JsonObject received = await WaitForCdrAsync(emsp, 0.55m, 1);
        Assert.Equal(1.21m, sent.TotalCost());
        Assert.Equal(new Money(121, Currency.Brl), world.B.State.Cdrs.Values.Single().Total);
        Assert.Equal(
            emsp.Options.Version == V211 ? "Total with taxes: 1.21 BRL." : null,
            received.Text("remark"));
    }

    private static async Task ChargeByAppAsync(SimulatedBackend cpo, SimulatedBackend emsp)
    {
        SimulatedSession session = await StartAsync(cpo, emsp, 2, "loc1-2");
        await session.ChargeAsync(0.4m);
        JsonObject seen = await emsp.Emsp.Sessions.WaitForAsync(
            each => each.Text("status") == "ACTIVE" && ContractOf(each) == ContractOf(emsp, 2));

        SimulatedCommand stop = await emsp.Emsp.StopSessionAsync(seen.Text("id")!);
        Assert.Equal("ACCEPTED", await stop.ResultAsync());
        await WaitForCdrAsync(emsp, 0.4m, 2);
    }

    private static async Task ReserveAsync(
        OcpiWorld world, SimulatedBackend cpo, SimulatedBackend emsp)
    {
        SimulatedCommand reserve = await emsp.Emsp.ReserveNowAsync(
            emsp.Emsp.CardUid(3), "BRAAA-loc2", "BRAAA-loc2-1",
            TimeProvider.System.GetUtcNow().AddMinutes(20));
        Assert.Equal("ACCEPTED", await reserve.ResultAsync());
        await cpo.Cpo.Reservations.WaitForAsync(each => each.Text("evse_uid") == "LOC2-1");

        SimulatedSession session = await StartAsync(cpo, emsp, 3, "loc2-1");
        await session.ChargeAsync(0.3m);
        await session.StopAsync();

        await WaitForCdrAsync(emsp, 0.3m, 3);
        Assert.Single(world.B.State.Cdrs.Values, each => each.Voucher is null);
    }

    private static async Task<SimulatedSession> StartAsync(
        SimulatedBackend cpo, SimulatedBackend emsp, int card, string evse)
    {
        await emsp.Emsp.WaitForEvseAsync((_, each) => each.Text("uid") == $"BRAAA-{evse}");
        SimulatedCommand start = await emsp.Emsp.StartSessionAsync(
            emsp.Emsp.CardUid(card), $"BRAAA-{evse[..4]}", $"BRAAA-{evse}");
        Assert.Equal("ACCEPTED", await start.ResultAsync());
        return await cpo.Cpo.WaitForSessionAsync(each => !each.IsStopped);
    }

    private static async Task<JsonObject> WaitForCdrAsync(
        SimulatedBackend emsp, decimal kwh, int card)
    {
        JsonObject cdr = await emsp.Emsp.Cdrs.WaitForAsync(x => x.Number("total_energy") == kwh);
        Assert.Equal(kwh * (emsp.Options.Version == V211 ? 2.00m : 2.20m), cdr.TotalCost());
        Assert.Equal(ContractOf(emsp, card), ContractOf(cdr));
        return cdr;
    }

    private static string? ContractOf(JsonObject charge) =>
        charge.Text("auth_id") ?? charge["cdr_token"].Text("contract_id");

    private static string? ContractOf(SimulatedBackend emsp, int card) =>
        emsp.Emsp.Tokens.Find(emsp.Emsp.CardUid(card)).Text("contract_id");
}

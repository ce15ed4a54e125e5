using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.SignedValues;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

public class TokenAndMeterTests
{
    [Fact]
    public async Task A_token_becomes_invalid_when_its_type_changes_or_its_eMSP_is_left_out()
    {
        await using ChargingWorld world = await ChargingWorld.StartAsync();

        await world.B.Control.AddCardAsync(
            new AddCardRequest(ChargingWorld.Card, "other", Replace: true), OcpiWorld.Stop);
        await WaitForAsync("OTHER", isValid: true);
        Assert.Contains(
            world.Backend.Requests, x => x.Module == "tokens" && Is(x.Body, "RFID", false));

        await LeaveOutAsync("br-bbb");
        DateTimeOffset? removedAt = (await WaitForAsync("OTHER", false)).Time("last_updated");
        await Eventually.UntilAsync(() => world.A.Context.Outbox.Count(OcpiWorld.Connection) == 0);

        await LeaveOutAsync("none");
        Assert.True((await WaitForAsync("OTHER", true)).Time("last_updated") > removedAt);
        Assert.Empty(world.Backend.Violations);

        Task<JsonObject> WaitForAsync(string type, bool isValid) =>
            world.Cpo.Tokens.WaitForAsync(each => Is(each, type, isValid));

        Task LeaveOutAsync(string members) => world.A.Control.SetOcpiAsync(
            OcpiWorld.Connection, new SetOcpiRequest(Settings: [new("leave-out", members)]),
            OcpiWorld.Stop);

        static bool Is(JsonNode? token, string type, bool isValid) =>
            token.Text("type") == type && (bool?)token!["valid"] == isValid;
    }

    [Fact]
    public async Task An_Autocharge_token_keeps_its_colon_and_a_rejection_has_a_reference()
    {
        const string Uid = "VID:0A1B2C3D4E5F";
        await using ChargingWorld world = await ChargingWorld.StartAsync();
        await world.B.Control.AddCardAsync(new AddCardRequest(Uid), OcpiWorld.Stop);
        await world.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == Uid);
        SimulatedSession session = await world.StartOfflineAsync(Uid);
        await session.ChargeAsync(5, TimeSpan.FromHours(1));
        await session.StopAsync();
        await world.WaitForAsync(5_000);

        world.B.Services.GetRequiredService<CardService>().Own.Block(CardFilter.All);
        await Eventually.UntilAsync(() => world.Backend.Requests.Any(
            each => each.Module == "tokens" && $"{each.Method}" == "PATCH"));
        string[] path = ["0A1B2C3D4E5F", "authorize"];
        OcpiPartner partner = world.A.Partner();
        (OcpiRoute route, OcpiHandler handler) = world.A.Context.Routes
            .Match(partner.Connection, ModuleIds.Tokens, OcpiSide.Sender, path).Single();
        JsonNode? info = (await handler(
            new(partner, OcpiParty.Of(world.A.Company)) { Path = OcpiRoutes.ValuesOf(route, path) },
            OcpiWorld.Stop)).Data;
        Assert.Equal("BLOCKED", info.Text("allowed"));
        Assert.NotNull(info!["authorization_reference"]);
    }

    [Fact]
    public async Task A_changed_byte_of_OCMF_is_held_and_then_disputed_if_staff_bill_it()
    {
        await using ChargingWorld world = await ChargingWorld.StartAsync();
        using SigningMeter meter = new();
        JsonObject location = world.Cpo.Locations.Find("LOC1")!.DeepClone().AsObject();
        location["evses"]![0]!["meter_public_key"] = meter.KeyText;
        (await world.Cpo.PutLocationAsync(location)).EnsureSuccess();
        await Eventually.UntilAsync(() => new[] { world.A, world.B }.All(
            node => node.State.Evses[ChargingWorld.Evse].Published.MeterKey == meter.Hash));
        SignedValueService emsp = world.B.Services.GetRequiredService<SignedValueService>();

        await ChargeAsync(5, text => text);
        SessionId honest = (await world.WaitForAsync(5_000)).Cdr!.Value;
        await Eventually.UntilAsync(() => emsp.Store.Find(honest) is not null);
        Assert.Equal(SignedStatus.Verified, emsp.Store.Find(honest)!.Verdict.Status);

        await ChargeAsync(9, text => text.Replace(":75000", ":79000", StringComparison.Ordinal));
        CpoSession held = await world.WaitForAsync(9_000, CpoState.Held);
        Assert.Contains("signed meter values fail", held.Review, StringComparison.Ordinal);
        Assert.Single(world.Cdrs);

        Assert.Null((await world.A.Cpo.Review.BillAsync(held.Id, null, null, null)).Why);
        SessionId changed = (await world.WaitForAsync(9_000)).Cdr!.Value;
        await Eventually.UntilAsync(() => world.B.State.Of(Tables.Disputes).ContainsKey(changed));
        Assert.Equal(0, world.B.State.Of(Tables.Disputes)[changed].Admitted.Amount);
        Assert.Equal(SignedStatus.Invalid, emsp.Store.Find(changed)!.Verdict.Status);
        Assert.False(world.B.State.Of(Tables.Disputes).ContainsKey(honest));

        async Task ChargeAsync(decimal kwh, Func<string, string> change)
        {
            SimulatedSession session = await world.StartOfflineAsync();
            session.MeterKey = meter.KeyText;
            session.SignedValues = [.. meter.Session(5_000).Select(each => change(each.Data))];
            await session.ChargeAsync(kwh, TimeSpan.FromHours(1));
            await session.StopAsync();
        }
    }
}

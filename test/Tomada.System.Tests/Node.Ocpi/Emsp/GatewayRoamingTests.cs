using System.Net;
using System.Net.NetworkInformation;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.OcpiWorld;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>An eMSP backend's drivers at another company's OCPP charging station.</summary>
public sealed class GatewayRoamingTests
{
    private const string Location = EmspNode.Location;
    private const string Uid = EmspNode.Uid;

    [Fact]
    public async Task A_card_and_an_app_start_and_stop_another_companys_charger()
    {
        IPEndPoint gateway = Ports.ReserveAddress();
        await using OcpiWorld world = await StartAsync(configure: config =>
            config with { Ocpp = config.Company == EmspNode.Operator ? new(gateway) : null });
        SimulatedBackend backend = await world.ConnectAsync(world.A, BackendRoles.Emsp);
        SimulatedEmsp emsp = backend.Emsp;
        await using OcppCharger charger = new();
        await PublishAsync(world.B);
        await Eventually.UntilAsync(() =>
            IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Contains(gateway));
        await charger.ConnectAsync(new Uri($"ws://{gateway}/ocpp/CP"));
        await emsp.WaitForEvseAsync((_, evse) => evse.Text("status") == "AVAILABLE");

        OrderResult foreign = await world.A.Emsp.UnlockAsync(new(EmspNode.Evse, 1), Stop);
        Assert.Equal(ReplyCode.Unauthorized, foreign.Code);

        // The card starts a session, and the app stops it.
        string card = emsp.CardUid(1);
        await Eventually.UntilAsync(() => world.B.Cards.Cards.Find(card) is not null);
        Assert.Equal("Accepted", await charger.AuthorizeAsync(card));
        int transaction = await charger.StartAsync(card);
        JsonObject byCard = await StopByAppAsync(emsp, charger, transaction, 137);
        Assert.Equal(
            (card, "AUTH_REQUEST", emsp.AuthorizationReferences[^1]),
            (byCard["cdr_token"].Text("uid"), byCard.Text("auth_method"),
                byCard.Text("authorization_reference")));

        // The app starts a session. The backend then fails, and the node restarts.
        await emsp.PutCardAsync("APP-7", "NEVER", type: "APP_USER");
        SimulatedCommand start = await emsp.StartSessionAsync("APP-7", Location, Uid, "1");
        string tag = (string)(await charger.TakeAsync("RemoteStartTransaction"))["idTag"]!;
        transaction = await charger.StartAsync(tag);
        Assert.Equal("ACCEPTED", await start.ResultAsync());
        await start.ResendAsync();
        await emsp.Sessions.WaitForAsync(each => each.Text("status") == "ACTIVE");
        backend.IsOnline = false;
        await charger.StopAsync(transaction, 141);
        await Eventually.UntilAsync(() => world.A.Context.Outbox.CountMoney(Connection) == 1);
        backend.IsOnline = true;
        await world.A.RestartAsync();
        JsonObject byApp =
            await emsp.Cdrs.WaitForAsync(each => each.Text("auth_method") == "COMMAND");
        Assert.Equal(start.AuthorizationReference, byApp.Text("authorization_reference"));

        SimulatedCommand unlock = await emsp.UnlockAsync(Location, Uid);
        Assert.Equal("ACCEPTED", await unlock.ResultAsync());
        await charger.TakeAsync("UnlockConnector");

        await RejectCommandsAsync(emsp, charger);
        await BlockWhileChargingAsync(emsp, charger, card);
        await backend.WaitAsync(() => emsp.Cdrs.Count == 3);
        Assert.Equal([0.27m, 0.30m, 0.31m], emsp.Cdrs.All().Select(Gross).Order());
        Assert.Equal([27, 30, 31], world.A.State.Cdrs.Values.Select(x => x.Total.Amount).Order());
        Assert.Empty(backend.Violations);
        Assert.Empty(world.A.Context.Problems.List());
    }

    private static async Task RejectCommandsAsync(SimulatedEmsp emsp, OcppCharger charger)
    {
        charger.Rejection = "UnlockFailed";
        Assert.Equal("FAILED", await (await emsp.UnlockAsync(Location, Uid)).ResultAsync());
        charger.Rejection = "Rejected";
        await emsp.WaitForEvseAsync((_, evse) => evse.Text("status") == "AVAILABLE");
        SimulatedCommand start = await emsp.StartSessionAsync("APP-7", Location, Uid, "1");
        Assert.Equal("REJECTED", await start.ResultAsync());
        await charger.TakeAsync("RemoteStartTransaction");
    }

    /// <summary>A block at the backend requests a stop, which the charger rejects.</summary>
    private static async Task BlockWhileChargingAsync(
        SimulatedEmsp emsp, OcppCharger charger, string card)
    {
        Assert.Equal("Accepted", await charger.AuthorizeAsync(card));
        int transaction = await charger.StartAsync(card);
        JsonObject session = await emsp.Sessions.WaitForAsync(each =>
            each.Text("status") == "ACTIVE" && each["cdr_token"].Text("uid") == card);
        await emsp.BlockCardAsync(card);
        await charger.TakeAsync("RemoteStopTransaction");
        SimulatedCommand stop = await emsp.StopSessionAsync(session.Text("id")!);
        Assert.Equal("REJECTED", await stop.ResultAsync());
        charger.Rejection = null;
        stop = await emsp.StopSessionAsync(session.Text("id")!);
        Assert.Equal("ACCEPTED", await stop.ResultAsync());
        await charger.StopAsync(transaction, 123);
        Assert.NotEqual("Accepted", await charger.AuthorizeAsync(card));
    }

    private static decimal Gross(JsonObject cdr) => (decimal)cdr["total_cost"]!["incl_vat"]!;

    private static async Task<JsonObject> StopByAppAsync(
        SimulatedEmsp emsp, OcppCharger charger, int transaction, int energyWh)
    {
        JsonObject session = await emsp.Sessions.WaitForAsync(x => x.Text("status") == "ACTIVE");
        SimulatedCommand stop = await emsp.StopSessionAsync(session.Text("id")!);
        Assert.Equal(
            transaction, (int)(await charger.TakeAsync("RemoteStopTransaction"))["transactionId"]!);
        await charger.StopAsync(transaction, energyWh);
        Assert.Equal("ACCEPTED", await stop.ResultAsync());
        await emsp.Sessions.WaitForAsync(each => each.Text("status") == "COMPLETED");
        return await emsp.Cdrs.WaitForAsync(each => each.Text("session_id") == session.Text("id"));
    }

    private static async Task PublishAsync(WorldNode cpo)
    {
        LocationId site = new(cpo.Company, "site");
        TariffId day = new(cpo.Company, "day");
        await cpo.SubmitAsync(new PutLocation(
            site, "Posto", "BR-101", "Salvador", -12_970_000, -38_500_000, "America/Bahia"));
        await cpo.SubmitAsync(new PutOcpiTariff(day, EmspNode.Tariff));
        await cpo.SubmitAsync(new PutEvse(
            EmspNode.Evse, site, new PublicKey(Digest.Of([9])),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)], day));
        await cpo.Control.AddChargerAsync(new("CP", [$"{EmspNode.Evse}"], NoPassword: true), Stop);
        await cpo.SubmitAsync(new SetEvseAvailability(
            EmspNode.Evse, Availability.Available, cpo.Ledger.Now().Plus(TimeSpan.FromDays(1))));
    }
}

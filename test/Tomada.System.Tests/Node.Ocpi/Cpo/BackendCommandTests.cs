using System.Security.Cryptography;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cpo;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

public class BackendCommandTests
{
    [Fact]
    public async Task An_app_starts_stops_and_unlocks_at_another_backend()
    {
        await using OcpiWorld world = await OcpiWorld.StartAsync();
        SimulatedBackend cpo = await world.ConnectAsync(world.A, BackendRoles.Cpo);
        SimulatedBackend app = await world.ConnectAsync(world.B, BackendRoles.Emsp);
        await ChargingWorld.WaitForEvsesAsync(world);
        (JsonObject location, JsonObject evse) = await app.Emsp.WaitForEvseAsync((_, _) => true);
        (string at, string uid) = (location.Text("id")!, evse.Text("uid")!);
        cpo.Quirks = Quirks.PendingForever;

        SimulatedCommand start = await app.Emsp.StartSessionAsync(app.Emsp.CardUid(1), at, uid);
        Assert.Equal("ACCEPTED", await start.ResultAsync());
        SimulatedSession session = await cpo.Cpo.WaitForSessionAsync(_ => true);
        Assert.NotEqual(app.Emsp.CardUid(1), session.CardUid);
        await session.ChargeAsync(0.5m);
        JsonObject seen = await app.Emsp.Sessions.WaitForAsync(x => x.Text("status") == "ACTIVE");

        SimulatedCommand stop = await app.Emsp.StopSessionAsync(seen.Text("id")!);
        Assert.Equal("ACCEPTED", await stop.ResultAsync());
        Assert.Equal(1.00m, (await app.Emsp.Cdrs.WaitForAsync(_ => true)).TotalCost());
        Assert.Equal("ACCEPTED", await (await app.Emsp.UnlockAsync(at, uid)).ResultAsync());
        Assert.Equal(
            ["START_SESSION", "STOP_SESSION", "UNLOCK_CONNECTOR"],
            cpo.Requests.Where(each => each.Module == "commands").Select(each => each.Path[0]));

        // The token is used up, and only the session's eMSP may unlock.
        Assert.Null((await cpo.Cpo.TapAsync(session.CardUid)).Session);
        OrderResult foreign = await world.A.Bridge.Module<ChargingModule>().Stations.UnlockAsync(
            world.A.Company, new(world.A.State.Cdrs.Values.Single().Evse, 1), OcpiWorld.Stop);
        Assert.Equal(ReplyCode.NotFound, foreign.Code);
        Assert.Empty(cpo.Violations);
    }

    [Fact]
    public async Task Cards_and_reservations_start_sessions_and_a_block_stops_one()
    {
        await using ChargingWorld world = await ChargingWorld.StartAsync(("keeps", "promised"));

        await ListTokensAsync(world);
        await TapWithoutEvidenceAsync(world);
        await ChargeReservedAsync(world);

        SimulatedSession running = (await world.Cpo.TapAsync(ChargingWorld.Card, "LOC2")).Session!;
        await world.B.Control.BlockCardsAsync(new(ChargingWorld.Card), OcpiWorld.Stop);
        await world.Backend.WaitAsync(() => running.IsStopped);
        await world.Cpo.Tokens.WaitForAsync(
            each => each.Text("uid") == ChargingWorld.Card && !each.IsTrue("valid"));
        Assert.Equal("BLOCKED", (await AuthorizeAsync(world, "LOC1")).Data.Text("allowed"));
        Assert.Empty(world.Backend.Violations);
    }

    private static Task<OcpiReply> AuthorizeAsync(
        ChargingWorld world, string? location, string card = ChargingWorld.Card) =>
        world.Backend.SendAsync(
            HttpMethod.Post, "tokens", $"{card}/authorize",
            location is null ? null : new JsonObject { ["location_id"] = location });

    private static async Task ListTokensAsync(ChargingWorld world)
    {
        await world.A.Control.AddCardAsync(new("0A11CE01", Whitelist: "never"), OcpiWorld.Stop);
        JsonObject own = await world.Cpo.Tokens.WaitForAsync(x => x.Text("uid") == "0A11CE01");
        Assert.Equal("NEVER", own.Text("whitelist"));
        Assert.Equal(2, await world.Backend.PullAsync("tokens", "limit=1"));

        Assert.Equal("ALLOWED", (await AuthorizeAsync(world, null)).Data.Text("allowed"));
        Assert.Equal(2002, (await AuthorizeAsync(world, null, "0A11CE01")).StatusCode);
        Assert.Equal(2003, (await AuthorizeAsync(world, "NOWHERE")).StatusCode);

        // A backend asks about all its unknown cards. That must not pause the known ones.
        for (int at = 0; at <= CpoLimits.UnknownCardsBurst + 5; at++)
        {
            Assert.Equal(2004, (await AuthorizeAsync(world, "LOC1", $"AB{at}")).StatusCode);
        }

        await world.A.Control.RemoveCardsAsync(new("0A11CE01"), OcpiWorld.Stop);
        await world.Cpo.Tokens.WaitForAsync(x => x.Text("uid") == "0A11CE01" && !x.IsTrue("valid"));
    }

    /// <summary>The backend names another EVSE, and does not repeat the reference.</summary>
    private static async Task TapWithoutEvidenceAsync(ChargingWorld world)
    {
        world.Backend.Quirks = Quirks.AuthorizeNamesFirstEvse | Quirks.AlwaysWhitelist;
        TapResult tap = await world.Cpo.TapAsync(ChargingWorld.Card, "LOC1", "LOC1-2");
        await tap.Session!.ChargeAsync(0.4m);
        await tap.Session.StopAsync();

        Assert.Equal("br-aaa/loc1-2", $"{(await world.WaitForAsync(400)).Report.Evse}");
        Assert.Equal(0, world.A.Cpo.Store.CountUnusedGrants(world.B.Company));
        world.Backend.Quirks = Quirks.None;
    }

    private static async Task ChargeReservedAsync(ChargingWorld world)
    {
        LedgerState state = world.B.State;
        long gridMs = state.Rules.GridMs;
        Timestamp from = new(((world.B.Ledger.Now().UnixMs / gridMs) + 2) * gridMs);
        byte[] secret = RandomNumberGenerator.GetBytes(32);
        await world.B.SubmitAsync(new ProposeTrip(
            Digest.Of([7]), PriorityClass.Normal, 60_000,
            [
                new LegRequest(
                    ChargingWorld.Evse, new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(30))),
                    5_000, Vouchers.TariffOf(state, ChargingWorld.Evse)!.Value,
                    new Money(1_000, Currency.Brl), LegRequest.HashSecret(secret)),
            ]));
        LegId leg = new(world.B.State.Trips.Keys.Single(), 1);
        await Eventually.UntilAsync(
            () => world.A.State.FindLeg(leg)?.State == LegState.Confirmed);

        TapResult other = await world.Cpo.TapAsync(ChargingWorld.Card, "LOC1", "LOC1-1");
        Assert.Equal("NOT_ALLOWED", other.Allowed);

        OrderResult? started = await world.B.Peers.Calls.CallAsync(
            world.A.Company, RoamingCalls.Start,
            new(ChargingWorld.Evse, null, null, new(leg, ChargingWorld.Evse, secret)),
            Eventually.Timeout, OcpiWorld.Stop);
        Assert.Equal(ReplyCode.Ok, started!.Code);
        SimulatedSession session = await world.Cpo.WaitForSessionAsync(each => !each.IsStopped);
        await session.ChargeAsync(0.6m);
        await session.StopAsync();

        Assert.Equal(leg, (await world.WaitForAsync(600)).Cdr!.Value.Leg);
        Assert.Equal(120, LegReports.CdrOf(world.A.State, leg)!.Total.Amount);
    }
}

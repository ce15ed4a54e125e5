using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Roaming.SignedValues;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

public class BackendCdrTests
{
    [Fact]
    public async Task Each_session_is_billed_once_however_the_backend_reports_it()
    {
        await using ChargingWorld world = await ChargingWorld.StartAsync();

        await RepeatAndCorrectAsync(world);
        await ArriveLateAsync(world);
        await UseQuirksAsync(world);
        await NeedStaffAsync(world);

        // A full pull after a restart brings everything again.
        long[] billed = [1_000, 2_000, 3_000, 4_000, 5_000, 6_000, 7_000, 12_000, 29_000];
        await world.A.RestartAsync();
        Assert.Null(await world.A.Context.Pulls.PullAsync(
            world.A.Partner(), null, isFull: true, OcpiWorld.Stop));
        await Eventually.UntilAsync(() => world.Sessions.TrueForAll(each => !each.IsOpen));
        Assert.Equal(billed, world.Cdrs.Select(each => each.EnergyWh).Order());
        Assert.All(world.Cdrs, each => Assert.Equal(each.EnergyWh / 5, each.Total.Amount));
        Assert.Empty(world.Backend.Violations);

        OcpiCheckAnswer check =
            await world.A.Control.CheckOcpiAsync(OcpiWorld.Connection, 30, OcpiWorld.Stop);
        Assert.False(check.IsReady);
        Assert.Equal(
            ["public URL", "connection", "modules", "locations"],
            check.Findings.Where(each => each.Result == "OK").Select(each => each.Subject));
        OcpiFindingAnswer failed = Assert.Single(check.Findings, each => each.Result == "FAILED");
        Assert.Equal("tariff STANDARD", failed.Subject);
        Assert.Contains("total is 12.03 BRL", failed.Text, StringComparison.Ordinal);
    }

    private static JsonObject Changed(JsonObject cdr, string id, decimal kwh)
    {
        JsonObject copy = cdr.DeepClone().AsObject();
        (copy["id"], copy["total_energy"]) = (id, kwh);
        copy["total_cost"] = new JsonObject { ["excl_vat"] = 2 * kwh };
        return copy;
    }

    private static async Task RepeatAndCorrectAsync(ChargingWorld world)
    {
        JsonObject cdr = await world.ChargeOfflineAsync(10);
        await world.WaitForAsync(10_000);
        OcpiReply again = (await world.Cpo.SendCdrAsync(cdr)).EnsureSuccess();
        Assert.EndsWith($"/{cdr.Text("id")}", again.Headers["Location"], StringComparison.Ordinal);
        (await world.Backend.SendAsync(HttpMethod.Get, "cdrs", cdr.Text("id")!, role: "RECEIVER"))
            .EnsureSuccess();

        OcpiReply other = await world.Backend.SendAsync(
            HttpMethod.Post, "cdrs", "", Changed(cdr, cdr.Text("id")!, 11));
        Assert.Equal(2001, other.StatusCode);
        Assert.Single(world.Problems(ChargeReceiver.InvalidProblem));

        // The replacement overtakes the credit.
        (await world.Cpo.SendCdrAsync(Changed(cdr, "NEW", 12))).EnsureSuccess();
        Assert.Equal("CDR NEW", Assert.Single(world.Problems(CdrBilling.SecondCdrProblem)).Key);
        (await world.Cpo.CreditAsync(cdr)).EnsureSuccess();
        Assert.Equal(2, (await world.WaitForAsync(12_000)).Cdr!.Value.Attempt);
        Assert.Empty(world.Problems(CdrBilling.SecondCdrProblem));

        JsonObject credited = await world.ChargeOfflineAsync(13);
        (await world.Cpo.CreditAsync(credited)).EnsureSuccess();
        await world.WaitForAsync(13_000, CpoState.WrittenOff);
    }

    private static async Task ArriveLateAsync(ChargingWorld world)
    {
        world.Backend.Quirks = Quirks.CdrWithoutSession;
        await world.ChargeOfflineAsync(29, daysAgo: 29);
        await world.ChargeOfflineAsync(31, daysAgo: 31);

        await world.WaitForAsync(29_000);
        Assert.Contains(
            "too long ago", (await world.WaitForAsync(31_000, CpoState.Held)).Review,
            StringComparison.Ordinal);
    }

    private static async Task UseQuirksAsync(ChargingWorld world)
    {
        Quirks[] quirks =
        [
            Quirks.CdrWithoutSession, Quirks.PatchAddsPeriods | Quirks.EnergyInWh,
            Quirks.PatchReplacesPeriods, Quirks.NoPush,
        ];
        foreach ((int at, Quirks each) in quirks.Index())
        {
            world.Backend.Quirks = each;
            await world.ChargeOfflineAsync(at + 1);
        }

        // Without the session's ID, the CDR is matched by card, EVSE and time.
        world.Backend.Quirks = Quirks.None;
        JsonObject cdr = await world.ChargeOfflineAsync(5, sendCdr: false);
        Assert.True((await world.WaitForAsync(5_000, CpoState.Reporting)).AwaitsCdr);
        cdr.Remove("session_id");
        (await world.Cpo.SendCdrAsync(cdr)).EnsureSuccess();
        await world.WaitForAsync(5_000);
        Assert.Empty(world.Problems(CdrBilling.DifferenceProblem));
    }

    private static async Task<JsonObject> ChargeWithSignedValuesAsync(ChargingWorld world)
    {
        const string Ocmf = """OCMF|{"RD":[{"TX":"E","RV":7,"RU":"kWh","ST":"G"}]}|{"SD":"3000"}""";
        SimulatedSession session = await world.StartOfflineAsync();
        session.SignedValues = [Ocmf];
        await session.ChargeAsync(7, TimeSpan.FromHours(1));
        JsonObject cdr = await session.StopAsync();

        SessionId id = (await world.WaitForAsync(7_000)).Cdr!.Value;
        SignedValueService emsp = world.B.Services.GetRequiredService<SignedValueService>();
        Assert.True(await emsp.FetchAsync(world.A.State.Cdrs[id], OcpiWorld.Stop));
        Assert.Equal(Ocmf, emsp.Store.Find(id)!.Bundle!.Values.Single().Data);
        return cdr;
    }

    private static async Task NeedStaffAsync(ChargingWorld world)
    {
        JsonObject dear = await world.ChargeOfflineAsync(6, sendCdr: false);
        dear["total_cost"] = new JsonObject { ["excl_vat"] = 12.03m };
        (await world.Cpo.SendCdrAsync(dear)).EnsureSuccess();
        OcpiProblem difference = Assert.Single(world.Problems(CdrBilling.DifferenceProblem));
        Assert.Equal("tariff STANDARD", difference.Group);

        JsonObject cdr = await ChargeWithSignedValuesAsync(world);
        JsonObject invalid = Changed(cdr, "INVALID", -1);
        Assert.StartsWith(
            "total_energy",
            (await world.Backend.SendAsync(HttpMethod.Post, "cdrs", "", invalid)).Message,
            StringComparison.Ordinal);

        JsonObject elsewhere = Changed(cdr, "ELSEWHERE", 8);
        (elsewhere["session_id"], elsewhere["cdr_location"]!["evse_uid"]) = ("other", "UNKNOWN");
        (await world.Backend.SendAsync(HttpMethod.Post, "cdrs", "", elsewhere)).EnsureSuccess();
        OcpiProblem waiting = Assert.Single(world.Problems(ChargeIntake.WaitingProblem));
        await world.A.Control.ResolveOcpiProblemAsync(waiting.Number, "write-off", OcpiWorld.Stop);
        await world.A.Bridge.Module<ChargingModule>().RunRoundAsync(OcpiWorld.Stop);
        Assert.Empty(world.Problems(ChargeIntake.WaitingProblem));

        // The backend's own customer never reaches the node's sessions.
        int sessions = world.Sessions.Count;
        JsonObject own = Changed(cdr, "OWN", 9);
        (own["session_id"], own["cdr_token"]!["contract_id"]) = ("own", "CUSTOMER-1");
        own["cdr_token"]!["party_id"] = "AAA";
        own["cdr_token"]!["country_code"] = "BR";
        (await world.Backend.SendAsync(HttpMethod.Post, "cdrs", "", own)).EnsureSuccess();
        Assert.Equal(sessions, world.Sessions.Count);

        // An unknown card that the backend attributes to the network is stopped.
        SimulatedSession unknown = await world.StartOfflineAsync("0A0B0C0D");
        await world.Backend.WaitAsync(() => unknown.IsStopped);
    }
}

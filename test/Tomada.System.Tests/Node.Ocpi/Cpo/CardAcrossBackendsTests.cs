using System.Text;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Ocpi.Emsp;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Cpo;

public class CardAcrossBackendsTests
{
    private const string Card = "04D15C0DEBEEF1";

    private static readonly int s_sessions =
        CheckLevel.IsLong ? 1_000 : 4;

    [Fact]
    public async Task A_card_of_one_backend_charges_at_another_and_its_ID_stays_private()
    {
        StringBuilder published = new();
        string log = await InProcessCommand.ReadConsoleAsync(async () =>
        {
            await using OcpiWorld world = await OcpiWorld.StartAsync(
                configure: config => config with { Log = new LogConfig(LogThreshold.Debug) });
            await ChargeAsync(world);
            foreach (WorldNode node in world.Nodes)
            {
                await CollectAsync(node, published);
            }
        });

        string text = published + log;
        Assert.Contains("The backend is online", text, StringComparison.Ordinal);
        Assert.Contains("ReportCharge", text, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("/authorize", text, StringComparison.Ordinal);
        byte[] ascii = Encoding.ASCII.GetBytes(Card);
        Assert.All(
            [
                Card, Encoding.Latin1.GetString(Convert.FromHexString(Card)),
                Convert.ToHexString(ascii), Digest.Of(ascii).ToString(),
            ],
            form => Assert.DoesNotContain(form, text, StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task A_backend_gets_the_decision_of_a_slow_eMSP_at_the_first_tap()
    {
        await using OcpiWorld world = await OcpiWorld.StartAsync();
        SimulatedBackend cpo = await world.ConnectAsync(world.A, BackendRoles.Cpo);
        SimulatedBackend emsp = await world.ConnectAsync(world.B, BackendRoles.Emsp);
        (await emsp.Emsp.PutCardAsync(Card, "NEVER")).EnsureSuccess();
        await cpo.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == Card);
        await ChargingWorld.WaitForEvsesAsync(world);
        world.Clocks[1].ShortMax = EmspModuleLimits.AuthorizeTimeout / 2;
        int asked = 0;
        emsp.Intercept = async request =>
        {
            if (request.Path is [.., "authorize"])
            {
                Interlocked.Increment(ref asked);
                await Pacing.HoldAsync(EmspModuleLimits.AuthorizeTimeout * 1.5, OcpiWorld.Stop);
            }

            return null;
        };

        Assert.Equal(("ALLOWED", 1), ((await cpo.Cpo.TapAsync(Card)).Allowed, asked));
    }

    private static async Task ChargeAsync(OcpiWorld world)
    {
        SimulatedBackend cpo = await world.ConnectAsync(world.A, BackendRoles.Cpo);
        SimulatedBackend emsp = await world.ConnectAsync(world.B, BackendRoles.Emsp);
        (await emsp.Emsp.PutCardAsync(Card)).EnsureSuccess();
        JsonObject token = await cpo.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == Card);
        Assert.Equal("ALLOWED_OFFLINE", token.Text("whitelist"));
        await ChargingWorld.WaitForEvsesAsync(world);

        List<decimal?> totals = [];
        for (int at = 0; at < s_sessions; at++)
        {
            SimulatedSession? session = null;
            await Eventually.UntilAsync(async () =>
                (session = (await cpo.Cpo.TapAsync(Card)).Session) is not null);
            await session!.ChargeAsync(0.205m + (at / 1_000m));

            // One node stops during a session, and the other just after a CDR was acknowledged.
            await (at % 100 == 1 ? world.B.RestartAsync() : Task.CompletedTask);
            JsonObject cdr = await session.StopAsync(sendCdr: false);
            (cdr["meter_id"], cdr["remark"]) = ("M-1", $"Cable\nof {Card}");
            (await cpo.Cpo.SendCdrAsync(cdr)).EnsureSuccess();
            totals.Add(cdr.TotalCost());
            await (at % 100 == 2 ? world.A.RestartAsync() : Task.CompletedTask);
        }

        await Eventually.UntilAsync(() => emsp.Emsp.Cdrs.Count >= s_sessions);
        Assert.Null(await world.A.Context.Pulls.PullAsync(
            world.A.Partner(), null, isFull: true, OcpiWorld.Stop));

        Cdr[] cdrs = [.. world.B.State.Cdrs.Values];
        Assert.Equal(totals.Order(), cdrs.Select(x => (decimal?)x.Total.Amount / 100).Order());
        Assert.Equal(totals.Order(), emsp.Emsp.Cdrs.All().Select(x => x.TotalCost()).Order());
        Assert.All(emsp.Emsp.Cdrs.All(), each => Assert.Equal(Card, each["cdr_token"].Text("uid")));
        Assert.All(emsp.Emsp.Cdrs.All(), each => Assert.Equal(
            ("M-1", "CPO: Cable of ***"), (each.Text("meter_id"), each.Text("remark"))));
        Assert.All(
            world.B.State.Of(Tables.Reports).Values,
            each => Assert.Equal(ChargeWitness.Backend, each.Report.Witness));

        (await emsp.Emsp.BlockCardAsync(Card)).EnsureSuccess();
        await cpo.Cpo.Tokens.WaitForAsync(x => x.Text("uid") == Card && !x.IsTrue("valid"));
        Assert.Null((await cpo.Cpo.TapAsync(Card)).Session);
        Assert.Empty(world.A.Context.Problems.List());
        Assert.Empty(cpo.Violations.Concat(emsp.Violations));
    }

    /// <summary>Adds the node's blocks, exports, trace and lists for staff.</summary>
    private static async Task CollectAsync(WorldNode node, StringBuilder published)
    {
        using HttpClient http = new() { BaseAddress = new Uri($"http://{node.Endpoints.Http}") };
        foreach (string path in new[] { "transactions.jsonl", "transactions.csv" })
        {
            published.Append(await http.GetStringAsync(
                new Uri($"/v1/export/{path}", UriKind.Relative), OcpiWorld.Stop));
        }

        // The main database holds the blocks, and the sessions as staff see them.
        foreach (string file in Directory.GetFiles(
            node.DataDirectory, Node.Storage.StoreFile.Name + "*"))
        {
            await using FileStream stream =
                new(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            using StreamReader reader = new(stream, Encoding.Latin1);
            published.Append(await reader.ReadToEndAsync(OcpiWorld.Stop));
        }

        published.Append(JsonSerializer.Serialize(
            await node.Control.OcpiTraceAsync(OcpiWorld.Connection, 0, false, OcpiWorld.Stop)));
        published.Append(JsonSerializer.Serialize(
            await node.Control.CpoSessionsAsync([], OcpiWorld.Stop)));
    }
}

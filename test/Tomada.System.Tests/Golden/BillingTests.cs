using System.Net;
using Tomada.Ledger;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Golden.Tests.StoredCompanies;

namespace Tomada.Golden.Tests;

/// <summary>Today's nodes finish the billing that a release left open.</summary>
public class BillingTests
{
    private const string BillingArchive = "billing.tar.br";
    private const string Card = """{"card": "04B2B3C4D5E680"}""";

    public static TheoryData<string> Releases => Release.With(BillingArchive);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Releases))]
    public async Task Nodes_read_plans_rebates_and_roads_and_bill_every_held_or_waiting_session(
        string release)
    {
        await using StoredCompanies stored = new(release, BillingArchive);
        SimulatedBackend backend = await stored.StartBackendAsync(stored.Cpo);
        await stored.StartAsync(stored.Cpo, stored.Emsp);
        await TestNetwork.ReadyAsync([stored.Cpo, stored.Emsp], Stop);

        await StoredResponses.AssertSameAsync(stored, stored.Cpo);
        await StoredResponses.AssertSameAsync(stored, stored.Emsp);
        await AssertOldSessionsAreBookedAsync(stored.Emsp);
        Assert.True((int)(await ControlAsync(stored.Cpo, "map"))["roads"]!["nodes"]! >= 4);
        await AssertRebatesAsync(stored);
        await AssertArchivedChargeIsCreditedAsync(stored);
        await Task.WhenAll(
            AssertStaffBillAsync(stored),
            AssertEmspStaffAcceptAsync(stored),
            AssertBackendReleasesAsync(stored, backend),
            AssertStationsStopAsync(stored));

        // The driver's plan has 2.50 for a kWh. The fleet card pays 110% of the list, and 1.00.
        Assert.Equal(("Basic", 250), await ReadRetailAsync(stored, 1_000));
        Assert.Equal(("Fleet", 2_080), await ReadRetailAsync(stored, 9_000));
    }

    [Theory(Explicit = true)]
    [MemberData(nameof(Releases))]
    public async Task The_shipped_events_restore_the_held_and_waiting_sessions(string release)
    {
        await using StoredCompanies stored = new(release, BillingArchive);
        await stored.RestoreCpoAsync("--events", stored["events"]);
        await stored.StartAsync(stored.Cpo);

        await StoredResponses.AssertSameAsync(stored, stored.Cpo, "cpo-sessions", "map");
    }

    private static async Task AssertRebatesAsync(StoredCompanies stored)
    {
        JsonNode[] rebates = await ReadAsync(stored.Cpo);
        Assert.Equal(
            "OVERDUE PAID REPORTED DUE WAITING WAITING WAITING WAITING WAITING",
            string.Join(' ', rebates.Select(each => each.Text("state"))));

        await ControlAsync(
            stored.Emsp, "rebates/paid", $$"""{"reference": "{{rebates[2]["reference"]}}"}""");
        await Eventually.UntilAsync(() => ReadAsync(stored.Cpo), x => x[2].Text("state") == "PAID");

        static async Task<JsonNode[]> ReadAsync(Company company) =>
        [
            .. (await ControlAsync(company, "agreements")).Items("rebates")
                .OrderBy(each => each.Number("period")),
        ];
    }

    /// <summary>The node must prove the record with the bytes that the release archived.</summary>
    private static async Task AssertArchivedChargeIsCreditedAsync(StoredCompanies stored)
    {
        JsonNode session = (await ControlAsync(stored.Cpo, "cpo-sessions")).Items("items")
            .Single(each => each.Number("energyWh") == 5_200);
        int before = await CountRestoresAsync();

        Answer credit = await stored.Cpo.SubmitAsync(
            nameof(CreditCdr), new JsonObject { ["session"] = session.Text("cdr") }, Stop);

        Assert.True(credit.Status == HttpStatusCode.OK, credit.Text);
        Assert.Equal("Applied", credit.Json.Text("outcome"));
        await Eventually.UntilAsync(CountRestoresAsync, count => count > before);

        async Task<int> CountRestoresAsync() =>
            (await stored.Cpo.GetAsync("/v1/export/transactions.csv", Stop)).Text
                .Split(nameof(RestoreRecord)).Length - 1;
    }

    /// <summary>Staff may change a session on its way to the ledger only if it waits for its eMSP.
    /// </summary>
    private static async Task AssertStaffBillAsync(StoredCompanies stored)
    {
        (string Name, int EnergyWh)[] decisions =
        [
            ("mqtt-doubt", 1_000), ("mqtt-waiting", 9_000), ("mqtt-two-causes", 1_100),
            ("ocpp-doubt", 1_500), ("ocpp-waiting", 9_100), ("ocpi-waiting", 9_200),
        ];
        foreach ((string name, int energyWh) in decisions)
        {
            await ControlAsync(
                stored.Cpo, $"{PathOf(stored, name)}/bill", $$"""{"energyWh": {{energyWh}}}""");
            await AssertBilledAsync(stored, name, energyWh);
        }
    }

    private static async Task AssertEmspStaffAcceptAsync(StoredCompanies stored)
    {
        await ControlAsync(stored.Cpo, $"{PathOf(stored, "mqtt-no-payer")}/bill", Card);
        await ControlAsync(stored.Cpo, $"{PathOf(stored, "mqtt-rejected")}/bill", Card);
        JsonNode requests = await Eventually.UntilAsync(
            () => ControlAsync(stored.Emsp, "session-requests"),
            list => list.Items("items").Count() == 3);

        // A repeated request does not quote the eMSP's own rejection as its cause.
        Assert.Equal(
            [
                "nobody pays: it has no authorization",
                "the operator's staff have reviewed the session again",
                "nobody pays: it has no authorization",
            ],
            requests.Items("items").OrderBy(x => x.Number("energyWh")).Select(x => x.Text("why")));
        foreach (JsonNode request in requests.Items("items"))
        {
            await ControlAsync(stored.Emsp, $"session-requests/{request["id"]}/accept", "{}");
        }

        await AssertBilledAsync(stored, "mqtt-no-payer", 1_200);
        await AssertBilledAsync(stored, "mqtt-rejected", 1_300);
        await AssertBilledAsync(stored, "mqtt-requested", 1_400);
    }

    /// <summary>These two need no staff: one overlaps a wrong CDR, and one lacks its own.</summary>
    private static async Task AssertBackendReleasesAsync(
        StoredCompanies stored, SimulatedBackend backend)
    {
        OcpiReply credit = await backend.Cpo.CreditAsync(stored.Facts["overlappedCdr"]!.AsObject());
        OcpiReply cdr = await backend.Cpo.SendCdrAsync(stored.Facts["backendCdr"]!.AsObject());

        Assert.True(credit.IsSuccess && cdr.IsSuccess, $"{credit} {cdr}");
        await AssertBilledAsync(stored, "ocpi-overlap", 2_100);
        await AssertBilledAsync(stored, "ocpi-no-cdr", 2_200);
    }

    private static async Task AssertStationsStopAsync(StoredCompanies stored)
    {
        await using OcppCharger first = await stored.ConnectChargerAsync();
        await using OcppCharger second = await stored.ConnectChargerAsync(
            "CP-2", $"{stored.Facts["password201"]}", OcppCharger.Version201);
        Timestamp now = OcppCharger.TimeOf(stored.Clock);

        await stored.StopAsync(first, "cardTransaction", 65_000 + 3_000);
        await second.CallAsync(
            "TransactionEvent", OcppCharger.Event("Ended", 1, 70_000 + 3_100, $"{now}"), Stop);

        await AssertBilledAsync(stored, "ocpp-running", 3_000);
        await AssertBilledAsync(stored, "ocpp201-running", 3_100);
    }

    private static string PathOf(StoredCompanies stored, string name) =>
        $"cpo-sessions/{stored.Facts["sessions"]![name]}";

    /// <summary>Waits for a session's CDR. Energy costs 2.00 BRL per kWh.</summary>
    private static async Task AssertBilledAsync(StoredCompanies stored, string name, int energyWh)
    {
        JsonNode session = await Eventually.UntilAsync(
            () => ControlAsync(stored.Cpo, PathOf(stored, name)),
            each => each.Text("state") == "billed",
            $"{name} to be billed");
        JsonNode cdr = (await stored.Cpo.GetAsync($"/v1/cdrs/{session["cdr"]}", Stop)).Json;
        Assert.Equal(
            (name, energyWh, energyWh / 5),
            (name, (int)cdr["energyWh"]!, (int)cdr["total"]!["amount"]!));
    }

    /// <summary>They belong to the month of their start, as in the release's export.</summary>
    private static async Task AssertOldSessionsAreBookedAsync(Company emsp)
    {
        ILookup<string, long> months = (await ControlAsync(emsp, "session-history?ownDrivers=true"))
            .Items("items").Where(x => x.Text("state") is not ("CHARGING" or "ENDED" or "HELD"))
            .ToLookup(
                each => each.Text("startedAt")![..7],
                each => (long)(each["retail"]?["total"] ?? each["amount"])!["amount"]!);
        Assert.NotEmpty(months);
        foreach (IGrouping<string, long> month in months)
        {
            JsonNode bills = await ControlAsync(emsp, $"driver-bills?month={month.Key}");
            Assert.Equal(month.Sum(), bills.Items("totals").Sum(x => (long)x["total"]!["amount"]!));
        }
    }

    private static async Task<(string? Plan, int Cents)> ReadRetailAsync(
        StoredCompanies stored, int energyWh)
    {
        JsonNode? row = await Eventually.UntilAsync(
            async () => (await ControlAsync(stored.Emsp, "session-history")).Items("items")
                .SingleOrDefault(each => each.Number("energyWh") == energyWh),
            each => each.Text("state") == "ACCEPTED");
        return (row!["retail"].Text("plan"), (int)row["retail"]!["total"]!["amount"]!);
    }
}

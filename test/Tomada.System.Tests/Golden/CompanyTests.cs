using Tomada.OcpiSimulator;
using static Tomada.Golden.Tests.StoredCompanies;

namespace Tomada.Golden.Tests;

/// <summary>Today's nodes continue with the company databases that a release stored.</summary>
public class CompanyTests
{
    public static TheoryData<string> Releases => Release.With(Archive);

    /// <summary>The oldest data passes through the migrations of the later releases too.</summary>
    public static IEnumerable<TheoryDataRow<string>> Upgrades => Release.With(Archive, "96e8ce3a");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Upgrades))]
    public async Task Nodes_read_their_records_deliver_the_outbox_and_bill_open_sessions(
        string release)
    {
        await using StoredCompanies stored = new(release);
        SimulatedBackend cpo = await stored.StartBackendAsync(stored.Cpo);
        SimulatedBackend emsp = await stored.StartBackendAsync(stored.Emsp);
        await stored.StartAsync(stored.Cpo, stored.Emsp);
        await TestNetwork.ReadyAsync([stored.Cpo, stored.Emsp], Stop);
        await StoredNodes.UpgradeAsync([stored.Cpo, stored.Emsp], votes: 2, Stop);

        await StoredResponses.AssertSameAsync(stored, stored.Cpo);
        await StoredResponses.AssertSameAsync(stored, stored.Emsp);
        await AssertCardIsDeliveredAsync(stored, cpo);
        await AssertEmspOutboxIsDeliveredAsync(stored, emsp);
        await AssertOpenSessionsAreBilledAsync(stored, cpo);

        // The backend confirmed a third CDR to the release, and must not get it again.
        await Eventually.UntilAsync(() => emsp.Emsp.Cdrs.Count >= 2);
        Assert.Equal([1.00m, 6.00m], emsp.Emsp.Cdrs.All().Select(x => x.TotalCost()).Order());
        Assert.Empty(cpo.Violations.Concat(emsp.Violations));
        await AssertInvoiceIsFinalAsync(stored.Cpo);
    }

    [Theory(Explicit = true)]
    [MemberData(nameof(Releases))]
    public async Task A_backup_and_the_shipped_events_restore_every_record(string release)
    {
        await using StoredCompanies stored = new(release);
        await stored.RestoreCpoAsync("--events", stored["events"]);
        SimulatedBackend backend = await stored.StartBackendAsync(stored.Cpo);
        await stored.StartAsync(stored.Cpo, stored.Emsp);

        // The blocks after the backup come from the other member. The last one starts a session.
        await Eventually.UntilAsync(
            () => ControlAsync(stored.Cpo, "sessions"), running => running.AsArray().Count == 1);

        Assert.True((bool)(await ControlAsync(stored.Cpo, "restore"))["isComplete"]!);
        Assert.False((bool)(await ControlAsync(stored.Cpo, "session-history"))["complete"]!);
        if (await EditionVote.EditionAsync(stored.Cpo, Stop) < Ledger.Edition.Newest.Number)
        {
            // The restored node has lost its vote, which the upgrade needs.
            Company[] both = [stored.Cpo, stored.Emsp];
            Ended[] recovered = await Task.WhenAll(
                both.Select(each => each.RunAsync(Stop, "network", "recover", "--yes")));
            Assert.All(recovered, each => Assert.True(each.ExitCode == 0, $"{each}"));
            await StoredNodes.UpgradeAsync(both, votes: 2, Stop);
        }

        await ControlAsync(stored.Cpo, "restore/confirmed", """{"compared":true}""");
        await StoredResponses.AssertSameAsync(stored, stored.Cpo);
        await AssertCardIsDeliveredAsync(stored, backend);
        await using OcppCharger charger = await stored.ConnectChargerAsync();
    }

    [Theory(Explicit = true)]
    [MemberData(nameof(Releases))]
    public async Task A_backup_alone_restores_the_records_of_its_time(string release)
    {
        await using StoredCompanies stored = new(release);
        await stored.RestoreCpoAsync();
        await stored.StartAsync(stored.Cpo);

        JsonNode cards = await ControlAsync(stored.Cpo, "cards/search", "{}");
        JsonNode sessions = await ControlAsync(stored.Cpo, "cpo-sessions");
        JsonNode staff = await ControlAsync(stored.Cpo, "staff");
        JsonNode ocpi = await ControlAsync(stored.Cpo, "ocpi");
        Assert.Equal(["2001"], cards.Items("cards").Select(card => card.Text("label")));
        Assert.Equal([100, 400], sessions.Items("items").Select(x => (int)x["energyWh"]!).Order());
        Assert.Equal("eva@aratu.example", Assert.Single(staff.AsArray()).Text("name"));
        Assert.Equal("backend", Assert.Single(ocpi.Items("connections")).Text("name"));
        Assert.Equal([(100, 20), (400, 80)], await ReadCdrsAsync(stored.Cpo));
        Assert.True((bool)(await ControlAsync(stored.Cpo, "restore"))["areCardsSuspended"]!);
    }

    private static async Task AssertCardIsDeliveredAsync(
        StoredCompanies stored, SimulatedBackend backend)
    {
        await OutboxEmptyAsync(stored.Cpo);
        Assert.Contains(
            stored.Facts.Text("unsentCard"), backend.Cpo.Tokens.All().Select(x => x.Text("uid")));
    }

    private static async Task AssertEmspOutboxIsDeliveredAsync(
        StoredCompanies stored, SimulatedBackend backend)
    {
        await OutboxEmptyAsync(stored.Emsp);
        SimulatedEmsp received = backend.Emsp;
        Assert.Equal(1.00m, Assert.Single(received.Cdrs.All()).TotalCost());
        Assert.Contains(
            ("COMPLETED", 0.5m),
            received.Sessions.All().Select(each => (each.Text("status"), each.Number("kwh"))));
        Assert.Contains(
            "Renamed while offline", received.Locations.All().Select(each => each.Text("name")));
        Assert.Contains(3.00m, received.Tariffs.All().Select(
            each => each["elements"]![0]!["price_components"]![0].Number("price")));
    }

    /// <summary>Ends a card session, a reserved session and a session at the backend.</summary>
    private static async Task AssertOpenSessionsAreBilledAsync(
        StoredCompanies stored, SimulatedBackend backend)
    {
        await using OcppCharger charger = await stored.ConnectChargerAsync();
        await stored.StopAsync(charger, "cardTransaction", 50_150 + 5_000);
        await stored.StopAsync(charger, "reservedTransaction", 50_000 + 7_000);
        OcpiReply reply = await backend.Cpo.SendCdrAsync(stored.Facts["backendCdr"]!.AsObject());
        Assert.True(reply.IsSuccess, $"{reply}");

        // The release billed the first three. Energy costs 2.00 BRL per kWh.
        (int, int)[] expected =
            [(100, 20), (400, 80), (500, 100), (3_000, 600), (5_000, 1_000), (7_000, 1_400)];
        Assert.Equal(expected, await Eventually.UntilAsync(
            () => ReadCdrsAsync(stored.Emsp), accepted => accepted.Length >= expected.Length));
    }

    /// <summary>The issued invoice outlasts the details from which it was made.</summary>
    private static async Task AssertInvoiceIsFinalAsync(Company cpo)
    {
        JsonNode issued = Assert.Single((await ControlAsync(cpo, "invoices/1")).Items("items"));
        Assert.NotNull(issued["issuedOn"]);
        string pdf = $"/control/v1/invoices/1/file?name={issued["files"]!["pdf"]}";
        Answer before = await cpo.ControlAsync(pdf, null, Stop);
        Assert.StartsWith("%PDF", before.Text, StringComparison.Ordinal);
        string accounts = Path.Combine(cpo.Data, "accounts.json");
        File.WriteAllText(
            accounts, File.ReadAllText(accounts).Replace("Ltda", "S.A.", StringComparison.Ordinal));

        JsonNode again = await ControlAsync(cpo, "invoices/1/issued", "{}");

        Assert.Equal($"{issued}", $"{Assert.Single(again.Items("items"))}");
        Assert.Equal(before, await cpo.ControlAsync(pdf, null, Stop));
    }

    private static Task<JsonNode> OutboxEmptyAsync(Company company) => Eventually.UntilAsync(
        () => ControlAsync(company, "ocpi"), ocpi => (int)ocpi["connections"]![0]!["unsent"]! == 0);

    /// <summary>Returns the CDRs that the eMSP has accepted, by energy.</summary>
    private static async Task<(int EnergyWh, int Cents)[]> ReadCdrsAsync(Company company) =>
    [
        .. (await ControlAsync(company, "cdrs")).Items("items")
            .Where(cdr => cdr["acceptedAt"] is not null)
            .Select(cdr => ((int)cdr["energyWh"]!, (int)cdr["total"]!["amount"]!)).Order(),
    ];
}

using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;
using static Tomada.Golden.Tests.StoredCompanies;

namespace Tomada.Golden.Tests;

/// <summary>Today's nodes keep the bills, invoices and fees of a release, and add to them.
/// </summary>
public class MoneyTests
{
    private const string MoneyArchive = "money.tar.br";
    private const string Fees = "session-history?fees=true";

    /// <summary>The release without a journal, whose data has one more fee and late session.
    /// </summary>
    private const string BeforeJournal = "1e013219";

    public static TheoryData<string> Releases => Release.With(MoneyArchive);

    public static IEnumerable<TheoryDataRow<string>> Upgrades =>
        Release.With(MoneyArchive, ReleasedProgram.Latest);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <summary>A migration that meets no row would pass the other tests untested.</summary>
    [Theory]
    [MemberData(nameof(Releases))]
    public void The_stored_tables_have_rows(string release)
    {
        (string File, string Tables)[] ofRelease = release == BeforeJournal
            ?
            [
                ("br-aaa/drivers.db", "bill_lines outside_lines"),
                ("br-bbb/drivers.db", "bill_lines"),
                ("br-aaa/node.db", "cpo_fee_checks lost_times"),
            ]
            :
            [
                ("br-aaa/drivers.db", "journal journal_sums journal_counts journal_places"),
                ("br-bbb/drivers.db", "journal journal_sums journal_places"),
                ("br-aaa/node.db", "cpo_no_shows cpo_fee_place"),
                ("br-bbb/node.db", "data_gaps device_reservations"),
            ];
        (string File, string Tables)[] expected =
        [
            .. ofRelease,
            ("br-aaa/drivers.db", "outside_debts outside_parties"),
            ("br-bbb/drivers.db", "bill_credits bill_exports"),
            ("br-aaa/node.db", "cpo_fees"),
            ("br-aaa/ocpi.db", "leg_watches emsp_cdrs"),
            ("br-aaa/bank.db", "entries"),
            ("br-aaa/ocpp/gateway.db", "records finished_transactions"),
        ];
        using Unpacked files = Release.Of(release).Unpack(MoneyArchive);
        Assert.Empty(
            from each in expected
            from table in each.Tables.Split(' ')
            where CountRows(files[each.File], table) == 0
            select $"{each.File}: {table}");

        // The row without a leg only marks when the watches began.
        Assert.NotEqual(0, CountRows(files["br-aaa/node.db"], "station_watches WHERE leg <> ''"));
        Assert.Equal(
            release != BeforeJournal,
            CountRows(files["br-bbb/node.db"], "device_log WHERE topic LIKE '%request/late'") > 0);
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public async Task Nodes_return_the_stored_money_and_bill_the_running_transactions(
        string release)
    {
        await using StoredCompanies stored = new(release, MoneyArchive);
        SimulatedBackend partner = await stored.StartBackendAsync("fr-abc", BackendRoles.Emsp);
        await stored.StartAsync(stored.Cpo, stored.Emsp);
        await TestNetwork.ReadyAsync([stored.Cpo, stored.Emsp], Stop);

        await StoredResponses.AssertSameAsync(stored, stored.Cpo);
        await StoredResponses.AssertSameAsync(stored, stored.Emsp);
        Assert.Equal(
            [
                "de-xyz 1000 of 2332 OVERDUE", "fr-abc 6897 of 6897 PAID",
                "de-xyz 0 of 4466 DUE", "fr-abc 0 of 3201 DUE",
            ],
            await ReadPaymentsAsync(stored));
        int[] bills = BillsOf(release);
        Assert.Equal(bills, await ReadBillsAsync(stored));
        await AssertJournalHasStoredMonthsAsync(stored, bills);
        if (release != BeforeJournal)
        {
            await AssertGapIsKnownAsync(stored);
            await AssertDelayIsKeptAsync(stored);
        }

        await AssertTransactionsAreBilledAsync(stored, partner, bills);
        await AssertPartnerMonthsContinueAsync(stored);
    }

    [Theory]
    [MemberData(nameof(Upgrades))]
    public async Task The_fees_of_reservations_that_pass_during_the_upgrade_are_credited(
        string release)
    {
        await using StoredCompanies stored = new(release, MoneyArchive, minutesLater: 3 * 24 * 60);
        await stored.StartAsync(stored.Cpo, stored.Emsp);
        await TestNetwork.ReadyAsync([stored.Cpo, stored.Emsp], Stop);

        string[] delayed = release == BeforeJournal ? [] : ["delayed"];
        foreach (string name in
            (string[])["undecided", "station-tomorrow", "backend-tomorrow", .. delayed])
        {
            await Eventually.UntilAsync(
                () => FindFeeAsync(stored, name), fee => fee.Text("state") == "CREDITED", name);
        }

        Assert.Equal(330, (await FindFeeAsync(stored, "open"))!["amount"].Number("amount"));

        // A stored check disproves an earlier fee, and a stored decision stays. The reason is
        // checked only for legs with a stored watch.
        string file = Path.Combine(stored.Cpo.Data, "node.db");
        string settled = $"cpo_no_shows WHERE id = '{stored.Facts["fees"].Text("settled")}'";
        await Eventually.UntilAsync(() =>
            CountRows(file, settled) == 1 && CountRows(file, "cpo_no_shows WHERE is_open") == 0);
        (string Name, string? Reason)[] expected =
        [
            ("settled", null), ("lowered", null), ("open", null), ("disputed", null),
            ("partly-credited", null), ("undecided", "OUTAGE"), ("backend-tomorrow", "OUTAGE"),
            .. release == BeforeJournal
                ? ((string, string?)[])[("unchecked", "CAME"), ("station-tomorrow", "OUTAGE")]
                : [("disproved", "CAME"), ("outage", "OUTAGE")],
        ];
        foreach ((string name, string? reason) in expected)
        {
            JsonNode detail = await ControlAsync(
                stored.Cpo, $"session-history/detail?id={stored.Facts["fees"].Text(name)}");
            Assert.Equal((name, reason), (name, detail.Text("creditReason")));
        }

        // Staff must lower those that have left the ledger.
        int left = release == BeforeJournal ? 2 : 1;
        await Eventually.UntilAsync(() => CountRows(file, "cpo_fees") == left);
    }

    [Theory]
    [MemberData(nameof(Upgrades))]
    public async Task The_shipped_events_restore_the_sales_after_the_backup(string release)
    {
        await using StoredCompanies stored = new(release, MoneyArchive);
        await stored.RestoreCpoAsync("--events", stored["events"]);
        await stored.StartAsync(stored.Cpo, stored.Emsp);

        // The blocks after the backup come from the other member.
        long height = (long)(await stored.Emsp.StatusAsync(Stop))["height"]!;
        await Eventually.UntilAsync(
            () => stored.Cpo.StatusAsync(Stop), status => (long)status["height"]! >= height);
        Assert.False((bool)(await ControlAsync(stored.Cpo, "session-history"))["complete"]!);
        await ControlAsync(stored.Cpo, "restore/confirmed", """{"compared":true}""");
        await Eventually.UntilAsync(
            () => ControlAsync(stored.Cpo, "session-history"), list => (bool)list["complete"]!);

        Assert.True((bool)(await ControlAsync(stored.Cpo, "restore"))["isComplete"]!);
        await StoredResponses.AssertRestoredAsync(stored);
    }

    /// <summary>Returns the cents that the eMSP's drivers owe for each month.</summary>
    private static int[] BillsOf(string release)
    {
        int disproved = release == BeforeJournal ? 2 : 1;
        return
        [
            // Three sessions and two fees.
            2_750 + 2_554 + 2_244 + (2 * 330),

            // A session, half of an earlier one refunded, fees, and a part of an earlier fee.
            5_500 - 1_375 + (disproved * 330) - 220,

            // A session, the late ones, two fees, and what remains of a third.
            825 + 1_100 + (release == BeforeJournal ? 1_375 : 0) + (2 * 330) + 220,
        ];
    }

    /// <summary>The eMSP lost its journal between the second month and the third.</summary>
    private static async Task AssertGapIsKnownAsync(StoredCompanies stored)
    {
        JsonNode gap = Assert.Single((await ControlAsync(stored.Emsp, "restore")).Items("gaps"));
        Assert.Equal((false, false), ((bool)gap["isBrief"]!, (bool)gap["isCompared"]!));
        bool[] complete = await Task.WhenAll(stored.Facts["months"]!.AsArray().Select(async month =>
            (bool)(await ControlAsync(stored.Emsp, $"journal?month={month}"))["complete"]!));
        Assert.Equal([true, false, false], complete);
    }

    /// <summary>The eMSP has the driver's trip, and the CPO the extended window.</summary>
    private static async Task AssertDelayIsKeptAsync(StoredCompanies stored)
    {
        string leg = stored.Facts["fees"].Text("delayed")!;
        string trip = leg.Split('/')[0];
        JsonNode trips = await ControlAsync(stored.Emsp, "cars/caio/trips");
        Assert.Contains(trip, $"{trips}", StringComparison.Ordinal);
        JsonNode reserved = Assert.Single(
            (await ControlAsync(stored.Cpo, "reservations")).AsArray(),
            each => each.Text("leg") == leg)!;
        Assert.Equal(stored.Facts["delay"].Text("until"), reserved.Text("until"));
    }

    private static async Task AssertJournalHasStoredMonthsAsync(StoredCompanies stored, int[] bills)
    {
        Assert.Equal(bills, await SumAsync(stored.Emsp, "drivers"));
        int[] partners = await SumAsync(stored.Cpo, "partners");
        Assert.Equal((2_332 + 6_897, 4_466 + 3_201), (partners[0], partners[1]));
        int[] members = await SumAsync(stored.Cpo, "members");
        Assert.Equal(members, await SumAsync(stored.Emsp, "purchases"));
        Assert.All(members, cents => Assert.True(cents > 0));

        // The stored credit outside the ledger lowers a fee to 1.10.
        JsonNode detail = await ControlAsync(
            stored.Cpo, $"session-history/detail?id={stored.Facts["fees"].Text("lowered")}");
        Assert.Equal(110, (int)detail["session"]!["billed"]!["amount"]!);
        Assert.Equal(0, CountRows(Path.Combine(stored.Emsp.Data, "drivers.db"), "bill_lines"));

        Task<int[]> SumAsync(Company company, string account) =>
            Task.WhenAll(stored.Facts["months"]!.AsArray().Select(async month =>
                (await ControlAsync(company, $"journal?month={month}")).Items(account)
                    .Sum(each => (int)each["amount"]!)));
    }

    private static async Task AssertTransactionsAreBilledAsync(
        StoredCompanies stored, SimulatedBackend partner, int[] before)
    {
        int meterStart = (int)stored.Facts["meterStart"]!;
        await using OcppCharger charger = await stored.ConnectChargerAsync();

        await stored.StopAsync(charger, "cardTransaction", meterStart + 2_000);
        await stored.StopAsync(charger, "partnerTransaction", meterStart + 1_000);

        // With tax, the driver pays 2.75 for a kWh, and the partner 3.30.
        int[] bills = await Eventually.UntilAsync(
            () => ReadBillsAsync(stored), totals => totals[^1] != before[^1]);
        Assert.Equal([.. before[..^1], before[^1] + 550], bills);
        JsonObject cdr = await partner.Emsp.Cdrs.WaitForAsync(x => x.Number("total_energy") == 1);
        Assert.Equal(3.30m, cdr["total_cost"].Number("incl_vat"));

        // A partner would pay a CDR twice that comes again, or that it pulls with another ID.
        Assert.Single(partner.Emsp.Cdrs.All());
        await partner.PullAsync("cdrs");
        Assert.Subset(
            stored.Facts.Items("partnerCdrs").Append(cdr).Select(x => x.Text("id")).ToHashSet(),
            partner.Emsp.Cdrs.All().Select(each => each.Text("id")).ToHashSet());
        Assert.True(partner.Emsp.Cdrs.Count > 1, "the partner has pulled a stored CDR");
    }

    /// <summary>Settles the overdue rest, and issues the draft.</summary>
    private static async Task AssertPartnerMonthsContinueAsync(StoredCompanies stored)
    {
        JsonNode overdue = (await ControlAsync(stored.Cpo, "outside")).Items("payments")
            .Single(each => each.Text("state") == "OVERDUE");
        string month = $"{stored.Facts["months"]![1]}".Replace("-", "", StringComparison.Ordinal);

        await ControlAsync(
            stored.Cpo, "outside/payments", $$"""{"reference": "{{overdue["reference"]}}"}""");
        JsonNode invoices = await ControlAsync(stored.Cpo, $"invoices/{month}/issued", "{}");

        Assert.Contains("de-xyz 2332 of 2332 PAID", await ReadPaymentsAsync(stored));
        Assert.Equal(
            [("de-xyz", 4_466), ("fr-abc", 3_201)],
            from each in invoices.Items("items")
            where each["issuedOn"] is not null
            select (each.Text("buyer"), (int)each["amounts"]!["total"]!["amount"]!));
    }

    private static Task<int[]> ReadBillsAsync(StoredCompanies stored) =>
        Task.WhenAll(stored.Facts["months"]!.AsArray().Select(async month =>
            (await ControlAsync(stored.Emsp, $"driver-bills?month={month}")).Items("totals")
                .Sum(each => (int)each["total"]!["amount"]!)));

    private static async Task<string[]> ReadPaymentsAsync(StoredCompanies stored) =>
    [
        .. from each in (await ControlAsync(stored.Cpo, "outside")).Items("payments")
           orderby each.Number("period"), each.Text("party")
           select $"{each["party"]} {each["paid"]!["amount"]} of {each["total"]!["amount"]} "
               + each["state"],
    ];

    private static async Task<JsonNode?> FindFeeAsync(StoredCompanies stored, string name) =>
        (await ControlAsync(stored.Emsp, Fees)).Items("items")
            .SingleOrDefault(each => each.Text("id") == stored.Facts["fees"].Text(name));

    private static long CountRows(string file, string table)
    {
        using SqliteConnection db = SqliteFiles.Connect(file, SqliteOpenMode.ReadWrite);
        return db.Number($"SELECT count(*) FROM {table}");
    }
}

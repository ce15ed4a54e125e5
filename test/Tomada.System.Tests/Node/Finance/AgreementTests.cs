using System.IO.Compression;
using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using static Tomada.Node.Tests.Hosting.TestClockTests;

namespace Tomada.Node.Tests.Finance;

/// <summary>A roaming agreement between two of three whole nodes.</summary>
public sealed class AgreementTests : IAsyncDisposable
{
    private const string Reason = "fleet-of-forty-vans";
    private const string Rule =
        """{"currency":"BRL","energyPriceMicros":1700000,"otherBasisPoints":10000}""";

    private const string CpoIban = "DE09000000000000000001";
    private const string EmspIban = "PT23000000000000000000002";

    // A restore reads the real clock, and must come after all that the test has done.
    private readonly TestNetwork _network =
        new(founders: 3, new TestClock(TimeProvider.System.GetUtcNow().AddHours(-12)));

    private readonly InProcessNode _cpo;
    private readonly InProcessNode _emsp;
    private readonly InProcessNode _other;
    private Currency _currency = Currency.Brl;

    public AgreementTests() =>
        (_cpo, _emsp, _other) = (_network.Add(), _network.Add(), _network.Add());

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private OcpiTariff Tariff => new(
        _currency, TaxIncluded.No,
        [new OcpiElement([new OcpiPrice(PriceDimension.Energy, 2_000_000, 170_000, 1)], null)],
        null, null, ZoneData.Newest);

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact]
    public async Task A_rebate_is_agreed_booked_and_paid_once_and_no_third_member_learns_of_it()
    {
        await StartAsync();
        await AgreeAsync(Rule);
        SessionId session = await ChargeAsync();
        await SubmitAsync(_network, _cpo, new ClosePeriod(1));

        JsonNode rebate = await RebateAsync(_cpo, 1, "WAITING");
        string reference = (string)rebate["reference"]!;
        Assert.Equal((900, 1_053), (AmountOf(rebate["net"]), AmountOf(rebate["total"])));
        Assert.True(PaymentReference.TryFind($"paid {reference} 12", out PaymentReference? found));
        Assert.Equal(reference, found.ToString());
        await ComparedAsync(_emsp);
        await AssertCreditNoteAsync(reference);

        // It is not refunded before the eMSP has paid, and it goes into only one Pix code.
        string pix = $$"""{"reference":"{{reference}}"}""";
        await CallAsync(_cpo, "bank/pix-codes", pix, HttpStatusCode.UnprocessableEntity);
        await SubmitAsync(_network, _cpo, new ConfirmPayment(1, 1, Digest.Zero));
        Assert.Contains(
            reference, (string)(await CallAsync(_cpo, "bank/pix-codes", pix))["payload"]!);
        Assert.True((bool)(await CallAsync(_cpo, "bank/pix-codes", pix))["isRepeated"]!);
        await CallAsync(_cpo, "rebates/paid", pix);
        await RebateAsync(_emsp, 1, "REPORTED");
        await CallAsync(_emsp, "rebates/paid", pix);

        // A node that has lost its records gets them back, and owes nothing again.
        _cpo.Services.GetRequiredService<NodeStore>()
            .Write(db => db.Execute("DELETE FROM agreement_steps"));
        await _cpo.StopAsync();
        await _network.TickDuringAsync(_cpo.StartAsync(Stop));
        Assert.Equal(1_053, AmountOf((await RebateAsync(_cpo, 1, "PAID"))["total"]));
        await CallAsync(_cpo, "bank/pix-codes", pix, HttpStatusCode.UnprocessableEntity);

        // Half of the charge is credited after netting, which leaves a rebate of 5.26.
        await SubmitAsync(_network, _cpo, new CreditCdr(session, new Money(3_510, Currency.Brl)));
        await SubmitAsync(_network, _cpo, new ClosePeriod(2));
        await RebateAsync(_emsp, 2, "WAITING");
        await SubmitAsync(_network, _emsp, new ConfirmPayment(2, 1, Digest.Zero));
        Assert.Equal(526 - 1_053, AmountOf((await RebateAsync(_emsp, 2, "DUE"))["total"]));

        await Task.WhenAll(_cpo.StopAsync(), _other.StopAsync());
        Assert.Equal((true, false), (HasReason(_cpo), HasReason(_other)));
    }

    [Fact]
    public async Task A_rebate_in_a_payment_file_is_not_ordered_again_after_a_restore()
    {
        _currency = Currency.Eur;
        await StartAsync();
        await Task.WhenAll(((InProcessNode[])[_cpo, _emsp]).Select(node => File.WriteAllTextAsync(
            Path.Combine(node.Data, "accounts.json"),
            $$"""
            {"accounts": [{"company": "br-aaa", "name": "Aratu GmbH", "iban": "{{CpoIban}}"},
              {"company": "br-bbb", "name": "Baoba Lda.", "iban": "{{EmspIban}}"}]}
            """,
            Stop)));
        string backup = Path.Combine(_network.Folder, "backup");
        new BackupMaker(_cpo.Data, BackupSite.Silent, TimeProvider.System).Run(backup, null);
        await AgreeAsync(Rule.Replace("BRL", "EUR", StringComparison.Ordinal));
        await ChargeAsync();
        await SubmitAsync(_network, _cpo, new ClosePeriod(1));
        await SubmitAsync(_network, _cpo, new ConfirmPayment(1, 1, Digest.Zero));
        string reference = (string)(await RebateAsync(_cpo, 1, "DUE"))["reference"]!;

        JsonNode file = (await CallAsync(_cpo, "bank/payment-files", "{}"))["file"]!;
        Assert.Equal(
            (reference, 1_053),
            ((string?)file["references"]!.AsArray().Single(), AmountOf(file["totals"]![0])));

        // The backup has neither the agreement nor the payment file.
        long height = _cpo.Ledger.State.Height;
        await RestoreAsync(_cpo, backup);

        // The partner can return the rebate before the block that closed its period has arrived.
        await _network.TickDuringAsync(
            Eventually.UntilAsync(() => _cpo.Ledger.State.Height >= height));
        Assert.Equal(1_053, AmountOf((await RebateAsync(_cpo, 1, "DUE"))["total"]));
        JsonNode again = await CallAsync(_cpo, "bank/payment-files", "{}");
        Assert.Equal(
            (null, "RESTORED"),
            (again["file"], (string?)again["leftOut"]!.AsArray().Single()!["payment"]!["hold"]));

        await BookAsync(_cpo, CpoIban, "DBIT", reference);
        await RebateAsync(_emsp, 1, "REPORTED");
        await BookAsync(_emsp, EmspIban, "CRDT", reference);
        await RebateAsync(_cpo, 1, "PAID");
    }

    [Fact]
    public async Task Nodes_that_disagree_list_the_charge_and_keep_their_own_results()
    {
        await StartAsync();
        await AgreeAsync(Rule.Replace("{", """{"current":"DC",""", StringComparison.Ordinal));
        SessionId session = await ChargeAsync();
        await SubmitAsync(_network, _cpo, new WithdrawEvse(LedgerWorld.Evse(_cpo.Ledger.Self)));

        // Only the eMSP still knows that the withdrawn EVSE was DC.
        await SubmitAsync(_network, _other, LedgerWorld.Site(_other.Ledger.Self));
        HistoryIndex index = _cpo.Services.GetRequiredService<NodeStore>().History;
        index.WaitUntilWritten();
        index.Write(db => db.Execute("DELETE FROM currents"));
        await SubmitAsync(_network, _cpo, new ClosePeriod(1));

        string reference = (string)(await ComparedAsync(_cpo))["reference"]!;
        Assert.Equal(1_053, AmountOf((await ComparedAsync(_emsp))["total"]));
        JsonNode line =
            (await CallAsync(_cpo, $"rebates/{reference}/differences")).AsArray().Single()!;
        Assert.Equal(
            ($"{session}", null, 1_053),
            ((string?)line["id"], line["own"], AmountOf(line["partners"])));
        await CallAsync(
            _cpo, "rebates/paid", $$"""{"reference":"{{reference}}"}""",
            HttpStatusCode.UnprocessableEntity);

        (string Rule, string Field)[] invalid =
        [
            ("""{"currency":"BRL","otherBasisPoints":10000}""", "rules[0].energyBasisPoints"),
            ("""{"currency":"BRL","energyBasisPoints":9000}""", "otherBasisPoints"),
            (Rule.Replace("BRL", "EUR", StringComparison.Ordinal), "rules[0].currency"),
            (Rule.Replace(":10000", ":10001", StringComparison.Ordinal),
                "rules[0].otherBasisPoints"),
        ];
        foreach ((string rule, string field) in invalid)
        {
            JsonNode problem =
                await CallAsync(_cpo, "agreements", Proposal(rule), HttpStatusCode.BadRequest);
            Assert.Contains(field, (string)problem["detail"]!);
        }
    }

    [Fact]
    public async Task After_a_faster_clock_only_a_node_that_lost_data_holds_its_invoices()
    {
        await StartAsync();
        await WriteDetailsAsync();
        await ChargeAsync();
        await SubmitAsync(_network, _cpo, new ClosePeriod(1));
        string backup = Path.Combine(_network.Folder, "backup");
        new BackupMaker(_cpo.Data, BackupSite.Silent, TimeProvider.System).Run(backup, null);
        await SetClockFactorAsync(60);
        await _network.AdvanceAsync(TimeSpan.FromSeconds(20));
        await SetClockFactorAsync(1);

        JsonNode issued = await CallAsync(_cpo, "invoices/1/issued", "{}");
        Assert.NotNull(issued["items"]![0]!["issuedOn"]);

        await RestoreAsync(_cpo, backup);
        JsonNode held =
            await CallAsync(_cpo, "invoices/1/issued", "{}", HttpStatusCode.UnprocessableEntity);
        Assert.Contains("restored or lost data", (string)held["detail"]!);
    }

    [Fact]
    public async Task A_former_member_credits_an_old_charge_without_changing_its_period()
    {
        await StartAsync();
        await WriteDetailsAsync();
        await VoteAsync(rules => rules with { HeartbeatMs = 366 * 86_400_000L });
        await AgreeAsync(Rule);
        string body = $$"""
            {"owed":{"amount":3510,"currency":"BRL"},"charge":"{{await ChargeAsync()}}"}
            """;
        await SubmitAsync(_network, _cpo, new ClosePeriod(1));
        await SubmitAsync(_network, _cpo, new ConfirmPayment(1, 1, Digest.Zero));
        await ComparedAsync(_cpo);
        await ComparedAsync(_emsp);
        string closed = (await CallAsync(_cpo, "invoices/1/issued", "{}")).ToJsonString();
        await CallAsync(_cpo, "adjustments", body, HttpStatusCode.UnprocessableEntity);
        await _network.AdvanceAsync(TimeSpan.FromDays(100));
        await SubmitAsync(_network, _other, LedgerWorld.Site(_other.Ledger.Self));
        await ChargeAsync();
        int open = _emsp.Ledger.State.OpenPeriodNumber;
        await SubmitAsync(_network, _cpo, new Leave());
        await _network.TickDuringAsync(Eventually.UntilAsync(
            () => _cpo.Ledger.State.Members.Count == 2, "the departure"));

        // Half of 70.20, without the half of the rebate.
        JsonNode[] twice = await Task.WhenAll(
            CallAsync(_cpo, "adjustments", body), CallAsync(_cpo, "adjustments", body));
        JsonNode note = twice[0]["creditNotes"]!.AsArray().Single()!;
        Assert.Equal(twice[0].ToJsonString(), twice[1].ToJsonString());
        Assert.Equal(-2_983, AmountOf(note["amounts"]!["total"]));
        Assert.NotNull(note["issuedOn"]);
        Assert.Equal(closed, (await CallAsync(_cpo, "invoices/1")).ToJsonString());

        string paid = $$"""{"reference":"{{note["adjustment"]}}"}""";
        Assert.Equal(2_983, AmountOf((await CallAsync(_cpo, "bank/pix-codes", paid))["amount"]));
        await CallAsync(_cpo, "rebates/paid", paid);
        await RebateAsync(_emsp, open, "REPORTED");
        await CallAsync(_emsp, "rebates/paid", paid);
        await RebateAsync(_cpo, open, "PAID");

        // The period's other documents follow, and its invoice still has the first number.
        await SubmitAsync(_network, _emsp, new ClosePeriod(open));
        await RebateAsync(_cpo, open, "WAITING");
        JsonArray all = (await CallAsync(_cpo, $"invoices/{open}"))["items"]!.AsArray();
        Assert.Equal([7_020, -2_983, -1_053], all.Select(x => AmountOf(x!["amounts"]!["total"])));
        Assert.EndsWith("-01", (string)all[0]!["number"]!);
    }

    private static long AmountOf(JsonNode? money) => (long)money!["amount"]!;

    private static string Proposal(string rule) =>
        $$"""{"cpo":"br-aaa","emsp":"br-bbb","reason":"{{Reason}}","rules":[{{rule}}]}""";

    private static bool HasReason(InProcessNode node) =>
        Directory.GetFiles(node.Data, "*", SearchOption.AllDirectories).Any(
            each => File.ReadAllBytes(each).AsSpan().IndexOf(Encoding.UTF8.GetBytes(Reason)) >= 0);

    private static async Task<JsonNode> CallAsync(
        InProcessNode node, string path, string? body = null,
        HttpStatusCode expected = HttpStatusCode.OK)
    {
        using HttpClient control = new();
        using HttpRequestMessage request = new(
            body is null ? HttpMethod.Get : HttpMethod.Post,
            $"http://{node.Addresses!.Control}/control/v1/{path}");
        request.Headers.Authorization = new("Bearer", ControlToken.LoadOrCreate(node.Data));
        request.Content = body is null ? null : new StringContent(body);
        using HttpResponseMessage response = await control.SendAsync(request, Stop);
        string text = await response.Content.ReadAsStringAsync(Stop);
        Assert.True(response.StatusCode == expected, $"{path}: {response.StatusCode} {text}");
        return JsonNode.Parse(text)!;
    }

    /// <summary>Imports a bank statement with the rebate, and submits what it proves.</summary>
    private static async Task BookAsync(
        InProcessNode node, string iban, string direction, string reference)
    {
        string day = $"{TimeProvider.System.GetUtcNow():yyyy-MM-dd}";
        string camt = $"""
            <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
            <Id>1</Id><Acct><Id><IBAN>{iban}</IBAN></Id></Acct>
            <Ntry><Amt Ccy="EUR">10.53</Amt><CdtDbtInd>{direction}</CdtDbtInd>
            <Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>{day}</Dt></BookgDt><AcctSvcrRef>1</AcctSvcrRef>
            <NtryDtls><TxDtls><RmtInf><Ustrd>{reference}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
            </Stmt></BkToCstmrStmt></Document>
            """;
        await CallAsync(node, $"bank/imports?sizes={camt.Length}", camt);
        JsonNode submitted =
            (await CallAsync(node, "bank/submissions", "{}"))["submitted"]!.AsArray().Single()!;
        Assert.Null(submitted["failure"]);
    }

    private async Task RestoreAsync(InProcessNode node, string backup)
    {
        await _network.TickDuringAsync(node.StopAsync());
        using (Restoration restoration =
            Restoration.Stage(backup, null, node.Data, replace: true, BackupSite.Silent))
        {
            LocalRestore.Run(
                restoration.Staging, restoration.Manifest.CreatedAt.ToDateTimeOffset(), null,
                review: false, BackupSite.Silent);
            restoration.Install();
        }

        await _network.TickDuringAsync(node.StartAsync(Stop));
    }

    private async Task StartAsync()
    {
        await _network.StartAsync(Stop);
        CompanyId cpo = _cpo.Ledger.Self;
        await SubmitAsync(_network, _cpo, LedgerWorld.Site(cpo));
        await SubmitAsync(_network, _cpo, new PutOcpiTariff(LedgerWorld.TariffOf(cpo), Tariff));
        await SubmitAsync(_network, _cpo, LedgerWorld.Plug(LedgerWorld.Evse(cpo)));
    }

    private async Task<JsonNode> WaitAsync(
        InProcessNode node, string list, Func<JsonNode, bool> isIt)
    {
        Task<JsonNode?> found = Eventually.UntilAsync(
            async () => (await CallAsync(node, "agreements"))[list]!.AsArray()
                .FirstOrDefault(each => isIt(each!)),
            each => each is not null,
            $"a change in the {list} of {node.Ledger.Self}");
        await _network.TickDuringAsync(found);
        return (await found)!;
    }

    private Task<JsonNode> RebateAsync(InProcessNode node, int period, string state) => WaitAsync(
        node, "rebates", each => (int)each["period"]! == period && (string?)each["state"] == state);

    private Task<JsonNode> ComparedAsync(InProcessNode node) =>
        WaitAsync(node, "rebates", each => each["partnersTotal"] is not null);

    private async Task AgreeAsync(string rule)
    {
        await CallAsync(_cpo, "agreements", Proposal(rule));
        string id = $$"""{"id":"{{(await WaitAsync(_emsp, "agreements", _ => true))["id"]}}"}""";
        await CallAsync(_cpo, "agreements/accepted", id, HttpStatusCode.UnprocessableEntity);
        await CallAsync(_emsp, "agreements/accepted", id);
        await WaitAsync(_cpo, "agreements", each => (string?)each["state"] == "ACTIVE");
    }

    /// <summary>Bills 30 kWh, which end now, and waits until the eMSP has accepted them.</summary>
    private async Task<SessionId> ChargeAsync()
    {
        (LedgerState state, Timestamp end) = (_emsp.Ledger.State, _emsp.Ledger.Now());
        (CompanyId cpo, Timestamp start) = (_cpo.Ledger.Self, end.Plus(TimeSpan.FromHours(-1)));
        Voucher voucher = new(
            state.Tip, _emsp.Ledger.Self, LedgerWorld.Location(cpo), "America/Bahia",
            [Tariff.Hash()], new TimeWindow(start, end), new Money(100_000, _currency), end,
            Vouchers.ReportBy(state.Rules, end));
        byte[] signature = _emsp.Services.GetRequiredService<NodeKeys>()
            .SignIdentity(voucher.SignedMessage(state.Network));
        ReportCharge report = new(
            new SignedVoucher(voucher, signature), 1, LedgerWorld.Evse(cpo), Tariff.Hash(),
            [new(start, Activity.Charging, 30_000)], end, ChargeWitness.Gateway);
        await SubmitAsync(_network, _cpo, report);
        await _network.TickDuringAsync(Task.WhenAll(
            _emsp.Ledger.SubmitAsync(new AcknowledgeCdr(report.Session), Stop),
            _emsp.Ledger.SubmitAsync(new AcceptCdr(report.Session), Stop)));
        Assert.Equal(CdrState.Accepted, _emsp.Ledger.State.Cdrs[report.Session].State);
        return report.Session;
    }

    private Task WriteDetailsAsync() =>
        File.WriteAllTextAsync(
            Path.Combine(_cpo.Data, "accounts.json"),
            """
            {"accounts": [
              {"company": "br-aaa", "name": "Aratu Ltda.", "taxId": "11.222.333/0001-81",
               "address": "Rua A, 1", "postcode": "40000-000", "town": "Salvador", "state": "BA"},
              {"company": "br-bbb", "name": "Baoba S.A.", "taxId": "12.ABC.345/01DE-35",
               "address": "Rua B, 2", "postcode": "50000-000", "town": "Recife", "state": "PE",
               "pixKey": "pix@example.com"}]}
            """,
            Stop);

    private Task SetClockFactorAsync(int factor) =>
        VoteAsync(rules => rules with { ClockFactor = factor });

    private async Task VoteAsync(Func<Rules, Rules> change)
    {
        Rules rules = _cpo.Ledger.State.Rules;
        SetRules vote = new(change(rules) with { Version = rules.Version + 1 });
        await SubmitAsync(_network, _cpo, vote);
        await SubmitAsync(_network, _emsp, vote);
    }

    private async Task AssertCreditNoteAsync(string reference)
    {
        await WriteDetailsAsync();
        JsonArray issued = (await CallAsync(_cpo, "invoices/1/issued", "{}"))["items"]!.AsArray();
        Assert.Equal(
            [(7_020, 1_020, false), (-1_053, -153, true)],
            issued.Select(each => (
                AmountOf(each!["amounts"]!["total"]), AmountOf(each["amounts"]!["tax"]),
                (bool)each["rebate"]!)));
        Assert.Equal(
            [7_020, -1_053],
            (await CallAsync(_emsp, "invoices/1"))["expected"]!.AsArray()
                .Select(each => AmountOf(each!["amounts"]!["total"])));

        using ZipArchive zip = await ZipFile.OpenReadAsync(
            Path.Combine(_cpo.Data, "invoices", "1.zip"), Stop);
        using StreamReader file =
            new(await zip.GetEntry((string)issued[1]!["files"]!["ubl"]!)!.OpenAsync(Stop));
        string ubl = await file.ReadToEndAsync(Stop);
        Assert.Contains(">381<", ubl);
        Assert.Contains($"<cbc:ID>{issued[0]!["number"]}</cbc:ID>", ubl);
        Assert.Contains(reference, ubl);

        // The seven days end during a day in Bahia, so the last whole day is the one before.
        DateTimeOffset last =
            _cpo.Ledger.State.Periods[1].Until!.Value.ToDateTimeOffset().AddHours(-3).AddDays(6);
        using StreamReader invoice =
            new(await zip.GetEntry((string)issued[0]!["files"]!["ubl"]!)!.OpenAsync(Stop));
        Assert.Contains($"Conteste até {last:dd/MM/yyyy}.", await invoice.ReadToEndAsync(Stop));
    }
}

using Tomada.OcpiSimulator;

namespace Tomada.Golden;

/// <summary>
/// Sells to two eMSPs outside the network: <c>fr-abc</c> directly, and <c>de-xyz</c> through a hub.
/// </summary>
internal sealed class PartnerStory(CompanyNetwork network)
{
    public const string Iban = "BR1500000000000010932840814P2";

    private SimulatedBackend _direct = null!;
    private SimulatedBackend _hub = null!;

    public string DirectCard => _direct.Emsp.CardUid(1);

    public string HubCard => _hub.Emsp.CardUid(1);

    private RunningNode Cpo => network.Cpo;

    public static int PeriodOf(DateOnly month) => (month.Year * 100) + month.Month;

    /// <summary>The direct partner pays 3.00 for a kWh, and the other one the list price.</summary>
    public async Task ConnectAsync()
    {
        string location = $"{World.Site(World.A)}";
        await Cpo.ControlAsync("location-details", new { location, postcode = "57020-000" });
        _direct = await network.AddPartnerAsync("abc", "FR-ABC", "EMSP");
        _hub = await network.AddPartnerAsync("hub", "DE-XYZ", "HUB");
        object rule = new
        {
            currency = "BRL",
            energyPriceMicros = 3_000_000,
            listMaxPerKwhMicros = 2_500_000,
            otherBasisPoints = 10_000,
        };
        await Cpo.ControlAsync("plans", new { name = "Partner", rules = (object[])[rule] });
        await Cpo.ControlAsync("plans/assigned", new { plan = "Partner", driver = "ocpi:abc" });
        await Cpo.ControlAsync("outside/parties", new
        {
            connection = "hub",
            parties = (string[])["DE-XYZ"],
            enabled = true,
            limit = FeeStory.Amount(50_000),
        });
    }

    /// <summary>One partner pays through the bank. Staff record a part for the other.</summary>
    public async Task InvoiceFirstMonthAsync(DateOnly month)
    {
        int period = PeriodOf(month);
        await Cpo.ControlAsync($"invoices/{period}/issued", new { });
        JsonNode part = await FindPaymentAsync("de-xyz", period, "DUE");
        await Cpo.ControlAsync(
            "outside/payments",
            new { reference = part.Text("reference"), paid = FeeStory.Amount(1_000) });

        JsonNode whole = await FindPaymentAsync("fr-abc", period, "DUE");
        await File.WriteAllTextAsync(network["bank.xml"], $"""
            <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.04">
            <BkToCstmrDbtCdtNtfctn><Ntfctn><Id>1</Id><Acct><Id><IBAN>{Iban}</IBAN></Id></Acct>
            <Ntry><Amt Ccy="BRL">{whole["total"].Number("amount") / 100:F2}</Amt>
            <CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>
            <BookgDt><Dt>{OcppCharger.Now[..10]}</Dt></BookgDt><AcctSvcrRef>1</AcctSvcrRef>
            <NtryDtls><TxDtls><RmtInf><Ustrd>{whole["reference"]}</Ustrd></RmtInf></TxDtls>
            </NtryDtls></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>
            """);
        await Cpo.RunAsync("company", "bank", "import", network["bank.xml"]);
        await FindPaymentAsync("fr-abc", period, "PAID");
    }

    /// <summary>Issues one invoice, and leaves the other as a draft.</summary>
    public async Task InvoiceSecondMonthAsync(DateOnly month)
    {
        await Cpo.ControlAsync($"invoices/{PeriodOf(month)}/issued", new { buyer = "fr-abc" });
        await FindPaymentAsync("de-xyz", PeriodOf(month.AddMonths(-1)), "OVERDUE");
    }

    /// <summary>Waits for the direct partner's CDRs, including credits, and returns them.</summary>
    public async Task<JsonArray> ListDirectCdrsAsync(int count)
    {
        await Eventually.UntilAsync(() => _direct.Emsp.Cdrs.Count, received => received == count);
        return [.. _direct.Emsp.Cdrs.All().Select(each => each.DeepClone())];
    }

    private Task<JsonNode> FindPaymentAsync(string party, int period, string state) =>
        Cpo.FindAsync("outside", "payments", each => each.Text("party") == party
            && each.Number("period") == period && each.Text("state") == state);
}

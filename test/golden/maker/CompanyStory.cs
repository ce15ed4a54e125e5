using System.Security.Cryptography;
using System.Text;
using Tomada.Ledger;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Golden;

/// <summary>
/// Fills every database of two companies through the release's own APIs. It ends with three open
/// sessions and both backends offline. The CPO's node is killed, and the eMSP's node is stopped.
/// </summary>
internal sealed class CompanyStory(CompanyNetwork network)
{
    private const string RoamingCard = "04A2B3C4D5E680";
    private const string OwnCard = "04A2B3C4D5E681";
    private const string UnsentCard = "04A2B3C4D5E682";

    private const string Accounts = """
        {"accounts": [
          {"company": "br-aaa", "name": "Aratu", "iban": "BR1500000000000010932840814P2",
           "legalName": "Aratu Ltda", "taxId": "12.345.678/0001-95", "pixKey": "12.345.678/0001-95",
           "address": "Rua Chile, 20", "postcode": "40020-000", "town": "Salvador", "state": "BA",
           "country": "BR"},
          {"company": "br-bbb", "name": "Baoba", "bankCode": "001", "branch": "0123",
           "number": "4711-0", "legalName": "Baoba Ltda", "taxId": "11.222.333/0001-81",
           "address": "Rua da Aurora, 1", "postcode": "50050-000", "town": "Recife", "state": "PE",
           "country": "BR"}]}
        """;

    private static readonly TimeSpan s_duration = TimeSpan.FromSeconds(15);

    /// <summary>What the tests need in order to act as the devices and backends.</summary>
    private readonly JsonObject _facts = [];

    private RunningNode Cpo => network.Cpo;

    private RunningNode Emsp => network.Emsp;

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    public async Task RunAsync()
    {
        await network.FoundAsync(Rules.Default);
        await network.ConnectAsync();
        string driver = await AddDriversAsync();
        await Cpo.RunAsync("staff", "invite", "eva@aratu.example", "--role", "operate");
        await network.Charger.StopAsync(await TapAsync(RoamingCard, 50_000), 50_100, default);
        await ChargeAtBackendAsync(1, 0.4m);
        await AcceptedAsync(2);
        await network.BackUpAsync();

        // A restore gets everything that follows only from the shipped events.
        await Cpo.ControlAsync("cards", new { id = "04A2B3C4D5E683", label = "after the backup" });
        await network.Charger.StopAsync(await TapAsync(OwnCard, 50_100), 50_150, default);
        await Emsp.DriveAsync(driver, "reports", new
        {
            id = Guid.NewGuid(),
            evse = "br-aaa/evse-1",
            problem = "DAMAGED",
            comment = "The cable is frayed.",
        });
        await Eventually.UntilAsync(
            () => Cpo.ControlAsync("fault-reports"), list => (int)list["openCount"]! == 1);
        await SettleAsync();
        SimulatedSession open = await LeaveWorkOpenAsync();
        await new ResponseRecorder(network).StoreAsync(driver);
        _facts["stoppedAt"] = await network.StopAsync();

        await open.ChargeAsync(2.7m, TimeSpan.FromMinutes(4));
        _facts["backendCdr"] = await open.StopAsync(sendCdr: false);
        await File.WriteAllTextAsync(network["facts.json"], $"{_facts}\n");
    }

    /// <summary>Adds a driver to each company, and returns the credential of the eMSP's.</summary>
    private async Task<string> AddDriversAsync()
    {
        await Cpo.EnrolAsync("car", "rui");
        await Cpo.ControlAsync("drivers", new { id = "rui", name = "Rui Araújo" });
        await Cpo.ControlAsync("cards", new { id = OwnCard, driver = "rui", label = "2001" });
        await Cpo.EnrolAsync("car", "stolen");
        await Cpo.RunAsync("device", "revoke", "car/stolen");
        string secret = await Emsp.EnrolAsync("car", "ana");
        await Emsp.ControlAsync("cards", new { id = RoamingCard, driver = "ana", label = "1001" });
        await Emsp.ControlAsync("cards", new { id = "04A2B3C4D5E684", driver = "bia" });
        await Emsp.RunAsync("card", "block", "--driver", "bia");
        await Emsp.ControlAsync("cards/sharing", new { all = true });
        await Emsp.ControlAsync("driver-app/support", new { email = "help@baoba.example" });
        await Eventually.UntilAsync(() => network.EmspBackend.Emsp.Locations.Count == 3
            && network.CpoBackend.Cpo.Tokens.All().Any(x => x.Text("uid") == RoamingCard));
        await ReserveTomorrowAsync(secret);
        return $"ana:{secret}";
    }

    /// <summary>Reserves as a car does, so that the node stores the trip and its code.</summary>
    private async Task ReserveTomorrowAsync(string secret)
    {
        string folder = Directory.CreateDirectory(network["car"]).FullName;
        (string config, string script) = ($"{folder}/car.json", $"{folder}/trip.txt");
        string sample = await Emsp.RunAsync("company", "sample", "car", "--secret", secret);
        // A relative folder would put the car's files into the current directory.
        sample = sample.Replace(
            "\"folder\": \"car-1\"", $"\"folder\": \"{folder}\"", StringComparison.Ordinal);
        await File.WriteAllTextAsync(
            config, sample.Replace("car-1", "ana", StringComparison.Ordinal));
        await File.WriteAllTextAsync(script, $"""
            soc 20%
            plan maceio recife --departure {new Timestamp(Now.AddDays(1).ToUnixTimeMilliseconds())}
            reserve 1 --within 60
            expect state = CONFIRMED
            """);
        await ReleasedProgram.RunAsync("car", "--config", config, "--script", script);
        Directory.Delete(folder, recursive: true);
    }

    /// <summary>Closes the first period, and leaves an invoice and both bank journals.</summary>
    private async Task SettleAsync()
    {
        await File.WriteAllTextAsync(network["br-aaa/accounts.json"], Accounts);
        await File.WriteAllTextAsync(network["br-bbb/accounts.json"], Accounts);
        await Emsp.ApplyAsync(new ClosePeriod(1));
        JsonNode money = await Eventually.UntilAsync(
            () => Cpo.ControlAsync("money"), money => money["open"]!.AsArray().Count == 1);
        await Cpo.ControlAsync("invoices/1/issued", new { });
        await Emsp.ControlAsync("bank/payment-files", new { });

        // A part of the payment, and an entry that belongs to no payment.
        await File.WriteAllTextAsync(network["bank.xml"], $"""
            <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.04">
            <BkToCstmrDbtCdtNtfctn><Ntfctn>
            <Id>1</Id><Acct><Id><IBAN>BR1500000000000010932840814P2</IBAN></Id></Acct>
            <Ntry><Amt Ccy="BRL">0.60</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>
            <AcctSvcrRef>1</AcctSvcrRef><NtryDtls><TxDtls><RmtInf>
            <Ustrd>{money["open"]![0]!["reference"]}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
            <Ntry><Amt Ccy="BRL">0.40</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>
            <AcctSvcrRef>2</AcctSvcrRef></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>
            """);
        const int NeedsReview = 1;
        await ReleasedProgram.RunAsync(
            NeedsReview,
            ["company", "bank", "import", network["bank.xml"], "--data", network[Cpo.Company]]);
        JsonNode review = await Cpo.ControlAsync("bank/review");
        await Cpo.RunAsync("company", "bank", "dismiss", $"{review["unmatched"]![0]!["id"]}");
    }

    /// <summary>Fills both outboxes, and returns the session that runs at the backend.</summary>
    private async Task<SimulatedSession> LeaveWorkOpenAsync()
    {
        SimulatedSession billed = await StartAtBackendAsync(2, 0.5m);
        SimulatedSession open = await StartAtBackendAsync(3, 0.3m);
        await Eventually.UntilAsync(() => network.EmspBackend.Emsp.Cdrs.Count == 1);
        network.EmspBackend.IsOnline = false;
        await billed.StopAsync();
        await AcceptedAsync(3);
        await Cpo.ApplyAsync(CompanyNetwork.Site with { Name = "Renamed while offline" });
        await Cpo.ApplyAsync(
            new PutTariff(World.TariffOf(World.A, "new"), World.PerKwh(3_000_000)));
        await Cpo.ApplyAsync(World.Plug(World.Evse(World.A, 3), "new"));

        network.CpoBackend.IsOnline = false;
        await Emsp.ControlAsync("cards", new { id = UnsentCard });
        _facts["unsentCard"] = UnsentCard;
        _facts["charger"] = CompanyNetwork.ChargerName;
        _facts["password"] = network.ChargerPassword;
        _facts["cardTransaction"] = await TapAsync(RoamingCard, 50_150);
        _facts["reservedTransaction"] = await network.Charger.StartAsync(
            await OcppGateway.ReserveAsync(Emsp, network.Charger, 2, minutes: 60, default),
            default);
        await network.Charger.ReportAsync(2, "Charging", default);
        await Eventually.UntilAsync(
            () => Emsp.ControlAsync("sessions"), list => list.AsArray().Count == 1);
        await Eventually.UntilAsync(
            () => Emsp.ControlAsync("driver-sessions"), list => list.Items("items").Count() >= 5);
        await Eventually.UntilAsync(() => UnsentAsync(Cpo), count => count >= 1);
        await Eventually.UntilAsync(() => UnsentAsync(Emsp), count => count >= 5);
        return open;

        static async Task<int> UnsentAsync(RunningNode node) =>
            (int)(await node.ControlAsync("ocpi"))["connections"]![0]!["unsent"]!;
    }

    /// <summary>Starts a session at the charging station, and returns its transaction ID.</summary>
    private async Task<int> TapAsync(string card, long meterWh)
    {
        await network.Charger.ReportAsync(1, "Available", default);
        await Eventually.UntilAsync(() => network.Charger.IsAuthorizedAsync(card, default));
        int id = await network.Charger.StartAsync(OcppCharger.Start(1, card, meterWh), default);
        await network.Charger.ReportAsync(1, "Charging", default);
        return id;
    }

    private async Task<SimulatedSession> StartAtBackendAsync(int card, decimal kwh)
    {
        TapResult tap = await Eventually.UntilAsync(
            () => network.CpoBackend.Cpo.TapAsync(
                network.EmspBackend.Emsp.CardUid(card), startedAt: Now - s_duration),
            tap => tap.Session is not null);
        await tap.Session!.ChargeAsync(kwh, s_duration);
        return tap.Session;
    }

    /// <summary>Completes a session with signed meter values.</summary>
    private async Task ChargeAtBackendAsync(int card, decimal kwh)
    {
        SimulatedSession session = await StartAtBackendAsync(card, kwh);
        using ECDsa meter = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        string payload = new JsonObject
        {
            ["PG"] = "T1",
            ["MS"] = "M-1",
            ["RD"] = new JsonArray(
                Reading("B", session.StartedAt, 100),
                Reading("E", session.StartedAt + s_duration, 100 + kwh)),
        }.ToJsonString();
        string signature = Convert.ToHexString(meter.SignData(
            Encoding.UTF8.GetBytes(payload), HashAlgorithmName.SHA256,
            DSASignatureFormat.Rfc3279DerSequence));
        session.SignedValues = [$$"""OCMF|{{payload}}|{"SD":"{{signature}}"}"""];
        session.MeterKey = Convert.ToBase64String(meter.ExportSubjectPublicKeyInfo());
        await session.StopAsync();

        static JsonObject Reading(string kind, DateTimeOffset at, decimal value) => new()
        {
            ["TM"] = $"{at:yyyy-MM-ddTHH:mm:ss,fff}+0000 S",
            ["TX"] = kind,
            ["RV"] = value,
            ["RI"] = "1-b:1.8.0",
            ["RU"] = "kWh",
            ["ST"] = "G",
        };
    }

    private Task<JsonNode> AcceptedAsync(int count) => Eventually.UntilAsync(
        () => Cpo.ControlAsync("cdrs"),
        list => list.Items("items").Count(cdr => cdr["acceptedAt"] is not null) == count);
}

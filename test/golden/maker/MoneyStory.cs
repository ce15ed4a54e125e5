using Tomada.Ledger;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Golden.BillingStory;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// Runs two companies for one day in each of three months. It leaves drivers' bills, sales to
/// roaming partners, no-show fees, open trips, two running transactions, a gap and a daily backup.
/// </summary>
internal sealed class MoneyStory(CompanyNetwork network) : IDisposable
{
    private const string OwnCard = "04B2B3C4D5E682";
    private const string ErasedCard = "04B2B3C4D5E683";

    private const string Accounts = $$"""
        {"accounts": [
          {"company": "br-aaa", "name": "Aratu", "iban": "{{PartnerStory.Iban}}",
           "legalName": "Aratu Ltda", "taxId": "12.345.678/0001-95", "address": "Rua Chile, 20",
           "postcode": "40020-000", "town": "Salvador", "state": "BA", "country": "BR"},
          {"company": "br-bbb", "name": "Baoba", "bankCode": "001", "branch": "0123",
           "number": "4711-0", "legalName": "Baoba Ltda", "taxId": "11.222.333/0001-81",
           "address": "Rua da Aurora, 1", "postcode": "50050-000", "town": "Recife", "state": "PE",
           "country": "BR"},
          {"company": "fr-abc", "name": "Abc Mobilité SAS", "taxId": "FR40303265045",
           "address": "1 rue B", "postcode": "75001", "town": "Paris", "country": "FR"},
          {"company": "de-xyz", "name": "Xyz GmbH", "taxId": "DE123456788",
           "address": "Weg 1", "postcode": "10115", "town": "Berlin", "country": "DE"}]}
        """;

    private readonly PartnerStory _partners = new(network);
    private readonly FeeStory _fees = new(network);
    private readonly JsonObject _facts = [];
    private readonly HashSet<string?> _sessions = [];
    private long _meterWh = 50_000;
    private int _sessionsToday;
    private int _period;

    private RunningNode Cpo => network.Cpo;

    private RunningNode Emsp => network.Emsp;

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    public async Task RunAsync()
    {
        DateOnly first = new(Now.Year, Now.Month, 1);
        DateOnly[] months = [first, first.AddMonths(1), first.AddMonths(2)];
        CompanyNetwork.MoveClock(UntilDay(months[0], 19));
        await SetUpAsync();

        await RestartAsync(months[0], 20);
        JsonNode lowered = await ChargeAsync(Card, 10_000);
        await ChargeAsync(FleetCard, 10_100);
        await ChargeAsync(ErasedCard, 10_200);
        await ChargeAsync(OwnCard, 10_300);
        await ChargeAsync(_partners.DirectCard, 10_400);
        JsonNode writtenOff = await ChargeAsync(_partners.DirectCard, 10_500);
        await ChargeAsync(_partners.HubCard, 10_600);
        await _fees.BeginFirstMonthAsync();
        await SettleAsync();

        await RestartAsync(months[1], 20);
        await ExportBillsAsync(months[0]);
        await _partners.InvoiceFirstMonthAsync(months[0]);
        await Cpo.ControlAsync(
            $"cpo-sessions/{writtenOff["id"]}/write-off", new { note = "Goodwill" });
        await Cpo.ApplyAsync(new CreditCdr(SessionId.Parse(lowered.Text("cdr")!), Brl(1_100)));
        await ChargeAsync(Card, 20_000);
        await ChargeAsync(OwnCard, 20_100);
        await ChargeAsync(_partners.DirectCard, 20_200);
        JsonNode corrected = await ChargeAsync(_partners.HubCard, 20_300);
        await _fees.BeginSecondMonthAsync(Now + UntilDay(months[2], 5));
        await SettleAsync();

        await network.WritePassphraseAsync();
        network.BacksUpDaily = true;
        await RestartAsync(months[2], 5, losesJournal: true);

        // A restore gets everything that follows only from the shipped events.
        await Eventually.UntilAsync(() => File.Exists(network["br-aaa/daily-backup"]));
        await ExportBillsAsync(months[1]);
        await _partners.InvoiceSecondMonthAsync(months[1]);
        await Cpo.ControlAsync($"cpo-sessions/{corrected["id"]}/bill", new { energyWh = 15_300 });
        await ChargeAsync(Card, 3_000);
        await ChargeAsync(_partners.DirectCard, 3_100);
        _facts["heldSale"] =
            (await ChargeAsync(_partners.HubCard, 900_000, isHeld: true)).Text("id");
        await Emsp.RunAsync("device", "revoke", "car/bia");
        await Emsp.ControlAsync("devices/erased", new { kind = "car", id = "bia" });
        _facts["fees"] = await _fees.FinishAsync();
        _facts["delay"] = _fees.Delay;
        await StartTransactionsAsync();

        // Four sales, and a credit and a free CDR for the write-off.
        _facts["partnerCdrs"] = await _partners.ListDirectCdrsAsync(6);
        await StoreAsync(months);
    }

    public void Dispose() => _fees.Dispose();

    /// <summary>Returns the time until 15:00 UTC of a day, when all of Brazil has that date.
    /// </summary>
    private static TimeSpan UntilDay(DateOnly month, int day) =>
        new DateTimeOffset(month.AddDays(day - 1), new TimeOnly(15, 0), TimeSpan.Zero) - Now;

    private async Task SetUpAsync()
    {
        // With the usual heartbeat, the time between two starts would extend every deadline.
        const long YearMs = 365L * 24 * 60 * 60 * 1_000;
        await network.FoundAsync(Rules.Default with { HeartbeatMs = YearMs, MonthEnd = false });
        await network.ConnectAsync();
        await network.ImportRoadsAsync();
        await File.WriteAllTextAsync(network["br-aaa/accounts.json"], Accounts);
        await File.WriteAllTextAsync(network["br-bbb/accounts.json"], Accounts);
        await _fees.SetUpAsync();
        await _partners.ConnectAsync();
        await AddPlansAsync(Emsp);
        await Emsp.EnrolAsync("car", "bia");
        await Emsp.ControlAsync("drivers", new { id = "ana", name = "Ana Conceição" });
        await Emsp.ControlAsync("drivers", new { id = "bia", name = "Bia Lima" });
        await Emsp.ControlAsync("cards", new { id = ErasedCard, driver = "bia", label = "1002" });
        await Cpo.EnrolAsync("car", "rui");
        await Cpo.ControlAsync("drivers", new { id = "rui", name = "Rui Araújo" });
        await Cpo.ControlAsync("cards", new { id = OwnCard, driver = "rui", label = "2001" });
        await Eventually.UntilAsync(
            () => network.CpoBackend.Cpo.Tokens.Find(ErasedCard) is not null);
        foreach (string card in (string[])[_partners.DirectCard, _partners.HubCard])
        {
            await Eventually.UntilAsync(
                () => network.Charger.IsAuthorizedAsync(card, default), card);
        }
    }

    private async Task RestartAsync(DateOnly month, int day, bool losesJournal = false)
    {
        await network.RestartAsync(UntilDay(month, day), losesJournal);
        await network.PublishAsync(Evse(A), Evse(A, 2));
        _sessionsToday = 0;
    }

    /// <summary>Reports a session of half an hour from earlier today, and returns it.</summary>
    private async Task<JsonNode> ChargeAsync(string card, int energyWh, bool isHeld = false)
    {
        OcppCharger charger = network.Charger;
        Timestamp from = MinutesAgo(480 - (45 * _sessionsToday++));
        JsonObject start = OcppCharger.Start(1, card, _meterWh);
        start["timestamp"] = $"{from}";
        JsonObject stop = new()
        {
            ["transactionId"] = await charger.StartAsync(start, default),
            ["meterStop"] = _meterWh += energyWh,
            ["timestamp"] = $"{from.Plus(TimeSpan.FromMinutes(30))}",
        };
        await charger.CallAsync("StopTransaction", stop, default);
        JsonNode session = await Cpo.FindAsync("cpo-sessions", "items", each =>
            each.Text("state") is "billed" or "recorded" or "held"
            && !_sessions.Contains(each.Text("id")));
        _sessions.Add(session.Text("id"));
        Invariant.Require(session.Text("state") is "held" ? isHeld : !isHeld, $"{session}");
        Console.WriteLine($"{card}: {energyWh} Wh, {session["state"]}");
        if (session.Text("home") == B.Value)
        {
            await Emsp.FindAsync(
                "session-history", "items",
                each => each.Number("energyWh") == energyWh && each.Text("state") == "ACCEPTED");
        }

        return session;
    }

    /// <summary>Closes, invoices and pays the open settlement period.</summary>
    private async Task SettleAsync()
    {
        await BookAsync();
        await Emsp.ApplyAsync(new ClosePeriod(++_period));
        await Cpo.FindAsync("money", "open", _ => true);
        await Cpo.ControlAsync($"invoices/{_period}/issued", new { });
        await Cpo.ApplyAsync(new ConfirmPayment(_period, 1, Nothing));
    }

    /// <summary>Books the changes that wait. Without a request, that can take a minute.</summary>
    private Task BookAsync() =>
        Task.WhenAll(network.Nodes.Select(each => each.ControlAsync("driver-bills")));

    private async Task ExportBillsAsync(DateOnly month)
    {
        foreach ((RunningNode node, string list) in
            from node in network.Nodes
            from list in (string[])["driver-bills", "journal"]
            select (node, list))
        {
            string path = $"/control/v1/{list}/file?month={month:yyyy-MM}&restored=true";
            using HttpResponseMessage file =
                await node.SendAsync("control", path, node.Token, null);
            file.EnsureSuccessStatusCode();
        }
    }

    /// <summary>Starts one for a member's driver, and one for a partner's.</summary>
    private async Task StartTransactionsAsync()
    {
        OcppCharger charger = network.Charger;
        _facts["charger"] = CompanyNetwork.ChargerName;
        _facts["password"] = network.ChargerPassword;
        _facts["meterStart"] = _meterWh;
        foreach ((int connector, string card, string name) in ((int, string, string)[])
            [(1, Card, "cardTransaction"), (2, _partners.DirectCard, "partnerTransaction")])
        {
            await charger.ReportAsync(connector, "Available", default);
            await Eventually.UntilAsync(() => charger.IsAuthorizedAsync(card, default), card);
            _facts[name] =
                await charger.StartAsync(OcppCharger.Start(connector, card, _meterWh), default);
            await charger.ReportAsync(connector, "Charging", default);
        }

        await Eventually.UntilAsync(
            () => Cpo.ControlAsync("cpo-sessions"),
            list => list.Items("items").Count(
                each => each.Text("state") == "charging" && each["cap"] is not null) == 2);
    }

    private async Task StoreAsync(DateOnly[] months)
    {
        await BookAsync();
        await new ResponseRecorder(network).StoreMoneyAsync(months);
        _facts["months"] = new JsonArray([.. months.Select(each => (JsonNode)$"{each:yyyy-MM}")]);
        _facts["stoppedAt"] = await network.StopAsync();
        await File.WriteAllTextAsync(network["facts.json"], $"{_facts}\n");
    }
}

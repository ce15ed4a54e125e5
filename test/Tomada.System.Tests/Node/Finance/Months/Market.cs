using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Finance.Months;

/// <summary>
/// Three German companies on whole nodes. Each has a driver, and sells energy in two currencies.
/// In euros, the second gives the first a rebate, and the first has a retail plan.
/// </summary>
internal sealed class Market : IAsyncDisposable
{
    /// <summary>0.50 plus 20% tax, so that no amount needs rounding.</summary>
    public const int CentsPerKwh = 60;

    private static readonly string[] s_ibans =
        ["DE09000000000000000001", "DE79000000000000000002", "DE52000000000000000003"];

    private int _sessions;

    public Market(DateTimeOffset start)
    {
        Clock = new(start);
        Network = new(s_ibans.Length, Clock);
        Bank = new(Clock);
        Members = [.. s_ibans.Select(Add)];
    }

    public static Currency[] Currencies { get; } = [Currency.Eur, Currency.Parse("CHF")];

    public TestClock Clock { get; }

    public TestNetwork Network { get; }

    public Bank Bank { get; }

    public Member[] Members { get; }

    public List<TrueCharge> Charges { get; } = [];

    public DateOnly Today => DateOnly.FromDateTime(Clock.GetUtcNow().UtcDateTime);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Log(string text) =>
        TestContext.Current.TestOutputHelper!.WriteLine($"{Today:ddd MM-dd} {text}");

    public async Task StartAsync()
    {
        await Network.StartAsync(Stop);

        // The only rule that differs from a new network's. It saves 4,000 empty blocks.
        Rules rules = Members[0].State.Rules;
        SetRules vote = new(rules with { Version = rules.Version + 1, HeartbeatMs = 86_400_000 });
        await Members[0].SubmitAsync(vote);
        await Members[1].SubmitAsync(vote);
        foreach (Member each in Members)
        {
            await SetUpAsync(each);
        }

        await Members[0].CallAsync(
            "plans",
            """
            {"name":"Basic","rules":[
              {"currency":"EUR","energyBasisPoints":15000,"otherBasisPoints":10000}]}
            """);
        await Members[0].CallAsync("plans/assigned", """{"plan":"Basic","isDefault":true}""");
        await Members[1].CallAsync(
            "agreements",
            """
            {"cpo":"de-bbb","emsp":"de-aaa","reason":"volume","rules":[
              {"currency":"EUR","energyBasisPoints":9000,"otherBasisPoints":10000}]}
            """);
        JsonNode offers = await Members[0].RunAsync(Eventually.UntilAsync(
            () => Members[0].CallAsync("agreements"),
            each => each["agreements"]!.AsArray().Count > 0));
        await Members[0].CallAsync(
            "agreements/accepted", $$"""{"id":"{{offers["agreements"]![0]!["id"]}}"}""");
    }

    /// <summary>Taps a card and charges. Returns the session, or why the card was rejected.
    /// </summary>
    public async Task<(SessionId? Id, string? Why)> ChargeAsync(
        Member emsp, Member cpo, Currency currency, int kwh)
    {
        (CpoService service, EvseId evse) = (cpo.Get<CpoService>(), EvseOf(cpo, currency));
        CardVerdict verdict =
            await service.Cards.AuthorizeAsync("one", [evse], new(emsp.Card, evse), Stop);
        if (verdict.Reply is not { } allowed)
        {
            return (null, verdict.Why);
        }

        Timestamp start = cpo.Node.Ledger.Now();
        await Network.AdvanceAsync(TimeSpan.FromMinutes(20));
        await service.Reports.ReportAsync(new ReportRequest(
            MessageId.Parse($"00000000-0000-7000-8000-{++_sessions:D12}"), evse, start,
            [new(cpo.Node.Ledger.Now(), kwh * 1_000)], allowed.Authorization,
            Reason: SessionEndReason.Driver));
        Cdr? cdr = await cpo.RunAsync(Eventually.UntilAsync(
            () => cpo.State.Cdrs.Values.FirstOrDefault(each => each.Period.From == start),
            each => each?.State == CdrState.Accepted, "an accepted CDR"));
        return (cdr!.Session, null);
    }

    public ValueTask DisposeAsync() => Network.DisposeAsync();

    private static EvseId EvseOf(Member cpo, Currency currency) =>
        new(cpo.Id, $"e{Array.IndexOf(Currencies, currency)}");

    private Member Add(string iban, int index)
    {
        CompanyId id = CompanyId.Parse($"de-{new string((char)('a' + index), 3)}");
        InProcessNode node = Network.Add(config => config with
        {
            Company = id,
            Network = config.Network with
            {
                Simulated = false,
                Currency = Currency.Eur,
                TimeZone = "Europe/Berlin",
            },
        });
        return new Member(Network, node, id, iban);
    }

    private async Task SetUpAsync(Member company)
    {
        IEnumerable<string> accounts = Members.Select((each, at) => $$"""
            {"company": "{{each.Id}}", "name": "{{each.Id}} GmbH", "iban": "{{each.Iban}}",
             "bic": "TESTDEFFXXX", "taxId": "DE12345678{{at}}", "address": "Road 1",
             "postcode": "10115", "town": "Berlin", "country": "DE"}
            """);
        await File.WriteAllTextAsync(
            Path.Combine(company.Node.Data, "accounts.json"),
            $$"""{"accounts": [{{string.Join(',', accounts)}}]}""", Stop);
        company.Get<Roaming.Cards.CardService>().Add(new(company.Card, Driver: "driver"));
        await company.SubmitAsync(LedgerWorld.Site(company.Id));
        foreach (Currency currency in Currencies)
        {
            EvseId evse = EvseOf(company, currency);
            TariffId tariff = new(company.Id, evse.Name);
            await company.SubmitAsync(new PutOcpiTariff(tariff, new(
                currency, TaxIncluded.No, [new([new(PriceDimension.Energy, 500_000, 200_000, 1)])],
                null, null, ZoneData.Newest)));
            await company.SubmitAsync(LedgerWorld.Plug(evse) with { Tariff = tariff });
        }
    }
}

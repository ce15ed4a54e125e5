using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Import.Tests.Publish;

/// <summary>A mistyped time zone or currency is rejected before it is submitted.</summary>
public class KnownNamesTests
{
    [Theory]
    [InlineData("America/Sao Paulo", "did you mean America/Sao_Paulo?")]
    [InlineData("america/são_paulo", "did you mean America/Sao_Paulo?")]
    [InlineData("Europe/Berlni", "did you mean Europe/Berlin?")]
    [InlineData("Brasil/Recife", "did you mean America/Recife?")]
    [InlineData("Lisboa", "did you mean Europe/Lisbon?")]
    [InlineData("Mars/Olympus", "use a name such as America/Bahia")]
    [InlineData("UTC-3", "use a name such as America/Bahia, or UTC-03:00 for a fixed offset")]
    [InlineData("GMT+530", "use a name such as America/Bahia, or UTC+05:30 for a fixed offset")]
    [InlineData("/", "use a name such as America/Bahia")]
    public void An_unknown_zone_gets_a_suggestion(string zone, string advice) => Assert.Equal(
        $"file.json: timeZone: '{zone}' is not an IANA time zone; {advice}",
        Rejection(Location(zone)));

    [Theory]
    [InlineData("BRR", "did you mean BRL?")]
    [InlineData("UER", "did you mean EUR?")]
    [InlineData("QQQ", "use a code such as BRL or EUR")]
    public void An_unknown_currency_gets_a_suggestion(string code, string advice) => Assert.Equal(
        $"file.json: currency: '{code}' is not an active ISO 4217 currency; {advice}",
        Rejection(Tariff(code)));

    [Fact]
    public void Known_names_pass() => Assert.All<Body>(
        [
            Location("America/Bahia"), Location("UTC"), Location("UTC+05:30"),
            Location("UTC-03:00"), Tariff("JPY"),
        ],
        each => Content.RequireKnownNames(each, "file.json"));

    private static string Rejection(Body body) => Assert.Throws<UserException>(
        () => Content.RequireKnownNames(body, "file.json")).Message;

    private static PutLocation Location(string zone) =>
        new(LocationId.Parse("br-aaa/site"), "Site", "Road 1", "Town", 0, 0, zone);

    private static PutTariff Tariff(string currency) => new(
        TariffId.Parse("br-aaa/day"),
        new Tariff(
            Currency.Parse(currency),
            [new TariffElement([new PriceComponent(TariffDimension.Energy, 2_000_000, 1)])]));
}

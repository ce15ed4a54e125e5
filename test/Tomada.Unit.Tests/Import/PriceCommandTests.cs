using System.Text.Json.Nodes;
using Tomada.Cli.Commands;
using Tomada.Common;

namespace Tomada.Import.Tests;

/// <summary><c>tomada price</c> says what a session costs, line by line.</summary>
public class PriceCommandTests
{
    private const string Tariff = """
        {"currency":"EUR","elements":[{"price_components":[
          {"type":"FLAT","price":0.50,"vat":20.0,"step_size":1},
          {"type":"ENERGY","price":0.25,"vat":10.0,"step_size":1},
          {"type":"PARKING_TIME","price":2.00,"vat":20.0,"step_size":1}]}]}
        """;

    [Fact]
    public void A_session_is_priced_line_by_line_and_the_lines_are_the_total()
    {
        string folder = Directory.CreateTempSubdirectory("tomada-").FullName;
        try
        {
            string tariff = Path.Combine(folder, "tariff.json");
            string json = Path.Combine(folder, "price.json");
            File.WriteAllText(tariff, Tariff);
            int code = PriceCommand.Create()
                .Parse([tariff, "charge:60m:20kWh", "park:60m", "--json", json]).Invoke();
            Assert.Equal(ExitCodes.Passed, code);
            JsonNode price = JsonNode.Parse(File.ReadAllText(json))!;
            Assert.Equal(
                [7.50m, 8.50m],
                price["results"]!.AsArray().Select(each => each!["measured"]!.GetValue<decimal>()));
            Assert.Equal(
                7_500_000,
                price["lines"]!.AsArray().Sum(each => each!["costMicros"]!.GetValue<long>()));
            Assert.Equal(3, price["lines"]!.AsArray().Count);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}

using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

public sealed class DemoTests(OutsideNetwork network)
    : IClassFixture<OutsideNetwork>
{
    [Fact(Timeout = 2 * Waiting.TestMs)]
    public async Task More_companies_join_and_carry_on_without_the_leader()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        (int companies, int survivors) = CheckLevel.IsLong ? (10, 7) : (4, 3);
        string file = Path.Combine(network.NewFolder(), "results.json");

        Ended demo = await OutsideProcess.RunAsync(
            stop, "demo", "--once", "--companies", $"{companies}", "--json", file);

        Assert.True(demo.ExitCode == 0, demo.ToString());
        Dictionary<string, double> measured = JsonNode
            .Parse(await File.ReadAllTextAsync(file, stop))!["results"]!.AsArray()
            .ToDictionary(each => (string)each!["id"]!, each => (double)each!["measured"]!);
        Assert.Equal(companies, measured["companies-admitted"]);
        Assert.InRange(measured["degraded-trip"], 2, 3);
        Assert.Equal(survivors, measured["degraded-charge"]);
        Assert.Equal(1, measured["degraded-settlement"]);
        Assert.Equal(companies, measured["degraded-caught-up"]);
        Assert.Equal(1, measured["tampering-detected"]);
    }
}

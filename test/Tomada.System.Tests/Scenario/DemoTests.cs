using System.Text.Json;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Api.Tests.Contract;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

public sealed class DemoTests(OutsideNetwork network)
    : IClassFixture<OutsideNetwork>
{
    [Fact(Timeout = 2 * Waiting.TestMs)]
    public async Task The_clock_waits_for_a_car_and_more_companies_carry_on_without_the_leader()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        (int companies, int survivors) = (10, 7);
        string file = Path.Combine(network.NewFolder(), "results.json");
        string kept = network.NewFolder();

        await using OutsideProcess running = OutsideProcess.Start(
            OutsideProcess.Today,
            ["demo", "--once", "--keep", "--companies", $"{companies}", "--json", file],
            ("TMPDIR", kept));
        if (OperatingSystem.IsLinux())
        {
            await DelayAliceAsync(running, stop);
        }

        Ended demo = await running.EndAsync(stop);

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
        string folder = Directory.GetDirectories(kept, "tomada-demo-*").Single();
        await AssertResponsesAsync(Path.Combine(folder, "br-aaa", "node"), stop);
    }

    /// <summary>Freezes her car on the road, until the clock runs in real time.</summary>
    private static async Task DelayAliceAsync(OutsideProcess demo, CancellationToken stop)
    {
        await demo.Lines.ReadAllAsync(stop).FirstAsync(line => line.Contains("Leaves"), stop);
        using HttpClient http =
            new() { BaseAddress = new(demo.Output.Split().First(word => word.StartsWith("http"))) };
        await demo.FreezeChildAsync("car-1.json", () => Eventually.UntilAsync(
            async () =>
            {
                JsonNode clock =
                    JsonNode.Parse(await http.GetStringAsync("/v1/network", stop))!["clock"]!;
                TimeSpan ahead = (DateTimeOffset)clock["now"]! - TimeProvider.System.GetUtcNow();
                Assert.True(ahead < TimeSpan.FromDays(1), "The clock did not wait for the car.");

                // The clock is ahead of the wall by an hour only after it has sped up.
                return ahead > TimeSpan.FromHours(1) && (int)clock["factor"]! == 1;
            },
            "the clock to wait for the car"));
    }

    /// <summary>The demo's ledger has every kind of record, which generated clients must read.
    /// </summary>
    private static async Task AssertResponsesAsync(string data, CancellationToken stop)
    {
        File.Delete(Path.Combine(data, NodeEndpoints.FileName));
        await using OutsideProcess node = OutsideProcess.Tomada("node", "--data", data);
        await Eventually.UntilAsync(() => NodeEndpoints.TryLoad(data)?.Http is not null);
        NodeEndpoints at = NodeEndpoints.TryLoad(data)!;
        await CrawlAsync(
            at.Http!, "/openapi/v1.json", "/v1/trips/{id}", "/v1/cdrs", "/v1/blocks/{height}",
            "/v1/transactions/{id}");
        await CrawlAsync(
            at.Control!, "/control/v1/openapi.json", "/control/v1/cdrs",
            "/control/v1/journal/lines", "/control/v1/statements/{period}");

        async Task CrawlAsync(string address, string document, params string[] expected)
        {
            using HttpClient http = new() { BaseAddress = new($"http://{address}") };
            http.DefaultRequestHeaders.Authorization =
                new("Bearer", ControlToken.LoadOrCreate(data));
            ApiCrawler crawler =
                new(http, JsonElement.Parse(await http.GetStringAsync(document, stop)));
            await crawler.RunAsync(stop);
            TestContext.Current.TestOutputHelper!.WriteLine(string.Join(' ', crawler.Checked));
            Assert.Empty(crawler.Faults.Distinct());
            Assert.Empty(expected.Except(crawler.Checked));
        }
    }
}

using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>An operator follows docs/how-to/recover.md.</summary>
public sealed class RecoverTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_damaged_file_and_then_an_erased_directory_come_back_with_the_events()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork network = new();
        Company company = network.C;
        (string backups, string events) = (network.NewFolder(), network.NewFolder());
        await Task.WhenAll(
            network.All.Select(each => each.InitAsync(stop, network.InitOptions(founders: 3))));
        OcppSite.Configure(company, "backup", new JsonObject { ["shipTo"] = events });
        await TestNetwork.StartAsync(network.All, stop);
        await company.EnrolAsync("car", "ana", stop);
        await RunAsync(company, 0, "backup", "--out", Path.Combine(backups, "own"));
        await company.EnrolAsync("car", "bruno", stop);
        await RunAsync(company, 0, "device", "revoke", "car/ana");
        string[] recover = ["recover", "--json", "--backup", backups];

        // The original still votes, so even --yes leaves it alone.
        await using Company drill = new(company.Id, network.NewFolder());
        Assert.Contains("add --take-over", await RunAsync(drill, 1, [.. recover, "--yes"]));
        Assert.False(Directory.Exists(drill.Data));

        string foreign = Path.Combine(network.NewFolder(), "foreign");
        await RunAsync(network.A, 0, "backup", "--out", foreign);
        await company.StopAsync();
        await File.WriteAllTextAsync(Path.Combine(company.Data, "cards.db"), "damaged", stop);
        string damaged = await RunAsync(company, 1, [.. recover, "--backup", foreign]);
        Assert.Contains("cards.db is damaged", damaged);
        Assert.Contains("belongs to br-aaa", damaged);
        Assert.Contains("\"outcome\":\"planned\"", damaged);
        Assert.Equal("damaged", File.ReadAllText(Path.Combine(company.Data, "cards.db")));

        Directory.Delete(company.Data, recursive: true);
        JsonNode done = JsonNode.Parse(await RunAsync(company, 0, [.. recover, "--yes"]))!;
        Assert.StartsWith(events, (string?)done["steps"]![0]!["events"], StringComparison.Ordinal);
        Assert.Equal("""["payments","invoices"]""", done["holds"]!.ToJsonString());
        company.Launch();
        await company.RunningAsync(stop);
        string devices = await RunAsync(company, 0, "device", "list");
        Assert.Contains("car/bruno", devices);
        Assert.DoesNotContain("car/ana", devices);
        await network.OneRootAsync(stop);
    }

    private static async Task<string> RunAsync(
        Company company, int exitCode, params string[] command)
    {
        Ended ended = await company.RunAsync(Stop, command);
        Assert.True(ended.ExitCode == exitCode, ended.ToString());
        return ended.Output;
    }
}

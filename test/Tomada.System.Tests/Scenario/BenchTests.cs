using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>The measuring command works; what it measures is nothing for a test to judge.</summary>
public sealed class BenchTests(OutsideNetwork network)
    : IClassFixture<OutsideNetwork>
{
    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_bench_of_one_company_measures_and_writes_json()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string folder = network.NewFolder();
        string file = Path.Combine(folder, "bench.json");
        await using OutsideProcess bench = OutsideProcess.Start(
            "dotnet",
            [
                Path.Combine(AppContext.BaseDirectory, "tomada.dll"), "bench", "consensus",
                "--n", "1", "--seconds", "1", "--warmup", "1", "--clients", "4", "--rates", "20",
                "--json", file,
            ],
            ("TMPDIR", folder));
        Ended ended = await bench.EndAsync(stop);
        Assert.True(ended.ExitCode == 0, ended.ToString());

        JsonNode json = JsonNode.Parse(await File.ReadAllTextAsync(file, stop))!;
        Assert.Equal("bench consensus", json["command"]!.GetValue<string>());
        Assert.True(json["passed"]!.GetValue<bool>());
        JsonNode[] results = [.. json["results"]!.AsArray().Select(each => each!)];
        foreach (string what in (string[])[
            "n1-4-clients-rate", "n1-20-per-second-rate", "n1-4-clients-switches",
            "n1-4-clients-allocated"])
        {
            JsonNode rate = Assert.Single(
                results,
                each => each["id"]!.GetValue<string>().EndsWith(what, StringComparison.Ordinal));
            Assert.True(rate["measured"]!.GetValue<double>() > 0, rate.ToJsonString());
        }

        // Nothing is left of the processes and their data.
        Assert.Equal(["bench.json"], Directory.EnumerateFileSystemEntries(folder)
            .Select(Path.GetFileName)
            .Where(each => !each!.StartsWith("clr-", StringComparison.Ordinal)));
    }

    /// <summary>A slow machine only adds time, so a lower figure means a bypassed relay.</summary>
    [Fact(Timeout = Waiting.TestMs)]
    public async Task No_decision_is_faster_than_the_simulated_links_allow()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        string file = Path.Combine(network.NewFolder(), "bench.json");
        Ended ended = await OutsideProcess.RunAsync(
            stop, "bench", "consensus", "--n", "3", "--rtt", "200", "--uplink", "50", "--clients",
            "1", "--seconds", "3", "--warmup", "5", "--json", file);

        // The exit code depends on the machine's speed.
        Assert.True(File.Exists(file), ended.ToString());
        JsonNode p50 = Assert.Single(
            JsonNode.Parse(await File.ReadAllTextAsync(file, stop))!["results"]!.AsArray(),
            each => (double?)each!["limit"] == 420)!;

        // Two of three members are a quorum, so a follower needs only three message delays.
        Assert.True((double)p50["measured"]! >= 300, ended.ToString());
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_baseline_is_compared_in_alternating_rounds()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        string file = Path.Combine(network.NewFolder(), "bench.json");
        Ended ended = await OutsideProcess.RunAsync(
            stop, "bench", "consensus", "--n", "1", "--seconds", "1", "--warmup", "5",
            "--clients", "4", "--rounds", "2", "--json", file,
            "--baseline", Path.Combine(AppContext.BaseDirectory, "tomada.dll"));
        Assert.True(ended.ExitCode == 0, ended.ToString());

        Assert.Equal(
            "tbbt",
            string.Concat(ended.Output.Split('\n')
                .Where(line => line.Contains(", 4 clients: ", StringComparison.Ordinal))
                .Select(line => line[0])));
        JsonNode? cpu = Assert.Single(
            JsonNode.Parse(await File.ReadAllTextAsync(file, stop))!["results"]!.AsArray(),
            each => (string?)each!["id"] == "n1-4-clients-cpu-beside-baseline");
        Assert.True((double)cpu!["ratio"]! > 0, ended.ToString());
    }

    [Theory(Timeout = Waiting.TestMs)]
    [InlineData("--samples=2", "ocpi-cdr-p95", "ocpi-second-pull")]
    [InlineData("--memory", "ocpi-memory-on-resident", "ocpi-off-resources")]
    public async Task A_small_OCPI_bench_measures(string option, string positive, string zero)
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        string file = Path.Combine(network.NewFolder(), "bench.json");
        Ended ended = await OutsideProcess.RunAsync(
            stop, "bench", "ocpi", option, "--evses", "20", "--others", "20", "--seconds", "1",
            "--json", file);

        // The exit code depends on the machine's speed.
        Assert.True(File.Exists(file), ended.ToString());
        Dictionary<string, double> results = ReadResults(file);
        Assert.True(results[positive] > 0, ended.ToString());
        Assert.Equal((0, 0), (results[zero], results["ocpi-violations"]));
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_small_bench_of_whole_sessions_ends_with_the_right_totals()
    {
        CheckLevel.RequireLong();
        string file = Path.Combine(network.NewFolder(), "bench.json");
        Ended ended = await OutsideProcess.RunAsync(
            TestContext.Current.CancellationToken, "bench", "sessions", "--rate", "1", "--seconds",
            "2", "--warmup", "0", "--minute-ms", "50", "--stations", "6", "--aged-transactions",
            "20", "--aged-sessions", "3000", "--json", file);

        Assert.True(ended.ExitCode == 0, ended.ToString());
        Dictionary<string, double> results = ReadResults(file);
        Assert.True(results["checked-sessions"] > 1, ended.ToString());
        Assert.Equal(0, results["wrong-totals"]);
    }

    [Fact(Timeout = 4 * Waiting.TestMs)]
    public async Task Every_call_of_the_operations_bench_succeeds_on_a_small_month()
    {
        CheckLevel.RequireLong();
        string file = Path.Combine(network.NewFolder(), "bench.json");
        Ended ended = await OutsideProcess.RunAsync(
            TestContext.Current.CancellationToken, "bench", "sessions", "--operations", "--month",
            "3000", "--rounds", "1", "--limit", "3600", "--json", file);

        Assert.True(ended.ExitCode == 0, ended.ToString());
        Assert.Contains("GET session-history text=nowhere", ReadResults(file));
    }

    internal static Dictionary<string, double> ReadResults(string file) =>
        JsonNode.Parse(File.ReadAllText(file))!["results"]!.AsArray()
            .ToDictionary(each => (string)each!["id"]!, each => (double)each!["measured"]!);
}

using System.Text.RegularExpressions;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>A Prometheus server that scrapes one node and evaluates its alert rules.</summary>
internal sealed partial class Prometheus(OutsideProcess process) : IAsyncDisposable
{
    private readonly HttpClient _http = new();

    public static bool CanRun { get; } = (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator)
        .Any(folder => File.Exists(Path.Combine(folder, "promtool")));

    /// <summary>Starts it with the manual's configuration and short intervals.</summary>
    public static async Task<Prometheus> StartAsync(
        string folder, string target, string rules, CancellationToken stop)
    {
        string file = Path.Combine(folder, "prometheus.yml");
        await File.WriteAllTextAsync(Path.Combine(folder, "alerts.yml"), rules, stop);
        await File.WriteAllTextAsync(
            file,
            $$"""
            global: { scrape_interval: 1s, evaluation_interval: 1s }
            rule_files: [alerts.yml]
            scrape_configs:
              - job_name: tomada
                static_configs:
                  - targets: ["{{target}}"]
            """,
            stop);
        return new Prometheus(OutsideProcess.Start(
            "prometheus",
            [
                $"--config.file={file}", $"--storage.tsdb.path={folder}/data",
                "--web.listen-address=127.0.0.1:0",
            ]));
    }

    /// <summary>Returns the labels of each series that a query finds now.</summary>
    public async Task<JsonArray> QueryAsync(string query, CancellationToken stop)
    {
        await Eventually.UntilAsync(
            () => process.HasExited || (Listening().IsMatch(process.Errors)
                && process.Errors.Contains("Server is ready", StringComparison.Ordinal)),
            "Prometheus to start");
        Assert.False(process.HasExited, process.Errors);
        string address = Listening().Match(process.Errors).Groups[1].Value;
        using HttpResponseMessage response = await _http.GetAsync(
            new Uri($"http://{address}/api/v1/query?query={Uri.EscapeDataString(query)}"), stop);
        string text = await response.Content.ReadAsStringAsync(stop);
        Assert.True(response.IsSuccessStatusCode, $"{query}: {text}");
        return [.. JsonNode.Parse(text)!["data"]!["result"]!.AsArray()
            .Select(each => each!["metric"]!.DeepClone())];
    }

    /// <summary>Waits until a query finds something.</summary>
    public Task<JsonArray> FindAsync(string query, CancellationToken stop) =>
        Eventually.UntilAsync(() => QueryAsync(query, stop), found => found.Count > 0, query);

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return process.DisposeAsync();
    }

    [GeneratedRegex("""msg="Listening on".* address=(127\.0\.0\.1:[0-9]+)""")]
    private static partial Regex Listening();
}

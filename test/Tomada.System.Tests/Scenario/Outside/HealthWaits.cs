using System.Diagnostics;
using System.Net;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>Waits for the results of a node's health checks.</summary>
internal static class HealthWaits
{
    /// <summary>Waits until a check fails for a subject, with a text in its message.</summary>
    public static async Task<string> FailsAsync(
        this Company company, string code, string subject, CancellationToken stop,
        string text = "")
    {
        long began = Stopwatch.GetTimestamp();
        JsonNode health = await Eventually.UntilAsync(
            async () => (await company.StatusAsync(stop))["health"]!,
            seen => Find(seen) is not null,
            $"{company.Id} to report {code} {subject}");
        string message = (string)Find(health)!["message"]!;
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{company.Id} {code} after {Stopwatch.GetElapsedTime(began)}: {message}");
        return message;

        JsonNode? Find(JsonNode problems) => problems.AsArray().FirstOrDefault(each =>
            (string?)each!["code"] == code
            && (string?)each["subject"] == subject
            && ((string)each["message"]!).Contains(text, StringComparison.Ordinal));
    }

    /// <summary>Waits until the node has started and all its checks pass.</summary>
    public static Task HealthyAsync(this Company company, CancellationToken stop) =>
        Eventually.UntilAsync(
            async () => (await company.ControlAsync("/control/v1/health", null, stop)).Json,
            seen => (bool)seen["ready"]! && seen["problems"]!.AsArray().Count == 0,
            $"all health checks of {company.Id} to pass");

    /// <summary>Asserts that both listeners report the node as alive, but not ready.</summary>
    public static async Task AssertNotReadyAsync(
        this Company company, string code, CancellationToken stop)
    {
        foreach ((string listener, string live) in
            ((string, string)[])[("http", "/healthz"), ("control", "/livez")])
        {
            Answer ready =
                await company.SendAsync(HttpMethod.Get, listener, "/readyz", null, null, stop);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, ready.Status);
            Assert.Contains(code, ready.Text, StringComparison.Ordinal);
            Answer alive =
                await company.SendAsync(HttpMethod.Get, listener, live, null, null, stop);
            Assert.Equal(HttpStatusCode.OK, alive.Status);
        }
    }

    /// <summary>Waits until the node has logged a text.</summary>
    public static Task LogsAsync(this Company company, string text) =>
        Eventually.UntilAsync(
            () => company.Node.Output.Contains(text, StringComparison.Ordinal),
            $"{company.Id} to log '{text}'");
}

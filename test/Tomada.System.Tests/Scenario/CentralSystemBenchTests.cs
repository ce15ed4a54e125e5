using System.Collections.Concurrent;
using System.Net;
using System.Net.WebSockets;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Tomada.Scenario.Tests;

/// <summary>Runs <c>tomada bench sessions</c> against a minimal central system.</summary>
public sealed class CentralSystemBenchTests : IDisposable
{
    private readonly ConcurrentQueue<(string Path, string Action, JsonNode Payload)> _calls = [];
    private readonly string _file = Path.GetTempFileName();

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Another_central_system_gets_the_sessions_that_are_reported()
    {
        Ended ended = await RunAsync("Accepted", TestContext.Current.CancellationToken);

        Assert.True(ended.ExitCode == 0, ended.ToString());
        Dictionary<string, double> results = BenchTests.ReadResults(_file);
        Assert.Equal(
            Enumerable.Range(0, 26).Select(each => $"/its/path/station-{each}").ToHashSet(),
            [.. _calls.Select(each => each.Path)]);
        Assert.Contains(Of("StartTransaction"), each => (string?)each["idTag"] == "CARD1");
        Assert.Equal(Of("StopTransaction").Count(), results["completed-sessions"]);
        Assert.Equal(Of("MeterValues").Count(), 45 * results["completed-sessions"]);
        Assert.Equal(
            Of("StopTransaction").Sum(each => (long)each["meterStop"]!)
            - Of("StartTransaction").Sum(each => (long)each["meterStart"]!),
            results["completed-energy"]);
        Assert.True(results["central-system-memory"] > 0, ended.ToString());
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_rejected_transaction_fails_the_run()
    {
        Ended ended = await RunAsync("Invalid", TestContext.Current.CancellationToken);

        Assert.True(ended.ExitCode == 1, ended.ToString());
        Assert.Contains("StartTransaction got Invalid.", ended.Output, StringComparison.Ordinal);
    }

    public void Dispose() => File.Delete(_file);

    private IEnumerable<JsonNode> Of(string action) =>
        _calls.Where(each => each.Action == action).Select(each => each.Payload);

    private async Task<Ended> RunAsync(string startStatus, CancellationToken stop)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(at => at.Listen(IPAddress.Loopback, 0));
        await using WebApplication server = builder.Build();
        server.UseWebSockets().Run(context => ServeAsync(context, startStatus));
        await server.StartAsync(stop);
        return await OutsideProcess.RunAsync(
            stop, "bench", "sessions", "--central-system",
            $"ws://{new Uri(server.Urls.Single()).Authority}/its/path", "--pids",
            $"{Environment.ProcessId}", "--rate", "1", "--seconds", "1", "--warmup", "0",
            "--minute-ms", "20", "--stations", "26", "--json", _file);
    }

    private async Task ServeAsync(HttpContext context, string startStatus)
    {
        using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync("ocpp1.6");
        byte[] buffer = new byte[4_096];
        while (await socket.ReceiveAsync(buffer, context.RequestAborted) is { Count: > 0 } read)
        {
            JsonNode call = JsonNode.Parse(buffer.AsSpan(0, read.Count))!;
            string action = (string)call[2]!;
            _calls.Enqueue((context.Request.Path, action, call[3]!));
            string status = action == "StartTransaction" ? startStatus : "Accepted";
            string response =
                $$"""[3,"{{call[1]}}",{"idTagInfo":{"status":"{{status}}"},"transactionId":1}]""";
            await socket.SendAsync(
                Encoding.UTF8.GetBytes(response), WebSocketMessageType.Text, endOfMessage: true,
                context.RequestAborted);
        }
    }
}

using System.Net;
using System.Text.RegularExpressions;
using Tomada.Api.Control;
using Tomada.Node.Control.Http;

namespace Tomada.Node.Tests.Hosting;

/// <summary>Calls every control route before and after the node's features have started.</summary>
public sealed partial class ReadinessTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Once_a_node_is_ready_every_route_has_its_services()
    {
        await using TestNetwork network = new(founders: 1);
        InProcessNode node = network.Add();
        await node.StartAsync(Stop);

        Assert.All(await CallEveryRouteAsync(node), each =>
        {
            Assert.NotEqual(HttpStatusCode.InternalServerError, each.Status);
            Assert.DoesNotContain("its network is not formed", each.Text, StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task Before_the_network_exists_only_the_routes_without_a_ledger_work()
    {
        await using TestNetwork network = new(founders: 2);
        InProcessNode node = network.Add();
        node.Launch();
        await node.WatchAsync(
            () => Task.FromResult(node.Addresses?.Control is not null), "to listen", Stop);

        List<Call> calls = await CallEveryRouteAsync(node);
        Assert.DoesNotContain(calls, each => each.Status == HttpStatusCode.InternalServerError);
        Assert.Equal(
            [
                "/audit-log", "/chain/progress", "/company-details", "/health", "/import",
                "/network", "/notifications", "/ocpp/chargers", "/ocpp/gateway",
                "/ocpp/power-limits",
                "/openapi.json", "/restore", "/shipping", "/sign-in", "/sign-in/methods", "/staff",
                "/staff/sign-ins", "/stations", "/status", "/tokens",
            ],
            from call in calls
            where call.Method == "get" && call.Status != HttpStatusCode.ServiceUnavailable
            orderby call.Path
            select call.Path[ControlRoutes.Prefix.Length..]);
    }

    /// <summary>Each body is invalid JSON, so that no route changes anything.</summary>
    private static async Task<List<Call>> CallEveryRouteAsync(TestNode node)
    {
        string token =
            await File.ReadAllTextAsync(Path.Combine(node.Data, ControlToken.FileName), Stop);
        using HttpClient http = new() { BaseAddress = new($"http://{node.Addresses!.Control}") };
        http.DefaultRequestHeaders.Authorization = new("Bearer", token.Trim());
        string document = await http.GetStringAsync($"{ControlRoutes.Prefix}/openapi.json", Stop);
        List<Call> calls = [];
        foreach ((string path, JsonNode? methods) in JsonNode.Parse(document)!["paths"]!.AsObject())
        {
            foreach (string method in methods!.AsObject().Select(each => each.Key))
            {
                using HttpRequestMessage request =
                    new(HttpMethod.Parse(method), Parameter().Replace(path, "1"));
                request.Content = method == "post" ? new StringContent("{") : null;
                using HttpResponseMessage response = await http.SendAsync(request, Stop);
                string text = await response.Content.ReadAsStringAsync(Stop);
                calls.Add(new(method, path, response.StatusCode, text));
            }
        }

        Assert.True(calls.Count > 100, $"The document has only {calls.Count} routes.");
        return calls;
    }

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Parameter();

    private sealed record Call(string Method, string Path, HttpStatusCode Status, string Text);
}

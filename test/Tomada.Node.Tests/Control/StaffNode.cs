using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Control;

/// <summary>The control API's listener without a network behind it, and somebody who calls it.
/// </summary>
internal sealed class StaffNode : IAsyncDisposable
{
    public const string Token = "0123456789abcdef";

    /// <summary>A route that says no role.</summary>
    public const string Unnamed = "/unnamed";

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseCookies = false });
    private readonly string _directory = Directory.CreateTempSubdirectory("tomada-test-").FullName;
    private readonly NodeMetrics _metrics = new();
    private readonly CounterTotals _totals = new();
    private WebApplication _application = null!;

    public FakeTimeProvider Wall { get; } = new(DateTimeOffset.UtcNow);

    public Uri Address => new(_application.Urls.First());

    public LogLines Log { get; } = new();

    /// <summary>The sign-in's cookie as a browser would send it.</summary>
    public string? Cookie { get; set; }

    public IEnumerable<RouteEndpoint> Routes => ((IEndpointRouteBuilder)_application).DataSources
        .SelectMany(each => each.Endpoints).OfType<RouteEndpoint>();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<StaffNode> StartAsync()
    {
        StaffNode node = new();
        await File.WriteAllTextAsync(
            Path.Combine(node._directory, ControlToken.FileName), Token, Stop);
        node._application = ControlServer.Build(
            new IPEndPoint(IPAddress.Loopback, 0),
            node._directory,
            new NodeStatus(CompanyId.Parse("br-aaa"), node._metrics, node._totals),
            node.Log,
            node.Wall);
        node._application.MapGet($"/control/v1{Unnamed}", () => TypedResults.Ok());
        await node._application.StartAsync(Stop);
        return node;
    }

    /// <summary>Follows a link of the operator, and keeps the cookie.</summary>
    public async Task SignInAsync(params string[] roles)
    {
        using HttpResponseMessage answer = await RedeemAsync(await LinkAsync(roles));
        Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
        string set = Assert.Single(answer.Headers.GetValues("Set-Cookie"));
        Assert.Contains("httponly", set, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("samesite=strict", set, StringComparison.OrdinalIgnoreCase);
        Cookie = set.Split(';')[0];
    }

    /// <summary>The code of a new link.</summary>
    public async Task<string> LinkAsync(params string[] roles)
    {
        using HttpResponseMessage answer = await SendAsync(
            HttpMethod.Post, "/control/v1/links",
            new JsonObject { ["roles"] = new JsonArray([.. roles.Select(x => (JsonNode)x)]) },
            request => request.Headers.Authorization = new("Bearer", Token));
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        JsonNode link = (await answer.Content.ReadFromJsonAsync<JsonNode>(Stop))!;
        string address = link["address"]!.GetValue<string>();
        Assert.StartsWith($"{Address}company#code=", address, StringComparison.Ordinal);
        return address.Split('=')[1];
    }

    public Task<HttpResponseMessage> RedeemAsync(string code) => SendAsync(
        HttpMethod.Post, "/control/v1/sign-in", new JsonObject { ["code"] = code });

    /// <summary>Sends as the node's own page would, unless the request is changed.</summary>
    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method, string path, JsonObject? body = null,
        Action<HttpRequestMessage>? change = null)
    {
        using HttpRequestMessage request = new(method, new Uri(Address, path));
        if (body is not null)
        {
            request.Content = new StringContent(body.ToJsonString());
        }

        if (Cookie is not null)
        {
            request.Headers.Add("Cookie", Cookie);
        }

        request.Headers.Add("Sec-Fetch-Site", "same-origin");
        if (method != HttpMethod.Get)
        {
            request.Headers.Add("Origin", Address.GetLeftPart(UriPartial.Authority));
        }

        change?.Invoke(request);
        return await _http.SendAsync(request, Stop);
    }

    public async Task<HttpStatusCode> StatusAsync(
        HttpMethod method, string path, JsonObject? body = null,
        Action<HttpRequestMessage>? change = null)
    {
        using HttpResponseMessage answer = await SendAsync(method, path, body, change);
        return answer.StatusCode;
    }

    public async ValueTask DisposeAsync()
    {
        await _application.DisposeAsync();
        _http.Dispose();
        _metrics.Dispose();
        _totals.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    /// <summary>What the node has logged.</summary>
    internal sealed class LogLines : ILogger
    {
        private readonly ConcurrentQueue<string> _all = [];

        public IEnumerable<string> All => _all;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) =>
            _all.Enqueue(formatter(state, exception));
    }
}

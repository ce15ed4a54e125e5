using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Tomada.Api.Control;
using Tomada.Api.Tests.Contract;
using Tomada.Node.Control.Http;

namespace Tomada.Api.Tests.Control;

/// <summary>
/// A whole node that forms a network alone. Every exchange with its control API is checked against
/// the OpenAPI document that it serves.
/// </summary>
internal sealed class ControlNode : IAsyncDisposable
{
    private readonly TestNetwork _network = new(founders: 1);
    private readonly InProcessNode _node;
    private readonly HttpClient _http =
        new(new SocketsHttpHandler { Expect100ContinueTimeout = Timeout.InfiniteTimeSpan });

    private readonly HashSet<string> _called = [];
    private JsonElement _document;

    private ControlNode() => _node = _network.Add(config => config with { Name = "Aratu" });

    public string DataDirectory => _node.Data;

    public IServiceProvider Services => _node.Services;

    /// <summary>The name of the file in the latest response, if it had one.</summary>
    public string? FileName { get; private set; }

    /// <summary>The operations of the document that no request has used.</summary>
    public IEnumerable<string> NotCalled =>
        from path in _document.GetProperty("paths").EnumerateObject()
        from method in path.Value.EnumerateObject()
        let name = method.Value.GetProperty("operationId").GetString()!
        where !_called.Contains(name)
        select name;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <param name="prepare">Writes to the data directory before the node starts.</param>
    public static async Task<ControlNode> StartAsync(Action<string>? prepare = null)
    {
        ControlNode node = new();
        string data = node.DataDirectory;
        prepare?.Invoke(data);
        await node._network.StartAsync(Stop);
        node._http.BaseAddress = new Uri($"http://{NodeEndpoints.TryLoad(data)!.Control}");
        node._http.DefaultRequestHeaders.Authorization =
            new("Bearer", ControlToken.LoadOrCreate(data));
        node._document = JsonElement.Parse(
            await node._http.GetStringAsync($"{ControlRoutes.Prefix}/openapi.json", Stop));
        return node;
    }

    /// <summary>Sends all further requests with an API token that has one role.</summary>
    public async Task UseRoleAsync(string role)
    {
        _http.DefaultRequestHeaders.Authorization =
            new("Bearer", ControlToken.LoadOrCreate(DataDirectory));
        JsonElement created = await CallAsync(
            "POST /tokens", $$"""{"name":"{{role}}","roles":["{{role}}"],"days":1}""");
        _http.DefaultRequestHeaders.Authorization =
            new("Bearer", created.GetProperty("secret").GetString());
    }

    /// <summary>Sends a request such as "GET /status"; returns the JSON response, if any.</summary>
    public async Task<JsonElement> CallAsync(string line, string? body = null, int status = 200)
    {
        string[] words = line.Split(' ');
        string target = ControlRoutes.Prefix + words[1];
        using HttpRequestMessage request = new(new HttpMethod(words[0]), target);
        request.Content = body is null ? null : new StringContent(body);
        using HttpResponseMessage response = await _http.SendAsync(request, Stop);
        string text = await response.Content.ReadAsStringAsync(Stop);
        Assert.True((int)response.StatusCode == status, $"{line}: {response.StatusCode} {text}");
        FileName = response.Content.Headers.ContentDisposition?.FileName;

        JsonElement operation = OperationOf(words[0], target.Split('?')[0]);
        _called.Add(operation.GetProperty("operationId").GetString()!);
        if (body is not null && response.StatusCode
            is not (HttpStatusCode.BadRequest or HttpStatusCode.RequestEntityTooLarge))
        {
            JsonElement accepted = operation.GetProperty("requestBody");
            string type = accepted.GetProperty("content").EnumerateObject().Single().Name;
            AssertMatches(accepted, type, body, line);
        }

        if (!operation.GetProperty("responses").TryGetProperty($"{status}", out JsonElement listed))
        {
            Assert.True(status >= 400, $"{line}: the document does not list {status}");
            listed = _document.GetProperty("components").GetProperty("responses")
                .GetProperty("Problem");
        }

        return response.Content.Headers.ContentType?.MediaType is { } mediaType
            ? AssertMatches(listed, mediaType, text, line)
            : default;
    }

    /// <summary>Sends a request without checking it against the document.</summary>
    public Task<HttpResponseMessage> SendAsync(HttpRequestMessage request) =>
        _http.SendAsync(request, Stop);

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _network.DisposeAsync();
    }

    private JsonElement OperationOf(string method, string path) => _document.GetProperty("paths")
        .EnumerateObject()
        .Single(each => Regex.IsMatch(path, $"^{Regex.Replace(each.Name, @"\{\w+\}", "[^/]+")}$"))
        .Value.GetProperty(method.ToLowerInvariant());

    private JsonElement AssertMatches(JsonElement body, string mediaType, string text, string line)
    {
        JsonElement schema =
            body.GetProperty("content").GetProperty(mediaType).GetProperty("schema");
        if (!mediaType.EndsWith("json", StringComparison.Ordinal))
        {
            return default;
        }

        JsonElement json = JsonElement.Parse(text);
        Assert.Null(new SchemaCheck(_document).Fault(schema, json, line));
        return json;
    }
}

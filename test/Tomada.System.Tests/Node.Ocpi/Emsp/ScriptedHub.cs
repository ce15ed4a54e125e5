using System.Collections.Concurrent;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Tomada.OcpiSimulator;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>A request of the node, with the parties of its routing headers.</summary>
internal sealed record HubRequest(string[] Path, string? From, string? To, JsonNode? Body);

/// <summary>An OCPI 2.2.1 hub on the loopback interface that records the node's requests.</summary>
internal sealed class ScriptedHub : IAsyncDisposable
{
    private static readonly string[] s_modules =
        ["credentials", "tokens", "hubclientinfo", "locations", "tariffs", "sessions", "cdrs"];

    private readonly ConcurrentQueue<HubRequest> _requests = [];
    private readonly HttpClient _http = new();
    private readonly (string Party, string Uid)[] _listed;
    private readonly WebApplication _app;
    private int _commands;

    public ScriptedHub(string party, (string Party, string Uid)[] listed)
    {
        (Party, _listed) = (party, listed);
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.Run(RespondAsync);
    }

    public string Party { get; }

    /// <summary>The name of its connection.</summary>
    public string Name => "via" + Party[3..].ToLowerInvariant();

    public string Url => _app.Urls.Single();

    /// <summary>The responses to authorization requests, by card. Other cards are unknown.
    /// </summary>
    public ConcurrentDictionary<string, (string Party, string Allowed)> Decisions { get; } = [];

    /// <summary>Authorization requests get no response until this task has completed.</summary>
    public Task Hang { get; set; } = Task.CompletedTask;

    /// <summary>If present, the OCPI status with which every authorization request fails.</summary>
    public int? RoutingError { get; set; }

    /// <summary>The status message of the node's last response.</summary>
    public string? LastMessage { get; private set; }

    public JsonNode Credentials => Received("credentials")[^1].Body!;

    public static JsonObject Token(string party, string uid, string type = "RFID")
    {
        JsonObject token = EmspNode.Token(uid, type: type, updated: "2020-01-01T00:00:00Z");
        token["country_code"] = party[..2];
        token["party_id"] = party[3..];
        token["contract_id"] = $"{party}-C{uid}";
        return token;
    }

    public static JsonObject ClientInfo(string party, string status) => new()
    {
        ["country_code"] = party[..2],
        ["party_id"] = party[3..],
        ["role"] = "EMSP",
        ["status"] = status,
        ["last_updated"] = "2020-01-01T00:00:00Z",
    };

    public Task StartAsync() => _app.StartAsync(OcpiWorld.Stop);

    /// <summary>Returns the requests whose path begins with the segments.</summary>
    public List<HubRequest> Received(params string[] path) =>
        [.. _requests.Where(each => each.Path.Take(path.Length).SequenceEqual(path))];

    public async Task<HubRequest> WaitForAsync(string module, Predicate<HubRequest> matches)
    {
        await Eventually.UntilAsync(() => Received(module).Exists(matches), module);
        return Received(module).Find(matches)!;
    }

    /// <summary>Sends a request, and returns its OCPI envelope if it succeeds.</summary>
    public async Task<JsonNode?> SendAsync(
        string? from, HttpMethod method, string path, JsonObject? body = null)
    {
        using HttpRequestMessage request = new(
            method, $"{Credentials.Text("url")![..^"versions".Length]}2.2.1/{path}");
        request.Headers.Authorization = new(
            "Token", Convert.ToBase64String(Encoding.UTF8.GetBytes(Credentials.Text("token")!)));
        string[] headers = ["OCPI-from-country-code", "OCPI-from-party-id"];
        foreach ((string name, string value) in headers.Zip(from?.Split('-') ?? []))
        {
            request.Headers.Add(name, value);
        }

        request.Content = body is null
            ? null
            : new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        using HttpResponseMessage response = await _http.SendAsync(request, OcpiWorld.Stop);
        string text = await response.Content.ReadAsStringAsync(OcpiWorld.Stop);

        // A failure of the node must not count as a rejection.
        Assert.True((int)response.StatusCode is 200 or 201 or 400 or 404, $"{path}: {text}");
        JsonNode envelope = JsonNode.Parse(text)!;
        LastMessage = envelope.Text("status_message");
        return (int)envelope["status_code"]! == 1000 ? envelope : null;
    }

    /// <summary>Pulls a list, which is empty if the node rejects the request.</summary>
    public async Task<List<JsonNode>> PullAsync(string? from, string module)
    {
        JsonNode? envelope = await SendAsync(from, HttpMethod.Get, $"sender/{module}");
        return envelope is null ? [] : [.. envelope["data"]!.AsArray().OfType<JsonNode>()];
    }

    /// <summary>Sends a command, and waits for its result. Returns null if it is not accepted.
    /// </summary>
    public async Task<HubRequest?> CommandAsync(string? from, string name, JsonObject body)
    {
        string id = $"{Interlocked.Increment(ref _commands)}";
        body["response_url"] = $"{Url}/results/{id}";
        JsonNode? reply = await SendAsync(from, HttpMethod.Post, $"receiver/commands/{name}", body);
        return reply?["data"].Text("result") == "ACCEPTED"
            ? await WaitForAsync("results", each => each.Path[1] == id)
            : null;
    }

    /// <summary>Stops the hub, and checks the total of each CDR that it received.</summary>
    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _app.DisposeAsync();
        Assert.All(
            Received("cdrs").Select(each => each.Body).OfType<JsonObject>(),
            cdr => Assert.Null(CdrRepricing.FindMismatch(cdr, "America/Bahia")));
    }

    private static string? PartyOf(HttpRequest request, string direction) =>
        request.Headers.TryGetValue($"OCPI-{direction}-party-id", out var id)
            ? $"{request.Headers[$"OCPI-{direction}-country-code"]}-{id}"
            : null;

    private async Task RespondAsync(HttpContext context)
    {
        HttpRequest request = context.Request;
        using StreamReader reader = new(request.Body);
        string body = await reader.ReadToEndAsync(context.RequestAborted);
        string[] path = request.Path.Value!.Trim('/').Split('/');
        _requests.Enqueue(new HubRequest(
            path, PartyOf(request, "from"), PartyOf(request, "to"),
            body.Length == 0 ? null : JsonNode.Parse(body)));
        bool isTap = path[^1] == "authorize";
        await (isTap ? Hang : Task.CompletedTask).WaitAsync(context.RequestAborted);

        // Only the first pull gets objects, so that a later one cannot undo what a test has pushed.
        JsonNode? data = request.Query.ContainsKey("date_from") ? new JsonArray() : DataOf(path);
        if (data is JsonArray list)
        {
            context.Response.Headers["X-Total-Count"] = $"{list.Count}";
        }

        int? error = isTap ? RoutingError ?? (data is null ? 2004 : null) : null;
        JsonObject envelope =
            new() { ["status_code"] = error ?? 1000, ["data"] = error is null ? data : null };
        context.Response.StatusCode = error is null ? 200 : 404;
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(envelope.ToJsonString(), context.RequestAborted);
    }

    private JsonNode? DataOf(string[] path) => path switch
    {
        ["versions"] => JsonNode.Parse($$"""[{"version":"2.2.1","url":"{{Url}}/details"}]"""),
        ["details"] => new JsonObject
        {
            ["version"] = "2.2.1",
            ["endpoints"] = new JsonArray([.. s_modules.Select(each => new JsonObject
            {
                ["identifier"] = each,
                ["role"] = each is "tokens" or "hubclientinfo" ? "SENDER" : "RECEIVER",
                ["url"] = $"{Url}/{each}",
            })]),
        },
        ["credentials"] => JsonNode.Parse(
            $$"""
            {"token":"token-c","url":"{{Url}}/versions","roles":[{"business_details":{"name":"Hub"},
              "role":"HUB","country_code":"{{Party[..2]}}","party_id":"{{Party[3..]}}"}]}
            """),
        ["hubclientinfo"] => new JsonArray(
            [.. _listed.Select(x => x.Party).Distinct().Select(x => ClientInfo(x, "CONNECTED"))]),
        ["tokens"] => new JsonArray([.. _listed.Select(each => Token(each.Party, each.Uid))]),
        ["tokens", var uid, "authorize"] when Decisions.TryGetValue(uid, out var known) =>
            new JsonObject
            {
                ["allowed"] = known.Allowed,
                ["token"] = Token(known.Party, uid),
                ["authorization_reference"] = $"Ref-{Guid.NewGuid():N}",
            },
        _ => null,
    };
}

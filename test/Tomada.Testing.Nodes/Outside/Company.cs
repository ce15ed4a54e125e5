using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Tomada.Common;

namespace Tomada.Testing.Nodes.Outside;

/// <summary>
/// One company as its operator and the public see it: a process, HTTP, and files.
/// </summary>
internal sealed class Company(string id, string folder)
    : ProcessNode(Path.Combine(folder, id, "node"))
{
    private const int PageSize = 100;

    // Many tests of one address in a row; the API's limit on that has tests of its own.
    private readonly HttpClient _http =
        new(new SocketErrorHandler()) { Timeout = TimeSpan.FromMilliseconds(Waiting.TestMs) };

    private InProcessNode? _inProcess;

    public string Id => id;

    public override bool HasExited => _inProcess?.HasExited ?? base.HasExited;

    public string Folder { get; } = Path.Combine(folder, id);

    /// <summary>Where the node listens, as it says itself; null while it does not say.</summary>
    public JsonNode? Endpoints
    {
        get
        {
            try
            {
                return JsonNode.Parse(File.ReadAllText(Path.Combine(Data, "endpoints.json")));
            }
            catch (Exception gone) when (
                gone is FileNotFoundException or DirectoryNotFoundException)
            {
                return null;
            }
        }
    }

    public string Token => File.ReadAllText(Path.Combine(Data, "control.token")).Trim();

    public string Configuration => Path.Combine(Data, "tomada.json");

    /// <summary>Runs its node in the test process, where it cannot be killed. A program
    /// that TOMADA_PROGRAM names still gets its process.</summary>
    public void RunInProcess() =>
        _inProcess = TestedProgram.Chosen is null ? new InProcessNode(Data) : null;

    public override void Launch()
    {
        if (_inProcess is null)
        {
            base.Launch();
            return;
        }

        _inProcess.Launch();
    }

    public override Task StopAsync() => _inProcess?.StopAsync() ?? base.StopAsync();

    /// <summary>What init prints.</summary>
    public async Task<string> InitAsync(CancellationToken stop, params string[] network)
    {
        Ended ended = await RunAsync(
            stop, ["init", "--company", id, "--name", $"Company {id}", .. network]);
        Assert.True(ended.ExitCode == 0, ended.Errors);
        return ended.Output;
    }

    /// <summary>A command of its operator, about this company's data.</summary>
    public async Task<Ended> RunAsync(CancellationToken stop, params string[] command)
    {
        string[] arguments = [.. command, "--data", Data];
        if (Program == OutsideProcess.Today && TestedProgram.Chosen is null
            && InProcessCommand.Supports(arguments))
        {
            return await InProcessCommand.RunAsync(arguments, stop);
        }

        await using OutsideProcess process = OutsideProcess.TomadaOf(Program, arguments);
        return await process.EndAsync(stop);
    }

    /// <summary>An order about the network that must be carried out.</summary>
    public async Task OrderAsync(CancellationToken stop, params string[] order)
    {
        Ended ended = await RunAsync(stop, ["network", .. order]);
        Assert.True(ended.ExitCode == 0, $"{order[0]}: {ended.Output} {ended.Errors}");
    }

    /// <summary>
    /// Its operator stops the node, installs another program, and starts it on the same data.
    /// </summary>
    public async Task UpdateAsync(string program, CancellationToken stop)
    {
        await StopAsync();
        Program = program;
        await StartAsync(stop);
    }

    /// <summary>Reads the public API, with a token if the node withholds something.</summary>
    public async Task<Answer> GetAsync(string path, CancellationToken stop)
    {
        Answer answer = await SendAsync(HttpMethod.Get, "http", path, null, null, stop);
        return answer.Text.Contains("withheld", StringComparison.OrdinalIgnoreCase)
            && await CreateReaderTokenAsync(stop) is { } token
            ? await SendAsync(HttpMethod.Get, "http", path, null, token, stop)
            : answer;
    }

    /// <summary>Returns the words after 'tomada audit' that copy the whole log.</summary>
    public async Task<string[]> MirrorCommandAsync(string folder, CancellationToken stop)
    {
        string token = $"{Data}.reader-token";
        await File.WriteAllTextAsync(token, await CreateReaderTokenAsync(stop), stop);
        return ["mirror", $"http://{Endpoints!["http"]}", "--out", folder, "--token-file", token];
    }

    public Task<Answer> ControlAsync(string path, string? json, CancellationToken stop) =>
        SendAsync(
            json is null ? HttpMethod.Get : HttpMethod.Post, "control", path, json, Token, stop);

    public async Task<Answer> SendAsync(
        HttpMethod method,
        string border,
        string path,
        string? json,
        string? token,
        CancellationToken stop)
    {
        string at = (string?)Endpoints?[border]
            ?? throw new HttpRequestException($"{id} does not say where its {border} is");
        using HttpRequestMessage request = new(method, $"http://{at}{path}");
        if (token is not null)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        }

        if (json is not null)
        {
            request.Content = new StringContent(json, Encoding.UTF8, "application/json");
        }

        using HttpResponseMessage response = await _http.SendAsync(request, stop);
        return new Answer(response.StatusCode, await response.Content.ReadAsStringAsync(stop));
    }

    public async Task<JsonNode> StatusAsync(CancellationToken stop) =>
        (await ControlAsync("/control/v1/status", null, stop)).Json;

    /// <summary>What the node has counted under names that begin so.</summary>
    public async Task<long> CountAsync(string beginning, CancellationToken stop) =>
        (await StatusAsync(stop))["counters"]!.AsObject()
            .Where(each => each.Key.StartsWith(beginning, StringComparison.Ordinal))
            .Sum(each => each.Value!.GetValue<long>());

    public Task<Answer> SubmitAsync(
        string kind, JsonNode body, CancellationToken stop) => ControlAsync(
        "/control/v1/transactions",
        new JsonObject { ["kind"] = kind, ["body"] = body }.ToJsonString(),
        stop);

    /// <summary>Submits what the rules must accept.</summary>
    public async Task PublishAsync(string kind, JsonNode body, CancellationToken stop)
    {
        Answer answer = await SubmitAsync(kind, body, stop);
        Assert.True(answer.Status == HttpStatusCode.OK, $"{kind}: {answer.Text}");
    }

    /// <summary>Enrols a device: its secret.</summary>
    public async Task<string> EnrolAsync(string kind, string device, CancellationToken stop)
    {
        Answer answer = await ControlAsync(
            "/control/v1/devices",
            new JsonObject { ["kind"] = kind, ["id"] = device }.ToJsonString(),
            stop);
        Assert.True(answer.Status == HttpStatusCode.OK, answer.Text);
        return answer.Json["secret"]!.GetValue<string>();
    }

    /// <summary>Every item of a public list, page by page.</summary>
    public async Task<List<JsonNode>> ListAsync(string path, CancellationToken stop)
    {
        List<JsonNode> items = [];
        string? next = null;
        do
        {
            string from = next is null ? "" : $"&before={Uri.EscapeDataString(next)}";
            string url = path is "/v1/tariffs" ? path : $"{path}?limit={PageSize}{from}";
            Answer page = await Eventually.UntilAsync(
                () => GetAsync(url, stop),
                each => each.Status != HttpStatusCode.ServiceUnavailable,
                "the history to reach the newest block");
            Assert.True(page.Status == HttpStatusCode.OK, page.Text);
            items.AddRange(page.Json["items"]!.AsArray().Select(each => each!));
            next = page.Json["next"]?.GetValue<string>();
        }
        while (next is not null);

        return items;
    }

    public override async ValueTask DisposeAsync()
    {
        await (_inProcess?.DisposeAsync() ?? base.DisposeAsync());
        _http.Dispose();
    }

    protected override Task<string> DescribeExitAsync() =>
        _inProcess is null ? base.DescribeExitAsync() : Task.FromResult($"{_inProcess.Failure}");

    private async Task<string?> CreateReaderTokenAsync(CancellationToken stop) =>
        (string?)(await ControlAsync("/control/v1/reader-tokens", """{"validMs":3600000}""", stop))
            .Json["token"];
}

/// <summary>What an HTTP request came to.</summary>
internal sealed record Answer(HttpStatusCode Status, string Text)
{
    public JsonNode Json => JsonNode.Parse(Text)!;

    public override string ToString() => $"{(int)Status} {Text}";
}

using System.Diagnostics;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Tomada.Ledger;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Golden;

/// <summary>A process <c>tomada node</c> over a data directory, on loopback alone.</summary>
internal sealed class RunningNode : IDisposable
{
    private readonly string _folder;
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromMinutes(2) };
    private readonly Process _process;

    public RunningNode(string folder, params (string Name, string Value)[] variables)
    {
        _folder = folder;
        ProcessStartInfo start = new(Program) { ArgumentList = { "node", "--data", folder } };
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        foreach ((string name, string value) in variables)
        {
            start.Environment[name] = value;
        }

        _process = Process.Start(start)!;
    }

    public string Company => Path.GetFileName(_folder);

    public string Token => File.ReadAllText(Path.Combine(_folder, "control.token")).Trim();

    /// <summary>The release's own program, built beside this one.</summary>
    public static string Program => Path.Combine(AppContext.BaseDirectory, "tomada");

    /// <summary>Where it listens; null before it takes part in the network.</summary>
    private JsonNode? Endpoints
    {
        get
        {
            string file = Path.Combine(_folder, "endpoints.json");
            JsonNode? all = File.Exists(file) ? JsonNode.Parse(File.ReadAllText(file)) : null;
            return all?["mqtt"] is null ? null : all;
        }
    }

    public async Task<JsonNode?> StatusAsync()
    {
        if (_process.HasExited)
        {
            throw new InvalidOperationException($"The node of {_folder} ended; see above.");
        }

        return Endpoints is null ? null : await ControlAsync("status");
    }

    /// <summary>Submits what the node signs for its company, and waits for its end.</summary>
    public async Task<JsonNode> SubmitAsync(Body body)
    {
        string json = Encoding.UTF8.GetString(Body.Codec.EncodeJson(body));
        using HttpResponseMessage response =
            await SendAsync("control", "/control/v1/transactions", Token, json);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
    }

    /// <summary>Submits a transaction that the rules must accept.</summary>
    public async Task ApplyAsync(Body body)
    {
        JsonNode answer = await SubmitAsync(body);
        Invariant.Require((string?)answer["outcome"] == "Applied", answer.ToJsonString());
    }

    /// <summary>Calls the control API, with POST if there is a body. It must succeed.</summary>
    public Task<JsonNode> ControlAsync(string path, object? body = null) =>
        CallAsync("control", $"/control/v1/{path}", Token, body);

    /// <summary>The same for a route of the driver app.</summary>
    public Task<JsonNode> DriveAsync(string credential, string path, object body) =>
        CallAsync("http", $"/drive/api/{path}", credential, body);

    /// <summary>Waits until a list of the control API has a matching item, and returns it.
    /// </summary>
    public async Task<JsonNode> FindAsync(string path, string list, Func<JsonNode, bool> matches)
    {
        JsonNode response = await Eventually.UntilAsync(
            () => ControlAsync(path), each => each.Items(list).Any(matches), $"an item of {path}");
        return response.Items(list).First(matches);
    }

    /// <summary>Runs a command on this node's data directory.</summary>
    public Task<string> RunAsync(params string[] command) =>
        ReleasedProgram.RunAsync([.. command, "--data", _folder]);

    /// <summary>Enrols a device: its secret.</summary>
    public async Task<string> EnrolAsync(string kind, string id) =>
        (await ControlAsync("devices", new { kind, id }))["secret"]!.ToString();

    /// <summary>Where anybody may ask it.</summary>
    public string Public => Endpoints!["http"]!.ToString();

    public string Broker => Endpoints!["mqtt"]!.ToString();

    public Task<string> GetAsync(string path) =>
        _http.GetStringAsync(new Uri($"http://{Public}{path}"));

    /// <summary>Stops it as a service manager does.</summary>
    public async Task StopAsync()
    {
        using Process kill = Process.Start("kill", ["-TERM", $"{_process.Id}"]);
        await _process.WaitForExitAsync();
        if (_process.ExitCode != 0)
        {
            throw new InvalidOperationException(
                $"The node of {_folder} ended with {_process.ExitCode}.");
        }
    }

    /// <summary>Kills the node, so that its write-ahead logs and its vote log remain.</summary>
    public async Task KillAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        File.Delete(Path.Combine(_folder, "endpoints.json"));
    }

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
        }

        _process.Dispose();
        _http.Dispose();
    }

    public async Task<HttpResponseMessage> SendAsync(
        string listener, string path, string? token, string? json)
    {
        JsonNode? address =
            listener == "ocpi" ? (await ControlAsync("ocpi"))["listen"] : Endpoints![listener];
        using HttpRequestMessage request = new(
            json is null ? HttpMethod.Get : HttpMethod.Post, $"http://{address}{path}");
        request.Headers.Authorization =
            token is null ? null : new AuthenticationHeaderValue("Bearer", token);
        request.Content = json is null ? null : new StringContent(json, null, "application/json");
        return await _http.SendAsync(request);
    }

    private async Task<JsonNode> CallAsync(string listener, string path, string token, object? body)
    {
        using HttpResponseMessage response = await SendAsync(
            listener, path, token, body is null ? null : JsonSerializer.Serialize(body));
        string text = await response.Content.ReadAsStringAsync();
        return response.IsSuccessStatusCode
            ? JsonNode.Parse(text.Length == 0 ? "{}" : text)!
            : throw new InvalidOperationException($"{path} returned {response.StatusCode}: {text}");
    }
}

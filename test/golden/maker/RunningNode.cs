using System.Diagnostics;
using System.Net.Http.Headers;
using Tomada.Ledger;

namespace Tomada.Golden;

/// <summary>A process <c>tomada node</c> over a data directory, on loopback alone.</summary>
internal sealed class RunningNode : IDisposable
{
    private readonly string _folder;
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromMinutes(2) };
    private readonly Process _process;

    public RunningNode(string folder)
    {
        _folder = folder;
        ProcessStartInfo start = new(Program) { ArgumentList = { "node", "--data", folder } };
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        _process = Process.Start(start)!;
    }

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

        return Endpoints is null ? null : await AskAsync("control", "/control/v1/status", null);
    }

    /// <summary>Submits what the node signs for its company, and waits for its end.</summary>
    public Task<JsonNode> SubmitAsync(Body body) => AskAsync(
        "control",
        "/control/v1/transactions",
        new ByteArrayContent(Body.Codec.EncodeJson(body)));

    /// <summary>Enrols a device: its secret.</summary>
    public async Task<string> EnrolAsync(string kind, string id) => (await AskAsync(
        "control",
        "/control/v1/devices",
        new StringContent(new JsonObject { ["kind"] = kind, ["id"] = id }.ToJsonString())))
        ["secret"]!.ToString();

    /// <summary>Where anybody may ask it.</summary>
    public string Public => Endpoints!["http"]!.ToString();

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

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
        }

        _process.Dispose();
        _http.Dispose();
    }

    private async Task<JsonNode> AskAsync(string border, string path, HttpContent? content)
    {
        using HttpRequestMessage request = new(
            content is null ? HttpMethod.Get : HttpMethod.Post,
            $"http://{Endpoints![border]}{path}");
        request.Headers.Authorization = new AuthenticationHeaderValue(
            "Bearer", (await File.ReadAllTextAsync(Path.Combine(_folder, "control.token"))).Trim());
        request.Content = content;
        if (content is not null)
        {
            content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        }

        using HttpResponseMessage response = await _http.SendAsync(request);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
    }
}

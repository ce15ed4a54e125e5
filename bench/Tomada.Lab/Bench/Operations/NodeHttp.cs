using System.Text.Json.Nodes;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench.Operations;

/// <summary>Sends any request to a node. A target that starts with a slash belongs to the public
/// API, and any other is below <see cref="ControlPrefix"/>.</summary>
internal sealed class NodeHttp(DemoCompany company) : IDisposable
{
    public const string ControlPrefix = "/control/v1/";

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false })
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    private NodeEndpoints Endpoints => field ??= company.Endpoints;

    private string Token => field ??= ControlToken.LoadOrCreate(company.DataDirectory);

    /// <summary>Without it, the public API withholds the records of the last day.</summary>
    public string? ReaderToken { get; set; }

    /// <summary>Returns once the headers have arrived. A body is JSON, or else CSV.</summary>
    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method, string target, string? body, CancellationToken stop)
    {
        (string address, string? token) = target.StartsWith('/')
            ? (Endpoints.Http + target, ReaderToken)
            : (Endpoints.Control + ControlPrefix + target, Token);
        using HttpRequestMessage request = new(method, $"http://{address}");
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        request.Headers.Add("Idempotency-Key", $"{Guid.NewGuid()}");
        request.Content = body is null
            ? null
            : new StringContent(body, null, body[0] is '{' ? "application/json" : "text/csv");
        return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop);
    }

    /// <summary>Posts a body, or gets the target if there is none.</summary>
    /// <exception cref="UserException">The node rejects the request.</exception>
    public async Task<JsonNode> CallAsync(string target, string? body, CancellationToken stop)
    {
        using HttpResponseMessage response =
            await SendAsync(body is null ? HttpMethod.Get : HttpMethod.Post, target, body, stop);
        string text = await response.Content.ReadAsStringAsync(stop);
        return response.IsSuccessStatusCode
            ? JsonNode.Parse(text)!
            : throw UserException.Failed($"{company.Id} rejected {target}: {text}");
    }

    public void Dispose() => _http.Dispose();
}

using System.Globalization;
using System.Net;
using System.Text.Json;
using Tomada.Common;
using Tomada.Primitives.Encoding;

namespace Tomada.Api.Public;

/// <summary>
/// Reads a node's public API, and turns failures into errors for people.
/// </summary>
public sealed class PublicNode : IDisposable
{
    private const int PageSize = 100;
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);

    private readonly HttpClient _http;

    public PublicNode(Uri address) =>
        _http = new HttpClient { BaseAddress = address, Timeout = s_timeout };

    /// <summary>The public address of the node that runs on a data directory.</summary>
    /// <param name="folder">The directory.</param>
    /// <param name="advice">Appended to the error if no node is running.</param>
    public static Uri Of(string folder, string advice = "") =>
        NodeEndpoints.TryLoad(folder)?.Http is { } http
            ? new Uri($"http://{http}")
            : throw UserException.Unreachable(
                $"The node in {folder} is not running, or has not joined a network yet.{advice}");

    /// <summary>The answer; null when there is no such thing.</summary>
    /// <exception cref="UserException">The node does not answer, or cannot.</exception>
    public async Task<JsonElement?> FindAsync(string path, CancellationToken stop)
    {
        (HttpStatusCode status, JsonElement answer) = await AskAsync(path, stop);
        return status switch
        {
            HttpStatusCode.OK => answer,
            HttpStatusCode.NotFound => null,
            _ => throw Refused(status, answer),
        };
    }

    /// <summary>The answer, which must be there.</summary>
    public async Task<JsonElement> GetAsync(string path, CancellationToken stop)
    {
        (HttpStatusCode status, JsonElement answer) = await AskAsync(path, stop);
        return status == HttpStatusCode.OK ? answer : throw Refused(status, answer);
    }

    /// <summary>
    /// A row of the state, of now or after an old block; null when there is none, or when the node
    /// cannot tell any more.
    /// </summary>
    public async Task<T?> RowAsync<T>(
        string table, string key, Codec<T> codec, long? height, CancellationToken stop)
        where T : class
    {
        string at = height is { } block
            ? string.Create(CultureInfo.InvariantCulture, $"&height={block}")
            : "";
        (HttpStatusCode status, JsonElement answer) = await AskAsync(
            $"/v1/state?table={table}&key={Uri.EscapeDataString(key)}{at}", stop);
        return status == HttpStatusCode.OK
            && answer.GetProperty("row") is { ValueKind: not JsonValueKind.Null } row
                ? Read(codec, row)
                : null;
    }

    /// <summary>Items of a list, the newest first, until the caller has enough.</summary>
    public async IAsyncEnumerable<JsonElement> ListAsync(
        string path,
        int pagesMax,
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken stop)
    {
        string next = "";
        for (int i = 0; i < pagesMax; i++)
        {
            char mark = path.Contains('?', StringComparison.Ordinal) ? '&' : '?';
            JsonElement page = await GetAsync(
                string.Create(CultureInfo.InvariantCulture, $"{path}{mark}limit={PageSize}{next}"),
                stop);
            foreach (JsonElement each in page.GetProperty("items").EnumerateArray())
            {
                yield return each;
            }

            if (!page.TryGetProperty("next", out JsonElement cursor)
                || cursor.GetString() is not { } before)
            {
                yield break;
            }

            next = $"&before={Uri.EscapeDataString(before)}";
        }
    }

    /// <summary>A record of the ledger inside an answer.</summary>
    public static T Read<T>(Codec<T> codec, JsonElement json) =>
        codec.TryReadJson(json, out T? value, out string? why)
            ? value
            : throw UserException.Failed(
                $"Cannot read the node's response ({why}). Use the same version as the node.");

    public void Dispose() => _http.Dispose();

    private async Task<(HttpStatusCode Status, JsonElement Answer)> AskAsync(
        string path, CancellationToken stop)
    {
        try
        {
            using HttpResponseMessage response = await _http.GetAsync(path, stop);
            await using Stream body = await response.Content.ReadAsStreamAsync(stop);
            using JsonDocument json = await JsonDocument.ParseAsync(body, default, stop);
            return (response.StatusCode, json.RootElement.Clone());
        }
        catch (Exception silent) when (silent is HttpRequestException or IOException
            || (silent is OperationCanceledException && !stop.IsCancellationRequested))
        {
            throw UserException.Unreachable(
                $"Cannot reach the node at {_http.BaseAddress}: {silent.Message}");
        }
        catch (JsonException)
        {
            throw UserException.Unreachable(
                $"{_http.BaseAddress} is not the public API of a node. Check the URL.");
        }
    }

    private UserException Refused(HttpStatusCode status, JsonElement problem)
    {
        string detail = problem.ValueKind == JsonValueKind.Object
            && problem.TryGetProperty("detail", out JsonElement said)
                ? said.GetString()!
                : string.Create(CultureInfo.InvariantCulture, $"HTTP {(int)status}");
        string advice = status switch
        {
            HttpStatusCode.Gone => " Use --node URL with a node that has all blocks.",
            HttpStatusCode.ServiceUnavailable => " Try again later, or use --node URL.",
            _ => "",
        };
        return UserException.Failed($"{_http.BaseAddress} returned: {detail}{advice}");
    }
}

using System.Net;
using Tomada.Common;

namespace Tomada.Audit;

/// <summary>
/// Reads a file of a public log by its path; null when there is none.
/// </summary>
/// <param name="path">Without a slash in front, as <c>tile/0/000</c>.</param>
/// <param name="stop">Ends it.</param>
public delegate Task<byte[]?> FetchFile(string path, CancellationToken stop);

/// <summary>The place does not answer, or not with what was asked for.</summary>
public sealed class LogUnreachableException(string message, Exception? innerException = null)
    : Exception(message, innerException);

/// <summary>
/// A node's public files over HTTP. Waits as long as the node asks to (Retry-After), at most
/// <see cref="BusyRetry.TriesMax"/> times for each file.
/// </summary>
/// <param name="http">With the node's base address, ended by a slash.</param>
/// <param name="time">The wall clock.</param>
public sealed class HttpLog(HttpClient http, TimeProvider time)
{
    private readonly BusyRetry _retry =
        new(time, HttpStatusCode.TooManyRequests, HttpStatusCode.ServiceUnavailable);

    /// <summary>Fetches a file.</summary>
    /// <exception cref="LogUnreachableException">The node does not answer, or not with 200 or
    /// 404.</exception>
    public async Task<byte[]?> FetchAsync(string path, CancellationToken stop)
    {
        try
        {
            using HttpResponseMessage answer = await _retry.SendAsync(
                () => http.GetAsync(new Uri(path, UriKind.Relative), stop), stop);
            if (answer is { IsSuccessStatusCode: true, Headers.WwwAuthenticate.Count: > 0 }
                && http.DefaultRequestHeaders.Authorization is not null)
            {
                throw new LogUnreachableException(
                    $"{http.BaseAddress} does not accept the token. It may have expired or "
                    + "been revoked. Create a new one with 'tomada audit token'.");
            }

            return answer.StatusCode switch
            {
                HttpStatusCode.OK => await answer.Content.ReadAsByteArrayAsync(stop),
                HttpStatusCode.NotFound => null,
                _ => throw new LogUnreachableException(
                    $"{http.BaseAddress}{path} returned HTTP {(int)answer.StatusCode}"
                        + await ExplainAsync(answer, stop)),
            };
        }
        catch (HttpRequestException silent)
        {
            throw new LogUnreachableException(
                $"Cannot reach {http.BaseAddress}: {silent.Message}. Check the address, or try "
                    + "another member's node.",
                silent);
        }
    }

    private static async Task<string> ExplainAsync(
        HttpResponseMessage answer, CancellationToken stop) => answer.StatusCode switch
        {
            HttpStatusCode.Gone =>
                ". That node has pruned old blocks, so start the mirror from another member",
            HttpStatusCode.Unauthorized =>
                $". {ReasonOf(await answer.Content.ReadAsByteArrayAsync(stop))}. --token-file "
                + "needs a valid token of a member or an admitted auditor",
            HttpStatusCode.ServiceUnavailable =>
                $". {ReasonOf(await answer.Content.ReadAsByteArrayAsync(stop))}",
            _ => string.Empty,
        };

    private static string ReasonOf(byte[] body) =>
        ProblemText.Sanitize(ProblemText.DetailOf(body) ?? "The server gave no reason");
}

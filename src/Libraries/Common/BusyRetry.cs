using System.Net;

namespace Tomada.Common;

/// <summary>Repeats a request to a node's public API for as long as the node asks to wait.
/// </summary>
/// <param name="time">The clock of the waits.</param>
/// <param name="statuses">The statuses that mean "later" to the caller.</param>
public sealed class BusyRetry(TimeProvider time, params HttpStatusCode[] statuses)
{
    /// <summary>Attempts for one request. The caller gets the response to the last.</summary>
    public const int TriesMax = 5;

    private static readonly TimeSpan s_wait = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_waitMax = TimeSpan.FromSeconds(10);

    public async Task<HttpResponseMessage> SendAsync(
        Func<Task<HttpResponseMessage>> send, CancellationToken stop)
    {
        for (int tried = 1; ; tried++)
        {
            HttpResponseMessage response = await send().ConfigureAwait(false);
            if (tried == TriesMax || !statuses.Contains(response.StatusCode))
            {
                return response;
            }

            TimeSpan asked = response.Headers.RetryAfter?.Delta ?? s_wait;
            response.Dispose();
            await Task.Delay(asked < s_waitMax ? asked : s_waitMax, time, stop)
                .ConfigureAwait(false);
        }
    }
}

using System.Net;
using System.Net.Http.Headers;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Import.Ocpi;

/// <summary>One response of a paginated list.</summary>
/// <param name="Address">Where it came from, after redirects.</param>
/// <param name="Content">Its records.</param>
/// <param name="Next">The next page in the Link header, if any.</param>
/// <param name="Total">X-Total-Count, if the server sent it.</param>
/// <param name="Limit">X-Limit, if the server sent it.</param>
internal sealed record OcpiPage(Uri Address, OcpiFeed Content, Uri? Next, long? Total, long? Limit);

/// <summary>
/// Requests the pages of one feed, following "Transport and format" in OCPI 2.2.1.
/// </summary>
/// <param name="feed">The address that the user gave. Only its origin receives the token.</param>
/// <param name="options">The credentials and the clock.</param>
internal sealed class OcpiClient(Uri feed, OcpiClientOptions options) : IDisposable
{
    /// <summary>Retries of one request after HTTP 429 or 503.</summary>
    public const int RetriesMax = 5;

    /// <summary>Redirects for one page.</summary>
    public const int RedirectsMax = 10;

    /// <summary>The longest Retry-After to wait for. A longer one fails the import.</summary>
    private static readonly TimeSpan s_retryAfterMax = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan s_requestTimeout = TimeSpan.FromMinutes(2);

    // HttpClient drops the Authorization header on every redirect, so this class follows them.
    private readonly HttpClient _http = new(
        new SocketErrorHandler(new SocketsHttpHandler { AllowAutoRedirect = false }))
    {
        Timeout = s_requestTimeout,
        MaxResponseContentBufferSize = OcpiFeed.BytesMax,
    };

    public void Dispose() => _http.Dispose();

    /// <summary>Checks whether an address has the feed's scheme, host and port.</summary>
    public bool IsFeedOrigin(Uri address) => Uri.Compare(
        feed, address, UriComponents.SchemeAndServer, UriFormat.UriEscaped,
        StringComparison.OrdinalIgnoreCase) == 0;

    /// <exception cref="UserException">The request failed, or the response is not a feed.
    /// </exception>
    public async Task<OcpiPage> GetAsync(Uri address, CancellationToken stop)
    {
        Guid correlation = Guid.NewGuid();
        for (int redirects = 0; redirects <= RedirectsMax; redirects++)
        {
            using HttpResponseMessage response = await RetryAsync(address, correlation, stop);
            if (response.IsSuccessStatusCode)
            {
                byte[] body = await response.Content.ReadAsByteArrayAsync(stop);
                return new OcpiPage(
                    address,
                    OcpiFeed.Parse(body, address.ToString()),
                    OcpiPager.NextLinkOf(response) is { } next ? Resolve(address, next) : null,
                    OcpiPager.CountOf(response, "X-Total-Count"),
                    OcpiPager.CountOf(response, "X-Limit"));
            }

            if ((int)response.StatusCode is not (301 or 302 or 303 or 307 or 308)
                || response.Headers.Location is not { } location)
            {
                throw UserException.Unreachable(
                    $"{address} returned HTTP {(int)response.StatusCode}. "
                    + Advise(response.StatusCode, address));
            }

            address = FollowRedirect(address, location);
        }

        throw UserException.Unreachable(
            $"{feed} redirected more than {RedirectsMax} times. Check the URL.");
    }

    private async Task<HttpResponseMessage> RetryAsync(
        Uri address, Guid correlation, CancellationToken stop)
    {
        for (int retries = 0; ; retries++)
        {
            HttpResponseMessage response = await SendAsync(address, correlation, stop);
            if (response.StatusCode
                is not (HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable))
            {
                return response;
            }

            string problem = $"{address} returned HTTP {(int)response.StatusCode}";
            TimeSpan delay = ReadRetryAfter(response.Headers) ?? TimeSpan.FromSeconds(1 << retries);
            response.Dispose();
            if (retries == RetriesMax)
            {
                throw UserException.Unreachable(
                    $"{problem} after {RetriesMax} retries. Try again later.");
            }

            if (delay > s_retryAfterMax)
            {
                throw UserException.Unreachable(
                    $"{problem} with a Retry-After of {delay.TotalSeconds:0} s. Try again then.");
            }

            options.Progress?.Invoke($"{problem}; retrying in {delay.TotalSeconds:0} s");
            await Task.Delay(delay, options.Clock, stop);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(
        Uri address, Guid correlation, CancellationToken stop)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, address);
        request.Headers.Add("X-Request-ID", Guid.NewGuid().ToString());
        request.Headers.Add("X-Correlation-ID", correlation.ToString());
        if (IsFeedOrigin(address))
        {
            request.Headers.Authorization = options.Token;
            AddRouting(request.Headers, "from", options.From);
            AddRouting(request.Headers, "to", options.To);
        }

        try
        {
            return await _http.SendAsync(request, stop);
        }
        catch (HttpRequestException large)
            when (large.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw OcpiFeed.TooLarge(address.ToString());
        }
        catch (HttpRequestException failed)
        {
            throw UserException.Unreachable(
                $"cannot fetch {address}: {failed.Message.TrimEnd('.')}. "
                + "Check the URL and your network.");
        }
        catch (TaskCanceledException) when (!stop.IsCancellationRequested)
        {
            throw UserException.Unreachable(
                $"{address} did not respond within {s_requestTimeout.TotalSeconds:0} s. "
                + "Try again, or request smaller pages with ?limit=100.");
        }
    }

    private static void AddRouting(HttpRequestHeaders headers, string role, CompanyId? party)
    {
        if (party is { Value: var id })
        {
            headers.Add($"OCPI-{role}-country-code", id[..2].ToUpperInvariant());
            headers.Add($"OCPI-{role}-party-id", id[3..].ToUpperInvariant());
        }
    }

    private string Advise(HttpStatusCode status, Uri address)
    {
        if (status is not (HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden))
        {
            return status >= HttpStatusCode.InternalServerError
                ? "Try again later."
                : "Check the URL.";
        }

        if (options.Token is null)
        {
            return "Pass the feed's credentials token with --token-file.";
        }

        return IsFeedOrigin(address)
            ? "Check the token in --token-file."
            : $"The token is sent only to {feed.Scheme}://{feed.Authority}. "
                + "If you trust the other server, import from its URL directly.";
    }

    private TimeSpan? ReadRetryAfter(HttpResponseHeaders headers)
    {
        // Compare a date with the server's own clock, because ours may differ.
        TimeSpan? delay = headers.RetryAfter?.Delta
            ?? (headers.RetryAfter?.Date - (headers.Date ?? options.Clock.GetUtcNow()));
        return delay > TimeSpan.Zero ? delay : null;
    }

    private static Uri FollowRedirect(Uri address, Uri location)
    {
        Uri next = Resolve(address, location.OriginalString);
        return address.Scheme == "https" && next.Scheme == "http"
            ? throw UserException.Unreachable(
                $"{address} redirects to the unencrypted {next}. "
                + "If you accept that, import from that URL directly.")
            : next;
    }

    private static Uri Resolve(Uri address, string target) =>
        Uri.TryCreate(address, target, out Uri? next) && next.Scheme is "http" or "https"
            ? next
            : throw UserException.Failed(
                $"{address} points to '{target}', which is not an HTTP URL. "
                + "Contact the feed's operator.");
}

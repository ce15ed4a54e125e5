using System.Net;
using Tomada.Common;
using Tomada.Node.Standby;
using Tomada.Primitives;

namespace Tomada.Node.Hosting;

/// <summary>
/// Lets a standby ask the active node whether a credential is that of a leg's driver. The request
/// uses the link between the two, so a revocation applies on both at once.
/// </summary>
internal sealed class DriverCheck(PairClient active) : IDisposable
{
    private const string Path = "/standby/v1/driver?";

    // HTTP/2 shares one connection, so visitors cannot use up those of the link.
    private readonly HttpClient _http = new(new SocketErrorHandler(active.CreateHandler()))
    {
        BaseAddress = active.Address,
        Timeout = StandbyLimits.SilenceMax,
        DefaultRequestVersion = HttpVersion.Version20,
        DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
    };

    /// <summary>Responds on the active node. Returns null for any other request.</summary>
    public static HttpResponseMessage? Respond(string path, Func<string, LegId, bool> isDriverOf)
    {
        if (!path.StartsWith(Path, StringComparison.Ordinal)
            || path[Path.Length..].Split('&') is not [var credential, var leg])
        {
            return null;
        }

        bool isDriver = isDriverOf(
            Uri.UnescapeDataString(credential), LegId.Parse(Uri.UnescapeDataString(leg)));
        return new(isDriver ? HttpStatusCode.OK : HttpStatusCode.Forbidden);
    }

    /// <exception cref="HttpRequestException">The active node does not respond.</exception>
    public async Task<bool> AskAsync(string credential, LegId leg, CancellationToken stop)
    {
        Uri question = new(
            $"{Path}{Uri.EscapeDataString(credential)}&{Uri.EscapeDataString(leg.ToString())}",
            UriKind.Relative);
        try
        {
            using HttpResponseMessage response = await _http.GetAsync(question, stop);
            return response.StatusCode != HttpStatusCode.Forbidden
                && response.EnsureSuccessStatusCode().IsSuccessStatusCode;
        }
        catch (OperationCanceledException late) when (!stop.IsCancellationRequested)
        {
            throw new HttpRequestException("The active node did not respond in time.", late);
        }
    }

    public void Dispose() => _http.Dispose();
}

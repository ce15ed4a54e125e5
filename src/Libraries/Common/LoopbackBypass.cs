using System.Net;

namespace Tomada.Common;

/// <summary>
/// Uses the machine's proxy for every address except loopback. A proxy cannot reach this machine's
/// loopback, and .NET ignores a range such as 127.0.0.0/8 in <c>no_proxy</c>.
/// </summary>
public sealed class LoopbackBypass(IWebProxy proxy) : IWebProxy
{
    public ICredentials? Credentials
    {
        get => proxy.Credentials;
        set => proxy.Credentials = value;
    }

    /// <summary>
    /// Applies to every HTTP and WebSocket client of this process, including those that libraries
    /// create, such as the OTLP exporter. Call it before the first request.
    /// </summary>
    public static void Install() => HttpClient.DefaultProxy =
        HttpClient.DefaultProxy as LoopbackBypass ?? new LoopbackBypass(HttpClient.DefaultProxy);

    public Uri? GetProxy(Uri destination) =>
        IsLoopback(destination) ? null : proxy.GetProxy(destination);

    public bool IsBypassed(Uri host) => IsLoopback(host) || proxy.IsBypassed(host);

    // RFC 6761 reserves every name below "localhost" for loopback.
    private static bool IsLoopback(Uri url) => url.IsLoopback
        || $".{url.Host.TrimEnd('.')}".EndsWith(".localhost", StringComparison.OrdinalIgnoreCase);
}

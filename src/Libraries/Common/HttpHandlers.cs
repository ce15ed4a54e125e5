using System.Net;

namespace Tomada.Common;

/// <summary>Creates HTTP handlers that follow no redirect, which could lead to any host.</summary>
public static class HttpHandlers
{
    /// <summary>Creates a handler that uses no proxy.</summary>
    public static SocketErrorHandler Direct() =>
        new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false });

    /// <summary>Creates a handler for outside services, with no cookies or trace headers.</summary>
    public static SocketErrorHandler External(bool acceptsGzip) => new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseCookies = false,
        AutomaticDecompression = acceptsGzip ? DecompressionMethods.GZip : default,
        PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        ActivityHeadersPropagator = null,
    });
}

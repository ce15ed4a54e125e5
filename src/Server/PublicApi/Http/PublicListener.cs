using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.PublicApi.Http;

/// <summary>The limits on the connections of <c>http.listen</c>.</summary>
internal static class PublicListener
{
    public static HttpListenerOptions CreateOptions(
        IPEndPoint listen, TrustedProxies proxies, NodeMetrics metrics, ILogger logger)
    {
        AddressShares connections = new(
            PublicApiLimits.ConnectionsMax, PublicApiLimits.ConnectionsPerAddressMax);
        return new("public API", listen, PublicApiLimits.BodyBytesMax, logger)
        {
            ConnectionsMax = PublicApiLimits.ConnectionsMax,
            Proxies = proxies,
            WriteErrorAsync =
                (context, status) => ApiProblem.OfStatus(status).WriteAsync(context, metrics),
            Configure = Configure,
            ConfigureConnections = options => options.Use(next => async connection =>
            {
                IPAddress? address = (connection.RemoteEndPoint as IPEndPoint)?.Address;
                if (proxies.Contains(address))
                {
                    connection.Features.Set(connections);
                    await next(connection);
                    return;
                }

                using IDisposable? place = connections.TryTake(address);
                if (place is null)
                {
                    metrics.Refused("http", "connections");
                    connection.Abort();
                    return;
                }

                connection.Features.Set(new ReaderPlace(place));
                await next(connection);
            }),
        };
    }

    private static void Configure(WebApplicationBuilder builder)
    {
        builder.ExpectBusyConnections();
        builder.Services.AddConnections();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.MaxRequestLineSize = PublicApiLimits.RequestLineBytesMax;
            kestrel.Limits.MaxRequestHeadersTotalSize = PublicApiLimits.HeaderBytesMax;
            kestrel.Limits.MaxConcurrentUpgradedConnections = BrokerLimits.SessionsMax;
        });
    }
}

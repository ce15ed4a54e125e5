using System.Collections.Immutable;
using System.Net;
using Microsoft.AspNetCore.HttpOverrides;
using IPNetwork = System.Net.IPNetwork;

namespace Tomada.Node.Common;

/// <summary>The reverse proxies whose X-Forwarded-For and X-Forwarded-Proto are believed.</summary>
public sealed class TrustedProxies(ImmutableArray<IPNetwork> networks)
{
    public static TrustedProxies None { get; } = new([]);

    public bool Contains(IPAddress? address) =>
        address is not null && networks.Any(each => each.Contains(address));

    /// <summary>Gives later middleware the visitor's address and scheme.</summary>
    public void ApplyTo(IApplicationBuilder app)
    {
        // With no known proxy, the middleware would believe everyone.
        if (networks.IsEmpty)
        {
            return;
        }

        ForwardedHeadersOptions options = new()
        {
            ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto,
            // The header is read from the right, up to the first address that is not a proxy.
            ForwardLimit = NodeLimits.TrustedProxiesMax,
        };
        options.KnownProxies.Clear();
        options.KnownIPNetworks.Clear();
        foreach (IPNetwork network in networks)
        {
            options.KnownIPNetworks.Add(network);
        }

        app.UseForwardedHeaders(options);
    }
}

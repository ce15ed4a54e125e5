using System.Net;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Tomada.Node.Common;

/// <summary>What differs between the node's HTTP listeners.</summary>
/// <param name="Name">The listener's name in the log, such as "public API".</param>
/// <param name="Listen">Its address.</param>
/// <param name="BodyBytesMax">The largest request body, unless a route sets another limit.</param>
/// <param name="Logger">Receives unexpected exceptions.</param>
internal sealed record HttpListenerOptions(
    string Name, IPEndPoint Listen, long BodyBytesMax, ILogger Logger)
{
    /// <summary>Null for no limit.</summary>
    public long? ConnectionsMax { get; init; }

    public TrustedProxies Proxies { get; init; } = TrustedProxies.None;

    /// <summary>Whether requests can contain card IDs, which must stay out of the log.</summary>
    public bool HasPrivateData { get; init; }

    /// <summary>Writes an error with this HTTP status in the API's format. Default: no body.
    /// </summary>
    public Func<HttpContext, int, Task>? WriteErrorAsync { get; init; }

    /// <summary>Takes the requests from another listener, instead of binding the address.</summary>
    public HandlerSlot? Inside { get; init; }

    public Action<ListenOptions>? ConfigureConnections { get; init; }

    public Action<WebApplicationBuilder>? Configure { get; init; }
}

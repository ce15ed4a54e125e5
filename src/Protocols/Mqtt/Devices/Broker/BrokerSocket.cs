using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Connections;
using MQTTnet.AspNetCore;
using Tomada.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Devices.Broker;

/// <summary>MQTT over WebSockets, guarded alike on whichever listener it stands.</summary>
internal static class BrokerSocket
{
    /// <summary>Where it is on each of them.</summary>
    public const string Path = "/mqtt";

    /// <param name="routes">The listener's; it has the services of connections.</param>
    /// <param name="handler">The broker's.</param>
    /// <param name="wall">The wall clock.</param>
    /// <param name="files">Open files of a connection that its listener has not counted.</param>
    public static void MapMqtt(
        this IEndpointRouteBuilder routes, MqttConnectionHandler handler, TimeProvider wall,
        int files) =>
        routes.MapSocket(files, connection =>
        {
            connection.UseMqttGuard(wall);
            connection.Run(handler.OnConnectedAsync);
        });

    /// <summary>Passes each connection on to an external broker.</summary>
    public static void MapRelay(
        this IEndpointRouteBuilder routes, DeviceListener broker, TimeProvider wall) =>
        routes.MapSocket(
            files: 2, connection => connection.Run(new BrokerRelay(broker, wall).RunAsync));

    /// <summary>
    /// Returns routes that reject other machines before the upgrade, so that no secret is sent.
    /// A trusted proxy that reports HTTPS is served.
    /// </summary>
    public static IEndpointRouteBuilder ForSecrets(
        this IEndpointRouteBuilder routes, MqttConfig mqtt)
    {
        RouteGroupBuilder group = routes.MapGroup("");
        ((IEndpointConventionBuilder)group).Finally(endpoint =>
        {
            RequestDelegate serve = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context => mqtt.LocalWebSocket == false || IsPrivate(context)
                ? serve(context)
                : TypedResults.Text(
                    "This connection is unencrypted. Use mqtts://, or a reverse proxy with TLS "
                    + "that is in the node's trustedProxies.",
                    statusCode: StatusCodes.Status403Forbidden).ExecuteAsync(context);
        });
        return group;
    }

    // Some proxies report a WebSocket over TLS as wss.
    private static bool IsPrivate(HttpContext context) => context.Request.Scheme is "https" or "wss"
        || (context.Connection.LocalIpAddress is { } own
            && IPAddress.IsLoopback(own.IsIPv4MappedToIPv6 ? own.MapToIPv4() : own));

    private static void MapSocket(
        this IEndpointRouteBuilder routes, int files, Action<IConnectionBuilder> configure) =>
        routes.MapConnections(
            Path,
            new HttpConnectionDispatcherOptions
            {
                Transports = HttpTransportType.WebSockets,
                WebSockets = { SubProtocolSelector = ChooseSubprotocol },
            },
            configure).Add(endpoint =>
            {
                UseFileBudget(endpoint, files);
                HideNegotiation(endpoint);
            });

    /// <summary>
    /// Rejects before the upgrade, because a closed WebSocket stays open until its client replies.
    /// </summary>
    private static void UseFileBudget(EndpointBuilder endpoint, int files)
    {
        if (files == 0)
        {
            return;
        }

        RequestDelegate serve = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = async context =>
        {
            if (!await ConnectionBudget.OfProcess.TryServeAsync(files, () => serve(context))
                .ConfigureAwait(false))
            {
                BrokerMetrics.Refused("open-files");
                context.Abort();
            }
        };
    }

    /// <summary>A client must close the connection if it did not offer the chosen one.</summary>
    private static string ChooseSubprotocol(IList<string> offered) => offered.Contains("mqtt")
        ? "mqtt"
        : offered.FirstOrDefault(each => each.StartsWith("mqttv", StringComparison.Ordinal))!;

    /// <summary>The library adds a route for SignalR, which allocates a connection.</summary>
    private static void HideNegotiation(EndpointBuilder endpoint)
    {
        if (endpoint is RouteEndpointBuilder { RoutePattern.RawText: Path + "/negotiate" })
        {
            endpoint.RequestDelegate = context => TypedResults.NotFound().ExecuteAsync(context);
        }
    }
}

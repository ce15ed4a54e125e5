using System.Net;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Tomada.Common;
using Tomada.Node.Common;

namespace Tomada.Ocpp;

/// <summary>
/// Where chargers and drivers connect: WebSockets at any path that ends with a charger's id, and
/// <c>/plug/EVSE</c> for who shows the secret of his leg.
/// </summary>
internal static class GatewayServer
{
    private static readonly TimeSpan s_shutdown = TimeSpan.FromSeconds(2);
    private static long s_connections;

    /// <param name="listen">Where.</param>
    /// <param name="certificate">For wss:// and https://; null: neither.</param>
    /// <param name="gateway">Who is served.</param>
    /// <param name="stop">Gives up starting.</param>
    public static async Task<(WebApplication App, Refusals Refusals)> StartAsync(
        IPEndPoint listen, GatewayCertificate? certificate, Gateway gateway, CancellationToken stop)
    {
        WebApplicationBuilder builder = HttpServer.CreateBuilder("Tomada.Ocpp");
        Refusals refusals = new(gateway, TimeProvider.System);
        refusals.Follow(builder.Logging);
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = OcppLimits.PlugBytesMax;
            kestrel.Limits.RequestHeadersTimeout = OcppLimits.QuietCallMax;
            kestrel.Limits.MaxConcurrentUpgradedConnections = 2 * OcppLimits.ChargersMax;
            kestrel.Listen(listen, options =>
            {
                // Chargers know no other, and a WebSocket over HTTP/2 is another thing.
                options.Protocols = HttpProtocols.Http1;
                Refusals.Follow(options);
                options.Use(next => connection => TryAdmitAsync(
                    () => next(connection), (connection.RemoteEndPoint as IPEndPoint)?.Address,
                    refusals));
                if (certificate is not null)
                {
                    options.UseHttps(new TlsHandshakeCallbackOptions
                    {
                        OnConnection = _ => new(certificate.CreateOptions()),
                    });
                }
            });
        });
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = s_shutdown);
        WebApplication app = builder.Build();
        app.UseWebSockets();
        app.Run(context => ServeAsync(context, gateway, refusals));
        await app.StartAsync(stop).ConfigureAwait(false);
        return (app, refusals);
    }

    /// <summary>Applies the gateway's limits to a request of another listener.</summary>
    public static async Task ServeSharedAsync(
        HttpContext context, Gateway gateway, Refusals refusals,
        Func<ChargerConfig, bool> isAllowed)
    {
        string path = context.Request.Path.Value ?? "";
        Charger? atPlug =
            context.WebSockets.IsWebSocketRequest ? null : gateway.FindEvse(path)?.Charger;
        if ((atPlug ?? gateway.Find(ChargerAddress.IdOf(path) ?? "")) is { } charger
            && !isAllowed(charger.Config))
        {
            TurnAway(
                context, refusals, StatusCodes.Status404NotFound, charger.Config.Id,
                "not served at the public URL; add the station again with a new password");
            return;
        }

        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } body)
        {
            body.MaxRequestBodySize = OcppLimits.PlugBytesMax;
        }

        try
        {
            if (!await TryAdmitAsync(
                () => ServeAsync(context, gateway, refusals), context.Connection.RemoteIpAddress,
                refusals).ConfigureAwait(false))
            {
                context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            }
        }
        catch (Exception) when (gateway.Stopping.IsCancellationRequested)
        {
            context.Abort();
        }
    }

    private static Task ServeAsync(HttpContext context, Gateway gateway, Refusals refusals) =>
        context.WebSockets.IsWebSocketRequest
            ? ServeChargerAsync(context, gateway, refusals)
            : ServePageAsync(context, gateway, refusals);

    /// <summary>A charging station needs two open files: one for OCPP and one for MQTT.</summary>
    private static async Task<bool> TryAdmitAsync(
        Func<Task> serve, IPAddress? from, Refusals refusals)
    {
        ConnectionBudget budget = ConnectionBudget.OfProcess;
        if (await budget.TryServeAsync(files: 2, serve).ConfigureAwait(false))
        {
            return true;
        }

        refusals.Tell(
            "", $"{from}", $"the gateway is near its limit of {budget.OpenFilesMax} open files");
        return false;
    }

    private static async Task ServePageAsync(
        HttpContext context, Gateway gateway, Refusals refusals)
    {
        string id = ChargerAddress.IdOf(context.Request.Path.Value ?? string.Empty) ?? "";
        if (gateway.Find(id) is null || gateway.FindEvse(context.Request.Path.Value) is not null)
        {
            await PlugPage.ServeAsync(context, gateway).ConfigureAwait(false);
            return;
        }

        TurnAway(
            context, refusals, StatusCodes.Status400BadRequest, id,
            "not a WebSocket request; check that your reverse proxy forwards the Upgrade header");
    }

    private static async Task ServeChargerAsync(
        HttpContext context, Gateway gateway, Refusals refusals)
    {
        // Number the connection before accepting it, so that a reconnect gets a higher number.
        long number = Interlocked.Increment(ref s_connections);
        string from = $"{context.Connection.RemoteIpAddress}";
        string id = ChargerAddress.IdOf(context.Request.Path.Value ?? string.Empty) ?? "";
        if (gateway.Find(id) is not { } charger)
        {
            TurnAway(
                context, refusals, StatusCodes.Status404NotFound, id,
                "unknown ID; check the station's settings, or run 'tomada ocpp add'");
            return;
        }

        if (!charger.Manager.Password.Admit(context.Request.Headers.Authorization))
        {
            context.Response.Headers.WWWAuthenticate = "Basic realm=\"ocpp\"";
            TurnAway(
                context, refusals, StatusCodes.Status401Unauthorized, id,
                context.Request.Headers.Authorization.Count == 0
                    ? "no password; enter the one from 'tomada ocpp add' in the station's settings"
                    : "wrong password; enter it again, or get a new one with 'tomada ocpp add'");
            return;
        }

        IList<string> asked = context.WebSockets.WebSocketRequestedProtocols;
        if (OcppVersions.Choose(asked) is not { } version)
        {
            TurnAway(
                context, refusals, StatusCodes.Status400BadRequest, id,
                $"unsupported protocol {string.Join(", ", asked)}; select OCPP 1.6-J or 2.0.1");
            return;
        }

        WebSocketAcceptContext options = new()
        {
            // A station that requested no subprotocol disconnects if the response names one.
            SubProtocol = asked.Count == 0 ? null : version.Subprotocol,
            // It has no timeout, because some stations respond to no ping.
            KeepAliveInterval = gateway.PingInterval,
        };
        using WebSocket socket =
            await context.WebSockets.AcceptWebSocketAsync(options).ConfigureAwait(false);
        using OcppSocket charged = new(socket);
        try
        {
            await charger.ServeAsync(charged, version, number, from, gateway.Stopping)
                .ConfigureAwait(false);
        }
        catch (Exception failed) when (!gateway.Stopping.IsCancellationRequested)
        {
            // The station will reconnect. Its failure must not affect the others.
            gateway.Progress.Report(new ChargerEvent.Failed(id, failed.ToString()));
        }
    }

    private static void TurnAway(
        HttpContext context, Refusals refusals, int status, string id, string why)
    {
        context.Response.StatusCode = status;
        refusals.Tell(id, $"{context.Connection.RemoteIpAddress}", why);
    }
}

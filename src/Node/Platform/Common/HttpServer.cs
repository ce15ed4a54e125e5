using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.ResponseCompression;

namespace Tomada.Node.Common;

/// <summary>How every HTTP listener of the node is built: slim, quiet, quick to stop.</summary>
internal static class HttpServer
{
    /// <summary>How long requests may run after a listener begins to stop.</summary>
    public static TimeSpan ShutdownTimeout { get; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Creates the builder of a listener, without logs.
    /// No listener reads configuration files, so none watches the working directory for them:
    /// every write of a store below it would wake the watcher.
    /// </summary>
    public static WebApplicationBuilder CreateBuilder(string name = "Tomada.Node")
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(new WebApplicationOptions
        {
            ApplicationName = name,
            EnvironmentName = Environments.Production,
            Args = ["--hostBuilder:reloadConfigOnChange=false"],
        });
        builder.Logging.ClearProviders();
        builder.Configuration.Sources.Clear();
        return builder;
    }

    /// <summary>Builds a listener without starting it. Its routes go behind the common checks.
    /// </summary>
    public static WebApplication Build(HttpListenerOptions options)
    {
        WebApplicationBuilder builder = CreateBuilder();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = options.BodyBytesMax;
            kestrel.Limits.MaxConcurrentConnections = options.ConnectionsMax;
            kestrel.Listen(options.Listen, options.ConfigureConnections ?? (_ => { }));
        });
        builder.Services.AddResponseCompression(pages => pages.MimeTypes =
        [
            .. ResponseCompressionDefaults.MimeTypes, "image/svg+xml", "application/manifest+json",
            "application/octet-stream",
        ]);
        // Only files, public lists and EVSEs are compressed, and they contain no secrets.
        builder.Services.Configure<ResponseCompressionOptions>(all => all.EnableForHttps = true);
        builder.Services.Configure<BrotliCompressionProviderOptions>(
            brotli => brotli.Level = CompressionLevel.Optimal);
        // All that browsers take over plain HTTP.
        builder.Services.Configure<GzipCompressionProviderOptions>(
            gzip => gzip.Level = CompressionLevel.Optimal);
        // TypedResults.Problem would otherwise need reflection, and no analyzer reports that.
        builder.Services.ConfigureHttpJsonOptions(
            json => json.SerializerOptions.TypeInfoResolver = HttpJson.Default);
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = ShutdownTimeout);
        options.Configure?.Invoke(builder);
        if (options.Inside is { } slot)
        {
            NestedServer nested = new(slot);
            builder.Services.AddSingleton<IServer>(nested).AddSingleton<IStartupFilter>(nested);
        }

        WebApplication app = builder.Build();
        options.Proxies.ApplyTo(app);
        app.Use(next => new RequestFailures(options, next, app.Lifetime).PassAsync);
        return app;
    }

    /// <summary>
    /// For connections that say much: each keeps a buffer of 4 KiB, so that a message is one call
    /// to the system, and is sent by the thread that has it.
    /// </summary>
    public static void ExpectBusyConnections(this WebApplicationBuilder builder) =>
        builder.WebHost.UseSockets(sockets =>
        {
            sockets.WaitForDataBeforeAllocatingBuffer = false;
            sockets.UnsafePreferInlineScheduling = true;
        });

    /// <summary>Starts to listen.</summary>
    /// <param name="app">With its addresses configured.</param>
    /// <param name="setting">The part of tomada.json, or the option, that names them.</param>
    /// <param name="stop">Gives up starting.</param>
    /// <exception cref="DataDirectoryException">An address is in use, is not this machine's, or is
    /// not allowed to this user.</exception>
    public static async Task ListenAsync(
        this WebApplication app, string setting, CancellationToken stop)
    {
        try
        {
            await app.StartAsync(stop).ConfigureAwait(false);
        }
        catch (Exception refused) when (refused is IOException or SocketException)
        {
            throw new DataDirectoryException(
                $"{setting}: cannot listen on this address: {refused.Message} Free the port, or "
                + (setting.StartsWith('-')
                    ? $"choose another address with {setting}."
                    : "change the address in tomada.json."),
                refused);
        }
    }

    /// <summary>Replaces 0.0.0.0 and [::], to which no client can connect, by loopback.</summary>
    public static IPEndPoint LocalOf(IPEndPoint listen) =>
        listen.Address.Equals(IPAddress.Any) ? new(IPAddress.Loopback, listen.Port)
        : listen.Address.Equals(IPAddress.IPv6Any) ? new(IPAddress.IPv6Loopback, listen.Port)
        : listen;

    /// <summary>The address that was bound when the port was 0.</summary>
    public static IPEndPoint EndPointOf(WebApplication app, IPEndPoint listen) =>
        new(listen.Address, new Uri(app.Urls.First()).Port);
}

[JsonSerializable(typeof(ProblemDetails))]
internal sealed partial class HttpJson : JsonSerializerContext;

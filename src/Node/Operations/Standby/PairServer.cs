using System.Globalization;
using System.Net;
using System.Security.Authentication;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;

namespace Tomada.Node.Standby;

/// <summary>The listener of <c>standby.listen</c>. It stays open in every role.</summary>
internal static class PairServer
{
    public const string StatusPath = "/standby/v1/status";
    public const string HealthPath = "/standby/v1/health";
    public const string EventsPath = "/standby/v1/events";
    public const string PromotePath = "/standby/v1/promote";
    public const string UntilHeader = "Tomada-Until";
    public const string TermsHeader = "Tomada-Handover";

    /// <summary>Builds the server without starting it.</summary>
    public static WebApplication Build(IPEndPoint listen, PairKey key, PairNode node)
    {
        HttpListenerOptions options = new(
            "standby listener", listen, StandbyLimits.FileListBytesMax, node.Logger)
        {
            ConnectionsMax = StandbyLimits.ConnectionsMax,
            ConfigureConnections = each => each.UseHttps(new HttpsConnectionAdapterOptions
            {
                ServerCertificateSelector = (_, _) => key.Certificate,
                SslProtocols = SslProtocols.Tls13,
                HandshakeTimeout = StandbyLimits.CommandWaitMax,
                ClientCertificateMode = ClientCertificateMode.RequireCertificate,
                CheckCertificateRevocation = false,
                ClientCertificateValidation = (shown, _, _) => key.IsOwn(shown),
            }),
        };
        WebApplication app = HttpServer.Build(options);
        app.Run(context => ServeAsync(context, key, node));
        return app;
    }

    private static async Task ServeAsync(HttpContext context, PairKey key, PairNode node)
    {
        CancellationToken ct = context.RequestAborted;
        try
        {
            // A connection can be older than a key replacement.
            if (context.Request.Path.Value != StatusPath
                && !key.IsOwn(context.Connection.ClientCertificate))
            {
                throw new PairRejectedException(PairKey.MismatchText);
            }

            await (context.Request.Path.Value switch
            {
                StatusPath => context.Response.WriteAsJsonAsync(
                    node.Describe(), PairJson.Default.PairStatus, cancellationToken: ct),
                EventsPath => SendAsync(context.Response, await node.EventsAsync(
                    await ReadAsync(context, PairJson.Default.EventsRequest), ct)),
                PromotePath => context.Response.WriteAsJsonAsync(
                    await node.PromoteAsync(
                        await ReadAsync(context, PairJson.Default.PromoteRequest), ct),
                    PairJson.Default.Promoted, cancellationToken: ct),
                HealthPath when node.Host.DescribeHealth is { } describe =>
                    context.Response.WriteAsJsonAsync(
                        describe(), ControlJson.Default.HealthAnswer, cancellationToken: ct),
                _ => RelayAsync(context, node),
            });
        }
        catch (Exception failure) when (!context.Response.HasStarted
            && (failure is PairRejectedException or SqliteException or JsonException
                or InvalidDataException || Files.IsFailure(failure)))
        {
            context.Response.StatusCode = StatusCodes.Status409Conflict;
            await context.Response.WriteAsync(failure.Message, ct);
        }
    }

    private static async Task<T> ReadAsync<T>(HttpContext context, JsonTypeInfo<T> type) =>
        await JsonSerializer.DeserializeAsync(context.Request.Body, type, context.RequestAborted)
            ?? throw new JsonException("The request has no body.");

    private static async Task SendAsync(HttpResponse response, Segment segment)
    {
        await using FileStream? file = segment.File;
        response.Headers[UntilHeader] =
            segment.Until.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture);
        if (segment.Terms is { } terms)
        {
            response.Headers[TermsHeader] =
                JsonSerializer.Serialize(terms, PairJson.Default.HandoverTerms);
        }

        if (file is null)
        {
            response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }

        response.ContentLength = file.Length;
        file.Position = 0;
        await file.CopyToAsync(response.Body, response.HttpContext.RequestAborted);
    }

    /// <summary>
    /// Passes the standby's requests for blocks to the public API, which may listen only on a
    /// loopback address.
    /// </summary>
    private static async Task RelayAsync(HttpContext context, PairNode node)
    {
        (HttpRequest request, HttpResponse response) = (context.Request, context.Response);
        if (node.Voter is not { } voter || !HttpMethods.IsGet(request.Method))
        {
            response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return;
        }

        using HttpResponseMessage inner = await voter.GetPublicAsync(
            request.Path + request.QueryString, context.RequestAborted);
        response.StatusCode = (int)inner.StatusCode;
        foreach ((string name, IEnumerable<string> values) in inner.Headers
            .Concat(inner.Content.Headers)
            .Where(each => each.Key is not ("Transfer-Encoding" or "Connection")))
        {
            response.Headers[name] = values.ToArray();
        }

        await response.Body.FlushAsync(context.RequestAborted);
        await inner.Content.CopyToAsync(response.Body, context.RequestAborted);
    }
}

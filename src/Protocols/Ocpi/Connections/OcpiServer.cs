using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http.Features;
using Tomada.Common;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Peers.Transport;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>The HTTP side of requests from backends: tokens, limits, envelope and trace.</summary>
/// <param name="partners">The connections.</param>
/// <param name="dispatcher">Handles what passes the checks.</param>
/// <param name="stopping">Cancels handlers. A backend that hangs up does not.</param>
internal sealed class OcpiServer(
    OcpiPartners partners, OcpiDispatcher dispatcher, CancellationToken stopping)
{
    private readonly ConcurrentDictionary<Task, bool> _background = [];
    private readonly TokenBucket _warnings = new(1.0 / 60, 3, partners.Clock);
    private readonly TokenBuckets<IPAddress> _wrongTokens =
        new(OcpiLimits.WrongTokensPerSecond, OcpiLimits.WrongTokensBurst, partners.Clock);

    private int _responding;

    /// <summary>Whether no response is being sent, and no work that followed one runs.</summary>
    public bool IsIdle => Volatile.Read(ref _responding) == 0 && _background.IsEmpty;

    /// <summary>The IDs of the node's requests to itself, and whether each has arrived.</summary>
    public ConcurrentDictionary<string, bool> Probes { get; } = [];

    /// <summary>Completes when the work that followed responses has ended.</summary>
    public Task DrainAsync() => Task.WhenAll(_background.Keys);

    public async Task HandleAsync(HttpContext http)
    {
        long started = partners.Clock.GetTimestamp();
        if (PartnerTokens.Recognize(partners.All, http.Request.Headers.Authorization)
            is not { } caller)
        {
            string id = http.Request.Headers["X-Request-ID"].ToString();
            if (Probes.ContainsKey(id))
            {
                Probes.TryUpdate(id, PathOf(http) is ["versions"], false);
            }

            WarnAboutToken(http);
            await WriteAsync(http, LimitWrongTokens(http, OcpiDispatcher.Unauthorized(
                "The token is missing or unknown. Send 'Authorization: Token' with the token.")));
            return;
        }

        OcpiExchange exchange = new(http.Request, caller, PathOf(http));
        OcpiReply reply = await RespondAsync(exchange);
        if (reply.HttpStatus == 401 && _warnings.TryTake())
        {
            partners.Logger.ConnectionFailed(
                caller.Partner.Name, $"The backend sent the wrong token. {reply.Message}");
        }

        reply = LimitWrongTokens(http, reply);

        // The backend can have the response before the work that follows it has begun.
        Interlocked.Increment(ref _responding);
        try
        {
            Prepare(exchange, reply, http.Response);
            reply = reply with
            {
                Data = OcpiBodies.WriteData(exchange.Connection, exchange.DataKind, reply.Data),
                HttpStatus = HttpStatusOf(exchange, reply),
            };
            caller.Partner.Trace.Add(
                new TraceEntry(
                    true, http.Request.Method, exchange.ShownPath, reply.HttpStatus,
                    reply.StatusCode, partners.Clock.GetElapsedTime(started), reply.Message),
                (exchange.Body, exchange.BodyKind), (reply.Data, exchange.DataKind));
            await WriteAsync(http, reply);
        }
        finally
        {
            Follow(reply.Afterwards);
            Interlocked.Decrement(ref _responding);
        }
    }

    /// <summary>Responds after a failure outside the handlers.</summary>
    public Task WriteErrorAsync(HttpContext http, int status) => WriteAsync(http, new OcpiReply(
        status, OcpiStatus.ServerError, null, "The node cannot handle the request now. Retry it."));

    private static int HttpStatusOf(OcpiExchange exchange, OcpiReply reply) => reply switch
    {
        _ when reply.HttpStatus != 200 || !exchange.Connection.IsOn(OcpiSettings.HttpErrors) =>
            reply.HttpStatus,
        { StatusCode: >= OcpiStatus.ServerError } => 500,
        { StatusCode: >= OcpiStatus.ClientError } => 400,
        _ => OcpiJson.TextOf(reply.Data, "allowed") is null or "ALLOWED" ? 200 : 403,
    };

    /// <summary>Reads the body into the exchange; returns the response to an invalid one.</summary>
    private static async Task<OcpiReply?> ReadBodyAsync(OcpiExchange exchange)
    {
        using MemoryStream bytes = new();
        try
        {
            await exchange.Http.Body.CopyToAsync(bytes, exchange.Http.HttpContext.RequestAborted);
        }
        catch (Exception failure) when (failure is IOException or OperationCanceledException)
        {
            return failure is BadHttpRequestException { StatusCode: 413 }
                ? new OcpiReply(
                    413, OcpiStatus.ClientError, null,
                    $"The body has more than {OcpiLimits.BodyBytesMax} bytes.")
                : new OcpiReply(400, OcpiStatus.ClientError, null, "The body is incomplete.");
        }

        ReadOnlySpan<byte> text = bytes.GetBuffer().AsSpan(0, (int)bytes.Length).Trim(" \r\n"u8);
        if (text.IsEmpty || text.SequenceEqual("null"u8))
        {
            return null;
        }

        JsonNode? body = OcpiJson.Parse(text);
        exchange.Body = (body is JsonArray and [var only] ? only?.DeepClone() : body) as JsonObject;
        return exchange.Body is not null ? null : new OcpiReply(
            400, OcpiStatus.InvalidParameters, null,
            $"The body must be one JSON object with at most {OcpiLimits.DepthMax} levels.");
    }

    private static void Echo(HttpContext http, string header) => http.Response.Headers[header] =
        http.Request.Headers[header] is [{ Length: > 0 and <= 128 } id]
        && !id.AsSpan().ContainsAnyExceptInRange(' ', '~')
            ? id
            : Guid.NewGuid().ToString();

    private async Task<OcpiReply> RespondAsync(OcpiExchange exchange)
    {
        OcpiPartner partner = exchange.Caller.Partner;
        if (exchange.Caller.Use == TokenUse.Outgoing)
        {
            return OcpiDispatcher.Unauthorized(
                "This is the token that the node sends to the backend. Use the node's token.");
        }

        if (!partner.TryEnter())
        {
            return new OcpiReply(
                429, OcpiStatus.ClientError, null,
                $"The limits are {OcpiLimits.RequestsPerSecondMax} requests a second and "
                + $"{OcpiLimits.OpenRequestsMax} at a time. Retry in a second.");
        }

        try
        {
            return await ReadBodyAsync(exchange)
                ?? await dispatcher.DispatchAsync(exchange, stopping);
        }
        finally
        {
            partner.Leave();
        }
    }

    /// <summary>
    /// Splits the raw path, in which an ID can contain an escaped slash. A reverse proxy may keep,
    /// remove or replace the path of the public URL.
    /// </summary>
    private string[] PathOf(HttpContext http)
    {
        string raw = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        string path = $"{(raw is ['/', ..] ? raw.Split('?')[0] : $"{http.Request.Path}")}/";
        string prefix = Array.Find(
            [new Uri(partners.PublicUrl + "/").AbsolutePath, "/ocpi/"],
            each => each != "/" && path.StartsWith(each, StringComparison.Ordinal)) ?? "";
        return
        [
            .. path[prefix.Length..].Split('/', StringSplitOptions.RemoveEmptyEntries)
                .Select(Uri.UnescapeDataString),
        ];
    }

    /// <summary>Sets the routing and paging headers.</summary>
    private void Prepare(OcpiExchange exchange, OcpiReply reply, HttpResponse response)
    {
        if (exchange.Request is not { } request)
        {
            return;
        }

        IHeaderDictionary headers = response.Headers;
        if (exchange.Connection.Version >= OcpiVersion.V221)
        {
            OcpiParty from = (exchange.Connection.IsHub ? request.To : null)
                ?? exchange.Connection.Party;
            headers["OCPI-from-country-code"] = from.CountryCode;
            headers["OCPI-from-party-id"] = from.PartyId;
            headers["OCPI-to-country-code"] = request.From.CountryCode;
            headers["OCPI-to-party-id"] = request.From.PartyId;
        }

        headers.Location = reply.Location;
        if (reply.Total is not { } total)
        {
            return;
        }

        PageQuery page = request.ReadPage();
        headers["X-Total-Count"] = total.ToString(CultureInfo.InvariantCulture);
        headers["X-Limit"] = page.Limit.ToString(CultureInfo.InvariantCulture);
        if (reply.NextCursor is { } cursor)
        {
            // The offset is for backends that copy it from the link, and drop the cursor.
            long offset = reply.Data!.AsArray().Count
                + long.Parse(request.QueryValue("offset") ?? "0", CultureInfo.InvariantCulture);
            QueryString query = QueryString
                .Create(request.Query.Where(x => x.Key is not ("offset" or "limit" or "cursor")))
                .Add("offset", offset.ToString(CultureInfo.InvariantCulture))
                .Add("limit", headers["X-Limit"]!).Add("cursor", cursor);
            string path = string.Join('/', exchange.Path.Select(Uri.EscapeDataString));
            headers.Link = $"<{partners.PublicUrl}/{path}{query}>; rel=\"next\"";
        }
    }

    private async Task WriteAsync(HttpContext http, OcpiReply reply)
    {
        JsonObject envelope = new()
        {
            ["status_code"] = reply.StatusCode,
            ["status_message"] = reply.Message ?? "Success",
            ["timestamp"] = OcpiJson.Time(partners.Clock.GetUtcNow()),
        };
        if (reply.Data is not null)
        {
            envelope.Insert(0, "data", reply.Data);
        }

        byte[] bytes = OcpiJson.ToBytes(envelope);
        HttpResponse response = http.Response;
        (response.StatusCode, response.ContentLength) = (reply.HttpStatus, bytes.Length);
        response.ContentType = "application/json; charset=utf-8";
        response.Headers.CacheControl = "no-store";
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers.WWWAuthenticate = reply.HttpStatus == 401 ? "Token" : null;
        response.Headers.RetryAfter = reply.HttpStatus is 429 or 503 ? "1" : null;
        Echo(http, "X-Request-ID");
        Echo(http, "X-Correlation-ID");
        await response.Body.WriteAsync(bytes, http.RequestAborted);
        await response.CompleteAsync();
    }

    private void Follow(Func<CancellationToken, Task>? work)
    {
        if (work is null)
        {
            return;
        }

        Task task = Task.Run(
            async () =>
            {
                try
                {
                    await work(stopping);
                }
                catch (Exception failure) when (failure is not OutOfMemoryException)
                {
                    if (!stopping.IsCancellationRequested)
                    {
                        partners.Logger.WorkFailed("The work after a response", failure);
                    }
                }
            },
            CancellationToken.None);
        _background[task] = true;
        task.GetAwaiter().OnCompleted(() => _background.TryRemove(task, out _));
    }

    /// <summary>A right token always passes, because many backends can share one address.</summary>
    private OcpiReply LimitWrongTokens(HttpContext http, OcpiReply reply) =>
        reply.HttpStatus != 401
        || _wrongTokens.TryTake(Admissions.SiteOf(http.Connection.RemoteIpAddress))
            ? reply
            : new OcpiReply(
                429, OcpiStatus.ClientError, null,
                "Too many requests from this address had a wrong token. Correct the token.");

    private void WarnAboutToken(HttpContext http)
    {
        if (http.Request.Headers.Authorization.Count > 0 && _warnings.TryTake())
        {
            partners.Logger.UnknownToken(http.Connection.RemoteIpAddress);
        }
    }
}

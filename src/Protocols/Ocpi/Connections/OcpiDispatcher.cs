using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Hub;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>One request from a backend, with what is learned about it on its way.</summary>
/// <param name="http">The HTTP request.</param>
/// <param name="caller">The backend.</param>
/// <param name="path">The segments after the node's OCPI URL, unescaped.</param>
internal sealed class OcpiExchange(HttpRequest http, OcpiCaller caller, string[] path)
{
    public HttpRequest Http => http;

    public OcpiCaller Caller => caller;

    public string[] Path => path;

    /// <summary>The connection, in the version that the URL names.</summary>
    public OcpiConnection Connection { get; set; } = caller.Partner.Connection;

    /// <summary>The path for the trace. An unknown path could contain a card ID.</summary>
    public string ShownPath { get; set; } = "(unknown path)";

    public JsonObject? Body { get; set; }

    public ObjectKind BodyKind { get; set; }

    public ObjectKind DataKind { get; set; }

    /// <summary>Set when the request reaches a module.</summary>
    public OcpiRequest? Request { get; set; }
}

/// <summary>Passes an authenticated request to the handshake or to a module's route.</summary>
internal sealed class OcpiDispatcher(
    OcpiHandshake handshake, OcpiRoutes routes, ILogger logger, HubModule? hub = null)
{
    private static readonly OcpiReply s_suspended = new(
        503, OcpiStatus.ServerError, null,
        "The node was restored from a backup. Run 'tomada restore confirm --cards' there.");

    /// <summary>Whether a restore may have brought back a token that was revoked.</summary>
    public required Func<bool> AreCardsHeld { get; init; }

    public static OcpiReply Unauthorized(string why) => new(401, OcpiStatus.ClientError, null, why);

    /// <summary>Returns the response, whose data is still in the internal model.</summary>
    public async Task<OcpiReply> DispatchAsync(OcpiExchange exchange, CancellationToken ct)
    {
        // The body can arrive long after the token was recognized.
        if (PartnerTokens.IsRevoked(exchange.Caller))
        {
            return Unauthorized("The token has been revoked.");
        }

        try
        {
            await handshake.RetirePreviousAsync(exchange.Caller);
            return await RouteAsync(exchange, ct);
        }
        catch (OcpiFieldException invalid)
        {
            return OcpiReply.Error(
                OcpiStatus.InvalidParameters,
                exchange.Connection.Explain(exchange.BodyKind, invalid));
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            if (!ct.IsCancellationRequested)
            {
                logger.WorkFailed($"{exchange.Http.Method} {exchange.ShownPath}", failure);
            }

            return new OcpiReply(
                ct.IsCancellationRequested || failure is StoreFailedException ? 503 : 500,
                OcpiStatus.ServerError, null, "The node cannot handle the request now. Retry it.");
        }
    }

    private static OcpiReply UnknownPath() => OcpiReply.NotFound(
        "The node has no such endpoint for this backend. Use the URLs in its version details.");

    private async Task<OcpiReply> RouteAsync(OcpiExchange exchange, CancellationToken ct)
    {
        if (exchange.Path is ["versions"] && exchange.Http.Method == "GET")
        {
            exchange.ShownPath = "versions";
            return handshake.ListVersions(exchange.Connection);
        }

        if (exchange.Path is not [var number, .. var rest]
            || OcpiVersions.Parse(number) is not { } version
            || (version != exchange.Connection.Version || !exchange.Caller.Partner.IsRegistered)
            && !exchange.Connection.OfferedVersions.Contains(version))
        {
            return UnknownPath();
        }

        exchange.Connection = exchange.Connection with { Version = version };
        switch (rest)
        {
            case [] when exchange.Http.Method == "GET":
                exchange.ShownPath = number;
                return handshake.ListEndpoints(exchange.Connection, number);
            case [ModuleIds.Credentials]:
                exchange.ShownPath = ModuleIds.Credentials;
                exchange.BodyKind = exchange.DataKind = ObjectKind.Credentials;
                return await handshake.HandleAsync(
                    exchange.Caller, exchange.Http.Method, version, exchange.Body, ct);
            case [("sender" or "receiver") and var side, var module, .. var path]:
                return await CallModuleAsync(
                    exchange, module, side == "sender" ? OcpiSide.Sender : OcpiSide.Receiver, path,
                    ct);
            default:
                return UnknownPath();
        }
    }

    private async Task<OcpiReply> CallModuleAsync(
        OcpiExchange exchange, string module, OcpiSide side, string[] path, CancellationToken ct)
    {
        OcpiPartner partner = exchange.Caller.Partner;
        if (exchange.Caller.Use == TokenUse.Offered)
        {
            // The backend can finish a handshake before its response has reached the node.
            await partner.WaitForHandshakeAsync(ct);
            exchange.Connection = partner.Connection with { Version = exchange.Connection.Version };
        }

        OcpiConnection connection = exchange.Connection;
        List<(OcpiRoute Route, OcpiHandler Handler)> found =
            [.. routes.Match(connection, module, side, path)];
        exchange.ShownPath =
            found.Count > 0 ? OcpiMask.Path(module, side, path) : exchange.ShownPath;
        if (exchange.Caller.Use == TokenUse.Registration || !partner.IsRegistered)
        {
            return Unauthorized(exchange.Caller.Use == TokenUse.Registration
                ? "Token A allows only the handshake. Use token C, which the handshake returns."
                : "The handshake has not finished. Repeat it.");
        }

        (OcpiRoute? route, OcpiHandler handler) =
            found.Find(each => each.Route.Method.Method == exchange.Http.Method);
        if (route is null)
        {
            return found.Count == 0
                ? UnknownPath()
                : new OcpiReply(405, OcpiStatus.ClientError, null, "The method is not supported.");
        }

        (exchange.BodyKind, exchange.DataKind) = (route.BodyKind, route.DataKind);
        if (!connection.PartiesAs(route.CallerRole).Any())
        {
            return OcpiReply.NotFound("The backend has not registered the role for this module.");
        }

        return route.CallerRole == OcpiRole.Emsp && AreCardsHeld()
            ? s_suspended
            : await CallRouteAsync(exchange, route, handler, path, ct);
    }

    private async Task<OcpiReply> CallRouteAsync(
        OcpiExchange exchange, OcpiRoute route, OcpiHandler handler, string[] path,
        CancellationToken ct)
    {
        (OcpiPartner partner, OcpiConnection connection) =
            (exchange.Caller.Partner, exchange.Connection);
        OcpiTranslator translator = OcpiTranslator.For(connection.Version);

        // A translator changes its input, but the trace must show what the backend sent.
        JsonNode? sent =
            connection.Version == OcpiVersion.V221 ? exchange.Body : exchange.Body?.DeepClone();
        JsonObject? body = sent is not JsonObject wire
            ? null
            : translator.Read(connection, route.BodyKind, wire, route.Method == HttpMethod.Patch);
        Dictionary<string, string> values = OcpiRoutes.ValuesOf(route, path);
        OcpiParty from = RequestParties.Find(
            connection, route, values, body,
            RequestParties.FromHeaders(exchange.Http.Headers, "from"));
        OcpiParty? sender = RequestParties.FindSender(connection, exchange.Http.Headers);
        if (!connection.ActsFor(from, route.CallerRole) || from != (sender ?? from))
        {
            return new OcpiReply(
                404, OcpiStatus.InvalidParameters, null,
                $"party_id is {from}, which this backend has not registered for this module");
        }

        bool isPush = route.Side == OcpiSide.Receiver && route.Method != HttpMethod.Get;
        partner.NoteRequest(isPush ? route.Module : null);
        exchange.Request = new OcpiRequest(partner, from)
        {
            To = RequestParties.FromHeaders(exchange.Http.Headers, "to") is { } to
                && !connection.AllowedParties.Contains(to) ? to : null,
            Sender = sender,
            Body = body,
            Path = values,
            Query = exchange.Http.Query,
        };
        return hub?.CheckReceiver(route, exchange.Request)
            ?? await handler(exchange.Request, ct);
    }
}

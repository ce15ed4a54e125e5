using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Serves the company's own locations and tariffs to everyone as OCPI 2.3.0, without a token.
/// </summary>
internal sealed class PublicFeed
{
    /// <summary>The route on the public listener.</summary>
    public const string Template = "/ocpi/2.3.0/{module}/{location?}/{evse?}/{connector?}";

    private readonly OcpiContext _context;
    private readonly OcpiPartner _everyone;
    private readonly FeedView _view;

    public PublicFeed(OcpiContext context)
    {
        _context = context;
        _everyone = new OcpiPartner(
            context.Partners,
            new OcpiConnection("public", OcpiParty.Of(context.Ledger.Self), [])
            {
                Version = OcpiVersion.V230,
            });
        _view = new FeedView(_everyone.Connection, context.Ledger.Self);
    }

    public Task ServeAsync(HttpContext http)
    {
        (OcpiReply reply, ObjectKind kind) = _context.Database.Read(db => Read(db, http));
        JsonNode? data = reply.Data is JsonArray page
            ? new JsonArray([.. page.Select(each => Translate(each!.DeepClone(), kind))])
            : Translate(reply.Data, kind);
        byte[] body = OcpiJson.ToBytes(
            new JsonObject
            {
                ["status_code"] = reply.StatusCode,
                ["timestamp"] = OcpiJson.Time(_context.Clock.GetUtcNow()),
            }.With("status_message", reply.Message).With("data", data));
        if (reply.Total is { } total)
        {
            WritePageHeaders(http, total, reply.NextCursor);
        }

        http.Response.StatusCode = reply.HttpStatus;
        http.Response.ContentType = "application/json";
        http.Response.ContentLength = body.Length;
        return http.Response.Body.WriteAsync(body, http.RequestAborted).AsTask();
    }

    private static void WritePageHeaders(HttpContext http, long total, string? cursor)
    {
        IHeaderDictionary headers = http.Response.Headers;
        headers["X-Total-Count"] = total.ToString(CultureInfo.InvariantCulture);
        headers["X-Limit"] = FeedLimits.PublicPageSizeMax.ToString(CultureInfo.InvariantCulture);
        headers.AccessControlExposeHeaders = "Retry-After, Link, X-Total-Count, X-Limit";
        if (cursor is not null)
        {
            HttpRequest request = http.Request;
            QueryString query = QueryString.Create(
                    request.Query.Where(each => each.Key is "date_from" or "date_to" or "limit"))
                .Add("cursor", cursor);
            string next =
                UriHelper.BuildAbsolute(request.Scheme, request.Host, "", request.Path, query);
            headers.Link = $"<{next}>; rel=\"next\"";
        }
    }

    private (OcpiReply, ObjectKind) Read(SqliteConnection db, HttpContext http)
    {
        OcpiRequest request =
            new(_everyone, _everyone.Connection.Party) { Query = http.Request.Query };
        try
        {
            PageQuery page = request.ReadPage();
            page = page with { Limit = Math.Min(page.Limit, FeedLimits.PublicPageSizeMax) };
            return (Segment("module"), Segment("location")) switch
            {
                (ModuleIds.Locations, null) => (
                    _view.ListLocations(db, page, request.ReadCursorNumber()), ObjectKind.Location),
                (ModuleIds.Tariffs, null) => (
                    _view.ListTariffs(db, page, request.ReadCursorNumber()), ObjectKind.Tariff),
                (ModuleIds.Locations, { } id) => (
                    _view.Get(db, id, Segment("evse"), Segment("connector")),
                    Segment("connector") is not null ? ObjectKind.Connector
                    : Segment("evse") is not null ? ObjectKind.Evse
                    : ObjectKind.Location),
                _ => (
                    OcpiReply.NotFound("The public feed has only locations and tariffs."),
                    ObjectKind.None),
            };
        }
        catch (OcpiFieldException invalid)
        {
            return (OcpiReply.Error(OcpiStatus.InvalidParameters, invalid.Message), default);
        }

        string? Segment(string name) => http.GetRouteValue(name) as string;
    }

    private JsonObject? Translate(JsonNode? model, ObjectKind kind) => model is JsonObject json
        ? OcpiTranslator.For(OcpiVersion.V230).Write(_everyone.Connection, kind, json, false)
        : null;
}

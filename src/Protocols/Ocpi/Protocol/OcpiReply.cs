using System.Text.Json.Nodes;

namespace Tomada.Node.Ocpi.Protocol;

/// <summary>The node's response to a backend's request.</summary>
/// <param name="HttpStatus">The HTTP status.</param>
/// <param name="StatusCode">One of <see cref="OcpiStatus"/>.</param>
/// <param name="Data">In the internal model. The listener may change it.</param>
/// <param name="Message">It appears in the trace, so it never contains a card ID.</param>
internal sealed record OcpiReply(
    int HttpStatus, int StatusCode, JsonNode? Data = null, string? Message = null)
{
    /// <summary>The <c>Location</c> header.</summary>
    public string? Location { get; init; }

    /// <summary>For a page: the objects that match the dates, on all pages.</summary>
    public long? Total { get; private init; }

    /// <summary>For a page: the cursor of the next page; null on the last one.</summary>
    public string? NextCursor { get; private init; }

    /// <summary>Runs in the background after the response was sent, or failed to be.</summary>
    public Func<CancellationToken, Task>? Afterwards { get; init; }

    public static OcpiReply Ok(JsonNode? data = null) => new(200, OcpiStatus.Success, data);

    public static OcpiReply Created(JsonNode? data = null) => new(201, OcpiStatus.Success, data);

    public static OcpiReply Page(IEnumerable<JsonObject> objects, long total, string? nextCursor) =>
        new(200, OcpiStatus.Success, new JsonArray(
            [.. objects.Select(each => each.Parent is null ? each : each.DeepClone())]))
        {
            Total = total,
            NextCursor = nextCursor,
        };

    /// <summary>Rejects a field, such as ("kwh", "must be positive").</summary>
    public static OcpiReply Invalid(string field, string why) =>
        Error(OcpiStatus.InvalidParameters, $"{field} {why}");

    public static OcpiReply UnknownLocation(string why) =>
        new(404, OcpiStatus.UnknownLocation, null, why);

    public static OcpiReply UnknownToken() =>
        new(404, OcpiStatus.UnknownToken, null, "The token is unknown.");

    public static OcpiReply NotFound(string why) => new(404, OcpiStatus.ClientError, null, why);

    /// <summary>A hub's error for a request that a member has not responded to.</summary>
    public static OcpiReply NotForwarded(OcpiParty to, bool isConnected) => isConnected
        ? Error(OcpiStatus.ForwardTimeout, $"{to} did not respond in time. Try again later.")
        : Error(OcpiStatus.ReceiverNotConnected, $"{to} is not connected. Try again later.");

    /// <summary>OCPI requires HTTP 200 for an error in valid JSON.</summary>
    public static OcpiReply Error(int statusCode, string why) => new(200, statusCode, null, why);
}

/// <summary>The paging parameters of a request.</summary>
/// <param name="From">The earliest <c>last_updated</c>, inclusive.</param>
/// <param name="To">The latest <c>last_updated</c>, exclusive.</param>
/// <param name="Offset">The objects to skip; 0 if there is a cursor.</param>
/// <param name="Limit">From 1 to <see cref="OcpiLimits.PageSizeMax"/>.</param>
internal sealed record PageQuery(
    DateTimeOffset? From, DateTimeOffset? To, int Offset, int Limit);

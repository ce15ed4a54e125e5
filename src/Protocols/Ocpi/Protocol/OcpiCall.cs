using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Tomada.Node.Ocpi.Protocol;

/// <summary>A request from the node to a backend, in the internal model.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Module">One of <see cref="ModuleIds"/>.</param>
/// <param name="Side">The interface of the backend that is called.</param>
/// <param name="Path">The segments after the endpoint's URL, not escaped.</param>
internal sealed record OcpiCall(
    HttpMethod Method, string Module, OcpiSide Side, params ImmutableArray<string> Path)
{
    /// <summary>It is not changed.</summary>
    public JsonObject? Body { get; init; }

    public ObjectKind BodyKind { get; init; }

    /// <summary>The type of the response's data, or of its items.</summary>
    public ObjectKind DataKind { get; init; }

    public ImmutableArray<(string Name, string Value)> Query { get; init; } = [];

    /// <summary>The sender in the routing headers; by default the network's party.</summary>
    public OcpiParty? From { get; init; }

    /// <summary>The receiver; by default the backend's first party with the module.</summary>
    public OcpiParty? To { get; init; }

    /// <summary>Whether a hub must find the receiver, which OCPI calls open routing.</summary>
    public bool IsOpenRouted { get; init; }

    public TimeSpan Timeout { get; init; } = OcpiLimits.RequestTimeout;
}

/// <summary>How a request to a backend ended.</summary>
internal enum OcpiOutcome
{
    /// <summary>HTTP 2xx with status 1xxx.</summary>
    Success,

    /// <summary>The backend responded with an error about this request.</summary>
    Rejected,

    /// <summary>
    /// There was no response, or the backend is unavailable or rejects the node's token. The
    /// request may still have had its effect.
    /// </summary>
    Unavailable,

    /// <summary>Nothing was sent, for example because the backend lacks the module.</summary>
    NotSent,
}

/// <summary>A backend's response, in the internal model.</summary>
/// <param name="Outcome">How the request ended.</param>
/// <param name="Why">A sentence about a failure, without tokens and card IDs.</param>
internal sealed record OcpiResponse(OcpiOutcome Outcome, string Why = "")
{
    public bool IsSuccess => Outcome == OcpiOutcome.Success;

    /// <summary>Whether the backend does not know the object.</summary>
    public bool IsNotFound => HttpStatus == 404
        || StatusCode is OcpiStatus.UnknownLocation or OcpiStatus.UnknownToken;

    /// <summary>0 without a response.</summary>
    public int HttpStatus { get; init; }

    /// <summary>0 if the response has no <c>status_code</c>.</summary>
    public int StatusCode { get; init; }

    /// <summary>The data, also that of an error response.</summary>
    public JsonNode? Data { get; init; }

    /// <summary>The data as one object, also if the backend wrapped it in a list.</summary>
    public JsonObject? Object => (Data is JsonArray and [var only] ? only : Data) as JsonObject;

    /// <summary>The <c>Location</c> header.</summary>
    public string? Location { get; init; }

    /// <summary>The URL of the next page, from the <c>Link</c> header.</summary>
    public string? Next { get; init; }

    /// <summary>The <c>X-Total-Count</c> header.</summary>
    public long? Total { get; init; }

    /// <summary>Whether the body exceeded <see cref="OcpiLimits.ResponseBytesMax"/>.</summary>
    public bool IsTooLarge { get; init; }

    /// <summary>Tells the outbox to try again later, without counting a rejection.</summary>
    public static OcpiResponse NotSent(string why) => new(OcpiOutcome.NotSent, why);
}
